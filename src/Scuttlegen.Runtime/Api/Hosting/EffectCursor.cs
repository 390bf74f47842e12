using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>How far an effect has come in the confirmed order. It is stored as the CBOR array <c>[first, position, hash]</c>.</summary>
/// <param name="First">The position at which the effect was registered. It never handles earlier updates.</param>
/// <param name="Position">How many decided updates it has passed.</param>
/// <param name="Hash">The confirmation that holds the last of them. After a restore, a position may belong to another chain.</param>
internal readonly record struct EffectCursor(ulong First, ulong Position, UInt128 Hash)
{
    /// <summary>The position of the first update that the effect still needs.</summary>
    public ulong Next => Math.Max(First, Position);

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static EffectCursor Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(3);
        return new EffectCursor(reader.ReadUInt64(), reader.ReadUInt64(), reader.ReadUInt128());
    }

    public byte[] ToBytes()
    {
        var writer = new CborWriter(stackalloc byte[FieldSize.Small + (2 * FieldSize.UInt64) + FieldSize.Hash]);
        writer.WriteArrayHeader(3);
        writer.WriteUInt64(First);
        writer.WriteUInt64(Position);
        writer.WriteUInt128(Hash);
        return writer.Written.ToArray();
    }
}
