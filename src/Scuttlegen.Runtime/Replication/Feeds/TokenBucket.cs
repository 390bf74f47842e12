namespace Scuttlegen;

/// <summary>
/// Limits an average rate, and allows bursts. The bucket fills at that rate. Any amount may be taken while the level is positive, even an
/// amount that makes the level negative. Then nothing may be taken until the level is positive again.
/// </summary>
/// <param name="perSecond">The rate per second; <see langword="null"/> for no limit.</param>
/// <param name="burst">The size of the bucket, given as the time in which an empty bucket fills up.</param>
/// <param name="now">The current time. The bucket is full at the start.</param>
internal struct TokenBucket(long? perSecond, TimeSpan burst, TimeSpan now)
{
    private double _level = (perSecond ?? 0) * burst.TotalSeconds;

    // When the level was last brought up to date.
    private TimeSpan _filledAt = now;

    /// <summary>How long to wait until something may be taken; zero if it may be taken now.</summary>
    public TimeSpan WaitTime(TimeSpan now)
    {
        if (perSecond is not { } rate) return TimeSpan.Zero;
        Fill(rate, now);

        // Wait until the level has risen to 1, not just to 0, because nothing may be taken at a level of 0.
        return _level > 0 ? TimeSpan.Zero : TimeSpan.FromSeconds((1 - _level) / rate);
    }

    /// <summary>Takes an amount, even if less is left.</summary>
    public void Take(long amount, TimeSpan now)
    {
        if (perSecond is not { } rate) return;
        Fill(rate, now);
        _level -= amount;
    }

    private void Fill(long rate, TimeSpan now)
    {
        if (now > _filledAt) _level = Math.Min(rate * burst.TotalSeconds, _level + (rate * (now - _filledAt).TotalSeconds));
        if (now > _filledAt) _filledAt = now;
    }
}
