using System.Diagnostics.Metrics;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Runs the sweeper and the collector of files, reports the host's metrics, and closes the rooms at the end.</summary>
internal sealed class HostService<TState> : BackgroundService, IAsyncDisposable
{
    private readonly RoomHost<TState> _host;
    private readonly Meter _meter = new(StoreTelemetry.MeterName);

    public HostService(RoomHost<TState> host)
    {
        _host = host;
        KeyValuePair<string, object?>[] tags = [new("scuttlegen.rooms.state", typeof(TState).Name)];
        Observe("scuttlegen.rooms.open", "{room}", "The open rooms of a host.", () => host.Rooms.Count);
        Observe("scuttlegen.rooms.connections", "{connection}", "The connections of devices to a host.", () => host.Sessions.Count);
        Observe(
            "scuttlegen.rooms.failing",
            "{room}",
            "The rooms that cannot open, are paused, or have an effect or a projection that fails.",
            () => RoomsHealthCheck<TState>.FindProblems(host).Count);

        void Observe(string name, string unit, string description, Func<int> count) =>
            _meter.CreateObservableUpDownCounter(name, () => new Measurement<int>(count(), tags), unit, description);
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
        PollAsync(stoppingToken),
        new Sweeper<TState>(_host.Parts, _host.Rooms, _host.Router).RunAsync(stoppingToken),
        _host.Parts.Files is { } files ? new FileCollector<TState>(_host, files).RunAsync(stoppingToken) : Task.CompletedTask);

    private async Task PollAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), _host.Parts.Time);
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false))
        {
            try
            {
                (await _host.Parts.Database.PollAsync().WaitAsync(stop).ConfigureAwait(false)).ForEach(_host.Sessions.NoteChanged);
            }
            catch (Exception failure) when (!stop.IsCancellationRequested)
            {
                _host.Parts.Logger.PollFailed(failure);
            }
        }
    }
}
