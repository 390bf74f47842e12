using System.Runtime.CompilerServices;

namespace Scuttlegen.Wire;

public ref partial struct CborReader
{
    /// <summary>
    /// Reads an array of numbers that was written as a little-endian typed array (RFC 8746). Its tag must be that of
    /// <typeparamref name="T"/>.
    /// </summary>
    /// <typeparam name="T">A number of 8 to 64 bits, but not <see cref="byte"/>: use <see cref="ReadBytes"/> for bytes.</typeparam>
    /// <exception cref="NotSupportedException"><typeparamref name="T"/> is not such a number.</exception>
    public T[] ReadTypedArray<T>()
        where T : unmanaged
    {
        var start = _position;
        if (ReadHead(CborMajorType.Tag) != TypedArrayTag.Of<T>())
            ThrowOutOfRange(start, $"a typed array with the tag {TypedArrayTag.Of<T>()}");
        CheckDepth(start);
        var bytes = ReadBytes();
        if (bytes.Length % Unsafe.SizeOf<T>() != 0) ThrowOutOfRange(start, $"a typed array of {Unsafe.SizeOf<T>()}-byte numbers");
        if (bytes.IsEmpty) return [];
        var values = GC.AllocateUninitializedArray<T>(bytes.Length / Unsafe.SizeOf<T>());
        LittleEndian.Read<T>(bytes, values);
        return values;
    }
}
