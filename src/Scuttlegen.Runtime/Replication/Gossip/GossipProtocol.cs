using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Scuttlebutt gossip as a state machine. It takes frames and ticks, and returns frames and events. It has no clock, thread or socket. New
/// batches are broadcast. A peer that misses a batch sends a pull, which lists what the peer holds. The answer brings what the peer lacks.
/// The peer repeats this until nothing is missing. (R. van Renesse et al., "Efficient Reconciliation and Flow Control for Anti-Entropy
/// Protocols", 2008.)
/// </summary>
internal sealed partial class GossipProtocol : Module
{
    private const int FrameOverhead = ModuleContext.FrameOverhead;

    private readonly ModuleContext _context;
    private readonly StoreId _store;
    private readonly FeedSet _feeds;
    private readonly FeedIntake _intake;
    private readonly ForkReports _forks;
    private readonly ChainHash _fingerprint;
    private readonly GossipOptions _options;
    private readonly Refusals _refusals;
    private readonly Requests _requests;
    private readonly Addresses _addresses;
    private readonly WaitingReissues _reissues = new();
    private ReadOnlyMemory<byte> _sessionSignature;

    // When the present heartbeat interval ends.
    private TimeSpan _heartbeatDue;

    // When to plan the next routine pull, which is sent even if all heartbeats show the same digest.
    private TimeSpan _reconcileDue;

    /// <param name="context">The peer.</param>
    /// <param name="feeds">The feeds.</param>
    /// <param name="intake">Decides which received batches enter the feeds.</param>
    /// <param name="forks">Reports forks.</param>
    /// <param name="fingerprint">The hash of the code on which this peer's state depends, for heartbeats.</param>
    public GossipProtocol(ModuleContext context, FeedSet feeds, FeedIntake intake, ForkReports forks, ChainHash fingerprint)
    {
        (_context, _store, _feeds, _intake, _forks, _fingerprint) = (context, context.Store, feeds, intake, forks, fingerprint);
        (_options, _refusals, _requests) = (context.Options.Gossip, context.Refusals, context.Requests);
        _addresses = _requests.Addresses;
        _session = (ulong)context.Random.NextInt64();
        _sessionSignature = feeds.Signatures.SignSession(Self, _session);
        _window = new AnswerWindow(context);
        Greeted += _window.NoteGreeted;
        _planner = new PullPlanner(context, feeds);

        // Heartbeats, live batches and proofs under this peer's own source can show that another process uses this source.
        var messages = context.Messages;
        messages.Add(MessageType.Heartbeat, HeartbeatMessage.Read, ReceiveHeartbeat, alsoFromSelf: true);
        messages.AddInSteps(MessageType.Live, LiveMessage.Read, ReceiveLive, alsoFromSelf: true);
        messages.AddInSteps(MessageType.Proof, ProofMessage.Read, ReceiveLiveProofs, alsoFromSelf: true);
        messages.Add(MessageType.Leave, ReadLeave, ReceiveLeave);
        messages.Add(MessageType.Greeting, GreetingMessage.Read, ReceiveGreeting);
        messages.Add(MessageType.Pull, PullMessage.Read, ReceivePull);
        messages.AddInSteps(MessageType.Reply, ReplyMessage.Read, ReceiveReply);
        messages.Add(MessageType.Compare, CompareMessage.Read, ReceiveComparison);
        messages.Add(MessageType.Differences, DifferencesMessage.Read, ReceiveDifferences);
        messages.Add(MessageType.Probe, ProbeMessage.Read, ReceiveProbe);
    }

    public override TimeSpan Deadline
    {
        get
        {
            var due = IsResting ? _heartbeatDue + (RestingIntervals * _options.HeartbeatInterval)
                : _heartbeatDue < _reconcileDue ? _heartbeatDue : _reconcileDue;
            var pullDue = _pull?.SentAt + _window.Timeout ?? (IsPulling ? null : _planner.Due);
            return pullDue < due ? pullDue.Value : due;
        }
    }

    public override bool IsConverging => IsPulling;

    /// <summary>Set in a store with an authority.</summary>
    public IFeedFilter? Filter { get; set; }

    private Source Self => _context.Self;

    private Membership Members => _context.Members;

    private int MaxFrameBytes => _context.MaxFrameBytes;

    // If a broadcast reaches only neighbours, this peer relays the batches that are new to it.
    private bool ReachesEveryPeer => _context.ReachesEveryPeer;

