namespace Scuttlegen.Rooms;

/// <summary>Limits how fast each person writes, with the generic cell rate algorithm. Any thread may call its members.</summary>
/// <param name="bytesPerSecond">The rate of each person.</param>
/// <param name="reserveBytesPerDay">Extra bytes that all persons share. A person may use them only while nobody else writes.</param>
/// <param name="time">The clock.</param>
internal sealed class WriteRates(long bytesPerSecond, long reserveBytesPerDay, TimeProvider time)
{
    private static readonly TimeSpan Burst = TimeSpan.FromMinutes(2), Day = TimeSpan.FromDays(1);

    // For this long after a write, other persons cannot use the reserve.
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(5);

    private readonly long _startedAt = time.GetTimestamp();

    // For each person, when all that was written would have passed at the allowed rate.
    private readonly Dictionary<PeerId, TimeSpan> _paidAt = [];
    private TimeSpan _reservePaidAt, _nextPruning;

    // The last writer. QuietAt ends the quiet time after that write; OthersQuietAt ends it after the last write of another person.
    private (PeerId Person, TimeSpan QuietAt, TimeSpan OthersQuietAt) _last;

    private TimeSpan Now => time.GetElapsedTime(_startedAt);

    /// <summary>How long a person has to wait; not positive if the person may write.</summary>
    public TimeSpan FindWait(PeerId person)
    {
        var now = Now;
        lock (_paidAt) return MayUseReserve(person, now) ? TimeSpan.Zero : _paidAt.GetValueOrDefault(person) - Burst - now;
    }

    public void Take(PeerId person, long bytes)
    {
        var now = Now;
        lock (_paidAt)
        {
            var paidAt = _paidAt.GetValueOrDefault(person);
            if (paidAt - Burst > now && MayUseReserve(person, now))
                _reservePaidAt = (_reservePaidAt > now ? _reservePaidAt : now) + (Day * ((double)bytes / reserveBytesPerDay));
            else
                _paidAt[person] = (paidAt > now ? paidAt : now) + TimeSpan.FromSeconds((double)bytes / bytesPerSecond);
            _last = (person, now + Quiet, FindOthersQuietAt(person));
            if (now < _nextPruning) return;
            _nextPruning = now + Burst;
            foreach (var (other, at) in _paidAt)
            {
                if (at <= now) _paidAt.Remove(other);
            }
        }
    }

    private TimeSpan FindOthersQuietAt(PeerId person) => person == _last.Person ? _last.OthersQuietAt : _last.QuietAt;

    private bool MayUseReserve(PeerId person, TimeSpan now) =>
        reserveBytesPerDay > 0 && _reservePaidAt - Day < now && FindOthersQuietAt(person) <= now;
}
