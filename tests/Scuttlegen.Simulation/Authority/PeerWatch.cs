using Scuttlegen.Sync;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>Compares all that one peer shows with the <see cref="Verdicts"/>, after each of its turns and replays.</summary>
internal sealed class PeerWatch
{
    private const int MaxTurnsAtOnce = 500;

    private readonly World _world;
    private readonly SimulatedPeer _peer;
    private readonly Verdicts _verdicts;
    private readonly Allowances _allowed;

    // The following fields describe the running process.
    private readonly HashSet<long> _awaited = [];
    private Link? _shown, _ownLast;
    private SignedCut? _cut;
    private long _changes, _reportedLost;
    private int _views;
    private bool _hasMistake;
    private (TimeSpan At, int Count) _turns;

    // Whether the storage was noticed to be a copy, and the authority was not resumed since.
    private bool _mustPause;
    private SimulatedDisk? _disk;

    public PeerWatch(World world, SimulatedPeer peer, Verdicts verdicts, Allowances allowed)
    {
        (_world, _peer, _verdicts, _allowed) = (world, peer, verdicts, allowed);
        peer.Started += Begin;
        peer.Changed += Check;
        peer.Stored += batches =>
        {
            foreach (var batch in batches) verdicts.Read(peer, batch);
        };
        verdicts.Written += (writer, link) =>
        {
            if (writer == peer) NoteWritten(link);
        };
    }

    /// <summary>How many turns and replays the peer has made.</summary>
    public int Turns { get; private set; }

    /// <summary>The confirmation that the peer shows last; <see langword="null"/> if it runs no store with an authority.</summary>
    public Link? Shown => Order is null ? null : _shown;

    private ConfirmedOrder<Board>? Order => _peer.IsUp ? _peer.Replica.Order : null;

    public void Dispatch(IReadOnlyList<BoardAction> actions)
    {
        long[] causes = [];
        if (Order is not null && !_allowed.MissingCauses)
        {
            var history = _peer.Replica.GetHistory();
            var pending = history.Backwards().Take(history.Count - history.ConfirmedCount);
            causes = [.. pending.Where(static update => update is { Sequence: > 0, Action: not null }).Select(NumberOf)];
        }

        try
        {
            if (_peer.Dispatch(actions) is not { } update) return;
            _verdicts.Add(update, causes);
            if (Order is not null) _awaited.Add(update.Action.Number);
        }
        catch (ActionRefusedException refused) when (refused.InnerException is InsufficientExecutionStackException)
        {
            _world.See("an action that exhausts its author");
        }
    }

    public void DispatchLocal()
    {
        if (Order is null) return;
        _peer.Replica.DispatchUnchecked(_peer.Table.Kinds.Length, "a view", wallClock: 0);
        _views++;
        _world.See("a local action");
    }

    /// <summary>Resumes the peer if it is an authority that doubts.</summary>
    public void Resume()
    {
        if (!_peer.IsUp || _hasMistake || _peer.Replica.Authority is not { Pause.Reported: { } pause } authority) return;
        if (!pause.Reason.Contains("ResumeAsync", StringComparison.Ordinal)) return;
        try
        {
            if (!authority.TryResume()) return;
        }
        catch (InvalidOperationException)
        {
            _world.See("an authority that cannot be resumed");
            return;
        }

        if (_world.IsTraced) _world.Trace($"{_peer} is resumed");
        _world.See("an authority resumed");
        _allowed.GaveUpUnreadable |= Order!.Chain.End.Writer is null;
        _mustPause = false;
        _peer.Wake();
    }

    /// <summary>Whether the authority has stored a state that comes after an accepted update of its history.</summary>
    public bool HasStoredState()
    {
        var stored = SplitValue.ReadAsync(_peer.Disk.Values, "order/state", default).AsTask().GetAwaiter().GetResult();
        if (stored is null || _peer.Replica.Context.Encryption.DecryptSaved(stored) is not { IsEmpty: false } bytes) return false;
        var reader = new CborReader(bytes.Span);
        reader.SkipValues(2);
        var (first, end) = ((int)Order!.Start.Covered.End.Position, reader.ReadInt32());
        return FindShown().Log.Take(end).Skip(first).Any(static verdict => verdict.Reason is null);
    }