    /// <summary>
    /// Call this when the transport has connected, for the first time or again. The next <see cref="Tick"/> sends a heartbeat, and a pull
    /// follows soon.
    /// </summary>
    public void Connected(TimeSpan now)
    {
        (_heartbeatDue, _isHeartbeatWanted) = (now, true);
        _reconcileDue = now + _context.Jitter(_options.PullJitter);

        // Ask that neighbour again, because it may be the only one with the missing updates.
        if (!ReachesEveryPeer && _pull is { } abandoned) PlanPull(abandoned.From, now);
        (_pull, _overdue, Missing) = (null, null, 0);
        _window.NoteLost();
        _planner.Connected();
    }

    /// <summary>
    /// Sends a heartbeat and a pull if they are due. Removes members that have been silent for too long. If the answer to a pull has not
    /// come in time, stops waiting for it, and plans another pull.
    /// </summary>
    public override void Tick(TimeSpan now)
    {
        _firstTick ??= now;
        _planner.NoteDigest(now);
        _probes = 0;
        if (now >= _heartbeatDue) EndHeartbeatInterval(now);
        if (_pull is { } pull && now >= pull.SentAt + _window.Timeout)
        {
            _window.NoteMissed(pull.Request, pull.SentAt);
            if (Members.TryGet(pull.From, out var asked)) asked!.HasNotAnswered = asked.OwesAnswer = true;
            StopWaiting(pull, now);
        }

        if (now >= _reconcileDue)
        {
            // Plan the routine pull. The next one follows after a random time: ReconcileInterval on average, and longer in a large room.
            _planner.Plan(new PlannedPull(null, now + _context.Jitter(_options.PullJitter)) { IsRoutine = true });

            // A device whose digest differs from its host's says so at once, so a host rarely finds anything in this way.
            var slowness = _context.Options.Hosting is null ? Slowness : Math.Max(Slowness, Members.IntervalsToAsk);
            _reconcileDue = now + (slowness * ((_options.ReconcileInterval / 2) + _context.Jitter(_options.ReconcileInterval)));
        }

        _planner.DropPlannedIfCaughtUp(now);
        if (!IsPulling && _planner.TakeDue(now) is { } planned) StartPlanned(planned, now);
    }

    /// <summary>
    /// Call this when batches that waited for an admission (<see cref="AdmissionAttribute"/>) have entered their feed. If the transport
    /// reaches only neighbours, sends a heartbeat soon, to tell them that this peer's digest has changed. If no batch of the feed waits any
    /// more (<paramref name="isDrained"/>), plans a pull for the rest of the feed: pulls have left it out while its batches waited.
    /// </summary>
    public void Entered(bool isDrained, TimeSpan now)
    {
        if (!ReachesEveryPeer) SendHeartbeatSoon(now);
        if (isDrained) PlanPull(null, now);
    }

    /// <summary>Broadcasts a feed's batches from the index <paramref name="firstBatch"/> on, once the turn is stored.</summary>
    public void BroadcastBatches(Feed feed, int firstBatch, int mostFrameBytes = int.MaxValue)
    {
        if (Filter?.IsPrivate(feed.Source) == true) return;
        foreach (var frame in ToLiveFrames(feed, firstBatch, mostFrameBytes)) Send(null, frame);
    }

    /// <summary>
    /// Broadcasts the batches that were written without a connection. The new one may end soon, and an unfinished frame is lost whole. So
    /// the frames are as small as the first answer to a pull.
    /// </summary>
    public void BroadcastUnsent(Feed feed, int firstBatch) => BroadcastBatches(feed, firstBatch, AnswerWindow.FewestBytes);

    private IEnumerable<byte[]> ToLiveFrames(Feed feed, int firstBatch, int mostFrameBytes = int.MaxValue)
    {
        var room = Math.Min(MaxFrameBytes, mostFrameBytes) - FrameOverhead;
        for (var batch = firstBatch; batch < feed.BatchCount;)
        {
            var (section, size) = (new FeedSection(feed, batch, 0), BatchSection.MaxHeadBytes);

            // Fill the frame with whole runs, at least one. A run is the batches that one signature covers. Peers accept them only
            // together, so a run is never split between two frames.
            while (batch < feed.BatchCount && _feeds.EndOfRun(feed, batch, withProof: false) is var end and >= 0)
            {
                var run = new FeedSection(feed, batch, end + 1 - batch).Size - BatchSection.MaxHeadBytes;
                if (section.Count > 0 && size + run > room) break;
                (section, size, batch) = (section with { Count = end + 1 - section.First }, size + run, end + 1);
            }

            // Stop if no signature covers the remaining batches, because peers would reject them.
            if (section.Count == 0) yield break;
            yield return LiveMessage.ToFrame(_store, Self, section);
        }
    }

