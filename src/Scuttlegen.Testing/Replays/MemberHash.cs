using System.Buffers.Binary;

namespace Scuttlegen.Testing;

/// <summary>The hashes of a value, or their sums over all values that a member has in one state.</summary>
/// <param name="Own">Covers the value without its parts: a scalar, the type of an object, or the size of a collection.</param>
/// <param name="Whole">Covers its parts too.</param>
internal readonly record struct MemberHash(ulong Own, ulong Whole)
{
    public const int Size = 2 * sizeof(ulong);

    public MemberHash(ulong scalar)
        : this(scalar, scalar)
    {
    }

    /// <summary>A member beyond the end has no values in this state.</summary>
    public static MemberHash Read(byte[] hashes, int member)
    {
        if (member >= hashes.Length / Size) return default;
        var bytes = hashes.AsSpan(member * Size);
        return new(BinaryPrimitives.ReadUInt64LittleEndian(bytes), BinaryPrimitives.ReadUInt64LittleEndian(bytes[sizeof(ulong)..]));
    }

    public void Write(byte[] hashes, int member)
    {
        var bytes = hashes.AsSpan(member * Size);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, Own);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[sizeof(ulong)..], Whole);
    }
}
