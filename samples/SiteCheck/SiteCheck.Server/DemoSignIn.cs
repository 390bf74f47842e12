using System.Globalization;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.BearerToken;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Scuttlegen;
using Scuttlegen.Rooms;

namespace SiteCheck.Server;

/// <summary>
/// A DEMO: it asks for no password, so anybody can be any user. Replace it with your own sign-in. Pages get a cookie, and programs get a
/// bearer token.
/// </summary>
internal static class DemoSignIn
{
    public const string Manager = "Manager";
    private const string Cookie = CookieAuthenticationDefaults.AuthenticationScheme;
    private const string Bearer = BearerTokenDefaults.AuthenticationScheme;
    private const string AllSites = "*";

    private static readonly Dictionary<string, (string Role, string Site)> Users = new()
    {
        ["inspector"] = (SiteRules.Inspector, AllSites),
        ["subcontractor"] = ("Subcontractor", "harbour"),
        ["manager"] = (Manager, AllSites),
    };

    public static void AddDemoSignIn(this IServiceCollection services, string folder)
    {
        services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(Path.Combine(folder, "sign-in")));
        services.AddAuthorization().AddAuthentication(Cookie)
            .AddCookie(o => o.ForwardDefaultSelector = context => context.Request.Headers.Authorization.Count > 0 ? Bearer : null)
            .AddBearerToken();
    }

    public static void MapDemoSignIn(this WebApplication app)
    {
        // To see a sign-in expire, ask for a short one: ?seconds=10.
        app.MapPost("/demo/cookie/{user}", (string user, int seconds = 3600) =>
            SignIn(user, Cookie, new() { ExpiresUtc = DateTimeOffset.UtcNow.AddSeconds(seconds), AllowRefresh = false }));
        app.MapPost("/demo/token/{user}", (string user) => SignIn(user, Bearer, new()));
        app.MapGet("/api/me", (ClaimsPrincipal user) => user.FindFirstValue(ClaimTypes.NameIdentifier) ?? "");
        app.MapPost("/demo/sign-out", () => Results.SignOut(authenticationSchemes: [Cookie]));
    }

    /// <returns>What the user may do on the site, or null if the user may not enter it.</returns>
    public static RoomAccess? AccessTo(this ClaimsPrincipal user, string site) =>
        user.HasClaim("site", site) || user.HasClaim("site", AllSites)
            ? new RoomAccess(AccessRole.Writer, user.Identity!.Name!, user.FindAll(ClaimTypes.Role).Select(role => role.Value))
            : null;

    private static IResult SignIn(string name, string scheme, AuthenticationProperties properties)
    {
        if (!Users.TryGetValue(name, out var user)) return Results.NotFound();
        Claim[] claims =
        [
            new(ClaimTypes.NameIdentifier, name), new(ClaimTypes.Name, name), new(ClaimTypes.Role, user.Role), new("site", user.Site),
            new("auth_time", DateTimeOffset.UtcNow.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture)),
        ];
        return Results.SignIn(new ClaimsPrincipal(new ClaimsIdentity(claims, scheme)), properties, scheme);
    }
}
