using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Runs the sweeper and the collector of files, reports the host's metrics, and closes the rooms at the end.</summary>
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
        PollAsync(TimeSpan.FromSeconds(1), ReadChangesAsync, stoppingToken),
        PollAsync(HostProgress<TState>.Interval, _host.Progress.ReadStoredAsync, stoppingToken),
        PollAsync(TimeSpan.FromSeconds(30), _host.Deleter.FinishAllAsync, stoppingToken),
        _sweeper.RunAsync(stoppingToken),
        WatchDutiesAsync(stoppingToken),
        _host.Parts.Files is { } files ? new FileCollector<TState>(_host, files).RunAsync(stoppingToken) : Task.CompletedTask);

    private Task WatchDutiesAsync(CancellationToken stop) => _host.Duties is not { } duties ? Task.CompletedTask : Task.WhenAll(
        PollAsync(TimeSpan.FromSeconds(1), duties.WakeAlarmedAsync, stop),
        PollAsync(TimeSpan.FromSeconds(15), duties.CheckDecisionsAsync, stop),
        PollAsync(_host.Parts.Options.MirrorInterval, duties.CheckMirrorsAsync, stop));

    private async Task ReadChangesAsync(CancellationToken stop)
    {
        (await _host.Parts.Database.PollAsync().WaitAsync(stop).ConfigureAwait(false)).ForEach(_host.Sessions.NoteChanged);

        // Devices hear of a restore when they connect. The backup may also lack their keys.
        if (await _host.Parts.Restores.RefreshAsync().WaitAsync(stop).ConfigureAwait(false)) _host.Sessions.EndAll();
    }

    private async Task PollAsync(TimeSpan interval, Func<CancellationToken, Task> read, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(interval, _host.Parts.Time);
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false))
        {
            try
            {
                await read(stop).ConfigureAwait(false);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                _host.Parts.Logger.PollFailed(failure);
            }
        }
    }
}
