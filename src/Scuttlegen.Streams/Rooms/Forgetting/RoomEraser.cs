using System.Text;
using Microsoft.Extensions.Logging;
using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>
/// Tells the host which rooms this device holds. If the host has erased data in one, deletes the erased files and fetches the cut, also if
/// the room is closed and not followed.
/// </summary>
internal sealed class RoomEraser<TStore>
    where TStore : class, IGossipStore
{
    // Closed rooms must add nothing to the start of an application. The next attempt goes on with an unfinished snapshot.
    private static readonly TimeSpan StartDelay = TimeSpan.FromSeconds(1), LongestAttempt = TimeSpan.FromMinutes(1);

    private readonly HostConnection _connection;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly TimeProvider _time;
    private readonly RoomNotices _hellos, _erasures;

    public RoomEraser(HostConnection connection, DeviceRooms<TStore> rooms, TimeProvider time, ILogger logger)
    {
        _connection = connection;
        _rooms = rooms;
        _time = time;
        _hellos = new RoomNotices(logger);
        _erasures = new RoomNotices(logger);
        connection.Heard += message =>
        {
            if (message.Type == RoomMessageType.Hello) _hellos.Add(message with { Room = RoomIndex.Name });
            if (message is { Type: RoomMessageType.Erased, Room: not "" }) _erasures.Add(message);
        };
    }

    /// <inheritdoc cref="RoomNotices.RunAsync"/>
    public Task RunAsync(CancellationToken stop) =>
        Task.WhenAll(_hellos.RunAsync(NameHeldAsync, stop), _erasures.RunAsync(EraseAsync, stop));

    private async Task NameHeldAsync(RoomMessage hello, CancellationToken stop)
    {
        await Task.Delay(StartDelay, _time, stop).ConfigureAwait(false);
        if (_connection.Ticket is not { } ticket) return;
        foreach (var held in RoomMessage.Held(await _rooms.Index.ListNoncesAsync().ConfigureAwait(false))) _connection.Send(held, ticket);
    }

    private async Task EraseAsync(RoomMessage notice, CancellationToken stop)
    {
        var done = await _rooms.Index.ReadErasureAsync(notice.Room).ConfigureAwait(false);
        if (notice.Content.Span.SequenceEqual(done) || !_connection.IsConnected) return;
        await _rooms[notice.Room].LoadAsync().ConfigureAwait(false);
        if (await _rooms[notice.Room].TryLeaseHeldAsync(stop).ConfigureAwait(false) is not { } lease) return;
        await using (lease.ConfigureAwait(false))
        {
            using var timeout = new CancellationTokenSource(LongestAttempt, _time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
            if (await ListFilesAsync(notice.Room, either.Token).ConfigureAwait(false) is not { } files || lease.Ended.IsCompleted) return;
            if (files.Count > 0) await lease.Store.Attachments.EraseAsync(files, stop).ConfigureAwait(false);
            if (!await lease.TryCatchUpAsync(either.Token).ConfigureAwait(false)) return;
        }

        // Earlier summaries and copies may have held the erased data.
        await _rooms.Index.DeleteCopyAsync(notice.Room).ConfigureAwait(false);
        await _rooms.Index.RemoveRemainsAsync().ConfigureAwait(false);
        if (lease.Store.Health.Fault is null) await _rooms.Index.WriteErasureAsync(notice).ConfigureAwait(false);
    }

    /// <returns>The erased files; <see langword="null"/> if the connection has ended, or the host refuses.</returns>
    private async Task<List<Attachment>?> ListFilesAsync(string room, CancellationToken cancellationToken)
    {
        List<Attachment> files = [];
        var listed = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        _connection.Heard += Collect;
        try
        {
            if (_connection.Ticket is not { } ticket) return null;
            _connection.Send(new RoomMessage(RoomMessageType.ErasedFile, room), ticket);
            return await listed.Task.WaitAsync(cancellationToken).ConfigureAwait(false) ? files : null;
        }
        finally
        {
            _connection.Heard -= Collect;
        }

        void Collect(RoomMessage message)
        {
            if (message.Type == RoomMessageType.Challenge) listed.TrySetResult(false);
            if (message.Type != RoomMessageType.ErasedFile || message.Room != room || listed.Task.IsCompleted) return;
            if (Attachment.TryParse(Encoding.ASCII.GetString(message.Content.Span), provider: null, out var file)) files.Add(file);
            else listed.TrySetResult(message.Content.IsEmpty);
        }
    }
}
