using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Lets a closing peer serve the members that may lack updates, and pulls from members that close.</summary>
/// <remarks>
/// A member is <em>in step</em> if its last heartbeat showed a digest that this peer has had since the heartbeat before. Broadcasts bring
/// it all later updates, so closing does not wait for it.
/// </remarks>
internal sealed class Farewell : Module
{
    private const int DigestsKept = 64;

    private readonly ModuleContext _context;
    private readonly GossipProtocol _gossip;
    private readonly FeedSet _feeds;
    private readonly Func<bool> _isFetchingSnapshot;

    // A ring of this peer's last digests. _changes is the number of the newest.
    private readonly ulong[] _digests = new ulong[DigestsKept];
    private long _changes;

    private readonly HashSet<Source> _awaited = [];

    // The closing peers to pull from, with their digests, and the one that is being asked.
    private readonly Dictionary<Source, ulong> _leaving = [];
    private (Source Peer, ulong DigestBefore)? _asked;
    private bool _wasBusy;

    public Farewell(ModuleContext context, GossipProtocol gossip, FeedSet feeds, Func<bool> isFetchingSnapshot)
    {
        _context = context;
        _gossip = gossip;
        _feeds = feeds;
        _isFetchingSnapshot = isFetchingSnapshot;
        context.Messages.Add(MessageType.Farewell, FarewellMessage.Read, Receive);
        gossip.Answering += (_, arrival) => PullsServed += _awaited.Contains(arrival.Sender!.Value) ? 1 : 0;
    }

    public override TimeSpan Deadline => _leaving.Count > 0 && !_wasBusy ? _context.Now : TimeSpan.MaxValue;

    /// <summary>Whether closing should go on serving.</summary>
    public bool IsServing => _awaited.Count > 0 && _context.IsConnected;

    /// <summary>Grows while the awaited members fetch.</summary>
    public long PullsServed { get; private set; }

    // In a large room somebody is always behind, and can get the updates from any member that has them.
    private bool IsOneEnough => _context.ReachesEveryPeer && _context.Members.IntervalsPerHeartbeat > 1;

    /// <summary>Asks the members that are not in step to pull now. A host and its devices meet again, so they do not wait.</summary>
    public void Begin()
    {
        var members = _context.Members.All;
        if (_feeds.DigestHash == 0 || _context.Options.Hosting is not null || members.Any(static member => member.Asks is not null)) return;
        var behind = members.Where(member => !member.IsInStep && !HasHad(member.DigestHash, member.OwnChanges)).ToList();
        if (IsOneEnough && behind.Count < _context.Members.Count) return;
        _awaited.UnionWith(behind.OrderByDescending(static member => member.LastHeard)
            .Take(IsOneEnough ? 3 : behind.Count)
            .Select(static member => member.Source));
        if (!IsServing) return;

        // A member may not have heard of this peer yet.
        _gossip.SendHeartbeatNow();
        foreach (var peer in _awaited) Send(peer, _feeds.DigestHash);
    }

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now)
    {
        member.IsInStep = HasHad(heartbeat.DigestHash, member.OwnChanges);
        member.OwnChanges = _changes;
        if (heartbeat.DigestHash == _feeds.DigestHash) NoteServed(member.Source);
    }

    public override void PeerLeft(Member member, TimeSpan now)
    {
        _awaited.Remove(member.Source);
        _leaving.Remove(member.Source);
    }

    public override void TurnStored(TimeSpan now)
    {
        NoteDigest();

        // Within a turn, a snapshot may be neither on its way nor being decoded.
        _wasBusy = _gossip.IsPulling || _isFetchingSnapshot();
    }

    public override void Tick(TimeSpan now)
    {
        if (_leaving.Count == 0) return;
        var isBusy = _wasBusy || _gossip.IsPulling;
        foreach (var (peer, digest) in _leaving)
        {
            // Pull until that brings nothing: the first pull may bring only a snapshot.
            var isSilent = _context.Members.TryGet(peer, out var member) && member!.HasNotAnswered;
            if (digest == _feeds.DigestHash || isSilent || (!isBusy && _asked == (peer, _feeds.DigestHash)))
            {
                _leaving.Remove(peer);
                Send(peer, digest: null);
            }
            else if (!isBusy)
            {
                _asked = (peer, _feeds.DigestHash);
                _gossip.PullNow(peer, now);
                isBusy = true;
            }
        }
    }

    private void Receive(FarewellMessage message, Arrival arrival)
    {
        var (from, _) = arrival;
        if (message.DigestHash is not { } digest) NoteServed(from);
        else if (_context.Members.TryGet(from, out _) && _leaving.TryAdd(from, digest) && _asked?.Peer == from) _asked = null;
    }

    private void NoteServed(Source peer)
    {
        if (_awaited.Remove(peer) && IsOneEnough) _awaited.Clear();
    }

    private void NoteDigest()
    {
        if (_digests[_changes % DigestsKept] != _feeds.DigestHash) _digests[++_changes % DigestsKept] = _feeds.DigestHash;
    }

    private bool HasHad(ulong? digest, long? since)
    {
        NoteDigest();
        for (var change = Math.Max(since ?? _changes, _changes - DigestsKept + 1); change <= _changes; change++)
        {
            if (_digests[change % DigestsKept] == digest) return true;
        }

        return false;
    }

    private void Send(Source peer, ulong? digest) =>
        _context.Send(peer, new FarewellMessage(digest).ToFrame(_context.Store, _context.Self));
}
