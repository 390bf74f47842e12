namespace Scuttlegen.Wire;

/// <summary>
/// The answer to a pull. It is the CBOR array <c>[request, more, [sections], [proofs], missing]</c>. The last field is absent if it is 0.
/// </summary>
/// <param name="Request">The number of the pull.</param>
/// <param name="More">Whether something was left out because of the budget, which is the size limit of the answer.</param>
/// <param name="Sections">
/// Each section holds consecutive batches of one source. The sections of feeds come first, then those of evidence: batches that forks have
/// cut off from their feeds.
/// </param>
internal sealed record ReplyMessage(uint Request, bool More, BatchSection[] Sections)
{
    private const int Fields = 4;

    /// <summary>The fork proofs. The receiver applies them before the sections.</summary>
    public byte[][] Proofs { get; init; } = [];

    /// <summary>How many updates were left out because of the budget; 0 if none.</summary>
    public ulong Missing { get; init; }

    public static ReplyMessage Read(ref CborReader reader)
    {
        var optionalFields = reader.ReadMessageHeader(Fields);
        var (request, hasMore, sections) = (reader.ReadUInt32(), reader.ReadBoolean(), BatchSection.ReadAll(ref reader));
        var proofs = ProofMessage.ReadList(ref reader);
        var missing = optionalFields > 0 ? reader.ReadUInt64() : 0;
        reader.SkipValues(Math.Max(0, optionalFields - 1));
        return new ReplyMessage(request, hasMore, sections) { Proofs = proofs, Missing = missing };
    }

    public static byte[] ToFrame(
        StoreId store,
        Source sender,
        uint request,
        bool more,
        List<FeedSection> sections,
        List<BatchSection>? branches = null,
        List<ForkProof>? proofs = null,
        ulong missing = 0)
    {
        branches ??= [];
        proofs ??= [];
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, store, sender, MessageType.Reply);
        writer.WriteArrayHeader(missing > 0 ? Fields + 1 : Fields);
        writer.WriteUInt32(request);
        writer.WriteBoolean(more);
        writer.WriteArrayHeader(sections.Count + branches.Count);
        foreach (var section in sections) section.Write(ref writer);
        foreach (var section in branches) section.Write(ref writer);
        ProofMessage.WriteList(ref writer, proofs);
        if (missing > 0) writer.WriteUInt64(missing);
        return writer.Written.ToArray();
    }
}

/// <summary>
/// A message with new batches, which the sender has written itself or relays. It is the CBOR array <c>[[sections]]</c>. The message can
/// also answer a <see cref="ProbeMessage"/>, which searches for the place of a fork. Then it holds the first batch after the fork, and all
/// later ones up to the next signed batch.
/// </summary>
internal static class LiveMessage
{
    private const int Fields = 1;

    public static BatchSection[] Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var sections = BatchSection.ReadAll(ref reader);
        reader.SkipValues(unknownFields);
        return sections;
    }

    public static byte[] ToFrame(StoreId store, Source sender, FeedSection section)
    {
        var writer = Begin(store, sender, section.Size);
        section.Write(ref writer);
        return writer.Written.ToArray();
    }

    public static byte[] ToFrame(StoreId store, Source sender, BatchSection section)
    {
        var writer = Begin(store, sender, section.Size);
        section.Write(ref writer);
        return writer.Written.ToArray();
    }

    private static CborWriter Begin(StoreId store, Source sender, int sectionBytes)
    {
        // The heads of the two arrays fit into 16 bytes.
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + 16 + sectionBytes]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Live);
        writer.WriteArrayHeader(Fields);
        writer.WriteArrayHeader(1);
        return writer;
    }
}
