namespace Scuttlegen.Wire;

/// <summary>Writes and reads whole hashes, and ids of room keys.</summary>
internal static class HashCodec
{
    public static void WriteHash(this ref CborWriter writer, ChainHash hash)
    {
        Span<byte> bytes = stackalloc byte[ChainHash.Size];
        hash.CopyTo(bytes);
        writer.WriteBytes(bytes);
    }

    /// <exception cref="WireFormatException">The next item is not a hash.</exception>
    public static ChainHash ReadHash(this ref CborReader reader)
    {
        var offset = reader.Position;
        var bytes = reader.ReadBytes();
        return bytes.Length == ChainHash.Size
            ? new ChainHash(bytes)
            : throw new WireFormatException(WireFormatError.OutOfRange, offset, $"A hash has {ChainHash.Size} bytes, not {bytes.Length}");
    }

    public static void WriteRoomKeyId(this ref CborWriter writer, RoomKeyId? key)
    {
        if (key is not { } id)
        {
            writer.WriteNull();
            return;
        }

        Span<byte> bytes = stackalloc byte[RoomKeyId.Size];
        id.CopyTo(bytes);
        writer.WriteBytes(bytes);
    }

    /// <exception cref="WireFormatException">The next item is neither the id of a room key nor null.</exception>
    public static RoomKeyId? ReadRoomKeyId(this ref CborReader reader)
    {
        var offset = reader.Position;
        if (reader.TryReadNull()) return null;
        var bytes = reader.ReadBytes();
        return bytes.Length == RoomKeyId.Size
            ? new RoomKeyId(bytes)
            : throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A room key's id has {RoomKeyId.Size} bytes, not {bytes.Length}");
    }
}
