using Scuttlegen.Hosting;

namespace Scuttlegen.Simulation;

/// <summary>
/// The scenario of one seed for a store with an authority. Devices and servers dispatch while faults happen. Then the faults end, all peers
/// are upgraded and get all keys, and an operator resumes the authority. Every update must then be decided, and all peers must agree.
/// </summary>
internal sealed class AuthorityScenario : IScenario
{
    private static readonly TimeSpan Work = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan LongestToAgree = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(4);

    private readonly World _world;
    private readonly FaultyNetwork _network;
    private readonly Dispatches _dispatches = new();
    private readonly List<SimulatedPeer> _peers = [], _servers = [], _devices = [];
    private readonly List<PeerId> _owners = [];
    private readonly Dictionary<SimulatedPeer, PeerWatch> _watches = [];
    private readonly Allowances _allowed;
    private readonly Verdicts _verdicts;
    private readonly DeskTable _newest;
    private readonly RoomKeys? _keys;
    private readonly bool _isSigned, _withCuts;
    private readonly StoreHosting? _hosting;
    private readonly bool _notesCrashes;
    private readonly bool _missesUpgrade;
    private readonly bool _unloads;
    private long _dispatched;

    /// <param name="seed">Determines everything that happens.</param>
    /// <param name="trace">Receives a line for everything that happens; <see langword="null"/> for no trace.</param>
    /// <param name="unloads">Whether the peers that are no hosts free their old updates.</param>
    public AuthorityScenario(int seed, Action<string>? trace = null, bool unloads = false)
    {
        _unloads = unloads;
        _world = new World(seed, trace);
        (_isSigned, _withCuts) = (_world.Chance(0.6), _world.Chance(0.5));
        _allowed = new Allowances
        {
            DeviceCopies = seed % 4 is 1 or 2,
            AuthorityCopies = seed % 4 >= 2,
            Forgets = _withCuts && seed % 4 < 2 && _world.Chance(0.5),
        };
        _verdicts = new Verdicts(_world, _allowed);
        _newest = new DeskTable(BoardVersion.Newest, _owners) { UsesClock = seed % 8 == 5 };
        _notesCrashes = seed % 3 == 1;

        // By chance alone, hardly any authority would stay on an old version for a month.
        _missesUpgrade = seed % 10 == 8;
        if (_world.Chance(0.25)) _keys = new RoomKeys(_world, _peers);

        // A device takes back wrong stamps only when it hears the authority itself.
        var hasRelay = _world.Chance(0.25) && !_newest.UsesClock;
        _network = new FaultyNetwork(_world)
        {
            Loss = _world.Random.NextDouble() * 0.3,
            Duplication = _world.Random.NextDouble() * 0.1,
            MaxDelayMilliseconds = _world.UpTo(500),
            Topology = hasRelay ? Topology.Star : _world.Chance(0.7) || _newest.UsesClock ? Topology.All : Topology.Line,
        };
        _allowed.Handovers = _isSigned && _withCuts && !_allowed.AuthorityCopies && _world.Chance(0.6);
        _owners.AddRange(Enumerable.Range(0, _allowed.Handovers ? 2 : 1).Select(_ => DrawPeer()));

        // Only the author gets the branches of a forked feed from such a host, so it must reach the host directly.
        var reachHost = _network.Topology == Topology.All || !_allowed.DeviceCopies;
        if (_isSigned && _withCuts && reachHost && seed % 3 != 1)
        {
            _world.See("a host with checkpoints");
            _hosting = new StoreHosting
            {
                SendsOnlyConfirmations = true,
                Checkpoints = new() { LeastTailBytes = 1500, Pause = TimeSpan.FromMilliseconds(300) },
            };
        }

        if (hasRelay) AddRelay();
        var old = _newest.UsesClock ? _newest : DrawOldVersion();
        foreach (var owner in _owners) _servers.Add(AddPeer(NewDisk(owner), _missesUpgrade || _world.Chance(0.5) ? old : _newest));
        for (var i = _world.Random.Next(2, 4); i > 0; i--) _devices.Add(AddPeer(NewDisk(DrawPeer()), _world.Chance(0.5) ? old : _newest));
        _world.Trace($"signed {_isSigned}, cuts {_withCuts}, forgets {_allowed.Forgets}, keys {_keys is not null}, {_network.Topology}");
    }

    public IReadOnlyDictionary<string, int> Seen => _world.Seen;

    public TimeSpan ConvergedAfter { get; private set; }

    private IEnumerable<SimulatedPeer> Applications => _peers.Where(static peer => !peer.Table.IsKeeper);

