using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Compares this peer's feeds with an archive (<see cref="IArchive"/>), and prepares the entries that the archive lacks. Entries that are
/// read from the archive arrive like the frames of any peer.
/// </summary>
internal sealed class ArchiveComparison(StoreId store, FeedSet feeds, OwnFeed own, GossipProtocol gossip, SnapshotTransfer snapshots)
{
    // The positions at which this peer has seen the proofs of restamped feeds.
    private readonly Dictionary<Source, ulong> _proofPositions = [];

    public static ArchiveComparison Of<TState>(Replica<TState> replica) =>
        new(replica.StoreId, replica.Parts.Feeds, replica.Parts.Own, replica.Parts.Gossip, replica.Snapshots)
        {
            Originals = new ArchivedOriginals(replica.Parts.Feeds, replica.Eraser.Report),
            Intake = replica.Parts.Intake,
        };

    public required ArchivedOriginals Originals { get; init; }

    public required FeedIntake Intake { get; init; }

    /// <summary>The source under which this peer writes.</summary>
    public Source Self => own.Source;

    /// <summary>The last sequence of this peer's own feed that is durable, and so may leave this peer.</summary>
    public ulong LastDurable => own.Outbox.LastDurable;

    /// <inheritdoc cref="GossipProtocol.ReadsElsewhere"/>
    public bool IsReading
    {
        get => gossip.ReadsElsewhere;
        set => gossip.ReadsElsewhere = value;
    }

    /// <summary>Whether this peer holds no updates at all.</summary>
    public bool IsEmpty => feeds.DigestHash == 0;

    /// <summary>The feeds that this peer adds at once: those that it has restamped, then its present one.</summary>
    public Source[] OwnSources =>
        [.. feeds.Proofs.All.Where(proof => proof.Source.Peer == Self.Peer && proof.IsRestamp).Select(static proof => proof.Source), Self];

    /// <inheritdoc cref="FeedSet.SourcesThatLackProofs"/>
    public Source[] SourcesThatLackProofs => [.. feeds.SourcesThatLackProofs];

    /// <summary>Where the batches of a feed end in the archive, given its last entry. A restamp's proof follows the whole feed.</summary>
    public ArchiveEntryInfo EndOfBatches(ArchiveEntryInfo last) => IsRestampProof(last) && feeds.TryGet(last.Source, out var feed)
        ? last with { Sequence = feed.LastSequence, Hash = feed.Head.Prefix }
        : last;

    /// <summary>The last sequence that this peer holds of a source; 0 if it holds none.</summary>
    public ulong LastSequenceOf(Source source) => feeds.TryGet(source, out var feed) ? feed.LastSequence : 0;

    /// <summary>Whether the archive has batches of a feed that this peer lacks.</summary>
    public bool Lacks(ArchiveEntryInfo archived)
    {
        if (!feeds.TryGet(archived.Source, out var feed)) return archived.Sequence > 0;
        if (archived.Sequence <= feed.CoveredSequence || Holds(feed, archived)) return false;
        if (feeds.IsRestamped(feed.Source) && feed.LastSequence < feed.FrozenAt) return true;
        if (IsRestampProof(archived)) return false;

        // Of a frozen feed, this peer lacks batches only if it is their author and does not hold them as evidence yet. Nobody else needs
        // the batches beyond the feed's end: the author writes their updates again.
        return !feed.IsFrozen
            || (archived.Source.Peer == own.Source.Peer && !feeds.Evidence.Contains(archived.Source, archived.Hash));
    }

    /// <summary>
    /// Compares the end of this peer's feed with an entry: above 0 if the feed is longer, 0 if both end at the same update.
    /// <see langword="null"/> for its own feed, an unknown one, and one that has forked.
    /// </summary>
    public int? LeadOver(ArchiveEntryInfo archived)
    {
        var isComparable = feeds.TryGet(archived.Source, out var feed) && !feed.IsFrozen && archived.Source != Self;
        return isComparable ? feed!.LastSequence.CompareTo(archived.Sequence) : null;
    }

