using System.Numerics;
using System.Text;

namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>Reads an integer of any size: a plain integer, or a bignum (RFC 8949 §3.4.3) if it needs more than 64 bits.</summary>
    public BigInteger ReadBigInteger()
    {
        var start = _position;
        var initial = PeekByte();
        switch (initial >> 5)
        {
            case CborMajorType.UnsignedInteger:
                return ReadArgument();
            case CborMajorType.NegativeInteger:
                // CBOR writes a negative n as -1 - n, which is the bitwise complement of n. Taking the complement again gives n.
                return ~(Int128)ReadArgument();
            case CborMajorType.Tag:
                break;
            default:
                ThrowUnexpected(start, "an integer", initial);
                break;
        }

        var tag = ReadArgument();
        CheckDepth(start);
        if (tag is not (CborTag.UnsignedBignum or CborTag.NegativeBignum))
            ThrowOutOfRange(start, "an integer: its tag is not that of a bignum");
        var bytes = ReadBytes();
        if (bytes.Length <= sizeof(ulong) || bytes[0] == 0)
            throw new WireFormatException(WireFormatError.NotCanonical, start, "A bignum is not written in its shortest form");
        var magnitude = new BigInteger(bytes, isUnsigned: true, isBigEndian: true);
        return tag == CborTag.UnsignedBignum ? magnitude : BigInteger.MinusOne - magnitude;
    }

    /// <summary>Reads a complex number: an array of its real and imaginary part. Keeps every bit, even of NaNs.</summary>
    public Complex ReadComplex()
    {
        ReadArrayHeader(2);
        var real = ReadDouble();
        return new Complex(real, ReadDouble());
    }

    /// <summary>Reads a Unicode scalar value: a code point that is not a surrogate.</summary>
    public Rune ReadRune()
    {
        var start = _position;
        var value = ReadUInt32();
        if (!Rune.IsValid(value)) ThrowOutOfRange(start, "a Unicode scalar value");
        return new Rune(value);
    }
}
