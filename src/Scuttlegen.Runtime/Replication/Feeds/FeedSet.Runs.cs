using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// A run is a group of batches that one signature covers. The last batch carries the signature. In a store without signatures, each batch
/// is a run. The last batches before a fork may have no signature of their own. The signed fork proof covers these batches, because it
/// contains the chain hash after them.
/// <para>
/// The first batches of a run may enter the feed while its last, signed batch still waits for an admission
/// (<see cref="AdmissionAttribute"/>). This peer applies the updates of these first batches, but cannot prove to others who wrote them. So
/// it leaves them out of its digest, which lists what it holds. It removes them from the feed again (withdraws them) if the admission
/// answers that the rest of the run may not enter yet. It also withdraws them if their author has lost them, and has signed different
/// batches in their place.
/// </para>
/// </content>
internal sealed partial class FeedSet
{
    private readonly HashSet<Source> _claimed = [];

    /// <summary>The sources in which re-issues claim places, although this peer has no fork proof of them.</summary>
    public IEnumerable<Source> SourcesThatLackProofs => _claimed.Where(source => Proofs.Of(source) is null);

    /// <summary>Signs the last batch of a frozen feed of this peer's key, if a fork has cut off the signature of its run.</summary>
    public void SignEnd(Feed feed)
    {
        if (Signatures.AreRequired && feed.SignedCount < feed.BatchCount && IsProvable(feed))
            feed.SignLast(Signatures.Sign(feed.Source, feed[feed.BatchCount - 1], feed.Head).Signature);
    }

    /// <summary>
    /// Whether a run is the next one of its feed, and has a re-issue that claims a place which no fork proof has freed here yet. Until the
    /// proof arrives, the history would show that update under another id, and edits that name this id would be lost.
    /// </summary>
    public bool LacksProofFor(Source source, ReadOnlySpan<Batch> run)
    {
        foreach (var batch in run)
        {
            if (batch.Header.Place is not { } place) continue;
            if (TryGet(place.Source, out var forked) && place.Sequence > forked.FrozenAt) continue;
            return run[0].Header.FirstSequence == (TryGet(source, out var feed) ? feed.LastSequence : 0) + 1;
        }

        return false;
    }

    /// <summary>
    /// How many of a feed's batches are provable. The batches up to the feed's last signature always are. The later ones are provable if a
    /// signed fork proof covers them, or if a signed batch in the evidence continues the feed.
    /// </summary>
    public int ProvableCount(Feed feed)
    {
        if (!Signatures.AreRequired || feed.SignedCount == feed.BatchCount) return feed.BatchCount;
        return IsCoveredByProof(feed.Source, feed.Head) || Evidence.FindSigned(feed.Source, feed.Head) is not null
            ? feed.BatchCount
            : feed.SignedCount;
    }

    /// <summary>Whether all batches of a feed are provable.</summary>
    public bool IsProvable(Feed feed) => ProvableCount(feed) == feed.BatchCount;

    /// <summary>
    /// The last sequence of the provable batches, and the chain hash there. If the feed has no provable batches, the sequence is
    /// <see cref="Feed.CoveredSequence"/>.
    /// </summary>
    public (ulong Sequence, ChainHash Hash) ProvableEnd(Feed feed)
    {
        var count = ProvableCount(feed);
        return (feed.FirstSequenceOf(count) - 1, feed.HashBefore(count));
    }

    /// <summary>The feeds that hold batches which are not provable yet.</summary>
    public Feed[] FeedsWithUnprovableBatches() => _unprovable == 0 ? [] : [.. _feeds.Where(feed => !IsProvable(feed))];

    /// <summary>
    /// Whether <paramref name="batch"/> would replace batches of the feed: the feed holds different batches in its place, and no signature
    /// covers them. The caller may replace them only if a signature covers <paramref name="batch"/>.
    /// </summary>
    public bool ReplacesUnsigned(Feed feed, ChainedBatch batch)
    {
        var before = batch.Batch.Header.FirstSequence - 1;
        return before < feed.LastSequence
            && before >= ProvableEnd(feed).Sequence
            && feed.TryGetHashAt(before, out var hash)
            && hash == batch.Before
            && !IsIn(feed, batch);
    }

