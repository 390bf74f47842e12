using System.Collections.Immutable;
using System.Security.Cryptography;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// Proves that a feed has forked. It holds two different batches of one source that both follow the same chain hash. Each of them begins a
/// branch (<see cref="ForkBranch"/>). The proof can be checked without the feed. It is the CBOR array
/// <c>[store id, source, chain hash before, branch, branch]</c>. The branches are in bytewise order of header, then body hash.
/// </summary>
/// <remarks>
/// Each branch holds a signature of the feed's author, which may be that of a later batch. The branch then also holds links: the header and
/// the body hash of each further batch up to the signed one. Two peers that find the same fork may hold different signatures. Therefore
/// <see cref="Hash"/> and <see cref="CompareTo"/> use only the claim: the proof without signatures and links. In a store without
/// signatures, anybody can write under any name, and so can also forge a proof.
/// </remarks>
internal sealed class ForkProof : IComparable<ForkProof>
{
    /// <summary>
    /// The most links of a branch: enough for two runs of <see cref="Feed.MaxRunBatches"/> batches. The links lead from the branch's first
    /// batch to a signed one, which is usually in the same run. But if the feed is already frozen at a later fork, that run may be
    /// unsigned. The links then go on through a branch of the later fork's proof, up to its signature.
    /// </summary>
    public const int MaxLinks = 2 * Feed.MaxRunBatches;

    /// <summary>The kind in the batch that an author signs only to end its feed before stamps that are too far ahead.</summary>
    public const string RivalKind = "$void";

    private const int Fields = 5;

    // A branch has the header and the body hash of its first batch, and a signature or null. Its links, if any, are a fourth field.
    private const int UnlinkedFields = 3;

    // The record without signatures and links.
    private readonly byte[] _claim;
    private bool? _isRestamp;

    private ForkProof(StoreId store, Source source, ChainHash before, ForkBranch one, ForkBranch other)
    {
        (Source, Before, One, Other) = (source, before, one, other);
        FirstSequence = BatchHeader.Read(one.First.Header.Span).FirstSequence;
        _claim = Write(store, source, before, Claim(one), Claim(other));
        Bytes = IsSigned ? Write(store, source, before, one, other) : _claim;
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(_claim, hash);
        Hash = new ChainHash(hash).Prefix;
    }

    public Source Source { get; }

    /// <summary>The chain hash that both branches follow. The signatures of a proof also cover the feed up to this hash.</summary>
    public ChainHash Before { get; }

    public ForkBranch One { get; }

    public ForkBranch Other { get; }

    /// <summary>The sequence at which both branches begin. The feed ends before it.</summary>
    public ulong FirstSequence { get; }

    /// <summary>The whole record, in canonical CBOR.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>
    /// The first 8 bytes of the claim's SHA-256. Peers send it to each other to find out whether they hold the same proof.
    /// </summary>
    public ulong Hash { get; }

    /// <summary>Whether the author has made this fork to give its updates new stamps.</summary>
    public bool IsRestamp => _isRestamp ??= IsRival(One) || IsRival(Other);

    /// <summary>Whether the proof carries a signature, genuine or not.</summary>
    public bool IsSigned => !One.Signature.IsEmpty || !Other.Signature.IsEmpty;

    /// <summary>
    /// Creates the proof that both branches follow <paramref name="before"/>. They must differ, and may be given in any order.
    /// </summary>
    public static ForkProof Create(StoreId store, Source source, ChainHash before, ForkBranch one, ForkBranch other) =>
        ForkBranch.Compare(one, other) < 0
            ? new ForkProof(store, source, before, one, other)
            : new ForkProof(store, source, before, other, one);

    /// <summary>Reads a record and checks its format. <see cref="IsGenuine"/> checks its signatures.</summary>
    /// <exception cref="WireFormatException">The record is not canonical, belongs to another store, or proves no fork.</exception>
    public static ForkProof Read(ReadOnlySpan<byte> bytes, StoreId store)
    {
        var reader = new CborReader(bytes);
        if (reader.ReadArrayHeader() != Fields) throw Invalid(0, $"it does not have {Fields} fields");
        var offset = reader.Position;
        if (reader.ReadStoreId() != store) throw Invalid(offset, "it belongs to another store");
        var source = reader.ReadSource();
        offset = reader.Position;
        var hash = reader.ReadBytes();
        if (hash.Length != ChainHash.Size) throw Invalid(offset, $"a chain hash has {ChainHash.Size} bytes, not {hash.Length}");
        var before = new ChainHash(hash);
        var one = ReadBranch(ref reader, out var header);
        offset = reader.Position;
        var other = ReadBranch(ref reader, out var otherHeader);
        reader.EnsureEnd();

        if (header.FirstSequence != otherHeader.FirstSequence) throw Invalid(offset, "the branches begin at different sequences");
        if (ForkBranch.Compare(one, other) >= 0) throw Invalid(offset, "the branches are equal, or not in order");
        if (one.Signature.IsEmpty != other.Signature.IsEmpty) throw Invalid(offset, "only one of the branches is signed");
        if (header.FirstSequence == 1 && before != ChainHash.StartOf(store, source))
            throw Invalid(offset, "the chain hash before sequence 1 is not that of this store and source");
        return new ForkProof(store, source, before, one, other);
    }

