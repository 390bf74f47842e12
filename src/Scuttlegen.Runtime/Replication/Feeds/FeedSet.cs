using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// All feeds that this peer holds. A batch enters its feed only if it directly follows the feed's last batch: its sequence and its chain
/// hash must continue the feed, and its logical time must be later. Where signatures are required, a signature of the author must also
/// cover it. The batches that one signature covers are called a run. A batch is called provable once a signature or a signed fork proof
/// covers it, because other peers accept it only then. In a store without signatures, all batches are provable.
/// </summary>
internal sealed partial class FeedSet
{
    private readonly StoreId _store;
    private readonly SourceTable _sources;
    private readonly TimeLimit _timeLimit;

    // _feeds[i] is the feed of the source with index i in the source table.
    private readonly List<Feed> _feeds = [];

    // The XOR of the chain hashes after the last provable batch of each feed.
    private ulong _headsHash;

    // The first 8 bytes of the hash of the cut with which the log begins; 0 if it begins with the first update.
    private ulong _cutHash;

    // The logical time of that cut; 0 if there is none.
    private ulong _cutTime;

    // How many feeds hold batches that are not provable yet.
    private int _unprovable;

    /// <param name="store">The store and room.</param>
    /// <param name="owner">The peer that keeps the feeds. It keeps more evidence about its own sources than about others.</param>
    /// <param name="sources">Numbers the sources.</param>
    /// <param name="timeLimit">How far the logical time of a batch may be ahead.</param>
    /// <param name="signatures">Signs feeds and checks their signatures; <see langword="null"/> in a store without signatures.</param>
    public FeedSet(StoreId store, PeerId owner, SourceTable sources, TimeLimit timeLimit, Signatures? signatures = null)
    {
        Signatures = signatures ?? new Signatures(store, null);
        Evidence = new Evidence(owner);
        Originals = new PrunedOriginals(this);
        _store = store;
        _sources = sources;
        _timeLimit = timeLimit;
    }

    public int Count => _feeds.Count;

    /// <inheritdoc cref="Feed.MaxNewRunBytes"/>
    public int MaxRunBytes
    {
        get;
        set
        {
            field = value;
            foreach (var feed in _feeds) feed.MaxNewRunBytes = value;
        }
    } = Feed.MaxRunBytes;

    /// <summary>The size of all batches in the feeds, in bytes.</summary>
    public long Bytes => _feeds.Sum(static feed => feed.Bytes);

    /// <summary>The feed of the source with this index in the source table.</summary>
    public Feed this[int source] => _feeds[source];

    /// <summary>Numbers the sources.</summary>
    public SourceTable Sources => _sources;

    /// <summary>Signs feeds and checks their signatures.</summary>
    public Signatures Signatures { get; }

    /// <summary>The highest logical time of all batches that have entered the feeds; 0 if there are none.</summary>
    public ulong LastTime { get; private set; }

    /// <summary>
    /// A hash of the digest, which lists what this peer holds. Two peers have the same hash if they hold the same fork proofs and the same
    /// feeds, and their logs begin with the same cut. Only provable batches count.
    /// </summary>
    /// <remarks>
    /// The hash is the XOR of the fork proofs' hashes, of the chain hash at the <see cref="ProvableEnd"/> of each feed, and of the hash of
    /// the <see cref="CutRecord"/>, if the log was cut. A chain hash depends on store, source, sequence and content.
    /// </remarks>
    public ulong DigestHash => _headsHash ^ Proofs.DigestHash ^ _cutHash;

    /// <summary>
    /// The part of a feed in <see cref="DigestHash"/>. It is 0 if the feed has no provable batches and no snapshot covers any part of it.
    /// The digest leaves out such feeds.
    /// </summary>
    public ulong DigestHashOf(Feed feed)
    {
        var provable = ProvableCount(feed);
        return provable > 0 || feed.CoveredSequence > 0 ? feed.HashBefore(provable).Prefix : 0;
    }

    /// <summary>Whether any feed holds batches that are not provable yet. The digest leaves them out.</summary>
    public bool HasUnprovableBatches => _unprovable > 0;

    /// <summary>The fork proofs. Each proof freezes one feed, which then ends before the fork.</summary>
    public ForkProofs Proofs { get; } = new();

    /// <summary>The batches beyond the ends of frozen feeds.</summary>
    public Evidence Evidence { get; }

    public PrunedOriginals Originals { get; }

    /// <summary>Whether a batch has to wait because its logical time is too far ahead.</summary>
    /// <param name="time">The logical time of the batch.</param>
    /// <param name="lastTime">The latest time that this peer knows.</param>
    public bool IsTooFarAhead(ulong time, ulong lastTime) => FindFaultInTime(time, lastTime) is not null;

