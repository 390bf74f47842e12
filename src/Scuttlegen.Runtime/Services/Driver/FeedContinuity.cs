using System.Runtime.InteropServices;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Checks that stored batches still form feeds without gaps. Each batch must be well-formed, and must follow the batch before it in
/// sequence, logical time and chain hash. A storage can use this class to find out how much of a damaged log is intact. The class refuses
/// all batches that a store would refuse to load. In a log that was cut, a batch may be stored before the earlier batches of its feed, or
/// without them: a peer began with a snapshot, so it never stored the covered batches, and then it adopted a cut that covers less. So pass
/// the batches through <see cref="InFeedOrder"/>, and ask <see cref="FollowsGap"/> about those that are refused.
/// </summary>
/// <remarks>
/// A feed has forked if two different batches follow the same batch. The batches after that place form branches, and a batch is accepted if
/// it continues one of them. The class needs some 64 bytes of memory per batch. It is not thread-safe.
/// </remarks>
internal sealed class FeedContinuity
{
    private readonly StoreId _store;
    private readonly Dictionary<Source, BatchEnds> _ends = [];
    private bool _wasCut;

    /// <summary>Begins without batches, so the first batch of each source must be the first one of its feed.</summary>
    /// <param name="store">The store that the feeds belong to. The hash chain of each feed begins with this id.</param>
    public FeedContinuity(StoreId store) => _store = store;

    /// <summary>
    /// Returns the last accepted sequence of a feed; 0 if there is none. If the feed has forked, this is the last sequence before the fork.
    /// Sequences that a cut covers count as accepted.
    /// </summary>
    public ulong LastSequenceOf(Source source) => _ends.TryGetValue(source, out var ends) ? ends.Last : 0;

    /// <summary>The chain hash after <see cref="LastSequenceOf"/>. The author's signature there covers the whole feed up to it.</summary>
    internal ChainHash HeadOf(Source source) => EndsOf(source).Head;

    /// <summary>
    /// Accepts the cut with which a log begins. From then on, the feeds begin after the parts that it covers. Batches in these parts
    /// are accepted even if they do not continue the feed, because a store does not load them. Pass the cut before proofs and batches.
    /// </summary>
    /// <param name="cut">The cut. The mark of a lost one (<see cref="StoredCut.IsLost"/>) covers nothing, but allows gaps.</param>
    /// <param name="problem">Why the cut is not accepted; empty if it is accepted.</param>
    /// <returns>Whether the cut is accepted. <see langword="false"/> if it is damaged, or belongs to another store.</returns>
    public bool TryBeginAfter(StoredCut cut, out string problem)
    {
        ArgumentNullException.ThrowIfNull(cut);
        problem = "";
        if (cut.IsLost) return _wasCut = true;
        try
        {
            var reader = new CborReader(cut.Record.Span);
            var record = CutChain.Read(ref reader).Record;
            problem = record.Store != _store ? $"it is for store {record.Store}"
                : cut.Snapshot.IsEmpty || SnapshotChunks.HashesOf(cut.Snapshot)[0] != record.Root ? "its snapshot is damaged"
                : cut.Covered.Any(static part => part.ChainHash.Length != ChainHash.Size) ? "a chain hash in it is damaged"
                : "";
        }
        catch (WireFormatException malformed)
        {
            problem = malformed.Message;
        }

        if (problem.Length > 0) return false;
        foreach (var part in cut.Covered)
            EndsOf(part.Source).BeginAfter(new BatchEnd(part.Sequence, part.Time, new ChainHash(part.ChainHash.Span)));
        return _wasCut = true;
    }

    /// <summary>
    /// Accepts a proof that a feed has forked. From then on, the feed ends before the fork. Pass proofs before batches, because a store
    /// reads them in this order.
    /// </summary>
    /// <remarks>
    /// Only one proof applies to each source: the one with the earliest fork. If two proofs name the same sequence, the one with the lower
    /// bytes applies. This comparison uses only the first batch of each branch in a proof. It ignores the later batches and the signatures.
    /// </remarks>
    /// <param name="proof">The proof.</param>
    /// <param name="problem">Why the proof is not accepted; empty if it is accepted.</param>
    /// <returns>
    /// Whether the proof is accepted. It then replaces the earlier proof for the same source. <see langword="false"/> if the proof is
    /// malformed, or if the earlier one still applies.
    /// </returns>
    public bool TryFreeze(in StoredProof proof, out string problem)
    {
        try
        {
            var read = ForkProof.Read(proof.Record.Span, _store);
            problem = read.Source == proof.Source
                ? EndsOf(proof.Source).Freeze(read)
                : $"the fork is in the feed of another source, {read.Source}";
        }
        catch (WireFormatException malformed)
        {
            problem = malformed.Message;
        }

        return problem.Length == 0;
    }

