using System.Collections.ObjectModel;

namespace Scuttlegen.Tables;

/// <summary>
/// The rows of a range as an observable list, for <c>ItemsSource</c> in XAML: <c>store.BindRows(shop =&gt; shop.Products.ByName())</c>.
/// One changed row raises an event for that row. Hundreds at once reset the list. Dispose of it with the view model that holds it.
/// </summary>
/// <typeparam name="TRow">The row.</typeparam>
public sealed class BoundRows<TRow> : ReadOnlyObservableCollection<TRow>, IDisposable
    where TRow : class, IRow<TRow>
{
    private readonly Func<RowRange<TRow>> _read;
    private readonly IDisposable _subscription;
    private readonly Lock _gate = new();

    internal BoundRows(Func<Action, IDisposable> subscribe, Func<RowRange<TRow>> read)
        : base(new FollowedRows<TRow>())
    {
        _read = read;
        Refresh();
        _subscription = subscribe(Refresh);

        // The state may have changed before the subscription began.
        Refresh();
    }

    /// <summary>Selects the range again. Call it after a change of something else that the selector reads, such as a filter.</summary>
    public void Refresh()
    {
        lock (_gate) ((FollowedRows<TRow>)Items).Show(_read());
    }

    /// <summary>Ends the subscription. The list no longer changes.</summary>
    public void Dispose() => _subscription.Dispose();
}
