using System.Globalization;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>
/// The scenario of one seed. Some peers dispatch updates while faults happen. Then the faults end, and all invariants are checked. Finally
/// the peers with an old version are upgraded, and everything is checked again.
/// </summary>
internal sealed class Scenario : IScenario
{
    private static readonly TimeSpan Work = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Peace = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    // How often a peer with admissions may replay after the last fault. Most need fewer than 30 replays; seed 632328051 needs about 65.
    private const int MostReplays = 100;

    // Six peers in a line, with one heartbeat per second each, need some six seconds to agree. The rest is for slow peers: they send and
    // ask for as little as 1 kB at a time. With admissions, each reply also waits until the one before it has been admitted and replayed.
    private static readonly TimeSpan LongestToAgree = TimeSpan.FromSeconds(10);

    // After an admission has refused a batch, the peer does not ask for that feed for one reconcile interval. The last refusal may come a
    // second after the last fault, because admissions take up to a second until then. The next heartbeat starts the pull.
    private static readonly TimeSpan LongestLeftAlone =
        new GossipOptions().ReconcileInterval + TimeSpan.FromSeconds(1) + new GossipOptions().HeartbeatInterval;

    // Peers fetch the snapshot after they have found out which cut is the best.
    private static readonly TimeSpan LongestToBeginWithCut = TimeSpan.FromSeconds(2);

    private readonly World _world;
    private readonly FaultyNetwork _network;
    private readonly Dispatches _dispatches = new();
    private readonly List<SimulatedPeer> _peers = [];
    private readonly BoardTable _newVersion;
    private readonly Faults _faults;
    private readonly Attacker _attacker;
    private readonly Invariants _invariants;
    private readonly bool _hasLargeNotes;
    private readonly bool _hasTinyFrames;
    private readonly bool _withCopies;
    private readonly bool _withCuts;
    private readonly bool _withUnloading;
    private readonly Cuts _cuts;
    private readonly bool _isSigned;
    private readonly bool _hasQuotas;
    private readonly bool _hasHost;
    private readonly bool _comparesAlways;

    // The keys of the room; null if the room is not encrypted.
    private readonly RoomKeys? _keys;

    // Whether peers have admissions. While _isMoody is true, these answer at random.
    private readonly bool _hasAdmissions;
    private bool _isMoody = true;
    private long _dispatched;

    /// <param name="seed">Determines everything that happens.</param>
    /// <param name="trace">Receives a line for everything that happens; <see langword="null"/> for no trace.</param>
    /// <param name="extras">What happens besides the usual faults.</param>
    public Scenario(int seed, Extras extras = Extras.None, Action<string>? trace = null)
    {
        (_withCopies, _withCuts) = (extras.HasFlag(Extras.Copies), extras.HasFlag(Extras.Cuts));
        _withUnloading = extras.HasFlag(Extras.Unloading);
        _world = new World(seed, trace);
        _hasAdmissions = seed % 4 == 3;
        _isSigned = seed % 8 >= 4;
        _comparesAlways = seed % 3 == 1;
        _hasQuotas = seed % 5 == 2;
        if (seed / 8 % 3 == 0) _keys = new RoomKeys(_world, _peers);
        _newVersion = NewTable(BoardVersion.Newest);
        _network = new FaultyNetwork(_world)
        {
            Loss = _world.Random.NextDouble() * 0.4,
            Duplication = _world.Random.NextDouble() * 0.3,
            MaxDelayMilliseconds = _world.UpTo(500),
            Topology = _world.Chance(0.6) ? Topology.All : (Topology)_world.Random.Next(1, 4),
        };
        _hasHost = _network.Topology == Topology.Star && seed % 7 < 4;
        if (_hasHost) _world.See("a host that asks for fewer heartbeats");
        _hasLargeNotes = _world.Chance(0.12);

        // Not in signed scenarios: the signed run that covers a batch may be larger than the batch.
        _hasTinyFrames = !_hasLargeNotes && _world.Chance(0.15) && !_isSigned;
        var oldVersion = _world.Chance(0.5) ? NewTable(DrawOldVersion()) : _newVersion;
        var count = _world.Random.Next(2, 7);
        for (var i = 0; i < count; i++)
        {
            var identity = new byte[PeerId.Size];
            _world.Random.NextBytes(identity);
            AddPeer(new SimulatedDisk(new Source(new PeerId(identity), (ulong)i)), _world.Chance(0.5) ? oldVersion : _newVersion);

            // The seeds of the tests need this draw to tell the same stories.
            if (!_withCopies && _keys is null) _ = _world.Chance(0.15);
        }

        _world.See($"the topology {_network.Topology}");
        if (_world.IsTraced)
            _world.Trace($"{count} peers, {_network.Topology}, loss {_network.Loss:P0}, delays up to {_network.MaxDelayMilliseconds} ms");
        _faults = new Faults(_world, _network, _peers, _newVersion, Work);
        _attacker = new Attacker(_world, _network, _peers);
        _cuts = new Cuts(_world, _dispatches, _peers, mayForget: _isSigned && !_withCopies);
        _invariants = new Invariants(
            _world, _dispatches, _peers, _cuts, _withCopies)
        {
            HasAdmissions = _hasAdmissions,
            HasQuotas = _hasQuotas,
            IsAttacked = _isSigned,
        };
    }

