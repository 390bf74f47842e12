using System.ComponentModel;

namespace Scuttlegen.Runtime;

/// <summary>One decoded update of the history. The generated replay loops read it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly struct LogEntry
{
    /// <summary>
    /// The value of <see cref="Kind"/> if this peer ignores the update, for example because the store does not know its kind, or because a
    /// verifier refuses it.
    /// </summary>
    public const int NoKind = ushort.MaxValue;

    /// <summary>
    /// The value of <see cref="Kind"/> if the update holds several actions. <see cref="Action"/> is an <see cref="ActionGroup"/> then.
    /// </summary>
    internal const int GroupKind = NoKind - 1;

    private const int KindBits = 16;
    private const int SourceBits = SourceTable.IndexBits;

    // The wall-clock time in the high 48 bits, and the kind in the low 16. 48 bits are enough for the milliseconds from 1970 to the year
    // 10889, and DateTimeOffset ends in 9999.
    private readonly ulong _wallClockAndKind;

    private readonly ulong _sequenceAndSource;

    internal LogEntry(object? action, int kind, ulong time, ulong sequence, long wallClock, int source)
    {
        Action = action;
        Time = time;
        ServerTime = wallClock;
        _sequenceAndSource = (sequence << SourceBits) | (uint)source;
        _wallClockAndKind = ((ulong)wallClock << KindBits) | (ushort)kind;
    }

    /// <summary>
    /// The action, an instance of the kind's type. If <see cref="Kind"/> is <see cref="NoKind"/>, this property does not hold an action: do
    /// not use it.
    /// </summary>
    public object? Action { get; }

    /// <summary>
    /// Why this peer ignores the update; <see langword="null"/> if it does not. To save memory, the cause is kept in <see cref="Action"/>.
    /// </summary>
    internal UnappliedCause? Cause => Kind == NoKind ? Action as UnappliedCause : null;

    /// <summary>
    /// The index of the action's kind in <see cref="ReplayTable{TState}.Kinds"/>, or one of the values <see cref="NoKind"/> and
    /// <see cref="GroupKind"/>. Generated replay loops never get an entry of <see cref="GroupKind"/>: they get one entry for each of its
    /// actions.
    /// </summary>
    public int Kind => (ushort)_wallClockAndKind;

    /// <summary>The logical time of the update's <see cref="Stamp"/>.</summary>
    internal ulong Time { get; }

    /// <summary>The update's number in its feed, from 1; 0 for a local action, which is in no feed.</summary>
    internal ulong Sequence => _sequenceAndSource >> SourceBits;

    /// <summary>
    /// The time at which the author wrote the update, in milliseconds since the Unix epoch. The author's clock may be wrong.
    /// </summary>
    internal long WallClock => (long)(_wallClockAndKind >> KindBits);

    /// <summary>The date of the update's confirmation, in milliseconds since the Unix epoch; without one, its <see cref="WallClock"/>.</summary>
    internal long ServerTime { get; init; }

    /// <summary>The index of the update's source in this peer's <see cref="SourceTable"/>.</summary>
    internal int Source => (int)_sequenceAndSource & (SourceTable.MaxSources - 1);
}
