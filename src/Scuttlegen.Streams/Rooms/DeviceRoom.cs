using System.Collections.Immutable;
using System.Threading.Channels;
using System.Diagnostics.CodeAnalysis;

namespace Scuttlegen.Rooms;

/// <summary>One room on a device. Its store is open while it has leases.</summary>
/// <param name="name">The room's name.</param>
/// <param name="connection">The connection to the host.</param>
/// <param name="index">Where the device keeps its records.</param>
/// <param name="open">Opens the store with a genesis, a seat unless it is to stay offline, and the copy of a log if there is one.</param>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore never creates a wait handle.")]
internal sealed partial class DeviceRoom<TStore>(
    string name,
    HostConnection connection,
    RoomIndex index,
    Func<Genesis, HostConnection.Seat?, byte[], CancellationToken, ValueTask<TStore>> open)
    where TStore : class, IGossipStore
{
    // Opening and closing take turns.
    private readonly SemaphoreSlim _turn = new(1);
    private volatile TStore? _store;
    private volatile RoomRecord? _record;
    private readonly Lock _recordGate = new();
    private long _recordAt;

    // The marks of tabs that have ended, and whether this tab or another open one has marked the room.
    private ImmutableHashSet<string> _leftMarks = [];
    private volatile bool _isMarked;
    private bool _hasOwnMark;

    // The host's version from before the store has opened. A later one could hide a change.
    private byte[]? _openedAt;
    private volatile bool _hasCaughtUp;

    // Whether the application is saving the unsent work. If it asked for a lease, it would wait for itself.
    private volatile bool _isForgetting;

    // Whether the store is open or opening for the first time, and only for a sync in the background.
    private volatile bool _isNewInBackground;
    private TaskCompletionSource _ended = new();
    private int _leases;
    private bool _isDisposed;

    /// <summary>Raised after the store has closed, and after the room was forgotten.</summary>
    public event Action? Closed;

    private event EventHandler<string>? Arrived;

    public string Name => name;

    /// <summary>The stored record; <see langword="null"/> if it was not read yet, or the room was never open here.</summary>
    public RoomRecord? Record => _record;

    /// <summary>Whether only the log knows how much work is pending, because a process or a tab has ended without counting it.</summary>
    public bool IsUncounted =>
        _record is { Pending: RoomRecord.Unknown } || !_leftMarks.IsEmpty || (_isMarked && _record is { Pending: 0 });

    public bool MayHaveUnsentWork => _record is { Pending: not 0 } || _isMarked || !_leftMarks.IsEmpty;

    /// <summary>Whether the first sync runs in the background. The room has a record by then, but not yet its updates.</summary>
    public bool IsArriving => _isNewInBackground && _store?.Sync.Status is null or { HasSynced: false, PendingCount: 0 };

    /// <summary>The open store, if there is one.</summary>
    public TStore? Store => _store;

    // Tells all tabs that the room has arrived. A message with a space would ask them to close a room.
    private string Announcement => $"arrived/{Uri.EscapeDataString(name)}";

    /// <summary>Takes a copy of the record, unless the present one has a later <see cref="RoomIndex.Tick"/>.</summary>
    public void Note(RoomRecord? record, long at)
    {
        lock (_recordGate)
        {
            if (at > _recordAt) (_record, _recordAt) = (record, at);
        }
    }

    /// <summary>Waits until the device holds the room, through any tab. If it is being forgotten, the outcome of that counts.</summary>
    public async Task WhenHeldAsync(CancellationToken cancellationToken)
    {
        var news = Channel.CreateBounded<bool>(1);
        Arrived += Hear;
        index.Shared?.Heard += Hear;
        try
        {
            while (true)
            {
                await InTurnAsync(() => _isDisposed ? Task.CompletedTask : LoadAsync()).WaitAsync(cancellationToken).ConfigureAwait(false);
                if (_record is not null) return;
                await news.Reader.ReadAsync(cancellationToken).ConfigureAwait(false);
            }
        }
        finally
        {
            Arrived -= Hear;
            index.Shared?.Heard -= Hear;
        }

        void Hear(object? sender, string message)
        {
            if (message == Announcement) news.Writer.TryWrite(true);
        }
    }

    /// <summary>Notes the mark of another tab, with its key if that tab has ended.</summary>
    public void NoteMark(string? left)
    {
        if (left is null) _isMarked = true;
        else ImmutableInterlocked.Update(ref _leftMarks, marks => marks.Add(left));
    }

    /// <summary>Reads the record, unless it is known and no other tab can have changed it.</summary>
    public async Task LoadAsync()
    {
        if (_recordAt > 0 && !index.IsShared) return;
        var at = index.Tick();
        Note(await index.ReadAsync(name).ConfigureAwait(false), at);
    }

    /// <summary>Takes a lease, once the record is loaded. The first opening on this device waits for the host.</summary>
    public async Task<RoomLease<TStore>> LeaseAsync(CancellationToken cancellationToken) => _isForgetting
        ? throw new UnauthorizedAccessException($"The room '{name}' is being deleted from this device.")
        : (await LeaseAsync(dispatches: true, fetches: static () => true, cancellationToken).ConfigureAwait(false))!;

    /// <summary>Takes a lease that adds no work, if the device holds the room.</summary>
    public async Task<RoomLease<TStore>?> TryLeaseHeldAsync(CancellationToken cancellationToken) =>
        _isForgetting ? null : await LeaseAsync(dispatches: false, fetches: static () => false, cancellationToken).ConfigureAwait(false);

    /// <summary>Takes a lease that adds no work, if the device holds or follows the room.</summary>
    public Task<RoomLease<TStore>?> TryLeaseForSyncAsync(CancellationToken cancellationToken) =>
        LeaseAsync(dispatches: false, fetches: () => connection.Watched.VersionOf(name) is not null, cancellationToken);

    /// <summary>Notes that the open store has been up to date. Closing then stores the version.</summary>
    public void NoteCaughtUp() => _hasCaughtUp = true;

    /// <summary>Closes the store even if it has leases, and deletes the room.</summary>
    /// <param name="mayDelete">Gets an offline store if the room may have unsent or rejected work. Without it, no store opens.</param>
    /// <param name="deleteStorage">Deletes the log.</param>
    /// <param name="cancellationToken">Cancels opening that store.</param>
    public Task ForgetAsync(
        Func<TStore, Task<bool>>? mayDelete, Func<RoomRecord, ValueTask> deleteStorage, CancellationToken cancellationToken) =>
        InTurnAsync(async () =>
        {
            await CloseAsync().ConfigureAwait(false);
            await LoadAsync().ConfigureAwait(false);
            if (_record is not { } record) return;
            if (mayDelete is not null && (MayHaveUnsentWork || record.Rejected > 0))
            {
                var store = await OpenStoreAsync(record.Genesis, seat: null, cancellationToken).ConfigureAwait(false);
                try
                {
                    _isForgetting = true;
                    record = record with { Decided = store.Sync.DecidedCount };
                    if (!await mayDelete(store).ConfigureAwait(false)) return;
                }
                finally
                {
                    _isForgetting = false;
                    await store.DisposeAsync().ConfigureAwait(false);
                }
            }

            // The record goes last, so a crash leaves no data that the device does not know of.
            await deleteStorage(record).ConfigureAwait(false);
            await index.DeleteAsync(name).ConfigureAwait(false);
            NoteForgotten();
        });

    /// <summary>Keeps the store closed while another tab may forget the room.</summary>
    public Task MakeWayAsync(Func<Task> waitForTab) => InTurnAsync(async () =>
    {
        await CloseAsync().ConfigureAwait(false);
        await waitForTab().ConfigureAwait(false);
        await LoadAsync().ConfigureAwait(false);
        if (_record is null) NoteForgotten();
    });

    /// <summary>Closes the store for good, even if it has leases.</summary>
    public Task EndAsync() => InTurnAsync(() =>
    {
        _isDisposed = true;
        return CloseAsync();
    });

    private async Task<RoomLease<TStore>?> LeaseAsync(bool dispatches, Func<bool> fetches, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isDisposed, typeof(RoomSet<TStore>));
            if (_record is null && !fetches())
            {
                _isMarked = false;
                _leftMarks = [];
                return null;
            }

            if (_store is null) FollowSummary(_store = await OpenAsync(dispatches, cancellationToken).ConfigureAwait(false));
            else if (dispatches && !_hasOwnMark) await MarkAsync().ConfigureAwait(false);
            if (dispatches) _isNewInBackground = false;
            _leases++;
            var ended = _ended.Task;
            return new(_store, ended, () => ended.IsCompleted ? ended : InTurnAsync(Release));

            Task Release() => !ended.IsCompleted && --_leases == 0 ? CloseAsync() : Task.CompletedTask;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<TStore> OpenAsync(bool dispatches, CancellationToken cancellationToken)
    {
        // The seat has a timer.
        HostConnection.Seat seat;
        using (CleanContext.ForNewWork()) seat = connection.Enter(name, _record?.Genesis);
        try
        {
            _isNewInBackground = _record is null && !dispatches;

            // Mark the room before anything is written to it. Otherwise a crash would leave updates that nobody sends.
            var genesis = await seat.Genesis.WaitAsync(cancellationToken).ConfigureAwait(false);
            if (_record is null || !index.IsShared)
            {
                var pending = index.IsShared ? 0 : RoomRecord.Unknown;
                var known = _record ?? new RoomRecord(genesis, Version: [], Pending: 0, Rejected: 0);
                await WriteAsync(known with { Pending = pending, Rejected = 0, Summary = null }).ConfigureAwait(false);
            }

            _seen = _record?.Summary;
            if (dispatches || MayHaveUnsentWork || _seen is not null) await MarkAsync().ConfigureAwait(false);
            _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _openedAt = connection.Watched.VersionOf(name);
            _hasCaughtUp = false;
            return await OpenStoreAsync(genesis, seat, cancellationToken).ConfigureAwait(false);
        }
        catch
        {
            _isNewInBackground = false;
            await seat.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task MarkAsync()
    {
        if (!index.IsShared) return;
        _isMarked = true;
        await index.MarkAsync(name, Interlocked.Exchange(ref _leftMarks, [])).ConfigureAwait(false);
        _hasOwnMark = true;
    }

    private async Task CloseAsync()
    {
        if (_store is not { } store) return;
        var sync = store.Sync;
        _leases = 0;
        _ended.TrySetResult();
        var closing = store.DisposeAsync().AsTask();
        await closing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            var status = sync.Status;
            var pending = status.PendingCount + status.PendingFiles;
            var version = _hasCaughtUp ? _openedAt : null;
            await UpdateRecordAsync(store, record => new(record.Genesis, version ?? record.Version, pending, status.Rejected.Length)
            {
                Decided = sync.DecidedCount,
            }).ConfigureAwait(false);
            if (_isMarked && pending == 0)
            {
                await index.UnmarkAsync(name).ConfigureAwait(false);
                _isMarked = false;
            }
        }
        finally
        {
            _hasOwnMark = false;
            _isNewInBackground = false;
            _store = null;
        }

        Closed?.Invoke();

        // It throws if updates are lost.
        await closing.ConfigureAwait(false);
    }

    private void NoteForgotten()
    {
        _isMarked = false;
        _leftMarks = [];
        Note(null, index.Tick());
        Closed?.Invoke();
    }

    private async Task WriteAsync(RoomRecord record)
    {
        var isNew = _record is null;
        await index.WriteAsync(name, record).ConfigureAwait(false);
        Note(record, index.Tick());
        if (!isNew) return;
        Arrived?.Invoke(this, Announcement);
        index.Shared?.Broadcast(Announcement);
    }

    private async Task InTurnAsync(Func<Task> change)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            await change().ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}
