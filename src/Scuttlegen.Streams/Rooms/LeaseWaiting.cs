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

    /// <returns>Whether the store is up to date. If not, it has closed, or the host does not serve it.</returns>
    public static async Task<bool> TryCatchUpAsync<TStore>(this RoomLease<TStore> lease, CancellationToken cancellationToken)
        where TStore : IGossipStore
    {
        try
        {
            return await lease.Store.Sync.TryCatchUpAsync(cancellationToken).ConfigureAwait(false) is null;
        }
        catch (Exception) when (lease.Ended.IsCompleted)
        {
            return false;
        }
    }
}
