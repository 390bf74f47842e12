using System.Numerics;
using System.Text;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>
    /// Writes an integer of any size. An integer from −2⁶⁴ to 2⁶⁴ − 1 becomes a plain integer. Any other becomes a bignum (RFC 8949
    /// §3.4.3): the tag 2 or 3, then a byte string without leading zeros.
    /// </summary>
    public void WriteBigInteger(BigInteger value)
    {
        var isNegative = value.Sign < 0;

        // CBOR writes a negative n as -1 - n. GetBitLength returns the number of bits of that value.
        var bits = value.GetBitLength();
        if (bits <= 64)
        {
            var number = (Int128)value;
            WriteHead(isNegative ? CborMajorType.NegativeInteger : CborMajorType.UnsignedInteger, (ulong)(isNegative ? ~number : number));
            return;
        }

        var length = (int)((bits + 7) / 8);
        WriteHead(CborMajorType.Tag, (uint)(isNegative ? CborTag.NegativeBignum : CborTag.UnsignedBignum));
        WriteHead(CborMajorType.ByteString, (uint)length);

        // TryWriteBytes writes a negative number as two's complement, which may begin with a byte that holds only the sign. The code below
        // removes that byte, and inverts the others to get -1 - n.
        var target = Rest(isNegative ? length + 1 : length);
        if (!value.TryWriteBytes(target, out var written, isUnsigned: !isNegative, isBigEndian: true)) ThrowTooSmall();
        if (isNegative)
        {
            if (written > length) target[1..written].CopyTo(target);
            foreach (ref var part in target[..length]) part = (byte)~part;
        }

        _position += length;
    }

    /// <summary>
    /// Writes a complex number as an array of its real and imaginary part (7 to 19 bytes). Keeps every bit, even of NaNs.
    /// </summary>
    public void WriteComplex(Complex value)
    {
        WriteArrayHeader(2);
        WriteDouble(value.Real);
        WriteDouble(value.Imaginary);
    }

    /// <summary>Writes a Unicode scalar value as an unsigned integer (1 to 5 bytes).</summary>
    public void WriteRune(Rune value) => WriteUInt32((uint)value.Value);
}
