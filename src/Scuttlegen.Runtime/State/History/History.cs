using System.Collections;
using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// A snapshot of a store's history: every update in stamp order, and the state after each. In a store with an authority, the confirmed
/// updates come first, in their own order (<see cref="ConfirmedCount"/>). The snapshot can be read on any thread, and does not change while
/// the store goes on.
/// </summary>
/// <remarks>
/// States are computed when they are enumerated, by folding updates with the store's reducers. If a reducer throws, its update changes
/// nothing. The history keeps only a few states, its checkpoints, and computes the others from these. So a history of n updates needs
/// memory for O(log n) states, and for a few hundred more while it is read backwards. Older updates may be in the storage only. They are
/// read when they are needed, also after the store was disposed. A store that frees old updates reads them in ranges, and keeps only the
/// last ones that it has read. Other stores read all of them at once.
/// </remarks>
/// <typeparam name="TState">The root state.</typeparam>
public sealed partial class History<TState> : IReadOnlyCollection<Update>
{
    // Reducers can only go forwards. So to read states backwards, the updates are folded forwards in blocks of this size, the last block
    // first. Only the states of one block are kept at a time.
    private const int Block = 256;

    private readonly ReplayTable<TState> _table;
    private readonly StoreId _store;
    private readonly SourceTable _sources;

    // The first updates, if they are only in the storage.
    private readonly UnloadedLog<TState>? _unloaded;

    // The updates after those in _unloaded.
    private readonly LogView _later;
    private readonly Checkpoint<TState>[] _laterCheckpoints;

    // The ranges of _unloaded that were read. If there are fewer slots than ranges, a range displaces an earlier one.
    private DecodedRange?[]? _decoded;

    internal History(
        ReplayTable<TState> table,
        StoreId store,
        SourceTable sources,
        LogView log,
        Checkpoint<TState>[] checkpoints,
        TState state,
        UnloadedLog<TState>? unloaded = null)
    {
        _table = table;
        _store = store;
        _sources = sources;
        _later = log;
        _laterCheckpoints = checkpoints;
        _unloaded = unloaded;
        State = state;
    }

    /// <summary>The number of updates in the history.</summary>
    public int Count => UnloadedCount + _later.Count;

    /// <summary>
    /// How many updates at the beginning of the history the authority has accepted or rejected. They stand in the authority's order, not in
    /// stamp order. The later ones are pending. This peer's local actions may be among both. It is 0 in a store without an authority.
    /// </summary>
    public int ConfirmedCount => Confirmed?.Count ?? 0;

