using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>One room on a device. Its store is open while it has leases.</summary>
/// <param name="name">The room's name.</param>
/// <param name="connection">The connection to the host.</param>
/// <param name="index">Where the device keeps its records.</param>
/// <param name="open">Opens the store with a genesis and a transport.</param>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class DeviceRoom<TStore>(
    string name, HostConnection connection, RoomIndex index, Func<Genesis, ITransport, CancellationToken, ValueTask<TStore>> open)
#pragma warning restore CA1001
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
    private byte[]? _caughtUpWith;
    private int _leases;
    private bool _isDisposed;

    /// <summary>Raised after the store has closed.</summary>
    public event Action? Closed;

    public string Name => name;

    /// <summary>The stored record; <see langword="null"/> if it was not read yet, or the room was never open here.</summary>
    public RoomRecord? Record => _record;

    /// <summary>Whether only the log knows how much work is pending, because a process or a tab has ended without counting it.</summary>
    public bool IsUncounted => _record is { Pending: RoomRecord.Unknown } || !_leftMarks.IsEmpty;

    public bool MayHaveUnsentWork => _record is { Pending: not 0 } || _isMarked || !_leftMarks.IsEmpty;

    /// <summary>The open store, if there is one.</summary>
    public TStore? Store => _store;

    /// <summary>Takes a copy of the record, unless the present one has a later <see cref="RoomIndex.Tick"/>.</summary>
    public void Note(RoomRecord? record, long at)
    {
        lock (_recordGate)
        {
            if (at > _recordAt) (_record, _recordAt) = (record, at);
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
    public async Task<RoomLease<TStore>> LeaseAsync(CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isDisposed, typeof(RoomSet<TStore>));
            _store ??= await OpenAsync(cancellationToken).ConfigureAwait(false);
            _leases++;
            return new RoomLease<TStore>(_store, () => InTurnAsync(() => --_leases == 0 ? CloseAsync() : Task.CompletedTask));
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Notes that the store has all that the host had at a version. Closing stores it.</summary>
    public Task CaughtUpAsync(byte[] version) => InTurnAsync(() =>
    {
        _caughtUpWith = version;
        return Task.CompletedTask;
    });

    /// <summary>Closes the store for good, even if it has leases.</summary>
    public Task EndAsync() => InTurnAsync(() =>
    {
        _isDisposed = true;
        return CloseAsync();
    });

    private async Task<TStore> OpenAsync(CancellationToken cancellationToken)
    {
        var seat = connection.Enter(name, _record?.Genesis);
        try
        {
            // Mark the room before anything is written to it. Otherwise a crash would leave updates that nobody sends.
            var genesis = await seat.Genesis.WaitAsync(cancellationToken).ConfigureAwait(false);
            if (_record is null || !index.IsShared)
            {
                var pending = index.IsShared ? 0 : RoomRecord.Unknown;
                await WriteAsync(new RoomRecord(genesis, _record?.Version ?? [], pending, Rejected: 0)).ConfigureAwait(false);
            }

            if (index.IsShared)
            {
                _isMarked = true;
                await index.MarkAsync(name, Interlocked.Exchange(ref _leftMarks, [])).ConfigureAwait(false);
            }

            return await open(genesis, seat, cancellationToken).ConfigureAwait(false);
        }
        catch
        {
            await seat.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private async Task CloseAsync()
    {
        if (_store is not { } store) return;
        var sync = store.Sync;
        await store.DisposeAsync().ConfigureAwait(false);
        try
        {
            var status = sync.Status;
            var pending = status.PendingCount + status.PendingFiles;
            var version = Interlocked.Exchange(ref _caughtUpWith, null) ?? _record!.Version;
            await WriteAsync(new RoomRecord(_record!.Genesis, version, pending, status.Rejected.Length)).ConfigureAwait(false);
            if (_isMarked && pending == 0)
            {
                await index.UnmarkAsync(name).ConfigureAwait(false);
                _isMarked = false;
            }
        }
        finally
        {
            _store = null;
        }

        Closed?.Invoke();
    }

    private async Task WriteAsync(RoomRecord record)
    {
        await index.WriteAsync(name, record).ConfigureAwait(false);
        Note(record, index.Tick());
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
