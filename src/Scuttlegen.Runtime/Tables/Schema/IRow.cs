using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>The generator implements this for each type that is marked with <see cref="RowAttribute"/>.</summary>
/// <typeparam name="TSelf">The row itself.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRow<TSelf>
    where TSelf : class, IRow<TSelf>
{
    /// <summary>Describes the row to its tables.</summary>
    static abstract RowSchema<TSelf> Schema { get; }
}