    /// <summary>Whether the author has signed both branches. In a store without signatures: whether neither branch carries one.</summary>
    public bool IsGenuine(Signatures signatures) => signatures.AreRequired
        ? One.IsSignedBy(Source, Before, signatures) && Other.IsSignedBy(Source, Before, signatures)
        : !IsSigned;

    /// <summary>
    /// Orders proofs by the sequence of the fork, then by the bytes of the claim. For each source, every peer keeps only the first proof in
    /// this order. So all peers keep the same one.
    /// </summary>
    public int CompareTo(ForkProof? other)
    {
        if (other is null) return 1;
        var order = FirstSequence.CompareTo(other.FirstSequence);
        return order != 0 ? order : _claim.AsSpan().SequenceCompareTo(other._claim);
    }

    private static bool IsRival(ForkBranch branch) => BatchHeader.Read(branch.First.Header.Span).Kinds is [RivalKind];

    private static ForkBranch Claim(ForkBranch branch) => new(branch.First, Links: [], Signature: default);

    private static byte[] Write(StoreId store, Source source, ChainHash before, ForkBranch one, ForkBranch other)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteStoreId(store);
        writer.WriteSource(source);
        Span<byte> hash = stackalloc byte[ChainHash.Size];
        before.CopyTo(hash);
        writer.WriteBytes(hash);
        Write(ref writer, one);
        Write(ref writer, other);
        return writer.Written.ToArray();
    }

    private static void Write(ref CborWriter writer, ForkBranch branch)
    {
        writer.WriteArrayHeader(branch.Links.IsEmpty ? UnlinkedFields : UnlinkedFields + 1);
        writer.WriteBytes(branch.First.Header.Span);
        writer.WriteBytes(branch.First.BodyHash.Span);
        if (branch.Signature.IsEmpty) writer.WriteNull();
        else writer.WriteBytes(branch.Signature.Span);
        if (branch.Links.IsEmpty) return;
        writer.WriteArrayHeader(2 * branch.Links.Length);
        foreach (var link in branch.Links)
        {
            writer.WriteBytes(link.Header.Span);
            writer.WriteBytes(link.BodyHash.Span);
        }
    }

    private static ForkBranch ReadBranch(ref CborReader reader, out BatchHeader header)
    {
        var offset = reader.Position;
        var fields = reader.ReadArrayHeader();
        if (fields is not (UnlinkedFields or UnlinkedFields + 1))
            throw Invalid(offset, $"a branch has {UnlinkedFields} or {UnlinkedFields + 1} fields");
        var first = ReadLink(ref reader, out header);
        offset = reader.Position;
        var signature = reader.TryReadNull() ? [] : reader.ReadSignature().ToArray();

        if (signature.Length == 0 && fields > UnlinkedFields) throw Invalid(offset, "a branch has links but no signature");
        return new ForkBranch(first, fields > UnlinkedFields ? ReadLinks(ref reader) : [], signature);
    }

    private static ImmutableArray<ChainLink> ReadLinks(ref CborReader reader)
    {
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 2 != 0 || items is < 2 or > 2 * MaxLinks)
            throw Invalid(offset, $"a branch has 1 to {MaxLinks} links of two items each, not {items} items");
        var links = ImmutableArray.CreateBuilder<ChainLink>(items / 2);
        for (var i = 0; i < items; i += 2) links.Add(ReadLink(ref reader, out _));
        return links.MoveToImmutable();
    }

    private static ChainLink ReadLink(ref CborReader reader, out BatchHeader header)
    {
        var offset = reader.Position;
        var bytes = reader.ReadBytes();
        if (bytes.Length > WireLimits.MaxBatchBytes)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, offset, $"A batch of {bytes.Length} bytes exceeds {WireLimits.MaxBatchBytes}");
        }

        header = BatchHeader.Read(bytes);
        offset = reader.Position;
        var bodyHash = reader.ReadBytes();
        if (bodyHash.Length != SHA256.HashSizeInBytes)
            throw Invalid(offset, $"a body's hash has {SHA256.HashSizeInBytes} bytes, not {bodyHash.Length}");
        return new ChainLink(bytes.ToArray(), bodyHash.ToArray());
    }

    private static WireFormatException Invalid(int offset, string detail) =>
        new(WireFormatError.NotAllowed, offset, "Fork proof: " + detail);
}
