using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// Loads the stored batches and fork proofs. Where signatures are required, a stored batch is accepted only if a signature covers it, just
/// like a batch from the network. So if the storage has lost the end of another source's feed, this peer ignores the batches after the last
/// remaining signature. It asks other peers for these batches again, and then stores them a second time.
/// </content>
internal sealed partial class FeedIntake
{
    // Unsigned batches that were loaded and wait for a later signature to cover them. The key is the source and the first 8 bytes of the
    // chain hash after the batch. There are never many: a batch is removed as soon as such a signature is loaded, and each signature covers
    // at most Feed.MaxRunBatches unsigned batches.
    private readonly Dictionary<(Source Source, ulong After), ChainedBatch> _unprovable = [];

    // Whether the storage holds batches that are neither in a feed nor covered by a snapshot. There are three possible reasons: their
    // author was blocked for a while, they follow a gap, or they lack a signature. The next opening may be able to load them.
    private bool _hasIgnoredBatches;

    // The feeds that TryResume has restored, until their signatures are checked.
    private ImmutableArray<FeedOutline> _resumed = [];

    /// <summary>
    /// Whether each stored batch that the next opening could load is in its feed, or beyond the end of a frozen one. Only then may the next
    /// opening skip reading the stored batches (<see cref="TryResume"/>). Otherwise it must read them all, to find the others.
    /// </summary>
    public bool HoldsAllStored =>
        !_hasIgnoredBatches && _feeds.IsEvidenceBeyondEnds && !_rootless.Keys.Any(source => HasRootlessBranch(_feeds.GetOrAdd(source)));

    /// <inheritdoc cref="SourceQuotas.UnknownKinds"/>
    public ImmutableArray<(Source Source, string Kind)> UnknownKinds => _quotas.UnknownKinds;

    public ThrottledAuthors Throttled => _quotas.Throttled;

    /// <summary>
    /// Restores the feeds from their saved outlines, without reading their batches: these stay in the storage until they are needed. Call
    /// this method after all proofs were loaded, and before the first batch is loaded.
    /// </summary>
    /// <param name="feeds">The outlines of the feeds, from <see cref="FeedSet.Describe"/>.</param>
    /// <param name="unknownKinds">The kinds of actions that these feeds use and this version of the application does not know.</param>
    /// <param name="reissues">The re-issues in these feeds. Their batches are read at once, and reported as changes.</param>
    /// <param name="storage">Reads the batches when they are needed.</param>
    /// <returns><see langword="false"/> if all batches have to be loaded.</returns>
    public bool TryResume(
        ImmutableArray<FeedOutline> feeds,
        ImmutableArray<(Source Source, string Kind)> unknownKinds,
        ImmutableArray<ReissueRun> reissues,
        StoredBatches storage)
    {
        if (!_feeds.IsEvidenceBeyondEnds || !feeds.All(_feeds.CanResume)) return false;
        _feeds.Resume(feeds, storage);
        _resumed = feeds;
        foreach (var run in reissues) Changes.AddRange(_feeds.ReadReissues(run));
        foreach (var (source, kind) in unknownKinds) _quotas.NoteUnknown(source, kind);
        return true;
    }

    /// <summary>Counts the unknown kinds of a batch that <see cref="TryResume"/> has left in the storage.</summary>
    public void NoteKinds(Source source, Batch batch) => _quotas.NoteAdmitted(source, batch, now: null);

