namespace Scuttlegen;

/// <summary>Deletes <see cref="PrunedOriginals"/> from the storage.</summary>
/// <param name="feeds">The feeds and their evidence.</param>
/// <param name="intake">Knows the stored batches that are in no feed.</param>
/// <param name="hasAuthority">Whether the snapshot also lists decided updates that no fork has cut off.</param>
/// <param name="report">Gets the evidence that has to stay.</param>
internal sealed class EvidenceEraser(FeedSet feeds, FeedIntake intake, bool hasAuthority, ErasureReport report)
{
    private ulong _reviewedEvidence;
    private bool _hasPruned;

    public ErasureReport Report => report;

    /// <summary>Whether this host keeps the updates that its checkpoints forget, until somebody erases.</summary>
    public bool KeepsForgotten { get; init; }

    /// <summary>Whether the storage can delete single branches. If not, a feed's evidence is deleted only as a whole.</summary>
    public bool CanDeleteBranches { get; set; }

    /// <summary>Whether a review is needed.</summary>
    public bool IsDue => !Originals.AreKept && (_hasPruned || HasNewEvidence);

    /// <summary>A fork may also become known after the cut.</summary>
    private bool HasNewEvidence => !KeepsForgotten && feeds.Evidence.Hash != _reviewedEvidence;

    private PrunedOriginals Originals => feeds.Originals;

    private IEnumerable<Feed> AllFeeds => Enumerable.Range(0, feeds.Count).Select(index => feeds[index]);

    private IEnumerable<Feed> PrunedFeeds => AllFeeds.Where(Originals.IsPruned);

    /// <summary>Notes that the log begins with a new cut that prunes.</summary>
    public void NotePruning()
    {
        _hasPruned = true;
        Originals.StoredAgain.Clear();
        report.Clear();
    }

    /// <summary>Reports the evidence that an earlier pruning has left. Call this when the log is loaded.</summary>
    public void ReviewOpened(CutChain cut)
    {
        if (Originals.AreKept) return;

        foreach (var feed in PrunedFeeds.Where(feed => !HasForkedAfter(cut, feed)))
        {
            report.NoteLastCopies(feed);

            // This host cannot tell whether anybody has erased. Until then, it is meant to keep the other batches.
            if (KeepsForgotten) continue;

            report.NoteUnloaded(feed);
            if (cut.PrunesAll) report.NoteUncovered(feed);
        }
    }

    /// <summary>Puts the originals into the output, to be deleted when the cut is stored.</summary>
    /// <returns>Whether there are any.</returns>
    public bool Review(TurnOutput output)
    {
        var deletes = false;
        foreach (var feed in PrunedFeeds.Where(MayHaveOriginals))
        {
            if (HasOnlyOriginals(feed))
            {
                DeleteAll(feed, output);
                deletes = true;
            }
            else
            {
                deletes |= DeleteBranches(feed, output);
                report.NoteKeptOriginals(feed);
            }
        }

        if (deletes) RepeatForgotten(output);
        if (_hasPruned) ReportRest();

        _hasPruned = false;
        _reviewedEvidence = feeds.Evidence.Hash;
        return deletes;
    }

    private void ReportRest()
    {
        foreach (var feed in PrunedFeeds)
        {
            report.NoteLastCopies(feed);
            report.NoteUnloaded(feed);
        }
    }

    /// <summary>A storage expects all pruned feeds with each cut, not only the new ones.</summary>
    private void RepeatForgotten(TurnOutput output)
    {
        foreach (var feed in AllFeeds)
        {
            if (feed.Covered is { Forgotten: > 0 } covered) output.Forgotten.TryAdd(feed.Source, covered.Forgotten);
        }
    }

    private void DeleteAll(Feed feed, TurnOutput output)
    {
        var source = feed.Source;
        var last = FindLastOriginal(feed);
        intake.DropCutOff(source, last);
        output.RemoveBatches(batch => batch.Source == source);
        output.Forgotten[source] = last;
    }

    /// <summary>Deletes the branches that have no needed batch. A batch after a gap may need any branch.</summary>
    /// <returns>Whether there are such branches.</returns>
    private bool DeleteBranches(Feed feed, TurnOutput output)
    {
        var source = feed.Source;
        var unneeded = CanDeleteBranches && intake.AfterGap(source) is [] ? Originals.FindUnneeded(source) : [];
        if (unneeded is []) return false;

        Originals.DropUnstored(source);
        feeds.Evidence.Remove(source, unneeded);
        output.ErasedBatches ??= new BatchSet();
        foreach (var batch in unneeded) output.ErasedBatches.Add(batch.Batch.ToStored(source, batch.Before.Prefix));
        output.RemoveBatches(output.ErasedBatches.Contains);
        return true;
    }

    /// <summary>Whether all branches were written after a cut. An author names a cut in its first batch after it.</summary>
    private bool HasForkedAfter(CutChain cut, Feed feed)
    {
        var beginnings = feeds.Evidence.After(feed.Source, feed.Head.Prefix);
        return beginnings.Count > 0 && beginnings.All(batch => batch.Batch.Header.Cut == cut.Hash.Prefix);
    }

    private bool MayHaveOriginals(Feed feed)
    {
        // The batches of a blocked author are not loaded, so nothing is known about them.
        if (intake.Blocked.Contains(feed.Source.Peer)) return false;
        if (Originals.StoredOf(feed.Source).Any()) return true;

        // An opening cannot load a branch whose first batches are pruned, but the snapshot lists its originals.
        return _hasPruned && HasListedOriginals(feed);
    }

    private bool HasListedOriginals(Feed feed)
    {
        var mayListOtherUpdates = hasAuthority && !feed.IsFrozen;
        return feed.Covered is { Reissued.IsEmpty: false } && !mayListOtherUpdates;
    }

    private bool HasOnlyOriginals(Feed feed)
    {
        var isAllCovered = feeds.Evidence.Of(feed.Source).All(batch => Originals.IsCovered(feed.Source, batch));
        return isAllCovered && !MayContinueAfterGap(feed);
    }

    private bool MayContinueAfterGap(Feed feed) =>
        !feed.IsFrozen && intake.AfterGap(feed.Source).Exists(batch => !Originals.FollowsOriginal(feed, batch));

    /// <summary>The last sequence to delete.</summary>
    private ulong FindLastOriginal(Feed feed)
    {
        var loaded = feeds.Evidence.Of(feed.Source).Select(static batch => batch.Batch.Header.LastSequence);
        var listed = (feed.Covered?.Reissued ?? []).Select(static range => range.LastSequence);
        return loaded.Concat(listed).Append(feed.LastSequence).Max();
    }
}
