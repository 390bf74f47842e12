using System.Numerics;

namespace Scuttlegen.Wire;

/// <summary>
/// To compare large digests, peers divide the sources into groups, and each group into parts (<see cref="DigestParts"/>). Each part has one
/// hash. This message answers a <see cref="CompareMessage"/>: it lists the groups in which the two digests differ.
/// </summary>
/// <remarks>
/// On the wire: <c>[request, next group or null, [group, parts, [hash, …], …]]</c>. The inner list has three items for each group: its
/// number, the bit mask <c>parts</c>, and a list of hashes. Bit p of <c>parts</c> says whether that list holds the hash of part p.
/// </remarks>
/// <param name="Request">Repeats the <see cref="CompareMessage.Request"/> that this message answers.</param>
/// <param name="Next">The first group that was not compared, because the frame was full; <see langword="null"/> if there is none.</param>
/// <param name="Groups">
/// The groups that differ, in ascending order. Each comes with the hashes of its <see cref="DigestParts.PartsPerGroup"/> parts. The hash of
/// a part without sources is 0, and is not sent.
/// </param>
internal sealed record DifferencesMessage(uint Request, int? Next, (int Group, ulong[] Parts)[] Groups)
{
    private const int Fields = 3;

    /// <summary>The largest encoded size of a group, in bytes.</summary>
    public static int SizeOf(ReadOnlySpan<ulong> parts) =>
        FieldSize.UInt8 + FieldSize.UInt64 + FieldSize.UInt8 + (BitOperations.PopCount(MaskOf(parts)) * FieldSize.UInt64);

    public static DifferencesMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var request = reader.ReadUInt32();
        int? next = reader.TryReadNull() ? null : DigestParts.ReadGroup(ref reader, min: 1);
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 3 != 0 || items > 3 * DigestParts.GroupCount)
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange,
                offset,
                $"There are 3 items for each of at most {DigestParts.GroupCount} groups, so there cannot be {items} items");
        }

        var groups = new (int Group, ulong[] Parts)[items / 3];
        for (var i = 0; i < groups.Length; i++)
        {
            var group = DigestParts.ReadGroup(ref reader, i == 0 ? 0 : groups[i - 1].Group + 1);
            groups[i] = (group, ReadParts(ref reader));
        }

        reader.SkipValues(unknownFields);
        return new DifferencesMessage(request, next, groups);
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[
            Frame.MaxHeadBytes + FieldSize.Small + FieldSize.UInt32 + (2 * FieldSize.UInt8)
            + Groups.Sum(static group => SizeOf(group.Parts))]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Differences);
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt32(Request);
        if (Next is { } next) writer.WriteUInt32((uint)next);
        else writer.WriteNull();
        writer.WriteArrayHeader(3 * Groups.Length);
        foreach (var (group, parts) in Groups)
        {
            writer.WriteUInt32((uint)group);
            writer.WriteUInt64(MaskOf(parts));
            writer.WriteArrayHeader(parts.Count(static hash => hash != 0));
            foreach (var hash in parts)
            {
                if (hash != 0) writer.WriteHash64(hash);
            }
        }

        return writer.Written.ToArray();
    }

    private static ulong[] ReadParts(ref CborReader reader)
    {
        var mask = reader.ReadUInt64();
        var offset = reader.Position;
        var count = reader.ReadArrayHeader();
        if (count != BitOperations.PopCount(mask))
        {
            throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"A group with {BitOperations.PopCount(mask)} parts cannot have {count} hashes");
        }

        var parts = new ulong[DigestParts.PartsPerGroup];
        for (; mask != 0; mask &= mask - 1) parts[BitOperations.TrailingZeroCount(mask)] = reader.ReadHash64();
        return parts;
    }

    private static ulong MaskOf(ReadOnlySpan<ulong> parts)
    {
        var mask = 0UL;
        for (var part = 0; part < parts.Length; part++)
        {
            if (parts[part] != 0) mask |= 1UL << part;
        }

        return mask;
    }
}
