using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>The cut with which the archived log begins.</summary>
/// <param name="Chain">The cut.</param>
/// <param name="Covered">
/// Where the covered part of each feed ends. A peer needs this to know which of its batches it must not add to the archive again. The
/// snapshot says the same, but a peer may be unable to read the snapshot, or close before it has read it.
/// </param>
/// <param name="Bytes">
/// The encoded record: <paramref name="Chain"/>, then <paramref name="Covered"/> as <c>[[source, last sequence, first 8 bytes of the
/// chain hash], …]</c>.
/// </param>
internal sealed record ArchivedCut(CutChain Chain, Dictionary<Source, ArchiveEntryInfo> Covered, ReadOnlyMemory<byte> Bytes)
{
    private const int MaxFeedBytes = FieldSize.Small + FieldSize.Source + (2 * FieldSize.UInt64);

    /// <summary>Whether the archive has all of the snapshot.</summary>
    public bool HasSnapshot { get; init; }

    /// <summary>Whether the archive still holds batches that the cut covers, because no peer has finished deleting them.</summary>
    public bool HoldsCovered { get; init; }

    /// <summary>Encodes a cut. All peers that have the cut get the same bytes.</summary>
    public static ArchivedCut Create(CutChain chain, Dictionary<Source, ArchiveEntryInfo> covered)
    {
        var writer = new CborWriter(new byte[chain.MaxSize + FieldSize.UInt32 + (covered.Count * MaxFeedBytes)]);
        chain.Write(ref writer);
        writer.WriteArrayHeader(covered.Count);
        foreach (var end in covered.Values.OrderBy(static end => end.Source))
        {
            writer.WriteArrayHeader(3);
            writer.WriteSource(end.Source);
            writer.WriteUInt64(end.Sequence);
            writer.WriteUInt64(end.Hash);
        }

        return new ArchivedCut(chain, covered, writer.Written.ToArray());
    }

    /// <exception cref="WireFormatException">The bytes are not a record of a cut.</exception>
    public static ArchivedCut Read(ReadOnlyMemory<byte> bytes)
    {
        var reader = new CborReader(bytes.Span);
        var (chain, covered) = (CutChain.Read(ref reader), new Dictionary<Source, ArchiveEntryInfo>());
        for (var left = reader.ReadArrayHeader(); left > 0; left--)
        {
            reader.ReadArrayHeader(3);
            var source = reader.ReadSource();
            covered[source] = new ArchiveEntryInfo(source, FirstSequence: 1, reader.ReadUInt64(), reader.ReadUInt64(), Position: 0);
        }

        return new ArchivedCut(chain, covered, bytes);
    }
}
