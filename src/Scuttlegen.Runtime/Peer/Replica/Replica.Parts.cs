using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>Gives drivers, simulators and tests access to the replica's components, such as its feeds, protocol and history.</content>
internal sealed partial class Replica<TState>
{
    // The bytes of a frame that its batch cannot use: the signature, and the CBOR heads around the batch.
    private const int FrameOverhead = WireLimits.MinFrameBytes - WireLimits.MaxBatchBytes;

    public StoreId StoreId { get; }

    public ReplayTable<TState> Table { get; }

    /// <summary>The source under which this peer writes. It changes if another process has written under it.</summary>
    public Source Self => _own.Source;

    public TState State => _timeline.State;

    public int UpdateCount => _timeline.Count;

    public ImmutableArray<PeerId> Blocked => _intake.Blocked;

    /// <summary>The hash of the digest, which heartbeats carry. It is equal on peers that hold the same feeds and fork proofs.</summary>
    public ulong DigestHash => _feeds.DigestHash;

    /// <summary>The hash of the batches that forks have cut off and that this peer keeps as evidence. Heartbeats carry it.</summary>
    public ulong EvidenceHash => _feeds.Evidence.Hash;

    /// <summary>
    /// Whether the state contains updates that no signature covers yet. This peer cannot prove to others who wrote them, and ignores them
    /// after a restart.
    /// </summary>
    public bool HasUnprovableBatches => _feeds.HasUnprovableBatches;

    public Membership Members => Context.Members;

    /// <inheritdoc cref="Addresses.TokenFor"/>
    public ulong TokenFor(Source peer) => Context.Requests.Addresses.TokenFor(peer);

    public PeerInfo Describe(Member member) => _rules.Describe(member);

    public ImmutableArray<PeerInfo> GetPeers() => [.. Members.All.Select(Describe).OrderBy(static peer => peer.Source)];

    /// <summary>The components, for optional features.</summary>
    public ReplicaParts<TState> Parts => new(_feeds, _intake, _own, _timeline, _gossip);

    public SnapshotTransfer Snapshots { get; }

    public Conditions<TState> Conditions { get; }

    public Farewell Farewell { get; }

    /// <inheritdoc cref="ModuleContext.MaxFrameBytes"/>
    public int MaxFrameBytes
    {
        get => Context.MaxFrameBytes;
        set
        {
            if (value == Context.MaxFrameBytes) return;
            Context.MaxFrameBytes = value;

            // Limit new batches and runs so that each fits into one frame, but never to less than 1 KiB.
            _own.Outbox.MaxBatchBytes = _feeds.MaxRunBytes =
                Math.Clamp(value - FrameOverhead, min: 1024, max: WireLimits.MaxBatchBytes);
        }
    }

    /// <inheritdoc cref="ModuleContext.ReachesEveryPeer"/>
    public bool ReachesEveryPeer
    {
        get => Context.ReachesEveryPeer;
        set => Context.ReachesEveryPeer = value;
    }

    /// <inheritdoc cref="GossipProtocol.MaxSourcesWithoutComparison"/>
    public int MaxSourcesWithoutComparison
    {
        get => _gossip.MaxSourcesWithoutComparison;
        init => _gossip.MaxSourcesWithoutComparison = value;
    }

    /// <inheritdoc cref="OwnFeed.HasNoTransport"/>
    public bool HasNoTransport
    {
        get => _own.HasNoTransport;
        init => _own.HasNoTransport = value;
    }

    /// <inheritdoc cref="OwnFeed.IsNetworkBusy"/>
    public bool IsNetworkBusy
    {
        get => _own.IsNetworkBusy;
        set => _own.IsNetworkBusy = value;
    }

    /// <inheritdoc cref="OwnFeed.HasUnsent"/>
    public bool HasUnsent => _own.HasUnsent;

    /// <summary>The number of bytes of this peer's own updates that are not durable yet.</summary>
    public long PendingBytes => _own.Outbox.PendingBytes;

    /// <summary>
    /// How many updates this peer has written since the store was opened. This number does not start again when the source changes.
    /// </summary>
    public ulong WrittenCount => _own.Outbox.AddedCount;

    /// <summary>
    /// How many of the updates in <see cref="WrittenCount"/> are durable. Updates become durable in the order of writing.
    /// </summary>
    public ulong DurableCount => _own.Outbox.DurableCount;

    /// <summary>The last sequence that this peer has written under its current source.</summary>
    public ulong LastOwnSequence => _own.Feed.LastSequence;

    /// <inheritdoc cref="Timeline{TState}.Rewriting"/>
    public Rewrite<TState>? Rewriting => _timeline.Rewriting;

    /// <inheritdoc cref="Timeline{TState}.Changes"/>
    public long HistoryChanges => _timeline.Changes;

    /// <inheritdoc cref="Timeline{TState}.IsWatching"/>
    public bool WatchesRefusals
    {
        set => _timeline.IsWatching = value;
    }

    /// <summary>Whether this peer still has updates to fetch, to merge or to write again, so that its state may soon change.</summary>
    public bool IsConverging =>
        _timeline.HasUnmerged || Rewriting is not null || _reissuer.IsDue || Context.Modules.IsAnyConverging;

    /// <inheritdoc cref="FeedIntake.SourcesToSkip"/>
    public IEnumerable<Source> SourcesToSkip => _intake.SourcesToSkip(Now);

    /// <summary>The hashes of the state, for heartbeats.</summary>
    public StateHashes<TState> StateHashes { get; }

