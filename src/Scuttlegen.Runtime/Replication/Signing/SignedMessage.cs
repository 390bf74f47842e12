using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>
/// The bytes that an author signs: a CBOR array. Its first item names the purpose, so that a signature for one purpose cannot be used for
/// another. Store and source follow, so that the signature cannot be used in another room or feed.
/// </summary>
internal readonly ref struct SignedMessage
{
    /// <summary>The longest message, in bytes.</summary>
    public const int MaxBytes =
        FieldSize.Small + FieldSize.FormatName + FieldSize.StoreId + FieldSize.Source + FieldSize.UInt64 + FieldSize.Hash;

    private readonly ReadOnlySpan<byte> _bytes;

    private SignedMessage(ReadOnlySpan<byte> bytes) => _bytes = bytes;

    public ReadOnlySpan<byte> Bytes => _bytes;

    /// <summary>
    /// States that the author has written the whole feed up to and including a batch: <c>["scuttlegen batch 1", store id, source, last
    /// sequence, chain hash after the batch]</c>.
    /// </summary>
    public static SignedMessage OfBatch(StoreId store, Source source, ulong lastSequence, ChainHash after, Span<byte> buffer)
    {
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(5);
        writer.WriteString("scuttlegen batch 1");
        writer.WriteStoreId(store);
        writer.WriteSource(source);
        writer.WriteUInt64(lastSequence);
        Span<byte> hash = stackalloc byte[ChainHash.Size];
        after.CopyTo(hash);
        writer.WriteBytes(hash);
        return new SignedMessage(buffer[..writer.Length]);
    }

    /// <summary>
    /// States that the author has opened the store, and has drawn the random number <paramref name="session"/> to identify this opening:
    /// <c>["scuttlegen session 1", store id, source, session]</c>.
    /// </summary>
    public static SignedMessage OfSession(StoreId store, Source source, ulong session, Span<byte> buffer)
    {
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(4);
        writer.WriteString("scuttlegen session 1");
        writer.WriteStoreId(store);
        writer.WriteSource(source);
        writer.WriteHash64(session);
        return new SignedMessage(buffer[..writer.Length]);
    }
}
