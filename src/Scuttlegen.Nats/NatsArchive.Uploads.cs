using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <content>
/// Writes uploads (<see cref="CutUpload"/>).
/// A slow peer must not add a part of its snapshot after a newer cut, which may have erased data. But JetStream 2.9 lets a message depend
/// only on its own subject. So the peer first <i>reserves</i> the subject of each part with an empty message, then checks that the cut
/// message is still the same, and then adds each part on condition that its reservation is there. The writer of a newer cut deletes the
/// reservations. After that, the server refuses the parts.
/// </content>
internal sealed partial class NatsArchive
{
    public ValueTask<bool> WriteCutAsync(
        ReadOnlyMemory<byte> cut,
        ReadOnlyMemory<byte> snapshot,
        IReadOnlyDictionary<Source, ulong> covered,
        CancellationToken cancellationToken = default) =>
        AskAsync("write a snapshot to", async (_, jetStream, cancel) =>
        {
            // If the stream keeps its history, no peer deletes an upload. So a later try can always continue it.
            var replaced = _cut.Position;
            var upload = new CutUpload(_subjects, cut, snapshot, _maxFrameBytes, _keepsHistory ? null : replaced);
            try
            {
                if (await UploadAsync(jetStream, upload, covered, cancel).ConfigureAwait(false)) return true;
            }
            catch (NatsJSApiException) when (!_keepsHistory)
            {
                // The upload was refused, and its parts would take the room of updates. If the server did not answer at all, they stay for
                // the next try.
                var (_, parts) = await ListPartsAsync(jetStream, _subjects.OfUpload(upload.Id), cancel).ConfigureAwait(false);
                if (parts.Count > 0) await OutdateUploadsAsync(jetStream, parts, cancel).ConfigureAwait(false);
                await EraseIfOutdatedAsync(jetStream, upload, replaced, cancel).ConfigureAwait(false);
                throw;
            }

            if (!_keepsHistory) await EraseIfOutdatedAsync(jetStream, upload, replaced, cancel).ConfigureAwait(false);
            return false;
        }, cancellationToken);

    /// <summary>Writes the parts that the stream lacks, and then the cut message that names them.</summary>
    /// <returns>Whether the stream has the whole cut now. If not, the stream has changed since the last look.</returns>
    private async ValueTask<bool> UploadAsync(
        NatsJSContext jetStream, CutUpload upload, IReadOnlyDictionary<Source, ulong> covered, CancellationToken cancel)
    {
        NatsJSApiException? refusal = null;
        while (true)
        {
            // Ask the account first. Otherwise the parts that another peer adds meanwhile would count twice: as missing, and as stored.
            var roomInAccount = await FindRoomInAccountAsync(jetStream, cancel).ConfigureAwait(false);
            var (stream, stored) = await ListPartsAsync(jetStream, _subjects.OfUpload(upload.Id), cancel).ConfigureAwait(false);
            var ends = EndsOf(stored);
            var missing = upload.FindMissing(ends);

            // The cut message is written twice: now, and when the covered entries are deleted.
            var bytes = missing.Sum(static part => (long)part.Data.Length + MessageOverhead) + (2 * MessageOverhead);

            // A refusal comes from a limit that a peer cannot ask for, such as that of the server. It is not known how much is left there.
            var shortage = refusal is null ? FindShortage(stream, roomInAccount, bytes) : new Shortage(bytes, refusal);
            if (shortage is not null && !await MakeRoomAsync(jetStream, shortage, upload, covered, cancel).ConfigureAwait(false))
                return false;
            try
            {
                _size += bytes;
                await BeginPartsAsync(jetStream, missing.Where(part => !ends.ContainsKey(part.Subject)), cancel).ConfigureAwait(false);
                if (!_keepsHistory && !await FillReservationsAsync(jetStream, upload, cancel).ConfigureAwait(false)) return false;
                if (!await PublishAsync(jetStream, upload.Message, cancel).ConfigureAwait(false)) return false;
                break;
            }
            catch (NatsJSApiException full) when (refusal is null && !_keepsHistory && ArchiveErrors.IsFull(full.Error))
            {
                refusal = full;
            }
        }

        // The caller deletes the covered entries next. So make sure that nobody has deleted a part during the upload.
        (_, _cut) = await CompleteAsync(jetStream, _cut, cancel).ConfigureAwait(false);
        return _cut.HasSnapshot;
    }

    /// <summary>Writes the record, and reserves the subjects of the snapshot. If the stream keeps its history, writes all parts.</summary>
    private async ValueTask BeginPartsAsync(
        NatsJSContext jetStream, IEnumerable<(string Subject, ReadOnlyMemory<byte> Data)> parts, CancellationToken cancel)
    {
        // If another peer has added a message meanwhile, the server does not take this one.
        foreach (var (subject, data) in parts)
        {
            var isReserved = !_keepsHistory && _subjects.IsSnapshot(subject);
            await PublishAsync(jetStream, subject, isReserved ? default : data, headers: null, previous: 0, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Replaces the reservations of an upload by its parts.</summary>
    /// <returns>Whether the stream has all parts now.</returns>
    private async ValueTask<bool> FillReservationsAsync(NatsJSContext jetStream, CutUpload upload, CancellationToken cancel)
    {
        var (stream, messages) = await ListPartsAsync(jetStream, _subjects.OfUpload(upload.Id), cancel).ConfigureAwait(false);
        if (await IsCutReplacedAsync().ConfigureAwait(false)) return false;
        var ends = EndsOf(messages);
        foreach (var (subject, data) in upload.Parts)
        {
            if (!ends.TryGetValue(subject, out var end)) return false;
            if (end.Size > 0) continue;

            // If the part is refused, another peer has either written it or deleted the reservation.
            if (await PublishAsync(jetStream, subject, data, headers: null, end.Position, cancel).ConfigureAwait(false) == 0
                && await IsCutReplacedAsync().ConfigureAwait(false)) return false;
        }

        (_, messages) = await ListPartsAsync(jetStream, _subjects.OfUpload(upload.Id), cancel).ConfigureAwait(false);
        ends = EndsOf(messages);
        if (upload.FindMissing(ends).Count > 0) return false;

        // Leave one message on each subject.
        var reservations = messages.Where(message => message.Position < ends[message.Subject].Position);
        var overwrites = !_options.FastCompaction || reservations.Any(static message => message.Size > 0);
        await DeleteAsync(jetStream, reservations.Select(static message => message.Position), overwrites, cancel).ConfigureAwait(false);
        return true;

        async ValueTask<bool> IsCutReplacedAsync()
        {
            var request = new StreamMsgGetRequest { Seq = _cut.Position + 1, NextBySubj = _subjects.Cut };
            return await GetAsync(stream, request, cancel).ConfigureAwait(false) is not null;
        }
    }
}