    public IReadOnlyDictionary<string, int> Seen => _world.Seen;

    public TimeSpan ConvergedAfter { get; private set; }

    public void Run()
    {
        foreach (var peer in _peers) peer.Start();
        ScheduleWork();
        _faults.Schedule(_world.Random.Next(0, 16));
        if (_isSigned) _attacker.Schedule(Work);
        _keys?.Schedule(Work);
        if (_withCuts) _cuts.Schedule(Work);
        if (_withCopies)
        {
            var copies = new Copies(
                _world, _network, _peers, _dispatches, disk => AddPeer(disk, _newVersion), DispatchSomething, _withCuts);
            copies.Schedule(Work);
        }

        _world.RunUntil(Work);
        MakePeace();
        var throttled = _hasQuotas ? _peers.Max(TimeThatQuotasDemand) : TimeSpan.Zero;
        _world.RunUntil(Work + throttled + (_withCopies ? 2 * Peace : Peace));
        var replaying = TimeThatAdmissionsWaited();
        if (!HaveEqualCounts()) _world.RunUntil(_world.Now + replaying);
        CheckReplays();
        _invariants.CheckAll(_faults.HasForged);
        var longest = LongestToAgree + throttled + replaying;
        if (_hasAdmissions || _hasQuotas) longest += LongestLeftAlone;
        if (_withCuts) longest += LongestToBeginWithCut;
        if (ConvergedAfter > longest && !_withCopies)
        {
            throw new InvalidOperationException(
                $"The peers agreed {ConvergedAfter} after the last fault, but it should take {longest} at most.");
        }

        CheckSources();
        CheckQuiet();
        _invariants.CheckStateHashes();
        Upgrade();
        if (_withCuts && _withCopies) _cuts.CheckErasure(Peace);
    }

    /// <summary>The results of all peers, to compare two runs.</summary>
    public string Digest() => string.Join('\n', _peers.Select(peer =>
        $"{peer.Replica.GetStatistics()} {peer.Replica.State} "
            + $"{string.Join(' ', peer.Replica.GetHistory().Select(update => update.Stamp))}"));

    private Quotas DrawQuotas() => new()
    {
        UpdatesPerSecond = _world.Random.Next(100, 1000),
        BytesPerSecond = _world.Random.Next(10_000, 100_000),
        ReceivedBytesPerSecond = _world.Random.Next(50_000, 500_000),
        SentBytesPerSecond = _world.Random.Next(50_000, 500_000),
        Burst = TimeSpan.FromSeconds(_world.Random.Next(1, 5)),
    };