    /// <summary>
    /// Accepts a batch if it continues its feed or a branch of that feed, or if it was accepted before. A batch that is not accepted
    /// changes nothing.
    /// </summary>
    /// <param name="batch">The next batch of its source.</param>
    /// <param name="problem">Why the batch is not accepted; empty if it is accepted.</param>
    /// <returns>Whether the batch is accepted.</returns>
    public bool TryContinue(in StoredBatch batch, out string problem)
    {
        try
        {
            var header = BatchHeader.Read(batch.Header.Span);
            BatchBody.Check(header, batch.Body.Span);
            problem = FeedSet.FindInvalidOrigin(batch.Source, header) ?? EndsOf(batch.Source).Continue(header, batch);
        }
        catch (WireFormatException malformed)
        {
            problem = malformed.Message;
        }

        return problem.Length == 0;
    }

    /// <summary>
    /// Whether a batch is well-formed, but earlier batches of its feed are missing, and the log was cut. That is no damage: a store keeps
    /// such a batch, and loads it once other peers have sent what is missing.
    /// </summary>
    public bool FollowsGap(in StoredBatch batch)
    {
        if (!_wasCut) return false;
        try
        {
            var header = BatchHeader.Read(batch.Header.Span);
            var ends = EndsOf(batch.Source);
            if (header.FirstSequence - 1 <= ends.Last || ends.ContinuesBranch(header, batch)) return false;
            BatchBody.Check(header, batch.Body.Span);
            return FeedSet.FindInvalidOrigin(batch.Source, header) is null;
        }
        catch (WireFormatException)
        {
            // TryContinue says what is wrong with it.
            return false;
        }
    }

    /// <summary>
    /// Returns stored batches in the order in which a store loads them: those that follow a gap come last, by their sequences, and are
    /// kept in memory until then. Pass each batch to <see cref="TryContinue"/> before taking the next.
    /// </summary>
    /// <param name="batches">The batches, in the order in which they were stored.</param>
    public IEnumerable<StoredBatch> InFeedOrder(IEnumerable<StoredBatch> batches)
    {
        ArgumentNullException.ThrowIfNull(batches);
        return Enumerate();

        IEnumerable<StoredBatch> Enumerate()
        {
            List<StoredBatch> later = [];
            foreach (var batch in batches)
            {
                if (FollowsGap(batch)) later.Add(batch);
                else yield return batch;
            }

            foreach (var batch in later.OrderBy(static batch => BatchHeader.ReadFirstSequence(batch.Header.Span))) yield return batch;
        }
    }

    private BatchEnds EndsOf(Source source)
    {
        ref var ends = ref CollectionsMarshal.GetValueRefOrAddDefault(_ends, source, out _);
        return ends ??= new BatchEnds(ChainHash.StartOf(_store, source));
    }

    /// <summary>The ends of the batches of one feed and its branches.</summary>
    private sealed class BatchEnds(ChainHash start)
    {
        // Where the feed begins: after the covered part, if the log was cut.
        private BatchEnd _start = new(0, 0, start);

        // The ends of the batches before the fork, or of all batches if there is no fork. Ascending and without gaps.
        private readonly List<BatchEnd> _feed = [];

        // The chain hashes at the ends of the batches after the fork, and of covered batches. The key is the last sequence of the batch and
        // the first 8 bytes of the chain hash, because several branches may have a batch that ends at the same sequence.
        private readonly Dictionary<(ulong Sequence, ulong Prefix), ChainHash> _branches = [];

        // The last sequence before the fork; the highest number if no fork is known.
        private ulong _frozenAt = ulong.MaxValue;
        private ForkProof? _proof;

        public ulong Last => End.Sequence;

        public ChainHash Head => End.Head;

        private BatchEnd End => _feed.Count == 0 ? _start : _feed[^1];

        /// <summary>Lets the feed begin after a covered part. Call this method before any proof or batch is accepted.</summary>
        public void BeginAfter(BatchEnd covered) => _start = covered;

        /// <returns>Why the proof is not accepted; empty if it is accepted.</returns>
        public string Freeze(ForkProof proof)
        {
            if (_proof is { } held && proof.CompareTo(held) >= 0) return "another proof applies to this source";
            _proof = proof;
            Freeze(proof.FirstSequence - 1);
            return "";
        }

        /// <summary>Whether a batch follows one that was accepted on a branch.</summary>
        public bool ContinuesBranch(BatchHeader header, in StoredBatch batch) =>
            _branches.ContainsKey((header.FirstSequence - 1, batch.ChainBefore));

