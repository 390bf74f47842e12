using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>A <see cref="RowForm{TKey, TRow}"/>, for code that does not know the type of the row's key.</summary>
/// <typeparam name="TRow">The row.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IRowForm<in TRow>
{
    internal bool IsModified { get; }

    /// <returns>Whether the row has the key of the form. If not, the form stays as it is.</returns>
    internal bool TryFollow(TRow newer);
}
