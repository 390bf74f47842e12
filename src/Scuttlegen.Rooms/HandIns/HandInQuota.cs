namespace Scuttlegen.Rooms;

/// <summary>Limits how much each person hands in to this instance within an hour. Any thread may call it.</summary>
internal sealed class HandInQuota(TimeProvider time)
{
    // Each call costs at least a thousandth of the quota.
    private const int MostBytes = 16 << 20, LeastBytes = MostBytes / 1024;

    private readonly Dictionary<PeerId, int> _used = [];
    private long _since = time.GetTimestamp();

    public bool TryCount(PeerId person, int bytes)
    {
        lock (_used)
        {
            if (time.GetElapsedTime(_since) >= TimeSpan.FromHours(1))
            {
                _used.Clear();
                _since = time.GetTimestamp();
            }

            var used = _used.GetValueOrDefault(person) + Math.Max(bytes, LeastBytes);
            if (used <= MostBytes) _used[person] = used;
            return used <= MostBytes;
        }
    }
}
