using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <content>Shows rooms in a user interface.</content>
public sealed partial class RoomSet<TStore>
{
    /// <summary>Creates an object for data binding that keeps one room open. Choose it with <see cref="BoundRoom{T}.Name"/>.</summary>
    /// <typeparam name="T">The view model of an open room.</typeparam>
    /// <param name="create">Creates the view model each time a room has opened, on the thread of the user interface.</param>
    public BoundRoom<T> Bind<T>(Func<TStore, T> create)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(create);
        return new BoundRoom<T>(
            async (room, report, cancellationToken) =>
            {
                var progress = new Progress<double>(share => report(new RoomPlaceholder { Progress = share }));
                var delays = new Progress<(SyncCause, string)>(delay => report(new RoomPlaceholder { Delay = delay }));
                var lease = await OpenAsync(room, progress, delays, cancellationToken).ConfigureAwait(continueOnCapturedContext: true);
                await WaitForContentAsync(lease, report, cancellationToken).ConfigureAwait(false);
                return new(() => create(lease.Store), lease.Ended, () => lease.DisposeAsync().AsTask());
            },
            (room, cancellationToken) => _rooms[room].WhenHeldAsync(cancellationToken),
            _indexOptions.TimeProvider);
    }

    /// <summary>After an interrupted first sync, a room opens without its content. Ends the lease if the wait is cancelled.</summary>
    private static async Task WaitForContentAsync(RoomLease<TStore> lease, Action<RoomPlaceholder> report, CancellationToken left)
    {
        try
        {
            // Updates without any contact are from a storage that has kept no sync status, such as that of an early release.
            var (status, statistics) = (lease.Store.Sync.Status, lease.Store.Statistics);
            if (status.LastContact is null && statistics.Updates + statistics.UpdatesCut > 0) return;
            if (!MayShow(status)) await lease.WaitUntilAsync(MayShow, left).ConfigureAwait(false);
        }
        catch
        {
            await lease.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        bool MayShow(SyncStatus status)
        {
            if (status.HasSynced || status.HasUnsentWork() || !status.Rejected.IsEmpty) return true;

            // The application needs the store to ask for an upgrade or a room key.
            if (status is { Phase: SyncPhase.UpgradeRequired } or { Cause: SyncCause.MissingRoomKey }) return true;
            report(status.Phase switch
            {
                SyncPhase.SignedOut or SyncPhase.LockedOut => new() { Failure = new UnauthorizedAccessException(status.Detail) },
                SyncPhase.Offline or SyncPhase.Stalled => new() { Delay = (status.Cause, status.Detail) },
                _ => new() { Progress = status.Progress },
            });
            return false;
        }
    }
}
