using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>Makes an ASP.NET Core application the host of many rooms.</summary>
public static class RoomsExtensions
{
    /// <summary>
    /// Registers a <see cref="RoomHost{TState}"/>. The host writes its users into the state's property of the type
    /// <see cref="AccessControl"/>. Without such a property, rooms have no owner, persons or authority, and the host only keeps and relays
    /// their updates.
    /// </summary>
    /// <typeparam name="TStore">The store of a room.</typeparam>
    /// <typeparam name="TState">Its state.</typeparam>
    /// <param name="services">The application's services.</param>
    /// <param name="open">The store's generated method <c>OpenAsync</c>.</param>
    /// <param name="configure">
    /// Sets the host's key, for example with <c>UseEd25519("server.key")</c>, and other options of each room. It gets the room's name in
    /// <see cref="StoreOptions.Room"/>. The host sets the storage, the transport and the genesis itself.
    /// </param>
    /// <exception cref="InvalidOperationException">The rooms of this state are registered already.</exception>
    public static RoomsBuilder<TState> AddRooms<TStore, TState>(
        this IServiceCollection services,
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open,
        Func<StoreOptions, StoreOptions> configure)
        where TStore : Store<TState>, ITableSource<TState>
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(open);
        ArgumentNullException.ThrowIfNull(configure);
        if (services.Any(static service => service.ServiceType == typeof(RoomHost<TState>)))
            throw new InvalidOperationException($"AddRooms was called twice for '{typeof(TState).Name}'. Use the first builder.");
        var settings = new RoomSettings<TState>(
            async (options, token) => await open(options, token).ConfigureAwait(false), configure, TStore.CreateTable);
        services.ConfigureOptions<SignInTimes>();
        services.AddSingleton(settings);
        services.AddSingleton<HostParts<TState>>();
        services.AddSingleton<Sessions<TState>>().AddSingleton<OpenRooms<TState>>().AddSingleton<LocalRouter<TState>>();
        services.AddSingleton<IRoomRouter<TState>>(static provider => provider.GetRequiredService<LocalRouter<TState>>());
        services.AddSingleton<Sweeper<TState>>().AddSingleton<HostProgress<TState>>();
        services.AddSingleton(static provider => new RoomHost<TState>(provider));
        services.AddHostedService<HostService<TState>>();

        // The inspector shows the stores of such functions.
        services.AddSingleton<Func<IEnumerable<IGossipStore>>>(static provider =>
            () => provider.GetRequiredService<RoomHost<TState>>().Rooms.List().Select(static room => room.Store));
        return new RoomsBuilder<TState>(settings, services);
    }

    /// <summary>
    /// Maps the endpoint to which the <see cref="RoomSet{TStore}"/> of each device connects. Only signed-in users get in, with the claim
    /// <c>sub</c> or <c>ClaimTypes.NameIdentifier</c>. A connection is closed when its sign-in expires.
    /// </summary>
    /// <remarks>
    /// If the state has no <see cref="AccessControl"/>, the path names the room, as in <c>/gossip/{room}</c>, and each store connects with
    /// <c>UseWebSocket</c>. Then <see cref="RoomsBuilder{TState}.Authorize"/> is also asked about anonymous users, and only its role
    /// counts. The host knows no devices, so a changed answer takes up to five minutes.
    /// </remarks>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="endpoints">The application.</param>
    /// <param name="pattern">The path of the endpoint.</param>
    /// <param name="allowedOrigins">The origins of other sites whose pages may connect, such as <c>https://app.example</c>.</param>
    /// <exception cref="InvalidOperationException">The rooms are not registered, or a setting or <c>{room}</c> is missing.</exception>
    /// <exception cref="IOException">The folder, the database or the key cannot be opened.</exception>
    public static IEndpointConventionBuilder MapRooms<TState>(
        this IEndpointRouteBuilder endpoints, string pattern, params IEnumerable<string> allowedOrigins)
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        var host = endpoints.ServiceProvider.GetService<RoomHost<TState>>()
            ?? throw new InvalidOperationException($"Call AddRooms for '{typeof(TState).Name}' before builder.Build().");
        var hasOwner = host.Parts.Settings.HasOwner;
        if (!hasOwner && RoutePatternFactory.Parse(pattern).GetParameter(PeersEndpoint<TState>.Parameter) is null)
        {
            throw new InvalidOperationException(
                $"A host writes its users into the state of each room. Give '{typeof(TState).Name}' a public property of the type "
                + $"{nameof(AccessControl)}, and begin it with {nameof(AccessControl)}.{nameof(AccessControl.Initial)}. For rooms without "
                + "users, put {room} into the path.");
        }

        var pipeline = endpoints.CreateApplicationBuilder();
        pipeline.UseWebSockets();
        pipeline.Run(hasOwner
            ? new RoomsEndpoint<TState>(host, [.. allowedOrigins], endpoints.ServiceProvider).AnswerAsync
            : new PeersEndpoint<TState>(host, [.. allowedOrigins], endpoints.ServiceProvider).AnswerAsync);
        var group = endpoints.MapGroup(pattern);
        group.Map("", pipeline.Build()).WithDisplayName($"Rooms at {pattern}");
        new FilesEndpoint<TState>(host).MapAt(group, hasOwner ? "{room}/files" : "files");
        foreach (var kind in endpoints.ServiceProvider.GetServices<RoomKind<TState>>()) kind.MapFilesAt(group);
        return group;
    }

    /// <summary>
    /// Checks the progress of a host. It is degraded while <see cref="RoomHost{TState}.ListStuckAsync"/> lists anything, while the host's
    /// database does not answer, and if an effect can never run. The description names the oldest problems.
    /// </summary>
    /// <typeparam name="TState">The state of a room.</typeparam>
    /// <param name="builder">The application's health checks.</param>
    /// <param name="name">The name of the check.</param>
    /// <param name="tags">Tags by which endpoints choose their checks.</param>
    public static IHealthChecksBuilder AddRoomsCheck<TState>(
        this IHealthChecksBuilder builder, string name = "rooms", IEnumerable<string>? tags = null) =>
        builder.AddCheck<RoomsHealthCheck<TState>>(name, HealthStatus.Unhealthy, tags ?? []);
}
