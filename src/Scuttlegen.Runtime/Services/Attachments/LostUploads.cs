using Microsoft.Extensions.Logging;

namespace Scuttlegen.Attachments;

/// <summary>
/// Notices that the host was restored from a backup that lacks files of this device. A backup lacks the latest uploads first, so one
/// request for each connection is enough.
/// </summary>
internal sealed class LostUploads(FileCache cache, IAttachmentServer? server, IAttachmentOwner owner, ILogger logger)
{
    private int _isDue = 1;

    // The last upload before a connection on which the host has not answered yet. Later ones say nothing of a backup.
    private long? _lastUpload;

    /// <summary>The number of this device's latest upload; 0 if it keeps no file that it has uploaded.</summary>
    public long LastUpload => cache.List().Select(static cached => cached.Record.UploadNumber).DefaultIfEmpty().Max();

    public void ConnectionChanged() => Volatile.Write(ref _isDue, 1);

    /// <summary>Returns the files that the host may have lost, and that the state still names. Only the uploads' loop calls it.</summary>
    public async Task<List<Attachment>> FindAsync(CancellationToken cancellationToken)
    {
        if (server is null || Interlocked.Exchange(ref _isDue, 0) == 0) return [];
        var last = _lastUpload ??= LastUpload;
        var sent = cache.List().Select(static cached => cached.Record)
            .Where(record => record.UploadNumber > 0 && record.UploadNumber <= last && !record.IsUnsent)
            .OrderBy(static record => record.UploadNumber).Select(static record => record.File!.Value).ToList();
        if (sent.Count > 0) sent = sent.FindAll(owner.FindNamed());
        try
        {
            var isLost = sent is [.., var latest] && await server.ReserveAsync(latest, cancellationToken).ConfigureAwait(false) is [_, ..];
            _lastUpload = null;
            return isLost ? sent : [];
        }
        catch (AttachmentUnavailableException failure)
        {
            // The user may be offline, or no longer a writer. The next connection asks again.
            logger.UploadsNotChecked(failure.Message);
            return [];
        }
    }
}
