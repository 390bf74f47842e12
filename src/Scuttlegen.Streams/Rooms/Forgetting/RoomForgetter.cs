using Microsoft.Extensions.Logging;
using Scuttlegen.Storage;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>Deletes rooms from a device: for the application, and when the host says that one is deleted or lost.</summary>
internal sealed class RoomForgetter<TStore>
    where TStore : class, IGossipStore
{
    private readonly DeviceRooms<TStore> _rooms;
    private readonly WatchedRooms _watched;
    private readonly Func<string, StoreOptions> _optionsOf;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly RoomNotices _notices;
    private readonly WorkSender _sender;
    private CallbackContext _saveContext;
    private bool _hasRemains;

    public RoomForgetter(
        HostConnection connection, DeviceRooms<TStore> rooms, Func<string, StoreOptions> optionsOf, TimeProvider time, ILogger logger)
    {
        _rooms = rooms;
        _watched = connection.Watched;
        _optionsOf = optionsOf;
        _time = time;
        _logger = logger;
        _notices = new RoomNotices(logger);
        _sender = new WorkSender(connection, time);
        connection.Heard += message =>
        {
            if (message is { Type: RoomMessageType.Deleted, Room: not "" }) _notices.Add(message);
            if (message.Type == RoomMessageType.Denied && connection.WantsDenials) _notices.Add(message);
        };
    }

    /// <inheritdoc cref="RoomSet{TStore}.SaveUnsentWork"/>
    public Func<string, TStore, CancellationToken, Task>? Save
    {
        get;
        set
        {
            _saveContext = value is null ? default : CallbackContext.Capture();
            field = value;
        }
    }

    public OtherTabs Tabs => field ??= new(_rooms.Index.Shared, _time);

    /// <inheritdoc cref="RoomNotices.RunAsync"/>
    public Task RunAsync(CancellationToken stop) => _notices.RunAsync(HandleAsync, stop);

    /// <summary>Waits until the host has the work of a room or of <see cref="OtherTabs.AllRooms"/>, or refuses it.</summary>
    public async Task SendAsync(string name, CancellationToken cancellationToken)
    {
        foreach (var room in (await LoadAsync(name).ConfigureAwait(false)).Where(static room => room.MayHaveUnsentWork))
        {
            if (await room.TryLeaseHeldAsync(cancellationToken).ConfigureAwait(false) is not { } lease) continue;
            await using var closing = lease.ConfigureAwait(false);
            if (lease.Store.Sync.Status.HasUnsentWork()) await lease.TryCatchUpAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>Whether the device no longer holds the room.</returns>
    public async Task<bool> ForgetAsync(string name, UnsentWork unsent, CancellationToken cancellationToken)
    {
        var isGone = await ForgetAsync(name, notice: null, KeepsFor(unsent), cancellationToken).ConfigureAwait(false);

        // The device may follow a room that it does not hold yet.
        if (isGone) _watched.Drop(name);
        await RemoveRemainsAsync().ConfigureAwait(false);
        return isGone;
    }

    /// <summary>Deletes the rooms of a set that has stopped in all tabs. A room that fails holds up no other.</summary>
    /// <returns>Whether no room is left.</returns>
    public async Task<bool> ForgetAllAsync(UnsentWork unsent, List<Exception> failures, CancellationToken cancellationToken)
    {
        var rooms = await LoadAsync(OtherTabs.AllRooms).ConfigureAwait(false);
        await _rooms.Index.AddDroppedAsync(rooms.Select(static room => room.Record!)).ConfigureAwait(false);

        // A room that a restored host has refused goes only if the caller names it, as to enter a new room with that name.
        var kept = unsent == UnsentWork.Discard ? [] : await _rooms.Index.ListRefusedAsync().ConfigureAwait(false);
        foreach (var room in rooms.Where(room => !kept.Contains(room.Name)))
        {
            try
            {
                await DeleteAsync(room, KeepsFor(unsent), notice: null, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                failures.Add(failure);
            }
        }

        await _rooms.Index.DeleteStrayCopiesAsync().ConfigureAwait(false);
        await _rooms.Index.TrimDeletionsAsync(kept: 0).ConfigureAwait(false);
        await _rooms.Index.WriteOwedAsync(isOwed: false).ConfigureAwait(false);
        await _rooms.Index.RemoveRemainsAsync().ConfigureAwait(false);
        return rooms.TrueForAll(static room => room.Record is null);
    }

    /// <summary>Deletes all rooms, as if the user had lost them.</summary>
    /// <returns>Whether no room is left.</returns>
    public async Task<bool> ForgetLostAsync(CancellationToken stop)
    {
        var isEmpty = true;
        foreach (var (room, nonce) in await _rooms.Index.ListNoncesAsync().ConfigureAwait(false))
            isEmpty &= await ForgetAsync(new RoomMessage(RoomMessageType.Denied, room, nonce), stop).ConfigureAwait(false);
        await RemoveRemainsAsync().ConfigureAwait(false);
        return isEmpty;
    }

    private static bool TakesWork(RoomMessage? notice) => notice is { Type: RoomMessageType.Denied, Number: 1 };

    private static bool HasWork(SyncStatus status) => status.HasUnsentWork() || !status.Rejected.IsEmpty;

    private static Predicate<SyncStatus>? KeepsFor(UnsentWork unsent) => unsent == UnsentWork.Discard ? null : HasWork;

    private async Task HandleAsync(RoomMessage notice, CancellationToken stop)
    {
        if (notice.Room.Length == 0)
        {
            foreach (var (room, nonce) in await _rooms.Index.ListNoncesAsync().ConfigureAwait(false))
                _notices.Add(new RoomMessage(RoomMessageType.Denied, room, nonce));
        }
        else if (!await ForgetAsync(notice, stop).ConfigureAwait(false))
        {
            _logger.RoomKept(notice.Room);
        }

        if (_notices.IsEmpty) await RemoveRemainsAsync().ConfigureAwait(false);
    }

    /// <summary>Files cannot be handed in, so only the application can save them.</summary>
    private Task<bool> ForgetAsync(RoomMessage notice, CancellationToken stop) => ForgetAsync(
        notice.Room,
        notice,
        Save is not null ? null : TakesWork(notice) ? static status => status.PendingFiles > 0 : LeaseWaiting.HasUnsentWork,
        stop);

    private async Task<bool> ForgetAsync(string name, RoomMessage? notice, Predicate<SyncStatus>? keeps, CancellationToken stop)
    {
        var isGone = true;
        await Tabs.InTurnAsync(name, TryAsync, stop).ConfigureAwait(false);
        return isGone;

        async Task TryAsync()
        {
            // The name may belong to a new room by now.
            if (await LoadAsync(name).ConfigureAwait(false) is not [{ Record.Genesis: var genesis } room]) return;
            if (notice?.Content.Span.StartsWith(genesis.Nonce.Span) == false) return;
            isGone = false;

            // Look first, so that a room which stays is not closed under its users.
            if (keeps is not null && room.MayHaveUnsentWork && await room.TryLeaseHeldAsync(stop).ConfigureAwait(false) is { } lease)
            {
                await using var closing = lease.ConfigureAwait(false);
                if (keeps(lease.Store.Sync.Status)) return;
            }

            await Tabs.WhileClosedAsync(name, DeleteClosedAsync, stop).ConfigureAwait(false);

            async Task DeleteClosedAsync()
            {
                await LoadAsync(name).ConfigureAwait(false);
                isGone = await DeleteAsync(room, keeps, notice, stop).ConfigureAwait(false);
            }
        }
    }

    private async Task<bool> DeleteAsync(DeviceRoom<TStore> room, Predicate<SyncStatus>? keeps, RoomMessage? notice, CancellationToken stop)
    {
        var options = _optionsOf(room.Name);
        var storage = options.StorageFactory(options);
        var save = Save;
        var isKept = false;
        await room.ForgetAsync(keeps is null && save is null ? null : MayDeleteAsync, DeleteStorageAsync, stop).ConfigureAwait(false);
        return !isKept;

        async Task<bool> MayDeleteAsync(TStore store)
        {
            var status = store.Sync.Status;
            isKept = keeps?.Invoke(status) == true;
            if (!isKept && TakesWork(notice) && status.PendingCount > 0)
                isKept = !await _sender.TryHandInAsync(notice!.Value, store.Sync, stop).ConfigureAwait(false) && save is null;
            if (isKept || save is null || !HasWork(status)) return !isKept;

            // A notice of the host has no caller whose ambient values the function could use.
            Task saving = null!;
            (notice is null ? default : _saveContext).Run(name => saving = save(name, store, stop), room.Name);
            await saving.WaitAsync(stop).ConfigureAwait(false);
            return true;
        }

        async ValueTask DeleteStorageAsync(RoomRecord record)
        {
            if (notice?.Type != RoomMessageType.Deleted) await _rooms.Index.AddDroppedAsync([record]).ConfigureAwait(false);

            // Stop following only now, so that a room which stays is kept up to date.
            if (notice is null) _watched.Drop(room.Name);
            await storage.DeleteAsync(CancellationToken.None).ConfigureAwait(false);
            Volatile.Write(ref _hasRemains, true);
            if (notice is { Type: RoomMessageType.Deleted } deleted)
                await _rooms.Index.AddDeletionAsync(deleted, _time.GetUtcNow()).ConfigureAwait(false);
        }
    }

    /// <summary>Reads what all tabs have stored about a room or all rooms, and returns those that the device holds.</summary>
    private async Task<List<DeviceRoom<TStore>>> LoadAsync(string name)
    {
        var isAll = name == OtherTabs.AllRooms;
        await _rooms.LoadMarksAsync(alsoOfOpenTabs: true).ConfigureAwait(false);
        await (isAll ? _rooms.LoadAsync(all: true) : _rooms[name].LoadAsync()).ConfigureAwait(false);
        return [.. (isAll ? _rooms.Loaded : [_rooms[name]]).Where(static room => room.Record is not null)];
    }

    private ValueTask RemoveRemainsAsync() => Interlocked.Exchange(ref _hasRemains, false) ? _rooms.Index.RemoveRemainsAsync() : default;
}
