using System.Collections.Immutable;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Knows what one open room has not done yet, and keeps its rows in the <see cref="BacklogList"/> up to date.</summary>
/// <param name="host">The host.</param>
/// <param name="room">The room.</param>
/// <param name="log">Its store.</param>
/// <param name="findBacklogs">Lists the unfinished work of all its parts.</param>
/// <param name="findProblem">Says what holds up the whole room, if anything does.</param>
/// <param name="stored">Its rows when it was opened.</param>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class RoomProgress<TState>(
    HostParts<TState> host,
    ListedRoom room,
    FinalLog<TState> log,
    Func<IEnumerable<Backlog>> findBacklogs,
    Func<string?> findProblem,
    List<Backlog> stored)
#pragma warning restore CA1001
{
    /// <summary>Stands in place of a consumer for a problem of the whole room.</summary>
    public const string WholeRoom = "room";

    private const string Busy = "busy";

    // How long to wait for the store's lock: at first, and once the room is known to be busy.
    private static readonly TimeSpan FirstWait = TimeSpan.FromSeconds(2), LaterWait = TimeSpan.FromMilliseconds(50);

    private readonly SemaphoreSlim _turn = new(1);
    private volatile List<Backlog> _stored = stored;
    private volatile List<Backlog> _found = stored;

    // The causes that were known at an erasure. They may quote what it has erased.
    private volatile ImmutableHashSet<string?> _erased = [];

    /// <summary>What is unfinished. If the store stays locked, that is what was last found, and the lock itself.</summary>
    public List<Backlog> Find()
    {
        var before = _found;
        var isBusy = before.Exists(static backlog => backlog.Consumer == Busy);
        return _found = log.TryAsk(isBusy ? LaterWait : FirstWait, Ask)
            ?? (isBusy ? before : [.. before, new(Busy, host.Time.GetUtcNow(), "A reducer or guard does not return.", HasFailed: false)]);

        List<Backlog> Ask()
        {
            var since = before.Find(static backlog => backlog.Consumer == WholeRoom)?.Since ?? host.Time.GetUtcNow();
            var problem = findProblem() is { } text ? new Backlog(WholeRoom, since, text, HasFailed: true) : null;
            var backlogs = findBacklogs().Select(each => _erased.Contains(each.Cause) ? each with { Cause = null } : each);
            return [.. backlogs.Prepend(problem).OfType<Backlog>()];
        }
    }

    /// <summary>Stores the stuck work every few seconds, for other instances and for the time after a crash.</summary>
    public Task RunAsync(CancellationToken stop)
    {
        var job = new PeriodicJob("Storing the stuck work", HostProgress<TState>.Interval, StoreStuckAsync, LogFailure)
        {
            HasWork = () => !log.IsFreeAnd(() => _stored is [] && !Find().Exists(host.IsStuck)),
        };
        return host.Supervisor.RunAsync([job], stop);
    }

    /// <summary>Stores some of the unfinished work, if that has changed.</summary>
    public async Task StoreAsync(Predicate<Backlog> counts)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            var horizon = host.Options.KeepHistory;
            var backlogs = Find().FindAll(counts)
                .ConvertAll(each => host.Time.GetUtcNow() - each.Since >= horizon ? each with { Cause = null } : each);
            if (!backlogs.SequenceEqual(_stored)) await host.Backlogs.ReplaceAsync(room, backlogs).ConfigureAwait(false);
            _stored = backlogs;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Forgets the messages of all exceptions so far, also in the host's database. The reports stay.</summary>
    public async Task EraseCausesAsync()
    {
        _erased = _erased.Union(Find().Select(static backlog => backlog.Cause));
        await StoreAsync(host.IsStuck).ConfigureAwait(false);
        await host.Database.FlushAsync().ConfigureAwait(false);
    }

    private Task StoreStuckAsync(CancellationToken _) => StoreAsync(host.IsStuck);

    private void LogFailure(Exception failure) => host.Logger.BacklogNotStored(failure, room.Name);
}
