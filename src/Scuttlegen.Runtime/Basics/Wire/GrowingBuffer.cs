using System.Buffers;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Scuttlegen.Wire;

/// <summary>A buffer for a <see cref="CborWriter"/> that grows when it is full. Dispose of the buffer to release its memory.</summary>
/// <remarks>
/// A small buffer is rented from the shared array pool. A large one, such as that for a whole state, is native memory. The pool would keep
/// the array of each size that the buffer has had, which is up to four times its content. Native memory usually grows in place, its unused
/// part takes no room, and it is released at once.
/// </remarks>
internal sealed unsafe class GrowingBuffer : IDisposable
{
    /// <summary>The size of the largest buffer that is rented from the pool, in bytes.</summary>
    public const int MaxPooledBytes = 4 * 1024 * 1024;

    /// <summary>The size of the smallest buffer, in bytes.</summary>
    public const int FirstBytes = 1024;

    private const int FewestDrainedBytes = 32 * 1024;

    // At most one of the two is in use.
    private byte[] _pooled = [];
    private void* _native;

    // The first position that a codec has asked for, and may still use.
    private int? _heldPosition;

    /// <summary>
    /// The enums, and the values with codecs of their own, that were written to this buffer. The inspector, a development tool, cannot
    /// interpret their bytes, so it shows these objects instead. The key is the position of the value's first byte, and the keys ascend.
    /// <see langword="null"/> if the buffer is not for the inspector.
    /// </summary>
    public List<KeyValuePair<int, object>>? Objects { get; init; }

    /// <summary>
    /// If set, the writer gives its bytes to this hash from time to time, and begins again at position 0. The caller adds the rest.
    /// </summary>
    public IncrementalHash? Drain { get; init; }

    /// <summary>The rented array; empty if there is none.</summary>
    public Span<byte> Pooled => _pooled;

    /// <summary>Whether there is a <see cref="Drain"/>, and no codec needs the bytes that were written so far.</summary>
    public bool MayDrain => Drain is not null && _heldPosition is null;

    /// <summary>Notes that a codec knows a position. Nothing is drained until the entries that begin there are sorted.</summary>
    public void Hold(int position) => _heldPosition ??= position;

    /// <summary>Notes that the entries which begin at a position are sorted.</summary>
    public void Release(int position)
    {
        if (_heldPosition == position) _heldPosition = null;
    }

    /// <summary>Gives bytes to the <see cref="Drain"/>, if that is allowed and they are worth a call.</summary>
    public bool TryDrain(ReadOnlySpan<byte> written)
    {
        if (!MayDrain || written.Length < FewestDrainedBytes) return false;
        Drain!.AppendData(written);
        return true;
    }

    /// <summary>
    /// Replaces the buffer by a larger one that begins with the same bytes. Spans over the old buffer must not be used any more.
    /// </summary>
    /// <param name="written">How many bytes were written so far.</param>
    /// <param name="more">How many more bytes are needed at least.</param>
    /// <exception cref="WireFormatException">More bytes are needed than an array can have.</exception>
    public Span<byte> Grow(int written, int more)
    {
        var needed = (long)written + more;
        if (needed > Array.MaxLength)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, written, $"The value needs more than {Array.MaxLength} bytes, the largest size of an array");
        }

        var size = (int)Math.Clamp(2L * written, Math.Max(needed, FirstBytes), Array.MaxLength);
        if (_native is null && size <= MaxPooledBytes)
        {
            var rented = ArrayPool<byte>.Shared.Rent(size);
            MovePooledTo(rented, written);
            return _pooled = rented;
        }

        _native = NativeMemory.Realloc(_native, (nuint)size);
        var grown = new Span<byte>(_native, size);
        MovePooledTo(grown, written);
        return grown;
    }

    /// <summary>
    /// Moves the written bytes into a new array. A large buffer shrinks meanwhile, so that the bytes are never in memory twice. Spans over
    /// the buffer must not be used any more.
    /// </summary>
    /// <param name="written">How many bytes were written.</param>
    public byte[] MoveToArray(int written)
    {
        var array = GC.AllocateUninitializedArray<byte>(written);
        MoveTo(array);
        return array;
    }

    /// <summary>Does the same as <see cref="MoveToArray"/>, with a target that is as long as the written bytes.</summary>
    public void MoveTo(Span<byte> target)
    {
        var written = target.Length;
        MovePooledTo(target, written);
        for (var end = written; _native is not null && end > 0;)
        {
            var start = Math.Max(0, end - MaxPooledBytes);
            new Span<byte>(_native, end)[start..].CopyTo(target[start..]);
            _native = NativeMemory.Realloc(_native, (nuint)start);
            end = start;
        }
    }

    public void Dispose()
    {
        MovePooledTo([], written: 0);
        NativeMemory.Free(_native);
        _native = null;
    }

    private void MovePooledTo(Span<byte> target, int written)
    {
        if (_pooled.Length == 0) return;
        _pooled.AsSpan(0, written).CopyTo(target);
        ArrayPool<byte>.Shared.Return(_pooled);
        _pooled = [];
    }
}
