namespace Scuttlegen.Tables;

/// <summary>A table, for code that does not know the type of its key. The index <see langword="null"/> is the order of the keys.</summary>
internal interface ITable<TRow>
    where TRow : class, IRow<TRow>
{
    TRow RowAt(int? index, int position);

    /// <summary>The row that has the key of another.</summary>
    TRow? FindWithKeyOf(TRow row);

    int CountBefore(int? index, TRow row);

    int Compare(int? index, TRow one, TRow other);

    IEnumerable<RowChange<TRow>> ChangesSince(ITable<TRow> older);

    /// <summary>The action that removes a row; <see langword="null"/> if the row is gone or differs in an older table.</summary>
    IGossipAction? PrepareRemoveIfSame(TRow row, ITable<TRow> older);
}