    /// <summary>
    /// Whether the archive holds a feed at least up to a sequence, on the same branch as this peer. Also <see langword="true"/> if the
    /// snapshot covers the sequence, or if this peer does not know the feed.
    /// </summary>
    public bool Reaches(ArchiveEntryInfo archived, Source source, ulong sequence) =>
        !feeds.TryGet(source, out var feed) || sequence <= feed.CoveredSequence || (archived.Sequence >= sequence && Holds(feed, archived));

    /// <summary>
    /// Whether a feed's last batch in the archive is not in this peer's feed, although no known fork or cut explains that.
    /// </summary>
    public bool Differs(ArchiveEntryInfo archived) =>
        feeds.TryGet(archived.Source, out var feed)
        && !feed.IsFrozen
        && archived.Sequence >= feed.CoveredSequence
        && !Holds(feed, archived);

    /// <summary>
    /// The frame of an entry, without the batches that the snapshot covers. The store stops reading a feed's batches at the first covered
    /// one, so it would miss the uncovered batches after it in the same frame.
    /// </summary>
    public ReadOnlyMemory<byte> UncoveredPartOf(ArchiveEntry entry)
    {
        if (!feeds.TryGet(entry.Info.Source, out var feed) || feed.Covered is not { } covered
            || entry.Info.FirstSequence > covered.Sequence)
            return entry.Frame;
        if (ArchivedSection.Read(entry) is not var (of, sender, section)) return entry.Frame;
        var rest = Array.FindAll(section.Batches, batch => batch.Header.FirstSequence > covered.Sequence);

        // If the remaining batches do not continue the covered part, they are on another branch. Then return the frame unchanged, so
        // that they do not look as if they continued it.
        var hash = rest.Aggregate(covered.Hash, static (before, batch) => before.Next(batch.HeaderBytes, batch.BodyBytes));
        return hash.Prefix == entry.Info.Hash
            ? LiveMessage.ToFrame(of, sender, new BatchSection(section.Source, covered.Hash.Prefix, rest))
            : entry.Frame;
    }

    /// <summary>The most bytes of a run that holds an entry; <see langword="null"/> if the entry has to be offered alone.</summary>
    public int? RunLimitFor(ArchiveEntryInfo entry, BatchSection section)
    {
        var isSigned = feeds.Signatures.AreRequired && section.Batches is [.., { Signature.IsEmpty: false }];
        var mayHaveForked = entry.Source == Self || feeds.Proofs.Of(entry.Source) is not null;
        var mayJoin = isSigned && !mayHaveForked && section.Source == entry.Source && Intake.HoldsNoneBack(entry.Source, section.Batches);
        return mayJoin ? feeds.MaxRunBytes : null;
    }

    /// <summary>The sources about which this peer holds batches or a fork proof that the archive lacks.</summary>
    /// <param name="archived">The ends of the feeds in the archive.</param>
    public List<Source> FindMissing(IReadOnlyDictionary<Source, ArchiveEntryInfo> archived)
    {
        var missing = new List<Source>();
        for (var i = 0; i < feeds.Count; i++)
        {
            var feed = feeds[i];
            var end = archived.GetValueOrDefault(feed.Source);
            if (LacksRestampProof(feed, end) || NextBatch(feed, end) >= 0 || ProofFor(feed, end) is not null) missing.Add(feed.Source);
        }

        return missing;
    }

    /// <summary>
    /// Creates the next entry of a feed: the proof of a fork if the archive needs it, otherwise as many batches as fit. If signatures are
    /// required, a signature in the entry covers all its batches.
    /// </summary>
    /// <param name="source">The author of the feed.</param>
    /// <param name="archived">The end of the feed in the archive; the default value if the archive has nothing of it.</param>
    /// <param name="maxFrameBytes">The largest frame that the archive takes. A single run may exceed it.</param>
    /// <returns>The entry; <see langword="null"/> if this peer has nothing that could follow.</returns>
    public ArchiveEntry? NextEntry(Source source, ArchiveEntryInfo archived, int maxFrameBytes)
    {
        if (!feeds.TryGet(source, out var feed)) return null;
        if (feeds.IsRestamped(source)) return NextOfRestamped(feed, archived, maxFrameBytes);
        if (ProofFor(feed, archived) is { } proof)
        {
            var (sequence, hash) = feeds.ProvableEnd(feed);
            return new ArchiveEntry(
                new ArchiveEntryInfo(source, sequence, sequence, hash.Prefix, archived.Position),
                ProofMessage.ToFrame(store, own.Source, proof));
        }

        return EntryFrom(feed, NextBatch(feed, archived), archived, maxFrameBytes);
    }

