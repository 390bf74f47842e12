using System.Collections.Immutable;
using Scuttlegen.Storage;
using Scuttlegen.Wire;

namespace Scuttlegen.Hosting;

/// <summary>
/// Says that each accepted update of a log has had the decision that it needs, or is reported. It is the local value
/// <c>decisions/checked</c>: <c>[position, latest kind, [[key, found at, text], …]]</c>.
/// </summary>
/// <param name="Position">It holds for the updates before this position.</param>
/// <param name="LatestKind">It holds for the kinds that have needed a decision since this time or longer.</param>
/// <param name="Reports">The reports that no operator has ended.</param>
internal sealed record CheckedLog(long Position, long LatestKind, ImmutableList<CheckedLog.Report> Reports)
{
    private const string ValueKey = "decisions/checked";
    private const int Fields = 3;

    /// <exception cref="InvalidDataException">The value is damaged.</exception>
    public static async Task<CheckedLog?> ReadAsync(IKeyValueStorage storage, CancellationToken cancellationToken)
    {
        if (await storage.ReadValueAsync(ValueKey, cancellationToken).ConfigureAwait(false) is not { } bytes) return null;
        try
        {
            var reader = new CborReader(bytes);
            reader.ReadMessageHeader(Fields);
            var read = new CheckedLog(reader.ReadInt64(), reader.ReadInt64(), []);
            for (var count = reader.ReadArrayHeader(); count > 0; count--)
            {
                reader.ReadArrayHeader(Fields);
                var key = reader.ReadString();
                var foundAt = DateTimeOffset.FromUnixTimeMilliseconds(BatchHeader.ReadWallClock(ref reader));
                read = read with { Reports = read.Reports.Add(new Report(key, foundAt, reader.ReadString())) };
            }

            return read;
        }
        catch (WireFormatException damaged)
        {
            throw new InvalidDataException($"The room's local value '{ValueKey}' is damaged. Restore a backup.", damaged);
        }
    }

    public ValueTask WriteAsync(IKeyValueStorage storage)
    {
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer);
        writer.WriteArrayHeader(Fields);
        writer.WriteInt64(Position);
        writer.WriteInt64(LatestKind);
        writer.WriteArrayHeader(Reports.Count);
        foreach (var (key, foundAt, text) in Reports)
        {
            writer.WriteArrayHeader(Fields);
            writer.WriteString(key);
            writer.WriteInt64(foundAt.ToUnixTimeMilliseconds());
            writer.WriteString(text);
        }

        return storage.WriteValueAsync(ValueKey, writer.Written.ToArray());
    }

    internal sealed record Report(string Key, DateTimeOffset FoundAt, string Text);
}
