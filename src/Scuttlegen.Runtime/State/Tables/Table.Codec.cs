using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <content>
/// The canonical form is the array of the rows. The compact form is <c>{layout: [blocks, [[definition, blocks], …]]}</c>.
/// </content>
public sealed partial class Table<TKey, TRow> : ICborCodec<Table<TKey, TRow>>
{
    static int ICborCodec<Table<TKey, TRow>>.GetMaxSize(Table<TKey, TRow> value) => CborWriter.Measure(value, CborCodec.Write);

    static void ICborCodec<Table<TKey, TRow>>.Write(ref CborWriter writer, Table<TKey, TRow> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        value.WriteGathered(ref writer);
        var schema = TRow.Schema;
        if (!writer.IsCompact || value.Count <= BlockTree<TKey, TRow>.Capacity || schema.Layout.Length == 0)
        {
            value._rows.WriteItems(ref writer, copiesBlocks: writer.TakesStateBytes && !schema.HasCompactForm);
            return;
        }

        writer.WriteMapHeader(1);
        writer.WriteString(schema.Layout);
        writer.WriteArrayHeader(2);
        value._rows.WriteBlocks(ref writer);
        writer.WriteArrayHeader(value.Indexes.Length);
        foreach (var index in value.Indexes)
        {
            writer.WriteArrayHeader(2);
            writer.WriteString(index.Definition);
            index.Write(ref writer);
        }
    }

    static Table<TKey, TRow> ICborCodec<Table<TKey, TRow>>.Read(ref CborReader reader)
    {
        reader.HasReadTables = true;
        if (TryReadGathering(ref reader) is { } gathering) return gathering;
        if (!reader.IsCompact || !reader.IsMapNext) return Of(BlockTree<TKey, TRow>.ReadItems(ref reader, Format));

        var start = reader.Position;
        if (reader.ReadMapHeader() != 1) throw new WireFormatException(WireFormatError.NotAllowed, start, "A table has exactly one layout");
        reader.Enter();
        var isOwnLayout = reader.ReadString() is { Length: > 0 } layout && layout == TRow.Schema.Layout;
        reader.ReadArrayHeader(2);
        var rows = BlockTree<TKey, TRow>.ReadBlocks(ref reader, Format, isLazy: isOwnLayout);
        var stored = ReadIndexes(ref reader, usable: isOwnLayout ? Empty.Indexes : []);
        reader.Leave();
        return stored.Values.All(index => index.Count == rows.Count)
            ? new(rows, Array.ConvertAll(Empty.Indexes, index => stored.GetValueOrDefault(index.Name) ?? index.Build(rows.Items)))
            : throw new WireFormatException(WireFormatError.NotAllowed, start, "An index has more or fewer entries than its table");
    }

    /// <summary>Reads the stored indexes that this build declares too, by their names here.</summary>
    private static Dictionary<string, TableIndex<TKey, TRow>> ReadIndexes(ref CborReader reader, TableIndex<TKey, TRow>[] usable)
    {
        var stored = new Dictionary<string, TableIndex<TKey, TRow>>();
        for (var left = reader.ReadArrayHeader(); left > 0; left--)
        {
            reader.ReadArrayHeader(2);
            var definition = reader.ReadString();
            if (Array.Find(usable, index => index.Definition == definition) is { } known) stored[known.Name] = known.Read(ref reader);
            else reader.SkipValue();
        }

        return stored;
    }
}
