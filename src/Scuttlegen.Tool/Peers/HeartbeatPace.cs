namespace Scuttlegen.Tool.Peers;

/// <summary>
/// Says how long to listen for peers. A heartbeat names its pause in intervals, whose length is an option. So this class measures it.
/// </summary>
internal sealed class HeartbeatPace
{
    // Until a pace shows, assume the interval of the template "worker".
    private const double AssumedInterval = 10;

    // A peer greets each newcomer with an extra heartbeat. So it takes two pauses of this length to show a pace.
    private const double ShortestPause = 0.8;

    // This is enough for 200 peers with the default interval.
    private const double LongestWait = 62;

    private readonly Dictionary<Source, (double Second, int Pauses)> _lastHeard = [];
    private double _measured = 1;
    private bool _hasPace;
    private uint _intervals = 1;

    /// <summary>In a large room, a peer pauses for up to 1.5 times the intervals that its heartbeats name.</summary>
    public double SecondsToListen
    {
        get
        {
            lock (_lastHeard)
            {
                var interval = _hasPace ? _measured : Math.Max(_measured, AssumedInterval);
                return Math.Min(LongestWait, 1.5 * (1 + (_intervals * interval)));
            }
        }
    }

    public void Note(Source peer, uint intervals, double second)
    {
        lock (_lastHeard)
        {
            _intervals = Math.Max(_intervals, intervals);
            _lastHeard.TryAdd(peer, (second, 0));
            var last = _lastHeard[peer];
            var pause = second - last.Second;
            if (pause < ShortestPause) return;

            _lastHeard[peer] = (second, last.Pauses + 1);
            _measured = Math.Max(_measured, pause / _intervals);
            _hasPace |= last.Pauses > 0;
        }
    }
}
