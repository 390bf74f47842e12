using System.Collections;
using System.Collections.Specialized;

namespace Scuttlegen.Tables;

/// <summary>
/// The events that turn a bound list into another range. A control takes a changed row for a removed one: it selects no row or its first
/// one, and writes that back. This class tells such writes from the choices of users and applications.
/// </summary>
/// <param name="range">The rows after the last event.</param>
/// <param name="selected">The row that was selected before the first event.</param>
/// <param name="keepsFormValues">See <see cref="BoundRows{TRow}.KeepsFormValues"/>.</param>
internal sealed class ListTransition<TRow>(RowRange<TRow> range, TRow? selected, bool keepsFormValues)
    where TRow : class, IRow<TRow>
{
    private IList? _added;

    /// <summary>Any version of the row to select in the end.</summary>
    public TRow? Selected { get; private set; } = selected;

    /// <summary>Whether a handler has set the selection. A control may then show another row than <see cref="Selected"/>.</summary>
    public bool IsSelectionSet { get; private set; }

    public LookupChange Lookups { get; } =
        new(value => range.Any(row => TRow.Schema.Members.Exists(member => value.Equals(member.Get(row)))))
        {
            KeepsFormValues = keepsFormValues,
        };

    /// <summary>Calls one handler. The next handler then finds the values that forms have kept.</summary>
    public void Raise(NotifyCollectionChangedEventArgs change, Action raise)
    {
        _added = change.Action == NotifyCollectionChangedAction.Add ? change.NewItems : null;
        if (change.Action is NotifyCollectionChangedAction.Add or NotifyCollectionChangedAction.Remove) raise();
        else Lookups.Run(raise);
    }

    public void Select(TRow? row)
    {
        IsSelectionSet = true;
        if (Selected is null || range.IndexOfKey(Selected) < 0 || _added?.Contains(row) == true) Selected = row;
    }
}
