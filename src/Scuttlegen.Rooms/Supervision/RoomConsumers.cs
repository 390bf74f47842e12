using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The effects, projections and mirrors of one open room.</summary>
internal sealed class RoomConsumers<TState> : IRoomWork
{
    private readonly List<ProjectionConsumer<TState>> _projections;
    private readonly TimeSpan _stuckAfter;

    public RoomConsumers(HostParts<TState> host, ListedRoom room, FinalLog<TState> log, Consumer? mirrors, List<Backlog> earlier)
    {
        _stuckAfter = host.Options.StuckAfter;
        _projections = host.Consumers.CreateProjections(room, log);
        Consumer?[] all = [.. host.Consumers.CreateEffects(room.Name, log), .. _projections, mirrors];
        Runner = new ConsumerRunner<TState>(log, all.OfType<Consumer>(), earlier);
    }

    public ConsumerRunner<TState> Runner { get; }

    public WorkState State => !Runner.IsBusy ? WorkState.Idle : Runner.HasHungFor(_stuckAfter) ? WorkState.Hanging : WorkState.Busy;

    public bool IsDone => Runner.IsDone;

    public Task RunAsync(CancellationToken stop) => Runner.RunAsync(stop);

    public IEnumerable<Backlog> FindBacklogs() => Runner.FindBacklogs();

    public void Retry() => Runner.Retry(patience: _stuckAfter);

    public Task<bool> SkipAsync(string key, CancellationToken cancellationToken) => Runner.SkipAsync(key);

    /// <summary>Lets the projections go on, although the room may have lost updates.</summary>
    public void Resume()
    {
        _projections.ForEach(static projection => projection.Resume());
        Runner.Retry(patience: TimeSpan.MaxValue);
    }
}
