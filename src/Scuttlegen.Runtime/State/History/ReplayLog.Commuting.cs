using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <content>Applies late updates of commuting kinds without a replay.</content>
internal sealed partial class ReplayLog<TState>
{
    // Reports an update whose kind has failed the check in KeepsPromise; null if that check is turned off.
    private readonly Action<LogEntry>? _commutationBroken;

    // Whether the last call of ApplyInPlace has applied the updates. (An iterator cannot return this.)
    private bool _isAppliedInPlace;

    /// <summary>
    /// Applies late updates to every later checkpoint and to the newest state, without a replay. Changes no state if the updates do not
    /// commute, if a replay is less work, if the optional check (<see cref="KeepsPromise"/>) fails, or if a reducer or guard throws for a
    /// kind that has never thrown before. <see cref="_isAppliedInPlace"/> says whether the updates were applied.
    /// </summary>
    /// <param name="incoming">The late updates in stamp order.</param>
    /// <param name="late">Their positions in the log.</param>
    /// <param name="checkpoints">
    /// The last checkpoint before the late updates, all later ones, and the newest state. Receives the new states.
    /// </param>
    /// <returns>After each step of the work, how many updates that step has folded.</returns>
    private IEnumerable<int> ApplyInPlace(LogEntry[] incoming, int[] late, Checkpoint<TState>[] checkpoints)
    {
        _isAppliedInPlace = false;
        if (!Array.TrueForAll(incoming, entry => _dependencies.Commutes(entry.Kind))) yield break;
        var updatesInReplay = checkpoints[^1].Position - checkpoints[0].Position;

        // How many updates have to be folded: for each checkpoint, all late updates before it.
        var updatesToFold = 0L;
        var lateBefore = 0;
        var applied = checkpoints.ToArray();
        for (var i = 1; i < checkpoints.Length; i++)
        {
            while (lateBefore < late.Length && late[lateBefore] < checkpoints[i].Position) lateBefore++;
            updatesToFold += lateBefore;
            if (updatesToFold > updatesInReplay) yield break;
            var state = checkpoints[i].State;
            for (var (from, end) = (0, 0); from < lateBefore; from = end)
            {
                end = _pace.Limit(from, lateBefore);
                if (!Fold(_table, incoming.AsSpan(from, end - from), ref state, _context, _reportAndStopAtFirstOfKind)) yield break;
                yield return end - from;
            }

            applied[i] = checkpoints[i] with { State = state };
        }

        UpdatesReplayed += updatesToFold;
        if (_commutationBroken is not null && !KeepsPromise(incoming, checkpoints, applied)) yield break;
        applied.CopyTo(checkpoints, 0);
        _isAppliedInPlace = true;
    }

    /// <summary>
    /// Checks the promise that the kinds of the late updates commute: compares the states in <paramref name="applied"/> with those that a
    /// full replay computes. If any differ, these kinds are no longer treated as commuting.
    /// </summary>
    /// <returns>Whether all states are equal.</returns>
    private bool KeepsPromise(
        ReadOnlySpan<LogEntry> incoming,
        ReadOnlySpan<Checkpoint<TState>> old,
        ReadOnlySpan<Checkpoint<TState>> applied)
    {
        var (position, state) = old[0];
        for (var i = 1; i < old.Length; i++)
        {
            FoldRange(position, old[i].Position, ref state);
            position = old[i].Position;
            if (IsSame(state, applied[i].State)) continue;
            var reportedKinds = new HashSet<int>();
            foreach (ref readonly var entry in incoming)
            {
                if (entry.Kind == LogEntry.NoKind || !reportedKinds.Add(entry.Kind)) continue;
                _dependencies.RefutePromise(entry.Kind);
                _commutationBroken!(entry);
            }

            return false;
        }

        return true;
    }

    // Two states are the same if AreIdentical or the state's own Equals says so. AreIdentical alone may find a difference between equal
    // states, because it compares some objects, such as CRDTs, by reference.
    private bool IsSame(TState x, TState y) =>
        _table.AreIdentical(x, y, KindFacts.AllSlices) || EqualityComparer<TState>.Default.Equals(x, y);

    private void FoldRange(int from, int to, ref TState state)
    {
        var start = 0;
        foreach (var chunk in _log.Chunks)
        {
            var (first, end) = (Math.Max(from, start), Math.Min(to, start + chunk.Count));
            if (first < end)
            {
                UpdatesReplayed += end - first;
                Fold(_table, chunk.Span[(first - start)..(end - start)], ref state, _context);
            }

            start += chunk.Count;
        }
    }
}
