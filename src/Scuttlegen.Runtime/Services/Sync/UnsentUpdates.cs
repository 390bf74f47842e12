using System.Collections.Immutable;
using Scuttlegen.Runtime;
using Scuttlegen.Wire;

namespace Scuttlegen.Sync;

/// <summary>The pending updates that a device hands in, as <c>[[source, time, sequence, wall clock, kind, payload], …]</c>.</summary>
internal static class UnsentUpdates
{
    private const int Fields = 6;

    /// <exception cref="InvalidOperationException">This build cannot read an update.</exception>
    public static byte[] Write<TState>(ReplayTable<TState> table, ImmutableArray<Update> updates)
    {
        var codec = new UpdateCodec<TState>(table);
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(updates.Length);
        foreach (var update in updates)
        {
            if (update.Action is null) throw new InvalidOperationException($"This build cannot read the update {update.Stamp:S}.");
            writer.WriteArrayHeader(Fields);
            writer.WriteSource(update.Source);
            writer.WriteUInt64(update.Stamp.Time);
            writer.WriteUInt64(update.Sequence);
            writer.WriteInt64(update.Timestamp.ToUnixTimeMilliseconds());
            writer.WriteString(update.Kind!);
            writer.WriteBytes(codec.Encode(update));
        }

        return writer.Written.ToArray();
    }

    /// <exception cref="WireFormatException">The bytes are malformed.</exception>
    /// <exception cref="InvalidDataException">This build cannot read all of an action.</exception>
    public static List<Update> Read<TState>(ReplayTable<TState> table, ReadOnlySpan<byte> bytes)
    {
        var codec = new UpdateCodec<TState>(table);
        var reader = new CborReader(bytes);
        var updates = new List<Update>();
        for (var left = reader.ReadArrayHeader(); left > 0; left--)
        {
            reader.ReadArrayHeader(Fields);
            var source = reader.ReadSource();
            var stamp = new Stamp(reader.ReadUInt64(), source);
            var (sequence, wallClock, kind) = (reader.ReadUInt64(), BatchHeader.ReadWallClock(ref reader), reader.ReadString());
            updates.Add(codec.Decode(stamp, sequence, wallClock, kind, reader.ReadBytes()));
            if (updates[^1].Action is null || codec.HasSkippedMembers)
                throw new InvalidDataException("This build cannot read all of an action. Deploy the later build.");
        }

        return updates;
    }
}
