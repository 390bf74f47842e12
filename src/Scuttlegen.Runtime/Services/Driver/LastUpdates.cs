using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen;

/// <summary>Waits for the storage when a store or its process ends, and finds out whether dispatched updates are lost.</summary>
/// <param name="replica">The peer.</param>
/// <param name="gate">Its lock.</param>
/// <param name="durable">The callers that wait until an update is durable.</param>
/// <param name="readFault">Returns why the store has stopped, if it has.</param>
/// <param name="countTurns">Returns how many turns are stored. It needs no lock.</param>
[SuppressMessage("Design", "CA1001", Justification = "The source has no timer, and a turn may use its token after the store has closed.")]
internal sealed class LastUpdates<TState>(
    Replica<TState> replica, Gate gate, UpdateWaiters durable, Func<StoreFaultedException?> readFault, Func<long> countTurns)
{
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _abandoned = new();

    // The number of the last update whose caller has not waited for it to be durable.
    private ulong _lastUnawaited;

    // How many turns were stored when a wait gave up. The closing that follows a signal need not wait as long again.
    private long _stalledAt = -1;

    /// <summary>Cancelled when closing no longer waits for the storage.</summary>
    public CancellationToken Abandoned => _abandoned.Token;

    private bool ArePending => readFault() is null && replica.WrittenCount > replica.DurableCount;

    public Task AbandonAsync() => _abandoned.CancelAsync();

    /// <summary>Notes a dispatch whose caller will not learn whether it becomes durable. Needs the lock.</summary>
    /// <param name="writtenBefore">The number of updates before it. A local or a refused action adds none.</param>
    public void NoteUnawaited(ulong writtenBefore)
    {
        if (replica.WrittenCount > writtenBefore) _lastUnawaited = replica.WrittenCount;
    }

    /// <summary>
    /// Takes the lock, and returns a task that does not need it. The task ends when the updates written so far are durable, or the
    /// store has stopped. Its result is <see langword="false"/> if the storage has stalled before that.
    /// </summary>
    public Task<bool> WaitUntilDurableAsync(TimeProvider time)
    {
        using var held = gate.Enter();
        return WaitWhileStoringAsync(ArePending ? durable.WaitFor(replica.WrittenCount) : Task.CompletedTask, time);
    }

    /// <summary>Waits for the last turn, but only if some updates are not durable yet.</summary>
    /// <returns><see langword="false"/> if the storage has stalled.</returns>
    public Task<bool> WaitForTurnsAsync(Task loop, TimeProvider time)
    {
        using var held = gate.Enter();
        return WaitWhileStoringAsync(ArePending ? loop : Task.CompletedTask, time);
    }

    /// <summary>Call this after closing. It throws only once, because a host and its container both dispose a store.</summary>
    /// <exception cref="StoreFaultedException">Updates are not durable, although their dispatch has returned.</exception>
    public void ThrowIfLost()
    {
        using var held = gate.Enter();
        if (_lastUnawaited <= replica.DurableCount) return;
        var count = _lastUnawaited - replica.DurableCount;
        _lastUnawaited = 0;

        // A storage that has stalled ends with a cancellation, if it ends at all.
        var cause = readFault()?.InnerException is { } failure and not OperationCanceledException
            ? failure
            : new TimeoutException($"The storage has made no progress for {LongestStall.TotalSeconds} seconds.");
        throw new StoreFaultedException(
            $"The store '{replica.Table.StoreName}' has closed without storing its last updates ({count}). "
            + $"Open it again once the cause is gone, and repeat the actions that it lacks. The cause: {cause.Message}",
            cause);
    }

    private async Task<bool> WaitWhileStoringAsync(Task end, TimeProvider time)
    {
        var (turns, since) = (countTurns(), time.GetTimestamp());
        while (!end.IsCompleted)
        {
            var (now, stored) = (time.GetTimestamp(), countTurns());
            if (stored != turns) (turns, since) = (stored, now);
            if (time.GetElapsedTime(since, now) >= LongestStall) Volatile.Write(ref _stalledAt, stored);
            if (stored == Volatile.Read(ref _stalledAt)) return false;

            // A failure of the storage has stopped the store, which reports it.
            await end.WaitAsync(ProgressInterval, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return true;
    }
}