    /// <summary>
    /// Loads a stored fork proof. Load all proofs before the first batch (<see cref="Load"/>), so that it is known where the frozen feeds
    /// end.
    /// </summary>
    /// <exception cref="InvalidDataException">The stored record is not a valid proof.</exception>
    public void LoadProof(StoredProof stored)
    {
        try
        {
            var proof = ForkProof.Read(stored.Record.Span, _store);
            if (!proof.IsGenuine(_feeds.Signatures))
            {
                var why = _feeds.Signatures.AreRequired ? "not signed by the author" : "signed, but this store takes only unsigned ones";
                throw new InvalidDataException($"The stored fork proof of source {stored.Source} is {why}.");
            }

            if (proof.Source != stored.Source)
                throw new InvalidDataException($"The stored fork proof of source {stored.Source} is about source {proof.Source}.");
            if (_feeds.Proofs.IsNeeded(proof)) _feeds.Freeze(proof);
            if (proof.Source.Peer == Self.Peer) NoteCutOff(proof.Source);
        }
        catch (WireFormatException malformed)
        {
            throw new InvalidDataException($"The stored fork proof of source {stored.Source} is damaged: {malformed.Message}", malformed);
        }
    }

    /// <summary>Loads a stored batch, unless its author is blocked. Call <see cref="Loaded"/> after the last one.</summary>
    /// <exception cref="InvalidDataException">The batch is damaged, or does not continue its feed.</exception>
    /// <exception cref="InvalidOperationException">The batch is signed, and this store takes only unsigned ones.</exception>
    public void Load(StoredBatch stored)
    {
        if (_blocked.ContainsKey(stored.Source.Peer)) return;
        try
        {
            var batch = Batch.ReadStored(stored.Header.Span, stored.Body.Span, stored.Signature.Span);

            // Keep the batch out of its feed for now if a snapshot covers it, if it is on another branch than the one that the snapshot
            // covers, or if it follows a gap. All three cases arise only after the log was cut.
            if (TryLeaveOut(stored, batch)) return;
            if (!_feeds.Signatures.AreRequired && !batch.Signature.IsEmpty) throw SignedInUnsignedStore();
            var chained = ChainedBatch.Create(batch, ChainBefore(stored, batch.Header));

            // Where signatures are required, keep an unsigned batch aside until a later signature covers it.
            if (_feeds.Signatures.AreRequired && batch.Signature.IsEmpty) _unprovable[(stored.Source, chained.After.Prefix)] = chained;
            else LoadRun(stored.Source, chained);
        }
        catch (WireFormatException malformed)
        {
            throw Damaged(stored.Source, malformed);
        }
    }

    /// <summary>
    /// Ends loading. Appends the unsigned batches at the end of a stored feed if a fork proof covers them, and checks the last signature of
    /// each feed, unless it is another peer's and has not changed since the state was saved.
    /// </summary>
    /// <exception cref="InvalidDataException">
    /// A batch is damaged, a signature is not the author's, or this peer's own feed ends with unsigned batches.
    /// </exception>
    public void Loaded()
    {
        LoadAfterGaps();
        LoadEndsCoveredByProofs();
        foreach (var ((source, _), batch) in _unprovable)
        {
            if (source == Self)
            {
                throw new InvalidDataException(
                    $"The storage holds unsigned updates of this peer, from sequence {batch.Batch.Header.FirstSequence} on, "
                    + "but this store takes only signed ones. Restore the storage from a backup, or use another storage.");
            }
        }

        _hasIgnoredBatches |= _unprovable.Count > 0;
        _unprovable.Clear();
        if (_feeds.Signatures.AreRequired) CheckLastSignatures();
        _resumed = [];
    }

    private void LoadEndsCoveredByProofs()
    {
        var ends = _unprovable.Where(item => _feeds.IsCoveredByProof(item.Key.Source, item.Value.After)).ToList();
        foreach (var ((source, _), batch) in ends)
        {
            _unprovable.Remove((source, batch.After.Prefix));
            try
            {
                LoadRun(source, batch);
            }
            catch (WireFormatException malformed)
            {
                throw Damaged(source, malformed);
            }
        }
    }

