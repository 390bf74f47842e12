using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>Forks, and other processes that write under this peer's own source.</content>
internal sealed partial class GossipProtocol
{
    // Probes are the messages with which two peers search for the place of a fork (Bisection). This peer answers or begins at most this
    // many between two ticks, so that nobody can flood it with them. If a search stops for this reason, the next pull begins it again.
    private const int MaxProbesPerTurn = 64;

    // A random number that identifies this opening of the store. It distinguishes the heartbeats of this peer from those of another process
    // that uses the same source.
    private readonly ulong _session;

    private TimeSpan? _firstTick;
    private int _probes;

    /// <summary>
    /// Changes the source of this peer. Sends a leave message for the old source, and soon a heartbeat under the new one.
    /// </summary>
    public void ChangeSource(Source self)
    {
        Leave();
        _context.Self = self;
        _sessionSignature = _feeds.Signatures.SignSession(self, _session);
        _addresses.Clear();
        (_heartbeatDue, _isHeartbeatWanted) = (TimeSpan.Zero, true);

        // Stop waiting for the answer to a pull, because it is addressed to the old source. Pull again at once. That also brings any
        // batches of the last frame that could not enter the feeds before the source changed.
        _planner.Plan(new PlannedPull(null, TimeSpan.Zero));
        (_pull, Missing) = (null, 0);
    }

    /// <summary>
    /// Broadcasts proofs of the forks that this peer has found. If a proof does not reach a peer, the digests of the two peers differ.
    /// That peer then pulls the proof.
    /// </summary>
    public void BroadcastForks()
    {
        foreach (var proof in _forks.TakeFound())
        {
            if (proof.Bytes.Length <= MaxProofBytes) Send(null, ProofMessage.ToFrame(_store, Self, proof));
        }
    }

    /// <summary>
    /// The longest frame that may hold a proof. A proof that lists many batches or kinds can be too long for the medium. It is then sent in
    /// fragments.
    /// </summary>
    private int MaxProofFrameBytes => Math.Max(MaxFrameBytes, WireLimits.MinFrameBytes);

    private int MaxProofBytes => MaxProofFrameBytes - FrameOverhead;

    private IEnumerable<WorkStep> ReceiveLiveProofs(byte[][] proofs, Arrival arrival) =>
        ReceiveProofs(proofs, arrival) > 0 ? _reissues.Retry(ReceiveLive, arrival.Now) : [];

    /// <returns>How many of the proofs were new.</returns>
    private int ReceiveProofs(byte[][] proofs, Arrival arrival)
    {
        var (taken, isOwn) = _intake.TakeProofs(arrival.Sender!.Value, Array.ConvertAll(proofs, bytes => ForkProof.Read(bytes, _store)));
        if (isOwn) arrival.NewSourceReason = "its feed has two branches";
        return taken;
    }

    private void ReceiveProbe(ProbeMessage probe, Arrival arrival)
    {
        var (from, now) = arrival;
        if (!_feeds.TryGet(probe.Source, out var feed) || ++_probes > MaxProbesPerTurn) return;
        if (!_requests.MayAnswer(from, probe.Token, now)) return;
        var (next, batch) = Bisection.Answer(feed, probe);
        if (next is not null) SendProbe(from, next);
        if (batch is not { } index || !MaySend(feed.Source, from)) return;

        // The branches part at this batch, so send it. The other peer must be able to check its signature, so also send the batches after
        // it, up to the next signed one. In a store without signatures, the batch alone is enough. If only a fork proof covers the batch,
        // send the proof, too. Use a ReplyMessage then, although the peer has sent no pull: no other message carries both batches and
        // proofs.
        var run = _feeds.RunFrom(feed, index);
        if (run.Count == 0) return;
        var section = new BatchSection(feed.Source, feed.HashBefore(index).Prefix, [.. run]);
        var isProofNeeded = _feeds.Signatures.AreRequired && run[^1].Signature.IsEmpty;
        var answer = isProofNeeded
            ? ReplyMessage.ToFrame(
                _store, Self, request: 0, more: false, sections: [], branches: [section], proofs: [_feeds.Proofs.Of(feed.Source)!])
            : LiveMessage.ToFrame(_store, Self, section);

        // Send nothing if the frame holds a proof and is too large. A run alone is not checked, because every transport should carry it.
        if (!isProofNeeded || answer.Length <= MaxProofFrameBytes) _requests.Answer(from, answer, now);
    }

