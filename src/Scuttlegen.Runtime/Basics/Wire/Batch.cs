namespace Scuttlegen.Wire;

/// <summary>
/// One or more consecutive updates of one <see cref="Source"/>. All batches of a source together are its feed. A batch keeps exactly the
/// bytes that its author wrote. So other peers can store and relay it unchanged, even if they do not understand its updates. Immutable.
/// </summary>
internal sealed class Batch
{
    private readonly byte[] _bytes;
    private readonly int _headerLength;

    private Batch(byte[] bytes, int headerLength, BatchHeader header, ReadOnlyMemory<byte> signature)
    {
        _bytes = bytes;
        _headerLength = headerLength;
        Header = header;
        Signature = signature;
    }

    public BatchHeader Header { get; }

    public ReadOnlySpan<byte> HeaderBytes => _bytes.AsSpan(0, _headerLength);

    public ReadOnlySpan<byte> BodyBytes => _bytes.AsSpan(_headerLength);

    public ReadOnlyMemory<byte> HeaderMemory => _bytes.AsMemory(0, _headerLength);

    public ReadOnlyMemory<byte> BodyMemory => _bytes.AsMemory(_headerLength);

    /// <summary>
    /// The author's signature over the store id, the source, the last sequence and the chain hash after this batch; empty if the batch is
    /// not signed.
    /// </summary>
    public ReadOnlyMemory<byte> Signature { get; }

    /// <summary>The size of header and body together, in bytes.</summary>
    public int Length => _bytes.Length;

    /// <summary>
    /// Copies a batch that another peer sent, and checks its format. The content of an encrypted body cannot be checked without its key.
    /// </summary>
    /// <exception cref="WireFormatException">
    /// The bytes are not a canonical batch, or are more than <see cref="WireLimits.MaxBatchBytes"/>.
    /// </exception>
    public static Batch Read(ReadOnlySpan<byte> header, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature = default)
    {
        if (header.Length + body.Length > WireLimits.MaxBatchBytes)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, 0, $"A batch has at most {WireLimits.MaxBatchBytes} bytes, not {header.Length + body.Length}");
        }

        var parsed = BatchHeader.Read(header);
        BatchBody.Check(parsed, body);
        return Create(parsed, header, body, signature);
    }

    /// <summary>Copies a batch from the storage. Checks only the header: the body is checked later, when its updates are read.</summary>
    /// <exception cref="WireFormatException">The header is not canonical.</exception>
    public static Batch ReadStored(ReadOnlySpan<byte> header, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature) =>
        Create(BatchHeader.Read(header), header, body, signature);

    /// <summary>Copies a batch whose header was already parsed. Checks nothing.</summary>
    public static Batch Create(
        BatchHeader parsed, ReadOnlySpan<byte> header, ReadOnlySpan<byte> body, ReadOnlySpan<byte> signature = default)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(header.Length + body.Length);
        header.CopyTo(bytes);
        body.CopyTo(bytes.AsSpan(header.Length));
        return new Batch(bytes, header.Length, parsed, signature.ToArray());
    }

    /// <summary>The same batch with another signature, or without one if <paramref name="signature"/> is empty.</summary>
    public Batch WithSignature(ReadOnlyMemory<byte> signature) => new(_bytes, _headerLength, Header, signature);

    /// <summary>
    /// Returns an unsigned copy whose updates are renumbered: their sequences begin at <paramref name="firstSequence"/>.
    /// </summary>
    public Batch MoveTo(ulong firstSequence)
    {
        var header = Header with { FirstSequence = firstSequence };

        // The new sequence takes up to 8 bytes more than the old one.
        var writer = new CborWriter(new byte[HeaderBytes.Length + sizeof(ulong)]);
        header.Write(ref writer);
        return Create(header, writer.Written, BodyBytes);
    }

    /// <summary>Converts the batch to the form in which the storage keeps it.</summary>
    /// <param name="source">The source that wrote the batch.</param>
    /// <param name="chainBefore">The first 8 bytes of the chain hash before the batch.</param>
    public StoredBatch ToStored(Source source, ulong chainBefore) => new(source, chainBefore, HeaderMemory, BodyMemory, Signature);

    /// <summary>
    /// Reads the updates of a body that is not encrypted. For an encrypted body, use <see cref="RoomEncryption.Open"/>.
    /// </summary>
    public BatchBody Updates() => new(Header, BodyBytes);
}
