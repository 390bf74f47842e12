using Scuttlegen.Runtime;
using Scuttlegen.Tests;
using Scuttlegen.Wire;

namespace Scuttlegen.Simulation;

/// <summary>
/// The storage of a simulated peer: its source, fork proofs and batches. It can be copied, to simulate backups and cloned machines.
/// </summary>
internal sealed class SimulatedDisk(Source self)
{
    private static readonly BoardTable Table = new();

    private readonly List<StoredBatch> _batches = [];
    private readonly Dictionary<Source, StoredProof> _proofs = [];

    // The saved state that belongs to the log up to a place. A backup does not know a state that was saved later.
    private (byte[] State, long End) _saved = ([], 0);

    // How many batches were deleted.
    private long _forgotten;

    public Source Self { get; private set; } = self;

    /// <summary>Whether the next opening notices that this is a copy. That ends when a new source is recorded.</summary>
    public bool IsKnownCopy { get; set; }

    public IReadOnlyList<StoredBatch> Batches => _batches;

    public SimulatedValues Values { get; private init; } = new();

    /// <summary>The cut with which the log begins. After a new cut, no saved state belongs to the log.</summary>
    public StoredCut? Cut
    {
        get;
        set
        {
            if (value != field) _saved = ([], 0);
            field = value;
        }
    }

    /// <summary>The batches that an opening reads if the log begins with the cut.</summary>
    public IEnumerable<StoredBatch> BatchesAfterCut
    {
        get
        {
            var covered = (Cut?.Covered ?? []).ToDictionary(static part => part.Source);
            return _batches.Where(batch =>
                !covered.GetValueOrDefault(batch.Source).Covers(BatchHeader.Read(batch.Header.Span).LastSequence));
        }
    }

    public IEnumerable<StoredProof> Proofs => _proofs.Values.OrderBy(proof => proof.Source);

    /// <summary>The last sequence of the peer's own feed that is durable.</summary>
    public ulong LastOwnSequence =>
        _batches.Where(batch => batch.Source == Self).Select(batch => BatchHeader.Read(batch.Header.Span).LastSequence).LastOrDefault();

    public SimulatedDisk Copy()
    {
        var copy = new SimulatedDisk(Self) { Cut = Cut, Values = Values.Copy() };
        copy.Record(Self, _proofs.Values);
        copy.Append(_batches);
        (copy._saved, copy._forgotten, copy.IsKnownCopy) = (_saved, _forgotten, IsKnownCopy);
        return copy;
    }

    public void Record(Source self, IEnumerable<StoredProof> proofs)
    {
        (Self, IsKnownCopy) = (self, IsKnownCopy && self == Self);
        foreach (var proof in proofs) _proofs[proof.Source] = proof;
    }

    /// <summary>Deletes the first batches of some feeds, up to a sequence.</summary>
    public int Forget(IReadOnlyDictionary<Source, ulong> forgotten)
    {
        if (forgotten.Count == 0) return 0;
        var count = _batches.RemoveAll(batch =>
            forgotten.TryGetValue(batch.Source, out var last) && BatchHeader.Read(batch.Header.Span).LastSequence <= last);
        _forgotten += count;
        return count;
    }

    public void Append(IEnumerable<StoredBatch> batches) => _batches.AddRange(batches);

    /// <summary>The place of the last batch.</summary>
    public long End => _forgotten + _batches.Count;

    /// <summary>Notes that a saved state belongs to the log up to a place.</summary>
    public void NoteSaved(byte[] state, long end) => _saved = (state, end);

    /// <summary>The place up to which a saved state belongs to the log; <see langword="null"/> if it does not.</summary>
    public long? FindEnd(byte[] state) => _saved.State == state && state.Length > 0 ? _saved.End : null;

    /// <summary>The batches after a place.</summary>
    public IEnumerable<StoredBatch> ReadAfter(long end) => _batches.Skip((int)(end - _forgotten));

    /// <summary>The batches of a source that begin in a range of sequences, by ascending sequence.</summary>
    public IReadOnlyList<StoredBatch> Read(Source source, ulong firstSequence, ulong lastSequence) =>
    [
        .. _batches
            .Where(batch => batch.Source == source)
            .Select(static batch => (Batch: batch, First: BatchHeader.ReadFirstSequence(batch.Header.Span)))
            .Where(item => item.First >= firstSequence && item.First <= lastSequence)
            .OrderBy(static item => item.First)
            .Select(static item => item.Batch),
    ];

    /// <summary>
    /// The batches that this disk can prove to other peers: a signature on the same or a later batch covers them, or a fork proof does.
    /// Returns all batches if nothing is signed.
    /// </summary>
    public IEnumerable<StoredBatch> Provable(bool isSigned)
    {
        if (!isSigned) return _batches;
        var hashes = new Dictionary<(Source, ulong), ChainHash>();
        var ends = _batches.ConvertAll(batch =>
        {
            if (!hashes.TryGetValue((batch.Source, batch.ChainBefore), out var before))
                before = ChainHash.StartOf(SimulatedPeer.Store, batch.Source);
            var after = before.Next(batch.Header.Span, batch.Body.Span);
            hashes[(batch.Source, after.Prefix)] = after;
            return after.Prefix;
        });
        var provableEnds = Proofs
            .Select(proof => (proof.Source, ForkProof.Read(proof.Record.Span, SimulatedPeer.Store).Before.Prefix))
            .ToHashSet();
        var provable = new List<StoredBatch>();
        for (var i = _batches.Count - 1; i >= 0; i--)
        {
            if (_batches[i].Signature.IsEmpty && !provableEnds.Contains((_batches[i].Source, ends[i]))) continue;
            provableEnds.Add((_batches[i].Source, _batches[i].ChainBefore));
            provable.Add(_batches[i]);
        }

        return provable;
    }

    /// <summary>The numbers of the actions in a batch. It can be encrypted with any key.</summary>
    public static IEnumerable<long> NumbersIn(StoredBatch batch)
    {
        var entries = new List<LogEntry>();
        var encryption = new RoomEncryption(SimulatedPeer.Store, new TestCipher(0, 0) { HoldsAll = true });
        new UpdateDecoder<Board>(Table, encryption, static _ => { }, static exhausted => throw exhausted).DecodeBatch(
            Batch.Read(batch.Header.Span, batch.Body.Span), batch.Source, 0, entries);
        return entries.Where(static entry => entry.Cause is null).Select(entry => BoardAction.NumberOf(entry.Action!));
    }
}