    /// <summary>Removes the batches after a sequence, and the evidence that follows them.</summary>
    /// <returns>The batches that the feed held there.</returns>
    public List<ChainedBatch> Withdraw(Feed feed, ulong afterSequence)
    {
        RemoveFromDigest(feed);
        var withdrawn = feed.Truncate(afterSequence);
        Evidence.RemoveAfter(feed.Source, withdrawn);
        AddToDigest(feed);
        return withdrawn;
    }

    /// <summary>
    /// Adds the signature of <paramref name="batch"/> to the feed, if that batch is the last one of the feed and some batches of the feed
    /// are not provable yet. The caller must have checked the signature.
    /// </summary>
    /// <returns>Whether the signature was added.</returns>
    public bool TrySignLast(Feed feed, Batch batch)
    {
        if (batch.Signature.IsEmpty || batch.Header.LastSequence != feed.LastSequence || IsProvable(feed)) return false;
        RemoveFromDigest(feed);
        feed.SignLast(batch.Signature);
        AddToDigest(feed);
        return true;
    }

    /// <summary>
    /// The index of the last batch of the run that contains <paramref name="batch"/>. It is -1 if this peer has no signature or proof that
    /// covers the batch. Other peers would then reject the batch.
    /// </summary>
    /// <param name="feed">The feed.</param>
    /// <param name="batch">The index of any batch of the run.</param>
    /// <param name="withProof">
    /// Whether the peer that will receive the run holds the same fork proof as this peer. If so, the unsigned batches at the end of a
    /// frozen feed count as a run, provided that the proof covers them.
    /// </param>
    public int EndOfRun(Feed feed, int batch, bool withProof)
    {
        if (!Signatures.AreRequired) return batch;
        var end = feed.FirstSignedFrom(batch);
        return end < 0 && withProof && IsCoveredByProof(feed.Source, feed.Head) ? feed.BatchCount - 1 : end;
    }

    /// <summary>
    /// A feed's batches from index <paramref name="first"/> up to and including the next signed batch. The signed batch may be in the
    /// evidence, beyond the end of a frozen feed. If no signed batch follows but the fork proof covers the batches, the result ends with
    /// the last batch of the feed. The result is empty if the batches are not provable.
    /// </summary>
    public List<Batch> RunFrom(Feed feed, int first)
    {
        var end = EndOfRun(feed, first, withProof: false);
        var beyond = end < 0 ? Evidence.FindSigned(feed.Source, feed.Head) : null;
        if (end < 0 && beyond is null && !IsCoveredByProof(feed.Source, feed.Head)) return [];
        var run = new List<Batch>();
        for (var i = first; i <= (end < 0 ? feed.BatchCount - 1 : end); i++) run.Add(feed[i]);
        run.AddRange(beyond ?? []);
        return run;
    }

