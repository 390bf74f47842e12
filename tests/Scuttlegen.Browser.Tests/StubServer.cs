using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Scuttlegen.Browser.Tests;

/// <summary>A web server on this machine that answers as the test says, for example as a proxy does during an outage.</summary>
internal sealed class StubServer(WebApplication application) : IAsyncDisposable
{
    public Uri Address => new(application.Urls.Single());

    /// <param name="answer">Answers all requests.</param>
    /// <param name="port">The port; 0 takes a free one.</param>
    public static async Task<StubServer> StartAsync(RequestDelegate answer, int port = 0)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.Configure<HostOptions>(static host => host.ShutdownTimeout = TimeSpan.Zero);
        var application = builder.Build();
        application.UseWebSockets();
        application.Run(answer);
        await application.StartAsync(TestContext.Current.CancellationToken);
        return new StubServer(application);
    }

    /// <summary>Says nothing until the client closes the connection.</summary>
    public static async Task StaySilentAsync(HttpContext context) =>
        await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    public async ValueTask DisposeAsync()
    {
        await application.StopAsync();
        await application.DisposeAsync();
    }
}
