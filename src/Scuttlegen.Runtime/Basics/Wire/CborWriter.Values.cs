using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>
    /// Writes a UTF-16 code unit as an unsigned integer (1 to 3 bytes), because a lone surrogate cannot be written as text.
    /// </summary>
    public void WriteChar(char value) => WriteUInt32(value);

    /// <summary>Writes a 128-bit integer as a byte string of 16 bytes, big-endian two's complement (17 bytes).</summary>
    public void WriteInt128(Int128 value) => WriteUInt128((UInt128)value);

    /// <summary>Writes a 128-bit integer as a byte string of 16 bytes, big-endian (17 bytes).</summary>
    public void WriteUInt128(UInt128 value)
    {
        WriteHead(CborMajorType.ByteString, 16);
        BinaryPrimitives.WriteUInt128BigEndian(Take(16), value);
    }

    /// <summary>
    /// Writes a decimal as a byte string (2 to 14 bytes). The first byte holds the sign in its high bit, and the scale in the others. The
    /// integer follows, big-endian and without leading zeros. <c>1.0</c> and <c>1.00</c> stay different, and so do <c>0</c> and <c>-0</c>.
    /// </summary>
    public void WriteDecimal(decimal value)
    {
        Span<int> parts = stackalloc int[4];
        decimal.GetBits(Normalizes ? WithoutTrailingZeros(value) : value, parts);
        Span<byte> integer = stackalloc byte[12];
        BinaryPrimitives.WriteInt32BigEndian(integer, parts[2]);
        BinaryPrimitives.WriteInt32BigEndian(integer[4..], parts[1]);
        BinaryPrimitives.WriteInt32BigEndian(integer[8..], parts[0]);
        var leadingZeros = integer.IndexOfAnyExcept((byte)0);
        var significant = leadingZeros < 0 ? [] : integer[leadingZeros..];

        WriteHead(CborMajorType.ByteString, (uint)significant.Length + 1);

        // parts[3] holds the sign in bit 31 and the scale in bits 16 to 23.
        WriteByte((byte)((uint)parts[3] >> 24 | (uint)parts[3] >> 16));
        WriteRaw(significant);
    }

    /// <summary>Writes a UUID as a byte string of 16 bytes in the order of RFC 9562 §4 (17 bytes).</summary>
    public void WriteGuid(Guid value)
    {
        var bytes = Take(17);
        value.TryWriteBytes(bytes[1..], bigEndian: true, out _);
        bytes[0] = (CborMajorType.ByteString << 5) | 16;
    }

    /// <summary>
    /// Writes a date and time as the unsigned integer <c>4 × ticks + kind</c> (1 to 9 bytes). Does not convert it to another time zone.
    /// </summary>
    /// <param name="value">The value.</param>
    /// <param name="expression">Leave it out: the compiler names the value for messages.</param>
    public void WriteDateTime(DateTime value, [CallerArgumentExpression(nameof(value))] string expression = "")
    {
        var kind = Normalizes ? DateTimeKind.Unspecified : value.Kind;
        if (kind == DateTimeKind.Local) Check?.LocalTime ??= expression;
        WriteUInt64(((ulong)value.Ticks << 2) | (uint)kind);
    }

    /// <summary>Writes a date and time as an array of its UTC ticks and its offset from UTC in minutes (3 to 13 bytes).</summary>
    public void WriteDateTimeOffset(DateTimeOffset value)
    {
        WriteArrayHeader(2);
        WriteUInt64((ulong)value.UtcTicks);
        WriteInt32(value.TotalOffsetMinutes);
    }

    /// <summary>Writes a date as the number of days since 0001-01-01 (1 to 5 bytes).</summary>
    public void WriteDateOnly(DateOnly value) => WriteUInt32((uint)value.DayNumber);

    /// <summary>Writes a time of day as the number of ticks since midnight (1 to 9 bytes).</summary>
    public void WriteTimeOnly(TimeOnly value) => WriteUInt64((ulong)value.Ticks);

    /// <summary>Writes a duration as its number of ticks (1 to 9 bytes).</summary>
    public void WriteTimeSpan(TimeSpan value) => WriteInt64(value.Ticks);

    /// <summary>Writes a peer id as a byte string (34 bytes).</summary>
    public void WritePeerId(PeerId value)
    {
        WriteHead(CborMajorType.ByteString, PeerId.Size);
        value.CopyTo(Take(PeerId.Size));
    }

    /// <summary>Writes a source as a byte string (42 bytes). The bytewise order of these strings is the order of sources.</summary>
    public void WriteSource(Source value)
    {
        WriteHead(CborMajorType.ByteString, Source.Size);
        value.CopyTo(Take(Source.Size));
    }

    /// <summary>Writes a stamp as an array of its logical time and its source (44 to 52 bytes).</summary>
    public void WriteStamp(Stamp value)
    {
        WriteArrayHeader(2);
        WriteUInt64(value.Time);
        WriteSource(value.Source);
    }

    private static decimal WithoutTrailingZeros(decimal value)
    {
        // A zero may have a sign.
        if (value == 0) return 0;
        var digits = 0;
        while (decimal.Round(value, digits) != value) digits++;
        return decimal.Round(value, digits);
    }
}
