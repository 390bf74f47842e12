using System.Numerics;

namespace Scuttlegen.Wire;

/// <summary>
/// A set of parts of the digest. The digest lists how much a peer holds of each source. It is divided into 64 groups of 64 parts, and each
/// source belongs to one part (<see cref="IndexOf"/>). Two peers that know thousands of sources first compare hashes of these parts. Then
/// they list only the sources in the parts that differ.
/// </summary>
internal sealed class DigestParts
{
    public const int GroupCount = 64;
    public const int PartsPerGroup = 64;

    // Bit p of _masks[g] says whether part p of group g is in the set.
    private readonly ulong[] _masks = new ulong[GroupCount];

    /// <summary>The largest encoded size of the set, in bytes.</summary>
    public int MaxSize => FieldSize.UInt8 + (_masks.Count(static mask => mask != 0) * (FieldSize.UInt8 + FieldSize.UInt64));

    /// <summary>The parts of a group that are in the set: bit p stands for part p.</summary>
    public ulong this[int group]
    {
        get => _masks[group];
        set => _masks[group] = value;
    }

    /// <summary>
    /// The number of the part to which a source belongs: 64 × group + part. It depends on both the peer id and the incarnation, which are
    /// random. So all parts have about the same number of sources, even if most sources belong to one peer.
    /// </summary>
    public static int IndexOf(Source source) => (int)(source.Peer.LastWord ^ source.Incarnation) & ((GroupCount * PartsPerGroup) - 1);

    public bool Contains(Source source)
    {
        var (group, part) = Math.DivRem(IndexOf(source), PartsPerGroup);
        return (_masks[group] >> part & 1) != 0;
    }

    public static DigestParts Read(ref CborReader reader)
    {
        var parts = new DigestParts();
        var offset = reader.Position;
        var items = reader.ReadArrayHeader();
        if (items % 2 != 0) throw new WireFormatException(WireFormatError.OutOfRange, offset, $"A list of pairs cannot have {items} items");
        var next = 0;
        for (; items > 0; items -= 2)
        {
            var group = ReadGroup(ref reader, next);
            parts[group] = reader.ReadUInt64();
            next = group + 1;
        }

        return parts;
    }

    /// <summary>Reads the number of a group in a list. The groups of a list must be in ascending order.</summary>
    /// <param name="reader">The reader.</param>
    /// <param name="min">The lowest number that is allowed. In a list, this is the previous number plus 1.</param>
    public static int ReadGroup(ref CborReader reader, int min)
    {
        var offset = reader.Position;
        var group = reader.ReadUInt32();
        return group >= min && group < GroupCount
            ? (int)group
            : throw new WireFormatException(
                WireFormatError.OutOfRange, offset, $"The number of this group must be from {min} to {GroupCount - 1}, not {group}");
    }

    /// <summary>Writes the number and the bit mask of each group that is not empty: <c>[group, mask, group, mask, …]</c>.</summary>
    public void Write(ref CborWriter writer)
    {
        writer.WriteArrayHeader(2 * _masks.Count(static mask => mask != 0));
        for (var group = 0; group < GroupCount; group++)
        {
            if (_masks[group] == 0) continue;
            writer.WriteUInt32((uint)group);
            writer.WriteUInt64(_masks[group]);
        }
    }

    /// <summary>For logs: how many parts are in the set.</summary>
    public override string ToString() => $"{_masks.Sum(BitOperations.PopCount)} parts";
}
