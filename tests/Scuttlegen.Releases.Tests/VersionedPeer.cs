using ReleaseProgram;

namespace Scuttlegen.Releases.Tests;

/// <summary>
/// A peer of a release or of this version. All peers in one <see cref="Room"/> hear each other. Each release has its own assemblies, which are
/// loaded beside those of this version; all have the class <see cref="Peer"/>.
/// </summary>
internal sealed class VersionedPeer
{
    private readonly object _peer;

    private VersionedPeer(object peer) => _peer = peer;

    /// <summary>The peer, if it is of this version.</summary>
    public Peer Present => (Peer)_peer;

    public byte[] Self => Get<byte[]>(nameof(Peer.Self));

    public string Text => Get<string>(nameof(Peer.Text));

    public IReadOnlyList<string> Events => Get<IReadOnlyList<string>>(nameof(Peer.Events));

    /// <summary>Opens a peer.</summary>
    /// <param name="room">The room that it enters.</param>
    /// <param name="release">Its release; <see langword="null"/> for this version.</param>
    /// <param name="number">The number of its key.</param>
    /// <param name="log">The path of its log.</param>
    public static async Task<VersionedPeer> OpenAsync(Room room, Release? release, int number, string log)
    {
        var type = release?.Assemblies.TypeOf(typeof(Peer)) ?? typeof(Peer);
        var seat = new Seat();
        Action<byte[]?, byte[]> send = (to, frame) => room.Pass(seat, to, frame);
        var opening = (Task)type.GetMethod(nameof(Peer.OpenAsync))!.Invoke(null, [number, log, send])!;
        await opening;
        seat.Peer = new VersionedPeer(opening.GetType().GetProperty(nameof(Task<>.Result))!.GetValue(opening)!);
        room.Enter(seat);
        return seat.Peer;
    }

    public void Receive(byte[] frame) => Call(nameof(Peer.Receive), frame);

    public Task WriteAsync(string text) => (Task)Call(nameof(Peer.WriteAsync), text)!;

    public Task CloseAsync() => (Task)Call(nameof(Peer.CloseAsync))!;

    private T Get<T>(string property) => (T)_peer.GetType().GetProperty(property)!.GetValue(_peer)!;

    private object? Call(string method, params object[] arguments) => _peer.GetType().GetMethod(method)!.Invoke(_peer, arguments);

    /// <summary>Where a peer sits. It may send before it is completely open.</summary>
    internal sealed class Seat
    {
        public VersionedPeer? Peer { get; set; }
    }

    /// <summary>Passes frames on to the peers in it.</summary>
    internal sealed class Room
    {
        private Seat[] _seats = [];

        public void Enter(Seat seat) => _seats = [.. _seats, seat];

        public void Leave(VersionedPeer peer) => _seats = [.. _seats.Where(seat => seat.Peer != peer)];

        public void Pass(Seat from, byte[]? to, byte[] frame)
        {
            if (!_seats.Contains(from)) return;
            foreach (var seat in _seats)
            {
                if (seat != from && (to is null || seat.Peer!.Self.SequenceEqual(to))) seat.Peer!.Receive(frame);
            }
        }
    }
}
