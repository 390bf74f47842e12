using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>Gives drivers, simulators and tests access to the replica's components, such as its feeds, protocol and history.</content>
internal sealed partial class Replica<TState>
{
    // The bytes of a frame that its batch cannot use: the signature, and the CBOR heads around the batch.
    private const int FrameOverhead = WireLimits.MinFrameBytes - WireLimits.MaxBatchBytes;

    private bool _hasReportedUnhashable;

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

    public Membership Members => _gossip.Members;

    /// <inheritdoc cref="GossipProtocol.TokenFor"/>
    public ulong TokenFor(Source peer) => _gossip.TokenFor(peer);

    public PeerInfo Describe(Member member) => _gossip.Describe(member);

    /// <inheritdoc cref="GossipProtocol.MaxFrameBytes"/>
    public int MaxFrameBytes
    {
        get => _gossip.MaxFrameBytes;
        set
        {
            if (value == _gossip.MaxFrameBytes) return;
            _gossip.MaxFrameBytes = value;

            // Limit new batches and runs so that each fits into one frame, but never to less than 1 KiB.
            _own.Outbox.MaxBatchBytes = _feeds.MaxRunBytes =
                Math.Clamp(value - FrameOverhead, min: 1024, max: WireLimits.MaxBatchBytes);
        }
    }

    /// <inheritdoc cref="GossipProtocol.ReachesEveryPeer"/>
    public bool ReachesEveryPeer
    {
        get => _gossip.ReachesEveryPeer;
        set => _gossip.ReachesEveryPeer = value;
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
        _timeline.HasUnmerged || Rewriting is not null || _gossip.IsPulling || _gossip.IsFetching || Cuts.HasNext
        || _intake.MayHaveToReissue;

    /// <inheritdoc cref="FeedIntake.SourcesToSkip"/>
    public IEnumerable<Source> SourcesToSkip => _intake.SourcesToSkip(_now);

    /// <summary>The hashes of the state, for heartbeats.</summary>
    public StateHashes StateHashes { get; }

    /// <inheritdoc cref="ReplayLog{TState}.SavedCount"/>
    public int SavedCount => _timeline.SavedCount;

    /// <summary>
    /// Whether the state results from exactly the updates in the feeds. Only then may the state be saved, or be compared with the states of
    /// peers that have an equal digest.
    /// </summary>
    private bool StateMatchesFeeds =>
        !_timeline.HasUnmerged
            && Rewriting is null
            && !_feeds.HasUnprovableBatches
            && !_intake.MayHaveToReissue
            && _own.Outbox.IsEmpty
            && _timeline.Halt is null;

    /// <inheritdoc cref="LockedBatches.Keys"/>
    public IReadOnlyDictionary<RoomKeyId, int> MissingKeys => _timeline.Decoder.Locked.Keys;

    /// <summary>The feeds that this peer holds, one for each source.</summary>
    public IEnumerable<Feed> Feeds => Enumerable.Range(0, _feeds.Count).Select(index => _feeds[index]);

    /// <inheritdoc cref="OwnActions{TState}.FindObstacle"/>
    public UnappliedCause? FindObstacle(int kind, object action, long wallClock) => _actions.FindObstacle(kind, action, wallClock);

    /// <inheritdoc cref="OwnActions{TState}.SignerContextAt"/>
    public SignerContext SignerContextAt(long wallClock) => _actions.SignerContextAt(wallClock);

    /// <inheritdoc cref="Timeline{TState}.HaltBecause"/>
    public void HaltBecause(Exception reason) => _timeline.HaltBecause(reason);

    /// <inheritdoc cref="Timeline{TState}.TryShow"/>
    public bool TryShow() => _timeline.TryShow();

    /// <inheritdoc cref="Timeline{TState}.ReportRefusals"/>
    public void ReportRefusals() => _timeline.ReportRefusals();

    /// <summary>Tells the other peers that this peer leaves.</summary>
    public void Leave() => _gossip.Leave();

    public History<TState> GetHistory() => _timeline.GetHistory();

    public StoreStatistics GetStatistics() => _timeline.AddTo(new StoreStatistics
    {
        LogBytes = _feeds.Bytes,
        UpdatesCut = (long)(_timeline.Cut?.Record.Updates ?? 0),
        BytesCut = (long)(_timeline.Cut?.Record.Bytes ?? 0),
        SnapshotBytes = _timeline.Cut?.Record.Length ?? 0,
        Sources = _feeds.Count,
        UpdatesMissing = (long)_gossip.Missing + _timeline.UnmergedCount,
        Peers = _gossip.Members.Count,
        FramesRefused = _refusals.Total,
        FramesRefusedFor = _refusals.ByReason,
        Pulls = _gossip.PullsStarted,
        PendingBytes = _own.Outbox.PendingBytes,
        BatchesWaiting = _intake.WaitingCount,
    });

    /// <summary>
    /// Gets the state so that the caller can hash it for heartbeats. Returns <see langword="false"/> if no hash is needed now, or if the
    /// state does not match the feeds. Each state is given out only once.
    /// </summary>
    /// <param name="state">The state. It can be hashed on any thread (<see cref="StateHash"/>).</param>
    /// <param name="basis">
    /// Identifies the updates and room keys from which the state results. Pass it to <see cref="StateHashed"/> together with the hash.
    /// </param>
    public bool TryTakeStateToHash(out TState state, out ulong basis)
    {
        (state, basis) = (State, 0);
        return StateMatchesFeeds && StateHashes.TryBegin(out basis);
    }

    /// <inheritdoc cref="RoomEncryption.EncryptSaved"/>
    /// <remarks>The caller need not hold the driver's lock. But the cipher must allow calls from several threads.</remarks>
    public byte[] EncryptSaved(byte[] state) => _encryption.EncryptSaved(state);

    /// <inheritdoc cref="RoomEncryption.DecryptSaved"/>
    public ReadOnlyMemory<byte> DecryptSaved(ReadOnlyMemory<byte> saved) => _encryption.DecryptSaved(saved);

    /// <summary>
    /// Returns the state to be saved, so that the next opening can begin with it. Returns <see langword="null"/> if that is not possible:
    /// for example, because some updates are not merged or durable yet, this peer lacks a room key, or an author is blocked.
    /// </summary>
    public SavedState<TState>? Save() =>
        StateMatchesFeeds && Blocked.IsEmpty && !_minimumVersion.HasSeenUpdates && _timeline.Save() is { } saved
            ? saved with { HoldsAllStored = _intake.HoldsAllStored, UnknownKinds = _intake.UnknownKinds }
            : null;

    /// <summary>Returns the health with the problems filled in that keep this peer from following the others.</summary>
    public StoreHealth AddTo(StoreHealth health) => health with
    {
        MissingCut = MissingCut,
        UnreadableCut = Cuts.Unreadable?.Event,
        UpgradeNeeded = _minimumVersion.Needed ?? Cuts.Unreadable?.Upgrade ?? _intake.UpgradeNeeded,
    };

    /// <inheritdoc cref="StateHashes.End"/>
    public void StateHashed(ulong basis, ulong hash) => StateHashes.End(basis, hash);

    /// <summary>
    /// Notes that the state could not be hashed. It is not hashed again before it changes. Only the first failure raises an event.
    /// </summary>
    public void StateNotHashed(Exception reason)
    {
        if (_hasReportedUnhashable) return;
        _hasReportedUnhashable = true;
        Output.Raise(new StateNotHashed(reason));
    }
}
