using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Orleans;
using Orleans.Configuration;
using Orleans.Hosting;
using Orleans.Serialization;

namespace Scuttlegen.Rooms;

/// <summary>Runs a host on several instances.</summary>
public static class OrleansExtensions
{
    /// <summary>
    /// Spreads the rooms over the silos of an Orleans cluster. A room opens on the instance that needs it first, and all others pass their
    /// requests and frames on to that one. If the application has a silo with clustering, the host joins it and changes none of its
    /// options. Otherwise the application becomes a silo, in one cluster with all others that use the same schema of <c>UsePostgres</c>.
    /// </summary>
    /// <remarks>
    /// All instances need the same key, and prove that to each other with TLS. A silo of the application keeps its own protection. Orleans
    /// ends a process that the others have given up, so let something restart it.
    /// </remarks>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="rooms">The host.</param>
    /// <param name="configure">Changes the silo. A new one listens at the machine's address, on port 11111, with no gateway.</param>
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
                var ofApplication = FindClustering(rooms.Services);
                silo.AddGrainService<InstanceService<TState>>();
                configure?.Invoke(silo);
                if (ofApplication is null) AddDefaults<TState>(rooms.Services);
            })
            .AddHostedService<RoomCloser>();
        return rooms;
    }

    private static ServiceDescriptor? FindClustering(IServiceCollection services) =>
        services.LastOrDefault(static service => service.ServiceType == typeof(IMembershipTable));

    /// <summary>The defaults come before all other settings, and give way if the application adds its own clustering later.</summary>
    private static void AddDefaults<TState>(IServiceCollection services)
    {
        services.TryAddSingleton<IMembershipTable>(static provider => new MembershipTable(
            Cluster.RequireShared(provider.GetRequiredService<HostParts<TState>>().Database),
            provider.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId));
        var clustering = FindClustering(services);
        Default<EndpointOptions>(static endpoints => endpoints.GatewayPort = 0);

        // Orleans waits three times this long for an instance that hangs with open connections. Its default is 20 seconds.
        Default<ClusterMembershipOptions>(static membership => membership.MaxProbeTimeout = TimeSpan.FromSeconds(6));

        services.AddOptions<SiloConnectionOptions>().Configure<HostParts<TState>>((connections, host) =>
        {
            if (FindClustering(services) != clustering) return;
            var tls = InstanceTls.CreateOptions(host);
            connections.ConfigureSiloInboundConnection(inbound => inbound.UseServerTls(tls));
            connections.ConfigureSiloOutboundConnection(outbound => outbound.UseClientTls(tls));
        });

        void Default<T>(Action<T> set)
            where T : class => services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<T>>(
                _ => new ConfigureOptions<T>(FindClustering(services) == clustering ? set : null)));
    }
}