    /// <summary>Checks the whole history against a plain fold.</summary>
    public void CheckHistory()
    {
        if (Order is not { } order || order.Shown.Unreadable is not null || _hasMistake) return;
        var (history, shown) = (_peer.Replica.GetHistory(), _shown!);
        var confirmed = history.Take(history.ConfirmedCount).Count(static update => update.Sequence > 0);
        var (position, pending, causes) = (shown.Log.Count - confirmed, new HashSet<long>(), new List<Stamp>());
        var (state, last, index) = (shown.StateAfter(position), default(Stamp), 0);
        Require(history.InitialState.Desk.Matches(state), $"begins with the wrong state");
        foreach (var (update, after) in history.WithStates())
        {
            var isConfirmed = index++ < history.ConfirmedCount;
            if (update.Sequence == 0) continue;
            var isApplied = update.Action is not null;
            if (isConfirmed)
            {
                var verdict = shown.Log[position++];
                Require((update.Stamp, update.Sequence) == (verdict.Stamp, verdict.Sequence), $"has the wrong update at {position}");
                Require(isApplied == verdict.Reason is null, $"shows the wrong verdict at {position}");
                state = verdict.State!;
            }
            else if (isApplied)
            {
                var number = NumberOf(update);
                Require(!shown.ByNumber.ContainsKey(number) && pending.Add(number), $"shows {number} twice");
                Require(update.Stamp >= last, $"shows {number} out of stamp order");
                var guess = new Verdict(_verdicts.Find(update.Action!), last = update.Stamp, update.Sequence, Reason: null);
                var next = Verdicts.Fold(state, guess, shown.Anchors, _peer.Table.Version);
                (state, isApplied) = (next ?? state, next is not null);
            }

            Require(after.Desk.Matches(state), $"has {after.Desk} after {update.Stamp:S}, not {state}");
            if (!isApplied) causes.Add(update.Stamp);

            // After a fork, two updates may have one stamp.
            if (!_allowed.Copies && index % 16 == 1)
                Require(history.StateAt(update.Stamp).Desk.Matches(state), $"has the wrong state at {update.Stamp:S}");
        }

        Require(history.State.Desk.Matches(state), $"shows {history.State.Desk}, not {state}");
        var unapplied = history.Unapplied().Select(static item => item.Update.Stamp);
        Require(unapplied.SequenceEqual(causes), $"lists the wrong updates as unapplied");
        CheckVerdicts(order, shown);
    }

    /// <summary>Checks that nothing is pending any more, and that the peer has reported no false problem.</summary>
    public void CheckEnd()
    {
        CheckHistory();
        Require(!_peer.Events.Exists(static happened => happened is DivergenceDetected or HistoryHalted), $"diverges or halts");
        if (_peer.Events.OfType<IncarnationChanged>().Any(static changed => changed.Reason.Contains("clock", StringComparison.Ordinal)))
            _world.See("stamps taken back");
        if (Order is not { } order) return;
        Require(_allowed.Copies || !_peer.Events.Exists(static happened => happened is IncarnationChanged), $"has changed its source");
        Require(order.OwnVerdicts.Awaited.Count == 0, $"still awaits the verdict on {order.OwnVerdicts.Awaited.FirstOrDefault()}");
        Require(_awaited.Count == 0, $"was never told the verdict on {_awaited.FirstOrDefault()}");

        // Forks and rival chains keep the updates in memory.
        if (_peer.Limits is not { } limits || _peer.Replica.Parts.Feeds.Proofs.Count > 0 || _allowed.Copies) return;
        var confirmed = _peer.Replica.Parts.Timeline.Confirmed!;
        Require(confirmed.LoadedCount < limits.Updates, $"holds {confirmed.LoadedCount} updates, although its limit is {limits.Updates}");
        if (confirmed.Unloaded is { Ranges.Length: > 1 }) _world.See("confirmed updates unloaded");
    }

    private static long NumberOf(Update update) => BoardAction.NumberOf(update.Action!);

    private void CheckVerdicts(ConfirmedOrder<Board> order, Link shown)
    {
        // After a fork, a stamp does not identify an update.
        if (_allowed.Copies) return;
        foreach (var update in _verdicts.Dispatched.Where(static update => update.IsAcknowledged))
        {
            var verdict = shown.ByNumber.GetValueOrDefault(update.Action.Number);
            var isKnown = order.TryGetVerdict(update.Stamp, out var cause);
            Require(isKnown == verdict is not null, $"is wrong about whether {update.Action.Number} is decided");
            if (cause is null && _allowed.Forgets) continue;
            Require(cause?.Reason == verdict?.Reason, $"has the wrong cause of {update.Action.Number}");
        }
    }

    private void Begin()
    {
        // A store that is restored before it gets an authority has lost no verdicts.
        _mustPause = (_peer.Disk.IsKnownCopy && _peer.Table.HasAuthority) || (_mustPause && _disk == _peer.Disk);
        (_disk, _shown, _ownLast, _changes, _views) = (_peer.Disk, null, null, -1, 0);
        _reportedLost = CountReportedLost();
        _hasMistake = _peer.Table.Version.HasMistake;
        _awaited.Clear();
        Order?.OwnVerdicts.Shown += Told;
        Check();
    }

