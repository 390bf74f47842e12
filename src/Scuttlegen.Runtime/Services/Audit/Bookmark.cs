using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>Where a walk back through the confirmations goes on: <c>[hash, position, [[source, sequence, time], …]]</c>.</summary>
/// <param name="Hash">The hash of the next confirmation.</param>
/// <param name="Position">How many updates are left.</param>
/// <param name="Unread">For each feed of the authority: the last sequence to read, and about its logical time.</param>
internal sealed record Bookmark(UInt128 Hash, ulong Position, Dictionary<Source, (ulong Sequence, ulong Time)> Unread)
{
    private const int Fields = 3;

    public static Bookmark Read(byte[] bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(Fields);
        var bookmark = new Bookmark(reader.ReadUInt128(), reader.ReadUInt64(), []);
        for (var count = reader.ReadArrayHeader(); count > 0; count--)
        {
            reader.ReadArrayHeader(Fields);
            bookmark.Unread[reader.ReadSource()] = (reader.ReadUInt64(), reader.ReadUInt64());
        }

        return bookmark;
    }

    public byte[] ToBytes()
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteUInt128(Hash);
        writer.WriteUInt64(Position);
        writer.WriteArrayHeader(Unread.Count);
        foreach (var (source, (sequence, time)) in Unread)
        {
            writer.WriteArrayHeader(Fields);
            writer.WriteSource(source);
            writer.WriteUInt64(sequence);
            writer.WriteUInt64(time);
        }

        return writer.Written.ToArray();
    }
}
