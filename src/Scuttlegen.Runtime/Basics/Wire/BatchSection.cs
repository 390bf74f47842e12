namespace Scuttlegen.Wire;

/// <summary>
/// Consecutive batches of one source, as peers send them to each other: <c>[source, chain hash before, [[header, body, signature or null],
/// …]]</c>.
/// </summary>
/// <remarks>
/// Reading a section checks the format of its batches. It does not check whether the batches continue the source's feed. A section may hold
/// thousands of batches, so the batches of a received section are read later, in steps (<see cref="ReadBatches(BatchSection[])"/>).
/// </remarks>
internal sealed class BatchSection
{
    /// <summary>
    /// How many received batches are read, or checked against their feed, in one step. The caller may do other work between two steps. A
    /// step takes about 0.1 ms, or some milliseconds in a browser.
    /// </summary>
    public const int BatchesPerStep = 64;

    /// <summary>The largest size of a section without its batches, in bytes.</summary>
    public const int MaxHeadBytes = FieldSize.Small + FieldSize.Source + FieldSize.UInt64 + FieldSize.UInt32;

    // The most bytes that a batch needs in a section besides its header, body and signature: the head of one array and the heads of three
    // byte strings.
    private const int MaxBatchHeadBytes = FieldSize.Small + (3 * FieldSize.StringHead);

    private readonly Batch[] _batches;

    // How many of the batches were read, and the bytes of those that are still unread.
    private int _read;
    private ReadOnlyMemory<byte> _unread;

    public BatchSection(Source source, ulong chainBefore, Batch[] batches) =>
        (Source, ChainBefore, _batches, _read) = (source, chainBefore, batches, batches.Length);

    private BatchSection(Source source, ulong chainBefore, int count, ReadOnlyMemory<byte> batches) =>
        (Source, ChainBefore, _batches, _unread) = (source, chainBefore, new Batch[count], batches);

    /// <summary>The source that wrote the batches.</summary>
    public Source Source { get; }

    /// <summary>The first 8 bytes of the chain hash before the first batch (<see cref="ChainHash"/>).</summary>
    public ulong ChainBefore { get; }

    /// <summary>The batches, in the order of the feed. Reads those that are still unread.</summary>
    /// <exception cref="WireFormatException">One of the unread batches is malformed.</exception>
    public Batch[] Batches
    {
        get
        {
            if (_read < _batches.Length) ReadBatches(int.MaxValue);
            return _batches;
        }
    }

    /// <summary>An upper bound for the size of the section, in bytes.</summary>
    public int Size => MaxHeadBytes + Batches.Sum(SizeOf);

    /// <summary>An upper bound for the size of a batch in a section, in bytes.</summary>
    public static int SizeOf(Batch batch) => SizeOf(batch.Length, batch.Signature.Length);

    /// <summary>An upper bound for the size of a batch in a section, in bytes.</summary>
    /// <param name="length">The size of its header and body together, in bytes.</param>
    /// <param name="signatureLength">The size of its signature, in bytes; 0 if it has none.</param>
    public static int SizeOf(int length, int signatureLength) => MaxBatchHeadBytes + length + signatureLength;

    public void Write(ref CborWriter writer)
    {
        WriteHead(ref writer, Source, ChainBefore, Batches.Length);
        foreach (var batch in Batches) WriteBatch(ref writer, batch.HeaderBytes, batch.BodyBytes, batch.Signature.Span);
    }

    public static void WriteHead(ref CborWriter writer, Source source, ulong chainBefore, int batches)
    {
        writer.WriteArrayHeader(3);
        writer.WriteSource(source);
        writer.WriteHash64(chainBefore);
        writer.WriteArrayHeader(batches);
    }

    public static void WriteBatch(ref CborWriter writer, ReadOnlySpan<byte> header, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature)
    {
        writer.WriteArrayHeader(3);
        writer.WriteBytes(header);
        writer.WriteBytes(body);
        if (signature.IsEmpty) writer.WriteNull();
        else writer.WriteBytes(signature);
    }

    public static BatchSection[] ReadAll(ref CborReader reader)
    {
        var sections = new BatchSection[reader.ReadArrayHeader()];
        for (var i = 0; i < sections.Length; i++) sections[i] = Read(ref reader);
        return sections;
    }

    /// <summary>
    /// Reads the batches of sections that were received, in steps. Enumerate the result to its end before you use any of the batches.
    /// </summary>
    /// <exception cref="WireFormatException">A batch is malformed.</exception>
    public static IEnumerable<WorkStep> ReadBatches(BatchSection[] sections)
    {
        foreach (var section in sections)
        {
            while (section.ReadBatches(BatchesPerStep)) yield return default;
        }
    }

    /// <summary>
    /// The run that begins at an index: 0, or the one after the previous run. A run is the unit that a receiver accepts or refuses as a
    /// whole. A run ends with a signed batch. The signature also covers the other batches of the run. Unsigned batches may follow the last
    /// signed one. If signatures are required, these form one more run; otherwise each of them is a run.
    /// </summary>
    public ReadOnlySpan<Batch> RunAt(int first, bool areSignaturesRequired)
    {
        // Once an unsigned batch was a run of its own, no signed batch follows it. So do not search for one again.
        var isInUnsignedTail = first > 0 && !areSignaturesRequired && Batches[first - 1].Signature.IsEmpty;
        var signed = isInUnsignedTail ? -1 : Array.FindIndex(Batches, first, static batch => !batch.Signature.IsEmpty);
        return Batches.AsSpan(first, signed >= 0 ? signed + 1 - first : areSignaturesRequired ? Batches.Length - first : 1);
    }

    private static BatchSection Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(3);
        var source = reader.ReadSource();
        var chainBefore = reader.ReadHash64();
        var batches = reader.SkipValue();
        reader.SkipValues(unknownFields);
        var items = new CborReader(batches);
        var count = items.ReadArrayHeader();
        return new BatchSection(source, chainBefore, count, batches[items.Position..].ToArray());
    }

    /// <summary>Reads up to <paramref name="most"/> of the unread batches.</summary>
    /// <returns>Whether there are more.</returns>
    private bool ReadBatches(int most)
    {
        var reader = new CborReader(_unread.Span);
        for (; most > 0 && _read < _batches.Length; most--, _read++) _batches[_read] = ReadBatch(ref reader);
        _unread = _unread[reader.Position..];
        return _read < _batches.Length;
    }

    private static Batch ReadBatch(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(3);
        var header = reader.ReadBytes();
        var body = reader.ReadBytes();
        var signature = reader.TryReadNull() ? default : reader.ReadSignature();
        reader.SkipValues(unknownFields);
        return Batch.Read(header, body, signature);
    }
}
