using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Opens closed rooms that have pending updates or a new version on the host, and closes them when they are up to date.</summary>
internal sealed class BackgroundSync<TStore>
    where TStore : class, IGossipStore
{
    private const int MostRoomsAtOnce = 4;

    // How long a room may make no progress, and how long it is left alone then.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10), Rest = TimeSpan.FromMinutes(1);

    private readonly HostConnection _connection;
    private readonly Func<IEnumerable<DeviceRoom<TStore>>> _listRooms;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ConcurrentDictionary<string, byte[]> _versions = [];
    private readonly ConcurrentDictionary<string, (long At, TimeSpan Pause)> _failures = [];
    private readonly ConcurrentDictionary<string, Action<RoomMessageType>> _onRefusal = [];
    private readonly Channel<bool> _news =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    public BackgroundSync(HostConnection connection, Func<IEnumerable<DeviceRoom<TStore>>> listRooms, TimeProvider time, ILogger logger)
    {
        (_connection, _listRooms, _time, _logger) = (connection, listRooms, time, logger);
        connection.Connected += () =>
        {
            _versions.Clear();
            _failures.Clear();
            Wake();
        };
        connection.RoomRefused += (room, type) => _onRefusal.GetValueOrDefault(room)?.Invoke(type);
        connection.VersionHeard += (room, version) =>
        {
            _versions[room] = version;
            Wake();
        };
    }

    public void Wake() => _news.Writer.TryWrite(true);

    /// <summary>Runs until it is stopped. Never fails.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var timer = _time.CreateTimer(_ => Wake(), null, Patience, Patience);
        var running = new Dictionary<DeviceRoom<TStore>, Task>();
        using var stopping = stop.Register(() => _news.Writer.TryComplete());
        await foreach (var news in _news.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            foreach (var ended in running.Where(static room => room.Value.IsCompleted).ToList()) running.Remove(ended.Key);
            var due = _listRooms().Where(room => IsDue(room) && !running.ContainsKey(room))
                .OrderBy(room => _failures.GetValueOrDefault(room.Name).At)
                .ThenBy(static room => room.Name, StringComparer.Ordinal);
            foreach (var room in due)
            {
                if (running.Count == MostRoomsAtOnce) break;
                running[room] = SyncAsync(room, stop);
                running[room].ConfigureAwait(false).GetAwaiter().OnCompleted(Wake);
            }
        }

        await Task.WhenAll(running.Values).ConfigureAwait(false);
    }

    private bool IsDue(DeviceRoom<TStore> room)
    {
        if (!_connection.IsConnected || room.Store is not null) return false;
        if (_failures.TryGetValue(room.Name, out var failed) && _time.GetElapsedTime(failed.At) < failed.Pause) return false;
        return room.Record is { Pending: not 0 }
            || (_versions.TryGetValue(room.Name, out var version) && !version.AsSpan().SequenceEqual(room.Record?.Version));
    }

    private async Task SyncAsync(DeviceRoom<TStore> room, CancellationToken stop)
    {
        // The version must be one from before catching up. A later one could hide a change.
        var version = _versions.GetValueOrDefault(room.Name);

        // It is not disposed, because a subscriber may still be running.
        var stalled = new CancellationTokenSource(Patience, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, stalled.Token);

        // A refused room makes way for the next one at once.
        var rest = Rest;
        _failures.TryRemove(room.Name, out _);
        _onRefusal[room.Name] = type =>
        {
            if (type == RoomMessageType.Unavailable) rest = Patience / 2;
            _ = stalled.CancelAsync();
        };
        try
        {
            var lease = await room.LeaseAsync(either.Token).ConfigureAwait(false);
            await using (lease.ConfigureAwait(false))
            {
                using var watch = lease.Store.Sync.Subscribe(status =>
                    stalled.CancelAfter(status.Phase is SyncPhase.CatchingUp or SyncPhase.UpToDate ? Timeout.InfiniteTimeSpan : Patience));
                await lease.Store.Sync.WhenUpToDateAsync(either.Token).ConfigureAwait(false);

                // A refused file stays pending, and would open the room again at once.
                if (lease.Store.Sync.Status.FileRefusal is not null) _failures[room.Name] = (_time.GetTimestamp(), rest);
                if (version is not null) await room.CaughtUpAsync(version).ConfigureAwait(false);
            }
        }
        catch (Exception failure)
        {
            // Opening a store runs the application's code, which may throw anything.
            if (!either.IsCancellationRequested) _logger.RoomNotSynced(failure, room.Name);
            _failures[room.Name] = (_time.GetTimestamp(), rest);
        }
        finally
        {
            _onRefusal.TryRemove(room.Name, out _);
        }
    }
}
