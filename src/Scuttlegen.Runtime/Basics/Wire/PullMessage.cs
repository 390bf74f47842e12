namespace Scuttlegen.Wire;

/// <summary>Says how much of a feed a peer holds.</summary>
/// <param name="Source">The source of the feed.</param>
/// <param name="Sequence">The last sequence up to which the peer holds all updates.</param>
/// <param name="Hash">The first 8 bytes of the chain hash at that sequence.</param>
internal readonly record struct DigestEntry(Source Source, ulong Sequence, ulong Hash)
{
    /// <summary>The largest encoded size, in bytes.</summary>
    public const int MaxBytes = FieldSize.Source + FieldSize.UInt64 + FieldSize.UInt64;
}

/// <summary>
/// Says which fork proof a peer holds for a source. A fork proof shows that the source has continued its feed in two different ways.
/// </summary>
/// <param name="Source">The source whose feed has forked.</param>
/// <param name="Hash">The first 8 bytes of the SHA-256 hash of the proof without its signatures.</param>
internal readonly record struct ProofEntry(Source Source, ulong Hash)
{
    /// <summary>The largest encoded size, in bytes.</summary>
    public const int MaxBytes = FieldSize.Source + FieldSize.UInt64;
}

/// <summary>Says which evidence a peer holds about a source. Evidence is the batches that were cut off from a forked feed.</summary>
/// <param name="Source">The source whose feed has forked.</param>
/// <param name="Hashes">
/// Each hash says that the peer holds a branch up to some batch: it is the first 8 bytes of the chain hash after that batch. There are
/// hashes for the last batch of each branch, and for some earlier batches (<see cref="Evidence.Locate"/>).
/// </param>
internal sealed record EvidenceEntry(Source Source, ulong[] Hashes)
{
    /// <summary>The largest encoded size without the hashes, in bytes.</summary>
    public const int MaxHeadBytes = FieldSize.Source + FieldSize.UInt32;
}

/// <summary>
/// Asks a peer for batches that the sender lacks. To say what it lacks, the sender lists what it holds: this list is its digest.
/// </summary>
/// <remarks>
/// On the wire: <c>[request, budget, first source or null, end source or null, [source, sequence, hash, …], [source, proof hash, …],
/// [excluded source, …], [source, [hash, …], …], token or null, only named, cut hash, [group, parts, …]]</c>. The first five fields are the
/// parameters of this record. The others are <see cref="Proofs"/>, <see cref="Excluded"/>, <see cref="Evidence"/>, <see cref="Token"/>,
/// <see cref="OnlyNamed"/>, <see cref="Cut"/> and <see cref="Parts"/>. The last field is left out if <see cref="Parts"/> is
/// <see langword="null"/>. In that case the cut hash is left out too if it is 0.
/// </remarks>
/// <param name="Request">A random number that the reply repeats, so that only a peer that has received the pull can answer it.</param>
/// <param name="Budget">The most bytes of batches that the reply may hold.</param>
/// <param name="First">
/// The first source that the digest covers; <see langword="null"/> if the digest begins with the first source of all.
/// </param>
/// <param name="End">
/// The source before which the digest ends; <see langword="null"/> if it covers all sources from <paramref name="First"/> on.
/// </param>
/// <param name="Digest">
/// One entry for each source in this range of which the sender holds updates, in ascending order of the sources.
/// </param>
internal sealed record PullMessage(uint Request, uint Budget, Source? First, Source? End, DigestEntry[] Digest)
{
    /// <summary>The most sources for which one pull asks for evidence.</summary>
    public const int MaxEvidenceEntries = 16;

    /// <summary>The most hashes in one <see cref="EvidenceEntry"/>.</summary>
    public const int MaxHashesPerEntry = 64;

    /// <summary>The most sources in one digest. A peer that knows more sources sends several pulls.</summary>
    public const int MaxSources = 4096;

    /// <summary>The most sources that one pull excludes.</summary>
    public const int MaxExcluded = 256;

    private const int RequiredFields = 10;
    private const int AllFields = 12;

