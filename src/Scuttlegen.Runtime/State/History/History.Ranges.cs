using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <content>Finds updates, in memory or in the ranges that are only in the storage.</content>
public sealed partial class History<TState>
{
    private const int RangesKeptWhenUnloading = 4;

    /// <inheritdoc cref="ReplayLog{TState}.Removals"/>
    internal int Removals { get; init; }

    /// <summary>Whether the store frees old updates. This history then keeps only a few of the ranges that it has read.</summary>
    internal bool IsUnloading { get; init; }

    /// <summary>All entries, in consecutive stretches. Reads each range when the enumeration reaches it.</summary>
    internal IEnumerable<ReadOnlyMemory<LogEntry>> Stretches
    {
        get
        {
            for (var range = 0; range < _unloaded?.Ranges.Length; range++)
            {
                foreach (var stretch in ReadRange(range).Stretches) yield return stretch;
            }

            foreach (var stretch in _later.Stretches) yield return stretch;
        }
    }

    private int UnloadedCount => _unloaded?.Count ?? 0;

    /// <summary>The entry at an index.</summary>
    internal ref readonly LogEntry EntryAt(int index) => ref EntriesFrom(index, index + 1)[0];

    /// <summary>
    /// How many updates at its beginning (<c>First</c>) and at its end (<c>Last</c>) this history shares with an earlier snapshot of it.
    /// The numbers may be too low, because this method usually compares chunks of the log, not single updates.
    /// </summary>
    internal (int First, int Last) SharedWith(History<TState> earlier)
    {
        if (!ReferenceEquals(_unloaded, earlier._unloaded))
        {
            var hasOnlyGrown = Confirmed is null && Removals == earlier.Removals;
            return (hasOnlyGrown ? CountUnmoved(earlier) : 0, 0);
        }

        var (first, last) = _later.SharedWith(earlier._later);
        return (UnloadedCount + first, last);
    }

    /// <summary>Divides the updates before a checkpoint into ranges.</summary>
    /// <param name="end">The checkpoint.</param>
    /// <param name="recent">How far apart the states near the head may be.</param>
    internal List<UnloadedRange<TState>> DivideUpTo(Checkpoint<TState> end, int recent)
    {
        List<UnloadedRange<TState>> ranges = [.. _unloaded?.Ranges ?? []];
        var longest = UnloadedRanges.LongestFor(recent);
        var start = UnloadedCount;
        var checkpoints = _laterCheckpoints.Select(checkpoint => checkpoint with { Position = UnloadedCount + checkpoint.Position });
        foreach (var (next, state) in checkpoints.Where(checkpoint => checkpoint.Position < end.Position).Append(end))
        {
            for (var position = start + longest; position < next; position += longest) EndRangeAt(position, state: null);
            EndRangeAt(next, new EarlierState<TState>(state));
            start = next;
        }

        return ranges.Count == 0 ? ranges : UnloadedRanges.Thin(ranges, Count, recent);

        void EndRangeAt(int position, EarlierState<TState>? state)
        {
            if (position > start) ranges.Add(new UnloadedRange<TState>(position, StampOf(in EntryAt(position - 1)), state));
        }
    }

    /// <summary>
    /// Counts the updates before the first one that a late update has moved. If none was removed since <paramref name="earlier"/>, an
    /// update has kept its index only if all before it have. The search begins at the end, so it rarely reads the storage.
    /// </summary>
    private int CountUnmoved(History<TState> earlier)
    {
        var (low, high) = (0, Math.Min(Count, earlier.Count));
        for (var step = 1; low < high; step = Math.Min(step, high) * 2)
        {
            // Go back in growing steps until one update is unmoved, and then bisect.
            var hasFoundUnmoved = low > 0;
            var index = hasFoundUnmoved ? (low + high) >> 1 : Math.Max(0, high - step);
            var isUnmoved = IdentityAt(index) == earlier.IdentityAt(index);
            if (isUnmoved) low = index + 1;
            else high = index;
        }

        return low;
    }

    /// <summary>A stamp is not enough: a local action can have that of an update which a copy of this peer has written.</summary>
    private (Stamp Stamp, ulong Sequence) IdentityAt(int index)
    {
        ref readonly var entry = ref EntryAt(index);
        return (StampOf(in entry), entry.Sequence);
    }

    private int CountInStampOrder(Stamp stamp)
    {
        if (_unloaded is null || stamp >= _unloaded.Last) return UnloadedCount + _later.CountUpTo(stamp);
        var range = _unloaded.RangeAfter(stamp);
        return _unloaded.StartOf(range) + ReadRange(range).CountUpTo(stamp);
    }

    private Checkpoint<TState> FindCheckpoint(int position)
    {
        if (position < UnloadedCount) return _unloaded!.CheckpointBefore(position);
        var index = _laterCheckpoints.Length - 1;
        while (UnloadedCount + _laterCheckpoints[index].Position > position) index--;
        return _laterCheckpoints[index] with { Position = UnloadedCount + _laterCheckpoints[index].Position };
    }

    /// <inheritdoc cref="LogView.From"/>
    private ReadOnlySpan<LogEntry> EntriesFrom(int position, int end)
    {
        if (position >= UnloadedCount) return _later.From(position - UnloadedCount, end - UnloadedCount);
        var range = _unloaded!.RangeAt(position);
        var start = _unloaded.StartOf(range);
        return ReadRange(range).From(position - start, end - start);
    }

    private LogView ReadRange(int range)
    {
        // Two threads must not each fill slots of their own.
        if (_decoded is null)
        {
            var count = IsUnloading ? RangesKeptWhenUnloading : _unloaded!.Ranges.Length;
            Interlocked.CompareExchange(ref _decoded, new DecodedRange?[count], null);
        }

        var slots = _decoded;
        var slot = range % slots.Length;
        if (slots[slot] is { } kept && kept.Index == range) return kept.View;

        var log = _unloaded!.Decode(range);
        var decoded = new DecodedRange(range, log, log.View());
        slots[slot] = decoded;
        return decoded.View;
    }

    // The unloaded log refers to Log only weakly. This reference lets other histories share it.
    private sealed record DecodedRange(int Index, UpdateLog Log, LogView View);
}
