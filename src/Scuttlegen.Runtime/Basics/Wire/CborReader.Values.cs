using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>Reads a signed integer of at most 8 bits.</summary>
    public sbyte ReadSByte()
    {
        var start = _position;
        var value = ReadInt64();
        if (value != (sbyte)value) ThrowOutOfRange(start, "an 8-bit signed integer");
        return (sbyte)value;
    }

    /// <summary>Reads an unsigned integer of at most 8 bits.</summary>
    public byte ReadByte()
    {
        var start = _position;
        var value = ReadUInt64();
        if (value > byte.MaxValue) ThrowOutOfRange(start, "an 8-bit unsigned integer");
        return (byte)value;
    }

    /// <summary>Reads a signed integer of at most 16 bits.</summary>
    public short ReadInt16()
    {
        var start = _position;
        var value = ReadInt64();
        if (value != (short)value) ThrowOutOfRange(start, "a 16-bit signed integer");
        return (short)value;
    }

    /// <summary>Reads an unsigned integer of at most 16 bits.</summary>
    public ushort ReadUInt16()
    {
        var start = _position;
        var value = ReadUInt64();
        if (value > ushort.MaxValue) ThrowOutOfRange(start, "a 16-bit unsigned integer");
        return (ushort)value;
    }

    /// <summary>Reads a UTF-16 code unit.</summary>
    public char ReadChar() => (char)ReadUInt16();

    /// <summary>Reads a 128-bit signed integer: a byte string of 16 bytes.</summary>
    public Int128 ReadInt128() => (Int128)ReadUInt128();

    /// <summary>Reads a 128-bit unsigned integer: a byte string of 16 bytes.</summary>
    public UInt128 ReadUInt128() => BinaryPrimitives.ReadUInt128BigEndian(ReadFixedBytes(16, "a 128-bit integer of 16 bytes"));

    /// <summary>
    /// Reads a decimal: a byte string with the sign in its first bit, then the scale in 7 bits, then the integer. <c>1.0</c> and
    /// <c>1.00</c> stay different.
    /// </summary>
    public decimal ReadDecimal()
    {
        var start = _position;
        var bytes = ReadBytes();
        if (bytes.Length is < 1 or > 13) ThrowOutOfRange(start, "a decimal of 1 to 13 bytes");
        var scale = bytes[0] & 0x7f;
        if (scale > 28) ThrowOutOfRange(start, "a decimal with at most 28 decimal places");
        if (bytes.Length > 1 && bytes[1] == 0)
            throw new WireFormatException(WireFormatError.NotCanonical, start, "A decimal is written with leading zeros");

        Span<byte> integer = stackalloc byte[12];
        integer.Clear();
        bytes[1..].CopyTo(integer[(integer.Length - (bytes.Length - 1))..]);
        return new decimal(
            BinaryPrimitives.ReadInt32BigEndian(integer[8..]),
            BinaryPrimitives.ReadInt32BigEndian(integer[4..]),
            BinaryPrimitives.ReadInt32BigEndian(integer),
            isNegative: bytes[0] > 0x7f,
            (byte)scale);
    }

    /// <summary>Reads a UUID.</summary>
    public Guid ReadGuid()
    {
        // The usual case reads the head and the 16 bytes together. If the input is anything else, ReadFixedBytes reports the error.
        var rest = _buffer[_position..];
        if (rest.Length < 17 || rest[0] != ((CborMajorType.ByteString << 5) | 16))
            return new Guid(ReadFixedBytes(16, "a UUID of 16 bytes"), bigEndian: true);
        _position += 17;
        return new Guid(rest.Slice(1, 16), bigEndian: true);
    }

    /// <summary>Reads a date and time with its <see cref="DateTime.Kind"/>: the unsigned integer <c>4 × ticks + kind</c>.</summary>
    public DateTime ReadDateTime()
    {
        var start = _position;
        var value = ReadUInt64();
        var kind = (DateTimeKind)(value & 3);
        if (value >> 2 > (ulong)DateTime.MaxValue.Ticks || kind > DateTimeKind.Local) ThrowOutOfRange(start, "a date and time");
        return new DateTime((long)(value >> 2), kind);
    }

    /// <summary>Reads a date and time with its offset from UTC.</summary>
    public DateTimeOffset ReadDateTimeOffset()
    {
        var start = _position;
        ReadArrayHeader(2);
        var utcTicks = ReadUInt64();
        var minutes = ReadInt64();
        if (utcTicks > (ulong)DateTime.MaxValue.Ticks || minutes is < -14 * 60 or > 14 * 60)
            ThrowOutOfRange(start, "a date and time with offset");
        var ticks = (long)utcTicks + (minutes * TimeSpan.TicksPerMinute);
        if ((ulong)ticks > (ulong)DateTime.MaxValue.Ticks) ThrowOutOfRange(start, "a date and time with offset");
        return new DateTimeOffset(ticks, new TimeSpan(minutes * TimeSpan.TicksPerMinute));
    }

    /// <summary>Reads a date.</summary>
    public DateOnly ReadDateOnly()
    {
        var start = _position;
        var days = ReadUInt64();
        if (days > (ulong)DateOnly.MaxValue.DayNumber) ThrowOutOfRange(start, "a date");
        return DateOnly.FromDayNumber((int)days);
    }

    /// <summary>Reads a time of day.</summary>
    public TimeOnly ReadTimeOnly()
    {
        var start = _position;
        var ticks = ReadUInt64();
        if (ticks > (ulong)TimeOnly.MaxValue.Ticks) ThrowOutOfRange(start, "a time of day");
        return new TimeOnly((long)ticks);
    }

    /// <summary>Reads a duration.</summary>
    public TimeSpan ReadTimeSpan() => new(ReadInt64());

    /// <summary>Reads a peer id.</summary>
    public PeerId ReadPeerId() => new(ReadFixedBytes(PeerId.Size, "a peer id of 32 bytes"));

    /// <summary>Reads a source.</summary>
    public Source ReadSource() => new(ReadFixedBytes(Source.Size, "a source of 40 bytes"));

    /// <summary>Reads a stamp.</summary>
    public Stamp ReadStamp()
    {
        ReadArrayHeader(2);
        var time = ReadUInt64();
        return new Stamp(time, ReadSource());
    }

    /// <summary>Checks that the map key or set element that was just read comes after the previous one in bytewise order.</summary>
    /// <param name="start">The offset at which the key or element that was just read begins.</param>
    /// <param name="previous">
    /// The bytes of the previous key or element; empty if there is none. The method replaces them with the bytes that were just read.
    /// </param>
    /// <exception cref="WireFormatException">The key or element comes before the previous one, or is equal to it.</exception>
    public readonly void RequireAscending(int start, ref ReadOnlySpan<byte> previous)
    {
        var current = _buffer[start.._position];
        if (previous.SequenceCompareTo(current) >= 0)
            throw new WireFormatException(WireFormatError.NotAllowed, start, "Keys are not in strictly ascending bytewise order");
        previous = current;
    }

    /// <summary>Creates the exception for an array that ends before a member that has no default.</summary>
    /// <param name="member">The member's name.</param>
    public readonly WireFormatException MissingMember(string member) =>
        new(WireFormatError.OutOfRange, _position, $"The array ends before the member {member}, which has no default");

    /// <summary>
    /// Reads the index of a case of a union. A union is an abstract type or interface with a fixed list of derived types, its cases.
    /// </summary>
    /// <param name="count">How many cases the union has in this version of the application.</param>
    /// <param name="union">The union's name.</param>
    /// <exception cref="WireFormatException">The index is not less than <paramref name="count"/>, so the case is unknown.</exception>
    public int ReadCase(int count, string union)
    {
        var start = _position;
        var index = ReadUInt32();
        if (index >= (uint)count) ThrowUnknownCase(start, index, count, union);
        return (int)index;
    }

    /// <summary>
    /// Reads the header of an array that must have exactly <paramref name="expected"/> items. The caller reads the items next.
    /// </summary>
    /// <exception cref="WireFormatException">The array has another number of items.</exception>
    public void ReadArrayHeader(int expected)
    {
        var start = _position;
        var count = ReadHead(CborMajorType.Array);
        if (count != (uint)expected) ThrowWrongCount(start, expected);
        CheckDepth(start);
    }

    [DoesNotReturn]
    private static void ThrowWrongCount(int offset, int expected) => ThrowOutOfRange(offset, $"an array of {expected} items");

    [DoesNotReturn]
    private static void ThrowUnknownCase(int offset, uint index, int count, string union) => throw new WireFormatException(
        WireFormatError.OutOfRange,
        offset,
        $"The union {union} has only {count} cases in this version, so the case with index {index} is unknown");

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> ReadFixedBytes(int length, string expected)
    {
        var start = _position;
        var bytes = ReadBytes();
        if (bytes.Length != length) ThrowOutOfRange(start, expected);
        return bytes;
    }
}
