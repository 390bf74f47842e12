namespace Scuttlegen;

/// <summary>Calls a function every ten minutes on the thread pool, unless its last call is still running.</summary>
internal sealed class PeriodicCheck : IAsyncDisposable
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _gate = new();
    private readonly Func<CancellationToken, Task> _check;
    private readonly ITimer _timer;
    private Task _running = Task.CompletedTask;

    /// <param name="time">The store's clock.</param>
    /// <param name="first">The time until the first call.</param>
    /// <param name="check">Handles its own failures. Its token is cancelled at closing.</param>
    public PeriodicCheck(TimeProvider time, TimeSpan first, Func<CancellationToken, Task> check)
    {
        _check = check;
        _timer = time.CreateTimer(Begin, null, first, Interval);
    }

    /// <summary>Cancels the running call, and waits for its end.</summary>
    public ValueTask DisposeAsync()
    {
        _timer.Dispose();
        _closing.Cancel();
        lock (_gate) return new ValueTask(_running);
    }

    private void Begin(object? state)
    {
        lock (_gate)
        {
            if (_closing.IsCancellationRequested || !_running.IsCompleted) return;
            _running = Task.Run(() => _check(_closing.Token));
        }
    }
}
