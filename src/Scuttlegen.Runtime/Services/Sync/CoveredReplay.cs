using Scuttlegen.Runtime;

namespace Scuttlegen.Sync;

/// <summary>
/// Folds the updates that a new snapshot covers, as far as this peer has them, in the cutter's order: cut by cut, and by stamp within each.
/// The verdicts are certain up to the first place where an update may be missing. May be used on any thread.
/// </summary>
/// <param name="history">The history before the cut.</param>
/// <param name="sources">The sources of its entries.</param>
/// <param name="self">The key whose updates get verdicts.</param>
/// <param name="former">The feeds in the present snapshot.</param>
/// <param name="cut">The new cut.</param>
/// <param name="isComparable">Whether the history begins with the present snapshot, and has the same branches as the new one.</param>
internal sealed class CoveredReplay<TState>(
    History<TState> history,
    SourceTable sources,
    PeerId self,
    Dictionary<Source, CoveredFeed> former,
    CutWithState<TState> cut,
    bool isComparable)
{
    private const int UpdatesPerStep = 256;

    private readonly ReplayTable<TState> _table = history.Table;
    private readonly Dictionary<Source, CoveredFeed> _feeds = cut.Snapshot.Feeds.ToDictionary(static feed => feed.Source);
    private readonly bool _isNextCut = cut.Chain.Record.Previous == history.Cut?.Hash;

    /// <summary>Whether it is known that all of this key's updates take effect at their places in the history.</summary>
    public bool IsHistoryAccepted { get; init; }

    public async ValueTask<List<CoveredVerdict>> JudgeAsync(IJobContext job)
    {
        var order = Enumerable.Range(0, history.Count).Where(IsCovered).OrderBy(index => PlaceOf(index).CutDate).ToList();
        var judged = order.Take(order.FindLastIndex(IsOwn) + 1).Index();
        if (IsHistoryAccepted && judged.All(static each => each.Item == each.Index)) return [];

        var gap = FindFirstGap(order);
        var isOtherBuild = cut.Chain.Record.Fingerprint != Fingerprint.Of(_table);
        var judge = new UpdateJudge<TState>(_table, new ReplayContext(history.Store, sources) { CutTime = history.Cut?.Record.Time ?? 0 });
        var (state, isExact) = (history.InitialState, isComparable && IsOrderKnown());
        List<CoveredVerdict> verdicts = [];
        foreach (var (step, index) in judged)
        {
            var entry = history.EntryAt(index);
            var isUnread = entry.Cause is { IsUnreadable: true } why && (isOtherBuild || why.Reason == UnappliedReason.MissingRoomKey);
            isExact &= !isUnread && !(gap?.CompareTo(PlaceOf(index)) < 0);

            // An update that came late for a missed cut was folded with that cut's time, which is unknown here.
            isExact &= step == 0 || index > order[step - 1];

            // Folding a halted history might crash the process.
            var before = state;
            var refusal = !history.IsHalted && judge.Fold(in entry, ref state) is { DependsOnState: true } cause ? cause : null;
            if (IsOwn(index) && entry.Kind != LogEntry.NoKind)
            {
                var isCertain = !history.IsHalted && (isExact || !MayDiffer(entry, before, refusal));
                verdicts.Add(new(history[index], refusal, isCertain, index != step));
            }

            if (step % UpdatesPerStep == 0) await job.PauseAsync().ConfigureAwait(false);
        }

        return verdicts;
    }

    private static ulong EndOf(CoveredFeed? feed) => feed is null ? 0 : Math.Max(feed.Sequence, feed.KeptSequence);

    private ulong FormerEnd(Source source) => EndOf(former.GetValueOrDefault(source));

    private bool IsOwn(int index) => sources[history.EntryAt(index).Source].Peer == self;

    private bool IsCovered(int index) => history[index] is var update
        && update.Sequence > FormerEnd(update.Source)
        && update.Sequence <= EndOf(_feeds.GetValueOrDefault(update.Source));

    private (long CutDate, Stamp Stamp) PlaceOf(int index) => PlaceOf(history[index].Stamp, history.EntryAt(index).Sequence);

    private (long CutDate, Stamp Stamp) PlaceOf(Stamp stamp, ulong sequence) =>
        (_isNextCut ? 0 : _feeds[stamp.Source].Ends.FirstOrDefault(end => end.Sequence >= sequence).WallClock, stamp);

    /// <summary>Whether the new snapshot goes on from the present one, and still says where each cut between them has ended.</summary>
    private bool IsOrderKnown()
    {
        if (_isNextCut) return true;
        var grown = _feeds.Values.Where(feed => EndOf(feed) > FormerEnd(feed.Source)).ToList();
        var ends = grown.SelectMany(feed => feed.Ends.Where(end => end.Sequence > FormerEnd(feed.Source)));
        var missed = (long)cut.Chain.Record.Number - (history.Cut?.Record.Number ?? 0);
        return former.Values.All(IsContinued) && (grown.Count == 1 || ends.DistinctBy(static end => end.WallClock).Count() == missed);

        bool IsContinued(CoveredFeed earlier) => _feeds.TryGetValue(earlier.Source, out var feed)
            && (earlier.Sequence <= feed.Forgotten || feed.Ends.Any(end => end.Sequence == earlier.Sequence));
    }

    /// <summary>The earliest place that a covered update can have which this peer lacks; <see langword="null"/> if it has all.</summary>
    private (long CutDate, Stamp Stamp)? FindFirstGap(List<int> order)
    {
        var held = former.Values.ToDictionary(static feed => feed.Source, static feed => (Sequence: EndOf(feed), feed.Time));
        foreach (var entry in order.Select(index => history.EntryAt(index))) held[sources[entry.Source]] = (entry.Sequence, entry.Time);
        return _feeds.Values.Min(FindGap);

        (long, Stamp)? FindGap(CoveredFeed feed)
        {
            // A snapshot has only the time of each feed's last update.
            var (sequence, time) = held.GetValueOrDefault(feed.Source);
            var earliest = new Stamp(sequence + 1 == feed.Sequence ? feed.Time : time + 1, feed.Source);
            return sequence < EndOf(feed) ? PlaceOf(earliest, sequence + 1) : null;
        }
    }

    /// <summary>Whether unknown earlier updates may change a verdict. A role that the snapshot still shows counts as unchanged.</summary>
    /// <remarks>Any reducer might throw. Doubting all updates for that reason would bury the real doubts.</remarks>
    private bool MayDiffer(LogEntry entry, TState before, UnappliedCause? refusal) =>
        refusal is { Reason: UnappliedReason.Exception }
        || _table.MayWriteIn(before, self) != _table.MayWriteIn(cut.State, self)
        || _table.IsRevokedIn(before, self) != _table.IsRevokedIn(cut.State, self)
        || (entry.Action is ActionGroup group ? group.Parts.Select(static part => part.Kind) : [entry.Kind])
            .Any(kind => _table.HasGuardOnState(_table.WithoutVersion(kind)));
}

/// <param name="Update">An update of this peer's key that a snapshot covers.</param>
/// <param name="Refusal">Why it has no effect after the known updates; <see langword="null"/> if it has one.</param>
/// <param name="IsCertain">Whether the cutter has come to the same result.</param>
/// <param name="IsMoved">Whether it has another place in this peer's history, which may have given it another verdict.</param>
internal readonly record struct CoveredVerdict(Update Update, UnappliedCause? Refusal, bool IsCertain, bool IsMoved);
