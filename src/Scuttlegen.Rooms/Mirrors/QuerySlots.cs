namespace Scuttlegen.Rooms;

/// <summary>Limits how many rooms query their mirrors at a time. A room whose decisions wait for its query passes the others.</summary>
#pragma warning disable CA1001 // The semaphores never create a wait handle.
internal sealed class QuerySlots(int count)
#pragma warning restore CA1001
{
    private readonly SemaphoreSlim _slots = new(count);

    // Only one room that is not urgent waits for the slots themselves. The others wait here.
    private readonly SemaphoreSlim _queue = new(1);

    public bool TryTake() => _slots.Wait(0);

    public void Release() => _slots.Release();

    public Task TakeAsync(CancellationToken stop) => TakeAsync(static token => Task.Delay(Timeout.InfiniteTimeSpan, token), stop);

    /// <param name="whenUrgent">Completes when the caller may pass the queue.</param>
    /// <param name="stop">Ends the wait.</param>
    public async Task TakeAsync(Func<CancellationToken, Task> whenUrgent, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        if (TryTake()) return;
        using var queueing = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var atFront = _queue.WaitAsync(queueing.Token);
        await Task.WhenAny(atFront, whenUrgent(queueing.Token)).ConfigureAwait(false);
        try
        {
            await _slots.WaitAsync(stop).ConfigureAwait(false);
        }
        finally
        {
            await queueing.CancelAsync().ConfigureAwait(false);
            await atFront.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (atFront.IsCompletedSuccessfully) _queue.Release();
        }
    }
}
