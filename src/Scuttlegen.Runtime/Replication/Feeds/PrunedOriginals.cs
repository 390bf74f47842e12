using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Recognizes evidence that nobody needs: its feed is pruned, and the snapshot covers the re-issues of all its updates. Such originals may
/// hold erased data, so this peer neither stores them nor passes them on.
/// </summary>
/// <remarks>
/// Originals stay if they are on the branch of a needed batch: the hashes before it and a signature after it prove it. Originals that other
/// peers send are held in memory, in case a needed batch follows them.
/// </remarks>
internal sealed class PrunedOriginals(FeedSet feeds)
{
    // The evidence that is only in memory, by the hashes after its batches.
    private readonly Dictionary<Source, Dictionary<ulong, ChainedBatch>> _unstored = [];
    private readonly Dictionary<Source, ILookup<ulong, CoveredReissue>> _reissued = [];
    private bool _isLogPruned;

    /// <summary>The sources whose originals were stored since the last pruning, to prove a needed batch.</summary>
    public HashSet<Source> StoredAgain { get; } = [];

    /// <summary>Whether this peer keeps the whole history, and so stores originals too.</summary>
    public bool AreKept { get; set; }

    /// <summary>Call this before the feeds begin with another cut.</summary>
    public void BeginWith(CutRecord cut)
    {
        foreach (var source in _unstored.Keys) DropUnstored(source);
        _reissued.Clear();
        _isLogPruned = cut.Forgotten > 0;
    }

    /// <summary>Whether a batch is evidence, and not an original that must stay in memory.</summary>
    public bool IsStored(Source source, ulong chainAfter) =>
        feeds.Evidence.Contains(source, chainAfter) && _unstored.GetValueOrDefault(source)?.ContainsKey(chainAfter) != true;

    /// <summary>The evidence of a source, without the originals that are only in memory.</summary>
    public IEnumerable<ChainedBatch> StoredOf(Source source) =>
        feeds.Evidence.Of(source).Where(batch => IsStored(source, batch.After.Prefix));

    /// <summary>Call this before stored batches become evidence.</summary>
    public void DropUnstored(Source source)
    {
        if (!_unstored.Remove(source, out var unstored)) return;
        feeds.Evidence.Remove(source, unstored.Values.Where(batch => feeds.Evidence.Contains(source, batch.After.Prefix)));
    }

    /// <summary>Returns the batches to store because a received one has become evidence: none, or its branch up to it.</summary>
    public List<ChainedBatch> ChooseToStore(Source source, ChainedBatch batch)
    {
        _unstored.TryAdd(source, []);
        var unstored = _unstored[source];
        unstored[batch.After.Prefix] = batch;

        if (IsOriginal(batch) && !FollowsNeeded(source, batch)) return [];

        var branch = new List<ChainedBatch>();
        for (var hash = batch.After; unstored.Remove(hash.Prefix, out var link); hash = link.Before) branch.Add(link);
        branch.Reverse();
        if (branch.Exists(IsOriginal)) StoredAgain.Add(source);
        return branch;

        bool IsOriginal(ChainedBatch link) => !AreKept && IsPruned(feeds.GetOrAdd(source)) && IsCovered(source, link);
    }

    /// <summary>Finds the stored originals of a pruned feed that come neither before nor after a needed batch.</summary>
    public List<ChainedBatch> FindUnneeded(Source source)
    {
        var stored = StoredOf(source).ToList();
        var staying = new HashSet<ulong>();
        foreach (var batch in stored)
        {
            if (staying.Contains(batch.Before.Prefix) || !IsCovered(source, batch)) staying.Add(batch.After.Prefix);
        }

        stored.Reverse();
        foreach (var batch in stored)
        {
            if (staying.Contains(batch.After.Prefix)) staying.Add(batch.Before.Prefix);
        }

        return stored.FindAll(batch => !staying.Contains(batch.After.Prefix));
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

    /// <summary>Whether a stored batch continues an original. Any other batch after a gap may yet continue its feed.</summary>
    public bool FollowsOriginal(Feed feed, StoredBatch batch) =>
        feed.Covered is { } covered && ReissuesOf(covered).Contains(batch.ChainBefore);

    /// <summary>Whether a stored batch before this one is needed. That batch may lack a signature of its own.</summary>
    private bool FollowsNeeded(Source source, ChainedBatch batch)
    {
        while (IsStored(source, batch.Before.Prefix))
        {
            batch = feeds.Evidence.Get(source, batch.Before.Prefix);
            if (!IsCovered(source, batch)) return true;
        }

        return false;
    }

    /// <summary>The covered re-issues of a feed, by the hashes of their original batches.</summary>
    private ILookup<ulong, CoveredReissue> ReissuesOf(CoveredFeed covered)
    {
        if (_reissued.TryGetValue(covered.Source, out var known)) return known;
        return _reissued[covered.Source] = covered.Reissued.ToLookup(static range => range.Batch);
    }
}
