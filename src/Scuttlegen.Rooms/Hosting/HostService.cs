using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Starts the host's periodic work, reports its metrics, and closes its rooms and files at the end.</summary>
internal sealed class HostService<TState> : BackgroundService, IHostedLifecycleService, IAsyncDisposable
{
    private readonly RoomHost<TState> _host;
    private readonly Sweeper<TState> _sweeper;
    private readonly Meter _meter;

    public HostService(RoomHost<TState> host, Sweeper<TState> sweeper)
    {
        _host = host;
        _sweeper = sweeper;
        _meter = HostMetrics.Observe(host);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken).ConfigureAwait(false);
        await _host.Rooms.StopAsync().WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Closes the files once all services have stopped. Disposal would be too late: <c>app.Run()</c> disposes the services on its own
    /// thread, and a second caller, such as <c>WebApplicationFactory</c>, does not wait for that.
    /// </summary>
    public async Task StoppedAsync(CancellationToken cancellationToken)
    {
        // After a timeout, rooms may still be closing. The open file keeps other processes out of their folder.
        if (_host.Rooms.Count > 0) return;
        await _host.Parts.Database.CloseFilesAsync().ConfigureAwait(false);
        await _host.Parts.Scopes.DrainAsync(_host.Parts.Settings.Watchdog, cancellationToken).ConfigureAwait(false);
    }

    public async ValueTask DisposeAsync()
    {
        Dispose();
        await _host.Rooms.StopAsync().ConfigureAwait(false);
    }

    public override void Dispose()
    {
        _meter.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(
        _host.Router.RunAsync(stoppingToken),
        _host.Parts.Supervisor.RunAsync(HostJobs.List(_host, _sweeper, stoppingToken), stoppingToken, () => _host.Router.IsLeader));
}
