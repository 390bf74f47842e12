using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>An application with a store, on a free port of this machine.</summary>
internal sealed class NotesServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private NotesServer(WebApplication application) => _application = application;

    public NotesStore Store => _application.Services.GetRequiredService<NotesStore>();

    public StreamTransport Transport => _application.Services.GetRequiredService<StreamTransport>();

    /// <summary>The address that peers dial.</summary>
    public Uri Gossip => new UriBuilder(Address) { Scheme = "ws", Path = "/gossip" }.Uri;

    public Uri Address =>
        new(_application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());

    /// <param name="map">Maps the endpoint.</param>
    /// <param name="port">The port; 0 takes a free one.</param>
    /// <param name="configure">Changes the application.</param>
    public static async Task<NotesServer> StartAsync(
        Action<WebApplication> map, int port = 0, Action<WebApplicationBuilder>? configure = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.AddGossip();
        builder.Services.AddNotesStore(
            static (services, o) => o.UseTcp(services.GetRequiredService<StreamTransport>()).AllowUnsigned().UseMemory());
        configure?.Invoke(builder);
        var application = builder.Build();
        map(application);
        var server = new NotesServer(application);
        try
        {
            await application.StartAsync(TestContext.Current.CancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }
}
