using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans;
using Orleans.Configuration;
using Orleans.Hosting;
using Orleans.Serialization;

namespace Scuttlegen.Rooms;

/// <summary>Runs a host on several instances.</summary>
public static class OrleansExtensions
{
    /// <summary>
    /// Makes the application an Orleans silo, in one cluster with all others that use the same schema of <c>UsePostgres</c>. A room opens
    /// on the instance that needs it first, and all other instances pass their requests and frames on to that one.
    /// </summary>
    /// <remarks>
    /// Instances trust each other, and their port asks for no sign-in: keep it in a private network. All need the same key. Orleans ends
    /// a process that the others have given up, so let something restart it.
    /// </remarks>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="configure">Changes the silo. By default it listens at the machine's address, on port 11111, with no gateway.</param>
    /// <exception cref="InvalidOperationException">A host of this application uses Orleans already.</exception>
    public static RoomsBuilder<TState> UseOrleans<TState>(this RoomsBuilder<TState> rooms, Action<ISiloBuilder>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(rooms);
        if (rooms.Services.Any(static service => service.ServiceType == typeof(Cluster)))
            throw new InvalidOperationException("Only one host of an application can call UseOrleans, and only once.");
        rooms.Services
            .AddSingleton<Cluster>()
            .AddSingleton<Relay>()
            .AddSingleton<IRoomRouter<TState>, OrleansRouter<TState>>()
            .AddSingleton<IOpenRooms>(static services => services.GetRequiredService<OpenRooms<TState>>())
            .AddSerializer(static serializer => serializer.AddAssembly(typeof(Cluster).Assembly))
            .AddOrleans(silo =>
            {
                silo.Configure<EndpointOptions>(static endpoints => endpoints.GatewayPort = 0).AddGrainService<InstanceService<TState>>();

                // Orleans waits three times this long for an instance that hangs with open connections. Its default is 20 seconds.
                silo.Configure<ClusterMembershipOptions>(static membership => membership.MaxProbeTimeout = TimeSpan.FromSeconds(6));
                silo.Services.AddSingleton<IMembershipTable>(static services => new MembershipTable(
                    services.GetRequiredService<HostParts<TState>>().Database as PostgresDatabase
                        ?? throw new InvalidOperationException("Several instances need one database: call UsePostgres with UseOrleans.")));
                configure?.Invoke(silo);
            })
            .AddHostedService<RoomCloser>();
        return rooms;
    }
}
