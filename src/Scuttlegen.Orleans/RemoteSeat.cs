using System.Buffers.Binary;
using System.Text;
using Orleans.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>The end of a seat that is with the device's connection. To that connection it looks like the room's store.</summary>
internal sealed class RemoteSeat(Cluster cluster, Relay relay, SiloAddress holder, Action dropped)
    : SeatEnd(Guid.NewGuid(), holder), ISeat, ITransportReceiver
{
    private readonly Lock _gate = new();
    private volatile ITransportLink? _link;
    private bool _isDropped;

    public Genesis Genesis { get; private set; } = null!;

    /// <returns>The seat; <see langword="null"/> if the device may not enter.</returns>
    public async Task<ISeat?> EnterAsync(string room, PeerId? key, SignedInUser user, ITransport connection, CancellationToken stop)
    {
        relay.Add(this);
        try
        {
            var entering = cluster[Other].EnterAsync(cluster.Self, Id, room, key?.ToBytes(), user.Person.ToBytes(), user.ClaimsToBytes());
            if (await entering.WaitAsync(stop).ConfigureAwait(false) is not var (genesis, store, self)) return null;
            Genesis = Genesis.FromBytes(genesis);
            var link = await connection.JoinAsync(new StoreId(store), new Source(self), this, stop).ConfigureAwait(false);
            lock (_gate)
            {
                _link = link;
                if (_isDropped) dropped();
            }

            // The device may have greeted the store before this end could answer it.
            OnConnected();
            return this;
        }
        finally
        {
            if (_link is null) relay.Remove(this);
        }
    }

    // The room's instance asks the application itself, because it knows which answers are out of date there.
    public Task<bool> UpdateAsync(Decision decision, CancellationToken cancellationToken) =>
        cluster[Other].UpdateSeatAsync(Id).WaitAsync(cancellationToken);

    public override void Receive(Parcel parcel)
    {
        if (parcel.Kind != ParcelKind.Frame || _link is not { } link || parcel.Bytes.Length > link.MaxFrameBytes) return;
        try
        {
            // A link of a StreamTransport never waits.
            _ = parcel.Peer is { } to ? link.SendAsync(new Source(to), parcel.Bytes).AsTask() : link.BroadcastAsync(parcel.Bytes).AsTask();
        }
        catch (ObjectDisposedException)
        {
            // The device has just left.
        }
    }

    // A refusal also closes the other end. That must not end the connection.
    public override void Drop()
    {
        lock (_gate)
        {
            _isDropped = true;
            if (_link is not null) dropped();
        }
    }

    public void OnFrame(ReadOnlySpan<byte> frame) => relay.Send(this, ParcelKind.Frame, frame);

    public void OnConnected()
    {
        if (_link is not { } link) return;
        Span<byte> most = stackalloc byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(most, link.MaxFrameBytes);
        relay.Send(this, ParcelKind.Connected, most);
    }

    // The connection's owner disposes the seat.
    public void OnDisconnected(string reason)
    {
    }

    public void OnFramesLost(string reason) => relay.Send(this, ParcelKind.FramesLost, Encoding.UTF8.GetBytes(reason));

    public async ValueTask DisposeAsync()
    {
        relay.Remove(this);
        await _link!.DisposeAsync().ConfigureAwait(false);
    }
}
