using System.Collections.Concurrent;
using Orleans.Runtime;

namespace Scuttlegen.Rooms;

/// <summary>
/// Carries parcels between the two ends of seats: a device's connection on one instance, and its room on another. One call to each instance
/// is under way at a time, with all parcels that have gathered meanwhile. So they arrive in order, and at least once.
/// </summary>
internal sealed class Relay(Cluster cluster)
{
    // Beyond the second limit, a seat that adds to the queue is closed. Its device then connects again, and catches up.
    private const int MostBytesInCall = 1 << 20, MostBytesWaiting = 64 << 20, BytesOfParcel = 64;

    private readonly ConcurrentDictionary<Guid, SeatEnd> _ends = [];
    private readonly ConcurrentDictionary<SiloAddress, Outbox> _outboxes = [];

    public int Count => _ends.Count;

    public SeatEnd? Find(Guid seat) => _ends.GetValueOrDefault(seat);

    public void Add(SeatEnd end)
    {
        _ends[end.Id] = end;
        if (cluster.IsGone(end.Other)) end.Drop();
    }

    /// <summary>Forgets an end, and tells the other one.</summary>
    public void Remove(SeatEnd end)
    {
        if (_ends.TryRemove(end.Id, out _)) Post(end.Other, end.Id, ParcelKind.Closed, [], peer: null);
    }

    public void Send(SeatEnd end, ParcelKind kind, ReadOnlySpan<byte> bytes, Source? peer = null)
    {
        if (!Post(end.Other, end.Id, kind, bytes, peer?.ToBytes())) end.Drop();
    }

    public void Deliver(SiloAddress from, Parcel[] parcels)
    {
        foreach (var parcel in parcels)
        {
            // An unknown seat was given up here before the other end had begun.
            if (parcel.Kind == ParcelKind.Closed) Find(parcel.Seat)?.Drop();
            else if (Find(parcel.Seat) is { } end) end.Receive(parcel);
            else Post(from, parcel.Seat, ParcelKind.Closed, [], peer: null);
        }
    }

    /// <summary>Drops the seats and queues of instances that are gone.</summary>
    public void DropGone()
    {
        foreach (var end in _ends.Values.Where(end => cluster.IsGone(end.Other))) end.Drop();
        foreach (var instance in _outboxes.Keys.Where(cluster.IsGone)) _outboxes.TryRemove(instance, out _);
    }

    private bool Post(SiloAddress to, Guid seat, ParcelKind kind, ReadOnlySpan<byte> bytes, byte[]? peer) =>
        _outboxes.GetOrAdd(to, static (to, relay) => new Outbox(relay, to), this).TryAdd(seat, kind, bytes, peer);

    /// <summary>Never fails.</summary>
    private async Task CarryAsync(SiloAddress to, Parcel[] parcels)
    {
        try
        {
            await cluster.TellAsync(to, instance => instance.DeliverAsync(cluster.Self, parcels)).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            cluster.Logger.FramesNotRelayed(failure, to.ToParsableString());
            foreach (var parcel in parcels) Find(parcel.Seat)?.Drop();
        }
    }

    private sealed class Outbox(Relay relay, SiloAddress to)
    {
        private readonly Lock _gate = new();
        private readonly Queue<Parcel> _waiting = [];
        private byte[] _last = [];
        private int _bytes;
        private bool _isRunning;

        public bool TryAdd(Guid seat, ParcelKind kind, ReadOnlySpan<byte> bytes, byte[]? peer)
        {
            lock (_gate)
            {
                if (_bytes > MostBytesWaiting && kind != ParcelKind.Closed) return false;

                // A room sends one frame to all its devices in a row.
                if (!bytes.SequenceEqual(_last)) _last = bytes.ToArray();
                _waiting.Enqueue(new Parcel(seat, kind, _last, peer));
                _bytes += bytes.Length + BytesOfParcel;
                if (_isRunning) return true;
                _isRunning = true;
            }

            _ = Task.Run(RunAsync);
            return true;
        }

        private async Task RunAsync()
        {
            while (Take() is [_, ..] parcels) await relay.CarryAsync(to, parcels).ConfigureAwait(false);
        }

        private Parcel[] Take()
        {
            var parcels = new List<Parcel>();
            lock (_gate)
            {
                for (var rest = _bytes - MostBytesInCall; _bytes > rest && _waiting.TryDequeue(out var parcel);)
                {
                    parcels.Add(parcel);
                    _bytes -= parcel.Bytes.Length + BytesOfParcel;
                }

                _isRunning = parcels.Count > 0;
            }

            return [.. parcels];
        }
    }
}

/// <summary>One end of a seat whose room is on another instance than its connection. Its methods return at once, and never throw.</summary>
/// <param name="id">Identifies the seat at both ends.</param>
/// <param name="other">The instance with the other end.</param>
internal abstract class SeatEnd(Guid id, SiloAddress other)
{
    public Guid Id => id;

    public SiloAddress Other => other;

    public abstract void Receive(Parcel parcel);

    /// <summary>Ends the seat, because the other end is closed, gone or too slow.</summary>
    public abstract void Drop();
}
