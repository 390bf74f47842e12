using System.Runtime.InteropServices;

namespace Scuttlegen.Wire;

/// <summary>
/// <c>0.0 / 0.0</c> is a negative NaN on x64, and a positive one on Arm. State hashes take both as the negative one, which is
/// <see cref="double.NaN"/>. Stored and sent values keep their bits.
/// </summary>
internal static class NaNSign
{
    private static ReadOnlySpan<byte> PositiveScalar => [CborInitialByte.Half, 0x7E, 0];

    private static ReadOnlySpan<byte> PositiveSingle => [0, 0, 0xC0, 0x7F];

    private static ReadOnlySpan<byte> PositiveDouble => [0, 0, 0, 0, 0, 0, 0xF8, 0x7F];

    /// <summary>Whether encoded values may hold the positive NaN, so that they must be written again for a hash.</summary>
    public static bool MayBePositiveIn(ReadOnlySpan<byte> encoded) =>
        encoded.IndexOf(PositiveScalar) >= 0 || encoded.IndexOf(PositiveSingle) >= 0 || encoded.IndexOf(PositiveDouble) >= 0;

    public static void SetInScalar(Span<byte> encoded)
    {
        if (encoded.SequenceEqual(PositiveScalar)) encoded[1] |= 0x80;
    }

    /// <param name="items">The content of a typed array.</param>
    public static void SetInArray<T>(Span<byte> items)
    {
        if (typeof(T) == typeof(float)) Replace<uint>(items, PositiveSingle, [0, 0, 0xC0, 0xFF]);
        if (typeof(T) == typeof(double)) Replace<ulong>(items, PositiveDouble, [0, 0, 0, 0, 0, 0, 0xF8, 0xFF]);
    }

    private static void Replace<TBits>(Span<byte> items, ReadOnlySpan<byte> positive, ReadOnlySpan<byte> negative)
        where TBits : struct, IEquatable<TBits> =>
        MemoryMarshal.Cast<byte, TBits>(items).Replace(MemoryMarshal.Read<TBits>(positive), MemoryMarshal.Read<TBits>(negative));
}
