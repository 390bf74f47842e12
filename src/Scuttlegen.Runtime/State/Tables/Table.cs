using System.Collections;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Scuttlegen.Tables;

/// <summary>
/// Immutable rows in the order of their keys, with the indexes that the row declares. Finding or changing a row takes O(log n). Two tables
/// with the same rows are equal and have the same canonical bytes, whatever their history. Create one with <c>[]</c> or <c>[.. rows]</c>.
/// </summary>
/// <remarks>
/// A table from a snapshot or a saved state decodes its rows in blocks, when they are first read. Validation attributes and unique indexes
/// are checked by the store, on the result of each action; the methods here do not check them.
/// </remarks>
/// <typeparam name="TKey">The type of the row's first member.</typeparam>
/// <typeparam name="TRow">A record that is marked with <see cref="RowAttribute"/>.</typeparam>
[CollectionBuilder(typeof(TableCode), nameof(TableCode.Create))]
public sealed partial class Table<TKey, TRow> : IReadOnlyCollection<TRow>, IEquatable<Table<TKey, TRow>>, ITable<TRow>
    where TKey : notnull
    where TRow : class, IRow<TRow>
{
    private readonly BlockTree<TKey, TRow> _rows;

    private Table(BlockTree<TKey, TRow> rows, TableIndex<TKey, TRow>[] indexes)
    {
        _rows = rows;
        Indexes = indexes;
    }

    /// <summary>The table without rows.</summary>
    public static Table<TKey, TRow> Empty => field ??= new(new(Format, []), TRow.Schema.EmptyIndexes<TKey>());

    /// <summary>The number of rows.</summary>
    public int Count => _rows.Count;

    /// <summary>Whether there are no rows.</summary>
    public bool IsEmpty => Count == 0;

    /// <summary>The keys, in ascending order.</summary>
    public IEnumerable<TKey> Keys => _rows.Items.Select(Format.KeyOf);

    /// <summary>
    /// All rows in the order of their keys, as a list. For the order of <c>[SortedBy("Name")]</c>, call <c>ByName()</c> instead. For
    /// alphabetical order, use a <see cref="TableView{TRow}"/>.
    /// </summary>
    public RowRange<TRow> Rows => new(this, index: null, 0, Count);

    internal static BlockFormat<TKey, TRow> Format => field ??= TRow.Schema.FormatFor<TKey>();

    internal TableIndex<TKey, TRow>[] Indexes { get; }

    /// <summary>The parts of a mirror's unfinished refresh.</summary>
    internal ImmutableArray<RowsMirrored<TKey, TRow>> Gathered { get; private init; } = [];

    /// <summary>The row with a key.</summary>
    /// <exception cref="KeyNotFoundException">There is no such row.</exception>
    public TRow this[TKey key] => Find(key) ?? throw new KeyNotFoundException($"The table has no '{typeof(TRow).Name}' with this key.");

    /// <summary>The row with a key; <see langword="null"/> if there is none.</summary>
    public TRow? Find(TKey key) => _rows.TryFind(key, out var row) ? row : null;

    /// <summary>Whether there is a row with a key.</summary>
    public bool ContainsKey(TKey key) => Find(key) is not null;

    /// <summary>The rows whose keys lie between two keys, both included.</summary>
    public RowRange<TRow> Between(TKey from, TKey to) =>
        new(this, index: null, _rows.CountBelow(from), _rows.CountWhile(key => Format.Compare(key, to) <= 0));

    /// <summary>Returns the table with one more row.</summary>
    /// <exception cref="ArgumentException">There is a row with this key already.</exception>
    public Table<TKey, TRow> Add(TRow row) => ContainsKey(KeyOf(row))
        ? throw new ArgumentException(
            $"The table has a '{typeof(TRow).Name}' with this key already. Give a new row a unique key, such as context[\"id\"].NewGuid(). "
                + "Set would overwrite the old row.",
            nameof(row))
        : With(null, row);

    /// <summary>Returns the table with a row added, or in place of the row with its key.</summary>
    public Table<TKey, TRow> Set(TRow row) => With(Find(KeyOf(row)), row);

    /// <summary>Returns the table with one row changed.</summary>
    /// <param name="key">The row's key.</param>
    /// <param name="change">Gets the row, and returns the new one. To apply a patch, pass <c>patch.ApplyTo</c>.</param>
    /// <exception cref="KeyNotFoundException">There is no such row.</exception>
    /// <exception cref="ArgumentException">The new row has another key.</exception>
    public Table<TKey, TRow> Update(TKey key, Func<TRow, TRow> change)
    {
        ArgumentNullException.ThrowIfNull(change);
        var before = this[key];
        var after = change(before);
        return Format.Compare(KeyOf(after), key) == 0
            ? With(before, after)
            : throw new ArgumentException("Update cannot change a key. Remove the row, and add the new one.", nameof(change));
    }

    /// <summary>Returns the table without the row with a key; this table if there is none.</summary>
    public Table<TKey, TRow> Remove(TKey key) => With(Find(key), null);

    /// <summary>Returns the table without the rows with these keys.</summary>
    public Table<TKey, TRow> RemoveRange(IEnumerable<TKey> keys) => keys.Aggregate(this, static (table, key) => table.Remove(key));

    /// <summary>
    /// The rows that differ from another table's, in the order of their keys. If both tables stem from the same one, as they also do after
    /// a rewind, the time depends on the number of changes and hardly on the number of rows.
    /// </summary>
    public IEnumerable<RowChange<TRow>> ChangesSince(Table<TKey, TRow> older)
    {
        ArgumentNullException.ThrowIfNull(older);
        return ReferenceEquals(this, older)
            ? []
            : _rows.DifferencesFrom(older._rows, TRow.Schema.AreSame).Select(static pair => new RowChange<TRow>(pair.Before, pair.After));
    }

    /// <summary>Enumerates the rows in the order of their keys.</summary>
    public IEnumerator<TRow> GetEnumerator() => _rows.Items.GetEnumerator();

    /// <summary>Whether both tables have the same canonical bytes.</summary>
    public bool Equals(Table<TKey, TRow>? other) => other?.Count == Count && HasGatheredSameAs(other) && !ChangesSince(other).Any();

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Table<TKey, TRow>);

    /// <inheritdoc/>
    public override int GetHashCode() => Count;

    /// <summary>Names the type and the number of the rows.</summary>
    public override string ToString() => $"Table of {typeof(TRow).Name} ({Count})";

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    TRow IRowOrder<TRow>.RowAt(int? index, int position) => index is { } number ? Indexes[number].RowAt(position, _rows) : _rows[position];

    TRow? IRowOrder<TRow>.FindWithKeyOf(TRow row) => Find(KeyOf(row));

    int IRowOrder<TRow>.CountBefore(int? index, TRow row) =>
        index is { } number ? Indexes[number].CountBefore(row) : _rows.CountBelow(KeyOf(row));

    int IRowOrder<TRow>.Compare(int? index, TRow one, TRow other) =>
        index is { } number ? Indexes[number].Compare(one, other) : Format.Compare(KeyOf(one), KeyOf(other));

    IEnumerable<RowChange<TRow>>? IRowOrder<TRow>.ChangesSince(IRowOrder<TRow> older) =>
        older is Table<TKey, TRow> table ? ChangesSince(table) : null;

    IGossipAction? ITable<TRow>.PrepareRemoveIfSame(TRow row, ITable<TRow> older) =>
        Find(KeyOf(row)) is { } now && ((Table<TKey, TRow>)older).Find(KeyOf(row)) is { } then && TRow.Schema.AreSame(then, now)
            ? new RowRemoved<TKey, TRow>(KeyOf(row))
            : null;

    internal static TKey KeyOf(TRow row)
    {
        ArgumentNullException.ThrowIfNull(row);
        return Format.KeyOf(row) ?? throw new ArgumentException($"The key of a '{typeof(TRow).Name}' is null.", nameof(row));
    }

    /// <summary>Builds the indexes of some rows.</summary>
    internal static Table<TKey, TRow> Of(BlockTree<TKey, TRow> rows) =>
        rows.Count == 0 ? Empty : new(rows, Array.ConvertAll(Empty.Indexes, index => index.Build(rows.Items)));

    private Table<TKey, TRow> With(TRow? before, TRow? after) => ReferenceEquals(before, after)
        ? this
        : new(after is null ? _rows.Remove(KeyOf(before!)) : _rows.Set(after), Array.ConvertAll(Indexes, old => old.With(before, after)));
}
