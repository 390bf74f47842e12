using System.Buffers.Binary;

namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>Reads a float of half, single or double precision. Keeps every bit, even of a NaN.</summary>
    public double ReadDouble()
    {
        var start = _position;
        var initial = PeekByte();
        if (initial == CborInitialByte.Half) return FloatBits.Widen(FloatBits.Widen(TakeHalf()));
        if (initial != CborInitialByte.Double) return FloatBits.Widen(ReadSingle());
        var value = BitConverter.UInt64BitsToDouble(BinaryPrimitives.ReadUInt64BigEndian(TakeFloat(8)));
        if (FloatBits.TryNarrow(value, out _)) ThrowWideFloat(start);
        return value;
    }

    /// <summary>Reads a float of half or single precision. Keeps every bit, even of a NaN.</summary>
    public float ReadSingle()
    {
        var start = _position;
        if (PeekByte() != CborInitialByte.Single) return FloatBits.Widen(ReadHalf());
        var value = BitConverter.UInt32BitsToSingle(BinaryPrimitives.ReadUInt32BigEndian(TakeFloat(4)));
        if (FloatBits.TryNarrow(value, out _)) ThrowWideFloat(start);
        return value;
    }

    /// <summary>Reads a half-precision float.</summary>
    public Half ReadHalf()
    {
        var initial = PeekByte();
        if (initial is CborInitialByte.Single or CborInitialByte.Double) ThrowOutOfRange(_position, "a float of the expected precision");
        if (initial != CborInitialByte.Half) ThrowUnexpected(_position, "a float", initial);
        return TakeHalf();
    }

    private Half TakeHalf() => BitConverter.UInt16BitsToHalf(BinaryPrimitives.ReadUInt16BigEndian(TakeFloat(2)));

    /// <summary>Skips the first byte, which the caller has checked, and returns the <paramref name="size"/> bytes of the float.</summary>
    private ReadOnlySpan<byte> TakeFloat(int size)
    {
        var start = _position++;
        return Take((uint)size, start);
    }

    private static void ThrowWideFloat(int offset) =>
        throw new WireFormatException(WireFormatError.NotCanonical, offset, "A float is not written in its shortest form");
}
