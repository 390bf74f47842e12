namespace Scuttlegen.Tests;

/// <summary>While it is muted, its peer sends heartbeats and new updates, but neither asks nor answers.</summary>
internal sealed class MutedTransport(ITransport inner) : ITransport
{
    private volatile bool _isMuted = true;

    /// <summary>Called before each broadcast. All later frames of the peer wait for it, too.</summary>
    public Func<CancellationToken, Task>? Broadcasting { get; init; }

    public void Unmute() => _isMuted = false;

    public async ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
        new Link(this, await inner.JoinAsync(store, self, receiver, cancellationToken));

    public ValueTask DisposeAsync() => default;

    private sealed class Link(MutedTransport transport, ITransportLink inner) : ITransportLink
    {
        public int MaxFrameBytes => inner.MaxFrameBytes;

        public bool ReachesEveryPeer => inner.ReachesEveryPeer;

        public async ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            if (transport.Broadcasting is { } broadcasting) await broadcasting(cancellationToken);
            await inner.BroadcastAsync(frame, cancellationToken);
        }

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            transport._isMuted ? default : inner.SendAsync(peer, frame, cancellationToken);

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => inner.FlushAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
