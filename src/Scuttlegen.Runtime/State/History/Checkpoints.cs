using System.Runtime.InteropServices;

namespace Scuttlegen;

/// <summary>
/// The states at some positions of the log. They are dense near the head, which is the end of the log, and sparser far from it. A log of n
/// updates has O(log n) checkpoints. To compute the state at a position that is d updates before the head, a replay begins at a checkpoint
/// at most max(interval, d/4) updates earlier. Late updates tend to come in series, so the interval is shorter for a while after one.
/// </summary>
/// <param name="initialState">The state before all updates.</param>
/// <param name="interval">The least distance between two checkpoints, in updates.</param>
internal sealed class Checkpoints<TState>(TState initialState, int interval)
{
    public const int DefaultInterval = 64;

    // Two neighbours may be as far apart as the distance from the later one to the head, divided by this number.
    private const int Density = 4;

    // The interval after a rewind, and for how many updates it holds.
    private const int ShortInterval = 4, UpdatesWithShortInterval = 1024;

    private readonly List<Checkpoint<TState>> _kept = [new(0, initialState)];

    // The short interval holds while the head is before this position.
    private int _shortUntil;

    /// <summary>The checkpoints, oldest first. The first is the state before all updates.</summary>
    public ReadOnlySpan<Checkpoint<TState>> Kept => CollectionsMarshal.AsSpan(_kept);

    /// <summary>A copy that can be changed independently.</summary>
    public Checkpoints<TState> Copy()
    {
        var copy = new Checkpoints<TState>(_kept[0].State, interval) { _shortUntil = _shortUntil };
        copy._kept.AddRange(Kept[1..]);
        return copy;
    }

    /// <summary>Removes all checkpoints, and begins again with another state before the first update.</summary>
    public void Restart(TState initialState)
    {
        _kept.Clear();
        _kept.Add(new Checkpoint<TState>(0, initialState));
        _shortUntil = 0;
    }

    /// <summary>Notes that a late update has arrived in a log of <paramref name="head"/> entries.</summary>
    public void NoteRewind(int head) => _shortUntil = head + UpdatesWithShortInterval;

    /// <summary>Lets the log begin at a checkpoint. Positions count from there afterwards.</summary>
    public void BeginAt(int position)
    {
        _kept.RemoveAll(checkpoint => checkpoint.Position < position);
        foreach (ref var checkpoint in CollectionsMarshal.AsSpan(_kept))
            checkpoint = checkpoint with { Position = checkpoint.Position - position };
        _shortUntil = Math.Max(0, _shortUntil - position);
    }

    /// <summary>The position at which to add the next checkpoint, if the log has or will have <paramref name="head"/> entries.</summary>
    public int NextPosition(int head)
    {
        // Leave the widest gap that Thin permits. That depends on the distance between the next checkpoint and the head:
        // gap = (head - next) / Density, where next = last + gap. Solved for the gap, this is (head - last) / (Density + 1).
        var last = _kept[^1].Position;
        return last + Math.Max(IntervalAt(head), (head - last) / (Density + 1));
    }

    /// <summary>Removes the checkpoints after <paramref name="position"/>, because the log before them has changed.</summary>
    public void Truncate(int position)
    {
        while (_kept[^1].Position > position) _kept.RemoveAt(_kept.Count - 1);
    }

    /// <summary>Replaces the checkpoints from index <paramref name="first"/> on by <paramref name="changed"/>.</summary>
    public void Replace(int first, ReadOnlySpan<Checkpoint<TState>> changed)
    {
        _kept.RemoveRange(first, _kept.Count - first);
        _kept.AddRange(changed);
    }

    /// <summary>Adds the state after <paramref name="position"/> entries, and removes checkpoints that are too dense now.</summary>
    /// <param name="position">The position. It must be after all other checkpoints.</param>
    /// <param name="state">The state at this position.</param>
    /// <param name="head">How many entries the log has, or will have at the end of the running replay.</param>
    public void Add(int position, TState state, int head)
    {
        _kept.Add(new Checkpoint<TState>(position, state));
        Thin(head);
    }

    /// <summary>Removes checkpoints that are closer to their neighbours than is necessary at their distance from the head.</summary>
    public void Thin(int head)
    {
        var (write, leastGap) = (1, IntervalAt(head));
        for (var read = 1; read < _kept.Count; read++)
        {
            // Keep the last checkpoint, and each one without which its neighbours would be too far apart.
            var isNeeded = read == _kept.Count - 1
                || _kept[read + 1].Position - _kept[write - 1].Position > Math.Max(leastGap, (head - _kept[read + 1].Position) / Density);
            if (isNeeded) _kept[write++] = _kept[read];
        }

        _kept.RemoveRange(write, _kept.Count - write);
    }

    /// <summary>How far apart two neighbours usually may be if the later one is <paramref name="distance"/> from the head.</summary>
    public int AllowedGap(int distance) => Math.Max(interval, distance / Density);

    private int IntervalAt(int head) => head < _shortUntil ? Math.Min(interval, ShortInterval) : interval;
}

/// <summary>The state after the first <paramref name="Position"/> entries of the log.</summary>
internal readonly record struct Checkpoint<TState>(int Position, TState State);