    /// <summary>Raises <see cref="LastTime"/> to the time of a stored batch that cannot enter its feed yet.</summary>
    public void NoteTime(ulong time) => LastTime = Math.Max(LastTime, time);

    /// <summary>Whether a source is known, or there is room for one more.</summary>
    public bool HasRoomFor(Source source) => _sources.CanAddOther || _sources.TryGetIndex(source, out _);

    public Feed GetOrAdd(Source source)
    {
        var index = _sources.GetOrAdd(source);
        if (index == _feeds.Count) _feeds.Add(new Feed(_store, source, index) { MaxNewRunBytes = MaxRunBytes });
        return _feeds[index];
    }

    public bool TryGet(Source source, out Feed feed)
    {
        if (_sources.TryGetIndex(source, out var index))
        {
            feed = _feeds[index];
            return true;
        }

        feed = null!;
        return false;
    }

    /// <summary>
    /// Decides what to do with the next batch of a run that <see cref="JudgeRun"/> has accepted. The decision depends on the batches that
    /// this peer holds now. Changes nothing.
    /// </summary>
    public Verdict VerdictOn(Source source, ChainedBatch batch) => VerdictOn(source, batch.Batch.Header, batch);

    /// <summary>
    /// Appends a batch to its feed or keeps it as evidence, as <see cref="VerdictOn(Source, ChainedBatch)"/> has decided.
    /// </summary>
    /// <param name="source">The author.</param>
    /// <param name="batch">The batch.</param>
    /// <param name="outcome">The decision.</param>
    /// <param name="isStored">Whether it was read from the storage.</param>
    /// <returns>
    /// <paramref name="outcome"/>; <see cref="BatchOutcome.Beyond"/> for evidence that is held already, or for which there is no room.
    /// </returns>
    public BatchOutcome Take(Source source, ChainedBatch batch, BatchOutcome outcome, bool isStored = false)
    {
        if (outcome == BatchOutcome.Accepted) Append(GetOrAdd(source), batch.Batch, batch.After);
        if (outcome != BatchOutcome.Evidence) return outcome;
        return TryKeepEvidence(GetOrAdd(source), batch, isStored) ? BatchOutcome.Evidence : BatchOutcome.Beyond;
    }

    /// <summary>Appends a batch that follows the feed's last one.</summary>
    public void Append(Feed feed, Batch batch) => Append(feed, batch, feed.Head.Next(batch.HeaderBytes, batch.BodyBytes));

    /// <summary>Appends a batch that follows the feed's last one.</summary>
    /// <param name="feed">The feed.</param>
    /// <param name="batch">The batch.</param>
    /// <param name="after">The chain hash after it.</param>
    public void Append(Feed feed, Batch batch, ChainHash after)
    {
        RemoveFromDigest(feed);
        feed.Append(batch, after);
        AppendedBytes += batch.Length;
        if (batch.Header.Place is { } place) _claimed.Add(place.Source);
        Evidence.RemoveEntered(feed.Source, after.Prefix);
        AddToDigest(feed);
        LastTime = Math.Max(LastTime, batch.Header.LastTime);
    }

    /// <summary>Keeps a new fork proof, and ends its feed before the fork. The later batches become evidence.</summary>
    /// <returns>The later batches; <see langword="null"/> if there is no room for another proof.</returns>
    public List<ChainedBatch>? Freeze(ForkProof proof)
    {
        var feed = GetOrAdd(proof.Source);
        RemoveFromDigest(feed);
        var beyond = Proofs.TryAdd(proof) ? feed.Freeze(proof.FirstSequence - 1) : null;
        if (beyond is [_, ..]) Originals.DropUnstored(feed.Source);
        foreach (var batch in beyond ?? []) Evidence.Add(feed.Source, batch);
        AddToDigest(feed);
        return beyond;
    }