    private SimulatedPeer AddPeer(SimulatedDisk disk, BoardTable table)
    {
        // The inbox of a slow peer has room for the largest reply that the peer asks for. With large notes, re-issues, signed runs and
        // snapshots, it also has room for a full batch.
        var isSlow = _world.Chance(0.25);
        var hasLargeFrames = _hasLargeNotes || _withCopies || _withCuts || _isSigned;
        var replyBytes = isSlow || _world.Chance(0.3) ? 1000 * _world.UpTo(isSlow ? 4 : 60) : 64 * 1024;
        var options = new StoreOptions
        {
            Genesis = Genesis.Create(_peers.Count == 0 ? disk.Self.Peer : _peers[0].Disk.Self.Peer, nonce: new byte[Genesis.NonceSize]),
            Quotas = _hasQuotas ? DrawQuotas() : new Quotas(),
            Gossip = new GossipOptions { MaxReplyBytes = replyBytes },
            MaxInboxBytes = isSlow ? replyBytes + (hasLargeFrames ? 40_000 : 4000) : 32 * 1024 * 1024,
        };
        if (_hasHost && _peers.Count == 0) options = options with { Hosting = new() };
        var peer = new SimulatedPeer(_world, _network, disk, options, table, _dispatches, $"P{_peers.Count}")
        {
            ReachesEveryPeer = _network.Topology == Topology.All,
            HasCopies = _withCopies,

            // The second peer never unloads. All others must agree with it.
            Limits = _withUnloading && _peers.Count != 1 ? new UnloadLimits(_world.Random.Next(8, 100), 100 << _world.UpTo(10)) : null,
            IsSigned = _isSigned,
            ComparesAlways = _comparesAlways,
            MaxFrameBytes = _hasTinyFrames
                ? _world.Random.Next(700, 4000)
                : (_world.Chance(0.5) ? _world.Random.Next(36, 50) : 1024) * 1024,
            Pause = isSlow ? _world.Between(1, 3000) : TimeSpan.Zero,
            MaxDiskMilliseconds = _world.Chance(0.4) ? _world.Random.Next(50, 1500) : 5,
        };
        _peers.Add(peer);
        _keys?.Begin(peer);

        // Forks and cuts load updates by design.
        if (peer.Limits is not null && !_withCopies && !_withCuts) MemoryChecks.Watch(peer);
        return peer;
    }

    private void ScheduleWork()
    {
        var work = (int)Work.TotalMilliseconds;
        for (var i = _world.UpTo(_hasLargeNotes ? 100 : 500); i > 0; i--)
        {
            var peer = Pick();
            var burst = _world.Chance(_hasLargeNotes ? 0.2 : 0.07) ? 60 : 1;
            _world.Schedule(_world.Between(0, work), () =>
            {
                for (var n = 0; n < burst; n++) DispatchSomething(peer);
            });
        }

        for (var i = _withUnloading ? _world.UpTo(60) : 0; i > 0; i--) _world.Schedule(_world.Between(0, work), Pick().DispatchLocal);
        for (var i = 0; i < (_withUnloading ? 12 : 3); i++)
        {
            var peer = Pick();
            _world.Schedule(_world.Between(0, work), () => _invariants.CheckNow(peer));
        }
    }

    private void DispatchSomething(SimulatedPeer peer)
    {
        if (_withCopies && _world.Chance(0.3))
        {
            peer.Dispatch(MakeOrTouchCard(peer, ++_dispatched));
            return;
        }

        var count = _world.Chance(0.15) ? _world.Random.Next(2, 5) : 1;
        peer.Dispatch([.. Enumerable.Range(0, count).Select(_ => MakeAction(isSmall: count > 1))]);
    }

