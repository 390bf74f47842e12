using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>Anti-entropy: sends pulls, which ask other peers for missing updates, and answers the pulls of other peers.</content>
internal sealed partial class GossipProtocol
{
    // How many sources a routine pull covers if the other peer's heartbeats show nothing new (PullScope.IsSample).
    private const int SampledSources = 16;

    // Sources whose next batch cannot enter its feed now. Pulls leave them out, because their batches could fill every answer.
    private readonly HashSet<Source> _excluded = [];
    private readonly EvidenceHints _evidenceHints = new();
    private readonly AnswerWindow _window;
    private readonly PullPlanner _planner;

    private PullUnderWay? _pull;

    // How many request ids were created for pulls and comparisons.
    private uint _requestsDrawn;

    // The first 8 bytes of the hash of the cut that pulls name; 0 if there is none.
    private ulong _cutHash;

    // While this is set, the end of a pull does not show that this peer has caught up. The asked peer leaves out a feed if this peer lacks
    // batches of it that the asked peer has replaced by a snapshot. The flag is cleared when the next planned pull begins.
    private bool _pullMayBeIncomplete;

    /// <summary>Raised before a pull is answered. Frames that a handler sends arrive before the answer.</summary>
    public event Action<PullMessage, Arrival>? Answering;

    /// <summary>Raised when a pull has brought all that a peer had.</summary>
    public event Action<Source>? CaughtUp;

    public long PullsStarted { get; private set; }

    /// <summary>Whether the last pull has left out feeds that this peer will take later, such as those over a quota.</summary>
    public bool HasLeftOutFeeds => _excluded.Any(source => !_intake.IsBlocked(source.Peer));

    /// <summary>
    /// How many updates this peer still lacks, as the last answer to a pull has reported. It is reset to 0 if a pull is given up.
    /// </summary>
    public ulong Missing { get; private set; }

    /// <summary>
    /// Whether this peer is reading what it lacks from somewhere else, such as an archive. Meanwhile it postpones the pull that it has
    /// planned, so that peers do not ask one another for the same batches.
    /// </summary>
    public bool ReadsElsewhere { get; set; }

    /// <summary>
    /// Whether this peer waits for an answer, or <see cref="ReadsElsewhere"/>. Meanwhile the history delays merging for a short time, to
    /// merge all updates together.
    /// </summary>
    public bool IsPulling => _pull is not null || ReadsElsewhere;

    /// <summary>Notes that the log begins with a cut. Pulls name it from now on, and the feeds may lack batches that follow it.</summary>
    public void BeginWith(CutChain cut, TimeSpan now)
    {
        (_cutHash, _pullMayBeIncomplete) = (cut.Hash.Prefix, true);
        SendHeartbeatSoon(now);
        PlanPull(null, now);
    }

    /// <summary>Notes that a peer has a better cut. If this peer is pulling from it, the answer may leave out feeds.</summary>
    public void NoteBetterCut(Source peer) => _pullMayBeIncomplete |= _pull?.From == peer;

    private void ReceivePull(PullMessage pull, Arrival arrival)
    {
        var (from, now) = arrival;
        if (!_requests.MayAnswer(from, pull.Token, now)) return;
        var quotas = _context.Options.Quotas;
        if (pull.Digest.Length > quotas.MaxDigestSources)
        {
            _refusals.Add(
                from,
                Refusal.OverQuota,
                $"its digest names {pull.Digest.Length} sources, more than {quotas.MaxDigestSources} "
                + $"({nameof(Quotas)}.{nameof(Quotas.MaxDigestSources)})");
            return;
        }

        // If the asker's digest claims updates of this peer's own feed that this peer lacks, this peer needs a new source. But where
        // signatures are required, do not believe the digest: only batches that are signed with this peer's key prove the claim. The pull
        // that is planned below asks for them.
        if (!_feeds.Signatures.AreRequired && HasMoreOfOwnFeed(pull))
            arrival.NewSourceReason = "a peer holds updates of this peer's source that this peer never wrote, or has lost";
        if (Members.NotesLacks && Members.TryGet(from, out var asker)) asker!.Lacks = Pulls.FindLacks(_feeds, pull, asker.Lacks ?? []);
        var budget = (int)Math.Min(pull.Budget, (uint)_requests.Budget);
        var answer = Pulls.Respond(_feeds, pull, budget, MaxProofBytes, feed => MaySend(feed, from));
        foreach (var feed in answer.Forked) Bisect(feed, from, "the peer's digest names another chain", now);
        var reply = ReplyMessage.ToFrame(
            _store, Self, pull.Request, answer.More, answer.Sections, answer.Branches, answer.Proofs, answer.Missing);
        Answering?.Invoke(pull, arrival);
        _requests.Answer(from, reply, now);
        if (!answer.AskerIsAhead || NoteAskerIsAhead(from, pull) is not { } theirs) return;

        // Pull from the asker. If its pull was about all sources, 'theirs' is the hash of its whole digest. Then plan with that hash, so
        // that the planned pull is dropped if this peer catches up before it is due. A hash of only some sources is of no use for that.
        if (pull is { First: null, End: null, Parts: null }) _planner.PlanPull(from, theirs, session: null, _options.PullJitter, now);
        else PlanPull(from, now);
    }

