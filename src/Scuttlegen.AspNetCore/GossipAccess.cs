using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Scuttlegen.AspNetCore;

/// <summary>Refuses endpoints of <c>MapGossip</c> that are open by accident, or that lead past the policy of another one.</summary>
internal sealed class GossipAccess : IStartupFilter
{
    /// <exception cref="InvalidOperationException">An endpoint is refused.</exception>
    public static void Check(IServiceProvider services)
    {
        var endpoints = services.GetService<EndpointDataSource>()?.Endpoints ?? [];
        var gossiping = endpoints.Where(static endpoint => endpoint.Metadata.GetMetadata<GossipEndpoint>() is not null).ToList();
        var hasFallback = services.GetService<IOptions<AuthorizationOptions>>()?.Value.FallbackPolicy is not null;
        var mayBeOpen = hasFallback || services.GetRequiredService<IWebHostEnvironment>().IsDevelopment();
        if (!mayBeOpen && gossiping.Find(static endpoint => PolicyOf(endpoint).Count == 0) is { } open)
        {
            throw new InvalidOperationException(
                $"'{open.DisplayName}' would let everybody read and write its stores. Add .RequireAuthorization() to its MapGossip. "
                + "If it is meant to be open, or your own middleware guards it, add .AllowAnonymous().");
        }

        var sharing = gossiping.FindAll(static endpoint => endpoint.Metadata.GetRequiredMetadata<GossipEndpoint>().UsesSharedTransport);
        if (sharing.Find(endpoint => !PolicyOf(endpoint).SetEquals(PolicyOf(sharing[0]))) is { } other)
        {
            throw new InvalidOperationException(
                $"'{sharing[0].DisplayName}' and '{other.DisplayName}' have different policies, but serve the same stores. "
                + "Map one endpoint with {room} in its path, and let its policy read that value. "
                + $"Or give each a transport of its own, with {nameof(GossipEndpointOptions.FindTransport)}.");
        }
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => application =>
    {
        next(application);
        Check(application.ApplicationServices);
    };

    /// <summary>All that decides who may connect. Empty if the endpoint says nothing.</summary>
    private static HashSet<object> PolicyOf(Endpoint endpoint) => endpoint.Metadata.GetMetadata<IAllowAnonymous>() is not null
        ? [typeof(IAllowAnonymous)]
        :
        [
            .. endpoint.Metadata.OfType<IAuthorizeData>().Select(static data => (data.Policy, data.Roles, data.AuthenticationSchemes)),
            .. endpoint.Metadata.Where(static item => item is AuthorizationPolicy or IAuthorizationRequirementData),
        ];
}
