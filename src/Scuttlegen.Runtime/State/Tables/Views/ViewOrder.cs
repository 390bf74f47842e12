using System.Globalization;

namespace Scuttlegen.Tables;

/// <summary>A row with the values that are too costly to compute for each comparison or search.</summary>
/// <param name="Row">The row.</param>
/// <param name="SortKey">The culture's sort key of its text, if the view sorts by a text.</param>
/// <param name="Text">The folded text in which a search looks.</param>
/// <param name="Letters">The <see cref="SearchFolding.LettersOf"/> that text, which rule out most rows without a search.</param>
internal sealed record ViewEntry<TRow>(TRow Row, byte[]? SortKey, string Text, ulong Letters);

/// <summary>Makes and compares the entries of a view.</summary>
internal sealed class ViewOrder<TRow>
    where TRow : class, IRow<TRow>
{
    private const CompareOptions ForPeople = CompareOptions.IgnoreCase | CompareOptions.NumericOrdering;

    private readonly Comparison<TRow> _compareKeys;
    private readonly CompareInfo _collation;
    private readonly Func<TRow, string?>? _sortBy, _searchIn;
    private readonly Comparison<TRow>? _compare;

    public ViewOrder(
        Comparison<TRow> compareKeys,
        CultureInfo culture,
        Func<TRow, string?>? sortBy,
        Comparison<TRow>? compare,
        Func<TRow, string?>? searchIn)
    {
        _compareKeys = compareKeys;
        _collation = culture.CompareInfo;
        _sortBy = sortBy;
        _compare = compare;
        _searchIn = searchIn;
        Folding = new SearchFolding(culture);

        // Entries are never encoded.
        Format = new(static entry => entry, Compare, WriteKey: null!, ReadKey: null!, WriteItem: null!, ReadItem: null!);
    }

    public SearchFolding Folding { get; }

    public BlockFormat<ViewEntry<TRow>, ViewEntry<TRow>> Format { get; }

    public ViewEntry<TRow> EntryOf(TRow row)
    {
        var text = Folding.Fold(_searchIn?.Invoke(row) ?? "");
        return new(row, SortKeyOf(row), text, SearchFolding.LettersOf(text));
    }

    /// <summary>An entry that serves only for comparisons.</summary>
    public ViewEntry<TRow> PlaceOf(TRow row) => new(row, SortKeyOf(row), Text: "", Letters: 0);

    public int Compare(ViewEntry<TRow> one, ViewEntry<TRow> other)
    {
        var order = _compare is null ? one.SortKey.AsSpan().SequenceCompareTo(other.SortKey) : _compare(one.Row, other.Row);
        return order != 0 ? order : _compareKeys(one.Row, other.Row);
    }

    private byte[]? SortKeyOf(TRow row)
    {
        if (_sortBy is null) return null;
        var text = _sortBy(row) ?? "";
        var key = new byte[_collation.GetSortKeyLength(text, ForPeople)];
        _collation.GetSortKey(text, key, ForPeople);
        return key;
    }
}
