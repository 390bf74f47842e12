using System.Buffers;
using System.Buffers.Binary;
using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Scuttlegen.Wire;

/// <summary>
/// Writes deterministic CBOR (RFC 8949 §4.2.1: shortest forms, definite lengths) into a span that the caller provides. Allocates nothing,
/// unless <see cref="SortEntries"/> finds entries that are out of order.
/// </summary>
/// <remarks>
/// The span must be large enough for everything that is written. If it is not, the writing method throws an
/// <see cref="ArgumentException"/>.
/// </remarks>
public ref partial struct CborWriter
{
    private readonly GrowingBuffer? _growing;
    private Span<byte> _buffer;
    private int _position;

    /// <summary>Creates a writer that fills <paramref name="buffer"/> from its start.</summary>
    public CborWriter(Span<byte> buffer)
    {
        _growing = null;
        _buffer = buffer;
        _position = 0;
    }

    /// <summary>Creates a writer whose buffer grows as needed. Use it for values whose size is not worth computing in advance.</summary>
    internal CborWriter(GrowingBuffer growing)
    {
        _growing = growing;
        _buffer = default;
        _position = 0;
    }

    /// <summary>Creates a writer that first fills the <see cref="GrowingBuffer.Pooled"/> array, which an earlier writer has left.</summary>
    internal CborWriter(GrowingBuffer growing, Span<byte> pooled)
        : this(growing) => _buffer = pooled;

    /// <summary>
    /// Whether codecs may write a value in a compact form, if its type has one (<c>ReplicatedText</c>). Only a reader with
    /// <see cref="CborReader.IsCompact"/> can read this form. Stores use it for snapshots and saved states. They do not use it for actions,
    /// nor for the bytes whose hashes peers compare.
    /// </summary>
    public bool IsCompact { readonly get; init; }

    /// <summary>Whether the bytes will take the place of the value, so that each hand-written codec has to read its value back.</summary>
    internal bool ChecksCodecs { readonly get; init; }

    /// <summary>Takes the notes of generated code on what the bytes may leave out.</summary>
    internal ReadBackCheck? Check { readonly get; init; }

    /// <summary>The bytes written so far.</summary>
    public readonly ReadOnlySpan<byte> Written => _buffer[..Length];

    /// <summary>How many bytes were written so far.</summary>
    public readonly int Length
    {
        get
        {
            _growing?.Hold(_position);
            return _position;
        }
    }

    /// <summary>
    /// Whether the value is a store's state, as it always is with <see cref="IsCompact"/>. A reducer may cut a text in the middle of a
    /// surrogate pair. Such a text has no UTF-8 form, so it is written as a byte string of UTF-16LE.
    /// </summary>
    internal bool IsState { readonly get; init; }

    /// <summary>Whether the bytes only serve to compare states: see <see cref="NaNSign"/>.</summary>
    internal bool IsCompared { readonly get; init; }

    /// <summary>Whether to omit a decimal's trailing zeros and a time's kind, which databases do not keep. Only for comparisons.</summary>
    internal bool Normalizes { readonly get; init; }

    /// <summary>The present size of the buffer, in bytes.</summary>
    internal readonly int Capacity => _buffer.Length;

    /// <summary>
    /// Why the written value would behave differently after it is read back, for example because the comparer of a collection is not
    /// written; <see langword="null"/> if nothing is lost.
    /// </summary>
    internal string? Loss { readonly get; private set; }

    /// <summary>Writes an unsigned integer in its shortest form (1 to 9 bytes).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteUInt64(ulong value) => WriteHead(CborMajorType.UnsignedInteger, value);

    /// <summary>Writes an unsigned integer in its shortest form (1 to 5 bytes).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteUInt32(uint value) => WriteHead(CborMajorType.UnsignedInteger, value);

    /// <summary>Writes a signed integer in its shortest form (1 to 9 bytes).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteInt64(long value)
    {
        // CBOR writes a negative n as -1 - n, which is the complement of n.
        if (value >= 0) WriteHead(CborMajorType.UnsignedInteger, (ulong)value);
        else WriteHead(CborMajorType.NegativeInteger, (ulong)~value);
    }

    /// <summary>Writes a signed integer in its shortest form (1 to 5 bytes).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteInt32(int value) => WriteInt64(value);

    /// <summary>Writes <c>true</c> or <c>false</c> (1 byte).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteBoolean(bool value) => WriteByte(value ? CborInitialByte.True : CborInitialByte.False);

    /// <summary>Writes <c>null</c> (1 byte).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteNull() => WriteByte(CborInitialByte.Null);

    /// <summary>Writes the header of an array. The caller writes its <paramref name="count"/> items next.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteArrayHeader(int count) => WriteHead(CborMajorType.Array, (uint)count);

    /// <summary>
    /// Writes the header of a map. The caller writes its <paramref name="count"/> pairs next, with the keys in bytewise order of their
    /// encodings.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteMapHeader(int count) => WriteHead(CborMajorType.Map, (uint)count);

    /// <summary>Writes a byte string.</summary>
    public void WriteBytes(scoped ReadOnlySpan<byte> value)
    {
        WriteHead(CborMajorType.ByteString, (uint)value.Length);
        WriteRaw(value);
    }

    /// <summary>Writes a text string as UTF-8.</summary>
    /// <exception cref="ArgumentNullException"><paramref name="value"/> is <see langword="null"/>.</exception>
    /// <exception cref="WireFormatException">The string holds a lone surrogate, and is not part of a store's state.</exception>
    public void WriteString(string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        WriteString(value.AsSpan());
    }

    /// <summary>Writes a text string as UTF-8.</summary>
    /// <exception cref="WireFormatException">The string holds a lone surrogate, and is not part of a store's state.</exception>
    public void WriteString(scoped ReadOnlySpan<char> value)
    {
        // Most strings are ASCII, with one byte for each character. So first write the string as ASCII. If that fails, go back and write it
        // as UTF-8. A buffer that grows may be drained, so let it grow before the start is noted.
        if (_growing is not null) _ = Rest(sizeof(uint) + 1 + value.Length);
        var start = _position;
        WriteHead(CborMajorType.TextString, (uint)value.Length);
        if (Ascii.FromUtf16(value, Rest(value.Length), out var written) == OperationStatus.Done)
        {
            _position += written;
            return;
        }

        _position = start;
        var length = Encoding.UTF8.GetByteCount(value);
        if (_growing is not null) _ = Rest(sizeof(uint) + 1 + length);
        start = _position;
        WriteHead(CborMajorType.TextString, (uint)length);
        var status = Utf8.FromUtf16(value, Rest(length), out var read, out written, replaceInvalidSequences: false);
        if (status == OperationStatus.InvalidData && (IsCompact || IsState))
        {
            _position = start;
            WriteHead(CborMajorType.ByteString, 2 * (uint)value.Length);
            foreach (var unit in value) BinaryPrimitives.WriteUInt16LittleEndian(Take(2), unit);
            return;
        }

        if (status != OperationStatus.Done) ThrowCannotEncode(status, read);
        _position += written;
    }

    /// <summary>Copies bytes into the output. They must be canonical CBOR already.</summary>
    public void WriteRaw(scoped ReadOnlySpan<byte> encoded)
    {
        encoded.CopyTo(Take(encoded.Length));
    }

    /// <summary>
    /// If the bytes are written for the inspector (a development tool), remembers a value together with the position of its bytes. The
    /// inspector then shows the value instead of the bytes. Generated code calls this for enums, whose bytes are mere numbers, and for
    /// types with codecs of their own.
    /// </summary>
    /// <returns>The value.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly T NoteForInspector<T>(T value)
    {
        if (_growing?.Objects is { } objects && value is not null) Note(objects, value);
        return value;
    }

    private readonly void Note(List<KeyValuePair<int, object>> objects, object value)
    {
        // If several objects begin at the same position, keep only the first one: it contains the others.
        if (objects.Count == 0 || objects[^1].Key < _position) objects.Add(new(_position, value));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void WriteByte(byte value)
    {
        if ((uint)_position < (uint)_buffer.Length) _buffer[_position++] = value;
        else Take(1)[0] = value;
    }

    /// <summary>Reserves the next <paramref name="count"/> bytes of the output. The caller must fill all of them.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Take(int count)
    {
        if (_buffer.Length - _position < count) Grow(count);

        // Create the span without a bounds check, because the length was just checked.
        var taken = MemoryMarshal.CreateSpan(ref Unsafe.Add(ref MemoryMarshal.GetReference(_buffer), _position), count);
        _position += count;
        return taken;
    }

    /// <summary>
    /// Returns the unused rest of the buffer, at least <paramref name="count"/> bytes. The caller must add the number of bytes that it
    /// fills to _position.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Rest(int count)
    {
        if (_buffer.Length - _position < count) Grow(count);
        return _buffer[_position..];
    }

    private void Grow(int count)
    {
        if (_growing is null) ThrowTooSmall();
        if (_growing.TryDrain(_buffer[.._position])) _position = 0;
        if (_buffer.Length - _position < count) _buffer = _growing.Grow(_position, count);
    }

    /// <summary>
    /// Writes the head of an item: its major type, and its argument in the shortest form. The argument is a number, a length or a tag.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void WriteHead(int majorType, ulong value)
    {
        if (value < 24) WriteByte((byte)((majorType << 5) | (int)value));
        else WriteLongHead(majorType, value);
    }

    private void WriteLongHead(int majorType, ulong value)
    {
        // The low five bits of the first byte say how long the argument is: 24 to 27 stand for 1, 2, 4 or 8 bytes.
        var type = majorType << 5;
        if (value <= byte.MaxValue)
        {
            var head = Take(2);
            head[1] = (byte)value;
            head[0] = (byte)(type | 24);
        }
        else if (value <= ushort.MaxValue)
        {
            var head = Take(3);
            BinaryPrimitives.WriteUInt16BigEndian(head[1..], (ushort)value);
            head[0] = (byte)(type | 25);
        }
        else if (value <= uint.MaxValue)
        {
            var head = Take(5);
            BinaryPrimitives.WriteUInt32BigEndian(head[1..], (uint)value);
            head[0] = (byte)(type | 26);
        }
        else
        {
            var head = Take(9);
            BinaryPrimitives.WriteUInt64BigEndian(head[1..], value);
            head[0] = (byte)(type | 27);
        }
    }

    private static void ThrowCannotEncode(OperationStatus status, int index)
    {
        if (status == OperationStatus.DestinationTooSmall) ThrowTooSmall();
        throw new WireFormatException(
            WireFormatError.InvalidText,
            index,
            $"The string holds a lone surrogate at index {index}, which has no UTF-8 form. Remove it, or use a byte array for the text");
    }

    [DoesNotReturn]
    private static void ThrowTooSmall() =>
        throw new ArgumentException(
            "The buffer is too small for the value. If a codec computed its size, the codec's GetMaxSize returned too little.");
}
