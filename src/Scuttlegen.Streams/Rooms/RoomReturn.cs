using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;

namespace Scuttlegen.Rooms;

/// <summary>
/// After a restore of the host, keeps each room of this device open until the host has fetched all of it. The host asks on each connection
/// until that is done. The device stores that it was asked, so that a later sign-out without a connection keeps the rooms.
/// </summary>
internal sealed class RoomReturn<TStore>
    where TStore : class, IGossipStore
{
    private const int MostRoomsAtOnce = 4;

    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    // The device may be offline.
    private static readonly TimeSpan LongestGreeting = TimeSpan.FromSeconds(5);

    private readonly HostConnection _connection;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ConcurrentDictionary<string, TaskCompletionSource<bool>> _answers = [];

    // The rooms that the host could not take, and its messages that let the device into one of them after all.
    private readonly ConcurrentDictionary<string, bool> _refused = [];
    private readonly RoomNotices _entered;

    // The host's last greeting.
    private readonly Channel<(string Ticket, bool IsAsked, ulong Restore)> _greetings =
        Channel.CreateBounded<(string, bool, ulong)>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    private volatile TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // The tickets of the last connections on which the host has greeted, and on which it has asked in vain so far.
    private volatile string? _greetedOn;
    private string? _owedOn;

    public RoomReturn(HostConnection connection, DeviceRooms<TStore> rooms, TimeProvider time, ILogger logger)
    {
        _connection = connection;
        _rooms = rooms;
        _time = time;
        _logger = logger;
        _entered = new RoomNotices(logger);
        connection.Connected += () =>
        {
            foreach (var room in _answers.Keys.Order(StringComparer.Ordinal)) Answer(room, isReturned: false);
        };
        connection.RoomRefused += (room, type) =>
        {
            if (type == RoomMessageType.Unavailable) Answer(room, isReturned: false);
        };
        connection.Heard += message =>
        {
            if (message is { Type: RoomMessageType.Returned, Content.IsEmpty: false }) _refused[message.Room] = true;
            if (message.Type == RoomMessageType.Returned) Answer(message.Room, isReturned: true);
            if (message.Type == RoomMessageType.Opened && _refused.ContainsKey(message.Room)) _entered.Add(message);
            if (connection.Ticket is not { } ticket || ticket == _greetedOn) return;

            // A host that wants the rooms says so first.
            var isAsked = message.Type == RoomMessageType.Restored;
            if (isAsked || message.Type == RoomMessageType.Hello) NoteGreeted(ticket, isAsked);
        };
    }

    private bool IsAsked => Volatile.Read(ref _owedOn) is not null;

    private bool IsGreeted => _connection.Ticket is { } ticket && ticket == _greetedOn;

    /// <summary>Whether the host waits for the rooms. This device may have the last copy of some updates.</summary>
    /// <returns><see langword="null"/> if the host does not say.</returns>
    public async Task<bool?> IsOwedAsync()
    {
        if (IsGreeted || IsAsked) return IsAsked;
        if (await _rooms.Index.ReadOwedAsync().ConfigureAwait(false)) return true;
        if (await _rooms.Index.ListNoncesAsync().ConfigureAwait(false) is []) return false;
        return await _connection.ProbeAsync().ConfigureAwait(false) is { } restore
            ? restore != 0 && restore != await _rooms.Index.ReadRestoreAsync().ConfigureAwait(false)
            : IsGreeted || IsAsked ? IsAsked : null;
    }

    /// <summary>Waits until the host needs nothing from this device, or cannot be reached.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var changed = _changed.Task;
            if (IsGreeted && !IsAsked) return;
            await changed.WaitAsync(LongestGreeting, _time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            if (!IsGreeted) return;
        }
    }

    /// <summary>Runs until it is stopped. Never fails.</summary>
    public Task RunAsync(CancellationToken stop) => Task.WhenAll(AnswerGreetingsAsync(stop), _entered.RunAsync(EndRefusalAsync, stop));

    private async Task EndRefusalAsync(RoomMessage opened, CancellationToken stop)
    {
        if (_rooms[opened.Room].Record?.Genesis.Bytes.Span.SequenceEqual(opened.Content.Span) != true) return;
        _refused.TryRemove(opened.Room, out _);
        await _rooms.Index.WriteRefusedAsync(opened.Room, isRefused: false).ConfigureAwait(false);
    }

    private async Task AnswerGreetingsAsync(CancellationToken stop)
    {
        using var stopping = stop.Register(() => _greetings.Writer.TryComplete());
        await foreach (var (ticket, isAsked, restore) in _greetings.Reader.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
        {
            try
            {
                await StoreOwedAsync(isAsked).ConfigureAwait(false);
                foreach (var room in await _rooms.Index.ListRefusedAsync().ConfigureAwait(false)) _refused[room] = true;
                if (!isAsked || await TryReturnAllAsync(ticket, stop).ConfigureAwait(false))
                    await _rooms.Index.WriteRestoreAsync(restore).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                // The host asks again on the next connection.
                _logger.RoomNotSynced(failure, RoomIndex.Name);
            }
        }
    }

    private async Task<bool> TryReturnAllAsync(string ticket, CancellationToken stop)
    {
        await _rooms.LoadAsync(all: true).ConfigureAwait(false);
        foreach (var deleted in await _rooms.Index.ListDeletionsAsync().ConfigureAwait(false)) _connection.Send(deleted, ticket);
        var left = new ConcurrentQueue<DeviceRoom<TStore>>(
            _rooms.Loaded.Where(static room => room.Record is not null).OrderBy(static room => room.Name, StringComparer.Ordinal));
        await Task.WhenAll(Enumerable.Range(0, MostRoomsAtOnce).Select(_ => ReturnAsync(left, ticket, stop))).ConfigureAwait(false);
        if (!left.IsEmpty) return false;
        foreach (var some in (await _rooms.Index.ReadDroppedAsync().ConfigureAwait(false)).Chunk(64 * RoomMessage.DroppedSize))
            _connection.Send(new RoomMessage(RoomMessageType.Dropped, Content: some), ticket);
        _connection.Send(new RoomMessage(RoomMessageType.Returned), ticket);
        await StoreOwedAsync(isOwed: false).ConfigureAwait(false);
        Interlocked.CompareExchange(ref _owedOn, null, ticket);
        Signal();
        return true;
    }

    private async Task StoreOwedAsync(bool isOwed)
    {
        try
        {
            await _rooms.Index.WriteOwedAsync(isOwed).ConfigureAwait(false);
        }
        catch (IOException failure)
        {
            // That must not keep the rooms from the host.
            _logger.RoomNotSynced(failure, RoomIndex.Name);
        }
    }

    private void NoteGreeted(string ticket, bool isAsked)
    {
        Volatile.Write(ref _owedOn, isAsked ? ticket : null);
        _greetedOn = ticket;
        _greetings.Writer.TryWrite((ticket, isAsked, _connection.Restore ?? 0));
        Signal();
    }

    private void Signal() => Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    private void Answer(string room, bool isReturned) => _answers.GetValueOrDefault(room)?.TrySetResult(isReturned);

    private async Task ReturnAsync(ConcurrentQueue<DeviceRoom<TStore>> left, string ticket, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested && _connection.Ticket == ticket && left.TryDequeue(out var room))
        {
            if (await TryReturnAsync(room, ticket, stop).ConfigureAwait(false)) continue;
            await Task.Delay(RetryAfter, _time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            left.Enqueue(room);
        }
    }

    private async Task<bool> TryReturnAsync(DeviceRoom<TStore> room, string ticket, CancellationToken stop)
    {
        var answer = _answers[room.Name] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            var lease = await room.TryLeaseHeldAsync(stop).ConfigureAwait(false);
            if (lease is null) return true;
            await using var closing = lease.ConfigureAwait(false);
            byte[] content = [.. new byte[Source.Size], .. room.Record!.Genesis.Bytes.Span];
            lease.Store.Source.CopyTo(content);
            _connection.Send(new RoomMessage(RoomMessageType.Return, room.Name, content), ticket);
            if (!await answer.Task.WaitAsync(RoomMessage.ReturnTimeout, _time, stop).ConfigureAwait(false)) return false;
            if (_refused.ContainsKey(room.Name)) await _rooms.Index.WriteRefusedAsync(room.Name, isRefused: true).ConfigureAwait(false);
            return true;
        }
        catch (Exception failure)
        {
            // Opening a store runs the application's code, which may throw anything.
            if (!stop.IsCancellationRequested && failure is not TimeoutException) _logger.RoomNotSynced(failure, room.Name);
            return false;
        }
        finally
        {
            _answers.TryRemove(room.Name, out _);
        }
    }
}
