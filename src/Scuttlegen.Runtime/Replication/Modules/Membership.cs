namespace Scuttlegen.Gossip;

/// <summary>
/// The members: peers from which a heartbeat came within the timeout. Their number is limited. If there is no room, a new peer takes a
/// random member's place. So if an attacker sends heartbeats of invented peers, a real member may lose its place, but gets one again with
/// its next heartbeat.
/// </summary>
internal sealed class Membership(GossipOptions options, Random random)
{
    // In rooms with more than ten peers, each peer sends heartbeats less often, so that all together send about this many per interval.
    private const int HeartbeatsPerInterval = 5;

    // Heartbeats and routine pulls of idle devices would be most of the work of a host.
    private const int MostAskedIntervals = 10;

    private readonly Dictionary<Source, Member> _members = [];

    public int Count => _members.Count;

    public Dictionary<Source, Member>.ValueCollection All => _members.Values;

    /// <summary>Whether to record which updates each member lacks (<see cref="Member.Lacks"/>). Only development tools need that.</summary>
    public bool NotesLacks { get; set; }

    /// <summary>
    /// How many heartbeat intervals should pass from one heartbeat of this peer to the next, if every heartbeat reaches all members. The
    /// value grows with the number of members, so that the total rate of heartbeats does not grow. RTCP scales its reports in the same way
    /// (RFC 3550, section 6.2).
    /// </summary>
    public int IntervalsPerHeartbeat => Math.Max(1, _members.Count / HeartbeatsPerInterval);

    /// <summary>What a host asks of its devices, and the most that a device grants: one heartbeat in so many intervals.</summary>
    public int IntervalsToAsk => Math.Min(MostAskedIntervals, MostIntervals);

    /// <summary>What the only member asks for; <see langword="null"/> if it asks for nothing, or if there are other members.</summary>
    public (int Intervals, ulong Session)? Asked => _members.Count == 1 ? _members.Values.First().Asks : null;

    // A member can name any number of intervals. Limit it to the number for a full room, so that a silent member is not remembered for
    // longer than in such a room.
    private int MostIntervals => Math.Max(1, options.MaxPeers / HeartbeatsPerInterval);

    /// <summary>Notes that a peer was heard.</summary>
    /// <returns>The member, whether it is new, and the member whose place it took, if any.</returns>
    public (Member Member, bool IsNew, Member? Replaced) Heard(Source source, TimeSpan now)
    {
        if (_members.TryGetValue(source, out var member))
        {
            (member.LastHeard, member.HasNotAnswered, member.MostOwnIntervals) = (now, false, 0);
            return (member, false, null);
        }

        var replaced = _members.Count >= options.MaxPeers ? _members.Values.ElementAt(random.Next(_members.Count)) : null;
        if (replaced is not null) _members.Remove(replaced.Source);
        member = new Member(source) { LastHeard = now };
        _members.Add(source, member);
        return (member, true, replaced);
    }

    public bool TryGet(Source source, out Member? member) => _members.TryGetValue(source, out member);

    public Member? Remove(Source source) => _members.Remove(source, out var member) ? member : null;

    /// <summary>Removes the members that were not heard within their timeout, and returns them.</summary>
    /// <remarks>
    /// Peers in larger rooms send heartbeats less often. So a member's timeout is <see cref="GossipOptions.PeerTimeout"/> times the larger
    /// of two numbers: the intervals per heartbeat that the member named in its last heartbeat, and the highest
    /// <paramref name="intervals"/> since the member was last heard. The member's number alone may be too low, because the member may not
    /// have known yet how many peers are in the room.
    /// </remarks>
    /// <param name="now">The present time.</param>
    /// <param name="intervals">The number of intervals from one heartbeat of this peer to the next.</param>
    public List<Member> Expire(TimeSpan now, int intervals)
    {
        List<Member> expired = [];
        foreach (var member in _members.Values)
        {
            member.MostOwnIntervals = Math.Max(member.MostOwnIntervals, intervals);
            if (now - member.LastHeard > TimeoutOf(member)) expired.Add(member);
        }

        foreach (var member in expired) _members.Remove(member.Source);
        return expired;

        TimeSpan TimeoutOf(Member member) =>
            options.PeerTimeout * Math.Max(member.MostOwnIntervals, Math.Min(member.Intervals, MostIntervals));
    }

    /// <summary>
    /// Chooses a random member to pull from. Prefers members that have not left a pull unanswered since their last heartbeat. Among these,
    /// prefers those whose digest (the list of what they hold) differs from ours or is not known. Returns <see langword="null"/> if there
    /// are no members.
    /// </summary>
    public Member? PickPartner(ulong ownDigestHash) =>
        Pick(member => !member.HasNotAnswered && member.DigestHash != ownDigestHash)
        ?? Pick(static member => !member.HasNotAnswered)
        ?? Pick(static _ => true);

    private Member? Pick(Func<Member, bool> fits)
    {
        var fitting = _members.Values.Where(fits).ToList();
        return fitting.Count == 0 ? null : fitting[random.Next(fitting.Count)];
    }
}
