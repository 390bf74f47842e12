using Scuttlegen.Wire;

namespace Scuttlegen.Tables;

/// <summary>One index of one table. It is immutable. It holds keys and not rows, so a change of other members leaves it alone.</summary>
internal abstract class TableIndex<TKey, TRow>
    where TRow : class
{
    public abstract string Name { get; }

    public abstract string Definition { get; }

    public abstract int Count { get; }

    public abstract TRow RowAt(int position, BlockTree<TKey, TRow> rows);

    public abstract int CountBefore(TRow row);

    public abstract int Compare(TRow one, TRow other);

    /// <summary>Whether a change, which this index contains, has given a row the unique values of another one.</summary>
    public abstract bool Clashes(TRow? before, TRow after);

    /// <summary>Whether <see cref="Clashes"/> depends on the other rows.</summary>
    public abstract bool MayClash(TRow? before, TRow after);

    public abstract TableIndex<TKey, TRow> With(TRow? before, TRow? after);

    public abstract TableIndex<TKey, TRow> Build(IEnumerable<TRow> rows);

    public abstract TableIndex<TKey, TRow> Read(ref CborReader reader);

    public abstract void Write(ref CborWriter writer);
}

/// <summary>The arguments of <see cref="RowSchema{TRow}.AddIndex"/>.</summary>
internal sealed record IndexSchema<TKey, TRow, TEntry>(
    string Name,
    string Definition,
    Func<TRow, TEntry> EntryOf,
    Func<TEntry, TKey> KeyOf,
    BlockFormat<TEntry, TEntry> Format,
    Func<TEntry, TEntry, bool>? Clash);

internal sealed class TableIndex<TKey, TRow, TEntry>(IndexSchema<TKey, TRow, TEntry> schema, BlockTree<TEntry, TEntry> entries)
    : TableIndex<TKey, TRow>
    where TRow : class
{
    public override string Name => schema.Name;

    public override string Definition => schema.Definition;

    public override int Count => entries.Count;

    public int CountWhile(Func<TEntry, bool> isBefore) => entries.CountWhile(isBefore);

    public override TRow RowAt(int position, BlockTree<TKey, TRow> rows)
    {
        var entry = entries[position];
        return rows.TryFind(schema.KeyOf(entry), out var row) && schema.Format.Compare(schema.EntryOf(row), entry) == 0
            ? row
            : throw new WireFormatException(WireFormatError.NotAllowed, 0, $"The stored index '{Name}' does not fit the rows of its table");
    }

    public override int CountBefore(TRow row) => entries.CountBelow(schema.EntryOf(row));

    public override int Compare(TRow one, TRow other) => schema.Format.Compare(schema.EntryOf(one), schema.EntryOf(other));

    public override bool MayClash(TRow? before, TRow after) => schema.Clash is not null && (before is null || Compare(before, after) != 0);

    public override bool Clashes(TRow? before, TRow after)
    {
        if (schema.Clash is not { } clash || !MayClash(before, after)) return false;
        var entry = schema.EntryOf(after);
        var position = entries.CountBelow(entry);
        return (position > 0 && clash(entry, entries[position - 1])) || (position + 1 < Count && clash(entry, entries[position + 1]));
    }

    public override TableIndex<TKey, TRow> With(TRow? before, TRow? after)
    {
        if (before is not null && after is not null && Compare(before, after) == 0) return this;
        var others = before is null ? entries : entries.Remove(schema.EntryOf(before));
        return Of(after is null ? others : others.Set(schema.EntryOf(after)));
    }

    public override TableIndex<TKey, TRow> Build(IEnumerable<TRow> rows)
    {
        var sorted = rows.Select(schema.EntryOf).ToArray();
        Array.Sort(sorted, schema.Format.Compare);
        return Of(new(schema.Format, sorted));
    }

    public override TableIndex<TKey, TRow> Read(ref CborReader reader) =>
        Of(BlockTree<TEntry, TEntry>.ReadBlocks(ref reader, schema.Format, isLazy: true));

    public override void Write(ref CborWriter writer) => entries.WriteBlocks(ref writer);

    private TableIndex<TKey, TRow, TEntry> Of(BlockTree<TEntry, TEntry> changed) => new(schema, changed);
}