    /// <summary>
    /// Decides whether to pull from an asker that holds something that this peer lacks. Remembers the digests of both peers.
    /// </summary>
    /// <returns>
    /// The hash of the asker's digest if this peer should pull from the asker; otherwise <see langword="null"/>. This peer does not pull if
    /// neither digest has changed since the last time. The asker then only has batches that this peer cannot take, and the two peers would
    /// pull from each other without end.
    /// </returns>
    private ulong? NoteAskerIsAhead(Source from, PullMessage pull)
    {
        var theirs = pull.Digest.Aggregate(pull.Cut, static (hash, entry) => hash ^ entry.Hash);
        foreach (var entry in pull.Proofs) theirs ^= entry.Hash;

        // Pull from an asker that is not a member (a peer known by its heartbeats) only if the table of members is full: the asker may then
        // have sent heartbeats and lost its place there. If the table has room, the asker probably sends no heartbeats. Such a peer only
        // asks, and would not answer.
        if (!Members.TryGet(from, out var member)) return Members.Count >= _options.MaxPeers ? theirs : null;
        if (member!.LastAhead == (theirs, _feeds.DigestHash)) return null;
        member.LastAhead = (theirs, _feeds.DigestHash);
        return theirs;
    }

    private IEnumerable<WorkStep> ReceiveReply(ReplyMessage reply, Arrival arrival)
    {
        var (from, now) = arrival;
        NoteAnswer(from);
        foreach (var step in BatchSection.ReadBatches(reply.Sections)) yield return step;
        var before = _feeds.DigestHash;
        var firstNew = _feeds.TryGet(from, out var feed) ? feed.BatchCount : 0;
        var excluded = _excluded.Count;
        var taken = ReceiveProofs(reply.Proofs, arrival);

        // The next answer may bring more proofs. Wait for them only while new ones come, because some proofs never do.
        var waitsForProofs = reply.More && taken > 0;
        foreach (var progress in reply.Sections.SelectMany(section => ReceiveSection(section, arrival, waitsForProofs)))
        {
            taken += progress;
            yield return default;
        }

        // Count newly excluded sources as progress too: the next pull leaves them out, so its answer has room for other sources.
        taken += _excluded.Count - excluded;

        // Do not relay pulled batches: there may be many, and neighbours may hold them already. An early heartbeat tells neighbours that
        // the digest has changed, and they pull the batches that they lack.
        if (!ReachesEveryPeer && _feeds.DigestHash != before) SendHeartbeatSoon(now);

        var isResumed = TryResume(from, reply.Request, now);
        if (reply.More && !isResumed) _window.NoteLate(reply.Request, now);

        // Any peer may send a reply. Only the awaited one ends the pull.
        if (_pull is not { WaitsForToken: false, FirstComparedGroup: null } pull) yield break;
        if (pull.Request != reply.Request || pull.From != from) yield break;

        // In a large room, broadcast the new batches that the answering peer wrote itself. It probably wrote them while nobody heard it,
        // and it would take long until everybody has asked for them. Do this only for an awaited reply. Otherwise somebody could send one
        // reply to all peers, and each of them would send its batches to all others.
        if (IntervalsPerHeartbeat > 1 && _feeds.TryGet(from, out feed)) BroadcastBatches(feed, firstNew);

        _pull = null;
        _planner.NoteRoundTrip(pull, now);
        if (reply.More) _window.NoteFull(now - pull.SentAt);
        else _window.Reset();
        var scope = pull.Scope;
        if (scope.IsSample)
        {
            // If the sample shows that this peer lacks something, plan a pull for all sources.
            if (taken > 0 || reply.More) PlanPull(from, now);
            yield break;
        }

        Missing = reply.More ? reply.Missing : 0;

        // If the other peer has more, repeat the pull, but only if this answer brought progress.
        if (reply.More && taken > 0)
        {
            StartPull(from, scope, now);
            yield break;
        }

        // If the answer brought no progress and no more sources can be excluded, ask again, only for the sources that this peer's digest
        // names. Batches that this peer cannot take may have filled this answer. In the next one, sources that are new to this peer take no
        // room.
        if (reply.More && _excluded.Count == PullMessage.MaxExcluded && !scope.OnlyNamed)
        {
            StartPull(from, scope with { OnlyNamed = true }, now);
            yield break;
        }

        // If the answer has brought all of the member's evidence, remember that, so that it is not pulled again. For that, the pull must
        // have begun at the first source (First is null), because only such pulls ask for evidence, and the answer must be complete. After
        // an incomplete answer, the next pull may bring the rest, because it begins with the evidence of a random forked feed.
        if (scope.First is null && !reply.More && Members.TryGet(from, out var member)) member!.EvidenceTaken = pull.Evidence;

        // Go on with the sources that did not fit this pull, then with the groups that were not compared yet. If nothing is left, report
        // that this peer has caught up with the other one, unless the answer may have left something out or batches wait for an admission.
        if (pull.End is { } nextPage) StartPull(from, scope with { First = nextPage, OnlyNamed = false }, now);
        else if (scope.NextGroup is { } nextGroup) StartComparison(from, nextGroup, now);
        else if (!reply.More && _intake.WaitingCount == 0 && !_pullMayBeIncomplete) NoteCaughtUp(from);
    }

