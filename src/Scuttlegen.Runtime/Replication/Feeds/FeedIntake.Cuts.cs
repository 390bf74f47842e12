using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <content>
/// A log that was cut begins with a snapshot, and each feed begins after the part that the snapshot covers. The storage may still hold
/// covered batches, which are not needed. But if the disk of a peer was copied or restored, its batches may be on another branch than the
/// covered part. Those batches are evidence, and their author writes the updates again.
/// </content>
internal sealed partial class FeedIntake
{
    // Used while the storage is read. For each batch that was left out of its feed: the chain hash after it, and whether it is on another
    // branch than the covered part. The key holds the first 8 bytes of that hash. Only batches of this peer's sources, and of feeds with a
    // fork proof, are listed.
    private readonly Dictionary<(Source Source, ulong Prefix), (ChainHash Hash, bool IsOnOtherBranch)> _leftOut = [];

    // Used while the storage is read: the batches that follow a gap; null if the stored feeds can have no gaps.
    private List<StoredBatch>? _afterGaps;

    // The stored batches that still follow a gap, in the order of their sequences. No other peer may have them.
    private readonly Dictionary<Source, List<StoredBatch>> _detached = [];

    // For each pruned feed: the last sequence of the stored batches that were left out although they follow no gap.
    private readonly Dictionary<Source, ulong> _rootless = [];

    /// <summary>How many stored updates are in no feed, because earlier ones are missing.</summary>
    public long UpdatesAfterGaps => _detached.Values.Sum(static batches => batches
        .Select(static batch => BatchHeader.Read(batch.Header.Span))
        .DistinctBy(static header => header.FirstSequence)
        .Sum(static header => (long)header.Count));

    /// <summary>Whether the storage holds batches of this peer's own feed that were not loaded because they follow a gap.</summary>
    public bool HasGapInOwnFeed { get; private set; }

    /// <inheritdoc cref="FeedSet.BeginAfter"/>
    public void BeginAfter(SignedCut cut, ImmutableArray<CoveredFeed> covered, ILookup<Source, StoredBatch> stored)
    {
        // Remove a feed's batches that wait for an admission if the new snapshot no longer covers the feed, or covers more of it than this
        // peer holds. The feed's end then moves, so these batches may no longer continue it. This peer asks for them again. Also drop the
        // batches that wait for a signature before they are stored, if they begin in the covered part.
        foreach (var source in _feeds.NoLongerCovered(covered)) _waiting?.Remove(source);
        foreach (var part in covered)
        {
            if (_feeds.TryGet(part.Source, out var feed) && feed.LastSequence < part.Sequence) _waiting?.Remove(part.Source);
            if (_unsigned.TryGetValue(part.Source, out var unsigned))
                unsigned.RemoveAll(batch => BatchHeader.ReadFirstSequence(batch.Header.Span) <= part.Sequence);
        }

        foreach (var (feed, entered, lost) in _feeds.BeginAfter(cut, covered, stored))
        {
            foreach (var batch in entered)
            {
                Changes.Add(new FeedChange(feed, batch.Batch.Header.LastSequence, batch.Batch, batch.After.Prefix, Removed: []));
                NoteKinds(feed.Source, batch.Batch);
            }

            // The lost batches have left the feed and are evidence now. Drop the feed's batches that wait for an admission or a signature,
            // too. If this peer wrote the lost batches, it may have to write their updates again.
            if (lost.Count == 0) continue;
            NoteRemoved(feed, lost);
            _waiting?.Remove(feed.Source);
            _unsigned.Remove(feed.Source);
            NoteCutOff(feed.Source);
        }

        // The snapshot has the effects of covered updates, even if this version does not know their kinds.
        foreach (var part in covered) _quotas.RecountKinds(_feeds.GetOrAdd(part.Source));
    }

    /// <summary>
    /// Lets stored feeds have gaps. A peer that began with a snapshot has not stored the covered batches. It may fetch them later, if
    /// it adopts a cut that covers less of the feed. Then its storage holds later batches of a feed before the earlier ones.
    /// </summary>
    public void AllowGaps() => _afterGaps ??= [];

    /// <summary>Loads the stored batches that followed a gap, if a cut or batches of other peers have closed that gap.</summary>
    /// <returns>Whether any batches were tried.</returns>
    /// <inheritdoc cref="Loaded" path="/exception"/>
    public bool LoadAfterClosedGaps()
    {
        foreach (var (source, batches) in _detached)
        {
            // Leave a feed alone while batches wait for an admission: they must go on continuing its end.
            if (FollowsGap(batches[0]) || _blocked.ContainsKey(source.Peer) || _waiting?.Of(source) is { Count: > 0 }) continue;
            (_afterGaps ??= []).AddRange(batches);
            _detached.Remove(source);
        }

        if (_afterGaps is null) return false;
        Loaded();
        return true;
    }

    /// <summary>The stored batches of a source that follow a gap.</summary>
    public List<StoredBatch> AfterGap(Source source) => _detached.GetValueOrDefault(source) ?? [];

    /// <summary>Whether the storage has a branch beyond the end of a feed that cannot be loaded, because its beginning is pruned.</summary>
    public bool HasRootlessBranch(Feed feed) => _rootless.GetValueOrDefault(feed.Source) > feed.LastSequence;

