using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// A cut, with the proof that the peer that signed it was entitled to do so. The owner named in the genesis signs the first cut, and each
/// cut names the peer that signs the next one. So the proof consists of those earlier cuts that passed the right to cut to another peer.
/// </summary>
internal sealed class CutChain
{
    /// <summary>How often the right to cut can pass to another peer.</summary>
    public const int MaxHandovers = 64;

    private const int MaxSignedCutBytes =
        FieldSize.Small + FieldSize.StringHead + CutRecord.MaxBytes + FieldSize.StringHead + Frame.MaxSignatureBytes;

    private readonly ImmutableArray<SignedCut> _handovers;

    public CutChain(ImmutableArray<SignedCut> handovers, SignedCut cut) => (_handovers, Cut) = (handovers, cut);

    public SignedCut Cut { get; }

    public CutRecord Record => Cut.Record;

    /// <summary>The hash of the record.</summary>
    public ChainHash Hash => Cut.Hash;

    /// <summary>Whether the cut prunes all updates that it covers, as an erasure does.</summary>
    public bool PrunesAll => Record.Forgotten == Record.Updates;

    /// <summary>The peers to which a cut has given the right to cut.</summary>
    public IEnumerable<PeerId> Successors => _handovers.Add(Cut).Select(static cut => cut.Record.NextCutter);

    /// <summary>How many bytes <see cref="Write"/> writes at most.</summary>
    public int MaxSize => FieldSize.UInt32 + ((_handovers.Length + 1) * MaxSignedCutBytes);

    /// <summary>Creates the chain for the next cut.</summary>
    /// <param name="next">The next cut.</param>
    /// <param name="owner">The owner of the store.</param>
    /// <exception cref="InvalidOperationException">The right to cut has passed to another peer too often.</exception>
    public CutChain Next(SignedCut next, PeerId owner)
    {
        var handovers = HandoversAfterCut(owner);
        return handovers.Length <= MaxHandovers
            ? new CutChain(handovers, next)
            : throw new InvalidOperationException(
                $"The right to cut this store has passed to another peer {MaxHandovers} times. Begin a new store with its state.");
    }

    /// <summary>The peer that has signed this cut.</summary>
    /// <param name="owner">The owner of the store.</param>
    public PeerId SignerOf(PeerId owner) => _handovers.IsEmpty ? owner : _handovers[^1].Record.NextCutter;

    /// <summary>
    /// Whether peers prefer this cut to another one. The first difference decides: the better cut has forgotten more updates, covers more
    /// updates, has the higher number, or has the lower hash. Forgotten updates come first, because peers may have deleted them, so that
    /// only the snapshot still contains their effect. A cut is always better than the cut that it follows: it forgets and covers at least
    /// as much, and has a higher number.
    /// </summary>
    public bool IsBetterThan(CutChain? other)
    {
        if (other is null) return true;
        var (own, others) = (Record, other.Record);
        var order = (own.Forgotten, own.Updates, own.Number).CompareTo((others.Forgotten, others.Updates, others.Number));
        return order == 0 ? string.CompareOrdinal(Hash.ToString(), other.Hash.ToString()) < 0 : order > 0;
    }

    /// <summary>
    /// Whether this cut ignores a handover of the right to cut that an earlier chain proves. Its signer then had given up that right. Peers
    /// cannot refuse such a cut, because a peer that has not seen the handover would accept it.
    /// </summary>
    /// <param name="earlier">The earlier chain.</param>
    /// <param name="owner">The owner of the store.</param>
    public bool IgnoresHandoverIn(CutChain earlier, PeerId owner)
    {
        var successors = earlier.HandoversAfterCut(owner).Select(static cut => cut.Record.NextCutter).ToList();
        return !_handovers.Select(static cut => cut.Record.NextCutter).Take(successors.Count).SequenceEqual(successors);
    }

    /// <summary>Says why a store has to refuse this cut; <see langword="null"/> if the cut is valid.</summary>
    /// <param name="store">The store and room.</param>
    /// <param name="owner">The owner of the store. Ignored in a store without signatures.</param>
    /// <param name="beginning">The record that needs no signature, if there is one (<see cref="CutRecord.Beginning"/>).</param>
    /// <param name="signatures">Checks signatures.</param>
    public string? FindFault(StoreId store, PeerId? owner, CutRecord? beginning, Signatures signatures)
    {
        var (number, cutter) = (0U, owner);
        foreach (var cut in _handovers.Add(Cut))
        {
            if (cut.Record.Store != store) return $"it is for store {cut.Record.Store}";
            if (cut.Record.Number <= number) return $"cut {cut.Record.Number} does not follow cut {number}";

            // If the store begins with the state of another one, that beginning is its first cut. Every other cut must name a previous one.
            if (beginning is not null && cut.Record != beginning && cut.Record.Previous is null)
                return "it does not continue from the state with which this store begins";
            if (cut.Record != beginning && signatures.FindCutFault(cut.Bytes.Span, cut.Signature.Span, cutter) is { } fault) return fault;
            (number, cutter) = (cut.Record.Number, cut.Record.NextCutter);
        }

        return null;
    }

    /// <summary>The event that tells the application of this cut.</summary>
    public LogCut ToEvent() =>
        new(Record.Number, (long)Record.Updates, Record.Length, DateTimeOffset.FromUnixTimeMilliseconds(Record.WallClock));

    /// <summary>
    /// The cut with which a store begins if its genesis names the state of another store (<see cref="CutRecord.Beginning"/>);
    /// <see langword="null"/> if the store begins empty.
    /// </summary>
    public static CutChain? Beginning(StoreId store, Genesis? genesis) =>
        CutRecord.Beginning(store, genesis) is { } record
            ? new CutChain(handovers: [], new SignedCut(record.ToBytes(), signature: default))
            : null;

    public byte[] ToBytes()
    {
        var writer = new CborWriter(new byte[MaxSize]);
        Write(ref writer);
        return writer.Written.ToArray();
    }

    /// <summary>Writes <c>[[record, signature or null], …]</c>, the cut last.</summary>
    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(_handovers.Length + 1);
        foreach (var cut in _handovers.Add(Cut))
        {
            writer.WriteArrayHeader(2);
            writer.WriteBytes(cut.Bytes.Span);
            if (cut.Signature.IsEmpty) writer.WriteNull();
            else writer.WriteBytes(cut.Signature.Span);
        }
    }

    /// <exception cref="WireFormatException">The bytes are not a chain.</exception>
    public static CutChain Read(ref CborReader reader)
    {
        var offset = reader.Position;
        var count = reader.ReadArrayHeader();
        if (count is < 1 or > MaxHandovers + 1)
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A chain of cuts has 1 to {MaxHandovers + 1} records, not {count}");
        var cuts = ImmutableArray.CreateBuilder<SignedCut>(count);
        while (cuts.Count < count)
        {
            reader.ReadArrayHeader(2);
            var record = reader.ReadBytes().ToArray();
            cuts.Add(new SignedCut(record, reader.TryReadNull() ? default(ReadOnlyMemory<byte>) : reader.ReadSignature().ToArray()));
        }

        var last = cuts[^1];
        cuts.RemoveAt(count - 1);
        return new CutChain(cuts.ToImmutable(), last);
    }

    /// <summary>The proof for the next cut. If this cut passes the right to cut to another peer, it becomes a part of the proof.</summary>
    private ImmutableArray<SignedCut> HandoversAfterCut(PeerId owner) =>
        Record.NextCutter == SignerOf(owner) ? _handovers : _handovers.Add(Cut);
}
