using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>A row, for code that does not know its type.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRow
{
    internal bool HasSameBytes(IRow other);
}

/// <summary>The generator implements this for each type that is marked with <see cref="RowAttribute"/>.</summary>
/// <typeparam name="TSelf">The row itself.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRow<TSelf> : IRow
    where TSelf : class, IRow<TSelf>
{
    /// <summary>Describes the row to its tables.</summary>
    static abstract RowSchema<TSelf> Schema { get; }

    bool IRow.HasSameBytes(IRow other) => other is TSelf row && TSelf.Schema.AreSame((TSelf)this, row);
}
