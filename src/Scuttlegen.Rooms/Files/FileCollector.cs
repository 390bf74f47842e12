namespace Scuttlegen.Rooms;

/// <summary>Scans each changed room with files once a day, and deletes the files that it has not named for too long.</summary>
internal sealed class FileCollector<TState>(RoomHost<TState> host, HostFiles files)
{
    private const int MostAtOnce = 64;

    // A room in which work is waiting, or whose scan has failed, is scanned again after this time.
    private const long RetrySeconds = 60 * 60;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    /// <summary>Runs until it is stopped.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(Interval, host.Parts.Time);
        while (await timer.WaitForNextTickAsync(stop).ConfigureAwait(false))
        {
            if (host.Router.CollectsFiles) await TryAsync(room: null, () => CollectAsync(stop), stop).ConfigureAwait(false);
        }
    }

    /// <summary>Does all that is due.</summary>
    public async Task CollectAsync(CancellationToken stop)
    {
        while (await files.List.FindDueScansAsync(files.Now, files.Limits, MostAtOnce).ConfigureAwait(false) is [_, ..] scans)
        {
            foreach (var scan in scans)
            {
                await files.List.PlanScanAsync(scan.Room, files.Now + RetrySeconds).ConfigureAwait(false);
                await TryAsync(scan.Room, () => ScanAsync(scan, stop), stop).ConfigureAwait(false);
            }
        }

        foreach (var room in await files.List.FindRoomsWithDeletionsAsync().ConfigureAwait(false))
            await TryAsync(room, () => files.DeleteMarkedAsync(room, stop), stop).ConfigureAwait(false);
    }

    private async Task ScanAsync(FileScan scan, CancellationToken stop)
    {
        var began = files.Now;
        if (await host.Rooms.FindVersionAsync(scan.Room).ConfigureAwait(false) is not { } version)
        {
            // An upload has begun while the room was being deleted.
            await files.List.AbandonAsync(scan.Room).ConfigureAwait(false);
            return;
        }

        if (scan.HasExpired || !scan.Version.AsSpan().SequenceEqual(version))
        {
            var (named, isQuiet) = await host.Router.FindFilesAsync(scan.Room, stop).ConfigureAwait(false);
            if (named is not null) await files.List.NoteScanAsync(scan.Room, version, named, files.Limits, began).ConfigureAwait(false);
            else if (!isQuiet) return;
        }

        await files.List.PlanScanAsync(scan.Room, began + FileScan.IntervalSeconds).ConfigureAwait(false);
    }

    private async Task TryAsync(string? room, Func<Task> work, CancellationToken stop)
    {
        try
        {
            await work().ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            host.Parts.Logger.FilesNotCollected(failure, room);
        }
    }
}
