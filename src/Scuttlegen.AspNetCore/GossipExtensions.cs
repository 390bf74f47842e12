using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.AspNetCore;

/// <summary>Lets peers gossip with the stores of an ASP.NET Core application.</summary>
public static class GossipExtensions
{
    /// <summary>
    /// Registers one <see cref="StreamTransport"/> for all stores of the application. Let each store use it with
    /// <c>o.UseTcp(services.GetRequiredService&lt;StreamTransport&gt;())</c>.
    /// </summary>
    /// <param name="services">The application's services.</param>
    /// <param name="configure">Changes the options, for example to dial other servers. Default <see langword="null"/>: none.</param>
    public static IServiceCollection AddGossip(
        this IServiceCollection services, Func<StreamTransportOptions, StreamTransportOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        services.TryAddSingleton(provider =>
        {
            var options = new StreamTransportOptions
            {
                LoggerFactory = provider.GetRequiredService<ILoggerFactory>(),
                TimeProvider = provider.GetService<TimeProvider>() ?? TimeProvider.System,
            };
            return new StreamTransport(configure is null ? options : configure(options));
        });
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, GossipAccess>());
        return services;
    }

    /// <summary>
    /// Maps an endpoint that takes WebSockets of browsers and other peers, who dial <c>wss://this-host/gossip</c>. Authentication,
    /// authorization and other policies apply as to any endpoint. Outside of Development, it needs <c>.RequireAuthorization()</c>, a
    /// fallback policy or <c>.AllowAnonymous()</c>. A connection is closed when the sign-in of its user ends, and when the application
    /// stops.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="pattern">The path. With <c>{room}</c>, a connection reaches only the stores of that room; otherwise all.</param>
    /// <param name="options">Says who may connect. Default: programs, and pages of this application's own host.</param>
    /// <exception cref="InvalidOperationException">
    /// The application has no transport: call <see cref="AddGossip"/>, or set <see cref="GossipEndpointOptions.FindTransport"/>.
    /// </exception>
    public static IEndpointConventionBuilder MapGossip(
        this IEndpointRouteBuilder endpoints, string pattern = "/gossip", GossipEndpointOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        options ??= new GossipEndpointOptions();
        var endpoint = new GossipEndpoint(
            options.FindTransport ?? UseSharedTransport(endpoints.ServiceProvider),
            options,
            endpoints.ServiceProvider,
            endpoints.ServiceProvider.GetRequiredService<ILoggerFactory>().CreateLogger<GossipEndpoint>());
        return MapWebSocket(endpoints, pattern, endpoint.AnswerAsync).WithDisplayName($"Gossip at {pattern}").WithMetadata(endpoint);
    }

    /// <summary>
    /// Maps an endpoint with which pages of a browser connect with one another over WebRTC: see <c>UseWebRtc</c> of the package
    /// <c>Scuttlegen.Browser</c>. The server only passes on offers and answers between pages of the same room. Authentication,
    /// authorization and other policies apply as to any endpoint.
    /// </summary>
    /// <remarks>Rooms are kept in the memory of this process. So all pages of a room must reach the same instance of the server.</remarks>
    /// <param name="endpoints">The application.</param>
    /// <param name="pattern">The path of the endpoint. Its part <c>{room}</c> separates pages that should not meet.</param>
    /// <param name="options">Says who may use the endpoint, and how much.</param>
    /// <exception cref="ArgumentException">The value of an option is not allowed; the message names the option.</exception>
    public static IEndpointConventionBuilder MapSignalling(
        this IEndpointRouteBuilder endpoints, string pattern = "/signalling/{room}", SignallingOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        options ??= new SignallingOptions();
        options.Validate();
        var endpoint = new SignallingEndpoint(
            options,
            endpoints.ServiceProvider,
            endpoints.ServiceProvider.GetRequiredService<ILoggerFactory>().CreateLogger<SignallingEndpoint>());
        return MapWebSocket(endpoints, pattern, endpoint.AnswerAsync).WithDisplayName($"Signalling at {pattern}");
    }

    /// <summary>Answers a request whose action <c>TryDispatchAsync</c> has refused. The answer reveals no exception and no code.</summary>
    /// <param name="cause">The result of <c>TryDispatchAsync</c>.</param>
    /// <param name="store">The store that has refused the action.</param>
    /// <returns>
    /// 400 for a broken rule of a row, or a missing or oversized value: <c>errors</c> has the member and its message. 409 for a guard,
    /// with its <c>reasonKind</c>, and for <c>IsUnique</c> and <c>IsUnchanged</c>. 403 for a missing right or a verifier. Otherwise 500.
    /// </returns>
    public static RefusalResult ToProblem<TState>(this UnappliedCause cause, Store<TState> store)
    {
        ArgumentNullException.ThrowIfNull(store);
        ArgumentNullException.ThrowIfNull(cause);
        return new RefusalResult(store.DescribeForClient(cause), cause);
    }

    private static Func<HttpContext, ValueTask<StreamTransport?>> UseSharedTransport(IServiceProvider services)
    {
        var transport = services.GetService<StreamTransport>()
            ?? throw new InvalidOperationException(
                "MapGossip needs a transport: call builder.Services.AddGossip() before builder.Build().");
        return _ => ValueTask.FromResult<StreamTransport?>(transport);
    }

    private static IEndpointConventionBuilder MapWebSocket(IEndpointRouteBuilder endpoints, string pattern, RequestDelegate answer)
    {
        var pipeline = endpoints.CreateApplicationBuilder();
        pipeline.UseWebSockets();
        pipeline.Run(answer);
        return endpoints.Map(pattern, pipeline.Build());
    }
}
