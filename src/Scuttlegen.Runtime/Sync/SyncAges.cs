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

    private TimeSpan Now => time.GetElapsedTime(_openedAt);

    /// <summary>Goes on from the last contact of an earlier session, so that a restart does not hide an outage.</summary>
    public void Resume(DateTimeOffset? lastContact)
    {
        _lastContact = lastContact;
        if (lastContact - time.GetUtcNow() is { Ticks: < 0 } before) _contactAt = _syncedAt = before;
    }

    public void Note(DateTimeOffset? lastContact, bool isInSync)
    {
        if (lastContact != _lastContact) (_lastContact, _contactAt) = (lastContact, Now);
        if (isInSync) _syncedAt = Now;
    }
}
