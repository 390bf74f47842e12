namespace Scuttlegen.Wire;

/// <summary>The major types of CBOR (RFC 8949 §3.1). The three high bits of the first byte of an item hold its major type.</summary>
internal static class CborMajorType
{
    public const int UnsignedInteger = 0;
    public const int NegativeInteger = 1;
    public const int ByteString = 2;
    public const int TextString = 3;
    public const int Array = 4;
    public const int Map = 5;
    public const int Tag = 6;
    public const int Simple = 7;

    /// <summary>Names the type of an item for error messages.</summary>
    /// <param name="initialByte">The first byte of the item.</param>
    public static string Describe(int initialByte) => (initialByte >> 5) switch
    {
        UnsignedInteger => "an unsigned integer",
        NegativeInteger => "a negative integer",
        ByteString => "a byte string",
        TextString => "a text string",
        Array => "an array",
        Map => "a map",
        Tag => "a tag",
        _ => initialByte switch
        {
            CborInitialByte.False or CborInitialByte.True => "a boolean",
            CborInitialByte.Null => "null",
            CborInitialByte.Half or CborInitialByte.Single or CborInitialByte.Double => "a float",
            _ => $"the simple value 0x{initialByte:x2}",
        },
    };
}

/// <summary>The complete first bytes of simple values and floats (RFC 8949 §3.3).</summary>
internal static class CborInitialByte
{
    public const byte False = 0xf4;
    public const byte True = 0xf5;
    public const byte Null = 0xf6;
    public const byte Half = 0xf9;
    public const byte Single = 0xfa;
    public const byte Double = 0xfb;
}

/// <summary>The tags of integers that need more than 64 bits (RFC 8949 §3.4.3).</summary>
internal static class CborTag
{
    public const int UnsignedBignum = 2;
    public const int NegativeBignum = 3;
}
