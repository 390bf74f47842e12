using System.Buffers;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats;

/// <content>
/// The cut with which the archived log begins. A peer uploads its record and snapshot (<see cref="CutUpload"/>), and then replaces the
/// <see cref="CutMessage"/>. An object store would be a second stream. A cluster cannot create one while a server is down, and creating it
/// in advance would double the cost of each room.
/// </content>
internal sealed partial class NatsArchive
{
    private CutMessage _cut = CutMessage.None;

    // Set while a part of the snapshot has arrived, and the rest has not.
    private SnapshotDownload? _download;

    public ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken = default) =>
        AskAsync<ReadOnlyMemory<byte>>("read the snapshot of", async (_, jetStream, cancel) =>
        {
            _download?.NoteWanted();
            if (_cut is not { HasSnapshot: true } cut) return default;
            var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
            if (_download?.IsOf(cut.Upload, stream.Info.Created) != true)
                _download = await BeginDownloadAsync(stream, cut, cancel).ConfigureAwait(false);
            if (_download is not { } download) return default;
            if (!download.IsComplete) await ContinueDownloadAsync(stream, cut, download, cancel).ConfigureAwait(false);
            _download = null;
            return download.IsComplete ? download.Bytes : default;
        }, cancellationToken);

    public async ValueTask EndRemovalAsync(CancellationToken cancellationToken = default) =>
        await AskAsync("delete former snapshots from", async (_, jetStream, cancel) =>
        {
            if (_cut.Position == 0 || !await EraseStrayPartsAsync(jetStream, cancel).ConfigureAwait(false)) return false;
            _cut = _cut with { HasStrayParts = false };
            if (!_cut.HoldsCovered) return true;
            var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
            var removed = _cut with { HoldsCovered = false, Deletions = LastLook.DeletionsOf(stream.Info) };
            return await PublishAsync(jetStream, removed, cancel).ConfigureAwait(false);
        }, cancellationToken).ConfigureAwait(false);

    /// <summary>Lists the parts of a snapshot. Returns <see langword="null"/> if one is missing.</summary>
    private async ValueTask<SnapshotDownload?> BeginDownloadAsync(INatsJSStream stream, CutMessage cut, CancellationToken cancel)
    {
        // If several peers have written the parts, they may be in any order. Their sizes say where each one belongs.
        var parts = await ListAsync(stream, _subjects.OfUpload(cut.Upload), first: 1, cancel).ConfigureAwait(false);
        var (ends, places, length) = (EndsOf(parts), new Dictionary<ulong, int>(), 0);
        for (var i = 0; i < cut.SnapshotParts; i++)
        {
            if (!ends.TryGetValue(_subjects.OfSnapshot(cut.Upload, i), out var part)) return null;
            (places[part.Position], length) = (length, checked(length + part.Size));
        }

        return new SnapshotDownload(cut.Upload, stream.Info.Created, places, length);
    }

    private async ValueTask ContinueDownloadAsync(INatsJSStream stream, CutMessage cut, SnapshotDownload download, CancellationToken cancel)
    {
        var reader = await ArchiveReader.OpenAsync(stream, _subjects.OfUpload(cut.Upload), download.Next, hasData: true, _requests, cancel)
            .ConfigureAwait(false);
        try
        {
            while (await reader.FetchAsync(cancel).ConfigureAwait(false) is { Count: > 0 } parts) parts.ForEach(download.Add);
        }
        finally
        {
            reader.TakeArrived().ForEach(download.Add);
        }
    }

    /// <summary>Finds the cut message among the last messages of all subjects, and checks what the stream has of the cut.</summary>
    private async ValueTask<CutMessage> ReadCutAsync(NatsJSContext jetStream, ICollection<ArchivedMessage> ends, CancellationToken cancel)
    {
        var cut = ends.Where(end => end.Subject == _subjects.Cut).Select(CutMessage.Read).FirstOrDefault(CutMessage.None);
        if (cut.RecordParts == 0) return cut;
        var (stream, complete) = await CompleteAsync(jetStream, cut, cancel).ConfigureAwait(false);
        return complete with
        {
            HasSnapshot = complete.HasSnapshot && !ends.Any(end => end.Size == 0 && _subjects.UploadOf(end.Subject) == cut.Upload),
            HasStrayParts = !_keepsHistory && (await FindStrayPartsAsync(stream, ends, cut, cancel).ConfigureAwait(false)).Count > 0,
        };
    }

    /// <summary>Whether more messages are deleted than the last cut has deleted, although no peer is writing a cut.</summary>
    private bool HasUnexplainedDeletions(INatsJSStream stream, ICollection<ArchivedMessage> ends) =>
        LastLook.DeletionsOf(stream.Info) != _cut.Deletions
        && !_cut.HoldsCovered
        && ends.All(end => _subjects.UploadOf(end.Subject) is not { } upload || upload == _cut.Upload);

    /// <summary>Replaces the cut message.</summary>
    /// <returns>Whether it was replaced. It was not if another peer has replaced it since the last look.</returns>
    private async ValueTask<bool> PublishAsync(NatsJSContext jetStream, CutMessage cut, CancellationToken cancel)
    {
        var position = await PublishAsync(jetStream, _subjects.Cut, default, cut.ToHeaders(), _cut.Position, cancel).ConfigureAwait(false);
        if (position > 0) _cut = cut with { Position = position };
        return position > 0;
    }

    /// <summary>Reads the record of a cut, and checks that its snapshot is there. Asks the leader: a replica may be behind.</summary>
    private async ValueTask<(INatsJSStream Stream, CutMessage Cut)> CompleteAsync(
        NatsJSContext jetStream, CutMessage cut, CancellationToken cancel)
    {
        var request = new StreamInfoRequest { SubjectsFilter = _subjects.OfUpload(cut.Upload) };
        var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel, request).ConfigureAwait(false);
        var record = await ReadRecordAsync(stream, cut.Upload, cut.RecordParts, cancel).ConfigureAwait(false);
        var hasSnapshot = !record.IsEmpty
            && cut.SnapshotParts > 0
            && stream.Info.State.Subjects is { } stored
            && Enumerable.Range(0, cut.SnapshotParts).All(part => stored.ContainsKey(_subjects.OfSnapshot(cut.Upload, part)));
        return (stream, cut with { Record = record, HasSnapshot = hasSnapshot });
    }

    /// <summary>Reads the record of an upload. It is empty if the stream lacks one of its parts.</summary>
    private async ValueTask<ReadOnlyMemory<byte>> ReadRecordAsync(INatsJSStream stream, Guid upload, int parts, CancellationToken cancel)
    {
        var record = new ArrayBufferWriter<byte>();
        for (var i = 0; i < parts; i++)
        {
            var request = new StreamMsgGetRequest { Seq = 1, NextBySubj = _subjects.OfRecord(upload, i) };
            if (await GetAsync(stream, request, cancel).ConfigureAwait(false) is not { } part) return default;
            record.Write(part.Data.Span);
        }

        return record.WrittenMemory;
    }

    /// <summary>Asks for the state of the stream, and then reads the headers of the parts of uploads.</summary>
    private async ValueTask<(INatsJSStream Stream, List<ArchivedMessage> Parts)> ListPartsAsync(
        NatsJSContext jetStream, string subjects, CancellationToken cancel)
    {
        var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
        return (stream, await ListAsync(stream, subjects, first: 1, cancel).ConfigureAwait(false));
    }
}
