using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The updates of one source, without gaps, in the same batches in which the source wrote them. The updates are numbered from 1. The number
/// of an update is its sequence.
/// </summary>
/// <remarks>
/// A signature covers the whole feed up to its batch, so a few signatures are enough. The feed keeps the newest signature and some of the
/// earlier ones. A run is a group of batches that ends with a kept signature and begins after the one before it. Enough signatures are kept
/// that no run exceeds <see cref="MaxRunBytes"/> or <see cref="MaxRunBatches"/>. So every transport can send a whole run, and a receiver
/// can check it.
/// </remarks>
internal sealed class Feed
{
    /// <summary>The most header and body bytes between two kept signatures.</summary>
    public const int MaxRunBytes = WireLimits.MaxBatchBytes;

    /// <summary>The most batches between two kept signatures.</summary>
    public const int MaxRunBatches = 256;

    // The chain hash before sequence 1, even if a snapshot covers that sequence.
    private readonly ChainHash _start;
    private BatchList _batches;

    // The kept signatures, each with the index of its batch.
    private readonly List<(int Batch, ReadOnlyMemory<byte> Signature)> _signed = [];

    // The size of the run that ends at the last kept signature.
    private Run _lastRun;

    // The room keys that batches are encrypted with; null if there are none.
    private HashSet<RoomKeyId>? _keys;

    public Feed(StoreId store, Source source, int index)
    {
        Source = source;
        Index = index;
        _start = ChainHash.StartOf(store, source);
        _batches = new BatchList(_start);
    }

    public Source Source { get; }

    /// <summary>
    /// The most header and body bytes between two kept signatures, for signatures that are added from now on. It is less than
    /// <see cref="MaxRunBytes"/> if the transport carries only small frames, because a run must fit into one frame.
    /// </summary>
    public int MaxNewRunBytes { get; set; } = MaxRunBytes;

    /// <summary>The source's index in <see cref="SourceTable"/>.</summary>
    public int Index { get; }

    /// <summary>
    /// The last sequence that this feed may hold. Once the feed has forked, this is the last sequence before the fork, or
    /// <see cref="CoveredSequence"/> if that is higher. Until then it is <see cref="ulong.MaxValue"/>.
    /// </summary>
    public ulong FrozenAt { get; private set; } = ulong.MaxValue;

    public bool IsFrozen => FrozenAt != ulong.MaxValue;

    /// <summary>
    /// The first part of the feed, if a snapshot of the state has replaced it (<see cref="CutRecord"/>). The feed then holds only the
    /// batches after this part. <see langword="null"/> if the feed holds all batches from the first on.
    /// </summary>
    public CoveredFeed? Covered { get; private set; }

    public int BatchCount => _batches.Count;

    /// <summary>The size of the batches, in bytes.</summary>
    public long Bytes => _batches.Bytes;

    /// <summary>The sequence of the last update; 0 if the feed is empty.</summary>
    public ulong LastSequence => BatchCount > 0 ? _batches.LastSequence : CoveredSequence;

    /// <summary>The last sequence that the snapshot has replaced; 0 if there is none.</summary>
    public ulong CoveredSequence => Covered?.Sequence ?? 0;

    /// <summary>The logical time of the last update; 0 if the feed is empty.</summary>
    public ulong LastTime => BatchCount > 0 ? _batches.LastTime : Covered?.Time ?? 0;

    /// <summary>The chain hash after the last batch.</summary>
    public ChainHash Head => _batches.Head;

    /// <summary>The batch at an index, with its signature if that was kept. It is parsed on each call, unless it is the last one.</summary>
    public Batch this[int batch] =>
        SignatureOf(batch) is { IsEmpty: false } signature ? _batches[batch].WithSignature(signature) : _batches[batch];

    /// <summary>The bytes of a batch, valid until the feed changes.</summary>
    public BatchBytes BytesOf(int batch) => _batches.BytesOf(batch);

