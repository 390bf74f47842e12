using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Runtime;
using Scuttlegen.Tests;

namespace Scuttlegen.Simulation;

/// <summary>
/// A simulated process with the replica, the inbox and the sequence of turns of a real store. Its clocks may jump.
/// Its disk is slow, may be full, and may lose the end of a write. The process may be slow, sleep or crash.
/// </summary>
internal sealed partial class SimulatedPeer : INetworkPeer
{
    private const long Epoch = 1_700_000_000_000;

    private readonly World _world;
    private readonly FaultyNetwork _network;
    private readonly Dispatches _dispatches;
    private readonly List<Dispatched> _unacknowledged = [];
    private readonly List<UpdatesReissued> _unstoredReissues = [];
    private readonly List<JobResult> _results = [];
    private readonly List<(CutAttempt Attempt, Action<CutChain> Made)> _cuts = [];
    private Replica<Board>? _replica;
    private TurnSequence<Board>? _turns;
    private CutChain? _lastMade;
    private Inbox _inbox;

    // Grows when the process stops. Events that were scheduled before a stop check it, and then do nothing.
    private int _life;
    private StoredBatch[] _storing = [];
    private StoredCut? _storingCut;
    private bool _isStoring;
    private bool _isReplaying;
    private int _runningJobs;
    private bool _isPlugged = true;
    private bool _hasInput;
    private TimeSpan _wakeAt = TimeSpan.MaxValue;
    private TimeSpan _sleepsUntil;

    // Most peers save their states and open from them.
    private readonly SimulatedStates? _states;

    // How far its clocks are ahead of the world's time.
    private TimeSpan _monotonicLead;
    private TimeSpan _wallClockLead;

    public SimulatedPeer(
        World world,
        FaultyNetwork network,
        SimulatedDisk disk,
        StoreOptions options,
        BoardTable table,
        Dispatches dispatches,
        string name)
    {
        (_world, _network, Options, _dispatches, Disk, Table, Name) = (world, network, options, dispatches, disk, table, name);
        _inbox = new Inbox(options.MaxInboxBytes);
        if (world.Chance(0.75)) _states = new SimulatedStates(world, () => Disk, leavesStored: world.Chance(0.67));
        network.Add(this);
    }

    public const string StoreName = "simulation";

    public static StoreId Store { get; } = StoreId.Create(StoreName, "");

    public string Name { get; }

    public SimulatedDisk Disk { get; private set; }

    /// <summary>Raised when a replica is loaded, before its first turn.</summary>
    public event Action? Started;

    /// <summary>Raised after each turn and each replay.</summary>
    public event Action? Changed;

    /// <summary>Raised when a write begins.</summary>
    public event Action<TurnOutput>? Storing;

    /// <summary>Raised with the batches that have reached the disk.</summary>
    public event Action<IReadOnlyList<StoredBatch>>? Stored;

    /// <summary>The store's options. A change takes effect at the next start.</summary>
    public StoreOptions Options { get; set; }

    /// <summary>The version of the application. A change takes effect at the next start.</summary>
    public BoardTable Table { get; set; }

    /// <summary>The largest frame that its link carries, in bytes.</summary>
    public int MaxFrameBytes { get; init; } = 1024 * 1024;

    /// <summary>The pause between two turns.</summary>
    public TimeSpan Pause { get; set; }

    /// <summary>The longest time that a write to its disk takes.</summary>
    public int MaxDiskMilliseconds { get; set; } = 5;

    /// <summary>The longest time from the end of a job to its result.</summary>
    public int MaxResultMilliseconds { get; set; } = 1000;

    /// <summary>The longest time that one step of a replay takes.</summary>
    public int MaxStepMilliseconds { get; set; } = 20;

    /// <summary>The sum of the times of these steps.</summary>
    public TimeSpan ReplayTime { get; set; }

    /// <summary>How many replays have taken such steps.</summary>
    public int Replays { get; set; }

    /// <summary>Whether frames that it sends to all peers reach all of them.</summary>
    public bool ReachesEveryPeer { get; init; } = true;

    /// <summary>Whether it compares digests before each pull, although they are short.</summary>
    public bool ComparesAlways { get; init; }

    /// <summary>Whether it signs its batches, and demands signatures from other peers.</summary>
    public bool IsSigned { get; init; }

    /// <summary>Its room keys; <see langword="null"/> if it has none. A change takes effect at the next start.</summary>
    public TestCipher? Cipher { get; set; }

