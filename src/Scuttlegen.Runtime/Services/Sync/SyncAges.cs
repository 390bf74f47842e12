namespace Scuttlegen.Sync;

/// <summary>The times since the last contact and since the last sync. A change of the date does not affect them.</summary>
internal sealed class SyncAges(TimeProvider time)
{
    private readonly long _openedAt = time.GetTimestamp();
    private DateTimeOffset? _lastContact;

    // Both count from the opening, so they are negative for an earlier session.
    private TimeSpan _contactAt, _syncedAt;

    public TimeSpan SinceContact => Now - _contactAt;

    public TimeSpan SinceSync => Now - _syncedAt;

    /// <summary>The date of the last sync by the present clock, or that of the opening if there was none.</summary>
    public DateTimeOffset LastSync => new(Math.Max(0, time.GetUtcNow().UtcTicks - SinceSync.Ticks), TimeSpan.Zero);

    private TimeSpan Now => time.GetElapsedTime(_openedAt);

    /// <summary>Goes on from the dates of an earlier session, so that a restart does not hide an outage.</summary>
    public void Resume(SyncRecord record)
    {
        _lastContact = record.LastContact;
        _contactAt = Before(record.LastContact);
        _syncedAt = Before(record.LastSync ?? record.LastContact);

        // If the clock was set back, the age is unknown. It must not look like a recent sync.
        TimeSpan Before(DateTimeOffset? date) => -(date - time.GetUtcNow())?.Duration() ?? TimeSpan.Zero;
    }

    public void Note(DateTimeOffset? lastContact, bool isInSync)
    {
        if (lastContact != _lastContact) (_lastContact, _contactAt) = (lastContact, Now);
        if (isInSync) _syncedAt = Now;
    }
}
