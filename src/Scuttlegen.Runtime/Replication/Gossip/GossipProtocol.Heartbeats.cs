using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>Sends heartbeats.</content>
internal sealed partial class GossipProtocol
{
    // After so many intervals without a member or an update, a hosted room takes only one turn in about as many.
    private const int RestingIntervals = 15;

    private TimeSpan _lastHeartbeat;
    private (ulong Digest, int Intervals) _alone;

    // Whether to send a heartbeat at the end of this interval in any case. In a large room, this peer sends none in most intervals.
    private bool _isHeartbeatWanted;

    // The random factor by which the average wait before the next heartbeat is multiplied.
    private double _heartbeatSpread = 1;

    // What a host had asked of this peer when it last sent a heartbeat.
    private (int Intervals, ulong Session)? _granted;

    /// <summary>
    /// The average number of heartbeat intervals from one heartbeat of this peer to the next. It is more than 1 only in a large room in
    /// which a broadcast reaches every peer.
    /// </summary>
    private int IntervalsPerHeartbeat => ReachesEveryPeer ? Members.IntervalsPerHeartbeat : 1;

    /// <summary>By how much this peer stretches the waits between its heartbeats and its routine pulls.</summary>
    private int Slowness => Members.Asked?.Intervals ?? IntervalsPerHeartbeat;

    /// <summary>Whether heartbeats would reach nobody. A connection, a member or an update ends that at once.</summary>
    private bool IsResting => _alone.Intervals == RestingIntervals && IsAloneAndUnchanged;

    // A reader is no member, because the room takes none of its heartbeats. Only its connection shows it.
    private bool IsAloneAndUnchanged => _context.Options.Hosting is not null && !ReachesEveryPeer && !_context.IsConnected
        && Members.Count == 0 && !_isHeartbeatWanted && _alone.Digest == _feeds.DigestHash;

    public void SendHeartbeatNow() => SendHeartbeat(Slowness);

    /// <summary>
    /// Ends a heartbeat interval: removes members that have been silent for too long, and sends a heartbeat if it is this peer's turn.
    /// </summary>
    private void EndHeartbeatInterval(TimeSpan now)
    {
        _heartbeatDue = now + _options.HeartbeatInterval;
        _alone = (_feeds.DigestHash, IsAloneAndUnchanged ? Math.Min(_alone.Intervals + 1, RestingIntervals) : 0);
        foreach (var gone in Members.Expire(now, IntervalsPerHeartbeat)) HandleLeft(gone, now);

        // A host must first hear for how long this peer will be silent. After a restart it does not know this peer at all.
        _isHeartbeatWanted |= Members.Asked != _granted;

        // In a large room, send a heartbeat only if the wait since the last one is over, or if _isHeartbeatWanted is set. Compute the wait
        // anew in each interval, because the room may have grown. RTCP does the same when many participants join at once (RFC 3550, section
        // 6.3.6).
        var intervals = Slowness;
        var wait = _options.HeartbeatInterval * (intervals * _heartbeatSpread);
        if (intervals > 1 && !_isHeartbeatWanted && now - _lastHeartbeat < wait) return;

        // Choose the next wait at random, so that peers that started together do not send together for ever. It is 0.5 to 1.5 times the
        // average. After a heartbeat that _isHeartbeatWanted has forced, for example on connecting, it is 0 to 1 times the average.
        // Otherwise peers that have connected together would all be silent for the first half of the average wait.
        _heartbeatSpread = (_isHeartbeatWanted ? 0 : 0.5) + _context.Random.NextDouble();
        (_isHeartbeatWanted, _lastHeartbeat, _granted) = (false, now, Members.Asked);
        SendHeartbeat(intervals);
    }

    /// <summary>Notes what a host asks for. Its device stays silent only while both hold the same updates.</summary>
    private void NoteAsked(Member member, HeartbeatMessage heartbeat)
    {
        member.Asks = heartbeat.AskedIntervals is { } asked ? ((int)Math.Clamp(asked, 1, Members.IntervalsToAsk), heartbeat.Session) : null;
        _isHeartbeatWanted |= Members.Asked is not null && (heartbeat.DigestHash != _feeds.DigestHash || Filter?.AwaitsHost == true);
    }

    private void SendHeartbeat(int intervals)
    {
        var heartbeat = new HeartbeatMessage(
            _feeds.DigestHash, _fingerprint, StateHash: null, _context.Options.PeerName, _session, _feeds.Evidence.Hash, _sessionSignature)
        {
            KeepsHistory = _context.Options.KeepsHistory,
            Intervals = (uint)intervals,
            AskedIntervals = _context.Options.Hosting is null ? null : (uint)Members.IntervalsToAsk,
        };
        foreach (var module in _context.Modules) heartbeat = module.AddTo(heartbeat);
        Send(null, heartbeat.ToFrame(_store, Self));
    }
}
