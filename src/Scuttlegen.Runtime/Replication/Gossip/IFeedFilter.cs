using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Keeps some feeds from other peers. Digests then differ for good, so the filter also says how to compare them.</summary>
internal interface IFeedFilter
{
    /// <summary>Whether a feed goes only to peers with the key of its author.</summary>
    bool IsPrivate(Source feed);

    /// <summary>The digest that the sender of a heartbeat would have if it agreed with this peer on the feeds that are kept back.</summary>
    ulong DigestOf(Source sender, HeartbeatMessage heartbeat);

    /// <summary>Whether the host has to hear from this peer, even if their digests are equal.</summary>
    bool AwaitsHost { get; }
}
