using System.Collections.Concurrent;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// Fetches small rooms that the device follows and has never opened, many at a time. Each log stays in the index, unread, until the room
/// is first opened.
/// </summary>
internal sealed class CopyFetcher<TStore>
    where TStore : class, IGossipStore
{
    private readonly HostConnection _connection;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;

    // The rooms that the host would not copy on the present connection.
    private readonly ConcurrentDictionary<string, bool> _declined = [];
    private volatile bool _isEnabled, _isGreeted, _isRestored;

    public CopyFetcher(HostConnection connection, DeviceRooms<TStore> rooms, TimeProvider time, ILogger logger)
    {
        _connection = connection;
        _rooms = rooms;
        _time = time;
        _logger = logger;
        connection.Heard += message =>
        {
            if (message.Type is RoomMessageType.Challenge or RoomMessageType.Restored)
                _isRestored = message.Type == RoomMessageType.Restored;
            if (message.Type is not (RoomMessageType.Challenge or RoomMessageType.Hello)) return;
            _isGreeted = message.Type == RoomMessageType.Hello;
            _declined.Clear();
        };
    }

    /// <summary>Whether the application has agreed that rooms arrive without a call of its code.</summary>
    public bool IsEnabled { get => _isEnabled; set => _isEnabled = value; }

    /// <summary>A restored host replaces no copy, because it may lack updates of that.</summary>
    public bool CanFetch(DeviceRoom<TStore> room) =>
        _isEnabled && _isGreeted && room.TakesCopy && !_declined.ContainsKey(room.Name) && (!_isRestored || room.Record is null);

    /// <summary>Call this before the first fetch. Never fails.</summary>
    public async Task CleanUpAsync()
    {
        try
        {
            await _rooms.Index.DeleteStrayCopiesAsync().ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            _logger.RoomNotErased(failure, RoomIndex.Name);
        }
    }

    /// <summary>Never fails. A room that does not arrive has to be opened.</summary>
    public async Task FetchAsync(List<string> names, CancellationToken stop)
    {
        var missing = names.ToHashSet();
        var answers = Channel.CreateUnbounded<RoomMessage>();
        _connection.Heard += Hear;
        try
        {
            if (_connection.Ticket is not { } ticket || !_isGreeted) return;
            _connection.Send(new RoomMessage(RoomMessageType.Copies, Content: Encoding.ASCII.GetBytes(string.Join(' ', names))), ticket);
            while (missing.Count > 0)
            {
                var answer = await answers.Reader.ReadAsync(stop).AsTask().WaitAsync(RoomMessage.ReturnTimeout, _time, stop)
                    .ConfigureAwait(false);
                if (answer.Type == RoomMessageType.Challenge) return;
                var copies = RoomCopy.Read(answer.Content.Span).FindAll(copy => missing.Remove(copy.Room));
                await Task.WhenAll(copies.Select(StoreAsync)).ConfigureAwait(false);
            }
        }
        catch (Exception failure)
        {
            // Opening these rooms reports a failure of the storage again, and pauses.
            if (!stop.IsCancellationRequested && _connection.IsConnected) _logger.RoomNotSynced(failure, RoomIndex.Name);
            names.ForEach(name => _declined[name] = true);
        }
        finally
        {
            _connection.Heard -= Hear;
        }

        void Hear(RoomMessage message)
        {
            if (message.Type is RoomMessageType.Copies or RoomMessageType.Challenge) answers.Writer.TryWrite(message);
        }
    }

    private async Task StoreAsync(RoomCopy copy)
    {
        var room = _rooms[copy.Room];

        // The same copy again would not end the need for it, and this room would keep all others waiting.
        var isNew = copy.Log is not [] && !copy.Version.AsSpan().SequenceEqual(room.Record?.CopyVersion);
        if (!isNew || !CanFetch(room) || !await room.TryStoreCopyAsync(copy).ConfigureAwait(false)) _declined[copy.Room] = true;
    }
}