    /// <summary>
    /// The batches of a restamped feed, and then its proof. The proof's entry names a sequence and a hash that no feed has. So peers of all
    /// versions read it, also if they hold the whole feed. Without the proof they would give the re-issued updates other ids.
    /// </summary>
    private ArchiveEntry? NextOfRestamped(Feed feed, ArchiveEntryInfo archived, int maxFrameBytes)
    {
        if (feed.Source.Peer == Self.Peer) feeds.SignEnd(feed);
        if (!LacksRestampProof(feed, archived)) return EntryFrom(feed, NextBatch(feed, archived), archived, maxFrameBytes);

        // Add the last run again. Its archived signature may also cover batches that are too far ahead, and peers refuse such a run.
        var first = feeds.Signatures.AreRequired && archived.Sequence > feed.FrozenAt ? feed.BatchCount - 1 : -1;
        while (first > 0 && feed.FirstSignedFrom(first - 1) == feed.BatchCount - 1) first--;
        return EntryFrom(feed, first, archived, maxFrameBytes) ?? LastingProof(archived with { Source = feed.Source });
    }

    /// <summary>The proof of a fork as the next entry of its feed. It names the sequence after the feed, so no cut covers it.</summary>
    public ArchiveEntry LastingProof(ArchiveEntryInfo last)
    {
        var proof = feeds.Proofs.Of(last.Source)!;
        var sequence = feeds.GetOrAdd(last.Source).FrozenAt + 1;
        var info = new ArchiveEntryInfo(last.Source, sequence, sequence, proof.Hash, last.Position);
        return new ArchiveEntry(info, ProofMessage.ToFrame(store, own.Source, proof));
    }

    private bool IsRestampProof(ArchiveEntryInfo entry) => feeds.Proofs.Of(entry.Source)?.Hash == entry.Hash;

    /// <summary>Whether the archive has all batches of a restamped feed, but not the proof after them.</summary>
    private bool LacksRestampProof(Feed feed, ArchiveEntryInfo archived)
    {
        if (!feeds.IsRestamped(feed.Source) || feed.LastSequence < feed.FrozenAt) return false;
        var hasBatches = Math.Max(archived.Sequence, feed.CoveredSequence) >= feed.FrozenAt;
        if (IsRestampProof(archived)) _proofPositions[feed.Source] = archived.Position;
        else if (!hasBatches || archived.Hash == 0) _proofPositions.Remove(feed.Source);

        // Earlier versions add the proof once more, in their own form. Leave that entry last, or both versions would add proofs for ever.
        return hasBatches && archived.Position < _proofPositions.GetValueOrDefault(feed.Source, ulong.MaxValue);
    }

    private ArchiveEntry? EntryFrom(Feed feed, int next, ArchiveEntryInfo archived, int maxFrameBytes)
    {
        if (next < 0) return null;
        var section = RunsFrom(feed, next, maxFrameBytes - ModuleContext.FrameOverhead);
        if (section.Count == 0) return null;
        var boundary = feed.BoundaryAt(section.First + section.Count - 1);
        return new ArchiveEntry(
            new ArchiveEntryInfo(feed.Source, feed.FirstSequenceOf(section.First), boundary.Sequence, boundary.Hash, archived.Position),
            LiveMessage.ToFrame(store, own.Source, section));
    }

    /// <inheritdoc cref="SnapshotTransfer.Offered"/>
    public (CutChain Chain, ReadOnlyMemory<byte> Snapshot)? Cut => snapshots.Offered;