        /// <summary>Ends the feed at a sequence. Batches after it become a branch.</summary>
        private void Freeze(ulong last)
        {
            // Never end the feed before _start, even if the fork is earlier: the snapshot has replaced the covered batches for good.
            _frozenAt = Math.Min(_frozenAt, Math.Max(last, _start.Sequence));
            while (Last > _frozenAt)
            {
                _branches[(Last, Head.Prefix)] = Head;
                _feed.RemoveAt(_feed.Count - 1);
            }
        }

        /// <returns>Why the batch is not accepted; empty if it is accepted.</returns>
        public string Continue(BatchHeader header, in StoredBatch batch)
        {
            if (header.LastSequence <= _start.Sequence)
            {
                NoteCovered(header, batch);
                return "";
            }

            // Append the batch only if it begins after the end of the feed, and does not reach beyond a known fork. Any other batch must be
            // a repetition, or belong to a branch.
            return header.FirstSequence > Last && header.LastSequence <= _frozenAt ? Append(header, batch) : ContinueBranch(header, batch);
        }

        /// <summary>
        /// Keeps the chain hash after a batch whose sequences the cut covers. The feed does not need this batch. But the batch may be on
        /// another branch than the covered one, and later batches may continue that branch.
        /// </summary>
        private void NoteCovered(BatchHeader header, in StoredBatch batch)
        {
            if (!TryResolve(header.FirstSequence - 1, batch.ChainBefore, out var head)) return;
            head = head.Next(batch.Header.Span, batch.Body.Span);
            _branches.TryAdd((header.LastSequence, head.Prefix), head);
        }

        private string Append(BatchHeader header, in StoredBatch batch)
        {
            var problem = WhyNotNext(header, batch);
            if (problem.Length > 0) return problem;
            _feed.Add(new BatchEnd(header.LastSequence, header.LastTime, Head.Next(batch.Header.Span, batch.Body.Span)));
            return "";
        }

        private string ContinueBranch(BatchHeader header, in StoredBatch batch)
        {
            var before = header.FirstSequence - 1;
            if (!TryResolve(before, batch.ChainBefore, out var head))
                return $"sequence {header.FirstSequence} does not continue the hash chain";
            head = head.Next(batch.Header.Span, batch.Body.Span);

            // If the chain hash after the batch is known, the same batch was accepted before.
            if (TryResolve(header.LastSequence, head.Prefix, out _)) return "";

            // If the feed already has another batch after the same chain hash, freeze the feed there. The two batches prove a fork, even if
            // the stored proof is lost. A store that loads them detects the fork in the same way.
            if (before < Last && TryResolveInFeed(before, batch.ChainBefore, out _)) Freeze(before);
            _branches.Add((header.LastSequence, head.Prefix), head);
            return "";
        }

        private string WhyNotNext(BatchHeader header, in StoredBatch batch) =>
            header.FirstSequence != Last + 1 ? $"sequence {header.FirstSequence} follows {Last}"
            : Head.Prefix != batch.ChainBefore ? $"sequence {header.FirstSequence} does not continue the hash chain"
            : header.BaseTime <= End.Time && Last > 0 ? $"logical time {header.BaseTime} does not follow {End.Time}"
            : header.HasUnknownCriticalExtension ? "it carries a critical extension of a newer version"
            : "";

        /// <summary>The chain hash after a batch of the feed. A negative index stands for the beginning of the feed.</summary>
        private ChainHash HeadAt(int index) => index < 0 ? _start.Head : _feed[index].Head;

        /// <summary>
        /// Finds the whole chain hash after a batch, in the feed or in a branch. The batch ends at <paramref name="sequence"/>, and
        /// <paramref name="prefix"/> is the first 8 bytes of the hash.
        /// </summary>
        private bool TryResolve(ulong sequence, ulong prefix, out ChainHash head)
        {
            if (TryResolveInFeed(sequence, prefix, out head)) return true;
            head = start;
            return (sequence == 0 && start.Prefix == prefix) || _branches.TryGetValue((sequence, prefix), out head);
        }

        private bool TryResolveInFeed(ulong sequence, ulong prefix, out ChainHash head)
        {
            // The index is negative if no batch of the feed ends at the sequence. The sequence may still be the last covered one, after
            // which the feed begins.
            var index = _feed.BinarySearch(new BatchEnd(sequence, 0, default), BatchEnd.BySequence);
            head = HeadAt(index);
            return (sequence == _start.Sequence || index >= 0) && head.Prefix == prefix;
        }
    }

    /// <summary>The end of a batch: its last sequence, its last logical time, and the chain hash after it.</summary>
    private readonly record struct BatchEnd(ulong Sequence, ulong Time, ChainHash Head)
    {
        public static Comparer<BatchEnd> BySequence { get; } = Comparer<BatchEnd>.Create(static (x, y) => x.Sequence.CompareTo(y.Sequence));
    }
}