    private void NoteAnswer(Source peer)
    {
        if (Members.TryGet(peer, out var member)) member!.OwesAnswer = false;
    }

    private void NoteCaughtUp(Source peer)
    {
        NoteAnswer(peer);
        _context.Output.ReconciledPeers.Add(peer);
        CaughtUp?.Invoke(peer);
    }

    /// <summary>
    /// Sends a planned pull. A routine pull (<see cref="PlannedPull.IsRoutine"/>) from a peer whose heartbeats show nothing new asks only
    /// about a sample of the sources, because a digest may name thousands.
    /// </summary>
    private void StartPlanned(PlannedPull planned, TimeSpan now)
    {
        _excluded.Clear();
        foreach (var source in _intake.SourcesToSkip(now)) Exclude(source);
        _evidenceHints.Clear();
        _pullMayBeIncomplete = false;
        if (planned.From is { } from)
        {
            StartPull(from, PullScope.Everything, now);
        }
        else if (Members.PickPartner(_feeds.DigestHash) is { } partner)
        {
            var isSample = planned.IsRoutine
                && _feeds.Count > SampledSources
                && partner.DigestHash is { } theirs
                && !HasNews(theirs, now);
            Source? first = isSample ? _feeds[_context.Random.Next(_feeds.Count)].Source : null;
            StartPull(partner.Source, new PullScope { First = first, IsSample = isSample }, now);
        }
    }

    /// <summary>
    /// Sends a pull. If the digest is long, first sends a comparison (<see cref="CompareMessage"/>): the peers compare hashes of groups of
    /// sources, so that the pull lists only what differs.
    /// </summary>
    private void StartPull(Source from, PullScope scope, TimeSpan now, bool isRestarted = false)
    {
        // If the other peer has not shown this peer's token yet, greet it, and let the pull wait. A digest may be long, so otherwise
        // somebody could use forged frames to direct long digests at another peer.
        // Also greet first while an answer is overdue. The peer's greeting follows that answer, so a slow link does not carry it twice.
        var isProven = _addresses.IsProven(from);
        if (!isProven || _overdue is not null)
        {
            _pull = new PullUnderWay(from, Request: 0, scope, End: null, Evidence: default, now)
            {
                WaitsForToken = true,
            };
            _requests.Greet(from, shown: isProven ? _addresses.TokenFrom(from) : null, asks: true);
            return;
        }

        if (scope == PullScope.Everything && MayCompare(from))
        {
            StartComparison(from, firstGroup: 0, now, isRestarted);
            return;
        }

        var request = _addresses.CreateRequestId(++_requestsDrawn);
        Source[] wanted = [.. WantedEvidence().Select(static proof => proof.Source)];
        var sources = scope.IsSample ? SampledSources : PullMessage.MaxSources;
        var message = Pulls.Ask(
            _feeds, request, _window.Bytes, scope.First, _excluded, _evidenceHints, wanted, MaxFrameBytes, sources, scope.Parts) with
        {
            OnlyNamed = scope.OnlyNamed,
            Cut = _cutHash,
        };
        var evidence = Members.TryGet(from, out var member) ? (member!.EvidenceHash, HashOfWantedEvidence()) : default;
        _pull = new PullUnderWay(from, request, scope, message.End, evidence, now) { IsRestarted = isRestarted };
        PullsStarted++;
        foreach (var token in _addresses.TokensFrom(from)) Send(from, (message with { Token = token }).ToFrame(_store, Self));
    }

    /// <inheritdoc cref="PullPlanner.PlanPull(Source?, TimeSpan)"/>
    public void PlanPull(Source? from, TimeSpan now) => _planner.PlanPull(from, now);

    /// <inheritdoc cref="PullPlanner.HasNews"/>
    public bool HasNews(ulong digest, TimeSpan now) => _planner.HasNews(digest, now);

    /// <summary>Pulls from a peer at once. No other pull may be under way.</summary>
    public void PullNow(Source from, TimeSpan now) => StartPull(from, PullScope.Everything, now);
}