    /// <summary>The number of bytes of a batch, header and body together.</summary>
    public int LengthOf(int batch) => _batches.LengthOf(batch);

    /// <summary>The signature kept for a batch; empty if there is none.</summary>
    public ReadOnlyMemory<byte> SignatureOf(int batch)
    {
        var at = FindSigned(batch);
        return at < _signed.Count && _signed[at].Batch == batch ? _signed[at].Signature : default;
    }

    /// <inheritdoc cref="BatchList.Snapshot"/>
    public BatchSnapshot Snapshot(int count) => _batches.Snapshot(count);

    /// <summary>The chain hash before the batch at an index.</summary>
    public ChainHash HashBefore(int batch) => _batches.HashBefore(batch);

    /// <summary>How many batches end at or before a logical time.</summary>
    public int CountBatchesUntil(ulong time)
    {
        var count = BatchCount;
        while (count > 0 && this[count - 1].Header.LastTime > time) count--;
        return count;
    }

    /// <inheritdoc cref="BatchList.FirstAfter"/>
    public int FirstBatchAfter(ulong sequence) => _batches.FirstAfter(sequence);

    /// <summary>
    /// Gets the chain hash after <paramref name="sequence"/>, if a batch of this feed ends there. At <see cref="CoveredSequence"/>, it
    /// is the hash before the first batch. Earlier hashes are not known.
    /// </summary>
    public bool TryGetHashAt(ulong sequence, out ChainHash hash)
    {
        var after = FirstBatchAfter(sequence);
        hash = HashBefore(after);
        return sequence == LastSequenceBefore(after);
    }

    /// <summary>Appends a batch whose place, times and chain were checked.</summary>
    public void Append(Batch batch) => Append(batch, Head.Next(batch.HeaderBytes, batch.BodyBytes));

    /// <summary>Appends a batch whose place, times and chain were checked.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="after">The chain hash after it.</param>
    public void Append(Batch batch, ChainHash after)
    {
        _batches.Add(batch.Signature.IsEmpty ? batch : batch.WithSignature(default), after);
        if (!batch.Signature.IsEmpty) SignLast(batch.Signature);
        if (batch.Header.Key is { } key) (_keys ??= []).Add(key.Id);
    }

    /// <summary>How much <see cref="Unload"/> would free.</summary>
    public long LoadedBytes => _batches.LoadedBytes;

    /// <inheritdoc cref="BatchList.Unload"/>
    public void Unload(StoredBatches storage) => _batches.Unload(Source, storage);

    /// <summary>Describes the batches, so that a later opening can leave them in the storage.</summary>
    public FeedOutline Describe() => new(Source, LastSequence, Head, _batches.Describe(), [.. _signed], [.. _keys ?? []]);

    /// <summary>Lets the feed begin with batches that stay in the storage. It must not hold any batch yet.</summary>
    public void Resume(FeedOutline outline, StoredBatches storage)
    {
        foreach (var segment in outline.Segments) _batches.Add(new StoredSegment(Source, segment, storage));
        _signed.AddRange(outline.Signatures);
        _lastRun = Run.Full;
        if (!outline.Keys.IsEmpty) _keys = [.. outline.Keys];
    }

    /// <summary>
    /// The index of the first batch, from index <paramref name="batch"/> on, that has a kept signature; -1 if there is none.
    /// </summary>
    public int FirstSignedFrom(int batch)
    {
        var at = FindSigned(batch);
        return at < _signed.Count ? _signed[at].Batch : -1;
    }

    /// <summary>How many batches the kept signatures cover.</summary>
    public int SignedCount => _signed.Count == 0 ? 0 : _signed[^1].Batch + 1;