    public void Run()
    {
        foreach (var peer in _peers) peer.Start();
        ScheduleWork();
        if (_newest.UsesClock) Sometimes(3, () => JumpClock(Pick(_devices), Pick([-2, 365])));
        if (_newest.UsesClock) Sometimes(3, () => Pick(_devices).CorrectClock());
        if (_missesUpgrade) _world.Schedule(Work * 0.75, () => JumpClock(_servers[0], days: 31));
        Sometimes(_world.Random.Next(12), MakeFault);
        Sometimes(_world.Random.Next(_unloads ? 30 : 8), () => _watches[Pick(_peers)].CheckHistory());
        Sometimes(_world.Random.Next(8), () => _peers.ForEach(peer => _watches[peer].Resume()));
        if (_withCuts) Sometimes(_world.Random.Next(1, 6), Cut);
        _keys?.Schedule(Work);

        // Only its author can stamp an update again, so it must not lose the update with its disk.
        if (_allowed.DeviceCopies && !_newest.UsesClock) ScheduleCopies(_devices);
        if (_allowed.AuthorityCopies) ScheduleCopies(_servers);
        else Sometimes(_world.UpTo(1), TryChangedReducers);
        _world.RunUntil(Work);
        MakePeace();
        AwaitAgreement();
        foreach (var watch in _watches.Values) watch.CheckEnd();
        var shown = _watches[_servers[0]].Shown!;
        if (_servers[0].Replica.Order!.Authority is { } authority)
        {
            BrokenRule.Unless(authority == _owners[shown.State.Owner], $"The owner is not the authority.");
            if (authority != _owners[0]) _world.See("a handover");
        }

        CheckRestart(Pick([.. Applications]), shown);
    }

    private SimulatedDisk NewDisk(PeerId peer) => new(new Source(peer, (ulong)_peers.Count));

    private PeerId DrawPeer()
    {
        var identity = new byte[PeerId.Size];
        _world.Random.NextBytes(identity);
        return new PeerId(identity);
    }

    private DeskTable DrawOldVersion()
    {
        switch (_missesUpgrade ? 1 : _world.Random.Next(7))
        {
            case 0:
                _world.See("a log that is switched on");
                return new DeskTable(BoardVersion.Newest, _owners, hasAuthority: false);
            case 1: return new DeskTable(new BoardVersion(Number: 1), _owners);
            case 2: return new DeskTable(new BoardVersion(Without: BoardKind.Noted), _owners);
            default: return _newest;
        }
    }

    /// <summary>Adds the only peer that connects the others.</summary>
    private void AddRelay()
    {
        // The seeds that once failed need this draw to tell the same stories.
        if (!_withCuts && _keys is null && !_allowed.Copies) _ = _world.Chance(0.7);
        AddPeer(NewDisk(DrawPeer()), new DeskKeeperTable());
        _world.See("a keeper as the only relay");
    }

    private SimulatedPeer AddPeer(SimulatedDisk disk, BoardTable table)
    {
        var isServer = _owners.Contains(disk.Self.Peer);
        var options = new StoreOptions
        {
            Genesis = Genesis.Create(_owners[0], nonce: new byte[Genesis.NonceSize]),
            IsAuthority = isServer && table.HasAuthority,
            Hosting = isServer ? _hosting : null,
        };
        var peer = new SimulatedPeer(_world, _network, disk, options, table, _dispatches, $"{(isServer ? "S" : "P")}{_peers.Count}")
        {
            ReachesEveryPeer = _network.Topology == Topology.All,
            HasCopies = _allowed.Copies,
            IsSigned = _isSigned,
            NotesCrashes = _notesCrashes,
            Limits = _unloads && options.Hosting is null ? new UnloadLimits(_world.Random.Next(2, 20), 100 << _world.UpTo(8)) : null,
            MaxDiskMilliseconds = _world.Chance(0.4) ? _world.Random.Next(20, 400) : 5,
            MaxResultMilliseconds = 200,
        };
        if (table.OrdersByClock) peer.CorrectClock();
        _peers.Add(peer);
        _watches.Add(peer, new PeerWatch(_world, peer, _verdicts, _allowed));
        _keys?.Begin(peer);
        var crashes = _world.Chance(isServer ? 0.4 : 0.15) ? 0.15 : 0;
        peer.Storing += _ =>
        {
            if (_world.Now >= Work || !_world.Chance(crashes)) return;
            _world.See("a crash around a write");
            _world.Schedule(_world.Between(0, peer.MaxDiskMilliseconds), () => Restart(peer, within: 300));
        };
        return peer;
    }

    private void Sometimes(int times, Action action)
    {
        for (; times > 0; times--) _world.Schedule(_world.Between(0, (int)Work.TotalMilliseconds), action);
    }

