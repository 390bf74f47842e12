using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Decides when to pull next, and from which peer.</summary>
internal sealed class PullPlanner(ModuleContext context, FeedSet feeds)
{
    private readonly GossipOptions _options = context.Options.Gossip;
    private readonly DigestChanges _digestChanges = new(context.Options.Gossip.PullTimeout);

    // The neighbours to pull from after the planned pull, one after the other; at most MaxPeers. Only used if this peer reaches only
    // neighbours, because each of them may then hold different updates.
    private readonly HashSet<Source> _askNext = [];

    private PlannedPull? _planned;

    // The average time from a pull to its answer; zero until the first answer.
    private TimeSpan _roundTrip;

    // The sender of the last heartbeat, if that heartbeat showed updates that this peer lacks; otherwise null. In a large room,
    // CompareDigests pulls soon only if two different senders in a row show such updates. After connecting, one is enough, so Connected()
    // sets this field to this peer itself.
    private Source? _lastSenderWithNews;

    /// <summary>When the planned pull is due; <see langword="null"/> if none is planned.</summary>
    public TimeSpan? Due => _planned?.Due;

    /// <summary>Updates may have been missed, so a single heartbeat that shows missing updates now causes an early pull.</summary>
    public void Connected() => _lastSenderWithNews = context.Self;

    /// <inheritdoc cref="DigestChanges.Note"/>
    public void NoteDigest(TimeSpan now) => _digestChanges.Note(feeds.DigestHash, now);

    /// <summary>The peer will not answer, so another one is asked.</summary>
    public void PeerLeft(Source peer)
    {
        if (_planned is { } planned && planned.From == peer) _planned = planned with { From = null };
    }

    /// <summary>Removes the planned pull from the plan if it is due, and returns it.</summary>
    public PlannedPull? TakeDue(TimeSpan now)
    {
        if (_planned is not { } planned || now < planned.Due) return null;
        ReplaceByNextNeighbour(now);
        return planned;
    }

    /// <summary>
    /// Plans a pull after a random delay, from the given peer or, if it is <see langword="null"/>, from a random one. If a pull is planned
    /// already, <see cref="Plan"/> chooses between the two.
    /// </summary>
    public void PlanPull(Source? from, TimeSpan now) => Plan(new PlannedPull(from, now + context.Jitter(_options.PullJitter)));

    /// <summary>
    /// Whether a peer with this digest may hold updates that this peer lacks. That is so if its digest differs from this peer's, unless it
    /// holds nothing, or only lacks this peer's latest updates. The latter is common, because a heartbeat is some milliseconds old when it
    /// arrives. The other peer receives the latest updates anyway, so no pull is needed.
    /// </summary>
    public bool HasNews(ulong digest, TimeSpan now)
    {
        NoteDigest(now);

        // A peer with the hash 0 holds nothing.
        return digest != feeds.DigestHash && digest != 0 && !_digestChanges.LacksOnlyLatest(digest, now);
    }