    /// <summary>Adds the author's signature to the last batch.</summary>
    public void SignLast(ReadOnlyMemory<byte> signature)
    {
        var (last, run) = (BatchCount - 1, default(Run));
        for (var i = SignedCount; i <= last; i++) run += new Run(1, LengthOf(i));

        // If the last run and the new batches together fit into one run, replace the last kept signature: the new one covers its batches
        // too. Otherwise keep both signatures.
        if (_signed.Count > 0 && (_lastRun + run) is { Fits: true } both && both.Bytes <= MaxNewRunBytes)
        {
            _signed[^1] = (last, signature);
            _lastRun += run;
        }
        else
        {
            _signed.Add((last, signature));
            _lastRun = run;
        }
    }

    /// <summary>Whether batches are few and small enough to share one signature.</summary>
    public static bool CanShareSignature(ReadOnlySpan<Batch> batches)
    {
        var run = default(Run);
        foreach (var batch in batches) run += batch;
        return run.Fits;
    }

    /// <summary>The first sequence of the batch at an index.</summary>
    public ulong FirstSequenceOf(int batch) => LastSequenceBefore(batch) + 1;

    /// <summary>The last sequence of the batch at an index, and the chain hash after it.</summary>
    public Boundary BoundaryAt(int batch) => new(LastSequenceBefore(batch + 1), HashBefore(batch + 1).Prefix);

    /// <summary>
    /// Freezes the feed: from now on it ends at <paramref name="last"/>, or at <see cref="CoveredSequence"/> if that is higher. Removes the
    /// later batches, and returns them.
    /// </summary>
    public List<ChainedBatch> Freeze(ulong last)
    {
        FrozenAt = Math.Min(FrozenAt, Math.Max(last, CoveredSequence));
        return Truncate(FrozenAt);
    }

    /// <summary>Removes the batches after <paramref name="sequence"/>, and returns them.</summary>
    public List<ChainedBatch> Truncate(ulong sequence)
    {
        var removed = _batches.RemoveFrom(FirstBatchAfter(sequence));
        var kept = FindSigned(BatchCount);
        foreach (var (batch, signature) in _signed[kept..])
        {
            ref var signed = ref CollectionsMarshal.AsSpan(removed)[batch - BatchCount];
            signed = signed with { Batch = signed.Batch.WithSignature(signature) };
        }

        if (kept == _signed.Count) return removed;
        _signed.RemoveRange(kept, _signed.Count - kept);
        _lastRun = Run.Full;
        return removed;
    }

    /// <summary>
    /// Whether a snapshot states a wrong logical time for the last update that it covers. With a time that is too high, this peer would
    /// refuse the batches that follow. The result is <see langword="false"/> if this feed does not have the snapshot's chain hash at that
    /// update, because there is nothing to compare then.
    /// </summary>
    public bool Contradicts(CoveredFeed covered)
    {
        if (!TryGetHashAt(covered.Sequence, out var hash) || hash != covered.Hash) return false;
        var time = covered.Sequence == CoveredSequence
            ? Covered?.Time ?? 0
            : BatchHeader.Read(BytesOf(FirstBatchAfter(covered.Sequence) - 1).Header).LastTime;
        return covered.Time != time;
    }

