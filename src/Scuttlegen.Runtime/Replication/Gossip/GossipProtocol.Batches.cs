using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <content>Batches that arrive: in answers to pulls, or live, which means without being asked for.</content>
internal sealed partial class GossipProtocol
{
    /// <summary>Raised with the author and the verdict if this peer does not keep a batch that it was offered.</summary>
    public event Action<Source, Verdict>? NotTaken;

    private IEnumerable<WorkStep> ReceiveLive(BatchSection[] sections, Arrival arrival)
    {
        foreach (var step in BatchSection.ReadBatches(sections)) yield return step;

        // An archive, and a storage that other processes share, pass their batches as live messages too. They answer no pulls.
        var mayPull = !ReadsElsewhere && arrival.Sender != Self;
        foreach (var section in sections)
        {
            var first = _feeds.TryGet(section.Source, out var feed) ? feed.BatchCount : 0;
            foreach (var _ in ReceiveSection(section, arrival, waitsForProofs: mayPull)) yield return default;

            // If the transport reaches only neighbours, relay the batches that have just entered the feed. Each peer relays a batch only
            // once, so the relaying ends even if the peers form a circle.
            if (!ReachesEveryPeer && _feeds.TryGet(section.Source, out feed)) Relay(feed, first);
        }
    }

    /// <summary>
    /// Sends batches on while they are being stored. If this peer loses them in a crash, it pulls them again. Only their author must store
    /// them first, or it could use their sequences again.
    /// </summary>
    private void Relay(Feed feed, int firstBatch)
    {
        if (Filter?.IsPrivate(feed.Source) == true)
        {
            // The author's other tabs need the originals, to show rejected work.
            foreach (var tab in Members.All)
            {
                if (tab.Source == feed.Source || tab.Source.Peer != feed.Source.Peer) continue;
                foreach (var frame in ToLiveFrames(feed, firstBatch)) Send(tab.Source, frame);
            }
            return;
        }

        foreach (var frame in ToLiveFrames(feed, firstBatch))
        {
            // An authority's confirmation has to wait for the disk. If the batches wait with it, each neighbour gets one write, not two.
            if (_context.Options.IsAuthority) Send(null, frame);
            else _context.SendBeforeStoring(null, frame);
        }
    }

    /// <summary>
    /// Offers the batches of a section to the intake, up to the first one that cannot enter. Batches that one signature covers (a run) are
    /// judged together. If <paramref name="waitsForProofs"/> is set, stops at a run that lacks a fork proof, and plans a pull.
    /// </summary>
    /// <returns>
    /// After each step of the work, how many batches of that step count as progress of the pull. A batch counts if a feed holds it now,
    /// even if a live message brought it earlier. Evidence (<see cref="BatchOutcome.Evidence"/>) counts if it is new. Evidence that was
    /// held already counts if it is now noted for the next pull (<see cref="NoteProgress"/>).
    /// </returns>
    private IEnumerable<int> ReceiveSection(BatchSection section, Arrival arrival, bool waitsForProofs)
    {
        var now = arrival.Now;

        // Note the digest's hash before this section changes it, so that the section is remembered as a separate change. This peer can then
        // tell from another peer's hash that the other peer lacks only these batches, and does not pull from it.
        _planner.NoteDigest(now);
        var (progress, judged, chain) = (0, 0, section.ChainBefore);
        for (int first = 0, length; first < section.Batches.Length; first += length)
        {
            var run = section.RunAt(first, _feeds.Signatures.AreRequired);
            var judgedRun = _intake.Judge(section.Source, chain, run, now);
            length = run.Length;
            if (waitsForProofs && judgedRun.Verdict.Outcome == BatchOutcome.Accepted && _feeds.LacksProofFor(section.Source, run))
            {
                _reissues.Add(section, arrival.Sender);
                PlanPull(arrival.Sender, now);
                break;
            }

            // End the step after judging a long run, because that takes as long as taking its batches.
            if (length > BatchSection.BatchesPerStep) yield return 0;
            foreach (var verdict in _intake.Take(section.Source, judgedRun))
            {
                if (NoteProgress(section.Source, verdict)) progress++;
                if (!verdict.IsHeld)
                {
                    HandleNotTaken(section.Source, verdict, arrival);
                    yield return progress;
                    yield break;
                }

                chain = verdict.ChainAfter;
            }

            judged += length;
            if (judged < BatchSection.BatchesPerStep) continue;
            yield return progress;
            (progress, judged) = (0, 0);
        }

        yield return progress;
    }