    /// <summary>Begins to search for the place where a feed's branches part. The search ends with a fork proof.</summary>
    private void Bisect(Feed feed, Source with, string detail, TimeSpan now)
    {
        // Report the fork now only in a store without signatures. A store with signatures reports it once there is a proof.
        if (!_feeds.Signatures.AreRequired) _forks.Report(feed.Source, with, detail);

        // The other peer answers a probe only after greetings were exchanged. If they were not, pull instead: a pull begins with greetings,
        // and finds the fork too.
        if (!_addresses.IsProven(with)) PlanPull(with, now);
        else if (feed.BatchCount > 0 && ++_probes <= MaxProbesPerTurn) SendProbe(with, Bisection.Begin(feed));
    }

    /// <summary>If clones share the address, any of them may hold the other branch, so each gets the probe.</summary>
    private void SendProbe(Source peer, ProbeMessage probe)
    {
        if (!_addresses.IsProven(peer)) _requests.Greet(peer, shown: null, asks: true);
        foreach (var token in _addresses.TokensFrom(peer)) Send(peer, (probe with { Token = token }).ToFrame(_store, Self));
    }

    /// <summary>
    /// Receives a heartbeat under this peer's own source. If it names another session, this peer concludes that another process uses the
    /// source, and that it needs a new one. But it does so only after its own session has lasted longer than
    /// <see cref="GossipOptions.PeerTimeout"/>. Until then, the heartbeat may be a delayed one that this peer sent before its store was
    /// opened again.
    /// </summary>
    private void ReceiveOwnHeartbeat(HeartbeatMessage heartbeat, Arrival arrival)
    {
        if (heartbeat.Session == _session) return;
        if (!_feeds.Signatures.IsSessionOf(Self, heartbeat.Session, heartbeat.Signature.Span))
        {
            _refusals.Add(Self, Refusal.BadSignature, "a heartbeat under this peer's own source, which it has not signed");
            return;
        }

        if (_firstTick is { } start && arrival.Now - start > _options.PeerTimeout)
            arrival.NewSourceReason = "another process uses the same source";
    }

    /// <summary>
    /// Whether a peer holds updates of our own feed that we do not have. Our updates are durable before they are sent. So either another
    /// process has written under our source, or our storage has lost updates.
    /// </summary>
    private bool HasMoreOfOwnFeed(PullMessage pull)
    {
        if (!_feeds.TryGet(Self, out var own)) return false;
        foreach (var entry in pull.Digest)
        {
            if (entry.Source != Self) continue;

            // The peer holds other updates if our feed does not have the sequence and chain hash that its digest names. But return false if
            // that sequence is inside the part that a snapshot has replaced: the chain hashes there are not known, and the peer holds less
            // than we do.
            return entry.Sequence >= own.CoveredSequence && !(own.TryGetHashAt(entry.Sequence, out var hash) && hash.Prefix == entry.Hash);
        }

        return false;
    }

    /// <summary>
    /// The fork proofs of the frozen feeds for which this peer wants evidence: the batches that the fork has cut off. This peer always
    /// wants the evidence of its own earlier sources, to write their updates again. If its broadcasts reach only neighbours, it also wants
    /// the evidence of all other peers, to pass it on to the authors.
    /// </summary>
    private IEnumerable<ForkProof> WantedEvidence() =>
        _feeds.Proofs.All.Where(proof => proof.Source != Self && (proof.Source.Peer == Self.Peer || !ReachesEveryPeer));

    /// <summary>A hash of the fork proofs that <see cref="WantedEvidence"/> returns; 0 if there are none.</summary>
    private ulong HashOfWantedEvidence() => WantedEvidence().Aggregate(0UL, static (wanted, proof) => wanted ^ proof.Hash);
}
