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
    private const int MostRoomsAtOnce = 8;

    // If more rooms wait, reading all records in one step is quicker. Most of them are usually up to date.
    private const int MostSingleReads = 64;

    // How long a room may make no progress, and how long it is left alone then.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10), Rest = TimeSpan.FromMinutes(1);

    private readonly HostConnection _connection;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly CopyFetcher<TStore> _copies;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ConcurrentDictionary<string, (long At, TimeSpan Pause)> _failures = [];
    private readonly ConcurrentDictionary<string, Action<RoomMessageType>> _onRefusal = [];
    private readonly Channel<bool> _news =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    // The rooms that may have become due. Looking at all rooms after each event would take quadratic time.
    private readonly ConcurrentQueue<string> _changed = [];
    private bool _hasConnected, _hasTicked, _mustLoad, _hasLoadedAll, _hasFetched;

    public BackgroundSync(HostConnection connection, DeviceRooms<TStore> rooms, TimeProvider time, ILogger logger)
    {
        (_connection, _rooms, _time, _logger) = (connection, rooms, time, logger);
        _copies = new CopyFetcher<TStore>(connection, rooms, time, logger);
        connection.Connected += () =>
        {
            _failures.Clear();
            Volatile.Write(ref _hasConnected, true);
            Wake();
        };
        connection.RoomRefused += (room, type) => _onRefusal.GetValueOrDefault(room)?.Invoke(type);
        connection.Heard += message =>
        {
            if (message.Type == RoomMessageType.Version) Check(message.Room);
        };
    }

    public bool FetchesCopies { get => _copies.IsEnabled; set => _copies.IsEnabled = value; }

    /// <summary>Syncs a room soon, if that is due.</summary>
    public void Check(string room)
    {
        _changed.Enqueue(room);
        Wake();
    }

    /// <summary>Ends the pause of a room that was forgotten. A new room may have its name.</summary>
    public void Reset(string room) => _failures.TryRemove(room, out _);

    /// <summary>Runs until it is stopped. Never fails.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await _copies.CleanUpAsync().ConfigureAwait(false);
        using var timer = _time.CreateTimer(Tick, null, Patience, Patience);
        var running = new Dictionary<string, Task>();

        // Unsent work goes first, and rooms that have failed go last.
        SortedSet<string>[] waiting = [new(StringComparer.Ordinal), new(StringComparer.Ordinal), new(StringComparer.Ordinal)];

        // New rooms come as copies if there are many. Two requests keep the host busy while the device stores.
        var fetchable = new SortedSet<string>(StringComparer.Ordinal);
        var fetching = new List<(Task Task, List<string> Names)>();
        using var stopping = stop.Register(() => _news.Writer.TryComplete());
        await foreach (var news in _news.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            await FindWorkAsync(retries: waiting[2].Count == 0).ConfigureAwait(false);
            if (!_hasLoadedAll && _changed.Count + waiting[1].Count + fetchable.Count > MostSingleReads)
                await LoadAllAsync().ConfigureAwait(false);
            foreach (var ended in fetching.FindAll(static fetch => fetch.Task.IsCompleted))
            {
                fetching.Remove(ended);
                ended.Names.ForEach(_changed.Enqueue);
            }

            while (_changed.TryDequeue(out var name))
            {
                if (running.TryGetValue(name, out var sync) && sync.IsCompleted) running.Remove(name);
                if (!IsDue(_rooms[name]) || fetching.Exists(fetch => fetch.Names.Contains(name))) continue;
                if (_failures.ContainsKey(name)) waiting[2].Add(name);
                else if (!running.ContainsKey(name) && await LacksCopyAsync(_rooms[name]).ConfigureAwait(false)) fetchable.Add(name);
                else waiting[_rooms[name].MayHaveUnsentWork ? 0 : 1].Add(name);
            }

            if (fetching.Count == 0 && fetchable.Count + running.Count <= MostRoomsAtOnce && !_hasFetched)
            {
                waiting[1].UnionWith(fetchable);
                fetchable.Clear();
            }

            while (!stop.IsCancellationRequested && fetching.Count < 2 && fetchable.Count > 0)
            {
                List<string> names = [.. fetchable.Take(RoomCopy.MaxNames)];
                fetchable.ExceptWith(names);
                fetching.Add((_copies.FetchAsync(names, stop), names));
                fetching[^1].Task.ConfigureAwait(false).GetAwaiter().OnCompleted(Wake);
                _hasFetched = true;
            }

            foreach (var names in waiting)
            {
                while (!stop.IsCancellationRequested && running.Count < MostRoomsAtOnce && names.Min is { } name)
                {
                    names.Remove(name);
                    if (running.ContainsKey(name) || !IsDue(_rooms[name])) continue;
                    running[name] = SyncAsync(_rooms[name], stop);
                    running[name].ConfigureAwait(false).GetAwaiter().OnCompleted(() => Check(name));
                }
            }
        }

        await Task.WhenAll(running.Values.Concat(fetching.Select(static fetch => fetch.Task))).ConfigureAwait(false);
    }

    private void Wake() => _news.Writer.TryWrite(true);

    private void Tick(object? state)
    {
        Volatile.Write(ref _hasTicked, true);
        Wake();
    }

    /// <summary>Looks for the work of earlier sessions after each connect, and for that of other tabs also from time to time.</summary>
    private async Task FindWorkAsync(bool retries)
    {
        var isNew = Interlocked.Exchange(ref _hasConnected, false);
        if (!(Interlocked.Exchange(ref _hasTicked, false) || isNew) || !_connection.IsConnected) return;
        _mustLoad |= isNew;
        try
        {
            foreach (var name in await _rooms.LoadMarksAsync(alsoOfOpenTabs: _mustLoad).ConfigureAwait(false)) _changed.Enqueue(name);
            foreach (var name in retries ? _failures.Keys : []) _changed.Enqueue(name);
            if (!_mustLoad) return;
            await _rooms.LoadAsync(all: false).ConfigureAwait(false);
            foreach (var room in _rooms.Loaded) _changed.Enqueue(room.Name);
            _mustLoad = false;
        }
        catch (Exception failure)
        {
            _logger.RoomNotSynced(failure, RoomIndex.Name);
        }
    }

    private async Task LoadAllAsync()
    {
        _hasLoadedAll = true;
        try
        {
            await _rooms.LoadAsync(all: true).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            _logger.RoomNotSynced(failure, RoomIndex.Name);
        }
    }

    private bool IsDue(DeviceRoom<TStore> room)
    {
        if (room.Store is not null) return false;
        if (_failures.TryGetValue(room.Name, out var failed) && _time.GetElapsedTime(failed.At) < failed.Pause) return false;
        return NeedsHost(room) || (_rooms.Summarizer is not null && room.Record?.CopyVersion is not null);
    }

    private bool NeedsHost(DeviceRoom<TStore> room) => _connection.IsConnected && (room.MayHaveUnsentWork || HasNewVersion(room));

    /// <summary>A copy from an earlier session counts only if the application wants copies. Otherwise its room has to be opened.</summary>
    private bool HasNewVersion(DeviceRoom<TStore> room) => _connection.Watched.VersionOf(room.Name) is { } version
        && !version.AsSpan().SequenceEqual((FetchesCopies ? room.Record?.CopyVersion : null) ?? room.Record?.Version);

    /// <summary>Never fails. A record that cannot be read is reported when its room is opened.</summary>
    private async ValueTask<bool> LacksCopyAsync(DeviceRoom<TStore> room)
    {
        if (!_hasLoadedAll) await room.LoadAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return _copies.CanFetch(room) && NeedsHost(room);
    }

    private async Task SyncAsync(DeviceRoom<TStore> room, CancellationToken stop)
    {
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
            // Another tab may have caught up already.
            await room.LoadAsync().ConfigureAwait(false);
            if (!IsDue(room)) return;
            if (!NeedsHost(room))
            {
                await room.SummarizeCopyAsync(stop).ConfigureAwait(false);
                return;
            }

            if (await room.TryLeaseForSyncAsync(either.Token).ConfigureAwait(false) is not { } lease) return;
            await using (lease.ConfigureAwait(false))
            {
                using var watch = lease.Store.Sync.Subscribe(status => stalled.CancelAfter(status.Phase switch
                {
                    SyncPhase.CatchingUp or SyncPhase.UpToDate => Timeout.InfiniteTimeSpan,
                    SyncPhase.Stalled when status.Cause == SyncCause.Throttled => Timeout.InfiniteTimeSpan,
                    SyncPhase.Stalled when status.Cause is SyncCause.ReadOnly or SyncCause.DecisionFailure => TimeSpan.Zero,

                    // The room has caught up, and waits for something else, such as the end of a pause.
                    SyncPhase.Stalled => Patience / 10,
                    _ => Patience,
                }));

                // A store that has just opened compares itself with the host anyway. Only unsent work needs further questions.
                await lease.WaitUntilAsync(static status => status.Phase == SyncPhase.UpToDate, either.Token).ConfigureAwait(false);
                if (lease.Ended.IsCompleted) return;
                if (lease.Store.Sync.Status.HasUnsentWork()) await lease.Store.Sync.WhenUpToDateAsync(either.Token).ConfigureAwait(false);

                // A refused file stays pending, and would open the room again at once.
                if (lease.Store.Sync.Status.FileRefusal is not null) _failures[room.Name] = (_time.GetTimestamp(), rest);
                room.NoteCaughtUp();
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
