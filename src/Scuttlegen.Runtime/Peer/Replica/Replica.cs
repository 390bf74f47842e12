using System.Collections.Immutable;
using Scuttlegen.Gossip;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// One peer as a plain object, without clock, threads or I/O. A driver or a simulator gives it actions, frames and ticks. It gives back a
/// state, and a <see cref="TurnOutput"/> with the batches to store, the frames to send and the events to raise. Only one thread at
/// a time may use it.
/// </summary>
/// <remarks>
/// <para>
/// This class only joins the parts. <see cref="OwnActions{TState}"/> appends this peer's actions to the history, and
/// <see cref="OwnFeed"/> hands them out in batches. <see cref="GossipProtocol"/> exchanges batches, <see cref="FeedIntake"/> judges them,
/// and <see cref="Timeline{TState}"/> applies the changes of the feeds to the history. Other features are <see cref="Module"/>s.
/// </para>
/// <para>Drivers do not call the steps of a turn themselves, but through <see cref="TurnSequence{TState}"/>.</para>
/// </remarks>
internal sealed partial class Replica<TState>
{
    // While this peer waits for the answer to a pull (its request for missing updates), it delays merging for at most this long. The delay
    // lets one replay merge the received updates together with those in the answer.
    private static readonly TimeSpan LongestWaitForPull = TimeSpan.FromMilliseconds(50);

    private readonly RoomEncryption _encryption;
    private readonly FeedSet _feeds;
    private readonly OwnFeed _own;
    private readonly OwnActions<TState> _actions;
    private readonly Reissuer<TState> _reissuer;
    private readonly Admissions<TState> _admissions;
    private readonly FeedIntake _intake;
    private readonly Timeline<TState> _timeline;
    private readonly MinimumVersionWatch<TState> _minimumVersion;
    private readonly GossipProtocol _gossip;
    private readonly PeerRulesWatch _rules;
    private HistoryLoader<TState>? _loader;

