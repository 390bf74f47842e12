using Scuttlegen.Runtime;

namespace Scuttlegen.Testing;

/// <summary>
/// A simulated network while it runs. Everything happens in one thread, in an order that depends only on the calls and the seed.
/// </summary>
internal sealed class NetworkRun
{
    // Peers that have been restored from backups need some time to find out which of their updates are missing.
    private static readonly TimeSpan LongestToAgree = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan LongestToMerge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly World _world;
    private readonly FaultyNetwork<SimulatedPeer> _network;
    private readonly List<SimulatedPeer> _peers = [];
    private readonly OldBatches _oldBatches = new();
    private readonly HashSet<int> _startedBySettle = [];

    // All peers may write. Otherwise the actions of most peers would change nothing in a state with an AccessControl.
    private readonly StoreOptions _options = new()
    {
        Genesis = Genesis.Create(IdOf(0), defaultRole: AccessRole.Writer, nonce: new byte[Genesis.NonceSize]),

        // A version without OrdersByClock needs this lead to accept the updates of a version with it.
        MaxClockLead = 100_000UL << 30,
    };

    private bool _isReconnectedBySettle;

    /// <param name="newest">The version to which peers are upgraded.</param>
    /// <param name="links">The faults of the connections.</param>
    public NetworkRun(ApplicationVersion newest, LinkFaults links)
    {
        Newest = newest;
        _world = new World(links.Seed);
        _network = new FaultyNetwork<SimulatedPeer>(_world)
        {
            Loss = links.Loss,
            Duplication = links.Duplication,
            MaxDelayMilliseconds = (int)links.MaxDelay.TotalMilliseconds,
        };
    }

    public ApplicationVersion Newest { get; }

    /// <inheritdoc cref="SimulationOptions.AllowsExceptions"/>
    public bool AllowsExceptions { get; set; }

    public IReadOnlyList<SimulatedPeer> Peers => _peers;

    /// <summary>The virtual time.</summary>
    public TimeSpan Now => _world.Now;

    /// <summary>How often each kind of event has happened.</summary>
    public IReadOnlyDictionary<string, int> Seen => _world.Seen;

    /// <summary>How many actions are in no history because their authors' stores refused them, by cause.</summary>
    public Dictionary<string, long> Refusals { get; } = [];

    /// <summary>Counts an event.</summary>
    public void See(string what) => _world.See(what);

    /// <summary>Counts an action that was not logged.</summary>
    /// <exception cref="SimulationException">The application's code has thrown, although it must not.</exception>
    public void See(int peer, ActionRefusedException refused)
    {
        See("an action refused before it was logged");
        if (refused.InnerException is not null && MustNotThrow(_peers[peer])) throw LostAction(refused.Message);
        Refusals[refused.Cause.Message] = Refusals.GetValueOrDefault(refused.Cause.Message) + 1;
    }

    /// <exception cref="ArgumentException">The version belongs to another store.</exception>
    public int AddPeer(ApplicationVersion version)
    {
        if (version.StoreName != Newest.StoreName)
        {
            throw new ArgumentException(
                $"The old store has the name '{version.StoreName}', and the new one '{Newest.StoreName}'. They would not exchange updates. "
                    + $"Give the old one the other name: [GossipStore(…, Name = \"{Newest.StoreName}\")].");
        }

        var number = _peers.Count;
        var peer = new SimulatedPeer(_world, _network, _options, _oldBatches, version, number, IdOf(number));
        _peers.Add(peer);
        _network.Add(peer);
        return number;
    }

    public Stamp Dispatch(int peer, object action)
    {
        var stamp = _peers[peer].Dispatch(action);
        See("an action dispatched");
        return stamp;
    }

    public void Run(TimeSpan time) => _world.RunUntil(_world.Now + time);

    /// <summary>Cuts all connections of a peer.</summary>
    public void Disconnect(int peer)
    {
        See("a peer disconnected");
        for (var other = 0; other < _peers.Count; other++) Disconnect(peer, other);
    }

    public void Connect(int peer)
    {
        for (var other = 0; other < _peers.Count; other++) Connect(peer, other);
    }

    public void Disconnect(int peer, int other)
    {
        _isReconnectedBySettle = false;
        _network.Cut(_peers[peer], _peers[other]);
        _network.Cut(_peers[other], _peers[peer]);
    }

    public void Connect(int peer, int other)
    {
        if (_isReconnectedBySettle) RefuseEndedFault("reconnected all peers", "offline");
        _network.Heal(_peers[peer], _peers[other]);
        _network.Heal(_peers[other], _peers[peer]);
    }

    public void Crash(int peer)
    {
        See("a crash");
        _startedBySettle.Remove(peer);
        _peers[peer].Crash();
    }

    public void Start(int peer)
    {
        if (_startedBySettle.Contains(peer)) RefuseEndedFault($"started peer {peer}", "down");
        _peers[peer].Start();
    }

