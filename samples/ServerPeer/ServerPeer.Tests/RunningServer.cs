using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen;

namespace ServerPeer.Tests;

/// <summary>The service inside the test's process, on a free port of this machine.</summary>
internal sealed class RunningServer : IAsyncDisposable
{
    private readonly WebApplication _application;

    private RunningServer(WebApplication application) => _application = application;

    public BookingStore Store => _application.Services.GetRequiredService<BookingStore>();

    public Uri Address => new(_application.Urls.Single());

    /// <summary>The address that other peers dial.</summary>
    public string Gossip => $"ws://{Address.Authority}/gossip";

    public static async Task<RunningServer> StartAsync(string folder, params string[] arguments)
    {
        var application = Server.Create([.. Arguments(folder), "--Logging:LogLevel:Default", "Critical", .. arguments]);
        try
        {
            await application.StartAsync(TestContext.Current.CancellationToken);
            return new RunningServer(application);
        }
        catch
        {
            await application.DisposeAsync();
            throw;
        }
    }

    /// <summary>What every server of the tests gets, in this process or in one of its own.</summary>
    public static string[] Arguments(string folder) =>
    [
        "--contentRoot", Path.Combine(SampleProcess.RepositoryRoot, "samples/ServerPeer/ServerPeer"),
        "--urls", "http://127.0.0.1:0",
        "--Peer:Folder", folder,
    ];

    /// <summary>Waits until the health check of the table says something.</summary>
    public Task TableSaysAsync(string part)
    {
        var health = _application.Services.GetRequiredService<HealthCheckService>();
        return Waiting.UntilAsync(async () => (await AskAsync()).Contains(part, StringComparison.Ordinal), AskAsync);

        async Task<string> AskAsync() => HealthAnswer.Describe((await health.CheckHealthAsync()).Entries["table"]);
    }

    public async ValueTask DisposeAsync()
    {
        await _application.StopAsync();
        await _application.DisposeAsync();
    }
}