    /// <summary>Whether disks are copied. Then updates may be re-issued with other stamps.</summary>
    public bool HasCopies { get; init; }

    /// <summary>How much it keeps in memory; <see langword="null"/> if it never unloads.</summary>
    public UnloadLimits? Limits { get; init; }

    /// <summary>Whether the next append fails.</summary>
    public bool IsDiskFull { get; set; }

    /// <summary>The source under which it writes.</summary>
    public Source Source => _replica?.Self ?? Disk.Self;

    public Replica<Board> Replica => _replica ?? throw new InvalidOperationException($"{this} is down.");

    public bool IsUp => _replica is not null;

    public bool IsIdle => _isPlugged && !_isStoring && !_isReplaying && !_hasInput && _runningJobs + _results.Count == 0;

    public List<StoreEvent> Events { get; } = [];

    /// <summary>The stamps of the local actions since it has started.</summary>
    public List<Stamp> LocalActions { get; } = [];

    /// <summary>The logical time of its first update that is not durable.</summary>
    public ulong FirstUnstoredTime => _unacknowledged is [var first, ..] ? first.Stamp.Time : ulong.MaxValue;

    /// <summary>The first sequences of the batches that its admissions refused when they were last called.</summary>
    public HashSet<(Source Source, ulong Sequence)> NotYet { get; } = [];

    private TimeSpan Now => _world.Now + _monotonicLead;

    private long WallClock => Epoch + (long)(_world.Now + _wallClockLead).TotalMilliseconds;

    /// <summary>Dispatches actions as one update.</summary>
    /// <returns>The dispatch; <see langword="null"/> if the peer is down, or knows that it lacks the room key.</returns>
    public Dispatched? Dispatch(params IReadOnlyList<BoardAction> actions)
    {
        var wallClock = WallClock;
        if (_replica is null) return null;
        actions = [.. actions.Select(action => Table.IndexOf(action.Kind) < 0 ? action with { Kind = BoardKind.Stocked } : action)];
        var group = new ActionGroup(
            [.. actions.Select(action => new GroupPart(Table.IndexOf(action.Kind), action.Kind.ToString(), action))]);
        if (group.Count > 1) _world.See("several actions as one");
        if (Cipher is null && Options.Hosting is null && !_replica.PlainText.AllowsPlainText)
        {
            Assert.Throws<ActionRefusedException>(() => _replica.Dispatch(LogEntry.GroupKind, group, wallClock));
            _world.See("an action refused as plain text");
            return null;
        }

        // Stored logs hold updates without effect, and all peers must replay them alike.
        var stamp = _replica.DispatchUnchecked(LogEntry.GroupKind, group, wallClock);
        var dispatched = new Dispatched(this, _replica.WrittenCount, actions, stamp, Math.Max(0, wallClock), Table.ApplicationVersion);
        if (_world.IsTraced) _world.Trace($"{this} dispatches {group} as {stamp.Time}");
        _dispatches.Add(dispatched);
        _unacknowledged.Add(dispatched);
        Wake();
        return dispatched;
    }

    /// <summary>Dispatches a local action, if the peer is up.</summary>
    public void DispatchLocal()
    {
        if (_replica is null) return;
        LocalActions.Add(_replica.DispatchUnchecked(Table.Kinds.Length, "a local action", WallClock));
        _world.See("a local action");
    }

    public void Receive(byte[] frame)
    {
        if (_replica is null || !_isPlugged) return;
        if (!_inbox.TryAdd(frame))
        {
            _world.See("a full inbox");
            _inbox.Lost("The inbox is full.");
        }

        WakeForInput();
    }

    /// <summary>
    /// Stops at once. Everything that was not on disk is lost. If a write was going on, a random number of its last batches is lost.
    /// </summary>
    public void Crash()
    {
        if (_replica is null) return;
        if (_isStoring)
        {
            var left = _world.Random.Next(_storing.Length + 1);
            _world.See(left == _storing.Length ? "a crash after storing, before it was told" : "a torn tail");
            if (left > 0 || _world.Chance(0.5)) Disk.Cut = _storingCut ?? Disk.Cut;
            Disk.Append(_storing[..left]);
            Stored?.Invoke(_storing[..left]);
            var durable = _storing[..left].Where(batch => batch.Source.Peer == Source.Peer).SelectMany(SimulatedDisk.NumbersIn).ToHashSet();
            _unacknowledged.RemoveAll(dispatched => durable.Contains(dispatched.Action.Number));
        }

        _world.See("updates lost that nobody was told are safe", _unacknowledged.Count);
        Stop("crashes");
    }

