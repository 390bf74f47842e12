namespace Scuttlegen.Tables;

/// <summary>The immutable contents of a view for one table and one filter. All entries are kept, so another filter needs no sort.</summary>
internal sealed class ViewRows<TRow>(
    IRowOrder<TRow> table,
    ViewOrder<TRow> order,
    ViewFilter<TRow> filter,
    BlockTree<ViewEntry<TRow>, ViewEntry<TRow>> all,
    BlockTree<ViewEntry<TRow>, ViewEntry<TRow>> shown) : IRowOrder<TRow>
    where TRow : class, IRow<TRow>
{
    public ViewOrder<TRow> Order => order;

    public int Count => shown.Count;

    private IRowOrder<TRow> Table => table;

    private ViewFilter<TRow> Filter => filter;

    public static ViewRows<TRow> Of<TKey>(Table<TKey, TRow> table, ViewOrder<TRow> order, ViewFilter<TRow> filter)
        where TKey : notnull
    {
        var entries = table.Select(order.EntryOf).ToArray();
        Array.Sort(entries, order.Compare);
        var all = new BlockTree<ViewEntry<TRow>, ViewEntry<TRow>>(order.Format, entries);
        return new(table, order, filter, all, Select(all, order, filter));
    }

    public ViewRows<TRow> Follow<TKey>(Table<TKey, TRow> newer, ViewFilter<TRow> wanted)
        where TKey : notnull
    {
        if (ReferenceEquals(newer, table) && wanted == filter) return this;

        // For so many changes, sorting again is faster.
        var most = Math.Max(newer.Count / 4, 16);
        var changes = newer.ChangesSince((Table<TKey, TRow>)table).Take(most + 1).ToList();
        if (changes.Count > most) return Of(newer, order, wanted);

        var (nextAll, nextShown) = (all, shown);
        var followsShown = wanted == filter && !filter.PassesAll;
        foreach (var (before, after) in changes)
        {
            if (before is not null)
            {
                var place = order.PlaceOf(before);
                nextAll = nextAll.Remove(place);
                if (followsShown) nextShown = nextShown.Remove(place);
            }

            if (after is null) continue;
            var entry = order.EntryOf(after);
            nextAll = nextAll.Set(entry);
            if (followsShown && filter.Passes(entry)) nextShown = nextShown.Set(entry);
        }

        return new(newer, order, wanted, nextAll, followsShown ? nextShown : Select(nextAll, order, wanted));
    }

    TRow IRowOrder<TRow>.RowAt(int? index, int position) => shown[position].Row;

    TRow? IRowOrder<TRow>.FindWithKeyOf(TRow row) => table.FindWithKeyOf(row);

    int IRowOrder<TRow>.CountBefore(int? index, TRow row) => shown.CountBelow(order.PlaceOf(row));

    int IRowOrder<TRow>.Compare(int? index, TRow one, TRow other) => order.Compare(order.PlaceOf(one), order.PlaceOf(other));

    IEnumerable<RowChange<TRow>>? IRowOrder<TRow>.ChangesSince(IRowOrder<TRow> older) =>
        older is ViewRows<TRow> earlier && earlier.Filter == filter
            ? table.ChangesSince(earlier.Table)!
                .Select(change => new RowChange<TRow>(earlier.IfShown(change.Before), IfShown(change.After)))
                .Where(static change => change is not (null, null))
            : null;

    private static BlockTree<ViewEntry<TRow>, ViewEntry<TRow>> Select(
        BlockTree<ViewEntry<TRow>, ViewEntry<TRow>> all, ViewOrder<TRow> order, ViewFilter<TRow> filter)
    {
        if (filter.PassesAll) return all;
        var passed = new ViewEntry<TRow>[all.Count];
        var count = 0;
        foreach (var block in all.Blocks) count = filter.Copy(block, passed, count);
        return new(order.Format, passed[..count]);
    }

    private TRow? IfShown(TRow? row) => row is not null && shown.TryFind(order.PlaceOf(row), out _) ? row : null;
}