    private BoardAction MakeAction(bool isSmall)
    {
        var number = ++_dispatched;
        var kind = _world.Random.Next(20) switch
        {
            _ when number % 97 == 0 => BoardKind.Required,
            < 3 => BoardKind.Added,
            < 5 => BoardKind.Audited,
            < 9 => BoardKind.Counted,
            < 10 => BoardKind.Failed,
            < 12 => BoardKind.Multiplied,
            < 14 => BoardKind.Noted,
            < 16 => BoardKind.Sold,
            < 17 => BoardKind.Split,
            _ => BoardKind.Stocked,
        };
        var amount = kind switch
        {
            BoardKind.Multiplied => _world.Random.Next(-3, 4),
            BoardKind.Sold or BoardKind.Stocked => _world.Random.Next(1, 20),
            _ => _world.Random.Next(-100, 100),
        };
        var text = kind != BoardKind.Noted ? ""
            : _hasLargeNotes && !isSmall && _world.Chance(0.5) ? new string('n', _world.Random.Next(20_000))
            : string.Create(CultureInfo.InvariantCulture, $"note {number}");
        return new BoardAction(kind, number, amount, text);
    }

    /// <summary>Makes a new card, or touches an existing one of any peer, with equal probability.</summary>
    private BoardAction MakeOrTouchCard(SimulatedPeer peer, long number)
    {
        if (!peer.IsUp || peer.Replica.State.Cards is not { IsEmpty: false } cards || _world.Chance(0.5))
            return new BoardAction(BoardKind.Titled, number, 0, "");
        var (id, card) = cards.ElementAt(_world.Random.Next(cards.Count));
        return new BoardAction(BoardKind.Touched, number, (int)card.MadeBy, id.ToString(CultureInfo.InvariantCulture));
    }

    private BoardVersion DrawOldVersion()
    {
        // An old version makes updates of the kind Stocked in place of those that it does not know, so it knows that kind. Where disks are
        // copied, all peers know all kinds.
        var unknown = (BoardKind)_world.Random.Next(9);
        var knowsAll = _withCopies || unknown == BoardKind.Stocked || _world.Chance(0.3);
        return new BoardVersion(
            knowsAll ? null : unknown, HasMistake: _world.Chance(0.3), HasSales: _world.Chance(0.7), Number: (int)unknown % 2 + 1);
    }

    private BoardTable NewTable(BoardVersion version) => new(version, hasLocalActions: _withUnloading)
    {
        Admitting = _hasAdmissions ? (_, history) => !_isMoody || (_world.Chance(0.7) && history.Count % 7 != 3) : null,
    };

    private void MakePeace()
    {
        _isMoody = false;
        if (_world.IsTraced) _world.Trace($"peace");
        _network.HealAll();
        _keys?.GiveAll();
        (_network.Loss, _network.Duplication, _network.MaxDelayMilliseconds) = (0, 0, 20);
        foreach (var peer in _peers)
        {
            peer.IsDiskFull = false;
            peer.MaxDiskMilliseconds = 5;

            // Slow jobs are a fault too. Each reply waits for the admission of the one before it, so with them no fixed time is enough
            // for a peer that gets its updates 1 kB at a time.
            peer.MaxJobMilliseconds = 50;
            peer.MaxResultMilliseconds = 50;
            peer.MaxStepMilliseconds = 5;
            peer.ReplayTime = TimeSpan.Zero;
            peer.Replays = 0;
            if (peer.Pause > TimeSpan.FromMilliseconds(50)) peer.Pause = TimeSpan.FromMilliseconds(50);
            peer.Plug();
            peer.Start();
        }

        Watch();
    }

