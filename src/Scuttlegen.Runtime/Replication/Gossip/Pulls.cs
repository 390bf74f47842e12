using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Gossip;

/// <summary>
/// Creates pulls, and answers the pulls of other peers. A pull lists what the asking peer (the asker) holds, and asks for the rest. An
/// answer holds fork proofs, batches and evidence. Evidence is the batches that forks have cut off from their feeds
/// (<see cref="Evidence"/>). Batches are sent in runs: a run is a group of batches that one signature covers.
/// </summary>
internal static class Pulls
{
    // Fork proofs take at most half of the budget, which is the most bytes that an answer may have. Anybody can fork sources of their own,
    // and so make more proofs than the asker has room for. The asker drops the proofs for which it has no room, so each of its pulls asks
    // for them again. Without this limit, they could fill every answer, and the asker would never get a batch.
    private const int ProofsBudgetDivisor = 2;

    /// <summary>
    /// Creates a pull for all sources from <paramref name="first"/> on. If they do not all fit a frame, the message's
    /// <see cref="PullMessage.End"/> is the source at which the next pull has to begin.
    /// </summary>
    /// <param name="feeds">The feeds that this peer holds.</param>
    /// <param name="request">The pull's number.</param>
    /// <param name="budget">The most bytes that the answer may have.</param>
    /// <param name="first">The first source to ask for; <see langword="null"/> to begin at the first of all.</param>
    /// <param name="excluded">Sources whose batches this peer cannot accept at the moment.</param>
    /// <param name="hints">
    /// Evidence that earlier answers brought although this peer held it. The pull names it, so that it is not sent again.
    /// </param>
    /// <param name="wanted">
    /// The frozen feeds whose evidence this peer wants. Only a pull that begins at the first source asks for it.
    /// </param>
    /// <param name="maxFrameBytes">The most bytes that a frame may have.</param>
    /// <param name="maxSources">How many sources the digest may name.</param>
    /// <param name="parts">Limits the pull to the sources in these parts of the digest; <see langword="null"/> for no such limit.</param>
    public static PullMessage Ask(
        FeedSet feeds,
        uint request,
        int budget,
        Source? first,
        IReadOnlyCollection<Source> excluded,
        EvidenceHints hints,
        IReadOnlyList<Source> wanted,
        int maxFrameBytes,
        int maxSources = PullMessage.MaxSources,
        DigestParts? parts = null)
    {
        var evidence = first is null ? AskForEvidence(feeds.Evidence, request, hints, wanted) : [];
        var message = new PullMessage(request, (uint)budget, first, null, []) { Parts = parts };
        var covered = new List<Feed>();
        for (var i = 0; i < feeds.Count; i++)
        {
            var feed = feeds[i];
            if (!message.Covers(feed.Source)) continue;

            // The pull names only feeds that have provable updates or a fork proof.
            if (feeds.ProvableEnd(feed).Sequence > 0 || feeds.Proofs.Of(feed.Source) is not null) covered.Add(feed);
        }

        // Compute how much of the frame is left for the entries of digest and proofs. A hash takes at most 9 bytes. The fields of the pull
        // other than its lists take at most 160.
        var taken = evidence.Sum(static entry => EvidenceEntry.MaxHeadBytes + (9 * entry.Hashes.Length))
            + (excluded.Count * CborSize.Source);
        var room = maxFrameBytes - Frame.MaxHeadBytes - 160 - taken - (parts?.MaxSize ?? 0);
        var (digest, proofs) = (new List<DigestEntry>(), new List<ProofEntry>());
        Source? end = null;
        foreach (var feed in covered.OrderBy(static feed => feed.Source).Take(maxSources + 1))
        {
            var ((sequence, hash), proof) = (feeds.ProvableEnd(feed), feeds.Proofs.Of(feed.Source));
            room -= (sequence == 0 ? 0 : DigestEntry.MaxBytes) + (proof is null ? 0 : ProofEntry.MaxBytes);

            // End the pull before this source if the frame is full or the limit of entries is reached. The first source is named even if it
            // does not fit, so that pulls always advance.
            if ((room < 0 && digest.Count + proofs.Count > 0) || digest.Count + proofs.Count >= maxSources)
            {
                end = feed.Source;
                break;
            }

            if (sequence > 0) digest.Add(new DigestEntry(feed.Source, sequence, hash.Prefix));
            if (proof is not null) proofs.Add(new ProofEntry(feed.Source, proof.Hash));
        }

        return message with
        {
            End = end,
            Digest = [.. digest],
            Proofs = [.. proofs],
            Excluded = [.. excluded],
            Evidence = evidence,
        };
    }

