using System.ComponentModel;

namespace Scuttlegen;

/// <summary>
/// Holds one value of a store's state, for data binding: <c>store.Bind(board =&gt; board.Title)</c>, in XAML <c>{Binding Title.Value}</c>.
/// Dispose of it together with the view model that holds it.
/// </summary>
/// <typeparam name="T">The type of the value.</typeparam>
public sealed class BoundValue<T> : INotifyPropertyChanged, IDisposable
{
    private static readonly PropertyChangedEventArgs ValueChanged = new(nameof(Value));
    private readonly IDisposable _subscription;
    private readonly Lock _gate = new();

    internal BoundValue(Func<Action<T>, IDisposable> subscribe, Func<T> read)
    {
        // Subscribe before reading, so that no change between the two calls is missed. Hold the lock for both: without a synchronization
        // context, another thread may call Set at once, and the value that is read here must not replace that newer one.
        lock (_gate)
        {
            _subscription = subscribe(Set);
            try
            {
                Value = read();
            }
            catch
            {
                _subscription.Dispose();
                throw;
            }
        }
    }

    /// <summary>Raised when <see cref="Value"/> has changed, in the synchronization context in which the object was created.</summary>
    public event PropertyChangedEventHandler? PropertyChanged;

    /// <summary>The newest value.</summary>
    public T Value { get; private set; }

    /// <summary>Ends the subscription. The value no longer changes.</summary>
    public void Dispose() => _subscription.Dispose();

    private void Set(T value)
    {
        lock (_gate)
        {
            if (Tables.PartComparer<T>.Instance.Equals(Value, value)) return;
            Value = value;
        }

        PropertyChanged?.Invoke(this, ValueChanged);
    }
}
