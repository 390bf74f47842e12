using Scuttlegen.Runtime;

namespace Scuttlegen;

/// <summary>
/// Derives from the wall clock the lowest logical time that a new update may have. The aim is that a new update comes last in the history.
/// Adding 1 to the highest known logical time achieves that only on a peer that has received all updates. A peer that was offline knows
/// only old times. Without this lower limit its updates would belong far back in the history, and all peers would have to replay everything
/// after them.
/// </summary>
internal sealed class LogicalTime
{
    // The fastest growth that the default MaxClockLead allows for 25 years.
    private const int DefaultPerSecond = 4;

    // The growth in a store that orders by the clock. A room can write 100 updates in each millisecond before its time outruns the clock.
    private const int OrderingPerSecond = 100_000;

    // 2026-01-01 00:00 UTC, in milliseconds since the Unix epoch.
    private const long Beginning = 1_767_225_600_000;

    // Some 35 years in milliseconds. All later clocks give the same time, so this limit only prevents an overflow.
    private const long Longest = 1L << 40;

    private readonly int _perSecond;

    // The lower limit grows in steps, so that updates which are written together have consecutive times. These take fewer bytes.
    private readonly long _stepsPerSecond;

    // The highest logical time that is derived from a clock. Correct clocks reach it in 2051. This limit lets new peers accept all updates
    // at once, even from a peer whose clock is far ahead. A new peer knows no logical times, so it delays all that are above maxClockLead.
    // The last quarter below that is left for later updates. If the store orders by the clock, this holds only for peers that have raised
    // their MaxClockLead.
    private readonly ulong _latest;

    private LogicalTime(int perSecond, int stepsPerSecond, ulong maxClockLead)
    {
        (_perSecond, _stepsPerSecond) = (perSecond, stepsPerSecond);
        _latest = Math.Min(StoreOptions.ClockLeadFor(perSecond), maxClockLead) / 4 * 3;
    }

    /// <summary>The rule of a store that orders by the clock. A room keeps a higher rate, because its times never go back.</summary>
    public static LogicalTime InMilliseconds(StoreOptions options) =>
        new(Math.Max(options.LogicalTimePerSecond ?? 0, OrderingPerSecond), stepsPerSecond: 1000, ulong.MaxValue);

    /// <summary>The rule of all other stores; <see langword="null"/> if the clock must not be used.</summary>
    /// <remarks>
    /// Logical times are never encrypted. So in an encrypted room they must not reveal when an update was written, unless the application
    /// allows that.
    /// </remarks>
    public static LogicalTime? Roughly(StoreOptions options, bool isEncrypted) => isEncrypted && options.LogicalTimePerSecond is null
        ? null
        : new LogicalTime(options.LogicalTimePerSecond ?? DefaultPerSecond, stepsPerSecond: 4, options.MaxClockLead);

    /// <summary>The limit for the times that a peer accepts from others.</summary>
    /// <param name="table">The store's replay table.</param>
    /// <param name="options">The store's options.</param>
    /// <param name="isEncrypted">Whether the room has a key.</param>
    /// <param name="wallClock">Returns the milliseconds since the Unix epoch; <see langword="null"/> if the peer has no clock.</param>
    /// <remarks>
    /// A keeper cannot know whether its store orders by the clock. A flag in a batch would not tell it, because any stranger could set that
    /// flag. So a keeper accepts the times of both kinds of stores. Each peer with the store's code still applies its own limit.
    /// </remarks>
    public static TimeLimit LimitFor<TState>(ReplayTable<TState> table, StoreOptions options, bool isEncrypted, Func<long>? wallClock)
    {
        var clockOrderFrom = ClockOrderFrom(table, options, isEncrypted);
        if (clockOrderFrom == ulong.MaxValue && !table.IsKeeper) return new TimeLimit(options.MaxClockLead);
        var scale = InMilliseconds(options);
        return new TimeLimit(options.MaxClockLead) { Clock = Now, ClockOrderFrom = clockOrderFrom };

        // A clock before the beginning is not set, as on a device that has lost its battery. Its peer accepts the time of any clock.
        ulong Now() => wallClock?.Invoke() is long now and >= Beginning ? scale.At(now) : scale._latest;
    }

    /// <summary>The lowest logical time at a wall-clock time, which is given in milliseconds since the Unix epoch.</summary>
    public ulong At(long wallClock)
    {
        var steps = Math.Clamp(wallClock - Beginning, 0, Longest) * _stepsPerSecond / 1000;
        return Math.Min((ulong)(steps * _perSecond / _stepsPerSecond), _latest);
    }

    private static ulong ClockOrderFrom<TState>(ReplayTable<TState> table, StoreOptions options, bool isEncrypted)
    {
        if (table.OrdersByClock) return 0;
        if (!table.HasDefaultOrder || isEncrypted) return ulong.MaxValue;

        // The store may have had the switch by default, before it got its authority. Only then has its time passed this lead.
        return Math.Max(options.MaxClockLead, StoreOptions.ClockLeadFor(DefaultPerSecond));
    }
}
