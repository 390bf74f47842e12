using Scuttlegen.Sync;
using Scuttlegen.Tests.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests.Presence;

/// <summary>Signing peers in virtual time. A peer takes a turn only at its deadline, or after a frame. A frame takes 1 ms.</summary>
/// <param name="seed">Decides which frames are lost.</param>
/// <param name="areNeighbours">Which peers are connected, by their numbers. Without it, a broker connects all.</param>
internal sealed class PresenceNetwork(int seed = 1, Func<int, int, bool>? areNeighbours = null)
{
    private readonly Random _random = new(seed);
    private readonly SortedDictionary<int, Peer> _peers = [];
    private List<(int From, Source? To, byte[] Frame)> _inFlight = [];

    public TimeSpan Now { get; private set; }

    /// <summary>The share of frames that are lost.</summary>
    public double Loss { get; set; }

    /// <summary>Each record that was sent, with the number of its sender.</summary>
    public List<(int From, PresenceRecord Record)> Sent { get; } = [];

    public Peer this[int number] => _peers[number];

    /// <summary>Starts a peer. A running one with the same number crashes.</summary>
    public Peer Start(int number, ulong epoch = 1, TestCipher? cipher = null) =>
        _peers[number] = new Peer(this, number, epoch, cipher, reachesEveryPeer: areNeighbours is null);

    public void Crash(int number) => _peers.Remove(number);

    public void Run(int milliseconds)
    {
        for (var i = 0; i < milliseconds; i++, Now += TimeSpan.FromMilliseconds(1))
        {
            (var arriving, _inFlight) = (_inFlight, []);
            foreach (var (number, peer) in _peers)
            {
                var frames = arriving.FindAll(sent =>
                    sent.From != number && (areNeighbours?.Invoke(sent.From, number) ?? true) && (sent.To ?? peer.Source) == peer.Source
                    && _random.NextDouble() >= Loss);
                peer.Turn(frames.ConvertAll(static sent => sent.Frame));
            }
        }
    }

    private void Send(int from, Source? to, byte[] frame)
    {
        _inFlight.Add((from, to, frame));
        var reader = new CborReader(frame);
        reader.ReadArrayHeader();
        reader.SkipValues(3);
        if (reader.ReadUInt32() == MessageType.Presence) Sent.AddRange(PresenceMessage.Read(ref reader).Select(record => (from, record)));
    }

    internal sealed class Peer
    {
        private readonly PresenceNetwork _network;
        private readonly int _number;
        private readonly SynchronousDriver<Ledger> _driver;

        public Peer(PresenceNetwork network, int number, ulong epoch, TestCipher? cipher, bool reachesEveryPeer)
        {
            (_network, _number, Source) = (network, number, Lab.SourceOf((byte)number));
            Signer = new TestSigner(Source.Peer);
            Replica = new Replica<Ledger>(
                new LedgerTable(), Lab.Store, Source, new(), new(number), signer: Signer, cipher: cipher, wallClock: () => (long)epoch)
            {
                ReachesEveryPeer = reachesEveryPeer,
            };
            Replica.Loaded();
            Presence = Replica.With(PresenceModule.Create(Replica));
            _driver = new SynchronousDriver<Ledger>(Replica, static () => []);
            _driver.Take(new TurnInput(Connection: new TransportConnected()), network.Now);
        }

        public Source Source { get; }

        public TestSigner Signer { get; }

        public Replica<Ledger> Replica { get; }

        public PresenceModule Presence { get; }

        /// <summary>The places of the other peers' pointers.</summary>
        public string Sees => string.Join(' ', Presence.GetValues().Where(shown => shown.Source != Source).Select(static shown =>
            shown.Value.TryDecode<Pointer>(out var pointer, out var failure) ? pointer.Place : throw failure!));

        public int Join(string place) => Presence.Join(PresenceValue.Encode(new Pointer(place)));

        public void Set(string place, int slot = 0) => Presence.Set(slot, PresenceValue.Encode(new Pointer(place)));

        /// <summary>Receives records as if the peer with the number 200 had sent them.</summary>
        public void Receive(params IEnumerable<PresenceRecord> records) =>
            Turn([.. PresenceMessage.ToFrames(Lab.Store, Lab.SourceOf(200), records, int.MaxValue)]);

        public void Lose(Source neighbour) => Turn([new Suspicion(neighbour).ToFrame(Lab.Store, neighbour)]);

        public void Turn(List<byte[]> frames)
        {
            if (frames.Count == 0 && _driver.NextDeadline > _network.Now) return;
            _driver.Take(new TurnInput(frames), _network.Now);
            _driver.EndTurn(_network.Now);
            foreach (var (to, frame) in _driver.Stored().Frames) _network.Send(_number, to, frame);
        }
    }
}
