namespace Scuttlegen.Tool.Peers;

/// <summary>
/// Says how long to listen for peers. A heartbeat names its pause in intervals, whose length is an option. So this class measures it.
/// </summary>
internal sealed class HeartbeatPace
{
    // Until a peer is heard twice, assume the interval of the template "worker".
    private const double AssumedInterval = 10;

    // This is enough for 200 peers with the default interval.
    private const double LongestWait = 62;

    private readonly Dictionary<Source, double> _lastHeard = [];
    private double? _interval;
    private uint _intervals = 1;

    /// <summary>In a large room, a peer pauses for up to 1.5 times the intervals that its heartbeats name.</summary>
    public double SecondsToListen
    {
        get
        {
            lock (_lastHeard) return Math.Min(LongestWait, 1.5 * (1 + (_intervals * (_interval ?? AssumedInterval))));
        }
    }

    public void Note(Source peer, uint intervals, double second)
    {
        lock (_lastHeard)
        {
            _intervals = Math.Max(_intervals, intervals);
            if (_lastHeard.TryGetValue(peer, out var last)) _interval = Math.Max(_interval ?? 1, (second - last) / _intervals);
            _lastHeard[peer] = second;
        }
    }
}