    /// <summary>
    /// Whether the state results from exactly the updates in the feeds, and the code that its hashes name. Only then may the state be
    /// saved, or be compared with the states of peers that have an equal digest.
    /// </summary>
    public bool IsSettled =>
        !_timeline.HasUnmerged
            && Rewriting is null
            && !_feeds.HasUnprovableBatches
            && !_reissuer.IsDue
            && _own.Outbox.IsEmpty
            && _timeline.Halt is null
            && !Context.IsCodeReloaded;

    /// <summary>Whether the state may be saved. It may not if an author is blocked, or a later version is required.</summary>
    public bool MaySave => IsSettled && Blocked.IsEmpty && !_minimumVersion.HasSeenUpdates;

    public PlainTextGuard<TState> PlainText { get; }

    private TimeSpan Now => Context.Now;

    /// <inheritdoc cref="OwnActions{TState}.FindObstacle"/>
    public UnappliedCause? FindObstacle(int kind, object action, long wallClock, List<TState>? states = null) =>
        _actions.FindObstacle(kind, action, wallClock, states);

    /// <inheritdoc cref="OwnActions{TState}.SignerInput"/>
    public (SignerContext Context, History<TState>? History) SignerInput(int kind, long wallClock) => _actions.SignerInput(kind, wallClock);

    /// <inheritdoc cref="Timeline{TState}.HaltBecause"/>
    public void HaltBecause(Exception reason) => _timeline.HaltBecause(reason);

    /// <inheritdoc cref="Timeline{TState}.TryShow"/>
    public bool TryShow() => _timeline.TryShow();

    /// <summary>Hands over the events that were raised since the last call, or since the last output was taken.</summary>
    public void MoveEventsTo(List<StoreEvent> events)
    {
        _timeline.ReportRefusals();
        events.AddRange(Output.Events);
        Output.Events.Clear();
    }

    /// <summary>Tells the other peers that this peer leaves.</summary>
    public void Leave() => _gossip.Leave();

    public History<TState> GetHistory()
    {
        Context.AssertLocked();
        return _timeline.GetHistory();
    }

    public StoreStatistics GetStatistics() => _timeline.AddTo(new StoreStatistics
    {
        UpdatesPending = _timeline.PendingCount,
        LogBytes = _feeds.Bytes,
        UpdatesCut = (long)(_timeline.Cut?.Record.Updates ?? 0),
        BytesCut = (long)(_timeline.Cut?.Record.Bytes ?? 0),
        SnapshotBytes = _timeline.Cut?.Record.Length ?? 0,
        Sources = _feeds.Count,
        UpdatesMissing = (long)_gossip.Missing + _timeline.UnmergedCount,
        Peers = Context.Members.Count,
        FramesRefused = Context.Refusals.Total,
        FramesRefusedFor = Context.Refusals.ByReason,
        Pulls = _gossip.PullsStarted,
        PendingBytes = _own.Outbox.PendingBytes,
        BatchesWaiting = _intake.WaitingCount,
    });

    /// <inheritdoc cref="OwnActions{TState}.LackedRole"/>
    public AccessRole LackedRole => _actions.LackedRole;

    /// <summary>Whether a source may write now. With an authority, a predicted role does not count.</summary>
    public bool MayWrite(Source source) => Table.MayWriteIn(Order is null ? State : ConfirmedState, source.Peer);

    /// <summary>
    /// Whether new updates of a source could change the state. A device needs only the authority's feeds, because confirmations carry the
    /// accepted updates.
    /// </summary>
    public bool NeedsUpdatesOf(Source source) =>
        Order is not null && Authority is null && _feeds.TimeKeeper is { } authority ? source.Peer == authority : MayWrite(source);

    /// <summary>Says why this build is too old. Only owners and writers can cause that, or anybody could show it on all screens.</summary>
    public UpgradeNeeded? FindNeedOfUpgrade()
    {
        if ((_minimumVersion.Needed ?? Cuts.Unreadable?.Upgrade ?? Order?.Shown.Unreadable) is { } need) return need;
        if (Order is not null || Table.IsKeeper) return null;
        return _intake.UnknownKinds.FirstOrDefault(NeedsUpgrade).Kind is { } kind
            ? new UpgradeNeeded(UnknownKind.DescribeWriterOf(kind))
            : null;

        bool NeedsUpgrade((Source Source, string Kind) used) =>
            !Table.RetiredKinds.Contains(used.Kind) && Table.MayWriteIn(State, used.Source.Peer);
    }

    /// <summary>Returns the health with the problems filled in that this peer and its modules know.</summary>
    public StoreHealth AddTo(StoreHealth health)
    {
        health = health with
        {
            Halt = _timeline.ReportedHalt ?? (_timeline.Halt is { } reason ? new HistoryHalted(reason) : null),
            CutFailure = CutMaker.Failure,
            MissingCut = Completeness.LostCut?.Event,

            // In an encrypted room, a keeper never gets that state.
            MissingBeginning = Completeness.FindGaps().HasFlag(StateGaps.NoBeginning) && !Table.IsKeeper ? new BeginningMissing() : null,
            UnreadableCut = Cuts.Unreadable?.Event,
            UpgradeNeeded = _minimumVersion.Needed ?? Cuts.Unreadable?.Upgrade ?? _intake.FindLaterVersion(MayWrite)
                ?? Order?.Shown.Unreadable ?? Authority?.Order.FindHeldBack(),
            AuthorityPause = Authority?.Pause.Reported,
        };
        foreach (var module in Context.Modules) health = module.AddTo(health);
        return health;
    }
}