    /// <summary>
    /// Judges a run as a whole: its chain, its headers (<see cref="JudgeHeaders"/>) and its signature. Changes nothing. No batch of a run
    /// may enter before all of them were judged.
    /// </summary>
    /// <param name="source">The author.</param>
    /// <param name="chainBefore">The first 8 bytes of the chain hash before the run, as the sender has it.</param>
    /// <param name="run">The batches. Their format was checked.</param>
    /// <param name="waiting">The batches of this feed that wait for an admission.</param>
    public JudgedRun JudgeRun(Source source, ulong chainBefore, ReadOnlySpan<Batch> run, IReadOnlyList<WaitingBatch> waiting)
    {
        if (!Signatures.AreRequired && !run[^1].Signature.IsEmpty)
        {
            return JudgedRun.Refuse(
                BatchOutcome.Signed, "it is signed, but this peer opened the store without a signer, and takes only unsigned batches");
        }

        if (Signatures.AreRequired && !Feed.CanShareSignature(run))
            return JudgedRun.Refuse(BatchOutcome.Unsigned, $"its {run.Length} batches are too many or too large for one signature");

        // Return no batches if this peer does not know the chain hash before the run, because it cannot check the signature without that
        // hash. The verdict says why the hash is unknown: for example, earlier batches are missing, or the run is on another branch.
        if (!TryResolve(source, run[0].Header.FirstSequence - 1, chainBefore, waiting, out var before))
            return new JudgedRun(VerdictOn(source, run[0].Header, batch: null), []);
        var batches = ChainedBatch.Chain(run, before);
        var judged = JudgeHeaders(source, batches, waiting, isStored: false);

        // Check the signature unless the headers are refused. A fault in the signature overrides the verdict on the headers.
        if (judged.Outcome != BatchOutcome.Refused && FindFaultInSignature(source, batches, waiting) is { } fault)
            return new JudgedRun(fault, Batches: []);
        return new JudgedRun(judged, batches);
    }

    /// <summary>
    /// Judges the headers of a run. The logical times must rise. A batch may re-issue only updates of its own author
    /// (<see cref="FindInvalidOrigin"/>). If a header has a critical extension (an optional field that must not be ignored), this version
    /// of Scuttlegen must know it. Each batch is judged as if the earlier batches of the run were in the feed already.
    /// </summary>
    /// <param name="source">The author.</param>
    /// <param name="run">The batches.</param>
    /// <param name="waiting">The batches of this feed that wait for an admission.</param>
    /// <param name="isStored">
    /// Whether the run comes from the storage. Then this method does not check whether its logical times are too far ahead. That was
    /// checked when the run arrived, and cannot be checked again while some feeds are not loaded yet.
    /// </param>
    public Verdict JudgeHeaders(Source source, ReadOnlySpan<ChainedBatch> run, IReadOnlyList<WaitingBatch> waiting, bool isStored)
    {
        var feed = TryGet(source, out var known) ? known : null;

        // The chain hash and the logical time that the next new batch has to follow.
        var (end, time) = waiting.Count > 0
            ? (waiting[^1].After, waiting[^1].Batch.Header.LastTime)
            : (feed?.Head ?? run[0].Before, feed?.LastTime ?? 0);
        var lastTime = Math.Max(LastTime, time);
        var verdict = new Verdict(BatchOutcome.Accepted);
        for (var i = 0; i < run.Length; i++)
        {
            var header = run[i].Batch.Header;
            var previous = i > 0 ? run[i - 1].Batch.Header : null;
            if ((FindBreak(previous, header) ?? FindInvalidOrigin(source, header)) is { } why)
                return new Verdict(BatchOutcome.Refused, why);

            // If this batch replaces the unsigned batches at the end of the feed, judge it as if the feed ended before them.
            if (feed is not null && ReplacesUnsigned(feed, run[i]))
                (end, time) = (run[i].Before, previous?.LastTime ?? TimeBefore(feed, header));

            // Call JudgeNew only for a batch that would be appended next. So skip a batch that is held already, is on another branch, or is
            // beyond the end of a frozen feed. Once a batch has got the verdict NotYet, skip all later ones too.
            var isNext = run[i].Before == end && header.LastSequence <= (feed?.FrozenAt ?? ulong.MaxValue);
            if (!isNext || verdict.Outcome == BatchOutcome.NotYet) continue;
            verdict = JudgeNew(header, time, lastTime, isStored || source.Peer == TimeKeeper);
            if (verdict.Outcome == BatchOutcome.Refused) return verdict;
            (end, time, lastTime) = (run[i].After, header.LastTime, Math.Max(lastTime, header.LastTime));
        }

        return verdict;
    }

