using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Deletes <see cref="PrunedOriginals"/> from the storage, and reports the evidence that pruning has to leave.</summary>
/// <param name="feeds">The feeds and their evidence.</param>
/// <param name="intake">Knows the stored batches that are in no feed.</param>
/// <param name="hasAuthority">Whether the snapshot also lists decided updates that no fork has cut off.</param>
/// <param name="isReissued">Says whether the history has a re-issue of an update.</param>
internal sealed class EvidenceEraser(FeedSet feeds, FeedIntake intake, bool hasAuthority, Func<Origin, bool> isReissued)
{
    private ulong _reviewedEvidence;
    private bool _hasPruned;

    /// <summary>Says where erased data may be left; <see langword="null"/> if nothing is known.</summary>
    public string? Problem { get; private set; }

    /// <summary>Whether a review is needed. A fork may also become known after the cut.</summary>
    public bool IsDue => !feeds.Originals.AreKept && (_hasPruned || (!KeepsForgotten && feeds.Evidence.Hash != _reviewedEvidence));

    /// <summary>Whether this host keeps the updates that its checkpoints forget, until somebody erases.</summary>
    public bool KeepsForgotten { get; init; }

    private IEnumerable<Feed> All => Enumerable.Range(0, feeds.Count).Select(index => feeds[index]);

    /// <summary>Notes that the log begins with a new cut that prunes.</summary>
    public void NotePruning()
    {
        _hasPruned = true;
        Problem = null;
    }

    /// <summary>Sets the <see cref="Problem"/> until the next pruning, unless there is one.</summary>
    public void Report(string problem) => Problem ??= problem;

    /// <summary>Reports a second re-issue of pruned updates. A restored peer may write one before it hears of the cut.</summary>
    public void Follow(List<FeedChange> changes)
    {
        foreach (var change in changes)
        {
            if (change.Entered?.Header is not { Origin: { } origin } header || !feeds.TryGet(origin.Source, out var former)) continue;
            if (feeds.Originals.IsPruned(former) && feeds.Originals.IsCovered(change.Feed.Source, header, change.ChainAfter))
                Report($"Source {change.Feed.Source} has sent pruned updates again, so erased data may be back. Erase once more.");
        }
    }

    /// <summary>Reports a cut-off batch that stays, unless it was written again. A later pruning deletes it with its re-issue.</summary>
    public void NoteKept(Source source, BatchHeader header, ulong chainAfter)
    {
        var origin = header.Origin ?? new Origin(source, chainAfter, header.FirstSequence);
        if (!isReissued(origin) && !feeds.Originals.IsCovered(source, header, chainAfter)) ReportKept(source);
    }

    /// <summary>Puts the originals into the output, to be deleted when the cut is stored.</summary>
    /// <returns>Whether there are any.</returns>
    public bool Review(TurnOutput output)
    {
        var ends = new Dictionary<Source, ulong>();
        foreach (var feed in ListCandidates())
        {
            if (FindLastOriginal(feed) is { } last) ends[feed.Source] = last;
            else if (_hasPruned) NoteKept(feed.Source);
        }

        if (ends.Count > 0) Delete(ends, output);
        if (_hasPruned && All.FirstOrDefault(HasUnloadedBranch) is { } forked) ReportKept(forked.Source);
        _hasPruned = false;
        _reviewedEvidence = feeds.Evidence.Hash;
        return ends.Count > 0;
    }

    private void ReportKept(Source source) => Report(
        $"Pruning has kept updates that a fork cut off from source {source}, so erased data may be left in them. They may be the last "
        + "copy. Connect their author, which writes them again, and then erase once more.");

    private void NoteKept(Source source)
    {
        foreach (var batch in feeds.Evidence.Of(source)) NoteKept(source, batch.Batch.Header, batch.After.Prefix);
    }

    private void Delete(Dictionary<Source, ulong> ends, TurnOutput output)
    {
        // A storage expects all pruned feeds with each cut, not only the new ones.
        foreach (var covered in All.Select(static feed => feed.Covered).Where(static covered => covered?.Forgotten > 0))
            output.Forgotten.TryAdd(covered!.Source, covered.Forgotten);

        output.RemoveBatchesOf(ends.Keys);
        foreach (var (source, last) in ends)
        {
            intake.DropCutOff(source, last);
            output.Forgotten[source] = last;
        }
    }

    /// <summary>The batches of a blocked author are not loaded, so nothing is known about them.</summary>
    private IEnumerable<Feed> ListCandidates() =>
        from feed in All
        where HasStoredEvidence(feed.Source) || (_hasPruned && MayHaveUnloadedOriginals(feed))
        where feeds.Originals.IsPruned(feed) && !intake.Blocked.Contains(feed.Source.Peer)
        select feed;

    private bool HasUnloadedBranch(Feed feed) =>
        feeds.Originals.IsPruned(feed) && intake.AfterGap(feed.Source).Exists(batch => feed.IsFrozen || FollowsOriginal(feed, batch));

    private bool HasStoredEvidence(Source source) => feeds.Evidence.CountOf(source) > 0 && !feeds.Originals.AreUnstored(source);

    /// <summary>An opening cannot load a branch whose first batches are pruned, but the snapshot names its originals.</summary>
    private bool MayHaveUnloadedOriginals(Feed feed) => feed.Covered is { Reissued.IsEmpty: false } && (feed.IsFrozen || !hasAuthority);

    /// <returns>The last sequence to delete; <see langword="null"/> if a batch of this source is still needed.</returns>
    private ulong? FindLastOriginal(Feed feed)
    {
        var evidence = feeds.Evidence.Of(feed.Source).ToList();
        if (!evidence.TrueForAll(batch => feeds.Originals.IsCovered(feed.Source, batch))) return null;
        if (!feed.IsFrozen && !intake.AfterGap(feed.Source).All(batch => FollowsOriginal(feed, batch))) return null;

        var listed = (feed.Covered?.Reissued ?? []).Select(static range => range.LastSequence);
        return evidence.Select(static batch => batch.Batch.Header.LastSequence).Concat(listed).Append(feed.LastSequence).Max();
    }

    /// <summary>Any other batch after a gap may yet continue its feed.</summary>
    private bool FollowsOriginal(Feed feed, StoredBatch batch) =>
        feed.Covered is { } covered && feeds.Originals.ReissuesOf(covered).Contains(batch.ChainBefore);
}
