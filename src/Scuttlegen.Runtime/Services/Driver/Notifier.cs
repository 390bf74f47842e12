using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace Scuttlegen;

/// <summary>
/// Calls subscribers with new states and events, in a loop of its own, so that a subscriber may dispatch, wait or be slow. Only subscribers
/// with <see cref="Delivery.Immediate"/> are called on the thread that changed the state.
/// </summary>
/// <remarks>
/// If the state changes several times before a subscriber is called, the subscriber gets only the newest state. Events are never merged:
/// they wait in a queue, in order. Events that are raised before there is a subscriber stay in the queue, and the first subscriber gets
/// them. Otherwise it would miss, for example, that a connection failed while the store opened, which is reported only once.
/// </remarks>
internal sealed class Notifier<TState> : IAsyncDisposable
{
    /// <summary>How many events may wait. Beyond this number the oldest ones are dropped. The logger gets every event.</summary>
    public const int MaxPendingEvents = 4096;

    private readonly Channel<StoreEvent> _events = Channel.CreateBounded<StoreEvent>(
        new BoundedChannelOptions(MaxPendingEvents) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true });

    private readonly ConcurrentDictionary<string, long> _counts = new(StringComparer.Ordinal);
    private readonly StateSubscribers<TState> _batched;
    private readonly StateSubscribers<TState> _immediate;
    private readonly Subscriptions<StoreEvent> _eventSubscriptions;
    private readonly Wakeup _wakeup = new();
    private readonly Func<object?> _read;
    private readonly ILogger _logger;
    private readonly SubscriberLoops _subscriberLoops;
    private readonly Task _loop;

    // Whether there ever was a subscriber to events. Until then, events stay in the queue. Only the loop uses this field.
    private bool _hadEventSubscribers;
    private volatile bool _isStopping;
    private bool _hasMerged;
    private volatile bool _isStopped;
    private volatile Exception? _fault;

    /// <param name="read">Reads the newest state, boxed if it is a struct. A different object means a different state.</param>
    /// <param name="logger">Logs the exceptions and mistakes of subscribers.</param>
    public Notifier(Func<object?> read, ILogger logger)
    {
        _read = read;
        _logger = logger;
        _subscriberLoops = new SubscriberLoops(logger);

        // Exceptions of subscribers to events are only logged. An event about them would go to the same subscriber, which might throw
        // again, without end.
        _eventSubscriptions = new Subscriptions<StoreEvent>(logger.EventSubscriberThrew, MarkAsOnLoop);
        Subscriptions<TState> Create() => new(Report, MarkAsOnLoop);
        void Report(Exception exception)
        {
            var happened = new SubscriberThrew(exception);
            EventLog.Write(logger, happened, exception);
            Tell(happened);
        }

        _batched = new StateSubscribers<TState>(read, Create());
        _immediate = new StateSubscribers<TState>(read, Create());
        _loop = Task.Run(RunAsync);
    }

    public IDisposable Subscribe(Action<TState> subscriber, Delivery delivery)
    {
        if (_isStopped) _logger.SubscribedAfterDisposal();
        return Add(subscriber, delivery);
    }

    public IDisposable Subscribe(IObserver<TState> observer, Delivery delivery)
    {
        void Complete(Exception? fault)
        {
            if (fault is null) observer.OnCompleted();
            else observer.OnError(fault);
        }

        var subscription = Add(observer.OnNext, delivery, Complete);

        // If the loop has stopped, complete the observer here: the loop may have completed the others before this one was added. Completing
        // an observer twice does no harm, because only the first call counts.
        if (_isStopped) subscription.Complete(_fault);
        return subscription;
    }

    /// <summary>
    /// Does the same as <see cref="Subscribe(Action{TState}, Delivery)"/>, but calls <paramref name="subscriber"/> only when the part of
    /// the state that <paramref name="selector"/> returns has changed.
    /// </summary>
    public IDisposable Subscribe<TSelected>(
        Func<TState, TSelected> selector, Action<TSelected> subscriber, IEqualityComparer<TSelected> comparer, Delivery delivery)
    {
        var last = selector((TState)_read()!);
        return Subscribe(
            state =>
            {
                var selected = selector(state);
                if (comparer.Equals(selected, last)) return;
                last = selected;
                subscriber(selected);
            },
            delivery);
    }

    public IDisposable Subscribe(Action<StoreEvent> subscriber)
    {
        if (_isStopped) _logger.SubscribedAfterDisposal();
        var subscription = _eventSubscriptions.Add(subscriber, Delivery.Batched);
        _wakeup.Set();
        return subscription;
    }

    /// <summary>How often an event was raised.</summary>
    /// <param name="name">The name of the event's type.</param>
    public long CountOf(string name) => _counts.GetValueOrDefault(name);

    public bool HasEventSubscribers => !_eventSubscriptions.IsEmpty;

    /// <summary>Wakes the loop, because the state may have changed. This is cheap, and may be called while the store is locked.</summary>
    public void StateChanged()
    {
        if (!_batched.Subscriptions.IsEmpty) _wakeup.Set();
    }

    /// <summary>
    /// Calls the subscribers with <see cref="Delivery.Immediate"/> if the state has changed. Do not call it while the store is locked.
    /// </summary>
    public void TellImmediateSubscribers()
    {
        if (!_immediate.Subscriptions.IsEmpty) _immediate.NotifyIfChanged();
    }

    /// <summary>Call this on the thread that has dispatched an action, after it has released the store's lock.</summary>
    public void TellOfDispatch()
    {
        _subscriberLoops.NoteDispatch();
        TellImmediateSubscribers();
    }

    /// <summary>Notes that something other than a dispatch has changed the state.</summary>
    public void NoteMerge()
    {
        _subscriberLoops.NoteMerge();
        Volatile.Write(ref _hasMerged, true);
    }

    /// <summary>For the store's loop, which must leave a dispatched change to the thread that has dispatched it.</summary>
    public void TellImmediateSubscribersOfMerge()
    {
        if (Interlocked.Exchange(ref _hasMerged, false)) TellImmediateSubscribers();
    }

    /// <summary>Keeps the exception that stopped the store. Observers get it when the store is disposed.</summary>
    public void SetFault(Exception fault) => _fault = fault;

    /// <summary>Adds an event to the queue. May be called while the store is locked.</summary>
    public void Tell(StoreEvent happened)
    {
        _counts.AddOrUpdate(happened.GetType().Name, 1, static (_, count) => count + 1);
        _events.Writer.TryWrite(happened);
        _wakeup.Set();
    }

    /// <summary>
    /// Calls subscribers with the waiting events and the newest state, then stops the loop. Completes once the loop has ended. But if a
    /// subscriber calls this method, it completes at once: the loop waits for the subscriber, so waiting for the loop would be a deadlock.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        _wakeup.Set();
        if (!IsOnLoop.Value) await _loop.ConfigureAwait(false);
    }

    /// <summary>Tells <see cref="DisposeAsync"/> that the loop may wait for the running code. Subscribers do not inherit that.</summary>
    public static void MarkAsOnLoop() => IsOnLoop.Value = true;

    private ISubscription Add(Action<TState> subscriber, Delivery delivery, Action<Exception?>? completed = null)
    {
        var group = delivery.IsImmediate ? _immediate : _batched;
        group.SkipCurrentState();
        var subscription = group.Subscriptions.Add(_subscriberLoops.Watch(subscriber), delivery, completed);
        if (delivery.IsImmediate) group.NotifyIfChanged();
        else _wakeup.Set();
        return subscription;
    }

    // Whether the running code may have been called by the loop, directly or through a subscriber.
    private static AsyncLocal<bool> IsOnLoop { get; } = new();

    private async Task RunAsync()
    {
        MarkAsOnLoop();
        while (true)
        {
            // Read the flag first, so that subscribers still get all that happened before DisposeAsync was called.
            var isLast = _isStopping;
            TellEvents();
            _batched.NotifyIfChanged();
            if (isLast)
            {
                _isStopped = true;
                _batched.Subscriptions.Complete(_fault);
                _immediate.Subscriptions.Complete(_fault);
                return;
            }

            await _wakeup.WaitAsync().ConfigureAwait(false);
        }
    }

    private void TellEvents()
    {
        _hadEventSubscribers |= HasEventSubscribers;
        while (_hadEventSubscribers && _events.Reader.TryRead(out var happened)) _eventSubscriptions.Notify(happened);
    }
}
