namespace Scuttlegen.Tables;

/// <summary>The rows that a range is a part of. An index is given by its number, and the main order by <see langword="null"/>.</summary>
internal interface IRowOrder<TRow>
    where TRow : class, IRow<TRow>
{
    TRow RowAt(int? index, int position);

    /// <summary>The row that has the key of another.</summary>
    TRow? FindWithKeyOf(TRow row);

    /// <summary>The position that a row has, or would have.</summary>
    int CountBefore(int? index, TRow row);

    int Compare(int? index, TRow one, TRow other);

    /// <returns><see langword="null"/> if the older rows were chosen or sorted in another way.</returns>
    IEnumerable<RowChange<TRow>>? ChangesSince(IRowOrder<TRow> older);
}
