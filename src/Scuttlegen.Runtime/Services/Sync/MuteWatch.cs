using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// Finds out whether this peer is <em>muted</em>: other peers refuse its updates, because one of them is dated far ahead. An archive takes
/// any date, so pending updates do not show that. For stores that order by the clock, and have no authority.
/// </summary>
/// <param name="feeds">All feeds.</param>
/// <param name="heldByPeers">How far other peers hold this key's feeds. It must ignore the archive.</param>
/// <param name="hasRole">Whether the word of a peer counts.</param>
internal sealed class MuteWatch(FeedSet feeds, HeldMarks heldByPeers, Func<Source, bool> hasRole) : Module
{
    // The latest times that members accept. They say so only while they refuse a writer.
    private readonly Dictionary<Source, ulong> _limits = [];

    // The latest time of this key that another peer has accepted.
    private ulong _accepted;

    /// <summary>
    /// Any one clock may be the wrong one. So two of these have to hold for an update: it is too late by this peer's clock, it is too late
    /// by another peer's clock, and no other peer has accepted such a time.
    /// </summary>
    public bool IsMuted
    {
        get
        {
            var last = heldByPeers.Own.Max(static own => own.Feed.BatchCount > 0 ? own.Feed.LastTime : (ulong?)null);
            var (here, there) = (feeds.LatestAcceptedTime, _limits.Count == 0 ? ulong.MaxValue : _limits.Values.Min());
            var stricter = Math.Min(here, there);
            return last > Math.Max(here, there) || (last > stricter && _accepted <= stricter);
        }
    }

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        if (heartbeat.Condition?.TimeLimit is { } limit && hasRole(member.Source)) _limits[member.Source] = limit;
        else _limits.Remove(member.Source);
    }

    public override void PeerLeft(Member member, TimeSpan now) => _limits.Remove(member.Source);

    public override void TurnStored(TimeSpan now)
    {
        foreach (var (feed, mark) in heldByPeers.Own)
        {
            if (mark.Sequence >= feed.LastSequence) _accepted = Math.Max(_accepted, feed.LastTime);
        }
    }
}
