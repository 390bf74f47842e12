using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Waits for the sync status of a leased room.</summary>
internal static class LeaseWaiting
{
    public static bool HasUnsentWork(this SyncStatus status) => status.PendingCount + status.PendingFiles > 0;

    /// <summary>Waits for a status, or until the store closes.</summary>
    public static async Task WaitUntilAsync<TStore>(
        this RoomLease<TStore> lease, Predicate<SyncStatus> isWanted, CancellationToken cancellationToken)
        where TStore : IGossipStore
    {
        var found = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watch = lease.Store.Sync.Subscribe(status =>
        {
            if (isWanted(status)) found.TrySetResult();
        });
        await Task.WhenAny(found.Task, lease.Ended).WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Waits for some work, unless the store closes or the host stops serving it first.</summary>
    /// <returns>Whether the work is done.</returns>
    public static async Task<bool> TryAsync<TStore>(
        this RoomLease<TStore> lease, Func<CancellationToken, Task> work, CancellationToken cancellationToken)
        where TStore : IGossipStore
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var working = work(end.Token);
        var blocked = lease.WaitUntilAsync(
            static status => status.Phase is not (SyncPhase.Offline or SyncPhase.CatchingUp or SyncPhase.UpToDate)
                && status.Cause != SyncCause.Throttled,
            end.Token);
        var first = await Task.WhenAny(working, blocked).ConfigureAwait(false);
        await end.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(working, blocked).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!lease.Ended.IsCompleted) await first.ConfigureAwait(false);
        return working.IsCompletedSuccessfully;
    }
}
