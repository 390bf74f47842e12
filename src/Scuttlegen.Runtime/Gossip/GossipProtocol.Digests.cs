namespace Scuttlegen.Gossip;

/// <content>Decides whether the digest of another peer is a reason to pull from it.</content>
internal sealed partial class GossipProtocol
{
    private readonly DigestChanges _digestChanges;

    // The average time from a pull to its answer; zero until the first answer.
    private TimeSpan _roundTrip;

    // The sender of the last heartbeat, if that heartbeat showed updates that this peer lacks; otherwise null. In a large room,
    // CompareDigests pulls soon only if two different senders in a row show such updates. After connecting, one is enough, so Connected()
    // sets this field to this peer itself.
    private Source? _lastSenderWithNews;

    /// <summary>
    /// Whether a peer with this digest may hold updates that this peer lacks. That is so if its digest differs from this peer's, unless it
    /// holds nothing, or only lacks this peer's latest updates. The latter is common, because a heartbeat is some milliseconds old when it
    /// arrives. The other peer receives the latest updates anyway, so no pull is needed.
    /// </summary>
    public bool HasNews(ulong digest, TimeSpan now)
    {
        _digestChanges.Note(_feeds.DigestHash, now);

        // A peer with the hash 0 holds nothing.
        return digest != _feeds.DigestHash && digest != 0 && !_digestChanges.LacksOnlyLatest(digest, now);
    }

    /// <summary>
    /// Compares the digest in a heartbeat with this peer's. Plans a pull if the sender may hold updates that this peer lacks. Otherwise
    /// drops a pull that was planned only because of an earlier digest of this sender.
    /// </summary>
    private void CompareDigests(Source from, ulong digest, TimeSpan now)
    {
        if (!HasNews(digest, now))
        {
            _lastSenderWithNews = null;
            if (_planned is { Digest: not null } planned && planned.From == from) _planned = null;
            return;
        }

        // In a large room (intervals > 1) everybody hears this heartbeat, and pulls from all peers would flood its sender. So pull after a
        // random wait that grows with the room. There are two cases:
        // - Only this sender shows something new: the previous heartbeat showed nothing new, or came from the same sender. Wait long. The
        //   sender has probably been offline. It will pull what it lacks, and its digest will then match the room's. Only a few peers
        //   pull from it before that, and get the updates that it may have brought.
        // - Different members in a row show something new. Wait only briefly, because it is this peer that lacks updates.
        // Random waits that grow with the room are an idea of S. Floyd et al., "A Reliable Multicast Framework for Light-Weight Sessions
        // and Application Level Framing", 1995.
        var intervals = IntervalsPerHeartbeat;
        var isOnlySenderWithNews = _lastSenderWithNews is null || _lastSenderWithNews == from;
        _lastSenderWithNews = from;
        PlanPull(from, digest, intervals * (intervals > 1 && isOnlySenderWithNews ? _options.HeartbeatInterval : _options.PullJitter), now);
    }

    /// <summary>
    /// Plans a pull from a peer with another digest. The updates that this peer lacks may already be on their way. So this peer waits for
    /// about as long as they can take, and does not pull if they have arrived by then.
    /// </summary>
    private void PlanPull(Source from, ulong digest, TimeSpan longestDelay, TimeSpan now)
    {
        // Add a round trip to the wait, unless the transport reaches only neighbours. A neighbour's heartbeat arrives after all updates
        // that the neighbour sent before it, so none of them is still on its way.
        var flight = ReachesEveryPeer ? _roundTrip : TimeSpan.Zero;
        Plan(new PlannedPull(from, now + flight + Jitter(longestDelay)) { Digest = digest });
    }

    /// <summary>
    /// Notes how long the answer to a pull or comparison took. The average moves by an eighth of the difference (RFC 6298, section 2).
    /// </summary>
    private void NoteRoundTrip(PullUnderWay answered, TimeSpan now)
    {
        var time = now - answered.SentAt;

        // Count at most the timeout: after a machine has slept, an answer may seem to have taken hours.
        if (time > _options.PullTimeout) time = _options.PullTimeout;
        _roundTrip = _roundTrip == TimeSpan.Zero ? time : _roundTrip + ((time - _roundTrip) / 8);
    }
}
