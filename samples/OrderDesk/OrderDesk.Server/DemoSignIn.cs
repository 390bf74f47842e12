using System.Security.Claims;
using Microsoft.AspNetCore.DataProtection;

namespace OrderDesk.Server;

/// <summary>A DEMO: it asks for no password, so anybody can be any user. Replace it with your own sign-in.</summary>
internal static class DemoSignIn
{
    public const string Manager = "manager";

    extension(ClaimsPrincipal user)
    {
        public string Id => user.FindFirstValue(ClaimTypes.NameIdentifier)!;
    }

    public static void AddDemoSignIn(this IServiceCollection services, string folder)
    {
        services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(Path.Combine(folder, "sign-in")));
        services.AddAuthorization().AddAuthentication().AddCookie(o => o.Cookie.Name = "order-desk");
    }

    public static void MapDemoSignIn(this WebApplication app)
    {
        app.MapGet("/api/me", (ClaimsPrincipal user) => user.FindFirstValue(ClaimTypes.NameIdentifier) ?? "");
        app.MapPost("/demo/sign-out", () => Results.SignOut());
        app.MapPost("/demo/sign-in/{user}", (string user) =>
        {
            Claim[] claims = [new(ClaimTypes.NameIdentifier, user), new(ClaimTypes.Role, user == Manager ? Manager : "rep")];
            return Results.SignIn(new(new ClaimsIdentity(claims, "demo")), new() { IsPersistent = true });
        });
    }
}
