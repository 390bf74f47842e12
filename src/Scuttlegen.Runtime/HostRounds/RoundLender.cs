using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Lends the rounds of one room to its decisions, mirrors and schedules, in the order of their requests. It keeps the updates that need a
/// decision out of ordinary rounds, with all updates that depend on them.
/// </summary>
internal sealed class RoundLender<TState> : IRoundLender<TState>
{
    private readonly FinalLog<TState> _log;
    private readonly Replica<TState> _replica;
    private readonly IReadOnlyList<EffectRoute> _decided;
    private readonly List<Request> _requests = [];

    /// <summary>Attaches itself to a store that has had no turn yet.</summary>
    /// <param name="log">The store.</param>
    /// <param name="decided">The actions that need a decision.</param>
    /// <param name="wasInterrupted">Whether the last opening may have left a decision unlogged.</param>
    public RoundLender(FinalLog<TState> log, IReadOnlyList<EffectRoute> decided, bool wasInterrupted)
    {
        _log = log;
        _decided = decided;
        _replica = log.Driver.Use(static replica => replica);
        IsInDoubt = wasInterrupted && decided.Count > 0;
        _replica.Authority!.Confirmer.Lender = this;
    }

    private enum Turn
    {
        Ordinary,
        Decision,
        Waiting,
    }

    public FinalLog<TState> Log => _log;

    /// <summary>Whether the database may hold a decision that the log lacks. Nothing else may be decided then.</summary>
    public bool IsInDoubt { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>Whether a mirror is reading. Decisions wait, or its older rows could overwrite their results.</summary>
    public bool IsMirrorReading { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

    /// <summary>The end of a restored log, with all that devices have returned; 0 if this opening has not resumed one.</summary>
    public long RestoredEnd { get => Volatile.Read(ref field); private set => Volatile.Write(ref field, value); }

    public bool IsWanted => _requests.Exists(static request => request.IsReady());

    /// <summary>Why the room decides nothing until an operator acts, if so.</summary>
    public string? Pause => _log.Driver.Use(static replica => replica.Authority!.Pause.FindReason());

    public bool NeedsDecision(PendingUpdate update) =>
        update.Entry.Action is ActionGroup group ? group.Any(IsDecided) : IsDecided(update.Entry.Action);

    /// <summary>The updates whose decisions can begin. Needs the lock.</summary>
    public IEnumerable<PendingUpdate> FindDecidable() => _replica.Order!.Pending.Ready.Count == 0
        ? []
        : Classify(PendingOrder.Arrange(_replica.Order.Pending, _replica.Parts.Feeds, _replica.Order.Decided))
            .TakeWhile(static item => item.Turn != Turn.Ordinary)
            .Where(static item => item.Turn == Turn.Decision)
            .Select(static item => item.Update);

    public IEnumerable<PendingUpdate> Filter(IEnumerable<PendingUpdate> ready) =>
        IsInDoubt ? [] : Classify(ready).Where(static item => item.Turn == Turn.Ordinary).Select(static item => item.Update);

    /// <summary>Waits while the room is paused or in doubt, so that such a room has no running work and can close.</summary>
    public async Task WhenAvailableAsync(CancellationToken stop) =>
        await _log.Driver.WatchAsync(_ => IsInDoubt || Pause is not null ? null : this, stop).ConfigureAwait(false);

    public Task<LentRound<TState>> BorrowAsync(CancellationToken stop) => BorrowAsync(() => !IsInDoubt, stop);

    /// <summary>Waits for a round. The condition is called with the lock, for the last time just before the round is lent.</summary>
    public async Task<LentRound<TState>> BorrowAsync(Func<bool> isReady, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        var request = new Request(isReady, new(TaskCreationOptions.RunContinuationsAsynchronously));
        if (_log.Driver.Use(_ => Add(request))) _log.Wake();
        using var cancelling = stop.Register(() => request.Round.TrySetCanceled(stop));
        try
        {
            return await request.Round.Task.ConfigureAwait(false);
        }
        finally
        {
            _log.Driver.Use(_ => _requests.Remove(request));
        }
    }

    public bool TryLend(Tip<TState> tip, ulong term, long date) =>
        _requests.Find(static request => request.IsReady()) is { } next
        && _requests.Remove(next)
        && next.Round.TrySetResult(new LentRound<TState>(_log, tip, term, date));

    public void Resumed()
    {
        IsInDoubt = _decided.Count > 0;

        // A restored storage has a new source.
        if (_replica.Order!.Chain.End is var end && end.Writer != _replica.Self) RestoredEnd = (long)end.Position;
    }

    private bool Add(Request request)
    {
        _requests.Add(request);
        return request.IsReady();
    }

    private bool IsDecided(object? action) => _decided.Any(route => route.Takes(action));

    private IEnumerable<(PendingUpdate Update, Turn Turn)> Classify(IEnumerable<PendingUpdate> ready)
    {
        var feeds = _replica.Parts.Feeds;

        // The authors with an update that has to wait, and the first such sequence of each of their sources.
        var authors = new HashSet<PeerId>();
        var sources = new Dictionary<Source, (ulong Name, ulong First)>();
        PendingUpdate? overtaking = null;
        foreach (var update in ready)
        {
            var source = feeds[update.Entry.Source].Source;
            var waits = authors.Count > 0 && (authors.Contains(source.Peer) || SeenUpdates.Read(update.Header.Seen).Any(IsWaiting));
            if (!waits && !NeedsDecision(update))
            {
                yield return (update, Turn.Ordinary);
                continue;
            }

            authors.Add(source.Peer);
            if (!sources.ContainsKey(source)) sources[source] = (SeenUpdates.HashOf(source), update.Entry.Sequence);
            yield return waits && source.Peer == _replica.Self.Peer && Members.IsChangedBy(update.Entry.Action)
                ? (overtaking = MoveAhead(update, overtaking), Turn.Ordinary)
                : (update, waits ? Turn.Waiting : Turn.Decision);
        }

        bool IsWaiting((ulong Source, ulong Sequence) seen) =>
            sources.Values.Any(waiting => waiting.Name == seen.Source && waiting.First <= seen.Sequence);
    }

    /// <summary>The confirmed sequences of a source must ascend, so an update can pass another only under a different source.</summary>
    private PendingUpdate MoveAhead(PendingUpdate update, PendingUpdate? previous)
    {
        var source = FeedlessSource.ForOvertaking(_replica.Self);
        var sequence = previous?.Entry.Sequence ?? _replica.Order!.Decided.LastSequenceOf(source);
        var time = previous?.Entry.Time ?? _replica.Order!.Decided.LastTimeOf(source);
        return update.At(_replica.Parts.Feeds.GetOrAdd(source).Index, sequence + 1, Math.Max(time + 1, update.Entry.Time));
    }

    private sealed record Request(Func<bool> IsReady, TaskCompletionSource<LentRound<TState>> Round);
}

/// <summary>The actions with which a host keeps the members of a room. They never wait for a decision.</summary>
internal static class Members
{
    public static bool IsChangedBy(object? action) => action is PersonSet or AccessGranted or AccessRevoked or DeviceAdded or DeviceRemoved;
}
