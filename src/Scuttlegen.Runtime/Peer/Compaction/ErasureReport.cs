using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Says where pruning may have left erased data.</summary>
/// <param name="feeds">The feeds and their evidence.</param>
/// <param name="intake">Knows the stored batches that are in no feed.</param>
/// <param name="isReissued">Says whether the history has a re-issue of an update.</param>
internal sealed class ErasureReport(FeedSet feeds, FeedIntake intake, Func<Origin, bool> isReissued)
{
    /// <summary>The first problem that was found since the last pruning, or <see langword="null"/>.</summary>
    public string? Problem { get; private set; }

    private PrunedOriginals Originals => feeds.Originals;

    public void Add(string problem) => Problem ??= problem;

    public void Clear() => Problem = null;

    /// <summary>Reports a second re-issue of pruned updates. A restored peer may write one before it hears of the cut.</summary>
    public void Follow(List<FeedChange> changes)
    {
        foreach (var change in changes)
        {
            if (RepeatsPruned(change))
                Add($"Source {change.Feed.Source} has sent pruned updates again, so erased data may be back. Erase once more.");
        }
    }

    /// <summary>Reports a cut-off batch that stays, unless it was written again. A later pruning deletes it with its re-issue.</summary>
    public void NoteKept(Source source, BatchHeader header, ulong chainAfter)
    {
        if (Originals.IsCovered(source, header, chainAfter)) return;

        var origin = header.Origin ?? new Origin(source, chainAfter, header.FirstSequence);
        if (!isReissued(origin)) AddKept(source);
    }

    /// <summary>Reports the evidence of a feed that was not written again.</summary>
    public void NoteLastCopies(Feed feed)
    {
        foreach (var batch in Originals.StoredOf(feed.Source))
            NoteKept(feed.Source, batch.Batch.Header, batch.After.Prefix);
    }

    /// <summary>Reports originals that stay because a needed batch does.</summary>
    public void NoteKeptOriginals(Feed feed)
    {
        var beyondFeed = Originals.StoredOf(feed.Source).Where(batch => batch.Batch.Header.LastSequence > feed.LastSequence);
        var haveStayed = beyondFeed.Any(batch => Originals.IsCovered(feed.Source, batch));
        if (haveStayed || Originals.StoredAgain.Contains(feed.Source)) AddKept(feed.Source);
    }

    /// <summary>Reports evidence that the snapshot lacks, even if it was written again.</summary>
    public void NoteUncovered(Feed feed)
    {
        var isAllCovered = Originals.StoredOf(feed.Source).All(batch => Originals.IsCovered(feed.Source, batch));
        if (!isAllCovered) AddKept(feed.Source);
    }

    /// <summary>Reports a stored branch that the opening could not load.</summary>
    public void NoteUnloaded(Feed feed)
    {
        var hasBranchAfterGap = intake.AfterGap(feed.Source).Exists(IsCutOff);
        if (hasBranchAfterGap) AddKept(feed.Source);
        if (intake.HasRootlessBranch(feed)) AddRootless(feed.Source);

        bool IsCutOff(StoredBatch batch) => feed.IsFrozen || Originals.FollowsOriginal(feed, batch);
    }

    private bool RepeatsPruned(FeedChange change)
    {
        if (change.Entered?.Header is not { Origin: { } origin } header) return false;
        if (!feeds.TryGet(origin.Source, out var former)) return false;

        return Originals.IsPruned(former) && Originals.IsCovered(change.Feed.Source, header, change.ChainAfter);
    }

    private void AddRootless(Source source) => Add(
        $"The storage keeps cut-off updates of source {source}, which cannot be applied, and may hold erased data. To delete them, wait "
        + "until another peer has all of this one's updates. Then give this peer an empty storage.");

    private void AddKept(Source source) => Add(
        $"Pruning has kept updates that a fork cut off from source {source}, so erased data may be left in them. They may be the last "
        + "copy. Connect their author to this peer, so that it writes them again. Then erase once more.");
}