    /// <summary>
    /// Removes the batches that a snapshot replaces, so that each feed begins after the part that the snapshot covers. Batches on another
    /// branch than the covered part become evidence.
    /// </summary>
    /// <param name="cut">Says which snapshot the log begins with.</param>
    /// <param name="covered">The parts of the feeds that the snapshot covers.</param>
    /// <param name="stored">The stored batches of the feeds that <see cref="SourcesToReload"/> returns.</param>
    /// <returns>
    /// The feeds that have gained batches, or have lost batches that the snapshot does not cover. <c>Entered</c> are stored batches
    /// that are in the feed again, and <c>Lost</c> are batches that have become evidence (<see cref="Feed.BeginAfter"/>).
    /// </returns>
    public List<(Feed Feed, List<ChainedBatch> Entered, List<ChainedBatch> Lost)> BeginAfter(
        SignedCut cut, ImmutableArray<CoveredFeed> covered, ILookup<Source, StoredBatch> stored)
    {
        Originals.BeginWith(cut.Record);
        var changed = new List<(Feed, List<ChainedBatch>, List<ChainedBatch>)>();
        foreach (var part in covered.Concat(NoLongerCovered(covered).Select(source => CoveredFeed.Nothing(_store, source))))
        {
            var feed = GetOrAdd(part.Source);
            RemoveFromDigest(feed);
            var frozenAt = Proofs.Of(part.Source) is { } proof ? proof.FirstSequence - 1 : ulong.MaxValue;
            var (entered, lost) = feed.BeginAfter(part, frozenAt, stored[part.Source]);
            Evidence.RemoveCovered(part);
            foreach (var batch in entered) Evidence.RemoveEntered(part.Source, batch.After.Prefix);
            foreach (var batch in lost) Evidence.Add(part.Source, batch);
            AddToDigest(feed);
            if (entered.Count + lost.Count > 0) changed.Add((feed, entered, lost));
        }

        (_cutHash, _cutTime) = (cut.Hash.Prefix, cut.Record.Time);
        LastTime = Math.Max(LastTime, cut.Record.Time);
        return changed;
    }

    /// <summary>
    /// Finds a feed for which a snapshot states a wrong logical time of the last covered update (<see cref="Feed.Contradicts"/>);
    /// <see langword="null"/> if there is none.
    /// </summary>
    public Feed? FindContradiction(ImmutableArray<CoveredFeed> covered) =>
        covered
            .Select(part => TryGet(part.Source, out var feed) && feed.Contradicts(part) ? feed : null)
            .FirstOrDefault(static feed => feed is not null);

    /// <summary>
    /// The feeds that need some of their stored batches again: the current snapshot has replaced these batches, and a new one does not
    /// cover them. That happens if two peers have cut the log at the same time.
    /// </summary>
    public HashSet<Source> SourcesToReload(ImmutableArray<CoveredFeed> covered)
    {
        var parts = covered.ToDictionary(static part => part.Source);
        return [.. _feeds.Where(NeedsReload).Select(static feed => feed.Source)];

        bool NeedsReload(Feed feed)
        {
            if (feed.Covered is not { Sequence: > 0 } current) return false;
            if (!parts.TryGetValue(feed.Source, out var part)) return true;

            // Always reload a feed that has evidence. The two snapshots may cover different branches of a fork, and batches that are
            // evidence now may then belong in the feed again.
            if (Evidence.Of(feed.Source).Any()) return true;

            // Otherwise reload the feed unless the new snapshot covers the last batch that the current one covers. It does so if it lists
            // that batch, or if the batch is among the oldest ones (up to the sequence Forgotten), which a snapshot does not list.
            var coversCurrentEnd = current.Sequence <= part.Forgotten || part.HasBatch(current.Hash.Prefix);
            return !coversCurrentEnd;
        }
    }

    /// <summary>The feeds that the current snapshot covers in part, and that a new snapshot does not cover at all.</summary>
    public List<Source> NoLongerCovered(ImmutableArray<CoveredFeed> covered)
    {
        var named = covered.Select(static part => part.Source).ToHashSet();
        return [.. _feeds.Where(feed => feed.Covered is not null && !named.Contains(feed.Source)).Select(static feed => feed.Source)];
    }

    /// <summary>Converts the covered part of a feed to the form in which the storage keeps it.</summary>
    public CoveredPart ToStored(CoveredFeed covered)
    {
        var hash = new byte[ChainHash.Size];
        covered.Hash.CopyTo(hash);
        var hasBranches = Evidence.Of(covered.Source).Any(batch => batch.Batch.Header.FirstSequence <= covered.Sequence);
        return new CoveredPart(covered.Source, covered.Sequence, covered.Time, hash, hasBranches);
    }

    /// <summary>The known sources of an author.</summary>
    public IEnumerable<Source> SourcesOf(PeerId author) => _feeds.Select(static feed => feed.Source).Where(source => source.Peer == author);

    /// <summary>Removes all batches of a feed and of its branches.</summary>
    /// <returns>The batches that the feed held.</returns>
    public List<ChainedBatch> Drop(Feed feed)
    {
        RemoveFromDigest(feed);
        Evidence.Remove(feed.Source);
        var dropped = feed.Truncate(0);
        AddToDigest(feed);
        return dropped;
    }

    /// <summary>Whether this peer holds a batch, in its feed or as evidence.</summary>
    public bool Holds(Source source, ChainedBatch batch) =>
        (TryGet(source, out var feed) && IsIn(feed, batch)) || Evidence.Contains(source, batch.After.Prefix);

    /// <summary>
    /// Whether the original of an update that was written again (re-issued) is still in its feed, or in the part of the feed that a
    /// snapshot covers.
    /// </summary>
    public bool Holds(Origin origin) =>
        (TryGet(origin.Source, out var feed) && feed.Covered?.Has(origin) == true) || FindBatch(origin) is not null;

