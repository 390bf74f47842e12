using NATS.Client.JetStream;

namespace Scuttlegen.Nats;

/// <content>
/// Deletes uploads (<see cref="CutUpload"/>) that have failed, and those of former cuts. Their snapshots may hold erased data.
/// An upload can replace only the cut message that was the last one when the upload began. After another message has replaced that one,
/// the upload is <i>outdated</i>. No peer can complete it any more, so any peer may delete it. To delete an upload that may not be
/// outdated, a peer first repeats the cut message (<see cref="OutdateUploadsAsync"/>).
/// </content>
internal sealed partial class NatsArchive
{
    /// <summary>Whether a message is a part of an outdated upload, or of a former cut.</summary>
    private bool IsOutdated(ArchivedMessage message) =>
        message.Position < _cut.Position && _subjects.UploadOf(message.Subject) is { } upload && upload != _cut.Upload;

    /// <summary>Finds the parts of the uploads that are not the cut, and cannot replace its message either.</summary>
    private async ValueTask<List<ArchivedMessage>> FindStrayPartsAsync(
        INatsJSStream stream, IEnumerable<ArchivedMessage> messages, CutMessage cut, CancellationToken cancel)
    {
        var stray = new List<ArchivedMessage>();
        foreach (var parts in messages.GroupBy(message => _subjects.UploadOf(message.Subject)))
        {
            if (parts.Key is not { } upload || upload == cut.Upload) continue;
            if (parts.Any(part => part.Position < cut.Position) || !await CanReplaceAsync(upload, parts).ConfigureAwait(false))
                stray.AddRange(parts);
        }

        return stray;

        // A slow peer may write all its parts after the cut message. Only the id shows which message its upload was to replace.
        async ValueTask<bool> CanReplaceAsync(Guid upload, IEnumerable<ArchivedMessage> parts)
        {
            var recordParts = parts.Count(part => !_subjects.IsSnapshot(part.Subject));
            var record = await ReadRecordAsync(stream, upload, recordParts, cancel).ConfigureAwait(false);

            // The server of the other peer may have another max_payload.
            int[] likelyPartBytes = [_maxFrameBytes, parts.Max(static part => part.Size)];
            return likelyPartBytes.Any(partBytes => CutUpload.Replaces(upload, record.Span, partBytes, cut.Position));
        }
    }

    /// <summary>Deletes stray parts until none is left: a slow peer may add a part just before its reservation is deleted.</summary>
    /// <returns>Whether none is left. If not, another peer has written another cut, and deletes the rest.</returns>
    private async ValueTask<bool> EraseStrayPartsAsync(NatsJSContext jetStream, CancellationToken cancel)
    {
        while (true)
        {
            var (stream, parts) = await ListPartsAsync(jetStream, _subjects.Uploads, cancel).ConfigureAwait(false);
            var stray = await FindStrayPartsAsync(stream, parts, _cut, cancel).ConfigureAwait(false);
            if (stray.Count == 0) return true;
            if (stray.TrueForAll(IsOutdated) || await OutdateUploadsAsync(jetStream, stray, cancel).ConfigureAwait(false))
            {
                await EraseAsync(jetStream, stray.Select(static part => part.Position), cancel).ConfigureAwait(false);
            }
            else if (await ReadNewCutAsync(jetStream, _cut.Position, cancel).ConfigureAwait(false) is { } cut && cut.Upload == _cut.Upload)
            {
                _cut = cut with { Record = _cut.Record, HasSnapshot = _cut.HasSnapshot };
            }
            else
            {
                await EraseAsync(jetStream, stray.Where(IsOutdated).Select(static part => part.Position), cancel).ConfigureAwait(false);
                return false;
            }
        }
    }

    /// <summary>Repeats the cut message, so that all uploads that have begun are outdated.</summary>
    /// <param name="jetStream">The connection.</param>
    /// <param name="parts">The parts that are to be deleted. The largest goes first if the stream has no room for the message.</param>
    /// <param name="cancel">Cancels the call.</param>
    /// <returns>Whether it was repeated. It was not if another peer has replaced it since the last look.</returns>
    private async ValueTask<bool> OutdateUploadsAsync(NatsJSContext jetStream, List<ArchivedMessage> parts, CancellationToken cancel)
    {
        var former = _cut.Position;
        try
        {
            await CheckRoomAsync(jetStream, MessageOverhead, cancel).ConfigureAwait(false);
            if (!await PublishAsync(jetStream, _cut, cancel).ConfigureAwait(false)) return false;
        }
        catch (NatsJSApiException full) when (ArchiveErrors.IsFull(full.Error))
        {
            // A peer that is uploading has no room for its cut message either. If it finds room later, it notices the missing part. But the
            // last room may have gone to its cut message.
            if (await ReadNewCutAsync(jetStream, former, cancel).ConfigureAwait(false) is not null) return false;
            await EraseAsync(jetStream, [parts.MaxBy(static part => part.Size).Position], cancel).ConfigureAwait(false);
            if (!await PublishAsync(jetStream, _cut, cancel).ConfigureAwait(false)) return false;
        }

        // An upload that never fits is tried again and again. Its tries must not fill the stream with cut messages.
        if (former > 0) await EraseAsync(jetStream, [former], cancel).ConfigureAwait(false);
        return true;
    }

    /// <summary>Deletes an upload if the cut message at <paramref name="replaced"/> was replaced by one that does not name it.</summary>
    private async ValueTask EraseIfOutdatedAsync(NatsJSContext jetStream, CutUpload upload, ulong replaced, CancellationToken cancel)
    {
        if (await ReadNewCutAsync(jetStream, replaced, cancel).ConfigureAwait(false) is not { } cut || cut.Upload == upload.Id) return;
        var (_, parts) = await ListPartsAsync(jetStream, _subjects.OfUpload(upload.Id), cancel).ConfigureAwait(false);
        await EraseAsync(jetStream, parts.Select(static part => part.Position), cancel).ConfigureAwait(false);
    }

    /// <summary>Reads the last cut message, if it is after a position.</summary>
    private async ValueTask<CutMessage?> ReadNewCutAsync(NatsJSContext jetStream, ulong after, CancellationToken cancel)
    {
        var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
        var messages = await ListAsync(stream, _subjects.Cut, after + 1, cancel).ConfigureAwait(false);
        return messages is [.., var last] ? CutMessage.Read(last) : null;
    }
}