    /// <summary>The content of an answer to a pull.</summary>
    /// <param name="Proofs">Fork proofs that the asker lacks.</param>
    /// <param name="Sections">Batches that the asker lacks, the oldest first. Those of one source have no gaps.</param>
    /// <param name="Branches">Evidence that the asker wants and lacks. Each section has no gaps.</param>
    /// <param name="More">Whether something that the asker lacks did not fit the budget.</param>
    /// <param name="Missing">How many updates did not fit the budget.</param>
    /// <param name="AskerIsAhead">Whether the asker holds something that we lack.</param>
    /// <param name="Forked">Feeds of which the asker holds another branch.</param>
    public readonly record struct Answer(
        List<ForkProof> Proofs,
        List<FeedSection> Sections,
        List<BatchSection> Branches,
        bool More,
        ulong Missing,
        bool AskerIsAhead,
        List<Feed> Forked);

    /// <summary>
    /// Collects the proofs and batches that the asker lacks: up to <paramref name="budget"/> bytes, but at least one proof or run, so that
    /// a pull always advances. Proofs of more than <paramref name="maxProofBytes"/> do not fit a frame, so they are left out. So are
    /// the batches of the sources that <paramref name="maySend"/> refuses.
    /// </summary>
    public static Answer Respond(
        FeedSet feeds, PullMessage pull, int budget, int maxProofBytes = int.MaxValue, Func<Source, bool>? maySend = null)
    {
        if (maySend is not null) pull = pull with { Evidence = Array.FindAll(pull.Evidence, wanted => maySend(wanted.Source)) };
        var held = new Dictionary<Source, DigestEntry>(pull.Digest.Length);
        foreach (var entry in pull.Digest) held.Add(entry.Source, entry);
        var excluded = pull.Excluded.ToHashSet();

        var forked = new List<Feed>();
        var askerIsAhead = false;

        // For each feed of which the asker lacks something: the next batch to send. The oldest batch comes first.
        var next = new PriorityQueue<(Feed Feed, int Batch), ulong>();
        for (var i = 0; i < feeds.Count; i++)
        {
            var feed = feeds[i];
            if (!pull.Covers(feed.Source)) continue;

            // If the digest does not name the feed, skip it in a pull that asks only for named feeds. In any other pull, the asker holds
            // nothing of it: the entry is then the default one, with the sequence 0.
            if (!held.Remove(feed.Source, out var entry) && pull.OnlyNamed) continue;

            // If the asker's feed goes on after the end of this frozen feed, the asker only lacks the fork proof. So send no batches.
            if (entry.Sequence > feed.FrozenAt) continue;

            // If the asker lacks batches that this peer's snapshot replaces, it needs the snapshot first. So send no batches.
            // SnapshotTransfer offers the snapshot in a separate message.
            if (entry.Sequence < feed.CoveredSequence) continue;
            if (entry.Sequence > feeds.ProvableEnd(feed).Sequence)
            {
                askerIsAhead = true;
                continue;
            }

            // If the asker's last batch is not in this feed, the asker holds another branch.
            if (entry.Sequence > 0 && !(feed.TryGetHashAt(entry.Sequence, out var hash) && hash.Prefix == entry.Hash))
            {
                forked.Add(feed);
                continue;
            }

            if (maySend?.Invoke(feed.Source) == false) continue;
            var first = feed.FirstBatchAfter(entry.Sequence);
            if (first < feed.BatchCount && !excluded.Contains(feed.Source)) next.Enqueue((feed, first), TimeOf(feed, first));
        }

        // The entries that are left in held belong to sources that this peer does not know.
        askerIsAhead |= held.Count > 0;
        var more = false;
        var proofs = TakeProofs(feeds.Proofs, pull, budget / ProofsBudgetDivisor, maxProofBytes, ref askerIsAhead, ref more);
        budget -= proofs.Sum(static proof => ProofMessage.MaxItemHeadBytes + proof.Bytes.Length);
        var sharedProofs = FindSharedProofs(feeds.Proofs, pull, proofs);

        // The feeds whose last batches no signature in the feed covers, each with the index of the first such batch to send.
        var unsignedEnds = new List<(Feed Feed, int Batch)>();
        var sections = TakeBatches(feeds, next, sharedProofs, unsignedEnds, ref budget, isAnswerEmpty: proofs.Count == 0);
        more |= next.Count > 0;
        var missing = 0UL;
        foreach (var ((feed, batch), _) in next.UnorderedItems) missing += feed.LastSequence + 1 - feed.FirstSequenceOf(batch);
        var branches = TakeUnsignedEnds(feeds, unsignedEnds, ref budget, isAnswerEmpty: proofs.Count + sections.Count == 0, ref more);
        TakeEvidence(feeds, pull, branches, budget, isAnswerEmpty: proofs.Count + sections.Count + branches.Count == 0, ref more);
        return new Answer(proofs, sections, branches, more, missing, askerIsAhead, forked);
    }