    private void CheckLastSignatures()
    {
        var resumed = _resumed.Where(outline => outline.Source.Peer != Self.Peer).ToDictionary(static outline => outline.Source);
        for (var i = 0; i < _feeds.Count; i++)
        {
            var feed = _feeds[i];
            if (feed.BatchCount == 0 || feed.SignatureOf(feed.BatchCount - 1) is not { IsEmpty: false } signature) continue;
            if (resumed.GetValueOrDefault(feed.Source)?.EndsWith(feed.Head, signature.Span) == true) continue;
            if (!_feeds.Signatures.Verify(feed.Source, feed.LastSequence, feed.Head, signature.Span))
                throw new InvalidDataException(
                    $"The stored feed of source {feed.Source} ends at sequence {feed.LastSequence} "
                    + "with a signature that is not the author's.");
        }
    }

    /// <summary>The exception for a stored batch that cannot be read.</summary>
    public static InvalidDataException Damaged(Source source, WireFormatException malformed) =>
        new($"A stored batch of source {source} is damaged: {malformed.Message}", malformed);

    private static InvalidOperationException SignedInUnsignedStore() =>
        new("The storage holds signed updates, but this store was opened without a signer. "
            + "Open it with the key with which it was written (UseEd25519), or use another storage.");

    /// <summary>The whole chain hash before a stored batch.</summary>
    /// <exception cref="InvalidDataException">The batch does not follow any stored batch.</exception>
    private ChainHash ChainBefore(StoredBatch stored, BatchHeader header) =>
        TryResolveLoaded(stored.Source, header.FirstSequence - 1, stored.ChainBefore, out var before)
            ? before
            : throw new InvalidDataException(
                $"A stored batch of source {stored.Source} from sequence {header.FirstSequence} on does not follow any stored batch. "
                + "The storage has lost batches or its snapshot. Restore a backup. "
                + "If it is your own, and kept no cuts before Scuttlegen 0.10.0, follow the step in the changelog.");

    /// <summary>
    /// Gets the whole chain hash after <paramref name="sequence"/> from its first 8 bytes, <paramref name="prefix"/>. The sequence must be
    /// 0, or the last one of a loaded batch.
    /// </summary>
    private bool TryResolveLoaded(Source source, ulong sequence, ulong prefix, out ChainHash hash)
    {
        if (_feeds.TryResolve(source, sequence, prefix, out hash)) return true;
        var isUnprovable = _unprovable.TryGetValue((source, prefix), out var batch) && batch.Batch.Header.LastSequence == sequence;
        if (isUnprovable) hash = batch!.After;
        return isUnprovable;
    }

    /// <summary>
    /// Loads a run: <paramref name="last"/> and the unsigned batches before it that wait in <see cref="_unprovable"/>. Each batch is
    /// appended to its feed or kept as evidence, in feed order. If signatures are required, <paramref name="last"/> must be signed or
    /// covered by a fork proof. The signature is not checked here: <see cref="Loaded"/> checks the last one of each feed, which covers
    /// everything before it.
    /// </summary>
    private void LoadRun(Source source, ChainedBatch last)
    {
        List<ChainedBatch> run = [last];
        while (_unprovable.Remove((source, run[^1].Before.Prefix), out var before)) run.Add(before);
        run.Reverse();
        var batches = CollectionsMarshal.AsSpan(run);
        var judged = _feeds.JudgeHeaders(source, batches, waiting: [], isStored: true);
        for (var rest = batches; rest.Length > 0; rest = rest[1..])
        {
            var verdict = judged.Outcome == BatchOutcome.Accepted ? EnterFirst(source, rest, isStored: true) : judged;

            // A batch that was stored twice is ignored the second time. Its feed holds it already (Duplicate), or it is held as evidence
            // (Beyond).
            var isStoredTwice = verdict.Outcome is BatchOutcome.Duplicate or BatchOutcome.Beyond && verdict.IsHeld;
            if (!isStoredTwice && verdict.Outcome is not (BatchOutcome.Accepted or BatchOutcome.Evidence))
            {
                throw new InvalidDataException(
                    $"A stored batch of source {source} does not continue its feed ({verdict.Outcome}): {verdict.Why}");
            }
        }
    }
}
