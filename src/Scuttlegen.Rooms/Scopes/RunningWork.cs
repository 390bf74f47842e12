namespace Scuttlegen.Rooms;

/// <summary>Counts the calls of the application's code. A room does not wait for one that it cancels, so they can outlive it.</summary>
internal sealed class RunningWork
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private TaskCompletionSource? _idle;
    private int _count;

    public Task<T> StartAsync<T>(Func<Task<T>> work)
    {
        lock (_gate) _count++;
        return CleanContext.RunAsync(() => RunAsync(work));
    }

    /// <summary>Lets cancelled calls end before the application disposes their services. It gives up on those that hang.</summary>
    public async Task DrainAsync(TimeProvider watchdog, CancellationToken cancellationToken) => await WhenIdleAsync()
        .WaitAsync(Patience, watchdog, cancellationToken)
        .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private Task WhenIdleAsync()
    {
        lock (_gate) return _count == 0 ? Task.CompletedTask : (_idle ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    private async Task<T> RunAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work().ConfigureAwait(false);
        }
        finally
        {
            lock (_gate)
            {
                if (--_count == 0) Interlocked.Exchange(ref _idle, null)?.SetResult();
            }
        }
    }
}
