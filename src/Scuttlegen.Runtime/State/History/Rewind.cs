using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Replays the log after late updates were merged. It begins at the nearest checkpoint before them, and folds only the slices (members of
/// the root state) that can change. It stops as soon as the new state equals the old one and no late update is left.
/// </summary>
/// <remarks>
/// The old states are known at the checkpoints and at the old head, which is the end of the log before the merge. The replay compares the
/// new state with the old one at each of these positions. If the states are equal, it skips to the last checkpoint before the next late
/// update.
/// </remarks>
/// <param name="table">The store's reducers.</param>
/// <param name="context">The context for the reducers.</param>
/// <param name="chunks">The log, with the late updates.</param>
/// <param name="late">The positions of the late updates, in ascending order.</param>
/// <param name="changing">The slices that the late updates can change, as a set of bits.</param>
/// <param name="needed">The slices that must be folded to compute those in <paramref name="changing"/>.</param>
/// <param name="checkpoints">
/// The last checkpoint before the late updates, all later checkpoints, and the old head. Their positions already count the late updates,
/// but their states are still the old ones. The replay replaces the states with the new ones.
/// </param>
/// <param name="threw">Called when a reducer throws. Returns whether to go on.</param>
/// <param name="pace">Limits how many updates one step folds.</param>
internal sealed class Rewind<TState>(
    ReplayTable<TState> table,
    ReplayContext context,
    IReadOnlyList<LogChunk> chunks,
    int[] late,
    ulong changing,
    ulong needed,
    Checkpoint<TState>[] checkpoints,
    ReducerThrewHandler threw,
    Pace pace)
{
    // The index in late of the next late update to fold.
    private int _nextLate;
    private int _position = checkpoints[0].Position;
    private TState _state = checkpoints[0].State;

    // The index of the chunk that holds _position, and the position of its first update.
    private int _chunk;
    private int _chunkStart;

    /// <summary>Whether a reducer threw and the callback <c>threw</c> said to stop. The new states are incomplete then.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>Replays in steps. Each item of the result is one step, and says how many updates it has folded.</summary>
    public IEnumerable<int> Run()
    {
        // The index of the next old state to compare with.
        var nextCheckpoint = 1;
        while (_nextLate < late.Length)
        {
            // Up to the next late update, the new states equal the old ones. So skip to the last checkpoint before it.
            while (nextCheckpoint < checkpoints.Length && checkpoints[nextCheckpoint].Position <= late[_nextLate]) nextCheckpoint++;
            if (nextCheckpoint == checkpoints.Length) yield break;
            SkipTo(checkpoints[nextCheckpoint - 1]);
            foreach (var folded in FoldTo(late[_nextLate])) yield return folded;

            // Fold the next late update, and those that follow it without a gap.
            var before = _state;
            var end = _position;
            for (; _nextLate < late.Length && late[_nextLate] == end; _nextLate++) end++;
            foreach (var folded in FoldTo(end)) yield return folded;
            if (IsStopped) yield break;

            // If that has changed the state, replay until the new state equals the old one again.
            var isEqual = table.AreIdentical(before, _state, changing);
            for (; !isEqual && nextCheckpoint < checkpoints.Length; nextCheckpoint++)
            {
                var kept = checkpoints[nextCheckpoint];
                foreach (var folded in FoldTo(kept.Position)) yield return folded;
                if (IsStopped) yield break;
                while (_nextLate < late.Length && late[_nextLate] < kept.Position) _nextLate++;
                isEqual = table.AreIdentical(kept.State, _state, changing);
                if (!isEqual) checkpoints[nextCheckpoint] = kept with { State = table.Combine(kept.State, _state, changing) };
            }
        }
    }

    /// <summary>Continues from a checkpoint whose old state is still valid, unless the replay has passed it already.</summary>
    private void SkipTo(Checkpoint<TState> to)
    {
        if (to.Position <= _position) return;
        (_position, _state) = to;
    }

    private IEnumerable<int> FoldTo(int end)
    {
        while (_position < end && !IsStopped)
        {
            while (_position >= _chunkStart + chunks[_chunk].Count) _chunkStart += chunks[_chunk++].Count;
            var chunk = chunks[_chunk];
            var stop = Math.Min(end, _chunkStart + chunk.Count);

            // Skip a chunk whose updates write none of the needed slices.
            if ((chunk.Writes & needed) == 0)
            {
                _position = stop;
                continue;
            }

            stop = pace.Limit(_position, stop);
            IsStopped = !ReplayLog<TState>.Fold(
                table, chunk.Span[(_position - _chunkStart)..(stop - _chunkStart)], ref _state, context, threw, needed);
            var folded = stop - _position;
            _position = stop;
            yield return folded;
        }
    }
}