    /// <summary>
    /// If the sender's log begins with a snapshot of the state: the first 8 bytes of the hash of its <see cref="CutRecord"/>. Otherwise 0.
    /// </summary>
    public ulong Cut { get; init; }

    /// <summary>The fork proofs that the sender holds for sources in the range of the digest, in the order of the sources.</summary>
    public ProofEntry[] Proofs { get; init; } = [];

    /// <summary>
    /// The sources whose batches the receiver should leave out, because the sender cannot accept more of them at the moment.
    /// </summary>
    public Source[] Excluded { get; init; } = [];

    /// <summary>
    /// The forked sources for which the sender asks for evidence, and which evidence it already holds for each. Usually these are earlier
    /// sources of the sender itself (<see cref="Scuttlegen.Source.Incarnation"/>), because an author needs the evidence to write the
    /// cut-off updates again. If the transport reaches only neighbours, the sender asks for the evidence about all forked sources, so that
    /// it can pass the evidence on to their authors.
    /// </summary>
    public EvidenceEntry[] Evidence { get; init; } = [];

    /// <summary>
    /// The token that the receiver gave to the sender (see <see cref="GreetingMessage"/>); <see langword="null"/> if the sender has none.
    /// </summary>
    public ulong? Token { get; init; }

    /// <summary>Whether the receiver should send only batches of sources that the digest lists.</summary>
    public bool OnlyNamed { get; init; }

    /// <summary>
    /// The parts in which the digests of sender and receiver differ, as a comparison has shown (<see cref="CompareMessage"/>).
    /// <see cref="Digest"/> then covers only these parts. <see langword="null"/> if it covers all parts.
    /// </summary>
    public DigestParts? Parts { get; init; }

    /// <summary>Whether the digest covers a source: it is in the digest's range and in its parts.</summary>
    public bool Covers(Source source) =>
        (First is not { } first || source >= first) && (End is not { } end || source < end) && Parts?.Contains(source) != false;