    public void Restore(int peer)
    {
        See("a disk restored from a backup");
        _peers[peer].Restore();
    }

    public void JumpClock(int peer, TimeSpan by)
    {
        See("a clock that jumps");
        _peers[peer].JumpClock(by);
    }

    public void SlowDisk(int peer, TimeSpan write)
    {
        See("a slow disk");
        _peers[peer].DiskMilliseconds = (int)write.TotalMilliseconds;
    }

    /// <summary>Lets a peer cut its log. Time passes until it has merged all that it has received.</summary>
    /// <exception cref="CutRefusedException">The log cannot be cut.</exception>
    public void Cut(int peer, TimeSpan olderThan)
    {
        var options = new CutOptions { OlderThan = olderThan };
        for (var end = _world.Now + LongestToMerge; !_peers[peer].TryCut(options); Run(Poll))
        {
            if (_world.Now < end) continue;
            throw new CutRefusedException(
                $"The log was not cut: after {LongestToMerge.TotalSeconds:0} s, the peer has still to find out which updates it lacks. "
                    + "Connect it to other peers first.");
        }

        See("a cut");
        Run(Poll);
    }

    public void Upgrade(int peer)
    {
        See("an upgrade");
        if (_peers[peer].Upgrade(Newest) is { } fault)
            throw new SimulationException(SimulationFault.Upgrade, $"An upgrade {fault}");
    }

    /// <summary>Ends all faults, lets the peers exchange what they lack, and compares their states.</summary>
    public void Settle()
    {
        _isReconnectedBySettle |= _network.HasCutConnections;
        _network.HealAll();
        (_network.Loss, _network.Duplication, _network.MaxDelayMilliseconds) = (0, 0, 1);
        foreach (var peer in _peers)
        {
            if (!peer.IsUp) _startedBySettle.Add(peer.Number);
            peer.DiskMilliseconds = 1;
            peer.Start();
        }

        Agree();

        // Resume a restored authority only now, when it has collected the confirmations that it had lost.
        foreach (var peer in _peers) peer.Resume();
        if (!HaveAgreed()) Agree();
        Compare();
        ThrowIfReducerThrew();
    }

    // A test that ends a fault after Settle has assumed that the fault lasted, so it has not tested what its author meant.
    private static void RefuseEndedFault(string ending, string condition) =>
        throw new InvalidOperationException(
            $"Settle() has {ending} already, because it ends all faults. "
                + $"To let time pass while a peer stays {condition}, call Run(TimeSpan.FromMinutes(1)) instead.");

    // The reducers of an old version cannot be changed any more.
    private bool MustNotThrow(SimulatedPeer peer) => !AllowsExceptions && peer.Version == Newest;

    private void ThrowIfReducerThrew()
    {
        if (_peers.Find(MustNotThrow) is not { } peer) return;
        var thrown = peer.Process!.Unapplied().FirstOrDefault(static updates => updates.Cause.Reason == UnappliedReason.Exception);
        if (thrown is not null) throw LostAction(thrown.Cause.Message);
    }

    private static SimulationException LostAction(string cause) => new(
        SimulationFault.Exception,
        $"{cause}\nHandle this case, or refuse the action with a [Guard]. If your application never dispatches it, pass 'actions'. "
            + "If the exception is intended, set AllowsExceptions in the SimulationOptions, or on a SimulatedNetwork.");

    private void Agree()
    {
        var end = _world.Now + LongestToAgree;
        do
        {
            if (_world.Now >= end)
            {
                throw new SimulationException(
                    SimulationFault.Disagreement,
                    $"The peers still lack updates of one another {LongestToAgree.TotalMinutes:0} minutes after the last fault.");
            }

            Run(Poll);
        }
        while (!HaveAgreed());
    }

    public static PeerId IdOf(int peer)
    {
        var bytes = new byte[PeerId.Size];
        bytes[0] = (byte)(peer + 1);
        return new PeerId(bytes);
    }

    // An old version may be unable to read the snapshot of a new one. So only peers of the same version need to have the same cut.
    private bool HaveAgreed() =>
        _peers.TrueForAll(peer => peer.IsIdle && peer.Process!.DigestHash == _peers[0].Process!.DigestHash)
        && _peers.GroupBy(static peer => peer.Version).All(
            static version => version.Select(static peer => peer.Process!.CutHash).Distinct().Count() == 1);

    private void Compare()
    {
        foreach (var version in _peers.GroupBy(static peer => peer.Version))
        {
            var first = version.First();
            foreach (var other in version.Skip(1))
                ThrowIfDifferent(first.Process!.FindDivergence(other.Process!), $"{first} and {other} hold the same updates");
            ThrowIfDifferent(first.Process!.FindDivergence(first.OpenCopy()), $"{first} has read its updates again from its disk");
        }

        static void ThrowIfDifferent(string? difference, string premise)
        {
            if (difference is not null)
                throw new SimulationException(SimulationFault.Divergence, $"{premise}, but the states differ. {difference}");
        }
    }
}
