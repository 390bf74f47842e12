namespace Scuttlegen;

/// <summary>
/// Configures gossip: how a store exchanges updates with other peers. The defaults suit rooms of two to a thousand peers.
/// </summary>
public sealed record GossipOptions
{
    /// <summary>
    /// How often a peer broadcasts a heartbeat, which carries one hash of all updates that it holds. Default 1 s; 10 ms to 1 h. If more
    /// than ten peers hear one another, each sends fewer heartbeats, so that all together send about five in this time.
    /// </summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How often a peer compares its digest with that of a random other peer, even if heartbeats show no difference. The digest says how
    /// many updates of each source a peer holds. Each wait is random, from half to one and a half times this value. Default 5 s; 10 ms to
    /// 24 h. The waits are longer in large rooms, where peers send fewer heartbeats (see <see cref="HeartbeatInterval"/>).
    /// </summary>
    public TimeSpan ReconcileInterval { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The longest wait before a peer asks another one for missing updates. The wait is random, so that peers which miss the same updates
    /// do not all ask at the same time. Default 20 ms; 0 to 10 s.
    /// </summary>
    public TimeSpan PullJitter { get; init; } = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// How long a peer waits for the answer to a pull, which is a request for missing updates, before it asks another peer. Default 2 s;
    /// 10 ms to 10 min. On a slow link, the peer asks for as much as arrives in that time, and waits longer.
    /// </summary>
    public TimeSpan PullTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a peer counts as present after its last heartbeat. Default 5 s. Must be longer than <see cref="HeartbeatInterval"/>. In
    /// large rooms, where peers send fewer heartbeats, the store extends the timeout accordingly.
    /// </summary>
    public TimeSpan PeerTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The most bytes of updates in one answer to a pull, which is a request for missing updates. The transport's frame size may limit it
    /// further. Default 512 KiB; 64 KiB to 16 MiB.
    /// </summary>
    public int MaxReplyBytes { get; init; } = 512 * 1024;

    /// <summary>
    /// How many peers a store remembers as present. Beyond that, a new peer takes the place of a random one. Default 4,096; at least 1.
    /// </summary>
    public int MaxPeers { get; init; } = 4096;

    internal void Validate()
    {
        Range(HeartbeatInterval, nameof(HeartbeatInterval), TimeSpan.FromMilliseconds(10), TimeSpan.FromHours(1), "10 ms to 1 h");
        Range(ReconcileInterval, nameof(ReconcileInterval), TimeSpan.FromMilliseconds(10), TimeSpan.FromHours(24), "10 ms to 24 h");
        Range(PullJitter, nameof(PullJitter), TimeSpan.Zero, TimeSpan.FromSeconds(10), "0 to 10 s");
        Range(PullTimeout, nameof(PullTimeout), TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(10), "10 ms to 10 min");
        Option.Require(
            PeerTimeout > HeartbeatInterval,
            nameof(PeerTimeout),
            $"more than {nameof(HeartbeatInterval)} ({HeartbeatInterval})",
            PeerTimeout);
        Option.Require(
            MaxReplyBytes is >= 64 * 1024 and <= 16 * 1024 * 1024, nameof(MaxReplyBytes), "65,536 to 16,777,216 bytes", MaxReplyBytes);
        Option.Require(MaxPeers >= 1, nameof(MaxPeers), "at least 1", MaxPeers);
    }

    private static void Range(TimeSpan value, string option, TimeSpan lowest, TimeSpan highest, string allowed) =>
        Option.Require(value >= lowest && value <= highest, option, allowed, value);
}
