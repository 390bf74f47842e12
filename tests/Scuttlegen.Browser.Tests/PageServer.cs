using System.Net;
using BrowserPage;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.AspNetCore;
using Scuttlegen.Ed25519;
using Scuttlegen.Streams;

namespace Scuttlegen.Browser.Tests;

/// <summary>A web application on a free port of this machine: it serves the page, and takes part in its store.</summary>
internal sealed class PageServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private PageServer(WebApplication application) => _application = application;

    /// <summary>The server's own peer.</summary>
    public BoardStore Store => _application.Services.GetRequiredService<BoardStore>();

    /// <summary>The address of the page.</summary>
    public Uri Address =>
        new(_application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());

    /// <summary>A file of the site that opens no store.</summary>
    public Uri PlainFile => new(Address, "_content/Scuttlegen.Browser/tabs.js");

    /// <summary>The address that peers dial.</summary>
    public Uri Gossip => new UriBuilder(Address) { Scheme = "ws", Path = "/gossip" }.Uri;

    /// <summary>The address of the room in which pages find one another.</summary>
    public Uri Signalling => new UriBuilder(Address) { Scheme = "ws", Path = "/signalling/kitchen" }.Uri;

    /// <param name="page">The folder of the published page.</param>
    /// <param name="port">The port; 0 takes a free one.</param>
    /// <param name="key">The key of the server's store; <see langword="null"/> if it is unsigned.</param>
    /// <param name="nats">The NATS server that the store uses too.</param>
    /// <param name="genesis">The genesis of the store, if it has one.</param>
    /// <param name="tokens">Whose tokens peers must send; <see langword="null"/> if they need none.</param>
    public static async Task<PageServer> StartAsync(
        string page, int port = 0, Ed25519Key? key = null, NatsServer? nats = null, Genesis? genesis = null, TokenIssuer? tokens = null)
    {
        var builder = WebApplication.CreateSlimBuilder(new WebApplicationOptions { WebRootPath = page });
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.AddGossip();
        builder.Services.AddBoardStore((services, o) =>
        {
            o = (key is null ? o.AllowUnsigned() : o.UseEd25519(key).WithoutOwner()).UseMemory() with { Genesis = genesis };
            var transport = services.GetRequiredService<StreamTransport>();
            return nats is null ? o.UseTcp(transport) : o.UseTransports(o => o.UseTcp(transport), o => o.UseNats(nats.Url));
        });
        tokens?.AddTo(builder.Services);
        var application = builder.Build();
        var gossip = application.MapGossip();
        if (tokens is null) gossip.AllowAnonymous();
        else gossip.RequireAuthorization();
        application.MapSignalling();
        application.MapStaticAssets(Path.Combine(page, "../BrowserPage.staticwebassets.endpoints.json"));
        application.MapFallbackToFile("index.html");
        await application.StartAsync(TestContext.Current.CancellationToken);
        return new PageServer(application);
    }

    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }
}
