using System.Threading.Channels;

namespace Scuttlegen.Sync;

/// <summary>
/// Calls one subscriber with the updates that an <see cref="ArrivalWatch{TState}"/> finds. Each subscriber has a queue of its own, so a
/// slow one delays neither the store nor the others.
/// </summary>
internal sealed class UpdateSubscription<TState> : IDisposable
{
    private readonly Channel<Update> _queue = Channel.CreateBounded<Update>(
        new BoundedChannelOptions(Notifier<TState>.MaxPendingEvents) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true });

    private readonly StoreDriver<TState> _driver;
    private readonly ArrivalWatch<TState> _watch;
    private volatile bool _isDisposed;

    public UpdateSubscription(StoreDriver<TState> driver, StoreSync sync, Action<Update> subscriber)
    {
        _driver = driver;
        CallbackContext.Capture().Run(deliver => _ = DeliverAsync(deliver), subscriber);
        _watch = driver.Access.Change(replica => ArrivalWatch<TState>.Join(replica, _queue.Writer, sync, driver.Raise));
    }

    public void Dispose()
    {
        _isDisposed = true;
        using (_driver.Access.Gate.Enter()) _watch.Leave(_queue.Writer);
        _queue.Writer.TryComplete();
    }

    private async Task DeliverAsync(Action<Update> subscriber)
    {
        // The queue is empty at first, so the loop goes on in the synchronization context of the code that has subscribed.
        while (await _queue.Reader.WaitToReadAsync().ConfigureAwait(true) && !_isDisposed && _driver.IsUsable)
        {
            try
            {
                if (_queue.Reader.TryRead(out var update)) subscriber(update);
            }
            catch (Exception exception)
            {
                _driver.Raise(new SubscriberThrew(exception));
            }
        }
    }
}
