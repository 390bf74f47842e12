namespace Scuttlegen.Runtime;

/// <summary>
/// Computes states at any place of a history, and keeps some on the way. People step from place to place, or drag a slider to and fro, so
/// the next state is mostly near one that was computed before.
/// </summary>
internal sealed class VisitedStates<TState>(History<TState> history)
{
    // The history is divided into this many parts. A replay keeps the state at the end of each part, so that later replays can begin there.
    private const int Parts = 64;

    // The least length of a part, in updates. Shorter parts would not help, because people do not notice so short a replay.
    private const int ShortReplay = 256;

    private const int MaxKept = 2 * Parts;

    // The kept states, in the order in which they were computed. If there are too many, the first one is dropped.
    private readonly List<Checkpoint<TState>> _kept = [];
    private readonly int _partLength = Math.Max(ShortReplay, history.Count / Parts);

    /// <summary>Takes over the states of an earlier history whose first <paramref name="same"/> updates are the same.</summary>
    public void TakeOver(VisitedStates<TState> earlier, int same) =>
        _kept.AddRange(earlier._kept.Where(state => state.Position <= same));

    /// <summary>The state after the first <paramref name="count"/> updates.</summary>
    public TState After(int count)
    {
        var nearest = history.CheckpointBefore(count);
        foreach (var kept in _kept)
        {
            if (kept.Position <= count && kept.Position > nearest.Position) nearest = kept;
        }

        while (nearest.Position < count)
        {
            var next = NextStop(nearest.Position, count);
            nearest = new Checkpoint<TState>(next, history.Apply(nearest.State, nearest.Position, next));
            if (_kept.Count == MaxKept) _kept.RemoveAt(0);
            _kept.Add(nearest);
        }

        return nearest.State;
    }

    /// <summary>Returns the state at the beginning of the part that contains the last update before <paramref name="end"/>.</summary>
    public Checkpoint<TState> StartOfPart(int end)
    {
        var position = (end - 1) / _partLength * _partLength;
        return new Checkpoint<TState>(position, After(position));
    }

    /// <summary>
    /// The next place at which to keep a state, on the way from <paramref name="position"/> to <paramref name="count"/>. A replay stops at
    /// the end of each part until it is <see cref="ShortReplay"/> updates before <paramref name="count"/>. It stops there, then one update
    /// before <paramref name="count"/>, and then at <paramref name="count"/>. So stepping back needs no long replay.
    /// </summary>
    private int NextStop(int position, int count)
    {
        var endOfPart = Math.Min((position / _partLength * _partLength) + _partLength, count);
        if (position < count - ShortReplay) return Math.Min(endOfPart, count - ShortReplay);
        return position < count - 1 ? count - 1 : count;
    }
}
