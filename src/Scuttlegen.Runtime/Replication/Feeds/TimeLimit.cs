namespace Scuttlegen;

/// <summary>
/// Decides whether a logical time of another peer is too far ahead. A peer goes on from each time that it accepts, and times never go back.
/// So without a limit, one wrong clock or one stranger could move the times of all peers.
/// </summary>
/// <param name="maxLead">The <see cref="StoreOptions.MaxClockLead"/>.</param>
internal sealed class TimeLimit(ulong maxLead)
{
    /// <summary>
    /// Returns the logical time that this peer's clock stands for in a store that orders by the clock. The lead may count from that time.
    /// It is <see langword="null"/> in the peers of other stores.
    /// </summary>
    public Func<ulong>? Clock { get; init; }

    /// <summary>
    /// The store orders by the clock once its log has reached this time: 0 if it always does. Before that, the lead may also count from the
    /// latest known time. Then each accepted batch moves the limit, so a stranger can push the time ahead step by step.
    /// </summary>
    public ulong ClockOrderFrom { get; init; } = ulong.MaxValue;

    /// <summary>Says why a time is too far ahead; <see langword="null"/> if it is not.</summary>
    /// <param name="time">The time to judge.</param>
    /// <param name="lastTime">The latest time that this peer knows.</param>
    /// <param name="cutTime">
    /// The time of the cut with which the log begins; 0 if there is none. The lead may always count from it, because all peers go on from
    /// it.
    /// </param>
    public string? FindFault(ulong time, ulong lastTime, ulong cutTime)
    {
        var start = StartOf(lastTime, cutTime);
        if (time <= start || time - start <= maxLead) return null;
        var cause = Clock is null
            ? $"Its author may have a build with {nameof(StoreOptions.LogicalTimePerSecond)} or OrdersByClock, which this one lacks"
            : "The clock of its author or of this peer may be wrong";
        return $"logical time {time} is more than {maxLead} ({nameof(StoreOptions.MaxClockLead)}) ahead of {start}. {cause}";
    }

    /// <summary>The latest time in which <see cref="FindFault"/> finds none.</summary>
    public ulong Latest(ulong lastTime, ulong cutTime) => ulong.CreateSaturating((UInt128)StartOf(lastTime, cutTime) + maxLead);

    private ulong StartOf(ulong lastTime, ulong cutTime) =>
        Math.Max(lastTime < ClockOrderFrom ? lastTime : cutTime, Clock?.Invoke() ?? 0);
}
