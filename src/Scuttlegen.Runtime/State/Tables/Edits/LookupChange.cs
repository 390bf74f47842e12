using System.ComponentModel;

namespace Scuttlegen.Tables;

/// <summary>
/// One change of a bound list, as forms see it. A combo box over the list deselects a row that changes or moves, and writes
/// <see langword="null"/> into the form that holds its selected value. The user has not made that edit, so the form must not save it.
/// </summary>
/// <remarks>
/// Only the control knows both list and form. It writes from within the list's event, so the thread connects the two. This class is public
/// for the lists of other packages.
/// </remarks>
/// <param name="isListed">Whether a row of the changed list has a value.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LookupChange(Predicate<object> isListed)
{
    [ThreadStatic]
    private static LookupChange? _current;

    private Action? _restore;

    /// <summary>Makes the controls select the kept values again. Call it once the list has changed.</summary>
    public Action? Reselect { get; private set; }

    /// <summary>The application's choice for the list: see <see cref="BoundRows{TRow}.KeepsFormValues"/>.</summary>
    public bool KeepsFormValues { get; init; } = true;

    /// <summary>Whether a form must keep a value that is being cleared.</summary>
    /// <param name="value">The value.</param>
    /// <param name="restore">If so, this is called when <see cref="Run"/> ends.</param>
    /// <param name="reselect">If so, this becomes a part of <see cref="Reselect"/>.</param>
    internal static bool Keeps(object? value, Action restore, Action reselect) =>
        value is not null && _current?.TryKeep(value, restore, reselect) == true;

    /// <summary>Raises events of the list.</summary>
    public void Run(Action raise)
    {
        ArgumentNullException.ThrowIfNull(raise);
        var outer = _current;
        _current = this;
        try
        {
            raise();
        }
        finally
        {
            _current = outer;
            Interlocked.Exchange(ref _restore, null)?.Invoke();
        }
    }

    private bool TryKeep(object value, Action restore, Action reselect)
    {
        if (!KeepsFormValues || !isListed(value)) return false;
        _restore += restore;
        Reselect += reselect;
        return true;
    }
}
