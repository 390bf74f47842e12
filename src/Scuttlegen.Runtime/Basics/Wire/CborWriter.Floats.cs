using System.Buffers.Binary;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>Writes a float in 3, 5 or 9 bytes: the shortest form that keeps every bit, even of a NaN.</summary>
    public void WriteDouble(double value)
    {
        if (FloatBits.TryNarrow(value, out var single))
        {
            WriteSingle(single);
            return;
        }

        var bytes = Take(9);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[1..], BitConverter.DoubleToUInt64Bits(value));
        bytes[0] = CborInitialByte.Double;
    }

    /// <summary>Writes a float in 3 or 5 bytes: the shorter form that keeps every bit, even of a NaN.</summary>
    public void WriteSingle(float value)
    {
        if (FloatBits.TryNarrow(value, out var half))
        {
            WriteHalf(half);
            return;
        }

        var bytes = Take(5);
        BinaryPrimitives.WriteUInt32BigEndian(bytes[1..], BitConverter.SingleToUInt32Bits(value));
        bytes[0] = CborInitialByte.Single;
    }

    /// <summary>Writes a half-precision float (3 bytes).</summary>
    public void WriteHalf(Half value)
    {
        var bytes = Take(3);
        BinaryPrimitives.WriteUInt16BigEndian(bytes[1..], BitConverter.HalfToUInt16Bits(value));
        bytes[0] = CborInitialByte.Half;
        if (IsCompared) NaNSign.SetInScalar(bytes);
    }
}
