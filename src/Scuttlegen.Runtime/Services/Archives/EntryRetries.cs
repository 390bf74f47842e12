namespace Scuttlegen;

/// <summary>Decides when an archive's entry that the store has not taken is tried again.</summary>
internal sealed class EntryRetries
{
    // The retries of an entry download at most this much on average. An idle peer's looks take about 50 bytes a second.
    private const int BytesPerSecond = 20;

    private static readonly Backoff AfterAdmission = new(TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5));
    private static readonly Backoff AfterRefusal = new(TimeSpan.FromMinutes(1), TimeSpan.FromHours(6));

    // All feeds share one budget for retries, so that many refused feeds cost no more than one.
    private TimeSpan _nextRetry;

    public bool IsDue(UntakenFeed feed, TimeSpan now)
    {
        var isWithinBudget = feed.Hindrance == Hindrance.NotAdmitted || now >= _nextRetry;
        return isWithinBudget && now >= feed.RetryAt;
    }

    /// <summary>Lengthens the pause of a feed whose entry has failed, and charges the entry's bytes to the budget.</summary>
    public UntakenFeed Schedule(UntakenFeed feed, long bytes, TimeSpan now)
    {
        var isAdmission = feed.Hindrance is Hindrance.Admission or Hindrance.NotAdmitted;
        var hasFailedForGood = !isAdmission && !feed.IsDelayed;
        if (hasFailedForGood) _nextRetry = now + AfterRefusal.First + TimeSpan.FromSeconds(bytes / BytesPerSecond);

        var backoff = isAdmission ? AfterAdmission : AfterRefusal;
        var pause = backoff.After(feed.Pause);
        return feed with { Pause = pause, RetryAt = now + pause };
    }
}
