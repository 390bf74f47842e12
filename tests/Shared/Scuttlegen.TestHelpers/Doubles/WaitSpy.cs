namespace Scuttlegen.Tests.Shared;

/// <summary>Calls an action when a store waits for the first attempt. If that lets the attempt go on, no test passes by luck.</summary>
internal sealed class WaitSpy(ITransport inner, Action waiting) : ITransport, IArchiveTransport
{
    public async ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
        new Link(await inner.JoinAsync(store, self, receiver, cancellationToken), waiting);

    public IArchive? OpenArchive(StoreId store) => (inner as IArchiveTransport)?.OpenArchive(store);

    public ValueTask DisposeAsync() => inner.DisposeAsync();

    private sealed class Link(ITransportLink inner, Action waiting) : ITransportLink
    {
        public int MaxFrameBytes => inner.MaxFrameBytes;

        public bool ReachesEveryPeer => inner.ReachesEveryPeer;

        public bool IsConnecting => inner.IsConnecting;

        public Task WaitForFirstAttemptAsync(bool isClosing, CancellationToken cancellationToken = default)
        {
            var wait = inner.WaitForFirstAttemptAsync(isClosing, cancellationToken);
            if (!wait.IsCompleted) waiting();
            return wait;
        }

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            inner.BroadcastAsync(frame, cancellationToken);

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            inner.SendAsync(peer, frame, cancellationToken);

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => inner.FlushAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
