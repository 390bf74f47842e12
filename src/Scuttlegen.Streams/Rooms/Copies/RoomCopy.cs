using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>
/// A host's answer for one room in <see cref="RoomMessageType.Copies"/>. The package <c>Scuttlegen.Rooms</c> compiles it too.
/// </summary>
/// <param name="Room">The room's name.</param>
/// <param name="Genesis">The bytes of its genesis.</param>
/// <param name="Version">The version that the log has at least.</param>
/// <param name="Log">Its whole log; empty if the device has to open the room.</param>
internal sealed record RoomCopy(string Room, byte[] Genesis, byte[] Version, byte[] Log)
{
    /// <summary>The most bytes of one log, and the most names in one request.</summary>
    public const int MaxLogBytes = 32 * 1024, MaxNames = 24;

    private const int Fields = 4, MostOtherBytes = 1024;

    /// <summary>How many updates the log has decided. That is its first field.</summary>
    /// <exception cref="WireFormatException">The log is malformed.</exception>
    public long Decided
    {
        get
        {
            var reader = new CborReader(Log);
            reader.ReadArrayHeader();
            return reader.ReadInt64();
        }
    }

    public static RoomCopy None(string room) => new(room, [], [], []);

    /// <summary>Writes a CBOR array with the four fields of each room.</summary>
    public static byte[] Write(List<RoomCopy> copies)
    {
        var writer = new CborWriter(new byte[copies.Sum(static copy => copy.Log.Length + copy.Genesis.Length + MostOtherBytes)]);
        writer.WriteArrayHeader(Fields * copies.Count);
        foreach (var (room, genesis, version, log) in copies)
        {
            writer.WriteString(room);
            writer.WriteBytes(genesis);
            writer.WriteBytes(version);
            writer.WriteBytes(log);
        }

        return writer.Written.ToArray();
    }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static List<RoomCopy> Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        List<RoomCopy> copies = [];
        for (var left = reader.ReadArrayHeader(); left > 0; left -= Fields)
            copies.Add(new(reader.ReadString(), reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray(), reader.ReadBytes().ToArray()));
        return copies;
    }
}