    /// <param name="table">The store's reducers.</param>
    /// <param name="store">The store and room.</param>
    /// <param name="self">The source under which this peer writes.</param>
    /// <param name="options">The store's options.</param>
    /// <param name="random">Draws the random parts of the protocol's delays, and chooses the peers to ask for updates.</param>
    /// <param name="newIncarnation">
    /// Draws the <see cref="Source.Incarnation"/> if this peer has to change to a new source. The default is cryptographically random. A
    /// simulation passes a function with repeatable results.
    /// </param>
    /// <param name="signer">
    /// Signs this peer's batches and checks those of others; <see langword="null"/> if the store accepts only unsigned batches.
    /// </param>
    /// <param name="secret">
    /// The key with which this peer makes and checks tokens. Another peer shows its token with a request, to prove that it receives what is
    /// sent to its address (<see cref="Addresses"/>). The key must be cryptographically random. If it is left out, as in a simulation,
    /// <paramref name="random"/> draws it.
    /// </param>
    /// <param name="cipher">Encrypts and decrypts the bodies of batches; <see langword="null"/> if the room is not encrypted.</param>
    /// <param name="wallClock">Returns the milliseconds since the Unix epoch, by which the logical times of other peers are judged.</param>
    public Replica(
        ReplayTable<TState> table,
        StoreId store,
        Source self,
        StoreOptions options,
        Random random,
        Func<ulong>? newIncarnation = null,
        ISigner? signer = null,
        byte[]? secret = null,
        IRoomCipher? cipher = null,
        Func<long>? wallClock = null)
    {
        if (signer is not null && signer.Peer != self.Peer)
        {
            throw new ArgumentException(
                $"The signer holds the key of peer {signer.Peer}, but the storage belongs to peer {self.Peer}. "
                    + "Use the signer and the storage of the same peer.",
                nameof(signer));
        }

        (Table, StoreId, WallClock) = (table, store, wallClock);
        var sources = new SourceTable(limit: options.Quotas.MaxSources);
        _encryption = new RoomEncryption(store, cipher);
        var timeLimit = LogicalTime.LimitFor(table, options, _encryption.IsOn, wallClock);
        _feeds = new FeedSet(store, self.Peer, sources, timeLimit, new Signatures(store, signer));
        Context = new ModuleContext(store, options, Output, _encryption, random, secret ?? DrawSecret(random)) { Self = self };
        newIncarnation ??= () => Source.NewIncarnation(self.Peer).Incarnation;
        _own = new OwnFeed(store, _feeds, _encryption, self, newIncarnation, options, table.ApplicationVersion);
        _timeline = new Timeline<TState>(
            table, store, self.Peer, sources, _feeds, _encryption, options.Genesis, options.CheckCommuting, Output);
        _minimumVersion = new MinimumVersionWatch<TState>(table, Output);
        _timeline.Decoder.LaterVersionSeen = _minimumVersion.Note;
        PlainText = new PlainTextGuard<TState>(Context, table, _feeds, _timeline, () => Cuts!.IsLocked);
        _actions = new OwnActions<TState>(table, store, _own, _timeline, PlainText);
        _reissuer = new Reissuer<TState>(_feeds, _encryption, _own, _timeline, Output)
        {
            WallClock = _feeds.MayOrderByClock ? ReadWallClock : null,
        };
        _admissions = new Admissions<TState>(Context, table, _timeline.Decoder, Answer);
        var forks = new ForkReports(Output);
        _intake = new FeedIntake(
            store,
            self,
            _feeds,
            new SourceQuotas(options.Quotas, IsKnown, _encryption) { Room = options.Hosting?.Limits },
            options.Gossip.ReconcileInterval,
            options.Blocked,
            _admissions.HasAny ? _admissions.MustDecide : null,
            Output,
            Context.Refusals,
            forks);
        _feeds.Originals.AreKept = options.KeepsHistory;
        Restamper = new Restamper<TState>(Context, table, _feeds, _intake, _own, _timeline)
        {
            WallClock = ReadWallClock,
            ChangeSource = ChangeSource,
            PassOnFeedChanges = PassOnFeedChanges,
            HandOutBatches = HandOutBatches,
        };
        var fingerprint = Fingerprint.Of(table);
        _gossip = new GossipProtocol(Context, _feeds, _intake, forks, fingerprint);
        _rules = new PeerRulesWatch(Context, Rules.Of(table), table.StateVersion);
        Snapshots = new SnapshotTransfer(Context, _gossip, _feeds) { Hasher = signer?.Sha256 };
        StateHashes = new StateHashes<TState>(Context, table, fingerprint, _feeds, _timeline, () => IsSettled);
        var tracer = new DivergenceTracer<TState>(Context, StateHashes, () => IsSettled ? GetHistory() : null);
        Cuts = new CutChoice<TState>(Context, table, _feeds, Snapshots, _timeline);
        (Order, var filter) = CreateOrder();
        _loader = CreateLoader();
        Completeness = new Completeness<TState>(Cuts, _timeline, Order);
        CutMaker = new CutMaker<TState>(Context, table, Parts, _reissuer, Cuts, Completeness, Order)
        {
            FindPause = () => Authority?.Pause.FindReason(),
        };
        var erasureReport = new ErasureReport(_feeds, _intake, origin => _timeline.Reissues.Exists(origin, withPlace: false));
        Eraser = new EvidenceEraser(_feeds, _intake, table.HasAuthority, erasureReport)
        {
            KeepsForgotten = CutMaker.KeepsForgotten,
        };
        Authority = CreateAuthority(sources);
        Conditions = new Conditions<TState>(this);
        Farewell = new Farewell(Context, _gossip, _feeds, () => Snapshots.IsConverging || Cuts.IsConverging);
        Checkpoints = CreateCheckpoints();
        Context.Modules.Add(filter, _gossip, _rules, Snapshots, StateHashes, tracer, Cuts);
        Context.Modules.Add(Authority?.Confirmer, Authority, Conditions, Farewell, Checkpoints);

        bool IsKnown(string kind) => _timeline.Decoder.Actions.TryGetKind(kind, out _) || (table.HasAuthority && kind == Confirmation.Kind);
    }

    /// <summary>The modules, and what they share.</summary>
    public ModuleContext Context { get; }

    public Restamper<TState> Restamper { get; }

    /// <summary>The batches, frames and events since the last call of <see cref="TakeOutput"/>.</summary>
    public TurnOutput Output { get; } = new();

    /// <summary>
    /// Whether the driver runs the replays. If so, <see cref="EndTurn"/> begins a replay and leaves the rest to the driver
    /// (<see cref="Rewriting"/>). If not, <see cref="EndTurn"/> runs the whole replay.
    /// </summary>
    public bool DriverReplays { get; init; }

    /// <summary>When the next turn has to begin at the latest, on the same clock as the argument of <see cref="Tick"/>.</summary>
    public TimeSpan NextDeadline
    {
        get
        {
            // EndTurn writes again the updates that a fork has cut off. If it can do so now, begin the next turn at once.
            if ((_reissuer.IsDue && MayReissue) || Restamper.IsDue) return Now;
            var due = _timeline.HasUnmerged && Rewriting is null ? _timeline.UnmergedSince + LongestWaitForPull : TimeSpan.MaxValue;
            if (due < TimeSpan.MaxValue && _timeline.MergesFrom > due) due = _timeline.MergesFrom;
            if (Context.Jobs.Deadline < due) due = Context.Jobs.Deadline;
            foreach (var module in Context.Modules)
            {
                // Without a transport there are no heartbeats to send, so a store with nothing to do needs no turn.
                if (module.Deadline < due && !(module == _gossip && HasNoTransport && !IsConverging)) due = module.Deadline;
            }

            return due;
        }
    }

