using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Starts the host's periodic work, reports its metrics, and closes the rooms at the end.</summary>
internal sealed class HostService<TState> : BackgroundService, IAsyncDisposable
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

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken).ConfigureAwait(false);
        await _host.Rooms.StopAsync().WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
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