    private void ScheduleWork() => Sometimes(_world.Random.Next(10, 70), () =>
    {
        var peer = Pick([.. Applications]);
        for (var burst = _world.Chance(0.01) ? 70 : _world.UpTo(2); burst > 0; burst--) DispatchSomething(peer);
    });

    private void DispatchSomething(SimulatedPeer peer)
    {
        if (_world.Now > Work) return;
        if (_world.Chance(0.1)) _watches[peer].DispatchLocal();
        else _watches[peer].Dispatch([.. Enumerable.Range(0, _world.Chance(0.15) ? 3 : 1).Select(_ => MakeAction(peer))]);
    }

    private BoardAction MakeAction(SimulatedPeer peer)
    {
        var kind = _world.Random.Next(40) switch
        {
            < 2 when _allowed.Handovers => BoardKind.Transferred,
            < 3 => BoardKind.Failed,
            < 6 => BoardKind.Noted,
            < 10 => BoardKind.Added,
            < 18 => BoardKind.Stocked,
            < 26 => BoardKind.Sold,
            _ => BoardKind.Typed,
        };
        var text = kind == BoardKind.Noted && _world.Chance(0.05) ? new string('n', 9000) : "";
        if (kind == BoardKind.Typed && _watches[peer].Shown is not null)
        {
            // Prefer the letters whose verdicts are open.
            var letters = peer.Replica.State.Desk.Letters.Where(static letter => letter.Value).Select(static letter => letter.Key).ToList();
            var open = letters.FindAll(letter => !peer.Replica.ConfirmedState.Desk.Letters.ContainsKey(letter));
            if (letters.Count > 0) text = Pick(open.Count > 0 ? open : letters);
        }

        return new BoardAction(kind, ++_dispatched, kind == BoardKind.Transferred ? _world.Random.Next(2) : _world.Random.Next(1, 9), text);
    }

    private void MakeFault()
    {
        var (peer, other) = (Pick(_peers), Pick(_peers));
        switch (_world.Random.Next(12))
        {
            case 0 or 1: _network.Cut(peer, other); break;
            case 2: _network.HealAll(); break;
            case 3 or 4: Restart(peer, within: 2000); break;
            case 5 or 6 or 7:
                peer.Unplug();
                _world.Schedule(_world.Between(1, 4000), peer.Plug);
                break;
            case 8: peer.IsDiskFull = true; break;
            case 9 or 10: Upgrade(Pick([peer, .. _servers])); break;
            default: JumpClock(Pick([peer, .. _servers]), Pick([-2, 2, 31, 31])); break;
        }
    }

    private void JumpClock(SimulatedPeer peer, int days)
    {
        _world.See("a clock that jumps");
        _allowed.DayHasPassed = true;
        _allowed.MonthHasPassed |= days > 30;
        _allowed.ClockWentBack |= days < 0;
        peer.JumpClocks(TimeSpan.FromDays(days), TimeSpan.Zero);
    }

    private void Restart(SimulatedPeer peer, int within)
    {
        peer.Crash();
        _world.Schedule(_world.Between(1, within), peer.Start);
    }

    private void Upgrade(SimulatedPeer peer)
    {
        if (peer.Table.IsKeeper || peer.Table == _newest) return;
        Restart(peer, within: 300);
        peer.Table = _newest;
        peer.Options = peer.Options with { IsAuthority = _servers.Contains(peer) };
        if (_servers.Contains(peer)) _world.See("an authority upgraded");
    }

    /// <summary>Starts a server with reducers that change the past. The operator takes them back soon.</summary>
    private void TryChangedReducers()
    {
        var server = Pick(_servers);
        if (server.Table != _newest) return;
        server.Crash();
        server.Table = new DeskTable(BoardVersion.Newest with { HasMistake = true }, _owners) { UsesClock = _newest.UsesClock };
        server.Start();
        if (_watches[server].HasStoredState())
        {
            _world.See("changed reducers");
            _world.Schedule(_world.Between(1, 2000), () => Upgrade(server));
        }
        else
        {
            // No stored state can show the change, so the server would go on with it.
            Upgrade(server);
        }
    }

    private void Cut()
    {
        var options = new CutOptions
        {
            OlderThan = _world.Chance(0.5) ? TimeSpan.Zero : _world.Between(0, 3000),
            Remember = _allowed.Forgets ? _world.Between(0, 2000) : TimeSpan.FromDays(3650),
        };
        var server = Pick(_peers.FindAll(peer => _owners.Contains(peer.Source.Peer)));
        if (server.Table.HasAuthority) server.Cut(options, static (_, _, _) => { });
    }