    /// <summary>The update at an index in stamp order. Takes O(log n) for n updates, unless it is read from the storage.</summary>
    /// <param name="index">The index, from 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is negative, or too large.</exception>
    public Update this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);
            return ToUpdate(in EntryAt(index));
        }
    }

    /// <summary>
    /// The stamp of the last update; <see langword="null"/> if the history holds none. Unlike an enumeration, it reads no old updates from
    /// the storage.
    /// </summary>
    public Stamp? LastStamp =>
        _later.Count > 0 ? StampOf(in _later.From(_later.Count - 1, _later.Count)[0])
        : _unloaded is { Count: > 0 } unloaded ? unloaded.Last
        : null;

    /// <summary>The state before the first update.</summary>
    public TState InitialState => _unloaded is { } unloaded ? unloaded.InitialState : _laterCheckpoints[0].State;

    /// <summary>
    /// The store's state when the snapshot was taken. It is the state after the last update, unless the history is halted
    /// (<see cref="HistoryHalted"/>).
    /// </summary>
    public TState State { get; }

    /// <inheritdoc cref="ReplayLog{TState}.Cut"/>
    internal SignedCut? Cut { get; init; }

    /// <inheritdoc cref="ReplayLog{TState}.Confirmed"/>
    internal ConfirmedLog<TState>? Confirmed { get; init; }

    /// <summary>Enumerates the updates in stamp order.</summary>
    public IEnumerator<Update> GetEnumerator()
    {
        foreach (var stretch in Stretches)
        {
            for (var i = 0; i < stretch.Length; i++) yield return ToUpdate(in stretch.Span[i]);
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    /// <summary>Enumerates the updates in reverse stamp order, the latest first.</summary>
    public IEnumerable<Update> Backwards()
    {
        foreach (var update in Backwards(_later)) yield return update;
        for (var range = (_unloaded?.Ranges.Length ?? 0) - 1; range >= 0; range--)
        {
            foreach (var update in Backwards(ReadRange(range))) yield return update;
        }
    }

    /// <summary>Enumerates the updates in stamp order, each with the state after it.</summary>
    public IEnumerable<(Update Update, TState State)> WithStates()
    {
        var (state, context, position) = (InitialState, NewContext(), 0);
        foreach (var stretch in Stretches)
        {
            for (var i = 0; i < stretch.Length; i++)
            {
                ConfirmedLog<TState>.FoldAt(position++, _table, stretch.Span.Slice(i, 1), ref state, context);
                yield return (ToUpdate(in stretch.Span[i]), state);
            }
        }
    }

    /// <summary>
    /// Enumerates the updates in reverse stamp order, the latest first, each with the state after it. Each update is folded at most twice.
    /// </summary>
    public IEnumerable<(Update Update, TState State)> WithStatesBackwards()
    {
        for (var end = Count; end > 0;)
        {
            var checkpoint = FindCheckpoint(end - 1);
            foreach (var item in WithStatesBackwards(checkpoint, end)) yield return item;
            end = checkpoint.Position;
        }
    }

    /// <summary>
    /// Enumerates the updates from the position of <paramref name="from"/> up to, but not including, position <paramref name="end"/>. The
    /// latest comes first, and each comes with the state after it.
    /// </summary>
    internal IEnumerable<(Update Update, TState State)> WithStatesBackwards(Checkpoint<TState> from, int end)
    {
        var context = NewContext();
        var states = new TState[Block];
        var (start, state) = from;

        // The state before each block of updates.
        var blocks = new List<TState>();
        for (var at = start; at < end; at += Block)
        {
            blocks.Add(state);
            if (at + Block < end) FoldRange(at, at + Block, ref state, context);
        }

        for (var block = blocks.Count - 1; block >= 0; block--)
        {
            var first = start + (block * Block);
            state = blocks[block];
            for (var at = first; at < end; at++)
            {
                FoldRange(at, at + 1, ref state, context);
                states[at - first] = state;
            }

            while (end > first)
            {
                end--;
                yield return (ToUpdate(in EntryAt(end)), states[end - first]);
            }
        }
    }

    /// <summary>
    /// The state after the last update at or before <paramref name="stamp"/>. It is computed from the nearest checkpoint before it.
    /// In a store with an authority, it is the state after the update with exactly this stamp.
    /// </summary>
    /// <exception cref="ArgumentException">The store has an authority, and the history holds no update with this stamp.</exception>
    /// <exception cref="HistoryCutException">The log was cut later than this stamp, so this state is no longer known.</exception>
    public TState StateAt(Stamp stamp)
    {
        var isCovered = Cut is { Record.Time: var cut } && stamp.Time <= cut;
        if (Confirmed is not null)
        {
            return CountUpTo(stamp) is var count and > 0 ? StateAfter(count)
                : isCovered ? throw CutBefore(stamp)
                : throw new ArgumentException(
                    $"No update has the stamp {stamp}. In a store with an authority, other stamps have no place in the order.",
                    nameof(stamp));
        }

        // For a stamp at or before the cut's logical time, throw unless the log holds an update with exactly this stamp. The cut's snapshot
        // has replaced the updates up to that time, and the log holds only those that came too late for the cut.
        var end = CountUpTo(stamp);
        if (isCovered && (end == 0 || StampOf(in EntryAt(end - 1)) != stamp)) throw CutBefore(stamp);
        return StateAfter(end);
    }

    /// <summary>The logical time of the last unloaded update; 0 if none is unloaded.</summary>
    internal ulong UnloadedUntil => _unloaded is { Count: > 0 } unloaded ? unloaded.Last.Time : 0;

    /// <summary>The updates after the unloaded ones. They are in memory.</summary>
    internal LogView Loaded => _later;

    /// <summary>
    /// How many updates stand at or before a stamp. Reads old updates from the storage only if the stamp is among them. With an authority,
    /// the result is 0 unless an update has this stamp.
    /// </summary>
    internal int CountUpTo(Stamp stamp)
    {
        if (Confirmed is null) return CountInStampOrder(stamp);
        var count = Count;
        while (count > 0 && (EntryAt(count - 1).Time != stamp.Time || StampOf(in EntryAt(count - 1)) != stamp)) count--;
        return count;
    }

    /// <summary>The state after the first <paramref name="count"/> updates.</summary>
    internal TState StateAfter(int count)
    {
        var (start, state) = FindCheckpoint(count);
        return Apply(state, start, count);
    }

    /// <summary>Computes the state just before each stamp, in one pass. The stamps must ascend, and the store have no authority.</summary>
    internal IEnumerable<TState> StatesBefore(IEnumerable<Stamp> stamps)
    {
        var state = InitialState;
        int? folded = null;
        foreach (var stamp in stamps)
        {
            var count = CountUpTo(stamp);
            if (count > 0 && StampOf(in EntryAt(count - 1)) == stamp) count--;
            if (folded is { } from) FoldRange(from, count, ref state, NewContext());
            else state = StateAfter(count);
            folded = count;
            yield return state;
        }
    }

    /// <summary>The state that results from folding only some of the updates.</summary>
    /// <param name="counts">Whether to fold an update.</param>
    internal TState StateOf(Func<LogEntry, bool> counts)
    {
        // The checkpoints help up to the first update that is left out.
        var position = 0;
        while (position < Count && counts(EntryAt(position))) position++;
        var (state, context) = (StateAfter(position), NewContext());
        for (; position < Count; position++)
        {
            if (counts(EntryAt(position))) FoldRange(position, position + 1, ref state, context);
        }

        return state;
    }

    internal ReplayTable<TState> Table => _table;

    internal StoreId Store => _store;

    internal Stamp StampOf(in LogEntry entry) => new(entry.Time, _sources[entry.Source]);

    private IEnumerable<Update> Backwards(LogView log)
    {
        for (var s = log.Stretches.Length - 1; s >= 0; s--)
        {
            var stretch = log.Stretches[s];
            for (var i = stretch.Length - 1; i >= 0; i--) yield return ToUpdate(in stretch.Span[i]);
        }
    }

    private static HistoryCutException CutBefore(Stamp stamp) => new(
        $"The log was cut, and there is no state at {stamp} any more. A peer that keeps the history may have it (PeerInfo.KeepsHistory).");

    private ReplayContext NewContext() => Confirmed is null
        ? new(_store, _sources) { CutTime = Cut?.Record.Time ?? 0 }
        : new(_store, _sources) { ConfirmedCount = ConfirmedCount, Places = Confirmed.Places, Predicts = true };

    private void FoldRange(int position, int end, ref TState state, ReplayContext context)
    {
        while (position < end)
        {
            var entries = EntriesFrom(position, end);
            ConfirmedLog<TState>.FoldAt(position, _table, entries, ref state, context);
            position += entries.Length;
        }
    }

    private Update ToUpdate(in LogEntry entry) => new(
        StampOf(in entry),
        entry.Sequence,
        DateTimeOffset.FromUnixTimeMilliseconds(entry.WallClock),
        entry.Kind == LogEntry.NoKind ? null : _table.NameOf(entry.Kind),
        ActionCopy.Of(_table, in entry));
}