    /// <summary>
    /// Removes the batches that a snapshot replaces. The feed then begins after the covered part, and keeps the batches that follow it.
    /// </summary>
    /// <param name="covered">The covered part.</param>
    /// <param name="frozenAt">The last sequence before a fork; <see cref="ulong.MaxValue"/> if the feed has not forked.</param>
    /// <param name="stored">
    /// Empty, unless the new snapshot covers less of the feed than the previous one (<see cref="FeedSet.SourcesToReload"/>). Then all
    /// stored batches of the feed.
    /// </param>
    /// <returns>
    /// <c>Entered</c>: the stored batches that are in the feed now, but were not before. <c>Lost</c>: the batches that are neither in the
    /// feed nor covered by the snapshot, because they are on another branch or follow a gap.
    /// </returns>
    public (List<ChainedBatch> Entered, List<ChainedBatch> Lost) BeginAfter(
        CoveredFeed covered, ulong frozenAt, IEnumerable<StoredBatch> stored)
    {
        // If this feed holds the last covered batch, only the batches after it are still needed. Otherwise examine all batches.
        var follows = TryGetHashAt(covered.Sequence, out var hash) && hash == covered.Hash;
        var held = Truncate(follows ? covered.Sequence : 0);
        Restart(covered, frozenAt);

        var (entered, lost) = (new List<ChainedBatch>(), new List<ChainedBatch>());
        var hashes = held.Select(static batch => batch.After).ToHashSet();

        // A batch is covered if the snapshot lists the chain hash after it. But the oldest batches, up to the sequence Forgotten, are not
        // listed: the snapshot has only the hash after the last of them (ForgottenChain). So the feed's batches up to that sequence count
        // as covered if the feed has this hash. The other stored batches up to there count as covered if the feed or the storage has it.
        var feedHasForgotten = hashes.Any(hash => hash.Prefix == covered.ForgottenChain);
        var storageHasForgotten = feedHasForgotten
            || (covered.Forgotten > 0 && ChainedBatch.Chain(stored, _start).Any(batch => batch.After.Prefix == covered.ForgottenChain));
        foreach (var batch in ChainedBatch.Chain(stored, _start, covered.Hash).Where(batch => !hashes.Contains(batch.After)).Concat(held))
        {
            // Append a batch only if both its chain hash and its sequence continue the feed, and it does not lie beyond a fork. The hash
            // alone is not enough: a forged snapshot may state the right hash with a wrong sequence. Loading the storage after a restart
            // checks both, too, and must give the same feed.
            var header = batch.Batch.Header;
            if (batch.Before == Head && header.FirstSequence == LastSequence + 1 && header.LastSequence <= FrozenAt)
            {
                Append(batch.Batch, batch.After);
                if (!hashes.Contains(batch.After)) entered.Add(batch);
            }
            else if (!covered.HasBatch(batch.After.Prefix) && !IsForgotten(batch))
            {
                lost.Add(batch);
            }
        }

        return (entered, lost);

        bool IsForgotten(ChainedBatch batch) =>
            batch.Batch.Header.LastSequence <= covered.Forgotten && (hashes.Contains(batch.After) ? feedHasForgotten : storageHasForgotten);
    }

    /// <summary>Removes all batches, and lets the feed begin after its covered part.</summary>
    private void Restart(CoveredFeed covered, ulong frozenAt)
    {
        (_batches, Covered) = (new BatchList(covered.Hash), covered);
        _signed.Clear();
        (_lastRun, _keys) = (default, null);
        FrozenAt = Math.Max(frozenAt, covered.Sequence);
    }

    /// <summary>
    /// The last sequence before the batch at an index. The index may be <see cref="BatchCount"/>: then it is the feed's last sequence.
    /// </summary>
    private ulong LastSequenceBefore(int batch) =>
        batch == 0 ? CoveredSequence : batch == BatchCount ? LastSequence : BatchHeader.ReadFirstSequence(BytesOf(batch).Header) - 1;

    /// <summary>The index in <see cref="_signed"/> of the first signature that belongs to this batch or a later one.</summary>
    private int FindSigned(int batch)
    {
        var (low, high) = (0, _signed.Count);
        while (low < high)
        {
            var middle = (low + high) >> 1;
            if (_signed[middle].Batch < batch) low = middle + 1;
            else high = middle;
        }

        return low;
    }

    /// <summary>The size of consecutive batches.</summary>
    private readonly record struct Run(int Batches, long Bytes)
    {
        /// <summary>
        /// A run to which no batch can be added. A run of unknown size counts as full, so that <see cref="SignLast"/> keeps its signature.
        /// </summary>
        public static Run Full => new(MaxRunBatches, MaxRunBytes);

        public bool Fits => Batches <= MaxRunBatches && Bytes <= MaxRunBytes;

        public static Run operator +(Run run, Batch batch) => new(run.Batches + 1, run.Bytes + batch.Length);

        public static Run operator +(Run one, Run other) => new(one.Batches + other.Batches, one.Bytes + other.Bytes);
    }
}