    public void Start()
    {
        if (_replica is not null) return;
        if (_world.IsTraced) _world.Trace($"{this} starts with {Disk.Batches.Count} batches on disk");
        _replica = Load(new Random(_world.Random.Next()), () => (ulong)_world.Random.NextInt64());
        _turns = new TurnSequence<Board>(_replica, this, () => Now);
        var restored = Disk.IsKnownCopy ? "its disk is a copy" : null;
        if (restored is not null) _replica.Restored(restored);
        if (_replica.Authority is { } authority)
        {
            _replica.Context.Modules.Add(
                AuthorityValues.LoadAsync(authority, _replica.Cuts, _replica.Snapshots, Disk.Values, restored, NullLogger.Instance, default)
                    .AsTask().GetAwaiter().GetResult());
        }

        if (_isPlugged) _inbox.ConnectionChanged(new TransportConnected());
        WakeForInput();
        Started?.Invoke();
    }

    /// <summary>Creates the replica that a restart would give.</summary>
    public Replica<Board> Load(Random random, Func<ulong> newIncarnation)
    {
        var replica = CreateReplica(random, newIncarnation);
        if (NotesCrashes && replica.Authority is { } authority)
            replica.With(Sync.Probation.LoadAsync(authority, Disk.Values, NullLogger.Instance, default).AsTask().GetAwaiter().GetResult());
        if (replica.Authority?.Confirmer.Probation is not null) _world.See("an authority on probation");
        var unloader = AddUnloader(replica);
        var saver = _states is null ? null : new StateSaver<Board>(replica, _states, Fingerprint.Of(Table), NullLogger.Instance);
        replica.Context.Modules.Add(saver);
        saver?.FewestUpdates = random.Next(1, 12);
        saver?.KeepsPacked = saver.FewestUpdates % 2 == 0;
        var opening = new OpeningSequence<Board>(replica, ReadDisk()) { Saver = saver, Unloader = unloader };
        opening.Run();
        if (!Table.HasAuthority && replica.Parts.Feeds.Proofs.Count > 0) CheckForkedOpening(replica);
        if (unloader is not null && replica.UpdateCount > 0 && replica.Parts.Timeline is { LoadedCount: 0, SavedCount: 0 })
            _world.See("an opening that keeps no update");
        if (_states is { HasState: true })
            _world.See(replica.Parts.Timeline.SavedCount > 0 ? "an opening from a saved state" : "a saved state that does not fit");
        if (replica.Parts.Timeline is { Reissues.HasOverrides: true } timeline && timeline.LoadedCount < replica.UpdateCount)
            _world.See(timeline.SavedCount > 0 ? "an opening from a saved state, with re-issues" : "a refold with re-issues");
        if (opening.HasResumedFeeds && !replica.Parts.Feeds.Evidence.IsEmpty)
            _world.See("an opening that resumes its feeds, with evidence");
        if (replica.Parts.Timeline.Confirmed?.Unloaded is { SavedCount: 0 }) _world.See("a confirmed state folded again after an upgrade");
        return replica;
    }

    /// <summary>Whether it goes on probation after a crash, if it is the authority.</summary>
    public bool NotesCrashes { get; init; }

    /// <summary>Sets the wall clock to a date that stores accept which order by the clock.</summary>
    public void CorrectClock() => JumpClocks(TimeSpan.FromDays(2000) - _wallClockLead, TimeSpan.Zero);

    /// <summary>Notes that a key was added to its cipher while it runs.</summary>
    public void NoteKeyAdded()
    {
        _inbox.KeyAdded();
        WakeForInput();
    }

    /// <summary>How often a backup has replaced the disk.</summary>
    public int Restored { get; private set; }

    /// <summary>Stops, and replaces the disk by a backup for the next start.</summary>
    public void Restore(SimulatedDisk backup)
    {
        if (_world.IsTraced) _world.Trace($"{this} is restored from a backup of {backup.Batches.Count} batches");
        Crash();
        Disk = backup;
        Restored++;

        // The backup may lack updates that were written again, so they may get other places now.
        Events.RemoveAll(static happened => happened is UpdatesReissued);
    }

    /// <summary>Disconnects it from the network. The transport reports that.</summary>
    public void Unplug()
    {
        if (_world.IsTraced) _world.Trace($"{this} is unplugged");
        _isPlugged = false;
        _inbox.ConnectionChanged(new TransportDisconnected("It is unplugged."));
        WakeForInput();
    }

