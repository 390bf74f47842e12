namespace Scuttlegen.Rooms;

/// <summary>Limits how fast each person writes, with the generic cell rate algorithm. Any thread may call its members.</summary>
internal sealed class WriteRates(long bytesPerSecond, TimeProvider time)
{
    private static readonly TimeSpan Burst = TimeSpan.FromMinutes(2);

    private readonly long _startedAt = time.GetTimestamp();

    // For each person, when all that was written would have passed at the allowed rate.
    private readonly Dictionary<PeerId, TimeSpan> _paidAt = [];
    private TimeSpan _nextPruning;

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>How long a person has to wait; not positive if the person may write.</summary>
    public TimeSpan FindWait(PeerId person)
    {
        lock (_paidAt) return _paidAt.GetValueOrDefault(person) - Burst - Now;
    }

    public void Take(PeerId person, long bytes)
    {
        var now = Now;
        lock (_paidAt)
        {
            var paidAt = _paidAt.GetValueOrDefault(person);
            _paidAt[person] = (paidAt > now ? paidAt : now) + TimeSpan.FromSeconds((double)bytes / bytesPerSecond);
            if (now < _nextPruning) return;
            _nextPruning = now + Burst;
            foreach (var (other, at) in _paidAt)
            {
                if (at <= now) _paidAt.Remove(other);
            }
        }
    }
}
