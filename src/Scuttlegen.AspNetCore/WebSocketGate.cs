using System.Collections.Immutable;
using System.Net;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.HostFiltering;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// Lets in requests for WebSockets, but not those of other sites' pages, which would use the cookies of a user of this site. Says how long
/// each may stay.
/// </summary>
/// <param name="purpose">A sentence that says who may connect, for people who open the address in a browser.</param>
/// <param name="allowedOrigins">The origins of other sites whose pages may connect; <c>*</c> stands for all.</param>
/// <param name="closesOnExpiry">Whether a WebSocket ends when the sign-in of its user expires.</param>
/// <param name="services">The application's services.</param>
/// <param name="logger">Where refused pages and expired sign-ins are logged.</param>
internal sealed class WebSocketGate(
    string purpose, ImmutableArray<string> allowedOrigins, bool closesOnExpiry, IServiceProvider services, ILogger logger)
{
    private readonly TimeProvider _time = services.GetService<TimeProvider>() ?? TimeProvider.System;

    // If WebSockets stayed open, the server would wait for the browsers before it stops.
    private readonly CancellationToken _stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;

    /// <summary>Checks a request. If it may go on, calls <paramref name="serve"/>. Otherwise answers it with the reason.</summary>
    public async Task AdmitAsync(HttpContext context, Func<HttpContext, Admission, Task> serve)
    {
        if (FindForeignOrigin(context) is { } origin)
        {
            if (IsOwn(origin, context.Request)) logger.HostRefused(origin, context.Request.Host.Host);
            else logger.OriginRefused(origin, context.Request.Host.Value);

            // The client of a WebSocket cannot read the body.
            context.Response.Headers["Scuttlegen-Refused"] = "origin";
            await RefuseAsync(context, StatusCodes.Status403Forbidden, "Pages of your site may not connect here.").ConfigureAwait(false);
            return;
        }

        // Handlers of tokens accept one for some minutes after it has expired. Its peer would be closed and connect again all that time.
        var expiry = closesOnExpiry ? context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Properties?.ExpiresUtc : null;
        if (expiry <= _time.GetUtcNow())
        {
            await RefuseAsync(context, StatusCodes.Status401Unauthorized, "Your sign-in has expired. Sign in again.").ConfigureAwait(false);
            return;
        }

        var signOuts = await CookieWatch.FollowAsync(context).ConfigureAwait(false);
        if (Array.Exists(signOuts, static signOut => signOut.IsCancellationRequested))
        {
            await RefuseAsync(context, StatusCodes.Status401Unauthorized, "You have signed out. Sign in again.").ConfigureAwait(false);
            return;
        }

        // This check comes last, because a browser repeats a refused request without a WebSocket to learn the status.
        if (!context.WebSockets.IsWebSocketRequest)
        {
            await RefuseAsync(context, StatusCodes.Status426UpgradeRequired, purpose).ConfigureAwait(false);
            return;
        }

        var admission = new Admission(Describe(context), expiry, _time, logger, [_stopping, .. signOuts]);
        await using (admission.ConfigureAwait(false)) await serve(context, admission).ConfigureAwait(false);
    }

    public static Task RefuseAsync(HttpContext context, int status, string why)
    {
        context.Response.StatusCode = status;
        return context.Response.WriteAsync(why, context.RequestAborted);
    }

    private static string Describe(HttpContext context)
    {
        var address = $"{context.Connection.RemoteIpAddress}:{context.Connection.RemotePort}";
        return context.User.Identity is { IsAuthenticated: true, Name: { } name } ? $"{name} at {address}" : address;
    }

    private static bool IsOwn(string origin, HttpRequest request) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var page)
        && page.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase);

    /// <summary>The origin of the page that connects, if pages of that origin may not.</summary>
    private string? FindForeignOrigin(HttpContext context)
    {
        var origin = context.Request.Headers.Origin.ToString();
        if (origin.Length == 0 || allowedOrigins.Contains("*")) return null;
        if (allowedOrigins.Contains(origin, StringComparer.OrdinalIgnoreCase)) return null;
        return IsOwn(origin, context.Request) && IsHostTrusted(context) ? null : origin;
    }

    /// <summary>
    /// Any site can let its name lead to this machine. Its pages then seem to be the server's own, but they have none of its cookies.
    /// </summary>
    private bool IsHostTrusted(HttpContext context)
    {
        var isLocal = context.Connection.LocalIpAddress is { } address && IPAddress.IsLoopback(address);
        if (!isLocal || context.User.Identities.Any(static identity => identity.IsAuthenticated)) return true;
        var host = context.Request.Host;
        if (Uri.CheckHostName(host.Host) is UriHostNameType.IPv4 or UriHostNameType.IPv6) return true;
        string[] names =
        [
            "localhost", "*.localhost", Environment.MachineName,
            .. services.GetService<IConfiguration>()?["AllowedHosts"]?.Split(';') ?? [],
            .. services.GetService<IOptions<HostFilteringOptions>>()?.Value.AllowedHosts ?? [],
        ];
        return HostString.MatchesAny(host.Value, [.. names.Where(static name => name != "*")]);
    }
}
