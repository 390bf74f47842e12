using Scuttlegen.Nats;
using Scuttlegen.Wire;

namespace Scuttlegen.Tool.Peers;

/// <summary>Lets one store hear one peer on NATS, and send only requests to it. The other peers get nothing.</summary>
internal sealed class OnePeerTransport(NatsPeer peer) : ITransport, ITransportLink, ITransportReceiver
{
    // A pull lists the updates that its sender holds, and a peer then regards its own as safe. But the tool deletes its copy. Peers do not
    // count other incarnations of their own id as holders, so the tool asks as one of these.
    private readonly Source _self = Source.NewIncarnation(peer.Source.Peer);
    private readonly NatsTransport _nats = new(peer.Options);
    private ITransportLink? _link;
    private ITransportReceiver? _receiver;
    private StoreId _store;

    /// <summary>Whether the peer may also pull from the store. Only an import sets this.</summary>
    public bool Offers { get; set; }

    public bool WasPulled { get; private set; }

    public int Replies { get; private set; }

    public int SnapshotParts { get; private set; }

    /// <summary>How often the store has caught up since the peer's first reply.</summary>
    public int Rounds { get; private set; }

    /// <summary>Why the server does not carry the frames, if that is so.</summary>
    public string? Problem { get; private set; }

    public int MaxFrameBytes => _link!.MaxFrameBytes;

    public async ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        (_store, _receiver) = (store, receiver);
        _link = await FragmentingLink.JoinAsync(_nats, store, _self, this, cancellationToken).ConfigureAwait(false);
        return this;
    }

    public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        var head = FrameHead.TryRead(frame.Span)!.Value;
        var isOffer = Offers && head.Type is MessageType.Heartbeat or MessageType.Differences or MessageType.Reply
            or MessageType.Fragment or MessageType.Leave;
        WasPulled |= isOffer && head.Type is MessageType.Reply or MessageType.Fragment;
        return isOffer || head.Type == MessageType.Greeting || GossipFrame.UseOf(frame.Span) == GossipFrameUse.Asks
            ? _link!.SendAsync(peer.Source, head.ChangeSender(frame.Span, _self), cancellationToken)
            : default;
    }

    public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
        BroadcastAsync(frame, cancellationToken);

    public void OnReconciled(Source peer) => Rounds += Replies > 0 ? 1 : 0;

    public ValueTask FlushAsync(CancellationToken cancellationToken = default) => Offers ? _link!.FlushAsync(cancellationToken) : default;

    public void OnFrame(ReadOnlySpan<byte> frame)
    {
        if (FrameHead.TryRead(frame) is not { } head || head.Sender != peer.Source) return;
        if (head.Type == MessageType.Reply) Replies++;
        if (head.Type == MessageType.Chunks) SnapshotParts++;
        _receiver!.OnFrame(frame);
    }

    public void OnConnected()
    {
        Problem = null;
        _receiver!.OnConnected();

        // A store asks only peers that it has heard, and the next heartbeat may be a minute away.
        if (Replies == 0) _receiver.OnFrame(peer.Heartbeat.ToFrame(_store, peer.Source));
    }

    public void OnDisconnected(string reason) => _receiver!.OnDisconnected(Problem = reason);

    public void OnDirectFramesRefused(string? reason) => Problem = reason;

    public void OnFramesLost(string reason) => _receiver!.OnFramesLost(reason);

    public async ValueTask DisposeAsync()
    {
        if (_link is not null) await _link.DisposeAsync().ConfigureAwait(false);
        await _nats.DisposeAsync().ConfigureAwait(false);
    }
}
