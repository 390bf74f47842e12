using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Unicode;

namespace Scuttlegen.Wire;

/// <summary>Reads deterministic CBOR (RFC 8949 §4.2.1), in which each value has exactly one encoding.</summary>
/// <remarks>
/// <para>
/// Each method that reads a value throws a <see cref="WireFormatException"/> if the next item has another type or range, is not
/// deterministic CBOR, or is cut off. The exception names the offset.
/// </para>
/// <para>
/// The reader allocates only the strings and arrays that it returns. Before it allocates them, it checks that the input is long enough for
/// them.
/// </para>
/// </remarks>
public ref partial struct CborReader
{
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private readonly ReadOnlySpan<byte> _buffer;
    private int _position;
    private int _depth;

    // One byte for each unread item of the arrays that were entered with EnterItems, because each item needs at least one. CheckCount
    // subtracts these bytes from the remaining input, so that a nested array cannot claim them for its own items.
    private int _reservedBytes;

    /// <summary>Creates a reader over <paramref name="buffer"/>.</summary>
    public CborReader(ReadOnlySpan<byte> buffer)
    {
        _buffer = buffer;
        _position = 0;
        _depth = 0;
        _reservedBytes = 0;
        HasSkippedMembers = false;
    }

    /// <summary>
    /// Whether codecs also read the compact form that some types have in snapshots and saved states (<see cref="CborWriter.IsCompact"/>).
    /// The usual form is always read.
    /// </summary>
    public bool IsCompact { readonly get; init; }

    /// <summary>The offset of the next item, in bytes.</summary>
    public readonly int Position => _position;

    /// <summary>Whether all bytes were read.</summary>
    public readonly bool IsAtEnd => _position == _buffer.Length;

    /// <summary>
    /// Whether <see cref="SkipValues"/> has skipped anything: the input has members that a later version has appended to a type.
    /// </summary>
    internal bool HasSkippedMembers { get; private set; }

    /// <summary>Whether <see cref="SkipValues"/> got a negative count: this version has appended members to a type of the input.</summary>
    internal bool LacksMembers { get; private set; }

    /// <summary>Whether a table was read. The size of its compact form depends on the indexes that a build declares.</summary>
    internal bool HasReadTables { get; set; }

    /// <summary>Checks that all bytes were read.</summary>
    /// <exception cref="WireFormatException">There are unread bytes (<see cref="WireFormatError.TrailingBytes"/>).</exception>
    public readonly void EnsureEnd()
    {
        if (!IsAtEnd)
        {
            throw new WireFormatException(
                WireFormatError.TrailingBytes, _position, $"{_buffer.Length - _position} bytes follow the end of the value");
        }
    }

    /// <summary>Reads an unsigned integer of at most 64 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong ReadUInt64() => ReadHead(CborMajorType.UnsignedInteger);

    /// <summary>Reads an unsigned integer of at most 32 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public uint ReadUInt32()
    {
        var start = _position;
        var value = ReadHead(CborMajorType.UnsignedInteger);
        if (value > uint.MaxValue) ThrowOutOfRange(start, "a 32-bit unsigned integer");
        return (uint)value;
    }

    /// <summary>Reads a signed integer of at most 64 bits.</summary>
    public long ReadInt64()
    {
        var start = _position;
        var initial = PeekByte();

        // An integer from 0 to 23 is a single byte of the same value.
        if (initial < 24)
        {
            _position++;
            return initial;
        }

        var major = initial >> 5;
        if (major > CborMajorType.NegativeInteger) ThrowUnexpected(start, "an integer", initial);
        var value = ReadArgument();
        if (value > long.MaxValue) ThrowOutOfRange(start, "a 64-bit signed integer");

        // CBOR writes a negative n as -1 - n, which is the complement of n.
        return major == CborMajorType.UnsignedInteger ? (long)value : ~(long)value;
    }

    /// <summary>Reads a signed integer of at most 32 bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int ReadInt32()
    {
        var start = _position;
        var value = ReadInt64();
        if (value != (int)value) ThrowOutOfRange(start, "a 32-bit signed integer");
        return (int)value;
    }

    /// <summary>Reads <c>true</c> or <c>false</c>.</summary>
    public bool ReadBoolean()
    {
        var initial = PeekByte();
        if (initial is not (CborInitialByte.False or CborInitialByte.True)) ThrowUnexpected(_position, "a boolean", initial);
        _position++;
        return initial == CborInitialByte.True;
    }

    /// <summary>Reads <c>null</c> if it is next.</summary>
    /// <returns>Whether <c>null</c> was next; if not, nothing was read.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryReadNull()
    {
        if (PeekByte() != CborInitialByte.Null) return false;
        _position++;
        return true;
    }

    /// <summary>
    /// Reads the header of an array, and returns how many items the array has. The caller reads the items next. Each item needs at least
    /// one byte, so an array with more items than remaining bytes is refused.
    /// </summary>
    /// <exception cref="WireFormatException">
    /// The next item has another type, is not deterministic CBOR, is cut off, or is nested deeper than <see cref="WireLimits.MaxDepth"/>.
    /// </exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int ReadArrayHeader()
    {
        var start = _position;
        var count = ReadHead(CborMajorType.Array);
        CheckDepth(start);
        return CheckCount(count, bytesPerItem: 1, start);
    }

    /// <summary>
    /// Reads the header of a map, and returns how many pairs the map has. The caller reads each key and its value next. Each pair needs at
    /// least two bytes, so a map with more pairs than the remaining bytes can hold is refused.
    /// </summary>
    /// <exception cref="WireFormatException">
    /// The next item has another type, is not deterministic CBOR, is cut off, or is nested deeper than <see cref="WireLimits.MaxDepth"/>.
    /// </exception>
    public int ReadMapHeader()
    {
        var start = _position;
        var count = ReadHead(CborMajorType.Map);
        CheckDepth(start);
        return CheckCount(count, bytesPerItem: 2, start);
    }

    /// <summary>Reads a byte string without copying it.</summary>
    /// <returns>A span over the reader's own buffer.</returns>
    public ReadOnlySpan<byte> ReadBytes()
    {
        var start = _position;
        return Take(ReadHead(CborMajorType.ByteString), start);
    }

    /// <summary>Reads a text string.</summary>
    public string ReadString()
    {
        var start = _position;
        if (IsCompact && !IsAtEnd && _buffer[start] >> 5 == CborMajorType.ByteString) return ReadIllFormedString();
        return Decode(Take(ReadHead(CborMajorType.TextString), start), start);
    }

    /// <summary>Reads a text string without decoding or checking it.</summary>
    internal ReadOnlySpan<byte> ReadUtf8()
    {
        var start = _position;
        return Take(ReadHead(CborMajorType.TextString), start);
    }

    /// <summary>Reads a text with a lone surrogate (<see cref="CborWriter.IsState"/>).</summary>
    private string ReadIllFormedString()
    {
        var start = _position;
        var bytes = ReadBytes();
        var text = new char[bytes.Length / 2];
        for (var i = 0; i < text.Length; i++) text[i] = (char)BinaryPrimitives.ReadUInt16LittleEndian(bytes[(2 * i)..]);
        return bytes.Length % 2 == 0 && !Utf16.IsValid(text)
            ? new string(text)
            : throw new WireFormatException(WireFormatError.InvalidText, start, "Expected a text string, but found a byte string");
    }

    /// <summary>
    /// Enters an array or map, so that the reader counts how deep items are nested. It refuses input that is nested too deeply, because
    /// reading such input could exhaust the stack. Call this method after the header of an array or map whose items may be arrays, maps or
    /// tagged values, and call <see cref="Leave"/> after the last item. <see cref="SkipValue"/> counts the levels in the same way.
    /// </summary>
    /// <exception cref="WireFormatException">Items are nested deeper than <see cref="WireLimits.MaxDepth"/>.</exception>
    public void Enter()
    {
        if (++_depth > WireLimits.MaxDepth) ThrowTooDeep(_position);
    }

    /// <summary>
    /// Enters an array like <see cref="Enter"/>, and reserves one byte of the input for each item. So all nested arrays together cannot
    /// claim more items than the input has bytes. Call this method before you allocate memory for the items. Then call
    /// <see cref="BeginItem"/> before you read each item.
    /// </summary>
    /// <param name="count">The number of items that the array's header states.</param>
    /// <exception cref="WireFormatException">Items are nested deeper than <see cref="WireLimits.MaxDepth"/>.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void EnterItems(int count)
    {
        Enter();
        _reservedBytes += count;
    }

    /// <summary>
    /// Releases the byte that <see cref="EnterItems"/> reserved for the next item. Call this method before you read the item.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void BeginItem() => _reservedBytes--;

    /// <summary>Leaves the array or map that was entered last.</summary>
    public void Leave() => _depth--;

    // Refuses an array, map or tagged value that is nested too deeply. Its depth is the number of arrays and maps that were entered, plus 1
    // for the value itself, even if the caller does not enter it.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly void CheckDepth(int start)
    {
        if (_depth >= WireLimits.MaxDepth) ThrowTooDeep(start);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly byte PeekByte()
    {
        if ((uint)_position >= (uint)_buffer.Length) ThrowTruncated(_position);
        return _buffer[_position];
    }

    /// <summary>
    /// Reads the head of an item, which must have the given major type. Returns the argument in the head: a number, a length or a tag.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong ReadHead(int majorType)
    {
        // The first byte is 32 × the major type, plus the argument if that is less than 24. So subtract the expected type. If the item has
        // another type, the result is negative or at least 32.
        var initial = PeekByte();
        var argument = initial - (majorType << 5);
        if ((uint)argument < 24)
        {
            _position++;
            return (uint)argument;
        }

        if ((uint)argument >= 32) ThrowUnexpected(_position, CborMajorType.Describe(majorType << 5), initial);
        return ReadArgument();
    }

    /// <summary>
    /// Reads the head of an item whose major type the caller has checked, and returns its argument. Refuses an argument that is not in its
    /// shortest form.
    /// </summary>
    private ulong ReadArgument()
    {
        var start = _position;

        // The low five bits hold the argument if it is less than 24. The values 24 to 27 mean that it follows in 1, 2, 4 or 8 bytes.
        var info = PeekByte() & 0x1f;
        if (info < 24)
        {
            _position++;
            return (uint)info;
        }

        if (info > 27) ThrowReserved(start, info);
        var form = info - 24;
        var size = 1 << form;
        var rest = _buffer[(start + 1)..];
        ulong value;
        if (rest.Length >= sizeof(ulong))
        {
            // Read 8 bytes for every length, and shift out those that come after the argument.
            value = BinaryPrimitives.ReadUInt64BigEndian(rest) >> (64 - (8 * size));
        }
        else
        {
            if (rest.Length < size) ThrowTruncated(start);
            value = 0;
            foreach (var part in rest[..size]) value = (value << 8) | part;
        }

        if (value < ShortestMinimum(form)) ThrowNotShortest(start, value);
        _position = start + 1 + size;
        return value;
    }

    /// <summary>The smallest argument that needs 1, 2, 4 or 8 further bytes: 24, 2⁸, 2¹⁶ or 2³².</summary>
    /// <param name="form">0 for 1 byte, 1 for 2 bytes, 2 for 4 bytes, 3 for 8 bytes.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong ShortestMinimum(int form) => form == 0 ? 24 : 1UL << (8 << (form - 1));

    /// <summary>Checks that the remaining input is long enough for the items or pairs of an array or map. Returns their number.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private readonly int CheckCount(ulong count, int bytesPerItem, int start)
    {
        // The items must fit into the remaining bytes that are not reserved for outer arrays. If a caller calls BeginItem for more items
        // than it has passed to EnterItems, _reservedBytes becomes negative. That weakens this check, but does no other harm.
        if (count > (ulong)Math.Max(0, _buffer.Length - _position - _reservedBytes) / (uint)bytesPerItem) ThrowTruncated(start);
        return (int)count;
    }

    /// <summary>
    /// Returns the next <paramref name="length"/> bytes. They belong to the item that begins at the offset <paramref name="start"/>.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<byte> Take(ulong length, int start)
    {
        if (length > (ulong)(_buffer.Length - _position)) ThrowTruncated(start);
        var bytes = _buffer.Slice(_position, (int)length);
        _position += (int)length;
        return bytes;
    }

    private static string Decode(ReadOnlySpan<byte> utf8, int start)
    {
        // Most strings are ASCII. Their length is known in advance, because each byte is one character.
        return Ascii.IsValid(utf8)
            ? string.Create(utf8.Length, utf8, static (chars, ascii) => Ascii.ToUtf16(ascii, chars, out _))
            : DecodeStrictly(utf8, start);
    }

    private static string DecodeStrictly(ReadOnlySpan<byte> utf8, int start)
    {
        try
        {
            return StrictUtf8.GetString(utf8);
        }
        catch (DecoderFallbackException invalid)
        {
            throw new WireFormatException(
                WireFormatError.InvalidText, start, $"A text string is not valid UTF-8 at its byte {invalid.Index}");
        }
    }

    // Error messages are built in these separate methods to keep the reading methods fast. Building a message needs local variables, and a
    // method zeroes its local variables on every call, even if it throws nothing.
    [DoesNotReturn]
    private static void ThrowReserved(int offset, int info) => throw new WireFormatException(
        WireFormatError.NotAllowed, offset,
        info == 31 ? "Indefinite lengths are not allowed in deterministic CBOR" : $"The additional information {info} is reserved");

    [DoesNotReturn]
    private static void ThrowNotShortest(int offset, ulong value) =>
        throw new WireFormatException(
            WireFormatError.NotCanonical, offset, $"The number or length {value} is not written in its shortest form");

    [DoesNotReturn]
    private static void ThrowTruncated(int offset) =>
        throw new WireFormatException(WireFormatError.Truncated, offset, "The input ends inside an item");

    [DoesNotReturn]
    private static void ThrowTooDeep(int offset) =>
        throw new WireFormatException(WireFormatError.TooDeep, offset, $"Values are {WireLimits.TooDeep}");

    [DoesNotReturn]
    private static void ThrowUnexpected(int offset, string expected, byte initial) =>
        throw new WireFormatException(
            WireFormatError.UnexpectedType, offset, $"Expected {expected}, found {CborMajorType.Describe(initial)}");

    [DoesNotReturn]
    private static void ThrowOutOfRange(int offset, string expected) =>
        throw new WireFormatException(WireFormatError.OutOfRange, offset, $"The value is not {expected}");
}
