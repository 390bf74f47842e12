using System.Collections.Immutable;

namespace Scuttlegen;

/// <content>Lets a store open without loading the earlier batches of its feeds. These stay in the storage until they are needed.</content>
internal sealed partial class FeedSet
{
    /// <summary>The size of all batches that were loaded or added since the opening. It never falls.</summary>
    public long AppendedBytes { get; private set; }

    /// <summary>
    /// Whether all evidence lies beyond the ends of frozen feeds, where an opening can look it up. A branch that begins in the part that a
    /// snapshot covers is found only by reading all batches.
    /// </summary>
    public bool IsEvidenceBeyondEnds => Proofs.All.All(IsAfterCovered) && Evidence.Sources.All(HasEvidenceOnlyBeyondEnd);

    /// <summary>Whether an outline can restore its feed. A later fork may have cut the feed, or the signer may be gone or new.</summary>
    public bool CanResume(FeedOutline outline)
    {
        var proof = Proofs.Of(outline.Source);
        if (outline.LastSequence >= proof?.FirstSequence) return false;

        // A fork may cut off all signatures of a short feed. A signed proof then shows that the store has signatures.
        var isSigned = !outline.Signatures.IsEmpty || proof is { IsSigned: true };
        return isSigned == Signatures.AreRequired;
    }

    /// <summary>Reads the batches of a resumed feed that hold some re-issues, and notes the places that they claim.</summary>
    public IEnumerable<FeedChange> ReadReissues(ReissueRun run)
    {
        var feed = GetOrAdd(run.Source);
        for (var index = feed.FirstBatchAfter(run.First - 1); index < feed.BatchCount && feed.FirstSequenceOf(index) <= run.Last; index++)
        {
            // A batch may hold the end of one run and the beginning of the next.
            var batch = feed[index];
            if (batch.Header.FirstSequence < run.First) continue;
            if (batch.Header.Place is { } place) _claimed.Add(place.Source);
            yield return new FeedChange(feed, batch.Header.LastSequence, batch, feed.HashBefore(index + 1).Prefix, Removed: []);
        }
    }

    /// <inheritdoc cref="BatchList.Unload"/>
    public void Unload(StoredBatches storage)
    {
        foreach (var feed in _feeds) feed.Unload(storage);
    }

    /// <summary>Describes each feed that holds batches, so that a later opening can leave the batches in the storage.</summary>
    public ImmutableArray<FeedOutline> Describe() =>
        [.. _feeds.Where(static feed => feed.BatchCount > 0).Select(static feed => feed.Describe())];

    /// <summary>
    /// Restores the feeds from the result of <see cref="Describe"/>, without loading their batches from the storage. The feeds must not
    /// hold any batch yet.
    /// </summary>
    public void Resume(ImmutableArray<FeedOutline> outlines, StoredBatches storage)
    {
        foreach (var outline in outlines)
        {
            var feed = GetOrAdd(outline.Source);
            RemoveFromDigest(feed);
            feed.Resume(outline, storage);
            AddToDigest(feed);
            LastTime = Math.Max(LastTime, feed.LastTime);
        }
    }

    private bool IsAfterCovered(ForkProof proof) => proof.FirstSequence > GetOrAdd(proof.Source).CoveredSequence;

    private bool HasEvidenceOnlyBeyondEnd(Source source)
    {
        var feed = GetOrAdd(source);
        return Evidence.Of(source).All(batch => feed.IsFrozen && batch.Batch.Header.FirstSequence > feed.LastSequence);
    }
}