    /// <summary>
    /// Checks the header of a batch that re-issues updates. Such a header names the source of the originals (<c>Origin</c>), and may claim
    /// their old places in the history (<c>Place</c>). Both fields must name another source of the same peer. Returns what is wrong;
    /// <see langword="null"/> if nothing is, or if the batch holds only new updates.
    /// </summary>
    public static string? FindInvalidOrigin(Source source, BatchHeader header)
    {
        if (header.Origin is { } origin && !origin.MayBeIssuedBy(source))
            return $"it re-issues updates of source {origin.Source}, which is not another incarnation of its author";
        return header.Place is { } place && !place.MayBeKeptBy(source)
            ? $"it claims places of source {place.Source}, which is not another incarnation of its author"
            : null;
    }

    /// <summary>
    /// Creates the proof that a feed has forked, if the feed holds a different batch at the place where a run begins. Returns
    /// <see langword="null"/> if the feed holds no such batch, or if signatures are required and do not cover both that batch and the run.
    /// </summary>
    /// <param name="source">The author.</param>
    /// <param name="run">
    /// The run. It must have been judged, and the verdict on its first batch must be <see cref="BatchOutcome.Fork"/>.
    /// </param>
    public ForkProof? FindFork(Source source, ReadOnlySpan<ChainedBatch> run)
    {
        var first = run[0].Batch.Header.FirstSequence;
        if (!TryGet(source, out var feed) || first > feed.LastSequence) return null;
        if (!feed.TryGetHashAt(first - 1, out var before) || before != run[0].Before) return null;
        return BranchFrom(feed, feed.FirstBatchAfter(first - 1)) is { } ours
            && ToBranch(source, ChainedBatch.BatchesOf(run), run[^1].After) is { } theirs
            ? ForkProof.Create(_store, source, before, ours, theirs)
            : null;
    }

    /// <summary>
    /// Whether this peer holds a signed fork proof whose branches directly follow the chain hash <paramref name="after"/>. The signatures
    /// in the proof then cover the feed up to that hash.
    /// </summary>
    public bool IsCoveredByProof(Source source, ChainHash after) =>
        Proofs.Of(source) is { IsSigned: true } proof && proof.Before == after;

    /// <summary>Says why a batch cannot follow the previous one of its run; <see langword="null"/> if it can or is the first.</summary>
    private static string? FindBreak(BatchHeader? previous, BatchHeader header) =>
        previous is null || (header.FirstSequence == previous.LastSequence + 1 && header.BaseTime > previous.LastTime)
            ? null
            : $"sequence {header.FirstSequence} at logical time {header.BaseTime} does not follow sequence "
                + $"{previous.LastSequence} at {previous.LastTime}";

    /// <summary>Judges the logical times and extensions of a new batch.</summary>
    /// <param name="header">The header of the batch.</param>
    /// <param name="time">The logical time that the batch has to follow.</param>
    /// <param name="lastTime">The latest logical time that this peer knows.</param>
    /// <param name="mayLead">Whether the batch may be far ahead, because it comes from the storage or the authority.</param>
    private Verdict JudgeNew(BatchHeader header, ulong time, ulong lastTime, bool mayLead)
    {
        if (header.BaseTime <= time)
            return new Verdict(BatchOutcome.Refused, $"logical time {header.BaseTime} does not follow {time}");
        if (!mayLead && FindFaultInTime(header.LastTime, lastTime) is { } why) return new Verdict(BatchOutcome.NotYet, why);
        return header.HasUnknownCriticalExtension ? Verdict.TooNew : new Verdict(BatchOutcome.Accepted);
    }

