using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The message that carries records of presence: <c>[[record, …]]</c>. Each record is a byte string.</summary>
internal static class PresenceMessage
{
    private const int MaxRecords = 1024;

    // A frame of this size holds far fewer than MaxRecords.
    private const int MaxFrameBytes = 16 * 1024;

    private const int HeadBytes = Frame.MaxHeadBytes + FieldSize.Small + FieldSize.StringHead;

    public static PresenceRecord[] Read(ref CborReader reader)
    {
        var unknownFields = reader.ReadMessageHeader(1);
        var count = reader.ReadArrayHeader();
        if (count > MaxRecords)
        {
            throw new WireFormatException(
                WireFormatError.TooLarge, reader.Position, $"A message has at most {MaxRecords} records of presence, not {count}");
        }

        var records = new PresenceRecord[count];
        for (var i = 0; i < count; i++) records[i] = PresenceRecord.Read(reader.ReadBytes());
        reader.SkipValues(unknownFields);
        return records;
    }

    /// <summary>Packs records into frames. A frame exceeds <paramref name="maxBytes"/> only if it holds a single record.</summary>
    public static IEnumerable<byte[]> ToFrames(StoreId store, Source sender, IEnumerable<PresenceRecord> records, int maxBytes)
    {
        var (packed, size) = (new List<byte[]>(), HeadBytes);
        foreach (var record in records)
        {
            var bytes = record.ToBytes();
            if (packed.Count > 0 && size + FieldSize.StringHead + bytes.Length > Math.Min(maxBytes, MaxFrameBytes))
            {
                yield return ToFrame(store, sender, packed, size);
                (packed, size) = ([], HeadBytes);
            }

            packed.Add(bytes);
            size += FieldSize.StringHead + bytes.Length;
        }

        if (packed.Count > 0) yield return ToFrame(store, sender, packed, size);
    }

    private static byte[] ToFrame(StoreId store, Source sender, List<byte[]> records, int size)
    {
        var writer = new CborWriter(new byte[size]);
        Frame.WriteHead(ref writer, store, sender, MessageType.Presence);
        writer.WriteArrayHeader(1);
        writer.WriteArrayHeader(records.Count);
        foreach (var record in records) writer.WriteBytes(record);
        return writer.Written.ToArray();
    }
}