    private void NoteWritten(Link link)
    {
        Require(!_mustPause, $"confirms although its storage is known to be a copy");
        Require(!_hasMistake, $"confirms with reducers that change the past");
        (_mustPause, _ownLast) = (false, link);
    }

    private void Told(IReadOnlyList<OwnVerdict> told)
    {
        var shown = FindShown();
        foreach (var (update, rejection) in told.Where(static verdict => verdict.Update.Action is not null))
        {
            var number = NumberOf(update);
            _awaited.Remove(number);
            _world.See(rejection is null ? "an own update accepted" : "an own update rejected");

            // Another copy of the disk may have shown the authority that this source knows its rejections.
            if (rejection is null && _allowed.Forgets && _allowed.Copies) continue;
            Require(shown.ByNumber.TryGetValue(number, out var verdict), $"is told a verdict on {number}, which is not decided");
            Require(verdict!.Reason == rejection?.Decision.Cause!.Reason, $"is told the wrong verdict on {number}");
        }
    }

    private void Check()
    {
        Turns++;
        _turns = (_world.Now, _turns.At == _world.Now ? _turns.Count + 1 : 1);
        Require(_turns.Count < MaxTurnsAtOnce, $"makes turns in a busy loop");
        if (_hasMistake) return;
        if (_peer.Replica.Authority?.Pause.Reported is { } pause && !_allowed.AuthorityCopies && !_allowed.Handovers)
            Require(pause.Reason.Contains("nothing yet", StringComparison.Ordinal), $"pauses without need: {pause.Reason}");
        if (Order is not { } order || _peer.Replica.HistoryChanges == _changes) return;
        var (replica, shown) = (_peer.Replica, FindShown());
        var history = replica.GetHistory();
        if (_world.IsTraced) _world.Trace($"{_peer} shows {shown.Log.Count} decided and {history.Count - history.ConfirmedCount} pending");

        // An old client stops before the first accepted update that it cannot read.
        var readable = shown.Log.Count;
        if (_peer.Table.Version != BoardVersion.Newest)
        {
            var first = shown.Log.Count - (history.ConfirmedCount - history.FindLocalActions().Count(at => at < history.ConfirmedCount));
            var later = shown.Log.Skip(first);
            readable = first + later.TakeWhile(item => item.Reason is not null || item.IsReadableBy(_peer.Table.Version)).Count();
            if (readable < shown.Log.Count) _world.See("an old client that stops");
        }

        Require(order.Shown.Unreadable is null == (readable == shown.Log.Count), $"is wrong about whether it needs an upgrade");
        Require(replica.ConfirmedState.Desk.Matches(shown.StateAfter(readable)), $"has the wrong confirmed state after {readable} updates");
        Require(replica.State.Desk.Views == _views, $"shows {replica.State.Desk.Views} of {_views} local actions");
        if (shown.State.Letters.ContainsValue(false)) _world.See("a letter beside a rejected one");
        if (_shown is not null) CheckLoss(_shown, shown, isCut: history.Cut != _cut);
        (_shown, _cut, _changes) = (shown, history.Cut, replica.HistoryChanges);
    }

    private void CheckLoss(Link before, Link shown, bool isCut)
    {
        var (lost, reported) = (before.Log.Count - before.CountShared(shown), CountReportedLost() - _reportedLost);
        _reportedLost += reported;
        Require(lost == 0 || _allowed.AuthorityCopies, $"takes {lost} verdicts back");
        if (lost > 0) _world.See("confirmations lost");
        if (lost > 0 && isCut) _world.See("confirmations lost to a snapshot");

        // A snapshot says only where its terms begin. If the chains part within one, the event counts too few, as its documentation says.
        var mayBeTooFew = isCut && before.PartsWithinTerm(shown);
        Require(reported == lost || (mayBeTooFew && reported < lost), $"has lost {lost} verdicts, and reports {reported}");
        if (isCut || _allowed.ClockWentBack || _allowed.HasClones) _ownLast = null;
        Require(_ownLast is null || lost == 0 || before.CountShared(_ownLast) < _ownLast.Log.Count, $"overturns its own verdicts");
    }

    private Link FindShown() =>
        _verdicts.Find(Order!.Shown.End.Hash) ?? throw new BrokenRule($"{_peer} shows a verdict that is not durable.");

    private long CountReportedLost() =>
        _peer.Events.Concat(_peer.Replica.Output.Events).OfType<ConfirmationsLost>().Sum(static lost => lost.Updates);

    private void Require(bool holds, FormattableString what)
    {
        if (!holds) throw new BrokenRule($"{_peer} {FormattableString.Invariant(what)}.");
    }
}