    /// <summary>Finds the updates that this peer holds and the asker lacks.</summary>
    /// <param name="feeds">The feeds that this peer holds.</param>
    /// <param name="pull">The asker's pull.</param>
    /// <param name="former">
    /// What the asker lacked before. The result keeps these items for the sources that the pull does not ask for.
    /// </param>
    public static ImmutableArray<MissingUpdates> FindLacks(FeedSet feeds, PullMessage pull, ImmutableArray<MissingUpdates> former)
    {
        var held = pull.Digest.ToDictionary(static entry => entry.Source, static entry => entry.Sequence);
        var lacks = former.Where(missing => !IsCovered(missing.Source)).ToList();
        for (var i = 0; i < feeds.Count; i++)
        {
            var feed = feeds[i];
            var (after, last) = (held.GetValueOrDefault(feed.Source), Math.Min(feed.LastSequence, feed.FrozenAt));
            if (after < last && IsCovered(feed.Source)) lacks.Add(new MissingUpdates(feed.Source, after, last));
        }

        return [.. lacks];

        bool IsCovered(Source source) => pull.OnlyNamed ? held.ContainsKey(source) : pull.Covers(source);
    }

    /// <summary>
    /// The logical time of a batch. An answer may hold thousands of batches, so this reads only the time, not the whole batch.
    /// </summary>
    private static ulong TimeOf(Feed feed, int batch) => BatchHeader.ReadBaseTime(feed.BytesOf(batch).Header);

    private static EvidenceEntry[] AskForEvidence(Evidence evidence, uint request, EvidenceHints hints, IReadOnlyList<Source> wanted)
    {
        // One pull may not have room to ask for the evidence of all wanted feeds. So begin at a random one, chosen by the random number of
        // the request. Over several pulls, each feed then gets its turn.
        var entries = new EvidenceEntry[Math.Min(wanted.Count, PullMessage.MaxEvidenceEntries)];
        for (var i = 0; i < entries.Length; i++)
        {
            var source = wanted[(int)((request + (ulong)i) % (ulong)wanted.Count)];
            var located = hints.Of(source).Concat(evidence.Locate(source, PullMessage.MaxHashesPerEntry)).Distinct();
            entries[i] = new EvidenceEntry(source, [.. located.Take(PullMessage.MaxHashesPerEntry)]);
        }

        return entries;
    }

    /// <summary>Collects the fork proofs that the asker lacks: as many as fit the budget, but at least one.</summary>
    private static List<ForkProof> TakeProofs(
        ForkProofs held, PullMessage pull, int budget, int maxProofBytes, ref bool askerIsAhead, ref bool more)
    {
        var proofs = new List<ForkProof>();
        var theirs = new Dictionary<Source, ulong>();
        foreach (var entry in pull.Proofs) theirs[entry.Source] = entry.Hash;
        foreach (var proof in held.All)
        {
            if (!pull.Covers(proof.Source)) continue;
            if (theirs.Remove(proof.Source, out var hash))
            {
                if (hash == proof.Hash) continue;

                // The asker holds another proof. Only a peer that has both proofs can tell which one to keep, so send ours, and pull
                // theirs.
                askerIsAhead = true;
            }

            if (proof.Bytes.Length > maxProofBytes) continue;
            budget -= ProofMessage.MaxItemHeadBytes + proof.Bytes.Length;
            if (budget >= 0 || proofs.Count == 0) proofs.Add(proof);
            else more = true;
        }

        askerIsAhead |= theirs.Count > 0;
        return proofs;
    }

    /// <summary>
    /// The sources for which the asker will hold the same proof as this peer after it has read the answer. Sources for which the asker now
    /// holds another proof are left out, because it may keep that one.
    /// </summary>
    private static HashSet<Source> FindSharedProofs(ForkProofs held, PullMessage pull, List<ForkProof> answered)
    {
        var theirs = pull.Proofs.Where(entry => held.Of(entry.Source)?.Hash == entry.Hash).Select(static entry => entry.Source);
        var named = pull.Proofs.Select(static entry => entry.Source).ToHashSet();
        return [.. theirs, .. answered.Select(static proof => proof.Source).Where(source => !named.Contains(source))];
    }

