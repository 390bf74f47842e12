using System.Globalization;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Scuttlegen.Rooms;

/// <summary>
/// Keeps the time of the sign-in in the properties of each cookie. A renewal changes when the cookie was issued, and ASP.NET Core Identity
/// also replaces its claims. Only the properties stay.
/// </summary>
internal sealed class SignInTimes(IServiceProvider services) : IPostConfigureOptions<CookieAuthenticationOptions>
{
    private const string Key = ".scuttlegen.signed-in";

    public static DateTimeOffset? Of(AuthenticationProperties? properties) =>
        DateTimeOffset.TryParseExact(properties?.GetString(Key), "r", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : properties?.IssuedUtc;

    /// <summary>The properties of a request's tickets. A policy that names schemes joins the tickets, and drops their properties.</summary>
    public static async Task<List<AuthenticationProperties?>> FindPropertiesAsync(HttpContext context)
    {
        var joined = context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Ticket;
        if (joined is not { Properties.IssuedUtc: null }) return [joined?.Properties];
        if (context.RequestServices.GetService<IAuthenticationSchemeProvider>() is not { } schemes) return [];

        var found = new List<AuthenticationProperties?>();
        foreach (var name in joined.AuthenticationScheme.Split(';'))
        {
            if (await schemes.GetSchemeAsync(name).ConfigureAwait(false) is null) continue;
            if (await context.AuthenticateAsync(name).ConfigureAwait(false) is { Succeeded: true } result) found.Add(result.Properties);
        }

        return found;
    }

    public void PostConfigure(string? name, CookieAuthenticationOptions options)
    {
        // The defaults are not set yet if the application has added its rooms before its cookies.
        new PostConfigureCookieAuthenticationOptions(services.GetRequiredService<IDataProtectionProvider>()).PostConfigure(name, options);
        options.TicketDataFormat = new NotingFormat(options.TicketDataFormat);

        // With a session store, the cookie holds only a key.
        var signingIn = options.Events.OnSigningIn;
        options.Events.OnSigningIn = context =>
        {
            Note(context.Properties);
            return signingIn(context);
        };
    }

    private static void Note(AuthenticationProperties? properties) =>
        properties?.SetString(Key, Of(properties)?.ToString("r", CultureInfo.InvariantCulture));

    /// <summary>Notes the time when a cookie is read, so that cookies from before an upgrade have it before their next renewal.</summary>
    private sealed class NotingFormat(ISecureDataFormat<AuthenticationTicket> inner) : ISecureDataFormat<AuthenticationTicket>
    {
        public string Protect(AuthenticationTicket data) => inner.Protect(data);

        public string Protect(AuthenticationTicket data, string? purpose) => inner.Protect(data, purpose);

        public AuthenticationTicket? Unprotect(string? protectedText) => Noted(inner.Unprotect(protectedText));

        public AuthenticationTicket? Unprotect(string? protectedText, string? purpose) => Noted(inner.Unprotect(protectedText, purpose));

        private static AuthenticationTicket? Noted(AuthenticationTicket? ticket)
        {
            Note(ticket?.Properties);
            return ticket;
        }
    }
}
