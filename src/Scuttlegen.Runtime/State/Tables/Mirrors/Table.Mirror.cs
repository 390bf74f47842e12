using System.Collections.Immutable;
using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <content>Gathers the parts of a refresh. Until the last one, both forms of the table are <c>{"": [[part, …], table]}</c>.</content>
public sealed partial class Table<TKey, TRow>
{
    internal Table<TKey, TRow> Apply(RowsMirrored<TKey, TRow> part)
    {
        ImmutableArray<RowsMirrored<TKey, TRow>> parts = part.Part == 0 ? [part] : Gathered.Add(part);
        var table = WithGathered([]);

        // A migration or an edit has dropped the earlier parts. The host's next refresh sends them again.
        if (parts.Length != part.Part + 1) return table;
        if (!part.IsLast) return WithGathered(parts);

        if (IsEmpty) return [.. parts.SelectMany(static each => each.Rows)];
        foreach (var (_, _, rows, patches, removed) in parts)
        {
            foreach (var row in rows) table = table.Set(row);
            foreach (var (key, patch) in patches) table = table.Find(key) is { } row ? table.With(row, patch.ApplyTo(row)) : table;
            foreach (var gone in removed) table = table.Remove(gone.Key);
        }

        return table;
    }

    private static Table<TKey, TRow>? TryReadGathering(ref CborReader reader)
    {
        var ahead = reader;
        if (!ahead.IsMapNext || ahead.ReadMapHeader() != 1 || ahead.ReadString().Length > 0) return null;
        reader = ahead;
        reader.Enter();
        reader.ReadArrayHeader(2);
        var parts = RowsMirrored<TKey, TRow>.ReadAll(ref reader, ActionCodec.Read<RowsMirrored<TKey, TRow>>);
        var table = CborCodec.Read<Table<TKey, TRow>>(ref reader);
        reader.Leave();
        return !parts.IsEmpty && table.Gathered.IsEmpty
            ? table.WithGathered(parts)
            : throw new WireFormatException(WireFormatError.NotAllowed, reader.Position, "A table has a malformed refresh");
    }

    /// <summary>Writes what precedes the table itself.</summary>
    private void WriteGathered(ref CborWriter writer)
    {
        if (Gathered.IsEmpty) return;
        writer.WriteMapHeader(1);
        writer.WriteString("");
        writer.WriteArrayHeader(2);
        RowsMirrored<TKey, TRow>.WriteAll(ref writer, Gathered, ActionCodec.Write);
    }

    private bool HasGatheredSameAs(Table<TKey, TRow> other)
    {
        if (Gathered.Length != other.Gathered.Length) return false;
        if (Gathered.SequenceEqual(other.Gathered)) return true;
        using var buffer = new GrowingBuffer();
        var writer = new CborWriter(buffer) { IsState = true };
        WriteGathered(ref writer);
        var middle = writer.Length;
        other.WriteGathered(ref writer);
        return writer.Written[..middle].SequenceEqual(writer.Written[middle..]);
    }

    private Table<TKey, TRow> WithGathered(ImmutableArray<RowsMirrored<TKey, TRow>> parts) => new(_rows, Indexes) { Gathered = parts };
}
