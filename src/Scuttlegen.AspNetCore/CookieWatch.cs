using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// Sees when the cookie of a sign-in is deleted or replaced. It wraps the parts through which each cookie of a scheme passes, because an
/// application may replace the events. It begins with the first WebSocket, so it needs no registration.
/// </summary>
internal sealed class CookieWatch : ICookieManager, ISecureDataFormat<AuthenticationTicket>
{
    private const string IdKey = ".scuttlegen.sign-in";

    // With a session store, a cookie holds only this claim.
    private const string SessionClaim = "Microsoft.AspNetCore.Authentication.Cookies-SessionId";

    private static readonly ConditionalWeakTable<CookieAuthenticationOptions, Lazy<CookieWatch>> Watches = [];

    private readonly ICookieManager _cookies;
    private readonly ISecureDataFormat<AuthenticationTicket> _format;
    private readonly SignIns _signIns = new();

    private CookieWatch(CookieAuthenticationOptions options)
    {
        (_cookies, _format) = (options.CookieManager, options.TicketDataFormat);
        (options.CookieManager, options.TicketDataFormat) = (this, this);
    }

    /// <summary>Follows the sign-ins whose cookies a request has, until the request ends.</summary>
    /// <returns>A token for each, which is cancelled when it is signed out.</returns>
    public static async Task<CancellationToken[]> FollowAsync(HttpContext context)
    {
        if (context.RequestServices.GetService<IAuthenticationSchemeProvider>() is not { } provider) return [];
        var schemes = await provider.GetAllSchemesAsync().ConfigureAwait(false);
        var monitor = context.RequestServices.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>();
        List<CancellationToken> tokens = [];
        foreach (var scheme in schemes.Where(static scheme => scheme.HandlerType.IsAssignableTo(typeof(CookieAuthenticationHandler))))
        {
            var options = monitor.Get(scheme.Name);
            var watch = Watches.GetValue(options, static key => new(() => new CookieWatch(key))).Value;
            if (watch.IdOf(watch.GetRequestCookie(context, options.Cookie.Name!)) is not { } id) continue;
            context.Response.RegisterForDispose(watch._signIns.Follow(id, out var ended));
            tokens.Add(ended);
        }

        return [.. tokens];
    }

    public string? GetRequestCookie(HttpContext context, string key) => _cookies.GetRequestCookie(context, key);

    public void AppendResponseCookie(HttpContext context, string key, string? value, CookieOptions options)
    {
        _cookies.AppendResponseCookie(context, key, value, options);
        var (before, after) = (IdOf(GetRequestCookie(context, key)), IdOf(value));
        if (before is not null && before != after) _signIns.End(before);

        // To change a user's claims, an application may sign out, and in again with the same properties.
        if (after is not null) _signIns.Resume(after);
    }

    public void DeleteCookie(HttpContext context, string key, CookieOptions options)
    {
        _cookies.DeleteCookie(context, key, options);
        if (IdOf(GetRequestCookie(context, key)) is { } id) _signIns.End(id);
    }

    public string Protect(AuthenticationTicket data) => _format.Protect(data);

    public string Protect(AuthenticationTicket data, string? purpose) => _format.Protect(data, purpose);

    public AuthenticationTicket? Unprotect(string? protectedText) => WithId(_format.Unprotect(protectedText), protectedText);

    public AuthenticationTicket? Unprotect(string? protectedText, string? purpose) =>
        WithId(_format.Unprotect(protectedText, purpose), protectedText);

    /// <summary>A sign-in is named after its first cookie. A renewal copies the properties, and so keeps that name.</summary>
    private static AuthenticationTicket? WithId(AuthenticationTicket? ticket, string? cookie)
    {
        if (ticket is not null && !ticket.Properties.Items.ContainsKey(IdKey))
            ticket.Properties.SetString(IdKey, Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(cookie!)), 0, 15));
        return ticket;
    }

    private string? IdOf(string? cookie) => !string.IsNullOrEmpty(cookie) && Unprotect(cookie) is { } ticket
        ? ticket.Principal.FindFirst(SessionClaim)?.Value ?? ticket.Properties.GetString(IdKey)
        : null;
}
