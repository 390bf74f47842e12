namespace Scuttlegen;

/// <summary>
/// Group commit for an archive. Each entry costs a request and about 500 bytes, so a peer that writes all the time pauses between entries.
/// Other peers still get each update at once, by gossip.
/// </summary>
internal sealed class WritePace
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(10);

    // The pauses begin after so many writes in a row.
    public const int Burst = 100;

    private TimeSpan _lastEnd;
    private int _inRow;

    /// <summary>Notes that a caller waits for the archive. Any thread may call this.</summary>
    public void Reset() => Volatile.Write(ref _inRow, 0);

    /// <summary>Notes a write, and returns how long to pause after it.</summary>
    public TimeSpan NoteWrite(TimeSpan began, TimeSpan ended)
    {
        // If the clock stands still, as in a test, a pause would never end.
        if (began - _lastEnd > 4 * Interval || began == ended) Reset();
        _lastEnd = ended;
        return Interlocked.Increment(ref _inRow) > Burst && ended - began < Interval ? Interval : TimeSpan.Zero;
    }
}