    /// <summary>Forgets the batches of a pruned feed that the storage is about to delete, up to a sequence.</summary>
    public void DropCutOff(Source source, ulong last)
    {
        _feeds.Originals.DropUnstored(source);
        _feeds.Evidence.Remove(source);
        if (_rootless.GetValueOrDefault(source) <= last) _rootless.Remove(source);
        var detached = AfterGap(source);
        detached.RemoveAll(batch => BatchHeader.Read(batch.Header.Span).LastSequence <= last);
        if (detached is []) _detached.Remove(source);
    }

    private bool FollowsGap(StoredBatch batch) =>
        BatchHeader.ReadFirstSequence(batch.Header.Span) - 1 > (_feeds.TryGet(batch.Source, out var feed) ? feed.LastSequence : 0);

    /// <summary>
    /// Leaves a stored batch out of its feed for now, in three cases: a snapshot covers the batch, it is on another branch than the covered
    /// part, or it follows a gap. A batch of another branch may be kept as evidence (<see cref="KeepIfOnOtherBranch"/>).
    /// </summary>
    /// <returns>Whether the batch was left out.</returns>
    private bool TryLeaveOut(StoredBatch stored, Batch batch)
    {
        // Loading a cut always allows gaps. So if they are not allowed, there is no cut, and nothing is covered.
        if (_afterGaps is null) return false;
        var (source, before) = (stored.Source, batch.Header.FirstSequence - 1);
        var covered = _feeds.TryGet(source, out var feed) ? feed.Covered : null;
        var isCovered = before < (covered?.Sequence ?? 0);
        var followsOtherBranch = _leftOut.GetValueOrDefault((source, stored.ChainBefore)).IsOnOtherBranch;

        // A batch belongs in its feed if it begins after the covered part, does not continue another branch, and the chain hash before it
        // is known from what was loaded. Other batches after the covered part are tried again at the end (LoadAfterGaps).
        if (!isCovered && !followsOtherBranch && TryResolveLoaded(source, before, stored.ChainBefore, out _)) return false;
        if (!isCovered) _afterGaps.Add(stored);
        if (covered is not null) KeepIfOnOtherBranch(stored, batch, covered);
        if (covered is { Forgotten: > 0 } && before <= covered.Sequence)
            _rootless[source] = Math.Max(_rootless.GetValueOrDefault(source), batch.Header.LastSequence);
        return true;
    }

    /// <summary>
    /// Keeps a batch as evidence if it is on another branch than the covered part and is needed. <see cref="TryLeaveOut"/> has left the
    /// batch out of its feed.
    /// </summary>
    private void KeepIfOnOtherBranch(StoredBatch stored, Batch batch, CoveredFeed covered)
    {
        // Such a batch is needed in only two cases: it is from a source of this peer, which then writes the updates again; or the feed is
        // known to have forked, and its author may ask for the batch.
        var source = stored.Source;
        if (source.Peer != Self.Peer && _feeds.Proofs.Of(source) is null) return;
        var hash = _leftOut.TryGetValue((source, stored.ChainBefore), out var previous)
            ? previous.Hash
            : ChainHash.StartOf(_store, source);

        // Do not keep a batch that neither begins the feed nor follows a batch in _leftOut. The whole chain hash before it is unknown, and
        // so is its branch.
        if (hash.Prefix != stored.ChainBefore) return;
        var chained = ChainedBatch.Create(batch, hash);

        // A batch is on another branch if the snapshot does not list it. The exception is the batches up to the sequence Forgotten: the
        // snapshot lists none of them any more, so they all count as covered.
        var isOnOtherBranch = batch.Header.LastSequence > covered.Forgotten && !covered.HasBatch(chained.After.Prefix);
        _leftOut[(source, chained.After.Prefix)] = (chained.After, isOnOtherBranch);
        if (!isOnOtherBranch) return;
        _feeds.Evidence.TryAdd(source, chained, isNeeded: true);
        NoteCutOff(source);
    }

    /// <summary>
    /// Loads the batches whose predecessors were stored after them. Keeps the batches that still follow a gap aside, until that is
    /// closed (<see cref="LoadAfterClosedGaps"/>).
    /// </summary>
    private void LoadAfterGaps()
    {
        if (_afterGaps is null) return;
        var later = _afterGaps.OrderBy(static batch => BatchHeader.ReadFirstSequence(batch.Header.Span)).ToList();

        // Load puts the batches that still follow a gap into _afterGaps again.
        _afterGaps.Clear();
        foreach (var batch in later) Load(batch);
        _hasIgnoredBatches |= _afterGaps.Count > 0;
        HasGapInOwnFeed = _afterGaps.Any(batch => batch.Source == Self);
        foreach (var batch in _afterGaps.Where(FollowsGap))
        {
            // A batch of another branch is evidence. It does not continue the feed, however far that grows.
            if (_leftOut.GetValueOrDefault((batch.Source, batch.ChainBefore)).IsOnOtherBranch) continue;
            if (!_detached.TryAdd(batch.Source, [batch])) _detached[batch.Source].Add(batch);

            // New updates of this peer come after all that it has seen, also after these.
            _feeds.NoteTime(BatchHeader.Read(batch.Header.Span).LastTime);
        }

        _afterGaps = null;
        _leftOut.Clear();
    }
}
