using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>Decides which requests of other peers are answered, so that nobody can make this peer flood another one, or itself.</summary>
internal sealed class Requests(ModuleContext context, PeerQuotas quotas, Addresses addresses)
{
    // Answers are kept in memory until they are sent. Once the answers of a turn reach this size, this peer ignores further requests. The
    // asking peers repeat them after a timeout.
    private const int MaxBytesPerTurn = 32 * 1024 * 1024;

    private int _bytes;

    /// <summary>The tokens that peers show with their requests.</summary>
    public Addresses Addresses => addresses;

    /// <summary>The most bytes of content in an answer.</summary>
    public int Budget => Math.Clamp(context.MaxFrameBytes - ModuleContext.FrameOverhead, 0, context.Options.Gossip.MaxReplyBytes);

    public void EndTurn() => _bytes = 0;

    /// <summary>
    /// Whether to answer a request: the answers of this turn are below their limit, the asker has shown by its token that it reads what is
    /// sent to its address, and its quota is not used up. An asker without the token gets a greeting instead. A greeting is hardly longer
    /// than the shortest request, so it is of no use for flooding.
    /// </summary>
    public bool MayAnswer(Source from, ulong? token, TimeSpan now)
    {
        if (_bytes >= MaxBytesPerTurn) return false;
        if (!addresses.IsProof(from, token))
        {
            Greet(from, addresses.TokenFrom(from), asks: true);
            return false;
        }

        if (quotas.MaySend(from, now)) return true;
        context.Refusals.Add(
            from,
            Refusal.OverQuota,
            $"it asks for more than {context.Options.Quotas.SentBytesPerSecond} bytes per second "
            + $"({nameof(Quotas)}.{nameof(Quotas.SentBytesPerSecond)})");
        return false;
    }

    /// <summary>Sends an answer, and counts it for the quota of the peer that has asked and for the limit of this turn.</summary>
    public void Answer(Source from, byte[] frame, TimeSpan now)
    {
        _bytes += frame.Length;
        quotas.Sent(from, frame.Length, now);
        context.Send(from, frame);
    }

    /// <summary>Sends a peer the token that it has to show, unless the answers of this turn have reached their limit.</summary>
    /// <param name="peer">The peer.</param>
    /// <param name="shown">The token to show, which this peer got from <paramref name="peer"/>, if any.</param>
    /// <param name="asks">Whether to ask the other peer to show the token that it gets now.</param>
    public void Greet(Source peer, ulong? shown, bool asks)
    {
        if (_bytes >= MaxBytesPerTurn) return;
        var frame = new GreetingMessage(addresses.TokenFor(peer), shown, asks).ToFrame(context.Store, context.Self);
        _bytes += frame.Length;
        context.Send(peer, frame);
    }
}
