using System.Collections.Immutable;

namespace Scuttlegen;

/// <summary>
/// A network inside one process, for tests, samples and a first try. A frame reaches its connected receivers during the call that sends it.
/// </summary>
public sealed class InMemoryNetwork
{
    private ImmutableArray<InMemoryTransport.Link> _links = [];

    /// <summary>The largest frame that the network carries, in bytes.</summary>
    public const int MaxFrameBytes = 1024 * 1024;

    /// <summary>Creates a new connection to the network. Each connection can be cut and restored on its own.</summary>
    public InMemoryTransport Connect() => new(this);

    internal ImmutableArray<InMemoryTransport.Link> Links => _links;

    internal void Add(InMemoryTransport.Link link) => ImmutableInterlocked.Update(ref _links, static (all, added) => all.Add(added), link);

    internal void Remove(InMemoryTransport.Link link) =>
        ImmutableInterlocked.Update(ref _links, static (all, removed) => all.Remove(removed), link);
}

/// <summary>One connection to an <see cref="InMemoryNetwork"/>.</summary>
public sealed class InMemoryTransport : ITransport
{
    private readonly InMemoryNetwork _network;
    private ImmutableArray<Link> _links = [];
    private volatile bool _isConnected = true;
    private volatile bool _isDisposed;

    internal InMemoryTransport(InMemoryNetwork network) => _network = network;

    /// <summary>Whether frames can pass through the connection.</summary>
    public bool IsConnected => _isConnected;

    bool ITransport.IsInProcess => true;

    /// <summary>Cuts the connection. Frames in either direction are lost until <see cref="Reconnect"/> is called.</summary>
    public void Disconnect()
    {
        if (!_isConnected) return;
        _isConnected = false;
        foreach (var link in _links) link.TellDisconnected();
    }

    /// <summary>Restores the connection after <see cref="Disconnect"/>.</summary>
    public void Reconnect()
    {
        if (_isConnected) return;
        _isConnected = true;
        foreach (var link in _links) link.TellConnected();
    }

    /// <inheritdoc/>
    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(receiver);
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var link = new Link(this, store, self, receiver);
        ImmutableInterlocked.Update(ref _links, static (all, added) => all.Add(added), link);
        _network.Add(link);
        if (_isConnected) link.TellConnected();
        else link.TellDisconnected();
        return ValueTask.FromResult<ITransportLink>(link);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        _isDisposed = true;
        foreach (var link in _links) link.Close();
        return ValueTask.CompletedTask;
    }

    private void Leave(Link link)
    {
        _network.Remove(link);
        ImmutableInterlocked.Update(ref _links, static (all, removed) => all.Remove(removed), link);
    }

    internal sealed class Link(InMemoryTransport transport, StoreId store, Source self, ITransportReceiver receiver) : ITransportLink
    {
        // Held during each call to the receiver. So Close waits until a running call has ended, and no call begins after Close.
        private readonly Lock _calls = new();
        private volatile bool _isDisposed;

        public int MaxFrameBytes => InMemoryNetwork.MaxFrameBytes;

        public bool ReachesEveryPeer => true;

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) => Deliver(null, frame);

        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            Deliver(peer, frame);

        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => transport._isConnected
            ? ValueTask.CompletedTask
            : ValueTask.FromException(new TransportUnavailableException("The in-memory connection is cut: call Reconnect."));

        public ValueTask DisposeAsync()
        {
            Close();
            return ValueTask.CompletedTask;
        }

        public void Close()
        {
            lock (_calls) _isDisposed = true;
            transport.Leave(this);
        }

        public void TellConnected()
        {
            lock (_calls)
            {
                if (!_isDisposed) receiver.OnConnected();
            }
        }

        public void TellDisconnected()
        {
            lock (_calls)
            {
                if (!_isDisposed) receiver.OnDisconnected("The in-memory connection is cut: call Reconnect.");
            }
        }

        /// <summary>Delivers a frame to one peer, or to all others if <paramref name="peer"/> is <see langword="null"/>.</summary>
        private ValueTask Deliver(Source? peer, ReadOnlyMemory<byte> frame)
        {
            if (frame.Length > MaxFrameBytes)
            {
                throw new ArgumentException(
                    $"A frame of {frame.Length} bytes exceeds the in-memory network's limit of {MaxFrameBytes} bytes.", nameof(frame));
            }

            if (_isDisposed || !transport._isConnected) return ValueTask.CompletedTask;
            foreach (var link in transport._network.Links)
            {
                // This thread may have been held up. An addressee that has connected after the sender was cut off must not get the frame.
                if (link != this && link.IsAddressee(store, peer) && transport._isConnected) link.Take(frame.Span);
            }

            return ValueTask.CompletedTask;
        }

        private void Take(ReadOnlySpan<byte> frame)
        {
            lock (_calls)
            {
                if (!_isDisposed) receiver.OnFrame(frame);
            }
        }

        private bool IsAddressee(StoreId frameStore, Source? peer) =>
            transport._isConnected && frameStore == store && (peer is not { } addressee || addressee == self);
    }
}
