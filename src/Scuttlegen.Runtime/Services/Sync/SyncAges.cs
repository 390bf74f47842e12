namespace Scuttlegen.Sync;

/// <summary>The times since the last contact and since the last sync. A change of the date does not affect them.</summary>
internal sealed class SyncAges(TimeProvider time)
{
    private readonly long _openedAt = time.GetTimestamp();
    private DateTimeOffset? _lastContact;

    // These count from the opening, so they are negative for an earlier session.
    private TimeSpan _contactAt, _syncedAt, _restoredAt;

    public TimeSpan SinceContact => Now - _contactAt;

    public TimeSpan SinceSync => Now - _syncedAt;

    /// <summary>The date of the last sync by the present clock, or that of the opening if there was none.</summary>
    public DateTimeOffset LastSync => new(Math.Max(0, time.GetUtcNow().UtcTicks - SinceSync.Ticks), TimeSpan.Zero);

    /// <summary>When the storage was found to be a copy; <see langword="null"/> if the store has caught up since.</summary>
    public DateTimeOffset? RestoredAt { get; private set; }

    public TimeSpan? SinceRestore => RestoredAt is null ? null : Now - _restoredAt;

    private TimeSpan Now => time.GetElapsedTime(_openedAt);

    /// <summary>Goes on from the dates of an earlier session, so that a restart does not hide an outage.</summary>
    public void Resume(SyncRecord record)
    {
        _lastContact = record.LastContact;
        _contactAt = Before(record.LastContact);
        _syncedAt = Before(record.LastSync ?? record.LastContact);
        RestoredAt = record.RestoredAt;
        _restoredAt = Before(record.RestoredAt);

        // If the clock was set back, the age is unknown. It must not look like a recent sync.
        TimeSpan Before(DateTimeOffset? date) => -(date - time.GetUtcNow())?.Duration() ?? TimeSpan.Zero;
    }

    public void BeginRestore() => (RestoredAt, _restoredAt) = (time.GetUtcNow(), Now);

    public void EndRestore() => RestoredAt = null;

    public void Note(DateTimeOffset? lastContact, bool isInSync)
    {
        if (lastContact != _lastContact) (_lastContact, _contactAt) = (lastContact, Now);
        if (isInSync) _syncedAt = Now;
    }
}