    /// <summary>Sends a leave message, so that others need not wait for the timeout.</summary>
    public void Leave()
    {
        var buffer = new byte[Frame.MaxHeadBytes + 1];
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, _store, Self, MessageType.Leave);
        writer.WriteArrayHeader(0);
        Send(null, writer.Written.ToArray());
    }

    private static bool ReadLeave(ref CborReader reader)
    {
        reader.SkipValue();
        return true;
    }

    private void ReceiveLeave(bool _, Arrival arrival)
    {
        var (from, now) = arrival;
        if (Members.Remove(from) is { } left) HandleLeft(left, now);

        // A peer sends its answers before its leave message, so none is on its way.
        if (_overdue?.From == from) _overdue = null;
    }

    private void ReceiveHeartbeat(HeartbeatMessage heartbeat, Arrival arrival)
    {
        var (from, now) = arrival;
        if (from == Self)
        {
            ReceiveOwnHeartbeat(heartbeat, arrival);
            return;
        }

        if (Filter is not null) heartbeat = heartbeat with { DigestHash = Filter.DigestOf(from, heartbeat) };
        var (member, isNew, replaced) = Members.Heard(from, now);
        if (replaced is not null) HandleLeft(replaced, now);
        member.Name = heartbeat.Name;
        member.DigestHash = heartbeat.DigestHash;
        member.Fingerprint = heartbeat.Fingerprint;
        member.EvidenceHash = heartbeat.EvidenceHash;
        member.KeepsHistory = heartbeat.KeepsHistory;
        member.Intervals = heartbeat.Intervals;
        NoteAsked(member, heartbeat);
        if (isNew)
        {
            _context.Raise(new PeerJoined(from, heartbeat.Name));

            // Send a heartbeat early, so that the new peer need not wait a whole interval to learn of this one. Skip this in a large room
            // (IntervalsPerHeartbeat > 1), where the new peer soon hears others anyway.
            if (IntervalsPerHeartbeat == 1) SendHeartbeatSoon(now);
        }

        foreach (var module in _context.Modules) module.HeartbeatReceived(member, heartbeat, now);
        if (_pull is { } pull && pull.From == from) _window.CheckForLoss(from, now - pull.SentAt);
        _planner.CompareDigests(from, heartbeat, now);
        if (heartbeat.DigestHash != _feeds.DigestHash) return;
        _context.Output.ReconciledPeers.Add(from);

        // Evidence is the batches that were cut off from forked feeds. Pull if this peer wants evidence and the member has some. Do not
        // pull if this peer has fetched all of it before, and neither the member's evidence nor the wanted feeds have changed since.
        var wanted = HashOfWantedEvidence();
        if (wanted != 0 && heartbeat.EvidenceHash != 0 && member.EvidenceTaken != (heartbeat.EvidenceHash, wanted)) PlanPull(from, now);
    }

    private void HandleLeft(Member member, TimeSpan now)
    {
        _context.Raise(new PeerLeft(member.Source, member.Name));
        foreach (var module in _context.Modules) module.PeerLeft(member, now);
    }

    public override void PeerLeft(Member member, TimeSpan now)
    {
        // The member will not answer, so ask another peer.
        _planner.PeerLeft(member.Source);
        if (_pull is { } pull && pull.From == member.Source) StopWaiting(pull, now);
    }

    /// <summary>Sends the next heartbeat early, after a short random delay.</summary>
    public void SendHeartbeatSoon(TimeSpan now)
    {
        _isHeartbeatWanted = true;
        var soon = now + _context.Jitter(_options.PullJitter);
        if (soon < _heartbeatDue) _heartbeatDue = soon;
    }

    /// <summary>Sends a frame to a peer; to all if <paramref name="peer"/> is <see langword="null"/>.</summary>
    private void Send(Source? peer, byte[] frame) => _context.Send(peer, frame);

    private bool MaySend(Source feed, Source to) => feed.Peer == to.Peer || Filter?.IsPrivate(feed) != true;
}
