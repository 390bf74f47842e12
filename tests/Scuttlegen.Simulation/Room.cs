using System.Diagnostics.CodeAnalysis;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>
/// Many peers in one room. The medium reaches all of them, or each reaches only its neighbours. It counts what they send and receive.
/// Unlike in a <see cref="Scenario"/>, disks and clocks have no faults, so that a thousand peers take little time.
/// </summary>
internal sealed class Room
{
    private readonly World _world;
    private readonly BoardTable _table = new();
    private readonly bool _isSigned;
    private readonly Func<int, IEnumerable<int>>? _dial;
    private readonly List<StoredBatch> _log = [];
    private int _number;

    /// <param name="seed">Determines everything that happens.</param>
    /// <param name="peers">How many peers there are. All connect at the same time.</param>
    /// <param name="isSigned">Whether the peers sign what they send.</param>
    /// <param name="sources">How many other sources have written an update that all peers hold.</param>
    /// <param name="dial">
    /// Gives the numbers of the earlier peers to which a peer connects. They are its neighbours. <see langword="null"/> if the medium
    /// reaches everybody.
    /// </param>
    public Room(int seed, int peers, bool isSigned = false, int sources = 0, Func<int, IEnumerable<int>>? dial = null)
    {
        (_world, _isSigned, _dial) = (new World(seed), isSigned, dial);
        for (var i = 0; i < sources; i++)
        {
            var builder = new BatchBuilder();
            builder.TryAdd(_table.Kinds[0], 1, 0, [0x83, 0x00, 0x00, 0x60]);
            var source = new Source(DrawPeer(), 0);
            _log.Add(builder.Seal(1).ToStored(source, ChainHash.StartOf(SimulatedPeer.Store, source).Prefix));
        }

        for (var i = 0; i < peers; i++) Add();
    }

    public List<Peer> Peers { get; } = [];

    /// <summary>How long a frame travels at least, in milliseconds.</summary>
    public int Delay { get; set; } = 50;

    /// <summary>How much longer a frame may travel, in milliseconds. Frames may overtake one another.</summary>
    public int MoreDelay { get; set; }

    /// <summary>The probability that a frame does not reach a peer.</summary>
    public double Loss { get; set; }

    /// <summary>Whether all peers hold the same updates.</summary>
    public bool Agrees => Peers.TrueForAll(peer => peer.Replica.DigestHash == Peers[0].Replica.DigestHash);

    public Peer Add()
    {
        var peer = new Peer(this, new Source(DrawPeer(), 0));
        foreach (var neighbour in (_dial?.Invoke(Peers.Count) ?? []).Distinct().Select(number => Peers[number]))
        {
            peer.Neighbours.Add(neighbour);
            neighbour.Neighbours.Add(peer);
        }

        Peers.Add(peer);
        return peer;
    }

    public void Run(double seconds) => _world.RunUntil(_world.Now + TimeSpan.FromSeconds(seconds));

    /// <summary>Runs until all peers agree.</summary>
    /// <returns>How long that took, in seconds of virtual time.</returns>
    public double RunUntilAllAgree(double mostSeconds)
    {
        var start = _world.Now;

        // What was written just now is in no digest before the next turn.
        do
        {
            Run(0.05);
            Assert.True((_world.Now - start).TotalSeconds <= mostSeconds, "The peers do not agree in time.");
        }
        while (!Agrees);

        return (_world.Now - start).TotalSeconds;
    }

    /// <summary>Runs for some seconds.</summary>
    /// <returns>What happened, each per second and peer.</returns>
    public Traffic Measure(double seconds)
    {
        var (sent, received, pulls) = Count();
        Run(seconds);
        var (sentLater, receivedLater, pullsLater) = Count();
        var share = seconds * Peers.Count;
        return new Traffic((sentLater - sent) / share, (receivedLater - received) / share, (pullsLater - pulls) / share);
    }

    private PeerId DrawPeer()
    {
        var identity = new byte[PeerId.Size];
        _world.Random.NextBytes(identity);
        return new PeerId(identity);
    }

    private (long Sent, long Received, long Pulls) Count() =>
        (Peers.Sum(peer => peer.BytesSent), Peers.Sum(peer => peer.BytesReceived), Peers.Sum(peer => peer.Replica.GetStatistics().Pulls));

