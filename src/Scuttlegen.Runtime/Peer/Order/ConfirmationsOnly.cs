using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>
/// A host of rooms sends a device only its own feeds and those of the device's key. The confirmations hold copies of all accepted
/// updates. Host and devices then compare a <em>confirmed digest</em>: the cut, the fork proofs and the authority's feeds. A device adds
/// its undecided batches, so that the host asks for them.
/// </summary>
internal sealed class ConfirmationsOnly<TState>(ModuleContext context, ConfirmedOrder<TState> order, FeedSet feeds) : Module, IFeedFilter
{
    // The members that are such hosts.
    private readonly HashSet<Source> _hosts = [];

    private (ulong Digest, ulong Shared)? _computed;

    /// <summary>The digest for heartbeats; <see langword="null"/> unless this peer is such a host, or hears one.</summary>
    public ulong? ConfirmedDigest => IsHost ? SharedDigest : _hosts.Count > 0 ? SharedDigest ^ HashUndecided() : null;

    public bool HearsHost => _hosts.Count > 0;

    public bool AwaitsHost => HearsHost && !order.Pending.IsEmpty;

    private bool IsHost => context.Options.Hosting is { SendsOnlyConfirmations: true } && order.Authority == context.Self.Peer;

    private ulong SharedDigest
    {
        get
        {
            if (_computed?.Digest == feeds.DigestHash) return _computed.Value.Shared;

            var shared = feeds.DigestHash;
            for (var i = 0; i < feeds.Count; i++) shared ^= order.IsAuthority(feeds[i].Source.Peer) ? 0 : feeds.DigestHashOf(feeds[i]);
            _computed = (feeds.DigestHash, shared);
            return shared;
        }
    }

    public bool IsPrivate(Source feed) => IsHost && feed.Peer != context.Self.Peer;

    public ulong DigestOf(Source sender, HeartbeatMessage heartbeat) =>
        heartbeat.ConfirmedDigest is { } theirs && (IsHost || IsFromHost(sender, heartbeat))
            ? feeds.DigestHash ^ SharedDigest ^ theirs
            : heartbeat.DigestHash;

    public override HeartbeatMessage AddTo(HeartbeatMessage heartbeat) => heartbeat with { ConfirmedDigest = ConfirmedDigest };

    public override void HeartbeatReceived(Member member, HeartbeatMessage heartbeat, TimeSpan now) =>
        _ = IsFromHost(member.Source, heartbeat) ? _hosts.Add(member.Source) : _hosts.Remove(member.Source);

    public override void PeerLeft(Member member, TimeSpan now) => _hosts.Remove(member.Source);

    private bool IsFromHost(Source sender, HeartbeatMessage heartbeat) =>
        heartbeat is { ConfirmedDigest: not null, AskedIntervals: not null } && sender.Peer == order.Authority;

    /// <summary>
    /// The change of the digest by the undecided batches. A host that has just received them finds it among its own latest changes, and
    /// does not ask again.
    /// </summary>
    private ulong HashUndecided()
    {
        var hash = 0UL;
        foreach (var feed in order.Pending.Feeds.Where(feed => feed.BatchCount > 0 && !order.IsAuthority(feed.Source.Peer)))
        {
            var first = Math.Min(feed.FirstBatchAfter(order.Decided.LastSequenceOf(feed.Source)), feed.BatchCount - 1);
            hash ^= feeds.DigestHashOf(feed) ^ (first > 0 || feed.CoveredSequence > 0 ? feed.HashBefore(first).Prefix : 0);
        }
        return hash;
    }
}
