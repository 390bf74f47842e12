using NATS.Client.JetStream;

namespace Scuttlegen.Nats;

/// <content>The room that is left in a stream with a limit (<see cref="NatsArchiveOptions.Capacity"/>), and in its account.</content>
internal sealed partial class NatsArchive
{
    // The most bytes that a message takes in the stream beside its data: headers, subject, the server's own record, and a reservation.
    private const int MessageOverhead = 1024;

    // The limit of the stream in bytes; 0 or less if it has none.
    private long _capacity;

    // The size of the stream when this peer last asked, plus what this peer has added since.
    private long _size;

    private void NoteSize(INatsJSStream stream) => (_capacity, _size) = (stream.Info.Config.MaxBytes, stream.Info.State.Bytes);

    /// <summary>
    /// Throws if the stream has no room for further bytes. The server's own check is not enough: in versions 2.9 and early 2.10, it does
    /// not count the subject. It takes a message that is a little too large, and then deletes the first message of the stream.
    /// </summary>
    private async ValueTask CheckRoomAsync(NatsJSContext jetStream, long bytes, CancellationToken cancellationToken)
    {
        // Other peers add messages, too. So ask each time, once the stream is half full.
        if (_capacity > 0 && _size + bytes > _capacity / 2)
            NoteSize(await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancellationToken).ConfigureAwait(false));
        if (_capacity > 0 && _size + bytes > _capacity) throw ArchiveErrors.StreamIsFull();
        _size += bytes;
    }

    /// <summary>How many more bytes the account may store; <see langword="null"/> if it has no limit, or one for each tier.</summary>
    private static async ValueTask<long?> FindRoomInAccountAsync(NatsJSContext jetStream, CancellationToken cancel)
    {
        var account = await jetStream.GetAccountInfoAsync(cancel).ConfigureAwait(false);
        return account.Limits.MaxStorage > 0 ? account.Limits.MaxStorage - (long)account.Storage : null;
    }

    /// <summary>How much room the stream or its account lacks for further bytes; <see langword="null"/> if they fit.</summary>
    private Shortage? FindShortage(INatsJSStream stream, long? roomInAccount, long bytes)
    {
        // Each replica counts towards the limit of the account.
        NoteSize(stream);
        var inStream = _capacity > 0 ? _size + bytes - _capacity : 0;
        var inAccount = bytes - (roomInAccount / Math.Max(1, stream.Info.Config.NumReplicas)) ?? 0;
        return inStream <= 0 && inAccount <= 0 ? null
            : inStream >= inAccount ? new Shortage(inStream, ArchiveErrors.StreamIsFull())
            : new Shortage(inAccount, ArchiveErrors.AccountIsFull());
    }

    /// <summary>Deletes as many covered entries and other snapshots as an upload needs. Deletes nothing if all are too few.</summary>
    /// <param name="jetStream">The connection.</param>
    /// <param name="shortage">The room that the upload lacks.</param>
    /// <param name="upload">The upload.</param>
    /// <param name="covered">The last sequence of each feed that its snapshot covers.</param>
    /// <param name="cancel">Cancels the call.</param>
    /// <returns>Whether the upload can go on. If not, the peer has to look at the archive again.</returns>
    /// <exception cref="NatsJSApiException">The upload does not fit.</exception>
    private async ValueTask<bool> MakeRoomAsync(
        NatsJSContext jetStream, Shortage shortage, CutUpload upload, IReadOnlyDictionary<Source, ulong> covered, CancellationToken cancel)
    {
        if (_keepsHistory) throw shortage.Error;
        var stream = await StreamLeader.GetStreamAsync(jetStream, _subjects.Stream, cancel).ConfigureAwait(false);
        var (missing, replaced, unfinished) = (shortage.Bytes, new List<ulong>(), new List<ArchivedMessage>());
        await foreach (var message in ReadHeadersAsync(stream, _subjects.All, first: 1, cancel).ConfigureAwait(false))
        {
            if (missing > 0 && IsReplaced(message))
            {
                replaced.Add(message.Position);
                missing -= SizeOf(message);
            }
            else if (message.Position > _cut.Position && _subjects.UploadOf(message.Subject) is { } other && other != upload.Id)
            {
                unfinished.Add(message);
            }
        }

        if (missing > unfinished.Sum(SizeOf))
        {
            // If messages were deleted since the last look, another peer may be making the same room.
            await stream.RefreshAsync(cancel).ConfigureAwait(false);
            return _lastLook?.HasSameDeletions(stream.Info) == true ? throw shortage.Error : false;
        }

        await EraseAsync(jetStream, replaced, cancel).ConfigureAwait(false);
        if (missing <= 0) return true;

        // Another peer may still be writing the unfinished uploads. They have to be outdated first, and this upload is outdated with them.
        if (await OutdateUploadsAsync(jetStream, unfinished, cancel).ConfigureAwait(false))
            await EraseAsync(jetStream, unfinished.Select(static part => part.Position), cancel).ConfigureAwait(false);
        return false;

        static long SizeOf(ArchivedMessage message) => message.Size + message.Subject.Length;

        // The record of the present cut stays: it tells other peers which updates they must not add again.
        bool IsReplaced(ArchivedMessage message) => _subjects.Read(message) is { } entry
            ? entry.Sequence <= covered.GetValueOrDefault(entry.Source)
            : IsOutdated(message) || (message.Position < _cut.Position && _subjects.IsSnapshot(message.Subject));
    }

    /// <summary>How many bytes have to be freed, and the error to report if that is not possible.</summary>
    private sealed record Shortage(long Bytes, NatsJSApiException Error);
}