    /// <summary>
    /// How long the quotas make it take until a peer has the batches that only other disks hold now. A peer that agreed sooner would break
    /// a quota, so no fixed time is right: a feed with large notes needs half a minute at 10 kB a second.
    /// </summary>
    private TimeSpan TimeThatQuotasDemand(SimulatedPeer peer)
    {
        var lacking = _peers.SelectMany(static other => other.Disk.Batches).ExceptBy(peer.Disk.Batches.Select(KeyOf), KeyOf).ToList();
        var quotas = peer.Options.Quotas;
        var link = _peers.Min(static other => Math.Min(
            other.Options.Quotas.SentBytesPerSecond!.Value, other.Options.Quotas.ReceivedBytesPerSecond!.Value));
        var feeds = lacking.GroupBy(static batch => batch.Source).Select(
            feed => Math.Max(feed.Sum(BytesOf) / quotas.BytesPerSecond!.Value, feed.Sum(UpdatesOf) / quotas.UpdatesPerSecond!.Value));
        return TimeSpan.FromSeconds(feeds.Append(lacking.Sum(BytesOf) / link).Max());

        static (Source, ulong) KeyOf(StoredBatch batch) => (batch.Source, batch.ChainBefore);
        static double BytesOf(StoredBatch batch) => batch.Header.Length + batch.Body.Length;
        static double UpdatesOf(StoredBatch batch) => BatchHeader.Read(batch.Header.Span).Count;
    }

    /// <summary>
    /// How long the busiest peer has replayed since the last fault. It asks no admission meanwhile, so each small reply with late updates
    /// costs it a replay. A simulated replay takes about 80 µs for each update.
    /// </summary>
    private TimeSpan TimeThatAdmissionsWaited() => _hasAdmissions ? _peers.Max(static peer => peer.ReplayTime) : TimeSpan.Zero;

    /// <summary>The time of replays extends the deadline, so needless replays would hide themselves without this check.</summary>
    private void CheckReplays()
    {
        var (replays, most) = (_peers.Max(static peer => peer.Replays), _withCopies ? 2 * MostReplays : MostReplays);
        if (_hasAdmissions && replays > most)
            throw new InvalidOperationException($"A peer has replayed {replays} times after the last fault, but {most} should be enough.");
    }

    private bool HaveEqualCounts()
    {
        if (!_peers.TrueForAll(peer => peer.IsUp)) return false;
        var expected = _withCopies ? CountOf(_peers[0]) : _dispatches.Count;
        return _peers.TrueForAll(peer => CountOf(peer) == expected);
    }

    private void Watch()
    {
        if (HaveEqualCounts()) return;
        ConvergedAfter = _world.Now - Work;
        _world.Schedule(TimeSpan.FromMilliseconds(50), Watch);
    }

    private static int CountOf(SimulatedPeer peer) =>
        peer.Replica.UpdateCount - peer.LocalActions.Count + (int)(peer.Replica.Cut?.Record.Updates ?? 0);

    /// <summary>
    /// Checks that clones which reach each other have changed to different sources. Clones that do not reach each other change only when
    /// one of them writes.
    /// </summary>
    private void CheckSources()
    {
        if (_network.Topology == Topology.All && _peers.Select(peer => peer.Source).Distinct().Count() < _peers.Count)
            throw new InvalidOperationException("Two peers share a source.");
    }

    /// <summary>Checks that peers which agree are quiet: they send few pulls, and do not rewind.</summary>
    private void CheckQuiet()
    {
        const int mostPulls = 40;
        var before = _peers.ConvertAll(peer => peer.Replica.GetStatistics());
        _world.RunUntil(_world.Now + Quiet);
        for (var i = 0; i < _peers.Count; i++)
        {
            var after = _peers[i].Replica.GetStatistics();
            if (after.Pulls - before[i].Pulls > mostPulls)
            {
                throw new InvalidOperationException(
                    $"{_peers[i]} pulled {after.Pulls - before[i].Pulls} times in {Quiet} although all peers agree.");
            }

            if (after.Rewinds != before[i].Rewinds) throw new InvalidOperationException($"{_peers[i]} rewinds although all peers agree.");
        }
    }

    private void Upgrade()
    {
        if (_peers.TrueForAll(peer => peer.Table == _newVersion)) return;
        foreach (var peer in _peers.Where(peer => peer.Table != _newVersion))
        {
            peer.Crash();
            peer.Table = _newVersion;
            peer.Start();
        }

        _world.RunUntil(_world.Now + Quiet);
        _invariants.CheckAll(_faults.HasForged);
    }

    private SimulatedPeer Pick() => _peers[_world.Random.Next(_peers.Count)];
}
