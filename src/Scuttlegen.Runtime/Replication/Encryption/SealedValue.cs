using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Bytes that the room key encrypts, if there is one: <c>[room key or null, content]</c>.</summary>
internal static class SealedValue
{
    public static byte[] Seal(this RoomEncryption encryption, string purpose, ReadOnlySpan<byte> content)
    {
        var (key, bytes) = encryption.Encrypt(purpose, content.ToArray());
        var writer = new CborWriter(new byte[bytes.Length + RoomKeyId.Size + (3 * FieldSize.StringHead)]);
        writer.WriteArrayHeader(2);
        if (key is { } id) writer.WriteRoomKeyId(id);
        else writer.WriteNull();
        writer.WriteBytes(bytes);
        return writer.Written.ToArray();
    }

    /// <returns>The content; <see langword="null"/> if this peer cannot decrypt it.</returns>
    /// <exception cref="WireFormatException">The value is malformed.</exception>
    public static ReadOnlyMemory<byte>? Unseal(this RoomEncryption encryption, string purpose, ReadOnlySpan<byte> value)
    {
        var reader = new CborReader(value);
        reader.ReadArrayHeader(2);
        RoomKeyId? key = reader.TryReadNull() ? null : reader.ReadRoomKeyId();
        return encryption.TryDecrypt(purpose, key, reader.ReadBytes().ToArray());
    }
}
