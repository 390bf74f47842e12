using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.AspNetCore;
using Scuttlegen.Ed25519;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Blazor.Tests;

/// <summary>
/// An application of Blazor Server on a free port of this machine. Each user has a store, as docs/how-to/blazor.md describes it.
/// A browser signs in by opening <c>/in/NAME</c>, and signs out by opening <c>/out</c>.
/// </summary>
internal sealed class VotesServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private VotesServer(WebApplication application) => _application = application;

    public Uri Address =>
        new(_application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());

    /// <summary>The application's own store.</summary>
    public BoardStore Store => _application.Services.GetRequiredService<BoardStore>();

    public UserStores<BoardStore> Users => _application.Services.GetRequiredService<UserStores<BoardStore>>();

    /// <param name="folder">Holds the keys and logs of the server and its users.</param>
    public static async Task<VotesServer> StartAsync(string folder)
    {
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseStaticWebAssets().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, port: 0));
        builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie();
        builder.Services.AddRazorComponents().AddInteractiveServerComponents();
        builder.Services.AddBoardStore((services, o) => o
            .UseEd25519(Path.Combine(folder, "server.key"))
            .WithoutOwner()
            .UseSqlite(Path.Combine(folder, "server.db"))
            .UseUserStores<BoardStore>(services));
        builder.Services.AddUserStores(
            BoardStore.OpenAsync,
            (user, o) => o.UseEd25519(Path.Combine(folder, $"{user.FileName}.key")).UseSqlite(Path.Combine(folder, $"{user.FileName}.db")),
            new UserStoreOptions { IdleTimeout = TimeSpan.Zero });
        var application = builder.Build();
        application.UseAuthentication();
        application.UseAntiforgery();
        application.MapStaticAssets();
        application.MapRazorComponents<VotesDocument>().AddInteractiveServerRenderMode();
        application.MapGet("/in/{name}", static async (HttpContext context, string name) =>
        {
            Claim[] claims = [new Claim(ClaimTypes.NameIdentifier, name)];
            await context.SignInAsync(
                new ClaimsPrincipal(new ClaimsIdentity(claims, CookieAuthenticationDefaults.AuthenticationScheme)));
            context.Response.Redirect("/");
        });
        application.MapGet("/out", static async context =>
        {
            await context.SignOutAsync();
            context.Response.Redirect("/");
        });
        await application.StartAsync(TestContext.Current.CancellationToken);
        return new VotesServer(application);
    }

    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }
}
