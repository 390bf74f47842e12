using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Upgrades;

/// <summary>
/// Compares the snapshot of another peer with this peer's log, before the snapshot replaces it. This peer cannot refuse the snapshot,
/// because other peers go on from it. But it can report a loss. May be used on any thread.
/// </summary>
/// <param name="history">The history before the cut.</param>
/// <param name="former">The cut with which the log began until now, if any.</param>
/// <param name="formerlyDecided">How many updates an authority had decided in the snapshot of that cut.</param>
/// <param name="owner">The owner in the genesis; <see langword="null"/> if every peer may cut the log.</param>
internal sealed class SnapshotReview<TState>(History<TState> history, CutChain? former, ulong formerlyDecided, PeerId? owner)
{
    private readonly ReplayTable<TState> _table = history.Table;

    /// <summary>Returns the event to raise; <see langword="null"/> if nothing speaks against the snapshot.</summary>
    /// <param name="chain">The cut.</param>
    /// <param name="snapshot">Its snapshot.</param>
    /// <param name="state">The state in the snapshot.</param>
    /// <param name="isPartial">Whether that state had members that this version of the application does not know.</param>
    /// <param name="decided">How many updates are decided in the snapshot, if an authority has made it.</param>
    public SnapshotSuspect? Check(CutChain chain, Snapshot snapshot, TState state, bool isPartial, ulong? decided)
    {
        if (former is not null && owner is { } first && chain.IgnoresHandoverIn(former, first))
            return Suspect($"Peer {chain.SignerOf(first)} signed it, but the right to cut had passed to {former.Record.NextCutter}.");

        // The same build computes the same state, and a later version knows better than this one.
        var isOfLaterVersion = isPartial || _table.MinimumVersionIn(state) > _table.LatestVersion;
        if (_table.IsKeeper || history.IsHalted || isOfLaterVersion || chain.Record.Fingerprint == Fingerprint.Of(_table)) return null;
        try
        {
            return Compare(chain.Record, snapshot, state, decided) is { } reason ? Suspect(reason) : null;
        }
        catch (Exception exception)
        {
            // The storage may fail to return old updates, or a state may have no encoding. The snapshot is usable all the same.
            return Suspect($"Another build of the application has made it, and this peer could not check it: {exception.Message}");
        }

        SnapshotSuspect Suspect(string reason) => new(chain.Record.Number, reason);
    }

    private string? Compare(CutRecord record, Snapshot snapshot, TState state, ulong? decided)
    {
        var ends = snapshot.Feeds.ToDictionary(static feed => feed.Source, static feed => feed.Sequence);

        // The feeds of a store with an authority also hold the confirmations, and a pending update says nothing about its snapshots.
        var (covered, candidates) = decided is null
            ? (record.Updates - (history.Cut?.Record.Updates ?? 0), history.Count)
            : (decided.Value - formerlyDecided, history.ConfirmedCount);
        var (read, position) = (0UL, 0);
        foreach (var stretch in history.Stretches)
        {
            foreach (ref readonly var entry in stretch.Span)
            {
                if (position++ < candidates && IsCovered(entry) && !UnreadData<TState>.IsUnreadable(entry)) read++;
            }
        }

        if (read == 0) return null;

        // This peer can compute the state itself if it begins with the same snapshot as the cutter did, and has read all newly covered
        // updates. Otherwise it can only tell whether the cutter has an older layout of the state.
        if (record.Previous == history.Cut?.Hash && read == covered)
        {
            return StateMembers.FindDifferences(_table, history.StateOf(IsCovered), state) is { } parts
                ? $"Another build of the application has made it, and this peer computes another state from the same updates{parts}."
                : null;
        }

        return HasOlderLayout(snapshot, state)
            ? "An older version of the application has made it, so members that were added to the state since then have their defaults. "
                + "This peer lacks some of the covered updates, and cannot check whether they had set these members."
            : null;

        bool IsCovered(LogEntry entry) => entry.Sequence > 0 && entry.Sequence <= ends.GetValueOrDefault(history.StampOf(in entry).Source);
    }

    /// <summary>Whether the snapshot has an earlier version of the state, or lacks members that this version would write.</summary>
    private bool HasOlderLayout(Snapshot snapshot, TState state)
    {
        if (snapshot.StateVersion < _table.StateVersion) return true;
        var reader = new CborReader(snapshot.State.Span) { IsCompact = true };
        _table.ReadState(ref reader);
        if (reader.HasReadTables) return reader.LacksMembers;

        // Hand-written codecs do not tell the reader what they miss.
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsCompact = true };
        _table.WriteState(state, ref writer);
        return writer.Length > snapshot.State.Length;
    }
}