    /// <summary>Where the part that the snapshot covers ends, for each feed of which it covers something.</summary>
    public Dictionary<Source, ArchiveEntryInfo> GetCovered()
    {
        var covered = new Dictionary<Source, ArchiveEntryInfo>();
        for (var i = 0; i < feeds.Count; i++)
        {
            if (feeds[i].Covered is { Sequence: > 0 } part)
                covered[part.Source] = new ArchiveEntryInfo(part.Source, FirstSequence: 1, part.Sequence, part.Hash.Prefix, Position: 0);
        }

        return covered;
    }

    /// <summary>Whether an entry may hold updates that a cut has pruned. An erasing cut prunes all that it covers.</summary>
    public bool IsPruned(ArchiveEntryInfo entry) => Originals.IsCutOff(entry)
        || (feeds.TryGet(entry.Source, out var feed) && feed.Covered is { Forgotten: > 0 } part && entry.FirstSequence <= part.Forgotten);

    /// <summary>Whether a cut belongs to this store, and was made by a peer that has the right to cut.</summary>
    public bool IsValid(CutChain chain) => snapshots.FindFault(chain) is null;

    /// <inheritdoc cref="SnapshotTransfer.Wants"/>
    public bool Wants(CutChain chain) => snapshots.IsNews(chain) && snapshots.Wants(chain, from: null);

    /// <inheritdoc cref="SnapshotTransfer.TakeSnapshot"/>
    public void TakeSnapshot(CutChain chain, ReadOnlyMemory<byte> snapshot) => snapshots.TakeSnapshot(chain, snapshot);

    private static bool Holds(Feed feed, ArchiveEntryInfo archived) =>
        feed.TryGetHashAt(archived.Sequence, out var hash) && hash.Prefix == archived.Hash;

    /// <summary>
    /// As many batches as one entry can hold, in whole runs: groups of batches that one signature covers. The first run may exceed
    /// <paramref name="maxBytes"/>.
    /// </summary>
    private FeedSection RunsFrom(Feed feed, int first, int maxBytes)
    {
        var (last, bytes) = (LastToShare(feed), BatchSection.MaxHeadBytes);
        var section = new FeedSection(feed, first, 0);
        for (var next = first; next < feed.BatchCount; next = first + section.Count)
        {
            var end = feeds.EndOfRun(feed, next, withProof: false);
            if (end < 0 || feed.BoundaryAt(end).Sequence > last) break;
            bytes += new FeedSection(feed, next, end + 1 - next).Size - BatchSection.MaxHeadBytes;
            if (section.Count > 0 && bytes > maxBytes) break;
            section = section with { Count = end + 1 - first };
        }

        return section;
    }

    /// <summary>The index of the first batch that the archive lacks; -1 if there is none, or if the archive has another branch.</summary>
    private int NextBatch(Feed feed, ArchiveEntryInfo archived)
    {
        if (archived.Sequence >= LastToShare(feed)) return -1;

        // If the archived feed ends inside the part that the snapshot covers, continue with the first batch after that part. The snapshot
        // is archived too, and fills the gap.
        var isCovered = archived.Sequence < feed.CoveredSequence;
        return isCovered || archived.Sequence == 0 || Holds(feed, archived) ? feed.FirstBatchAfter(archived.Sequence) : -1;
    }

    /// <summary>
    /// The proof that a feed has forked, if the archive needs it; otherwise <see langword="null"/>. The archive needs it if its last batch
    /// of the feed was cut off: that batch is neither covered by the snapshot nor in the frozen feed, and ends at or after the frozen
    /// feed's last sequence.
    /// </summary>
    private ForkProof? ProofFor(Feed feed, ArchiveEntryInfo archived) =>
        feed.IsFrozen && archived.Sequence > feed.CoveredSequence && !Holds(feed, archived) && archived.Sequence >= feed.LastSequence
        && !feeds.IsRestamped(feed.Source) && !IsRestampProof(archived)
            ? feeds.Proofs.Of(feed.Source)
            : null;

    /// <summary>
    /// The last sequence that other peers may see. Updates of this peer must be durable first. Those of others must be covered by a
    /// signature, if signatures are required.
    /// </summary>
    private ulong LastToShare(Feed feed) => feed == own.Feed ? own.Outbox.LastDurable : feeds.ProvableEnd(feed).Sequence;
}
