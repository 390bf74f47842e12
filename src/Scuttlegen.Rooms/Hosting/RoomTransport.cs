using System.Runtime.CompilerServices;
using Scuttlegen.Streams;
using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>
/// Connects the store of one room with the devices that may enter it. Each connection has a transport of its own, which this room joins.
/// So a connection never hears of another room.
/// </summary>
internal sealed class RoomTransport : ITransport
{
    private readonly Lock _gate = new();
    private volatile Visitor[] _visitors = [];
    private (StoreId Store, Source Self, ITransportReceiver Receiver)? _joined;
    private bool _isClosed;

    /// <summary>Lets a connection take part in the room, until the result is disposed.</summary>
    /// <param name="connection">The transport of the connection.</param>
    /// <param name="key">The key that the device has proved, if any.</param>
    /// <param name="mayWrite">Whether the room takes updates from it.</param>
    /// <param name="dropped">Called if the room can no longer serve the connection.</param>
    /// <exception cref="ObjectDisposedException">The room is closed.</exception>
    public async Task<Visitor> AddAsync(ITransport connection, PeerId? key, bool mayWrite, Action dropped)
    {
        var (store, self, receiver) = _joined!.Value;
        var visitor = new Visitor(this, receiver, dropped) { Key = key, MayWrite = mayWrite };
        visitor.Link = await connection.JoinAsync(store, self, visitor).ConfigureAwait(false);
        bool isAdded;
        lock (_gate)
        {
            isAdded = !_isClosed && _joined.Value.Self == self;
            if (isAdded) _visitors = [.. _visitors, visitor];
        }

        if (!isAdded) await visitor.Link.DisposeAsync().ConfigureAwait(false);
        ObjectDisposedException.ThrowIf(!isAdded, this);

        // The device may have greeted the store before this room could answer it.
        receiver.OnConnected();
        return visitor;
    }

    /// <summary>Lets all connections in the room begin again.</summary>
    public void DropAll() => Array.ForEach(_visitors, static visitor => visitor.Dropped());

    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        // A store joins again when it takes a new source. Devices learn that source when they connect again.
        lock (_gate) _joined = (store, self, receiver);
        DropAll();
        return new(new Link(this));
    }

    public ValueTask DisposeAsync()
    {
        lock (_gate) _isClosed = true;
        DropAll();
        return default;
    }

    /// <summary>One connection in the room.</summary>
    internal sealed class Visitor(RoomTransport room, ITransportReceiver store, Action dropped) : ITransportReceiver, IAsyncDisposable
    {
        private volatile bool _mayWrite;

        // Read from the frames, because the connection may end on another instance.
        private volatile StrongBox<Source>? _sender;

        public ITransportLink Link { get; set; } = null!;

        public bool MayWrite { get => _mayWrite; set => _mayWrite = value; }

        public PeerId? Key { get; init; }

        public Action Dropped => dropped;

        /// <summary>Whether the device returns what a backup lacks. A reader may hold the only copy.</summary>
        public Func<bool>? IsReturning { get; set; }

        public bool MayGive => MayWrite || IsReturning?.Invoke() == true;

        public void OnFrame(ReadOnlySpan<byte> frame)
        {
            if (FrameHead.SenderOf(frame) is { } sender && sender != _sender?.Value) _sender = new(sender);
            if (MayGive || OneWayFilter.Admits(frame, gives: true)) store.OnFrame(frame);
        }

        public void OnConnected() => store.OnConnected();

        // Other devices may still be there.
        public void OnDisconnected(string reason)
        {
        }

        public void OnFramesLost(string reason) => store.OnFramesLost(reason);

        public ValueTask DisposeAsync()
        {
            if (_sender is { } sender) store.OnNeighbourLost(sender.Value);
            lock (room._gate)
            {
                room._visitors = Array.FindAll(room._visitors, other => other != this);
                if (room._visitors is []) store.OnAlone("No device is in the room.");
            }

            return Link.DisposeAsync();
        }
    }

    private sealed class Link(RoomTransport room) : ITransportLink
    {
        private static readonly int MostFrameBytes = new StreamTransportOptions().MaxFrameBytes;

        public int MaxFrameBytes =>
            room._visitors.Aggregate(MostFrameBytes, static (most, visitor) => Math.Min(most, visitor.Link.MaxFrameBytes));

        public bool ReachesEveryPeer => false;

        public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default) =>
            ForEachAsync(visitor => visitor.Link.BroadcastAsync(frame, cancellationToken));

        // A link drops a frame for a peer that it does not reach. The room takes nothing from a reader, so it does not ask one either.
        public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
        {
            var asks = GossipFrame.UseOf(frame.Span) == GossipFrameUse.Asks;

            // A device could claim the address of another one, to get its rejected updates or their reasons.
            return ForEachAsync(visitor => (asks && !visitor.MayGive) || (visitor.Key is { } key && key != peer.Peer)
                ? default
                : visitor.Link.SendAsync(peer, frame, cancellationToken));
        }

        // One device that does not read must not hold the room up. Each connection writes its own queue before it closes.
        public ValueTask FlushAsync(CancellationToken cancellationToken = default) => default;

        public ValueTask DisposeAsync() => default;

        private async ValueTask ForEachAsync(Func<Visitor, ValueTask> send)
        {
            foreach (var visitor in room._visitors)
            {
                try
                {
                    await send(visitor).ConfigureAwait(false);
                }
                catch (ObjectDisposedException)
                {
                    // The device has just left.
                }
            }
        }
    }
}
