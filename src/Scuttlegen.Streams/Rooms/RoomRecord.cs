using Scuttlegen.Wire;

namespace Scuttlegen.Rooms;

/// <summary>What a device remembers of a room, as the CBOR array <c>[genesis, version, pending or -1, rejected]</c>.</summary>
/// <param name="Genesis">The room's genesis.</param>
/// <param name="Version">The host's version with which the device has last caught up; empty if there is none.</param>
/// <param name="Pending">How many updates and files were pending at closing; <see cref="Unknown"/> until it is closed.</param>
/// <param name="Rejected">How many rejected updates were not dismissed then.</param>
internal sealed record RoomRecord(Genesis Genesis, byte[] Version, int Pending, int Rejected)
{
    public const int Unknown = -1;

    // Stands for no summary before a later field.
    private static readonly StoredSummary NoSummary = new("\0", "");

    /// <summary>Follows the array, as two texts.</summary>
    public StoredSummary? Summary { get; init; }

    /// <summary>How many verdicts the room had at closing. It follows the summary, unless it is 0.</summary>
    public long Decided { get; init; }

    /// <summary>Set while the room's log is only a copy in the index; it then follows <see cref="Decided"/>.</summary>
    public byte[]? CopyVersion { get; init; }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static RoomRecord Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(4);
        return new RoomRecord(Genesis.FromBytes(reader.ReadBytes()), reader.ReadBytes().ToArray(), reader.ReadInt32(), reader.ReadInt32())
        {
            Summary = !reader.IsAtEnd && new StoredSummary(reader.ReadString(), reader.ReadString()) is var read && read != NoSummary
                ? read
                : null,
            Decided = reader.IsAtEnd ? 0 : reader.ReadInt64(),
            CopyVersion = reader.IsAtEnd ? null : reader.ReadBytes().ToArray(),
        };
    }

    /// <summary>Whether a record has no pending work. This is much cheaper than <see cref="Read"/>.</summary>
    public static bool IsSettled(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var reader = new CborReader(bytes);
            reader.ReadArrayHeader(4);
            reader.ReadBytes();
            reader.ReadBytes();
            return reader.ReadInt32() == 0;
        }
        catch (WireFormatException)
        {
            // Reading the record then reports the damage.
            return false;
        }
    }

    /// <summary>Whether a record has a <see cref="CopyVersion"/>, or is damaged. This is much cheaper than reading it.</summary>
    public static bool MayHaveCopy(ReadOnlySpan<byte> bytes)
    {
        try
        {
            // The array, the two texts of the summary, and the number of verdicts.
            var reader = new CborReader(bytes);
            for (var items = 0; items < 4 && !reader.IsAtEnd; items++) reader.SkipValues(1);
            return !reader.IsAtEnd;
        }
        catch (WireFormatException)
        {
            return true;
        }
    }

    /// <summary>Reads only the nonce of the genesis, which is its third field.</summary>
    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    public static byte[] ReadNonce(ReadOnlySpan<byte> bytes)
    {
        var reader = new CborReader(bytes);
        reader.ReadArrayHeader(4);
        reader = new CborReader(reader.ReadBytes());
        reader.ReadArrayHeader();
        reader.ReadString();
        reader.ReadBytes();
        return reader.ReadBytes().ToArray();
    }

    public byte[] ToBytes()
    {
        var hasMore = Decided != 0 || CopyVersion is not null;
        var summary = Summary ?? (hasMore ? NoSummary : null);
        var summaryBytes = summary is null ? 0 : CborSize.OfText(summary.Version) + CborSize.OfText(summary.Json);
        var writer = new CborWriter(new byte[Genesis.Bytes.Length + Version.Length + (CopyVersion?.Length ?? 0) + summaryBytes + 64]);
        writer.WriteArrayHeader(4);
        writer.WriteBytes(Genesis.Bytes.Span);
        writer.WriteBytes(Version);
        writer.WriteInt32(Pending);
        writer.WriteInt32(Rejected);
        if (summary is not null)
        {
            writer.WriteString(summary.Version);
            writer.WriteString(summary.Json);
        }

        if (hasMore) writer.WriteInt64(Decided);
        if (CopyVersion is not null) writer.WriteBytes(CopyVersion);
        return writer.Written.ToArray();
    }
}