    /// <summary>
    /// Compares the digest in a heartbeat with this peer's. Plans a pull if the sender may hold updates that this peer lacks. Otherwise
    /// drops a pull that was planned only because of an earlier digest of this sender.
    /// </summary>
    public void CompareDigests(Source from, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (!HasNews(heartbeat.DigestHash, now))
        {
            // Two clones that cannot hear each other send under one source. The digest of one says nothing about the other.
            _lastSenderWithNews = null;
            var isSameSession = _planned?.Session is not { } session || session == heartbeat.Session;
            if (_planned is { Digest: not null } planned && planned.From == from && isSameSession) ReplaceByNextNeighbour(now);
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
        var intervals = context.ReachesEveryPeer ? context.Members.IntervalsPerHeartbeat : 1;
        var isOnlySenderWithNews = _lastSenderWithNews is null || _lastSenderWithNews == from;
        _lastSenderWithNews = from;
        var longestDelay = intervals * (intervals > 1 && isOnlySenderWithNews ? _options.HeartbeatInterval : _options.PullJitter);
        PlanPull(from, heartbeat.DigestHash, heartbeat.Session, longestDelay, now);
    }

    /// <summary>
    /// Plans a pull from a peer with another digest. The updates that this peer lacks may already be on their way. So this peer waits for
    /// about as long as they can take, and does not pull if they have arrived by then.
    /// </summary>
    public void PlanPull(Source from, ulong digest, ulong? session, TimeSpan longestDelay, TimeSpan now)
    {
        // Add a round trip to the wait, unless the transport reaches only neighbours. A neighbour's heartbeat arrives after all updates
        // that the neighbour sent before it, so none of them is still on its way.
        var flight = context.ReachesEveryPeer ? _roundTrip : TimeSpan.Zero;
        Plan(new PlannedPull(from, now + flight + context.Jitter(longestDelay)) { Digest = digest, Session = session });

        // Keep a neighbour's newest digest. Otherwise the pull is dropped when this peer has caught up with an earlier one.
        if (!context.ReachesEveryPeer && _planned is { Digest: not null } planned && planned.From == from)
            _planned = planned with { Digest = digest, Session = session, ComparedWith = null };
    }

    /// <summary>
    /// Notes how long the answer to a pull or comparison took. The average moves by an eighth of the difference (RFC 6298, section 2).
    /// </summary>
    public void NoteRoundTrip(PullUnderWay answered, TimeSpan now)
    {
        var time = now - answered.SentAt;

        // Count at most the timeout: after a machine has slept, an answer may seem to have taken hours.
        if (time > _options.PullTimeout) time = _options.PullTimeout;
        _roundTrip = _roundTrip == TimeSpan.Zero ? time : _roundTrip + ((time - _roundTrip) / 8);
    }

    /// <summary>
    /// Plans a pull. Only one is planned at a time: the one that is more certain to be needed. If both were planned because of a digest,
    /// the one that is due first is kept. If this peer reaches only neighbours, it asks the peer of the dropped pull afterwards.
    /// </summary>
    public void Plan(PlannedPull pull)
    {
        if (_planned is not { } planned)
        {
            _planned = pull;
            return;
        }

        var other = pull.From;
        if (planned.Certainty < pull.Certainty || (planned.Digest is not null && pull.Digest is not null && pull.Due < planned.Due))
        {
            // The new pull takes the earlier of the two times, unless it is planned because of a digest. Such a pull keeps its own time,
            // because the missing updates may arrive by then without it.
            _planned = pull.Digest is null && planned.Due < pull.Due ? pull with { Due = planned.Due } : pull;
            other = planned.From;
        }

        if (!context.ReachesEveryPeer && other is { } peer && peer != _planned.Value.From && _askNext.Count < _options.MaxPeers)
            _askNext.Add(peer);
    }

    /// <summary>
    /// Drops the planned pull if its only reason is another peer's digest, and the updates in that digest have arrived by now. Call this at
    /// each tick, not only when the pull is due: <see cref="HasNews"/> remembers only this peer's latest changes, so after many further
    /// updates it no longer recognizes that digest.
    /// </summary>
    public void DropPlannedIfCaughtUp(TimeSpan now)
    {
        if (_planned is not { Digest: { } digest } planned || planned.ComparedWith == feeds.DigestHash) return;
        if (HasNews(digest, now)) _planned = planned with { ComparedWith = feeds.DigestHash };
        else ReplaceByNextNeighbour(now);
    }

    /// <summary>Drops the planned pull, and plans one from a neighbour in <see cref="_askNext"/>, if there is any.</summary>
    private void ReplaceByNextNeighbour(TimeSpan now)
    {
        _planned = null;

        // Skip neighbours that hold the same as this peer by now. Skip those that have left too, because they would not answer. If they
        // return, they send a heartbeat.
        _askNext.RemoveWhere(peer =>
            !context.Members.TryGet(peer, out var member) || (member!.DigestHash is { } theirs && !HasNews(theirs, now)));
        if (_askNext.Count == 0) return;
        var next = _askNext.First();
        _askNext.Remove(next);
        PlanPull(next, now);
    }
}