    /// <summary>
    /// Whether to write cut-off updates again now. An awaited answer or snapshot may show that another process of this peer has done so
    /// already. A second copy would have no effect, but could bring erased data back into all logs.
    /// </summary>
    private bool MayReissue => !_gossip.IsPulling && !AwaitsSnapshot;

    private bool AwaitsSnapshot => Snapshots.IsComing || Cuts.IsConverging;

    /// <inheritdoc cref="OwnActions{TState}.Write"/>
    public WriteResult Write(int kind, object action, long wallClock, bool mustTakeEffect)
    {
        Context.AssertLocked();
        return _actions.Write(kind, action, wallClock, mustTakeEffect);
    }

    /// <summary>Writes an action as a store's <c>Dispatch</c> does.</summary>
    /// <exception cref="ActionRefusedException">The action is refused.</exception>
    public Stamp Dispatch(int kind, object action, long wallClock) => Write(kind, action, wallClock, Table.JudgesAlone(kind)).StampOrThrow();

    /// <summary>Notes that the transport is connected, and sends the updates that were written while it was not.</summary>
    public void Connected(TimeSpan now)
    {
        Context.IsConnected = true;
        _gossip.Connected(now);
        if (_own.Connected() is not { } firstToSend) return;

        // A peer may close as soon as it has these updates. It serves this one only if it has heard of it by then.
        if (ReachesEveryPeer) _gossip.SendHeartbeatNow();
        _gossip.BroadcastUnsent(_own.Feed, firstToSend);
    }

    public void Disconnected()
    {
        Context.IsConnected = false;
        _own.Disconnected();
    }

    /// <summary>Asks other peers for the updates that were in lost frames.</summary>
    public void FramesLost(TimeSpan now) => _gossip.PlanPull(null, now);

    /// <summary>Reads a frame from another peer, and passes the changes of the feeds on to the history.</summary>
    public void Receive(byte[] frame, TimeSpan now)
    {
        foreach (var _ in ReceiveInSteps(frame, now))
        {
        }
    }

    /// <summary>
    /// Does the same as <see cref="Receive"/>, but in steps. Enumerate the result to its end before the next frame. Actions may be
    /// dispatched between two steps.
    /// </summary>
    /// <returns>At least one step.</returns>
    public IEnumerable<WorkStep> ReceiveInSteps(byte[] frame, TimeSpan now)
    {
        var arrival = new Arrival(Context.Now = now);
        foreach (var step in Context.Messages.Receive(frame, arrival))
        {
            PassOnFeedChanges();
            yield return step;
        }

        PassOnFeedChanges();

        // If the frame shows that another process has written under this peer's source, change to a new source.
        if (arrival.NewSourceReason is { } reason) ChangeSource(reason);
        yield return default;
    }

    /// <inheritdoc cref="Timeline{TState}.KeysAdded"/>
    public void KeysAdded()
    {
        _reissuer.KeysAdded();
        foreach (var module in Context.Modules) module.KeysAdded();
        _timeline.KeysAdded(Now);
    }

    /// <summary>Replays the log with code that Hot Reload has edited. From now on the state is neither saved, compared nor cut.</summary>
    public void CodeReloaded()
    {
        Context.IsCodeReloaded = true;
        _timeline.ReplayAll(Now);
    }

    /// <summary>Lets the modules do what is due at this time, such as sending a heartbeat.</summary>
    public void Tick(TimeSpan now)
    {
        Context.Now = now;
        Context.Requests.EndTurn();
        foreach (var module in Context.Modules) module.Tick(now);
    }

    /// <summary>
    /// Ends the turn: merges all new updates with one replay, and puts the batches to store and the frames to send into
    /// <see cref="Output"/>. Dispatching may go on while these are stored.
    /// </summary>
    public void EndTurn(TimeSpan now)
    {
        _intake.EndTurn();
        PassOnFeedChanges();
        AdvanceCut();
        LoadAfterClosedGaps();
        var hasTurnedBack = RestampAndReissue();
        EraseOriginals();
        HandOutBatches();
        ReadOrderAndConfirm();
        _gossip.BroadcastForks();
        MergeIfDue(now, isUrgent: hasTurnedBack);
        CheckMergedHistory();
    }

    /// <summary>Returns the output since the last call.</summary>
    public TurnOutput TakeOutput() => Output.Take();

    /// <summary>Notes that the batches of the last output are durable.</summary>
    public void Stored() => _own.Outbox.Stored();

    /// <summary>
    /// Notes that storing the batches of the last output has failed. Removes all of this peer's own updates that are not durable. No other
    /// peer has seen them.
    /// </summary>
    /// <returns>The stamps of the removed updates.</returns>
    public ImmutableArray<Stamp> StoringFailed()
    {
        _feeds.Withdraw(_own.Feed, _own.Outbox.LastDurable);
        var removed = _timeline.RemoveUnstored(_own.Index, _own.Outbox.LastDurable);
        _own.Outbox.Discard();
        return removed;
    }

