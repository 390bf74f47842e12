using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen;

/// <summary>Describes a feed whose batches stay in the storage. A peer keeps only this description in memory, not the batches.</summary>
/// <param name="Source">The source of the feed.</param>
/// <param name="LastSequence">The last sequence.</param>
/// <param name="Head">The chain hash after the last batch. It depends on all earlier batches.</param>
/// <param name="Segments">Describes the batches, one segment after the other.</param>
/// <param name="Signatures">
/// The signatures that the feed keeps, each with the index of its batch: the newest one and some earlier ones.
/// </param>
/// <param name="Keys">The room keys that batches are encrypted with.</param>
internal sealed record FeedOutline(
    Source Source,
    ulong LastSequence,
    ChainHash Head,
    ImmutableArray<SegmentOutline> Segments,
    ImmutableArray<(int Batch, ReadOnlyMemory<byte> Signature)> Signatures,
    ImmutableArray<RoomKeyId> Keys)
{
    public bool EndsWith(ChainHash head, ReadOnlySpan<byte> signature) =>
        head == Head && Signatures is [.., var (_, last)] && last.Span.SequenceEqual(signature);

    public void Write(ref CborWriter writer)
    {
        writer.WriteSource(Source);
        writer.WriteUInt64(LastSequence);
        writer.WriteHash(Head);
        writer.WriteArrayHeader(Segments.Length);
        foreach (var segment in Segments)
        {
            writer.WriteUInt32((uint)segment.Count);
            writer.WriteUInt32((uint)segment.Bytes);
            writer.WriteUInt64(segment.FirstSequence);
            writer.WriteUInt64(segment.LastTime);
            writer.WriteHash(segment.Before);
        }

        writer.WriteArrayHeader(Signatures.Length);
        foreach (var (batch, signature) in Signatures)
        {
            writer.WriteUInt32((uint)batch);
            writer.WriteBytes(signature.Span);
        }

        writer.WriteArrayHeader(Keys.Length);
        foreach (var key in Keys) writer.WriteRoomKeyId(key);
    }

    /// <exception cref="WireFormatException">The next items are not an outline.</exception>
    public static FeedOutline Read(ref CborReader reader)
    {
        var (source, last, head) = (reader.ReadSource(), reader.ReadUInt64(), reader.ReadHash());
        var segments = new SegmentOutline[reader.ReadArrayHeader()];
        foreach (ref var segment in segments.AsSpan())
        {
            var (count, bytes) = ((int)reader.ReadUInt32(), (int)reader.ReadUInt32());
            segment = new SegmentOutline(count, bytes, reader.ReadUInt64(), last, reader.ReadUInt64(), reader.ReadHash(), head);
        }

        // The ends of segments are not written. Each segment ends where the next one begins. The last one ends with the feed, as set above.
        for (var i = 0; i + 1 < segments.Length; i++)
            segments[i] = segments[i] with { LastSequence = segments[i + 1].FirstSequence - 1, After = segments[i + 1].Before };

        var signatures = ImmutableArray.CreateBuilder<(int, ReadOnlyMemory<byte>)>(reader.ReadArrayHeader());
        while (signatures.Count < signatures.Capacity) signatures.Add(((int)reader.ReadUInt32(), reader.ReadBytes().ToArray()));
        var keys = ImmutableArray.CreateBuilder<RoomKeyId>(reader.ReadArrayHeader());
        while (keys.Count < keys.Capacity) keys.Add(reader.ReadRoomKeyId()!.Value);
        return new FeedOutline(source, last, head, [.. segments], signatures.MoveToImmutable(), keys.MoveToImmutable());
    }
}
