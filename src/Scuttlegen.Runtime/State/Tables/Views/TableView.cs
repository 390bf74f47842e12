using System.Globalization;

namespace Scuttlegen.Tables;

/// <summary>
/// Sorts, filters and searches a table for one user, in that user's culture:
/// <c>Select="shop =&gt; _view.RowsOf(shop.Products, _search)"</c>. A view belongs to one list on one device, and is never part of the
/// state. Any thread may call it.
/// </summary>
/// <remarks>
/// The first call reads and sorts all rows. After that, a changed row takes O(log n), and another search or filter one pass over the rows.
/// The view calls your functions only when a row changes, so they must depend on nothing but the row.
/// </remarks>
/// <typeparam name="TRow">The row.</typeparam>
public sealed class TableView<TRow>
    where TRow : class, IRow<TRow>
{
    private readonly Func<TRow, string?>? _sortBy;
    private readonly Comparison<TRow>? _compare;
    private readonly Lock _gate = new();
    private ViewRows<TRow>? _rows;
    private ViewFilter<TRow>? _filter;

    /// <summary>
    /// Creates a view that sorts by a text, as the culture's dictionaries do. Digits are sorted as numbers, and equal texts by key.
    /// </summary>
    public TableView(Func<TRow, string?> sortBy) => _sortBy = sortBy ?? throw new ArgumentNullException(nameof(sortBy));

    /// <summary>Creates a view with any order. Rows that compare as equal are sorted by key.</summary>
    public TableView(Comparison<TRow> compare) => _compare = compare ?? throw new ArgumentNullException(nameof(compare));

    /// <summary>The culture that sorts and searches. Default: the current culture when the view is created.</summary>
    public CultureInfo Culture
    {
        get;
        init => field = value ?? throw new ArgumentNullException(nameof(value));
    } = CultureInfo.CurrentCulture;

    /// <summary>Returns the text in which a search looks. Default: the text by which the view sorts.</summary>
    public Func<TRow, string?>? SearchIn { get; init; }

    /// <summary>Says which rows to show. Set it again to change the filter. Default <see langword="null"/>: all rows.</summary>
    public Func<TRow, bool>? Where
    {
        get;
        set
        {
            lock (_gate)
            {
                field = value;
                _filter = null;
            }
        }
    }

    /// <summary>Returns the rows of a table that pass the filter and the search, in the view's order.</summary>
    /// <typeparam name="TKey">The row's key.</typeparam>
    /// <param name="table">The table as it is now.</param>
    /// <param name="search">
    /// Words that a row's text must all contain, in any order. Letter case is ignored, and so are the accents that the culture ignores.
    /// </param>
    /// <exception cref="InvalidOperationException">There are words to search for, but the view has no text to search in.</exception>
    public RowRange<TRow> RowsOf<TKey>(Table<TKey, TRow> table, string? search = null)
        where TKey : notnull
    {
        ArgumentNullException.ThrowIfNull(table);
        search = search?.Trim() ?? "";
        var text = SearchIn ?? _sortBy;
        if (search.Length > 0 && text is null)
            throw new InvalidOperationException($"The view of '{typeof(TRow).Name}' has no text to search in. Set {nameof(SearchIn)}.");
        lock (_gate)
        {
            var order = _rows?.Order ?? new ViewOrder<TRow>(CompareKeys, Culture, _sortBy, _compare, text);
            if (_filter?.Search != search) _filter = new ViewFilter<TRow>(search, order.Folding, Where);
            _rows = _rows?.Follow(table, _filter) ?? ViewRows<TRow>.Of(table, order, _filter);
            return new RowRange<TRow>(_rows, index: null, start: 0, _rows.Count);
        }

        static int CompareKeys(TRow one, TRow other) =>
            Table<TKey, TRow>.Format.Compare(Table<TKey, TRow>.KeyOf(one), Table<TKey, TRow>.KeyOf(other));
    }
}