    /// <summary>
    /// Changes to a new source with a random incarnation. Updates that are not stored yet move to the feed of the new source. From then on,
    /// the old feed is treated like the feed of another peer.
    /// </summary>
    /// <param name="reason">
    /// Why this peer needs a new source, as the end of a sentence: "This peer writes under a new source, because …".
    /// </param>
    public void ChangeSource(string reason)
    {
        var oldFeed = _own.Feed;
        _own.ChangeSource();
        if (Cut is { } cut) _own.Outbox.SetCut(cut.Hash.Prefix);
        Output.Self = _intake.Self = Self;
        var moved = _timeline.MoveUnstored(oldFeed, _own.Feed, _own.Outbox.Unstored());

        // Each room of a restored host changes its source, and must not read its whole log for that.
        if (Authority is null) Order?.Rebuild();
        else Authority.Order.RebuildAfterSaved();
        _gossip.ChangeSource(Self);
        Output.Raise(new IncarnationChanged(oldFeed.Source, Self, reason, moved));
    }

    /// <inheritdoc cref="FeedIntake.Block"/>
    public void Block(PeerId author, string reason)
    {
        _intake.Block(author, reason);
        PassOnFeedChanges();
    }

    /// <summary>Ends the block of an author, and asks other peers for its updates.</summary>
    public void Unblock(PeerId author)
    {
        if (_intake.Unblock(author)) FramesLost(Now);
    }

    /// <summary>Takes back the stamps of a wrong clock, and writes again the updates that this or a fork has cut off.</summary>
    /// <returns>Whether this peer's logical time has gone back.</returns>
    private bool RestampAndReissue()
    {
        if (_feeds.OrdersByClock && Order is not null && MayReissue && Conditions.TimeLimit is { } limit)
            Restamper.FollowAuthority(Order, limit);
        var isRestampAsked = Restamper.IsDue;
        var hasTurnedBack = Table.OrdersByClock && Order is null && Restamper.EndTurn();

        var mustReissue = hasTurnedBack && (isRestampAsked || !AwaitsSnapshot);
        if (_reissuer.IsDue && (mustReissue || MayReissue)) _reissuer.ReissueAll(Now);
        return hasTurnedBack;
    }

    /// <summary>The order knows an update by the hash of its batch, so it reads this peer's updates only once these are batches.</summary>
    private void ReadOrderAndConfirm()
    {
        Order?.Read();
        if (Authority?.Confirmer.Confirm() == true) HandOutBatches();
    }

    /// <summary>While a pull awaits its answer, the merge is delayed, but no longer than <see cref="LongestWaitForPull"/>.</summary>
    private void MergeIfDue(TimeSpan now, bool isUrgent)
    {
        if (!_timeline.HasUnmerged || Rewriting is not null) return;
        var waitsForPull = _gossip.IsPulling && now - _timeline.UnmergedSince < LongestWaitForPull;
        if (isUrgent || (!waitsForPull && now >= _timeline.MergesFrom)) _timeline.Merge(DriverReplays);
    }

    /// <summary>These checks read the history, so they wait until it contains all received updates.</summary>
    private void CheckMergedHistory()
    {
        if (_timeline.HasUnmerged || Rewriting is not null) return;
        _minimumVersion.Check(_timeline);
        if (_intake.WaitingCount > 0) _admissions.Ask(_intake, GetHistory);
    }

    private void HandOutBatches()
    {
        if (_own.HandOutBatches(Output) is { } firstToSend) _gossip.BroadcastBatches(_own.Feed, firstToSend);
    }

    private static byte[] DrawSecret(Random random)
    {
        var secret = new byte[32];
        random.NextBytes(secret);
        return secret;
    }

    /// <summary>Applies an admission's answer about a waiting batch. Appends the batches that may enter now to their feed.</summary>
    private void Answer(WaitingBatch waiting, bool mayEnter)
    {
        var hasEntered = _intake.Answer(waiting, mayEnter, Now);
        PassOnFeedChanges();
        if (hasEntered) _gossip.Entered(_intake.IsDrained(waiting.Source), Now);
    }

    /// <summary>Passes the changes of feeds on to the history.</summary>
    private void PassOnFeedChanges()
    {
        Context.AssertLocked();
        try
        {
            _reissuer.Follow(_intake.Changes);
            Restamper.Follow(_intake.Changes);
            Eraser.Report.Follow(_intake.Changes);
            _timeline.Follow(_intake.Changes, Now);
            _loader?.Follow(_intake.Changes);
        }
        finally
        {
            _intake.ClearChanges();
        }
    }
}
