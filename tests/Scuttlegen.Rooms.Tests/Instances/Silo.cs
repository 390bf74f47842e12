using System.Net;
using Orleans.Configuration;
using Orleans.Hosting;

namespace Scuttlegen.Rooms.Tests.Instances;

internal static class Silo
{
    /// <summary>Makes a host a silo on a loopback port.</summary>
    /// <param name="rooms">The host.</param>
    /// <param name="port">The port.</param>
    /// <param name="isPatient">
    /// Whether it never gives another instance up by itself. On an overloaded machine, that would end processes that are only slow.
    /// </param>
    public static RoomsBuilder<TState> JoinCluster<TState>(this RoomsBuilder<TState> rooms, int port, bool isPatient = true) =>
        rooms.UseOrleans(silo =>
        {
            silo.ConfigureEndpoints(IPAddress.Loopback, port, gatewayPort: 0);
            if (!isPatient) return;
            silo.Configure<ClusterMembershipOptions>(static membership =>
                (membership.NumMissedProbesLimit, membership.TableRefreshTimeout) = (1000, TimeSpan.FromSeconds(1)));
            silo.Configure<SiloMessagingOptions>(static messaging =>
                messaging.ResponseTimeout = messaging.SystemResponseTimeout = TimeSpan.FromMinutes(2));
        });
}