    /// <summary>
    /// Collects the unsigned ends of frozen feeds: their last batches, which no signature in the feed covers. An end is sent only if the
    /// signature of a later batch, which the fork has cut off, covers it. The cut-off batches up to the signed one are sent with it, as
    /// evidence, so that the asker can check the signature. If the answer is still empty, the first run is taken whatever its size.
    /// </summary>
    private static List<BatchSection> TakeUnsignedEnds(
        FeedSet feeds, List<(Feed Feed, int Batch)> unsignedEnds, ref int budget, bool isAnswerEmpty, ref bool more)
    {
        var sections = new List<BatchSection>();
        foreach (var (feed, batch) in unsignedEnds)
        {
            var run = feeds.RunFrom(feed, batch);

            // Leave out the batches if the run ends without a signature. If the signatures in a fork proof cover them, TakeBatches sends
            // them once the asker holds that proof.
            if (run.Count == 0 || run[^1].Signature.IsEmpty) continue;
            var section = new BatchSection(feed.Source, feed.HashBefore(batch).Prefix, [.. run]);
            if (budget < section.Size && !isAnswerEmpty)
            {
                more = true;
                break;
            }

            budget -= section.Size;
            sections.Add(section);
            isAnswerEmpty = false;
        }

        return sections;
    }

    /// <summary>
    /// Adds the evidence that the asker wants and lacks to <paramref name="sections"/>. Consecutive runs share a section. If the answer is
    /// still empty, the first run is taken whatever its size.
    /// </summary>
    private static void TakeEvidence(
        FeedSet feeds, PullMessage pull, List<BatchSection> sections, int budget, bool isAnswerEmpty, ref bool more)
    {
        var isFull = false;
        foreach (var wanted in pull.Evidence)
        {
            var (section, before, after) = (new List<Batch>(), 0UL, 0UL);
            var runs = feeds.Signatures.AreRequired
                ? feeds.Evidence.MissingRuns(wanted.Source, wanted.Hashes)
                : feeds.Evidence.Missing(wanted.Source, wanted.Hashes).Select(static batch => new List<ChainedBatch> { batch });
            foreach (var run in runs)
            {
                if (!feeds.Originals.IsStored(wanted.Source, run[^1].After.Prefix)) continue;
                var continues = section.Count > 0 && run[0].Before.Prefix == after;
                budget -= run.Sum(static batch => BatchSection.SizeOf(batch.Batch)) + (continues ? 0 : BatchSection.MaxHeadBytes);
                isFull = budget < 0 && !isAnswerEmpty;
                if (isFull) break;
                if (!continues)
                {
                    Close();
                    before = run[0].Before.Prefix;
                }

                section.AddRange(run.Select(static batch => batch.Batch));
                (after, isAnswerEmpty) = (run[^1].After.Prefix, false);
            }

            Close();
            if (isFull) break;

            void Close()
            {
                if (section.Count > 0) sections.Add(new BatchSection(wanted.Source, before, [.. section]));
                section.Clear();
            }
        }

        more |= isFull;
    }

    /// <summary>
    /// Takes runs from <paramref name="next"/>, the oldest first, until the budget is used up. If the answer is still empty, the first run
    /// is taken whatever its size. Batches that no signature in their feed covers are taken only if a fork proof covers them, and the asker
    /// will hold that proof (<paramref name="sharedProofs"/>). Otherwise they go to <paramref name="unsignedEnds"/>.
    /// </summary>
    private static List<FeedSection> TakeBatches(
        FeedSet feeds,
        PriorityQueue<(Feed Feed, int Batch), ulong> next,
        HashSet<Source> sharedProofs,
        List<(Feed Feed, int Batch)> unsignedEnds,
        ref int budget,
        bool isAnswerEmpty)
    {
        var sections = new List<FeedSection>();
        var sectionOf = new Dictionary<Source, int>();
        while (next.TryPeek(out var candidate, out _))
        {
            var (feed, batch) = candidate;

            // The index of the first batch after the run. It is 0 if neither a signature in the feed nor a shared proof covers the batch:
            // EndOfRun returns -1 then.
            var after = feeds.EndOfRun(feed, batch, sharedProofs.Contains(feed.Source)) + 1;
            if (after == 0)
            {
                unsignedEnds.Add(next.Dequeue());
                continue;
            }

            var isKnown = sectionOf.TryGetValue(feed.Source, out var section);
            var run = new FeedSection(feed, batch, after - batch);
            budget -= run.Size - (isKnown ? BatchSection.MaxHeadBytes : 0);
            if (budget < 0 && !isAnswerEmpty) break;
            isAnswerEmpty = false;

            next.Dequeue();
            if (isKnown)
            {
                sections[section] = sections[section] with { Count = sections[section].Count + run.Count };
            }
            else
            {
                sectionOf.Add(feed.Source, sections.Count);
                sections.Add(run);
            }

            if (after < feed.BatchCount) next.Enqueue((feed, after), TimeOf(feed, after));
        }

        return sections;
    }
}
