using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Consecutive batches of a feed, either in memory or in the storage only.</summary>
/// <param name="First">The index that the first batch has in the feed.</param>
/// <param name="FirstSequence">The sequence of the first update.</param>
/// <param name="Packed">The batches, if they are in memory.</param>
/// <param name="Stored">Reads the batches, if they are in the storage only.</param>
internal readonly record struct BatchSegment(int First, ulong FirstSequence, PackedBatches? Packed, StoredSegment? Stored)
{
    /// <inheritdoc cref="StoredBatches.Get"/>
    public PackedBatches Batches => Packed ?? Stored!.Get();

    /// <inheritdoc cref="StoredSegment.Read"/>
    public PackedBatches Read() => Packed ?? Stored!.Read();

    /// <summary>The segment as it is now. Another thread can read it while the feed grows.</summary>
    public BatchSegment Snapshot() => this with { Packed = Packed?.Snapshot() };

    /// <summary>Describes the segment. <paramref name="after"/> is the chain hash after it.</summary>
    public SegmentOutline Describe(ChainHash after)
    {
        if (Packed is not { } packed) return Stored!.Outline;
        var last = BatchHeader.Read(packed.BytesOf(packed.Count - 1).Header);
        return new SegmentOutline(packed.Count, packed.Bytes, FirstSequence, last.LastSequence, last.LastTime, packed.Before, after);
    }
}