    /// <summary>
    /// Says why no genuine signature covers a run; <see langword="null"/> if one does, or if the store has no signatures.
    /// </summary>
    private Verdict? FindFaultInSignature(Source source, ReadOnlySpan<ChainedBatch> run, IReadOnlyList<WaitingBatch> waiting)
    {
        if (!Signatures.AreRequired) return null;
        var (batch, _, after) = run[^1];
        var last = batch.Header.LastSequence;

        // Skip the check if this peer holds the whole run already. There is one exception (isNeeded): the run ends where the feed ends, and
        // the feed is not provable yet. TrySignLast will then add this signature to the feed, so it must be checked.
        var isNeeded = TryGet(source, out var feed) && feed.Head == after && !IsProvable(feed);
        if (!isNeeded && TryResolve(source, last, after.Prefix, waiting, out var held) && held == after) return null;
        if (batch.Signature.IsEmpty)
        {
            return IsCoveredByProof(source, after)
                ? null
                : new Verdict(BatchOutcome.Unsigned, "its author has not signed it, and this store takes only signed batches");
        }

        return Signatures.Verify(source, last, after, batch.Signature.Span)
            ? null
            : new Verdict(BatchOutcome.BadSignature, $"the signature at sequence {last} is not its author's");
    }

    /// <summary>
    /// The logical time of a feed's last update before the first sequence of <paramref name="header"/>; 0 if there is none. The feed need
    /// not hold the batch with this header. But that batch must begin where the feed begins, or directly after one of the feed's batches.
    /// </summary>
    private static ulong TimeBefore(Feed feed, BatchHeader header)
    {
        // At the end of the feed, use feed.LastTime: unlike the header of the last batch, it never has to be read from the storage.
        var batch = feed.FirstBatchAfter(header.FirstSequence - 1);
        return batch == feed.BatchCount ? feed.LastTime : batch > 0 ? feed[batch - 1].Header.LastTime : feed.Covered?.Time ?? 0;
    }

    /// <summary>
    /// Creates the branch of a fork proof that begins with a batch of the feed. Returns <see langword="null"/> if this peer holds no
    /// signature that covers the batch.
    /// </summary>
    private ForkBranch? BranchFrom(Feed feed, int batch)
    {
        var run = RunFrom(feed, batch).ToArray();
        return run.Length == 0
            ? null
            : ToBranch(feed.Source, run, after: run[^1].Header.LastSequence == feed.LastSequence ? feed.Head : null);
    }

    /// <summary>
    /// Creates the branch of a fork proof that begins with a run. If the run itself is not signed, a known fork proof may continue it and
    /// supply the signature. Returns <see langword="null"/> if no signature covers the run, or if the branch would be too long.
    /// <paramref name="after"/> is the chain hash after the run. It is needed only if the run is not signed.
    /// </summary>
    private ForkBranch? ToBranch(Source source, ReadOnlySpan<Batch> run, ChainHash? after)
    {
        if (!Signatures.AreRequired || !run[^1].Signature.IsEmpty) return ForkBranch.Of(run);
        if (after is not { } end || !IsCoveredByProof(source, end)) return null;

        // Both branches of the proof follow this run and are signed. Use the first.
        var next = Proofs.Of(source)!.One;
        return run.Length + next.Links.Length <= ForkProof.MaxLinks ? ForkBranch.Of(run, next) : null;
    }

    /// <summary>
    /// Gets the whole chain hash after <paramref name="sequence"/> from its first 8 bytes, <paramref name="prefix"/>. The sequence must be
    /// 0, or the last one of a batch that is held or waits for an admission.
    /// </summary>
    private bool TryResolve(Source source, ulong sequence, ulong prefix, IReadOnlyList<WaitingBatch> waiting, out ChainHash hash)
    {
        foreach (var batch in waiting)
        {
            hash = batch.After;
            if (batch.Batch.Header.LastSequence == sequence && hash.Prefix == prefix) return true;
        }

        return TryResolve(source, sequence, prefix, out hash);
    }

    /// <summary>
    /// Gets the whole chain hash after <paramref name="sequence"/> from its first 8 bytes, <paramref name="prefix"/>. The sequence must be
    /// 0, or the last one of a batch that is held.
    /// </summary>
    public bool TryResolve(Source source, ulong sequence, ulong prefix, out ChainHash hash)
    {
        if (TryGet(source, out var feed)) return TryResolve(feed, sequence, prefix, out hash);
        hash = ChainHash.StartOf(_store, source);
        return sequence == 0 && hash.Prefix == prefix;
    }
}
