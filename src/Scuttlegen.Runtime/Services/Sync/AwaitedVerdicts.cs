using System.Collections.Immutable;
using Scuttlegen.Gossip;

namespace Scuttlegen.Sync;

/// <summary>The pending and rejected updates of a store with an authority. Only its verdicts change them.</summary>
internal sealed class AwaitedVerdicts<TState> : Module, IPendingSource
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30), UsualWait = TimeSpan.FromSeconds(2);

    private readonly Replica<TState> _replica;
    private readonly ConfirmedOrder<TState> _order;
    private readonly Rejections<TState> _rejections;

    // The stamps for which callers wait, with their verdicts once these are known.
    private readonly Dictionary<Stamp, Waiter> _waiters = [];

    // The verdicts that the order cannot find under the stamps that Dispatch returned, because the updates were written again.
    private readonly Dictionary<Stamp, UnappliedCause?> _restamped = [];

    // Each change of this peer's source. The updates after the time were not durable then, and have moved to the new source.
    private readonly List<(Source From, ulong After, Source To)> _moves = [];
    private (Source Source, ulong Time) _durable;

    // The chain that was compared with the rejections. The order makes a new one after an opening, a cut, or the loss of confirmations.
    private ConfirmationChain? _compared;

    private PendingList _pending = PendingList.None;
    private (int Count, ulong Written, long Verdicts, Source Self, long? Changes) _listed;
    private long _verdicts;

    // The last result of ListForUser that has held rejections back, with the lists from which it was made.
    private ((PendingList, ImmutableArray<RejectedUpdate>) From, (PendingList, ImmutableArray<RejectedUpdate>) Lists)? _heldBack;

    // Since when updates have waited for the next verdict while the other side answered.
    private TimeSpan? _waitingSince;

    public AwaitedVerdicts(Replica<TState> replica, ConfirmedOrder<TState> order, Rejections<TState> rejections)
    {
        (_replica, _order, _rejections) = (replica, order, rejections);
        _durable = (replica.Self, Own.Feed.LastTime);
        order.OwnVerdicts.Shown += Note;
        Reasons = new ReasonClient<TState>(replica.Context, order, rejections);
    }

    public ReasonClient<TState> Reasons { get; }

    public bool IsOverdue => _replica.Context.Now - _waitingSince >= Patience;

    /// <summary>Whether updates have waited longer than a working authority needs.</summary>
    public bool IsLate => _replica.Context.Now - _waitingSince >= UsualWait;

    private OwnFeed Own => _replica.Parts.Own;

    // The order learns of an update at the end of the turn after its dispatch.
    public int Count => _order.OwnVerdicts.Awaited.Count + (int)(Own.Outbox.LastSequence - Own.Feed.LastSequence);

    public PendingList GetPending()
    {
        // While received updates are being merged, the history may lack some that count already. Then list them again after each change.
        var now = (Count, _replica.WrittenCount, _verdicts, _replica.Self, _listed.Changes is null ? null : (long?)_replica.HistoryChanges);
        if (now == _listed) return _pending;
        var isMerging = _replica.Parts.Timeline.HasUnmerged || _replica.Rewriting is not null;
        _listed = (now.Count, now.WrittenCount, _verdicts, now.Self, isMerging ? _replica.HistoryChanges : null);
        if (now.Count == 0) return _pending = PendingList.None;

        // A local action has no sequence.
        var history = _replica.GetHistory();
        var unconfirmed = Enumerable.Range(history.ConfirmedCount, history.Count - history.ConfirmedCount).Select(index => history[index]);
        return _pending = new PendingList(
            now.Count, () => [.. unconfirmed.Where(update => update.Source.Peer == now.Self.Peer && update.Sequence > 0)]);
    }

    /// <summary>The pending and the rejected updates. A rejected one counts as pending while its reason is on the way.</summary>
    public (PendingList Pending, ImmutableArray<RejectedUpdate> Rejected) ListForUser()
    {
        var (pending, rejected) = (GetPending(), _rejections.Listed);
        if (!Reasons.IsFetching) return (pending, rejected);
        if (_heldBack is { } last && last.From == (pending, rejected)) return last.Lists;
        var waiting = rejected.Where(static each => each.Cause.IsReasonWithheld).Select(static each => each.Update).ToList();
        var all = new PendingList(pending.Count + waiting.Count, () => [.. waiting.Concat(pending.Updates).OrderBy(static u => u.Stamp)]);
        _heldBack = ((pending, rejected), (all, rejected.RemoveAll(static each => each.Cause.IsReasonWithheld)));
        return _heldBack.Value.Lists;
    }

    /// <summary>Brings the rejections and <see cref="IsOverdue"/> up to date.</summary>
    /// <param name="isReached">Whether the other side answers.</param>
    public void Update(bool isReached)
    {
        _waitingSince = isReached && Count > 0 ? _waitingSince ?? _replica.Context.Now : null;
        if (_compared == _order.Chain || !_order.IsShown) return;
        _compared = _order.Chain;
        foreach (var (stamp, (_, decision)) in _order.Shown.Rejections)
        {
            if (stamp.Source.Peer == _replica.Self.Peer && !_rejections.Known.ContainsKey(stamp))
                Add(_order.FindOriginal(decision), decision);
        }

        // Another chain may have accepted an update after all. If a cut covers it, the snapshot may just have forgotten the rejection.
        foreach (var (stamp, (sequence, _)) in _rejections.Known)
        {
            if (_order.TryGetVerdict(stamp, out var cause) && cause is null && !_rejections.IsCovered(stamp, sequence))
                _rejections.Remove(stamp);
        }
    }

    /// <summary>Lets the next <see cref="Update"/> look for rejections of updates that were never pending here.</summary>
    public void CompareAgain() => _compared = null;

    /// <summary>Copies the updates that the snapshot rejects. Their batches are about to be deleted.</summary>
    public override void CutBegun()
    {
        var awaited = _order.OwnVerdicts.Awaited.ToLookup(static update => update.Stamp);
        foreach (var (_, (_, decision)) in _order.Start.Covered.Rejections)
        {
            foreach (var update in awaited[decision.Stamp]) Add(update, decision);
        }
    }

    public override void TurnStored(TimeSpan now)
    {
        NoteMove();
        _durable = (_replica.Self, Own.Feed.LastTime);
    }

    /// <summary>Begins to wait for a verdict. Call <see cref="EndWaiting"/> afterwards.</summary>
    /// <exception cref="ArgumentException">The stamp has this peer's source, but no such update was sent.</exception>
    public void BeginWaiting(Stamp stamp)
    {
        var isUnwritten = stamp.Time > Own.Feed.LastTime && stamp.Time <= Own.Outbox.LastTime;
        if (stamp.Source == _replica.Self && !isUnwritten && !_order.OwnVerdicts.IsAwaited(stamp) && !TryFindVerdict(stamp, out _))
        {
            throw new ArgumentException(
                $"This peer has sent no update with the stamp {stamp:S}. Local actions get no verdict.", nameof(stamp));
        }

        if (!_waiters.TryGetValue(stamp, out var waiter)) _waiters.Add(stamp, waiter = new Waiter());
        waiter.Callers++;
    }

    /// <inheritdoc cref="ConfirmedOrder{TState}.TryGetVerdict"/>
    public bool TryGetVerdict(Stamp stamp, out UnappliedCause? cause)
    {
        if (!TryFindVerdict(stamp, out cause)) return false;
        if (cause is not null) cause = Reasons.Complete(_waiters[stamp].Verdict?.Rejection?.Decision.Stamp ?? stamp, cause);
        return cause is not { IsReasonWithheld: true } || !Reasons.IsFetching;
    }

    public void EndWaiting(Stamp stamp)
    {
        if (--_waiters[stamp].Callers == 0) _waiters.Remove(stamp);
    }

    private bool TryFindVerdict(Stamp stamp, out UnappliedCause? cause)
    {
        if (_waiters.GetValueOrDefault(stamp)?.Verdict is { } verdict)
        {
            cause = verdict.Rejection?.Decision.Cause;
            return true;
        }

        if (_restamped.TryGetValue(stamp, out cause)) return true;
        NoteMove();
        foreach (var (from, after, to) in _moves)
        {
            if (stamp.Source == from && stamp.Time > after) stamp = stamp with { Source = to };
        }

        if (!_order.TryGetVerdict(stamp, out cause)) return false;
        cause ??= _rejections.Known.GetValueOrDefault(stamp).Update?.Cause;
        return true;
    }

    private void NoteMove()
    {
        if (_durable.Source == _replica.Self) return;
        _moves.Add((_durable.Source, _durable.Time, _replica.Self));
        _durable = (_replica.Self, 0);
    }

    private void Note(IReadOnlyList<OwnVerdict> verdicts)
    {
        (_verdicts, _waitingSince) = (_verdicts + 1, null);
        foreach (var verdict in verdicts)
        {
            // If the update was written again after a fork, the verdict may name another stamp than the caller knows.
            if (_waiters.TryGetValue(verdict.Update.Stamp, out var waiter)) waiter.Verdict = verdict;
            if (!_order.TryGetVerdict(verdict.Update.Stamp, out _)) _restamped[verdict.Update.Stamp] = verdict.Rejection?.Decision.Cause;
            if (verdict.Rejection is { } rejection) Add(verdict.Update, rejection.Decision);
            else if (!_rejections.IsCovered(verdict.Update.Stamp, verdict.Update.Sequence)) _rejections.Remove(verdict.Update.Stamp);
        }
    }

    private void Add(Update update, Decision decision) => _rejections.Add(
        update with { Stamp = decision.Stamp, Sequence = decision.Sequence }, Reasons.Complete(decision.Stamp, decision.Cause!));

    private sealed class Waiter
    {
        public int Callers { get; set; }

        public OwnVerdict? Verdict { get; set; }
    }
}
