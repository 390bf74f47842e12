namespace Scuttlegen.Tables;

/// <summary>A table, for code that does not know the type of its key.</summary>
internal interface ITable<TRow> : IRowOrder<TRow>
    where TRow : class, IRow<TRow>
{
    /// <summary>The action that removes a row; <see langword="null"/> if the row is gone or differs in an older table.</summary>
    IGossipAction? PrepareRemoveIfSame(TRow row, ITable<TRow> older);
}