    /// <summary>What one peer sends and receives in a second.</summary>
    /// <param name="BytesSent">The bytes that it sends. A frame to all peers counts once.</param>
    /// <param name="BytesReceived">The bytes that it receives.</param>
    /// <param name="Pulls">How often it asks another peer for missing updates.</param>
    internal sealed record Traffic(double BytesSent, double BytesReceived, double Pulls);

    internal sealed class Peer
    {
        private readonly Room _room;
        private readonly Source _source;
        private readonly List<StoredBatch> _stored;
        private SynchronousDriver<Board> _driver;
        private TimeSpan _wakeAt = TimeSpan.MaxValue;

        public Peer(Room room, Source source)
        {
            (_room, _source, _stored) = (room, source, [.. room._log]);
            Restart();
        }

        public Replica<Board> Replica { get; private set; }

        /// <summary>The peers that it reaches, if it does not reach all.</summary>
        public List<Peer> Neighbours { get; } = [];

        public long BytesSent { get; private set; }

        public long BytesReceived { get; private set; }

        /// <summary>How many frames were addressed to this peer alone.</summary>
        public int FramesAddressed { get; private set; }

        /// <summary>How often another peer seemed to leave.</summary>
        public int Left { get; private set; }

        /// <summary>Whether frames reach it, and its frames reach others.</summary>
        public bool IsConnected { get; private set; }

        public void Write()
        {
            var action = new BoardAction(BoardKind.Added, ++_room._number, 1, "");
            Replica.DispatchUnchecked(_room._table.IndexOf(action.Kind), action, (long)_room._world.Now.TotalMilliseconds);
            Wake(_room._world.Now);
        }

        /// <summary>Stops without a leave message.</summary>
        public void Stop() => IsConnected = false;

        /// <summary>Writes an update and stops before any other peer has heard of it.</summary>
        public void WriteAndStop()
        {
            IsConnected = false;
            Write();
            Turn();
        }

        /// <summary>Opens the store again, and connects.</summary>
        [MemberNotNull(nameof(Replica), nameof(_driver))]
        public void Restart()
        {
            Replica = new Replica<Board>(
                _room._table,
                SimulatedPeer.Store,
                _source,
                new StoreOptions(),
                new Random(_room._world.Random.Next()),
                signer: _room._isSigned ? new TestSigner(_source.Peer) : null)
            {
                ReachesEveryPeer = _room._dial is null,
            };
            foreach (var batch in _stored) Replica.Load(batch);
            Replica.Loaded();
            Replica.Connected(_room._world.Now);
            _driver = new SynchronousDriver<Board>(Replica, () => _stored);
            IsConnected = true;
            Wake(_room._world.Now);
        }

        public void Wake(TimeSpan due)
        {
            var world = _room._world;
            if (due < world.Now) due = world.Now;
            if (due >= _wakeAt) return;
            _wakeAt = due;
            world.Schedule(due - world.Now, () =>
            {
                if (_wakeAt != due) return;
                _wakeAt = TimeSpan.MaxValue;
                Turn();
            });
        }

        private void Turn()
        {
            var now = _room._world.Now;
            var output = _driver.EndTurn(now);
            _stored.AddRange(output.Batches);
            var stored = _driver.Stored();
            Left += output.Events.Count(static happened => happened is PeerLeft);
            foreach (var (to, frame) in stored.Frames) Send(to, frame);
            Wake(_driver.NextDeadline);
        }

        private void Send(Source? addressee, byte[] frame)
        {
            BytesSent += frame.Length;
            if (!IsConnected) return;
            var (world, reached) = (_room._world, _room._dial is null ? _room.Peers : Neighbours);
            if (addressee is null && _room.MoreDelay == 0)
            {
                // One event for all receivers takes much less time than one for each.
                world.Schedule(TimeSpan.FromMilliseconds(_room.Delay), () =>
                {
                    foreach (var to in reached) Deliver(to);
                });
                return;
            }

            foreach (var to in reached.Where(to => addressee is null || to.Replica.Self == addressee))
                world.Schedule(world.Between(_room.Delay, _room.Delay + _room.MoreDelay), () => Deliver(to));

            void Deliver(Peer to)
            {
                if (addressee is not null) to.FramesAddressed++;
                if (to == this || !to.IsConnected || (_room.Loss > 0 && world.Chance(_room.Loss))) return;
                to.BytesReceived += frame.Length;
                to._driver.Receive(frame, world.Now);
                to.Wake(world.Now);
            }
        }
    }
}
