namespace Scuttlegen;

/// <summary>
/// Calls a group of subscribers with the newest state whenever it has changed. Subscribers may miss states in between, but always get the
/// newest one in the end. Calls never overlap. If another thread is calling the subscribers already, <see cref="NotifyIfChanged"/> returns
/// at once. The other thread then checks for a newer state.
/// </summary>
/// <param name="read">Reads the newest state, boxed if it is a struct. A different object means a different state.</param>
/// <param name="subscriptions">The subscribers.</param>
internal sealed class StateSubscribers<TState>(Func<object?> read, Subscriptions<TState> subscriptions)
{
    // The state with which the subscribers were called last.
    private object? _lastState = read();

    // Counts the calls of NotifyIfChanged since the subscribers were last up to date; 0 if no thread is calling them.
    private int _requests;

    public Subscriptions<TState> Subscriptions => subscriptions;

    /// <summary>
    /// Prepares for the first subscriber, which must not be called with the current state, only with later ones. Does nothing if there are
    /// subscribers already. Call this method before adding a subscriber, and <see cref="NotifyIfChanged"/> afterwards: the state may have
    /// changed in between.
    /// </summary>
    public void SkipCurrentState()
    {
        // Only the thread that raises _requests from 0 may use _lastState. If another thread has done so, return: that thread updates
        // _lastState itself.
        if (!subscriptions.IsEmpty || Interlocked.CompareExchange(ref _requests, 1, 0) != 0) return;
        _lastState = read();
        Interlocked.Exchange(ref _requests, 0);
    }

    /// <summary>Calls the subscribers if the state has changed since they were called last.</summary>
    public void NotifyIfChanged()
    {
        if (Interlocked.Increment(ref _requests) > 1) return;
        int served;
        do
        {
            served = Volatile.Read(ref _requests);
            var newest = read();
            if (ReferenceEquals(newest, _lastState)) continue;
            _lastState = newest;
            subscriptions.Notify((TState)newest!);
        }
        while (Interlocked.CompareExchange(ref _requests, 0, served) != served);
    }
}
