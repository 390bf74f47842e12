namespace Scuttlegen.Wire;

/// <summary>
/// Writes and reads the parts that all frames share. A frame is what a transport carries: the CBOR array <c>[protocol version, store id,
/// sender, message type, message]</c>.
/// </summary>
/// <remarks>
/// The message is a CBOR array, too. Newer versions of Scuttlegen may append fields to a message. Older versions read the fields that they
/// know, and skip the rest.
/// </remarks>
internal static class Frame
{
    /// <summary>The major version of the protocol. Peers refuse frames of any other major version.</summary>
    public const uint ProtocolMajor = 1;

    /// <summary>The largest size of a signature, in bytes. An Ed25519 signature has 64.</summary>
    public const int MaxSignatureBytes = 1024;

    /// <summary>The largest size of the part of a frame that precedes the message, in bytes.</summary>
    public const int MaxHeadBytes =
        FieldSize.Small + FieldSize.UInt32 + FieldSize.StoreId + FieldSize.Source + FieldSize.UInt32;

    /// <summary>Writes everything that precedes the message. The caller writes the message next.</summary>
    public static void WriteHead(ref CborWriter writer, StoreId store, Source sender, uint type)
    {
        writer.WriteArrayHeader(5);
        writer.WriteUInt32(ProtocolMajor);
        writer.WriteStoreId(store);
        writer.WriteSource(sender);
        writer.WriteUInt32(type);
    }

    public static void WriteStoreId(this ref CborWriter writer, StoreId store)
    {
        Span<byte> bytes = stackalloc byte[StoreId.Size];
        store.CopyTo(bytes);
        writer.WriteBytes(bytes);
    }

    public static StoreId ReadStoreId(this ref CborReader reader)
    {
        var offset = reader.Position;
        var bytes = reader.ReadBytes();
        return bytes.Length == StoreId.Size
            ? new StoreId(bytes)
            : throw new WireFormatException(WireFormatError.OutOfRange, offset, $"A store id has {StoreId.Size} bytes, not {bytes.Length}");
    }

    /// <summary>
    /// Writes a 64-bit hash as a byte string of 8 bytes. With the CBOR head, that takes 9 bytes. An integer would save nothing: for nearly
    /// every hash, it takes 9 bytes, too.
    /// </summary>
    public static void WriteHash64(this ref CborWriter writer, ulong hash)
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt64BigEndian(bytes, hash);
        writer.WriteBytes(bytes);
    }

    public static ulong ReadHash64(this ref CborReader reader)
    {
        var offset = reader.Position;
        var bytes = reader.ReadBytes();
        return bytes.Length == sizeof(ulong)
            ? System.Buffers.Binary.BinaryPrimitives.ReadUInt64BigEndian(bytes)
            : throw new WireFormatException(WireFormatError.OutOfRange, offset, $"A 64-bit hash or token has 8 bytes, not {bytes.Length}");
    }

    /// <summary>Writes a token that one peer gave to another (see <see cref="GreetingMessage"/>); <c>null</c> if there is none.</summary>
    public static void WriteToken(this ref CborWriter writer, ulong? token)
    {
        if (token is { } known) writer.WriteHash64(known);
        else writer.WriteNull();
    }

    public static ulong? ReadToken(this ref CborReader reader) => reader.TryReadNull() ? null : reader.ReadHash64();

    /// <summary>Reads a signature, which must have 1 to <see cref="MaxSignatureBytes"/> bytes.</summary>
    /// <exception cref="WireFormatException">The signature is empty or too long.</exception>
    public static ReadOnlySpan<byte> ReadSignature(this ref CborReader reader)
    {
        var offset = reader.Position;
        var signature = reader.ReadBytes();
        if (signature.Length > MaxSignatureBytes)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, offset, $"A signature has at most {MaxSignatureBytes} bytes, not {signature.Length}");
        }

        // A missing signature is written as null. An empty byte string would be a second encoding for the same, so it is refused.
        if (signature.IsEmpty) throw new WireFormatException(WireFormatError.NotAllowed, offset, "A signature must have at least 1 byte");
        return signature;
    }

    /// <summary>
    /// Reads the CBOR array header of a message, or of an array inside a message. The array must have at least <paramref name="known"/>
    /// fields. Returns how many more fields it has, so that the caller can read or skip them.
    /// </summary>
    public static int ReadMessageHeader(this ref CborReader reader, int known)
    {
        var offset = reader.Position;
        var fields = reader.ReadArrayHeader();
        return fields >= known
            ? fields - known
            : throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"The message has {fields} fields, but must have at least {known}");
    }
}
