using System.Buffers.Binary;

namespace Scuttlegen.Wire;

/// <summary>The batch-header extension <c>key</c>. It says that the body of the batch is encrypted, and with which key and nonce.</summary>
/// <remarks>
/// The extension's value is the id of the room key, followed by the nonce. The number of this extension is 3. Because it is odd, a peer
/// that does not know the extension must not accept the batch until it is upgraded.
/// </remarks>
/// <param name="Id">The id of the room key that encrypts the body.</param>
/// <param name="Nonce">The nonce, drawn at random for this body.</param>
internal sealed record BodyKey(RoomKeyId Id, BodyNonce Nonce)
{
    /// <summary>The number of the extension in the header.</summary>
    public const ulong ExtensionNumber = 3;

    /// <summary>The size of the whole extension, in bytes: its number, the head of its byte string, and its value.</summary>
    public const int ExtensionBytes = FieldSize.Small + FieldSize.ShortStringHead + Size;

    /// <summary>
    /// How many bytes encryption adds to a batch: the extension, the authentication tag, and 3 bytes because the kinds and the wall-clock
    /// time move from the header to an array in the body. These are 1 byte for the head of that array, and 1 byte each for the placeholders
    /// in the header: an empty list of kinds, and the time 0.
    /// </summary>
    public const int Overhead = ExtensionBytes + IRoomCipher.TagSize + 3;

    private const int Size = RoomKeyId.Size + IRoomCipher.NonceSize;

    /// <summary>Reads the extension's value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="offset">The offset of the value in the header, for error messages.</param>
    /// <exception cref="WireFormatException">The value has the wrong length.</exception>
    public static BodyKey Read(ReadOnlySpan<byte> value, int offset)
    {
        if (value.Length != Size)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"Batch header: the extension 'key' must have {Size} bytes, not {value.Length}");
        }

        return new BodyKey(new RoomKeyId(value[..RoomKeyId.Size]), new BodyNonce(value[RoomKeyId.Size..]));
    }

    /// <summary>Writes the extension's number and value.</summary>
    public void Write(ref CborWriter writer)
    {
        Span<byte> value = stackalloc byte[Size];
        Id.CopyTo(value);
        Nonce.CopyTo(value[RoomKeyId.Size..]);
        writer.WriteUInt64(ExtensionNumber);
        writer.WriteBytes(value);
    }
}

/// <summary>The 24 bytes of the nonce that a body is encrypted with.</summary>
internal readonly record struct BodyNonce
{
    private readonly ulong _a, _b, _c;

    public BodyNonce(ReadOnlySpan<byte> bytes)
    {
        _a = BinaryPrimitives.ReadUInt64BigEndian(bytes);
        _b = BinaryPrimitives.ReadUInt64BigEndian(bytes[8..]);
        _c = BinaryPrimitives.ReadUInt64BigEndian(bytes[16..]);
    }

    public void CopyTo(Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt64BigEndian(destination, _a);
        BinaryPrimitives.WriteUInt64BigEndian(destination[8..], _b);
        BinaryPrimitives.WriteUInt64BigEndian(destination[16..], _c);
    }
}