    public void Plug()
    {
        if (_isPlugged) return;
        if (_world.IsTraced) _world.Trace($"{this} is plugged in");
        _isPlugged = true;
        _inbox.ConnectionChanged(new TransportConnected());
        WakeForInput();
    }

    /// <summary>Sleeps like a laptop: nothing runs, and afterwards all timers that are due fire late.</summary>
    public void Sleep(TimeSpan time)
    {
        if (_world.IsTraced) _world.Trace($"{this} sleeps for {time}");
        _sleepsUntil = _world.Now + time;
    }

    /// <summary>Makes its clocks jump: the wall clock in either direction, the monotonic clock only ahead.</summary>
    public void JumpClocks(TimeSpan wallClock, TimeSpan monotonic)
    {
        if (_world.IsTraced) _world.Trace($"the clocks of {this} jump by {wallClock} and {monotonic}");
        _wallClockLead += wallClock;
        _monotonicLead += monotonic;
        Wake();
    }

    public override string ToString() => Name;

    private Replica<Board> CreateReplica(Random random, Func<ulong> newIncarnation) =>
        new(
            Table,
            Store,
            Disk.Self,
            Options,
            random,
            newIncarnation,
            IsSigned ? new TestSigner(Disk.Self.Peer) : null,
            cipher: Cipher,
            wallClock: Table.OrdersByClock ? () => WallClock : null)
        {
            MaxFrameBytes = MaxFrameBytes,
            ReachesEveryPeer = ReachesEveryPeer,
            MaxSourcesWithoutComparison = ComparesAlways ? 0 : 64,
            DriverReplays = true,
            WallClock = () => Math.Max(0, WallClock),
        };

    private StoredLogInMemory ReadDisk() => new(Disk.Cut, Disk.Proofs, afterCut => afterCut ? Disk.BatchesAfterCut : Disk.Batches);

    /// <summary>Checks that an opening of a forked log gives the same as one that reads all batches, and keeps all updates.</summary>
    private void CheckForkedOpening(Replica<Board> opened)
    {
        var plain = CreateReplica(new Random(0), static () => 0);
        new OpeningSequence<Board>(plain, ReadDisk()).Run();

        Require(plain.Parts.Feeds.DigestHash == opened.Parts.Feeds.DigestHash, "feeds");
        Require(plain.EvidenceHash == opened.EvidenceHash, "evidence");
        Require(plain.State.ToBytes().AsSpan().SequenceEqual(opened.State.ToBytes()), "values in its state");
        Require(Describe(plain).SequenceEqual(Describe(opened)), "updates");

        void Require(bool holds, string what) => Invariants.Require(holds, this, () => $"opens with other {what} than its disk gives");

        static IEnumerable<(Stamp, ulong, string?)> Describe(Replica<Board> replica) =>
            replica.GetHistory().Select(static update => (update.Stamp, update.Sequence, update.Kind));
    }

    private Unloader<Board>? AddUnloader(Replica<Board> replica)
    {
        if (Limits is null) return null;
        replica.Parts.Timeline.Memory.Limits = Limits;
        var unloader = Unloader<Board>.Create(replica, new SimulatedStates(_world, () => Disk, leavesStored: true));
        replica.Context.Modules.Add(unloader);
        return unloader;
    }

    private void WakeForInput()
    {
        _hasInput = _replica is not null;
        Wake();
    }

    private void Stop(string how)
    {
        if (_world.IsTraced) _world.Trace($"{this} {how}; {Disk.Batches.Count} batches are on its disk");
        foreach (var dispatched in _unacknowledged) _dispatches.Lost(dispatched);
        _unacknowledged.Clear();
        _results.Clear();
        _cuts.Clear();
        LocalActions.Clear();
        if (_replica is not null) Events.AddRange(_replica.Output.Events);

        // No other peer has seen re-issues that were not stored. A clone may write these updates first, so their places are no promise.
        Events.RemoveAll(happened => _unstoredReissues.Exists(unstored => ReferenceEquals(unstored, happened)));
        _unstoredReissues.Clear();
        _replica = null;
        _inbox = new Inbox(Options.MaxInboxBytes);
        (_isStoring, _isReplaying, _hasInput, _runningJobs) = (false, false, false, 0);
        _wakeAt = TimeSpan.MaxValue;
        _sleepsUntil = TimeSpan.Zero;
        _life++;
    }
}
