using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Recognizes evidence that nobody needs: its feed is pruned, and the snapshot covers the re-issues of all its updates. Such originals may
/// hold erased data, so this peer neither stores them nor passes them on.
/// </summary>
/// <remarks>
/// A source's evidence goes as a whole. If one batch is still needed, the batches before it stay too, because their hashes prove it. For
/// the same reason, originals that other peers send are held in memory until the next cut.
/// </remarks>
internal sealed class PrunedOriginals(FeedSet feeds)
{
    private readonly HashSet<Source> _unstored = [];
    private readonly Dictionary<Source, ILookup<ulong, CoveredReissue>> _reissued = [];
    private bool _isLogPruned;

    /// <summary>Whether this peer keeps the whole history, and so stores originals too.</summary>
    public bool AreKept { get; set; }

    /// <summary>Call this before the feeds begin with another cut.</summary>
    public void BeginWith(CutRecord cut)
    {
        foreach (var source in _unstored) feeds.Evidence.Remove(source);
        _unstored.Clear();
        _reissued.Clear();
        _isLogPruned = cut.Forgotten > 0;
    }

    /// <summary>Whether the evidence of a source is only in memory, and must stay there.</summary>
    public bool AreUnstored(Source source) => _unstored.Contains(source);

    /// <summary>Call this before stored batches become evidence.</summary>
    public void DropUnstored(Source source)
    {
        if (_unstored.Remove(source)) feeds.Evidence.Remove(source);
    }

    /// <summary>Returns the batches to store because a received one has become evidence.</summary>
    public IEnumerable<ChainedBatch> ChooseToStore(Source source, ChainedBatch batch)
    {
        var isNoneStored = AreUnstored(source) || feeds.Evidence.CountOf(source) == 1;
        if (!AreKept && isNoneStored && IsPruned(feeds.GetOrAdd(source)) && IsCovered(source, batch))
        {
            _unstored.Add(source);
            return [];
        }

        return _unstored.Remove(source) ? feeds.Evidence.Of(source) : [batch];
    }

    /// <summary>Whether nothing is left of a feed but its evidence.</summary>
    public bool IsPruned(Feed feed) => _isLogPruned && feed.LastSequence == (feed.Covered?.Forgotten ?? 0);

    /// <summary>Whether the snapshot has all updates of a batch that a fork has cut off.</summary>
    public bool IsCovered(Source source, ChainedBatch batch) => IsCovered(source, batch.Batch.Header, batch.After.Prefix);

    /// <inheritdoc cref="IsCovered(Source, ChainedBatch)"/>
    public bool IsCovered(Source source, BatchHeader header, ulong chainAfter)
    {
        var first = header.Origin ?? new Origin(source, chainAfter, header.FirstSequence);
        var last = first.Sequence + (uint)header.Count - 1;
        if (!feeds.TryGet(first.Source, out var feed) || feed.Covered is not { } covered) return false;
        if (last <= covered.Forgotten || covered.HasBatch(first.Batch)) return true;

        var unpruned = Math.Max(first.Sequence, covered.Forgotten + 1);
        return ReissuesOf(covered)[first.Batch].Any(range => range.FirstSequence <= unpruned && range.LastSequence >= last);
    }

    /// <summary>The covered re-issues of a feed, by the hashes of their original batches.</summary>
    public ILookup<ulong, CoveredReissue> ReissuesOf(CoveredFeed covered)
    {
        if (_reissued.TryGetValue(covered.Source, out var known)) return known;
        return _reissued[covered.Source] = covered.Reissued.ToLookup(static range => range.Batch);
    }
}