    /// <summary>
    /// Adjusts the next pulls to the verdict on a received batch. If the batch waits for an admission (<see cref="AdmissionAttribute"/>),
    /// the next pulls leave out its source. If the batch is evidence that this peer held already, the next pull lists it as held, so that
    /// it is not sent again.
    /// </summary>
    /// <returns>Whether the batch is progress for the pull under way.</returns>
    private bool NoteProgress(Source source, Verdict verdict)
    {
        if (verdict.Outcome == BatchOutcome.Waiting) Exclude(source);
        return verdict.Outcome is BatchOutcome.Accepted or BatchOutcome.Duplicate or BatchOutcome.Evidence
            || (verdict.Outcome == BatchOutcome.Beyond
                && verdict.ChainAfter != 0
                && _feeds.Evidence.Contains(source, verdict.ChainAfter)
                && _evidenceHints.Note(source, verdict.ChainAfter));
    }

    /// <summary>
    /// Reacts to a batch, or a run of batches, that this peer does not take. The batches are not remembered as refused, so a forged batch
    /// cannot keep this peer from taking the genuine one later.
    /// </summary>
    private void HandleNotTaken(Source source, Verdict verdict, Arrival arrival)
    {
        var ((outcome, why, _), (from, now)) = (verdict, arrival);
        NotTaken?.Invoke(source, verdict);
        switch (outcome)
        {
            case BatchOutcome.Beyond or BatchOutcome.Waiting or BatchOutcome.Covered:
                // There is nothing to ask for: the feed does not need the batch, or other peers will offer the batch again.
                break;
            case BatchOutcome.OtherWriter:
                Exclude(source);
                arrival.NewSourceReason = why;
                break;
            case BatchOutcome.Gap:
                PlanPull(null, now);
                break;
            case BatchOutcome.NotYet:
                Exclude(source);
                _refusals.Add(from, Refusal.NotYet, $"a batch of source {source:S}: {why}");
                break;
            case BatchOutcome.OverQuota or BatchOutcome.Blocked:
                Exclude(source);
                _refusals.Add(from, RefusalOf(outcome), $"a batch of source {source:S}: {why}");
                break;
            case BatchOutcome.Fork:
                // The batch seems to be on another branch of its feed, but no proof shows that yet. If signatures are required, only pull
                // from the sender to find out whether the feed has really forked: any peer can forge such a batch, and can name any sender.
                // Without signatures, search at once for the place where the branches part.
                if (_feeds.Signatures.AreRequired) PlanPull(from, now);
                else if (_feeds.TryGet(source, out var feed)) Bisect(feed, from, why, now);
                break;
            default:
                _refusals.Add(from, RefusalOf(outcome), $"a batch of source {source:S}: {why}");
                break;
        }
    }

    private static Refusal RefusalOf(BatchOutcome outcome) => outcome switch
    {
        BatchOutcome.Unsigned => Refusal.Unsigned,
        BatchOutcome.BadSignature => Refusal.BadSignature,
        BatchOutcome.Signed => Refusal.Signed,
        BatchOutcome.OverQuota => Refusal.OverQuota,
        BatchOutcome.Blocked => Refusal.Blocked,
        _ => Refusal.BadBatch,
    };

    /// <summary>
    /// Leaves a source out of the following pulls, because its next batch cannot enter now. Does nothing if as many sources are left out
    /// already as a pull can list.
    /// </summary>
    private void Exclude(Source source)
    {
        if (_excluded.Count < PullMessage.MaxExcluded) _excluded.Add(source);
    }
}
