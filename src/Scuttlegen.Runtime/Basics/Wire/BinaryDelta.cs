using System.Buffers.Binary;
using System.Numerics;

namespace Scuttlegen.Wire;

/// <summary>
/// The difference between two byte strings, as a sequence of CBOR values: a byte string is inserted, and an offset with a length is copied
/// from the old bytes. Blocks of the old bytes are found by their hashes, as in J. Bentley and D. McIlroy, "Data Compression Using Long
/// Common Strings", 1999.
/// </summary>
internal static class BinaryDelta
{
    private const int Block = 32;

    // Between two changed values, as in a repriced table, less than a block stays the same. It is sought just after the last copy.
    private const int ShortestCopy = 12, LongestChange = 64, LargestShift = 4;
    private const ulong Multiplier = 0x9E3779B97F4A7C15;

    /// <returns>The delta; <see langword="null"/> if it would be longer than <paramref name="maxBytes"/>.</returns>
    public static byte[]? Create(ReadOnlySpan<byte> old, ReadOnlySpan<byte> target, int maxBytes)
    {
        var blocks = new int[BitOperations.RoundUpToPowerOf2((uint)(old.Length / Block * 2) + 1)];
        for (var offset = 0; offset + Block <= old.Length; offset += Block) blocks[SlotOf(old[offset..], blocks.Length)] = offset;

        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        var done = 0;
        var copiedUntil = 0;
        for (var next = 0; next + Block <= target.Length && writer.Length + next - done <= maxBytes; next++)
        {
            var from = blocks[SlotOf(target[next..], blocks.Length)];
            var length = old[from..].CommonPrefixLength(target[next..]);
            if (length < Block)
                (from, length) = next - done > LongestChange ? default : FindNear(old, copiedUntil + next - done, target[next..]);
            if (length == 0) continue;

            for (; from > 0 && next > done && old[from - 1] == target[next - 1]; length++) (from, next) = (from - 1, next - 1);
            if (next > done) writer.WriteBytes(target[done..next]);
            writer.WriteUInt32((uint)from);
            writer.WriteUInt32((uint)length);
            done = next + length;
            copiedUntil = from + length;
            next = done - 1;
        }
        if (writer.Length + FieldSize.UInt32 + target.Length - done > maxBytes) return null;

        writer.WriteBytes(target[done..]);
        return buffer.MoveToArray(writer.Length);
    }

    /// <exception cref="WireFormatException">The delta is malformed, or does not fill exactly <paramref name="target"/>.</exception>
    public static void Apply(ReadOnlySpan<byte> old, ReadOnlySpan<byte> delta, Span<byte> target)
    {
        var reader = new CborReader(delta);
        while (reader.Position < delta.Length)
        {
            var piece = delta[reader.Position] >> 5 == CborMajorType.ByteString
                ? reader.ReadBytes()
                : Slice(old, reader.ReadUInt32(), reader.ReadUInt32(), reader.Position);
            if (!piece.TryCopyTo(target)) throw DoesNotFit(reader.Position);
            target = target[piece.Length..];
        }
        if (!target.IsEmpty) throw DoesNotFit(reader.Position);
    }

    private static (int From, int Length) FindNear(ReadOnlySpan<byte> old, int expected, ReadOnlySpan<byte> rest)
    {
        for (var from = Math.Max(expected - LargestShift, 0); from <= Math.Min(expected + LargestShift, old.Length); from++)
        {
            if (old[from..].CommonPrefixLength(rest) is >= ShortestCopy and var length) return (from, length);
        }

        return default;
    }

    private static ReadOnlySpan<byte> Slice(ReadOnlySpan<byte> old, long from, long length, int position) =>
        from + length <= old.Length ? old.Slice((int)from, (int)length) : throw DoesNotFit(position);

    private static int SlotOf(ReadOnlySpan<byte> block, int slots)
    {
        var hash = 0UL;
        for (var i = 0; i < Block; i += sizeof(ulong))
            hash = unchecked((BitOperations.RotateLeft(hash, 29) ^ BinaryPrimitives.ReadUInt64LittleEndian(block[i..])) * Multiplier);
        return (int)(((hash >> 32) * (ulong)slots) >> 32);
    }

    private static WireFormatException DoesNotFit(int position) =>
        new(WireFormatError.OutOfRange, position, "The delta was made for other bytes");
}
