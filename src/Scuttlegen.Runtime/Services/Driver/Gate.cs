namespace Scuttlegen;

/// <summary>
/// A lock for a thread that takes it again and again. Between two uses, that thread can let waiting threads go first
/// (<see cref="GiveWay"/>). If it took the lock again at once, it might keep the others out for as long as 100 ms.
/// </summary>
internal sealed class Gate
{
    /// <summary>How long a replay, or the processing of received frames, may hold the lock at a time.</summary>
    public static readonly TimeSpan LongestHold = TimeSpan.FromMilliseconds(0.25);

    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(1);

    private readonly Lock _lock = new();
    private int _waiting;

    public bool IsHeldByCurrentThread => _lock.IsHeldByCurrentThread;

    /// <summary>Takes the lock until the result is disposed.</summary>
    public Scope Enter()
    {
        if (!_lock.TryEnter()) Wait();
        return new Scope(_lock);
    }

    /// <summary>Calls a function with the lock. Returns <see langword="null"/> if the lock is not free in time.</summary>
    public T? TryRead<T>(TimeSpan timeout, Func<T> function)
        where T : class
    {
        if (!_lock.TryEnter(timeout)) return null;
        using (new Scope(_lock)) return function();
    }

    /// <summary>
    /// Waits until every waiting thread has got the lock, but no longer than 1 ms. Call it after releasing the lock and before taking it
    /// again.
    /// </summary>
    public void GiveWay()
    {
        if (Volatile.Read(ref _waiting) > 0) SpinWait.SpinUntil(() => Volatile.Read(ref _waiting) == 0, LongestPause);
    }

    private void Wait()
    {
        Interlocked.Increment(ref _waiting);
        _lock.Enter();
        Interlocked.Decrement(ref _waiting);
    }

    /// <summary>Releases the lock when it is disposed.</summary>
    public readonly ref struct Scope(Lock taken)
    {
        public void Dispose() => taken.Exit();
    }
}