    private void ScheduleCopies(List<SimulatedPeer> originals)
    {
        // If a snapshot covers another branch of a feed, only the author can write the updates again.
        new Copies(_world, _network, _peers, _dispatches, AddClone, DispatchSomething, _withCuts)
        {
            Originals = originals,
            Using = (peer, copy) =>
            {
                copy.IsKnownCopy |= _world.Chance(0.3);
                var original = _servers.Contains(peer) ? "a server" : "a device";
                _world.See($"{(copy.IsKnownCopy ? "a known" : "an unnoticed")} copy of {original}");
            },
        }.Schedule(Work);

        SimulatedPeer AddClone(SimulatedDisk disk)
        {
            _allowed.HasClones |= originals == _servers;
            return AddPeer(disk, _newest);
        }
    }

    private void MakePeace()
    {
        _world.Trace($"peace");
        _network.HealAll();
        (_network.Loss, _network.Duplication, _network.MaxDelayMilliseconds) = (0, 0, 20);
        _keys?.GiveAll();
        foreach (var peer in _peers)
        {
            (peer.IsDiskFull, peer.MaxDiskMilliseconds, peer.MaxResultMilliseconds, peer.MaxStepMilliseconds) = (false, 5, 50, 5);
            peer.Plug();
            if (_newest.UsesClock) peer.CorrectClock();
            if (_newest.UsesClock && peer == _devices[0]) JumpClock(peer, days: -2);
            Upgrade(peer);
            if (!peer.Options.IsAuthority || _servers.Contains(peer)) continue;

            // The operator lets only one process confirm.
            Restart(peer, within: 1);
            peer.Options = peer.Options with { IsAuthority = false };
        }
    }

    /// <summary>Runs until all peers have agreed for a while, and checks that they are quiet then.</summary>
    private void AwaitAgreement()
    {
        var (second, turns) = (TimeSpan.FromSeconds(1), _watches.Values.Sum(static watch => watch.Turns));
        for (var since = _world.Now; _world.Now - since < Quiet;)
        {
            _world.RunUntil(_world.Now + second);
            var disagreement = FindDisagreement();
            if (disagreement is null) continue;
            (since, turns, ConvergedAfter) = (_world.Now, _watches.Values.Sum(static watch => watch.Turns), _world.Now - Work);
            BrokenRule.Unless(ConvergedAfter < LongestToAgree, $"The peers do not agree: {disagreement}");
            foreach (var server in _servers)
            {
                // An authority that nobody has copied needs no operator, unless it began with a log that it could not read.
                var pause = server.IsUp ? server.Replica.Authority?.Pause.Reported?.Reason : null;
                if (_allowed.AuthorityCopies || pause?.Contains("nothing yet", StringComparison.Ordinal) == true) _watches[server].Resume();

                // The causes of an update may be lost with a disk.
                if (_allowed.Copies && ConvergedAfter.Seconds % 5 == 4) JumpClock(server, days: 2);
            }
        }

        turns = _watches.Values.Sum(static watch => watch.Turns) - turns;
        BrokenRule.Unless(turns < 30 * _peers.Count * _peers.Count * Quiet.TotalSeconds, $"The peers agree, but make {turns} turns.");
    }

    private string? FindDisagreement()
    {
        if (_peers.Find(static peer => !peer.IsUp) is { } down) return $"{down} is down.";
        var (server, shown) = (_servers[0].Replica, _watches[_servers[0]].Shown);
        foreach (var peer in Applications)
        {
            var replica = peer.Replica;
            if (_hosting is null && replica.DigestHash != server.DigestHash) return $"{peer} has other feeds.";
            if (replica.Cut?.Hash != server.Cut?.Hash) return $"{peer} has another cut.";
            if (_watches[peer].Shown != shown) return $"{peer} shows other confirmations.";
            if (!replica.Order!.Pending.IsEmpty) return $"{peer} has pending updates. {server.Authority!.Pause.Reported}";
            if (!replica.IsSettled) return $"{peer} is not settled.";
            if (replica.Authority?.Confirmer.MustHandOver == true) return $"{peer} has not handed over. {replica.Authority.Pause.Reported}";
        }

        // The updates of a copied disk are lost if they arrive after their part of the feed is forgotten.
        if (_allowed.Forgets && _allowed.Copies) return null;
        var undecided = _dispatches.All.FirstOrDefault(update => !update.IsGone && !shown!.ByNumber.ContainsKey(update.Action.Number));
        return undecided is null ? null : $"{undecided.Action.Number} is not decided.";
    }

    private void CheckRestart(SimulatedPeer peer, Link shown)
    {
        peer.Crash();
        peer.Start();
        BrokenRule.Unless(_watches[peer].Shown == shown, $"{peer} shows other confirmations after a restart.");
        _watches[peer].CheckHistory();
    }

    private T Pick<T>(IReadOnlyList<T> items) => items[_world.Random.Next(items.Count)];
}
