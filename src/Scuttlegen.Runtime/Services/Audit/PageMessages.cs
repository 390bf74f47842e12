using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Asks a host for the last batches of one of its feeds, up to a sequence: <c>[source, sequence, token or null]</c>.</summary>
internal sealed record PageRequest(Source Source, ulong Last, ulong? Token)
{
    private const int Fields = 3;

    public static PageRequest Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var request = new PageRequest(reader.ReadSource(), reader.ReadUInt64(), reader.ReadToken());
        reader.SkipValues(unknownFields);
        return request;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        var writer = new CborWriter(new byte[Frame.MaxHeadBytes + FieldSize.Small + FieldSize.Source + (2 * FieldSize.UInt64)]);
        Frame.WriteHead(ref writer, store, sender, MessageType.PageRequest);
        writer.WriteArrayHeader(Fields);
        writer.WriteSource(Source);
        writer.WriteUInt64(Last);
        writer.WriteToken(Token);
        return writer.Written.ToArray();
    }
}

/// <summary>The answer: <c>[source, sequence, [[header, body], …]]</c>, the newest batch first. It is empty if they are erased.</summary>
internal sealed record PageMessage(Source Source, ulong Last, List<Batch> Batches)
{
    private const int Fields = 3;

    public static PageMessage Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(Fields);
        var page = new PageMessage(reader.ReadSource(), reader.ReadUInt64(), []);
        for (var count = reader.ReadArrayHeader(); count > 0; count--)
        {
            reader.ReadArrayHeader(2);
            var header = reader.ReadBytes();
            page.Batches.Add(Batch.Read(header, reader.ReadBytes()));
        }
        reader.SkipValues(unknownFields);
        return page;
    }

    public byte[] ToFrame(StoreId store, Source sender)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        Frame.WriteHead(ref writer, store, sender, MessageType.Page);
        writer.WriteArrayHeader(Fields);
        writer.WriteSource(Source);
        writer.WriteUInt64(Last);
        writer.WriteArrayHeader(Batches.Count);
        foreach (var batch in Batches)
        {
            writer.WriteArrayHeader(2);
            writer.WriteBytes(batch.HeaderBytes);
            writer.WriteBytes(batch.BodyBytes);
        }
        return buffer.MoveToArray(writer.Length);
    }
}
