using Scuttlegen.Gossip;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Rejected updates of one source, by their logical times: <c>[source, [[time, reason or null], …]]</c>, sealed.</summary>
internal sealed record ReasonList(Source Source, (ulong Time, EncodedReason? Reason)[] Items)
{
    /// <summary>So many of the largest reasons fit into the smallest frame.</summary>
    public const int MostInMessage = 16;

    private const string Purpose = "reasons";

    /// <returns>The list; an empty one if its room key is missing.</returns>
    public static ReasonList Read(ReadOnlySpan<byte> value, RoomEncryption encryption)
    {
        if (encryption.Unseal(Purpose, value) is not { } content) return new ReasonList(default, []);
        var reader = new CborReader(content.Span);
        reader.ReadArrayHeader(2);
        var source = reader.ReadSource();
        var items = new List<(ulong, EncodedReason?)>();
        for (var count = reader.ReadArrayHeader(); count > 0; count--)
        {
            reader.ReadArrayHeader(2);
            items.Add((reader.ReadUInt64(), EncodedReason.Read(ref reader)));
        }

        return new ReasonList(source, [.. items]);
    }

    /// <summary>Reads a request or an answer. Both are <c>[list, token or null]</c>.</summary>
    public static (ReasonList List, ulong? Token) ReadMessage(ref CborReader reader, RoomEncryption encryption)
    {
        var unknownFields = reader.ReadMessageHeader(2);
        var list = Read(reader.ReadBytes(), encryption);
        var token = reader.ReadToken();
        reader.SkipValues(unknownFields);
        return (list with { Items = [.. list.Items.Take(MostInMessage)] }, token);
    }

    public byte[] ToBytes(RoomEncryption encryption)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(2);
        writer.WriteSource(Source);
        writer.WriteArrayHeader(Items.Length);
        foreach (var (time, reason) in Items)
        {
            writer.WriteArrayHeader(2);
            writer.WriteUInt64(time);
            EncodedReason.Write(ref writer, reason);
        }

        return encryption.Seal(Purpose, writer.Written);
    }

    public byte[] ToFrame(ModuleContext context, uint type, ulong? token = null)
    {
        var list = ToBytes(context.Encryption);
        var writer = new CborWriter(new byte[ModuleContext.FrameOverhead + list.Length]);
        Frame.WriteHead(ref writer, context.Store, context.Self, type);
        writer.WriteArrayHeader(2);
        writer.WriteBytes(list);
        writer.WriteToken(token);
        return writer.Written.ToArray();
    }
}