    public static PullMessage Read(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(RequiredFields);
        var request = reader.ReadUInt32();
        var budget = reader.ReadUInt32();
        Source? first = reader.TryReadNull() ? null : reader.ReadSource();
        Source? end = reader.TryReadNull() ? null : reader.ReadSource();
        var digest = ReadDigest(ref reader);
        var proofs = ReadProofs(ref reader);
        var excluded = ReadSources(ref reader);
        var evidence = ReadEvidence(ref reader);
        var token = reader.ReadToken();
        var onlyNamed = reader.ReadBoolean();
        var cut = optionalFields > 0 ? reader.ReadHash64() : 0;
        var parts = optionalFields > 1 ? DigestParts.Read(ref reader) : null;
        reader.SkipValues(Math.Max(0, optionalFields - (AllFields - RequiredFields)));
        return new PullMessage(request, budget, first, end, digest)
        {
            Proofs = proofs,
            Excluded = excluded,
            Evidence = evidence,
            Token = token,
            OnlyNamed = onlyNamed,
            Cut = cut,
            Parts = parts,
        };
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        // 64 bytes are enough for the heads of the lists and for all fields of a fixed size, except the sources First and End.
        var buffer = new byte[Frame.MaxHeadBytes + 64 + (2 * Source.Size)
            + (Digest.Length * DigestEntry.MaxBytes)
            + (Proofs.Length * ProofEntry.MaxBytes)
            + (Excluded.Length * CborSize.Source)
            + (Parts?.MaxSize ?? 0)
            + Evidence.Sum(static entry => EvidenceEntry.MaxHeadBytes + (9 * entry.Hashes.Length))];
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, store, sender, MessageType.Pull);
        writer.WriteArrayHeader(Parts is not null ? AllFields : Cut != 0 ? AllFields - 1 : AllFields - 2);
        writer.WriteUInt32(Request);
        writer.WriteUInt32(Budget);
        WriteBound(ref writer, First);
        WriteBound(ref writer, End);
        WriteDigest(ref writer);
        WriteProofs(ref writer);
        writer.WriteArrayHeader(Excluded.Length);
        foreach (var source in Excluded) writer.WriteSource(source);
        WriteEvidence(ref writer);
        writer.WriteToken(Token);
        writer.WriteBoolean(OnlyNamed);
        if (Cut != 0 || Parts is not null) writer.WriteHash64(Cut);
        Parts?.Write(ref writer);
        return writer.Written.ToArray();
    }

    private static DigestEntry[] ReadDigest(ref CborReader reader)
    {
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 3 != 0)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A digest has 3 items for each source, so it cannot have {items} items");
        }

        var digest = new DigestEntry[items / 3];
        for (var i = 0; i < digest.Length; i++)
        {
            offset = reader.Position;
            digest[i] = new DigestEntry(reader.ReadSource(), reader.ReadUInt64(), reader.ReadHash64());
            if (i > 0 && digest[i].Source <= digest[i - 1].Source)
                throw new WireFormatException(WireFormatError.NotAllowed, offset, "A digest's sources are not in strictly ascending order");
        }

        return digest;
    }

    private static ProofEntry[] ReadProofs(ref CborReader reader)
    {
        var proofs = new ProofEntry[ReadPairs(ref reader)];
        for (var i = 0; i < proofs.Length; i++) proofs[i] = new ProofEntry(reader.ReadSource(), reader.ReadHash64());
        return proofs;
    }

    private static Source[] ReadSources(ref CborReader reader)
    {
        var sources = new Source[ReadCount(ref reader, MaxExcluded)];
        for (var i = 0; i < sources.Length; i++) sources[i] = reader.ReadSource();
        return sources;
    }

    private static EvidenceEntry[] ReadEvidence(ref CborReader reader)
    {
        var evidence = new EvidenceEntry[ReadPairs(ref reader, MaxEvidenceEntries)];
        for (var i = 0; i < evidence.Length; i++)
        {
            var source = reader.ReadSource();
            var hashes = new ulong[ReadCount(ref reader, MaxHashesPerEntry)];
            for (var h = 0; h < hashes.Length; h++) hashes[h] = reader.ReadHash64();
            evidence[i] = new EvidenceEntry(source, hashes);
        }

        return evidence;
    }

    /// <summary>
    /// Reads the length of a list, and refuses a list that is longer than <paramref name="max"/>. Answering a long list takes more work
    /// than sending it. So an attacker could use long lists to overload other peers.
    /// </summary>
    private static int ReadCount(ref CborReader reader, int max)
    {
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        return items <= max
            ? items
            : throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"The list has {items} items, but at most {max} are allowed");
    }

    /// <summary>Reads the length of a list of pairs. Returns the number of pairs, and refuses more than <paramref name="max"/>.</summary>
    private static int ReadPairs(ref CborReader reader, int max = int.MaxValue / 2)
    {
        var offset = reader.Position;
        var items = ReadCount(ref reader, 2 * max);
        return items % 2 == 0
            ? items / 2
            : throw new WireFormatException(WireFormatError.OutOfRange, offset, $"A list of pairs cannot have {items} items");
    }

    private void WriteDigest(ref CborWriter writer)
    {
        writer.WriteArrayHeader(3 * Digest.Length);
        foreach (var entry in Digest)
        {
            writer.WriteSource(entry.Source);
            writer.WriteUInt64(entry.Sequence);
            writer.WriteHash64(entry.Hash);
        }
    }

    private void WriteProofs(ref CborWriter writer)
    {
        writer.WriteArrayHeader(2 * Proofs.Length);
        foreach (var (source, hash) in Proofs)
        {
            writer.WriteSource(source);
            writer.WriteHash64(hash);
        }
    }

    private void WriteEvidence(ref CborWriter writer)
    {
        writer.WriteArrayHeader(2 * Evidence.Length);
        foreach (var entry in Evidence)
        {
            writer.WriteSource(entry.Source);
            writer.WriteArrayHeader(entry.Hashes.Length);
            foreach (var hash in entry.Hashes) writer.WriteHash64(hash);
        }
    }

    private static void WriteBound(ref CborWriter writer, Source? bound)
    {
        if (bound is { } source) writer.WriteSource(source);
        else writer.WriteNull();
    }
}
