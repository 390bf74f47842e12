using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborWriter
{
    /// <summary>
    /// Writes numbers as a typed array (RFC 8746): a tag for the type of the numbers, then a byte string with the numbers, little-endian.
    /// Floats keep every bit, even of NaNs.
    /// </summary>
    /// <typeparam name="T">A number of 8 to 64 bits, but not <see cref="byte"/>: use <see cref="WriteBytes"/> for bytes.</typeparam>
    /// <exception cref="NotSupportedException"><typeparamref name="T"/> is not such a number.</exception>
    public void WriteTypedArray<T>(scoped ReadOnlySpan<T> values)
        where T : unmanaged
    {
        WriteHead(CborMajorType.Tag, TypedArrayTag.Of<T>());
        var length = values.Length * Unsafe.SizeOf<T>();
        WriteHead(CborMajorType.ByteString, (uint)length);
        var items = Take(length);
        LittleEndian.Write(values, items);
        if (IsCompared) NaNSign.SetInArray<T>(items);
    }
}
