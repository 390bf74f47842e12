using System.Collections.Immutable;
using System.Runtime.CompilerServices;

namespace Scuttlegen;

/// <summary>
/// A list of subscribers, which are called with each value, one call at a time. If a subscriber throws, the others are still called. A slow
/// subscriber delays the others and the notifying thread, unless its calls are posted elsewhere (<see cref="Delivery.IsPosted"/>).
/// </summary>
/// <typeparam name="T">The type of the values.</typeparam>
/// <param name="subscriberThrew">Called with each exception that a subscriber throws.</param>
/// <param name="addValues">Sets ambient values that subscribers get besides their own.</param>
internal sealed class Subscriptions<T>(Action<Exception> subscriberThrew, Action? addValues = null)
{
    private ImmutableArray<Subscription> _subscriptions = [];

    public bool IsEmpty => _subscriptions.IsEmpty;

    /// <summary>Adds a subscriber, until the result is disposed. It runs in a <see cref="SubscriberContext"/> of the caller.</summary>
    /// <param name="subscriber">Called with each value. If its calls are posted, it may miss all but the newest value.</param>
    /// <param name="delivery">Determines on which thread the subscriber is called.</param>
    /// <param name="completed">
    /// Called once after the last value. Gets the exception that stopped the store, or <see langword="null"/> if the store was disposed
    /// without a failure.
    /// </param>
    public ISubscription Add(Action<T> subscriber, Delivery delivery, Action<Exception?>? completed = null)
    {
        var subscription = new Subscription(this, subscriber, delivery, completed, new SubscriberContext(delivery, addValues));
        ImmutableInterlocked.Update(ref _subscriptions, static (all, added) => all.Add(added), subscription);
        return subscription;
    }

    /// <summary>Calls all subscribers with a value. Only one thread at a time may call this method.</summary>
    public void Notify(T value)
    {
        foreach (var subscription in _subscriptions) subscription.Notify(value);
    }

    /// <summary>Tells all subscribers that no more values follow.</summary>
    /// <param name="fault">The exception that stopped the store, if any.</param>
    public void Complete(Exception? fault)
    {
        foreach (var subscription in _subscriptions) subscription.Complete(fault);
    }

    private void Remove(Subscription subscription) =>
        ImmutableInterlocked.Update(ref _subscriptions, static (all, removed) => all.Remove(removed), subscription);

    private sealed class Subscription(
        Subscriptions<T> owner, Action<T> subscriber, Delivery delivery, Action<Exception?>? completed, SubscriberContext context)
        : ISubscription
    {
        // The newest value for which no posted call has begun yet.
        private StrongBox<T>? _waiting;

        // Set once no more values follow. Holds the exception that stopped the store, if any.
        private StrongBox<Exception?>? _end;

        // How often a posted call was requested since the subscriber last was up to date; 0 if no call is posted or running.
        private int _requests;
        private bool _isCompleted;
        private volatile bool _isDisposed;

        public void Notify(T value)
        {
            if (delivery.IsPosted)
            {
                Volatile.Write(ref _waiting, new StrongBox<T>(value));
                RequestCall();
            }
            else
            {
                Call(subscriber, value);
            }
        }

        public void Complete(Exception? fault)
        {
            if (completed is null || Interlocked.CompareExchange(ref _end, new StrongBox<Exception?>(fault), null) is not null) return;
            if (delivery.IsPosted) RequestCall();
            else Call(completed, fault);
        }

        public void Dispose()
        {
            _isDisposed = true;
            owner.Remove(this);
        }

        // At most one call is posted or runs at a time. At its end, it posts another call if there were new requests since it began.
        private void RequestCall()
        {
            if (Interlocked.Increment(ref _requests) == 1) Post();
        }

        private void Post()
        {
            try
            {
                context.Post(CallWaiting);
            }
            catch (Exception exception)
            {
                // Posting can fail, for example because the window of the synchronization context is closed. The subscriber then misses
                // this value. The next value is posted as usual.
                Interlocked.Exchange(ref _waiting, null);
                Interlocked.Exchange(ref _requests, 0);
                owner.ReportThrown(exception);
            }
        }

        private void CallWaiting()
        {
            var served = Volatile.Read(ref _requests);

            // Read _end before _waiting, so that the subscriber gets the last value before it is told of the end. No value is written after
            // _end is set.
            var end = Volatile.Read(ref _end);
            if (Interlocked.Exchange(ref _waiting, null) is { } waiting) Call(subscriber, waiting.Value!);
            if (end is not null && !_isCompleted)
            {
                _isCompleted = true;
                Call(completed!, end.Value);
            }

            if (Interlocked.CompareExchange(ref _requests, 0, served) != served) Post();
        }

        private void Call<TArgument>(Action<TArgument> call, TArgument argument)
        {
            if (_isDisposed) return;
            try
            {
                context.Run(call, argument);
            }
            catch (Exception exception)
            {
                owner.ReportThrown(exception);
            }
        }
    }

    private void ReportThrown(Exception exception) => subscriberThrew(exception);
}

/// <summary>A subscription, ended by <see cref="IDisposable.Dispose"/>.</summary>
internal interface ISubscription : IDisposable
{
    /// <summary>Tells the subscriber that no more values follow. Only the first call counts.</summary>
    /// <param name="fault">The exception that stopped the store, if any.</param>
    void Complete(Exception? fault);
}
