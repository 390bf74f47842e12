using System.Runtime.InteropServices;

namespace Scuttlegen.Gossip;

/// <summary>
/// Tracks how much each peer may still send and ask for (<see cref="Quotas"/>). Frames are counted for the sender that they name, which may
/// be forged.
/// </summary>
/// <param name="quotas">The quotas.</param>
/// <param name="capacity">How many peers are counted separately. Beyond this, the counts of a random one are forgotten.</param>
/// <param name="random">Chooses the peer whose counts are forgotten.</param>
internal sealed class PeerQuotas(Quotas quotas, int capacity, Random random)
{
    private readonly Dictionary<Source, (TokenBucket Received, TokenBucket Sent)> _rates = [];

    /// <summary>
    /// Accepts a frame if any of the sender's quota is left, even less than the frame needs. An accepted frame is charged to the quota.
    /// </summary>
    public bool TryReceive(Source peer, int bytes, TimeSpan now)
    {
        if (quotas.ReceivedBytesPerSecond is null) return true;
        ref var rate = ref RateOf(peer, now);
        if (rate.Received.WaitTime(now) > TimeSpan.Zero) return false;
        rate.Received.Take(bytes, now);
        return true;
    }

    /// <summary>Whether any of the quota for answers to this peer is left.</summary>
    public bool MaySend(Source peer, TimeSpan now) =>
        quotas.SentBytesPerSecond is null || RateOf(peer, now).Sent.WaitTime(now) == TimeSpan.Zero;

    /// <summary>Counts an answer that was sent to a peer.</summary>
    public void Sent(Source peer, int bytes, TimeSpan now)
    {
        if (quotas.SentBytesPerSecond is not null) RateOf(peer, now).Sent.Take(bytes, now);
    }

    private ref (TokenBucket Received, TokenBucket Sent) RateOf(Source peer, TimeSpan now)
    {
        if (_rates.Count >= capacity && !_rates.ContainsKey(peer)) _rates.Remove(_rates.Keys.ElementAt(random.Next(_rates.Count)));
        ref var rate = ref CollectionsMarshal.GetValueRefOrAddDefault(_rates, peer, out var exists);
        if (exists) return ref rate;
        rate.Received = new TokenBucket(quotas.ReceivedBytesPerSecond, quotas.Burst, now);
        rate.Sent = new TokenBucket(quotas.SentBytesPerSecond, quotas.Burst, now);
        return ref rate;
    }
}