    /// <summary>Finds the batch in which an update was written first. A snapshot can also cover updates that no feed has had.</summary>
    public (Feed Feed, int Index)? FindBatch(Origin origin)
    {
        if (!TryGet(origin.Source, out var feed) || origin.Sequence <= feed.CoveredSequence) return null;
        var index = feed.FirstBatchAfter(origin.Sequence - 1);
        return index < feed.BatchCount && feed.HashBefore(index + 1).Prefix == origin.Batch ? (feed, index) : null;
    }

    /// <summary>Removes a feed from the digest's hash before the feed changes. <see cref="AddToDigest"/> adds it again.</summary>
    private void RemoveFromDigest(Feed feed)
    {
        // The same XOR adds a hash and removes it.
        _headsHash ^= DigestHashOf(feed);
        if (!IsProvable(feed)) _unprovable--;
    }

    private void AddToDigest(Feed feed)
    {
        _headsHash ^= DigestHashOf(feed);
        if (!IsProvable(feed)) _unprovable++;
    }

    private static bool IsIn(Feed feed, ChainedBatch batch) =>
        feed.TryGetHashAt(batch.Batch.Header.LastSequence, out var hash) && hash == batch.After;

    /// <summary>Compares a batch with its feed.</summary>
    /// <param name="source">The author.</param>
    /// <param name="header">The header of the batch.</param>
    /// <param name="batch">
    /// The batch; <see langword="null"/> if this peer does not know the chain hash before it. Then the batch cannot be taken, and the
    /// verdict says why.
    /// </param>
    private Verdict VerdictOn(Source source, BatchHeader header, ChainedBatch? batch)
    {
        var feed = TryGet(source, out var known) ? known : null;
        var (first, next) = (header.FirstSequence, (feed?.LastSequence ?? 0) + 1);

        // A batch that begins in the covered part, but that the snapshot does not list, may be on another branch. So it is evidence.
        if (feed?.Covered is { } covered && first <= covered.Sequence)
        {
            return new Verdict(
                batch is null || covered.HasBatch(batch.After.Prefix) ? BatchOutcome.Covered : BatchOutcome.Evidence,
                $"the log begins after sequence {covered.Sequence} of its feed");
        }

        if (first < next)
        {
            return batch is not null && IsIn(feed!, batch)
                ? new Verdict(BatchOutcome.Duplicate)
                : new Verdict(BatchOutcome.Fork, $"this peer holds another batch at sequence {first}");
        }

        if (header.LastSequence > feed?.FrozenAt)
        {
            return new Verdict(
                batch is null ? BatchOutcome.Beyond : BatchOutcome.Evidence,
                $"it lies beyond sequence {feed.FrozenAt}, where the feed is frozen");
        }

        if (first > next)
            return new Verdict(BatchOutcome.Gap, $"sequence {first} does not follow {next - 1}: batches between them are missing");
        if (batch is not null && (feed is null || feed.Head == batch.Before)) return new Verdict(BatchOutcome.Accepted);
        return next == 1
            ? new Verdict(BatchOutcome.Refused, "it belongs to another store or source: the chain hash before its first sequence differs")
            : new Verdict(BatchOutcome.Fork, $"the chain before sequence {next} differs");
    }

    /// <summary>
    /// Keeps a batch that continues a branch of a frozen feed, if there is room for it. Keeps it even without room if it comes from the
    /// storage, or if the feed is not provable: the batch may lead to the signature that the feed lacks.
    /// </summary>
    private bool TryKeepEvidence(Feed feed, ChainedBatch batch, bool isStored)
    {
        RemoveFromDigest(feed);
        var isKept = Evidence.TryAdd(feed.Source, batch, isStored || !IsProvable(feed));
        AddToDigest(feed);
        return isKept;
    }

    /// <summary>
    /// Gets the whole chain hash after <paramref name="sequence"/> from its first 8 bytes, <paramref name="prefix"/>. The sequence must be
    /// the last one of a batch in the feed or on one of its branches, or the last one before the branches diverge.
    /// </summary>
    private bool TryResolve(Feed feed, ulong sequence, ulong prefix, out ChainHash hash)
    {
        if (feed.TryGetHashAt(sequence, out hash) && hash.Prefix == prefix) return true;
        if (Evidence.TryGetHash(feed.Source, sequence, prefix, out hash)) return true;

        // If the branches diverge in the part that a snapshot covers, the feed no longer has the hash before them. Take it from the fork
        // proof.
        if (sequence >= feed.CoveredSequence || Proofs.Of(feed.Source) is not { } proof) return false;
        if (proof.FirstSequence != sequence + 1 || proof.Before.Prefix != prefix) return false;
        hash = proof.Before;
        return true;
    }
}
