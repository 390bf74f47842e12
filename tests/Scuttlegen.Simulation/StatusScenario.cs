using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Simulation;

/// <summary>
/// Peers with obstacles that outlast the faults, such as quotas and wrong dates, so they may never agree. Once the faults have ended and
/// they have met, two that are up to date and run the same build must have the same state.
/// </summary>
internal sealed class StatusScenario : IScenario
{
    private const int WorkMilliseconds = 8000;

    private static readonly TimeSpan Year = TimeSpan.FromDays(365), Meeting = TimeSpan.FromSeconds(20);

    private readonly World _world;
    private readonly FaultyNetwork _network;
    private readonly Dispatches _dispatches = new();
    private readonly List<SimulatedPeer> _peers = [];
    private readonly Dictionary<SimulatedPeer, SyncTracker<Board>> _trackers = [];
    private readonly bool _isEncrypted;
    private int _number;

    public StatusScenario(int seed, Action<string>? trace)
    {
        _world = new World(seed, trace);
        _network = new FaultyNetwork(_world) { Loss = _world.Random.NextDouble() * 0.3, MaxDelayMilliseconds = _world.UpTo(200) };
        _isEncrypted = seed % 3 == 0;
        for (var left = _world.Random.Next(3, 7); left > 0; left--) AddPeer(isSigned: seed % 2 == 0);
    }

    public IReadOnlyDictionary<string, int> Seen => _world.Seen;

    public TimeSpan ConvergedAfter => TimeSpan.Zero;

    public void Run()
    {
        var obstacles = _world.Random.Next(4);
        for (var i = 0; i < obstacles; i++) AddObstacle(Pick());
        foreach (var peer in _peers) peer.Start();
        for (var i = _world.Random.Next(5, 40); i > 0; i--) Sometime(() => Write(Pick()));
        for (var i = _world.Random.Next(5); i > 0; i--) AddFault(Pick());
        _world.RunUntil(TimeSpan.FromMilliseconds(WorkMilliseconds + 1));

        _network.Loss = 0;
        foreach (var peer in _peers)
        {
            peer.Plug();
            peer.Start();
        }

        // Look many times, because the status must not flicker.
        _world.RunUntil(_world.Now + Meeting);
        for (var i = 0; i < 60; i++)
        {
            _world.RunUntil(_world.Now + _world.Between(1, 1000));
            Check(hasObstacles: obstacles > 0);
        }
    }

    private void Check(bool hasObstacles)
    {
        var firstOfBuild = new Dictionary<BoardVersion, SimulatedPeer>();
        foreach (var peer in _peers)
        {
            var (status, problems) = (_trackers[peer].GetStatus(isOpen: true), peer.Replica.AddTo(new StoreHealth()).Problems);
            foreach (var problem in problems) _world.See($"the condition {problem.Condition}");
            if (status.Phase != SyncPhase.UpToDate)
            {
                Assert.True(hasObstacles, $"Nothing hinders {peer}, but it is {status}");
                Assert.True(problems.Length > 0, $"{peer} names no problem, but is {status}");
                continue;
            }

            if (firstOfBuild.TryAdd(peer.Table.Version, peer)) continue;
            var first = firstOfBuild[peer.Table.Version];
            Assert.True(
                peer.Replica.State.ToBytes().AsSpan().SequenceEqual(first.Replica.State.ToBytes()),
                $"{peer} and {first} are up to date, but differ, with {peer.Replica.UpdateCount} and {first.Replica.UpdateCount} updates.");
        }
    }

    private void AddPeer(bool isSigned)
    {
        var identity = new byte[PeerId.Size];
        _world.Random.NextBytes(identity);
        var disk = new SimulatedDisk(new Source(new PeerId(identity), 0));
        var table = new TimedTable(BoardVersion.Newest);
        var peer = new SimulatedPeer(_world, _network, disk, new StoreOptions(), table, _dispatches, $"P{_peers.Count}")
        {
            IsSigned = isSigned,
            HasCopies = true,
            Cipher = _isEncrypted ? new TestCipher(_peers.Count, 1) : null,
        };
        peer.CorrectClock();
        peer.Started += () =>
        {
            _trackers[peer] = new SyncTracker<Board>(peer.Replica, storage: null, reachesOtherDevices: true, NullLogger.Instance);
            peer.Replica.Context.Modules.Add(_trackers[peer].Modules);
        };
        _peers.Add(peer);
    }

    private void AddObstacle(SimulatedPeer peer)
    {
        Action[] obstacles =
        [
            () => peer.Options = peer.Options with { Quotas = new Quotas { MaxSources = _world.Random.Next(1, 4) } },
            () => peer.Options = peer.Options with { Quotas = new Quotas { MaxPayloadBytes = 100 } },
            () => peer.Options = peer.Options with { MaxClockLead = 1UL << 50 },
            () => peer.Table = new TimedTable(new BoardVersion(Without: BoardKind.Noted)),
            () => peer.Cipher = _isEncrypted ? new TestCipher(_peers.IndexOf(peer), 2) : null,
            () => Sometime(() => peer.JumpClocks(_world.Chance(0.5) ? Year : -Year, TimeSpan.Zero)),
            () => Sometime(() =>
            {
                peer.JumpClocks(Year, TimeSpan.Zero);
                Write(peer);
                peer.CorrectClock();
            }),
        ];
        obstacles[_world.Random.Next(obstacles.Length)]();
    }

    private void AddFault(SimulatedPeer peer)
    {
        var crashes = _world.Chance(0.5);
        Sometime(crashes ? peer.Crash : peer.Unplug);
        Sometime(crashes ? peer.Start : peer.Plug);
    }

    private void Write(SimulatedPeer peer) => peer.Dispatch(
        new BoardAction(_world.Chance(0.5) ? BoardKind.Added : BoardKind.Noted, ++_number, 1, new string('x', _world.Random.Next(120))));

    private void Sometime(Action action) => _world.Schedule(_world.Between(0, WorkMilliseconds), action);

    private SimulatedPeer Pick() => _peers[_world.Random.Next(_peers.Count)];

    private sealed class TimedTable(BoardVersion version) : BoardTable(version)
    {
        public override bool OrdersByClock => true;
    }
}
