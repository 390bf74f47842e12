using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;
using System.Runtime.ExceptionServices;

namespace Scuttlegen.Tables;

/// <summary>
/// The rows of a range as an observable list, for <c>ItemsSource</c> in XAML: <c>store.BindRows(shop =&gt; shop.Products.ByName())</c>.
/// One changed row raises an event for that row. Hundreds at once reset the list. Dispose of it with the view model that holds it.
/// </summary>
/// <remarks>If a handler throws, the list and the other handlers still get the whole change. The exception is thrown afterwards.</remarks>
/// <typeparam name="TRow">The row.</typeparam>
public sealed class BoundRows<TRow> : ReadOnlyObservableCollection<TRow>, IDisposable
    where TRow : class, IRow<TRow>
{
    private readonly Func<RowRange<TRow>> _read;
    private readonly IDisposable _subscription;
    private readonly Lock _gate = new();
    private NotifyCollectionChangedEventHandler? _collectionChanged;
    private PropertyChangedEventHandler? _propertyChanged;
    private Action? _followSelection;
    private ExceptionDispatchInfo? _failure;
    private TRow? _selected;
    private ListTransition<TRow>? _transition;
    private bool _isOutdated;

    internal BoundRows(Func<Action, IDisposable> subscribe, Func<RowRange<TRow>> read)
        : base(new FollowedRows<TRow>())
    {
        _read = read;
        Refresh();
        _subscription = subscribe(Refresh);

        // The state may have changed before the subscription began.
        Refresh();
    }

    /// <inheritdoc/>
    protected override event NotifyCollectionChangedEventHandler? CollectionChanged
    {
        add => Change(() => _collectionChanged += value);
        remove => Change(() => _collectionChanged -= value);
    }

    /// <inheritdoc/>
    protected override event PropertyChangedEventHandler? PropertyChanged
    {
        add => Change(() => _propertyChanged += value);
        remove => Change(() => _propertyChanged -= value);
    }

    /// <summary>
    /// The selected row: bind a control's <c>SelectedItem</c> to it. Controls deselect a row that changes or moves, and this property
    /// selects its new version. It becomes <see langword="null"/> when the row leaves the list. Your code may set any version of a row,
    /// also one that it has just dispatched: the list then catches up first. If it lacks that row, none is selected.
    /// </summary>
    /// <remarks>While the selected row stays in the list, a handler of a change can select only the row that is being added.</remarks>
    public TRow? Selected
    {
        get => _selected;
        set => Change(() =>
        {
            if (ReferenceEquals(_selected, value)) return;
            if (_transition is { } transition)
            {
                transition.Select(value);
                return;
            }

            if (!ReferenceEquals(Rows.FindWithKeyOf(value), value)) Refresh();
            _selected = Rows.FindWithKeyOf(value);
            _followSelection?.Invoke();
            _propertyChanged?.Invoke(this, new(nameof(Selected)));
        });
    }

    /// <summary>
    /// Whether a form ignores a <see langword="null"/> that is written while this list replaces, moves or resets rows, if a listed row
    /// still has the form's value. Choose <see langword="true"/> for the list of a combo box, which deselects a row that changes. Choose
    /// <see langword="false"/> if your handlers of this list clear members of forms. If you need both, bind two lists.
    /// </summary>
    /// <value>The default is <see langword="true"/>.</value>
    public bool KeepsFormValues { get; set; } = true;

    private FollowedRows<TRow> Rows => (FollowedRows<TRow>)Items;

    /// <summary>
    /// Selects the range again. Call it after a change of something else that the selector reads, such as a filter. In a handler of this
    /// list, it takes effect when the current change is complete.
    /// </summary>
    public void Refresh()
    {
        lock (_gate)
        {
            _isOutdated = true;
            if (_transition is not null) return;
            try
            {
                while (_isOutdated) Show();
                _failure?.Throw();
            }
            finally
            {
                (_transition, _failure) = (null, null);
            }
        }
    }

    /// <summary>
    /// Creates an object for data binding that holds the form of the <see cref="Selected"/> row, or <see langword="null"/> while none is
    /// selected. The form shows other people's changes, except in the members that its user has changed.
    /// </summary>
    /// <typeparam name="TForm">The row's form.</typeparam>
    /// <param name="edit">Creates a form: <c>row =&gt; row.Edit()</c>. One with unsaved changes comes back with its row.</param>
    public BoundValue<TForm?> BindForm<TForm>(Func<TRow, TForm> edit)
        where TForm : class, IRowForm<TRow>
    {
        ArgumentNullException.ThrowIfNull(edit);
        var forms = new FormFollower<TRow, TForm>(edit);
        lock (_gate) return new(set => new Follower(this, () => set(forms.Follow(_selected))), () => forms.Follow(_selected));
    }

    /// <summary>Ends the subscription. The list no longer changes.</summary>
    public void Dispose() => _subscription.Dispose();

    /// <inheritdoc/>
    protected override void OnCollectionChanged(NotifyCollectionChangedEventArgs args) =>
        Raise(_collectionChanged, handler => _transition!.Raise(args, () => handler(this, args)));

    /// <inheritdoc/>
    protected override void OnPropertyChanged(PropertyChangedEventArgs args) => Raise(_propertyChanged, handler => handler(this, args));

    private void Show()
    {
        _isOutdated = false;
        var range = _read();
        var transition = _transition = new ListTransition<TRow>(range, _selected, KeepsFormValues);
        Rows.Show(range);

        // Handlers of Selected may select another row, or refresh the list.
        _transition = null;
        var before = _selected;
        _selected = Rows.FindWithKeyOf(transition.Selected);

        // Also if the row is the same: a form that was saved shows its own values, although the update may have been rejected since.
        Raise(_followSelection, static follow => follow());
        if (transition.IsSelectionSet || !ReferenceEquals(before, _selected)) OnPropertyChanged(new(nameof(Selected)));
        Raise(transition.Lookups.Reselect, static reselect => reselect());
    }

    private void Change(Action change)
    {
        lock (_gate) change();
    }

    private void Raise<THandler>(THandler? handlers, Action<THandler> call)
        where THandler : Delegate
    {
        foreach (var handler in Delegate.EnumerateInvocationList(handlers))
        {
            try
            {
                call(handler);
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                _failure ??= ExceptionDispatchInfo.Capture(failure);
            }
        }
    }

    private sealed class Follower : IDisposable
    {
        private readonly BoundRows<TRow> _rows;
        private readonly Action _follow;

        public Follower(BoundRows<TRow> rows, Action follow)
        {
            (_rows, _follow) = (rows, follow);
            rows.Change(() => rows._followSelection += follow);
        }

        public void Dispose() => _rows.Change(() => _rows._followSelection -= _follow);
    }
}
