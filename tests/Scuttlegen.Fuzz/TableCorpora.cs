using Scuttlegen.Tables;
using Scuttlegen.Testing;
using Scuttlegen.Wire;

namespace Scuttlegen.Fuzz;

/// <summary>Tables in both forms, and patches.</summary>
internal static class TableCorpora
{
    public static IReadOnlyList<Corpus> All { get; } =
    [
        new("Table", [Compact(3), Compact(33), Compact(70)], ReadTable),
        new("Patch", [CodecLaws.Encode(Patch<Part>.Empty.With("Name", null).With("Size", 300))], static bytes =>
        {
            if (CodecLaws.Decode<Patch<Part>>(bytes).ApplyTo(new Part(1, "a", 2)).Id != 1)
                throw new InvalidOperationException("A patch changes a key.");
        }),
    ];

    /// <summary>Blocks are checked when they are used. So a table counts as read once all rows and indexes were.</summary>
    private static void ReadTable(byte[] bytes)
    {
        var reader = new CborReader(bytes) { IsCompact = true };
        var table = CborCodec.Read<Table<int, Part>>(ref reader);
        reader.EnsureEnd();
        Table<int, Part> rebuilt = [.. table];
        if (!table.Rows.SequenceEqual(rebuilt) || !table.ByName().ToList().SequenceEqual(rebuilt.ByName()))
            throw new InvalidOperationException("A table or an index is read in a wrong order.");
    }

    private static byte[] Compact(int count)
    {
        var writer = new CborWriter(new byte[4096]) { IsCompact = true };
        var rows = Enumerable.Range(0, count).Select(static id => new Part(3 * id, id % 7 == 0 ? null : $"n{id % 5}", id));
        CborCodec.Write<Table<int, Part>>(ref writer, [.. rows]);
        return writer.Written.ToArray();
    }
}

[Row, SortedBy(nameof(Name))]
internal sealed partial record Part(int Id, string? Name, int Size);
