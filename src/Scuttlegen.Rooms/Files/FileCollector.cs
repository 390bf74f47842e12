using System.Runtime.ExceptionServices;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>Scans each changed room with files once a day, and deletes the files that it has not named for too long.</summary>
internal sealed class FileCollector<TState>(RoomHost<TState> host, HostFiles files)
{
    private const int MostAtOnce = 64;

    // A room in which work is waiting, or whose scan has failed, is scanned again after this time.
    private const long RetrySeconds = 60 * 60;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    // A failing scan is repeated within the hour. An older failure is of a room that has no files left, or that another instance took.
    private static readonly TimeSpan Remembered = TimeSpan.FromSeconds(2 * RetrySeconds);

    private readonly Failures<string, Exception> _failed = new(host.Parts.Time, new Backoff(Remembered, Remembered));

    /// <summary>Does all that is due. Then throws while the scan of a room keeps failing, so that the health check names the job.</summary>
    public async Task CollectAndReportAsync(CancellationToken stop)
    {
        await CollectAsync(stop).ConfigureAwait(false);
        _failed.Forget((room, _) => _failed.IsDue(room));
        if (_failed.Oldest is { } lasting) ExceptionDispatchInfo.Throw(lasting.Why);
    }

    /// <summary>Does all that is due.</summary>
    public async Task CollectAsync(CancellationToken stop)
    {
        while (await files.List.FindDueScansAsync(files.Now, MostAtOnce).ConfigureAwait(false) is [_, ..] scans)
        {
            foreach (var scan in scans) await files.List.PlanScanAsync(scan.Room, files.Now + RetrySeconds).ConfigureAwait(false);
            var byRoom = scans.ToDictionary(static scan => scan.Room);
            await ForEachAsync(byRoom.Keys, (room, token) => ScanAndNoteAsync(byRoom[room], token), stop).ConfigureAwait(false);
        }

        var withDeletions = await files.List.FindRoomsWithDeletionsAsync().ConfigureAwait(false);
        await ForEachAsync(withDeletions, files.DeleteMarkedAsync, stop).ConfigureAwait(false);
    }

    private async Task ScanAndNoteAsync(FileScan scan, CancellationToken stop)
    {
        try
        {
            await ScanAsync(scan, stop).ConfigureAwait(false);
            _failed.Forget(scan.Room);
        }
        catch (Exception failure)
        {
            _failed.Note(scan.Room, failure);
            throw;
        }
    }

    private async Task ScanAsync(FileScan scan, CancellationToken stop)
    {
        var began = files.Now;
        var expired = began - (long)files.Limits.KeepRemovedFiles.TotalSeconds;
        await host.Parts.KeptFiles!.RenewAsync(scan.Room, stop).ConfigureAwait(false);
        if (await host.Rooms.FindVersionAsync(scan.Room).ConfigureAwait(false) is not { } version)
        {
            // The application has kept files of a deleted room, or an upload has begun during the deletion.
            await files.List.AbandonAsync(scan.Room, expired).ConfigureAwait(false);
        }
        else if (!scan.Version.AsSpan().SequenceEqual(version)
            || await files.List.HasExpiredAsync(scan.Room, expired).ConfigureAwait(false))
        {
            var (named, isQuiet) = await host.Router.FindFilesAsync(scan.Room, stop).ConfigureAwait(false);
            if (named is not null) await NoteScanAsync(scan.Room, version, named, began).ConfigureAwait(false);
            else if (!isQuiet) return;
        }

        await files.List.PlanScanAsync(scan.Room, began + FileScan.IntervalSeconds).ConfigureAwait(false);
    }

    private async Task NoteScanAsync(string room, byte[] version, IReadOnlySet<Attachment> named, long began)
    {
        // Only the application can say that its database no longer needs a file.
        var decided = host.Parts.Settings.KeptFiles is [] ? await host.Parts.DecidedFiles.ListAsync(room).ConfigureAwait(false) : [];
        await files.List.NoteScanAsync(room, version, named.Concat(decided).ToHashSet(), files.Limits, began).ConfigureAwait(false);
    }

    private Task ForEachAsync(IEnumerable<string> rooms, Func<string, CancellationToken, Task> work, CancellationToken stop) =>
        host.Parts.Supervisor.RunForEachAsync(rooms, new RoomJob(work, host.Parts.Logger.FilesNotCollected) { Patience = Patience }, stop);
}
