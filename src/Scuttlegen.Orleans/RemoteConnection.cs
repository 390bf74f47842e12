using System.Buffers.Binary;
using System.Text;
using Orleans.Runtime;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>The end of a seat that is with the room. To the room it looks like a device's connection.</summary>
internal sealed class RemoteConnection(Relay relay, Guid id, SiloAddress from, string room, SignedInUser user)
    : SeatEnd(id, from), ITransport, ITransportLink
{
    private static readonly int MostFrameBytes = new StreamTransportOptions().MaxFrameBytes;

    private readonly TaskCompletionSource _dropped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile ITransportReceiver? _receiver;
    private volatile int _maxFrameBytes = MostFrameBytes;

    public string Room => room;

    public SignedInUser User => user;

    /// <summary>The seat, once the device has entered.</summary>
    public ISeat? Seat { get; private set; }

    /// <summary>The store that has joined.</summary>
    public (StoreId Store, Source Self) Joined { get; private set; }

    public int MaxFrameBytes => _maxFrameBytes;

    /// <summary>Keeps a seat until this end is dropped.</summary>
    public async Task HoldAsync(ISeat seat)
    {
        await using (seat.ConfigureAwait(false))
        {
            Seat = seat;
            await _dropped.Task.ConfigureAwait(false);
        }
    }

    public override void Receive(Parcel parcel)
    {
        switch (parcel.Kind)
        {
            case ParcelKind.Frame:
                _receiver?.OnFrame(parcel.Bytes);
                break;
            case ParcelKind.Connected:
                _maxFrameBytes = BinaryPrimitives.ReadInt32BigEndian(parcel.Bytes);
                _receiver?.OnConnected();
                break;
            case ParcelKind.FramesLost:
                _receiver?.OnFramesLost(Encoding.UTF8.GetString(parcel.Bytes));
                break;
        }
    }

    public override void Drop() => _dropped.TrySetResult();

    public ValueTask<ITransportLink> JoinAsync(
        StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default)
    {
        (Joined, _receiver) = ((store, self), receiver);
        return new(this);
    }

    public ValueTask BroadcastAsync(ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        relay.Send(this, ParcelKind.Frame, frame.Span);
        return default;
    }

    public ValueTask SendAsync(Source peer, ReadOnlyMemory<byte> frame, CancellationToken cancellationToken = default)
    {
        relay.Send(this, ParcelKind.Frame, frame.Span, peer);
        return default;
    }

    public ValueTask FlushAsync(CancellationToken cancellationToken = default) => default;

    public ValueTask DisposeAsync()
    {
        relay.Remove(this);
        return default;
    }
}
