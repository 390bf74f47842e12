using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>One room on a device. Its store is open while it has leases.</summary>
/// <param name="name">The room's name.</param>
/// <param name="connection">The connection to the host.</param>
/// <param name="records">Where the device keeps its records.</param>
/// <param name="open">Opens the store with a genesis and a transport.</param>
#pragma warning disable CA1001 // The semaphore never creates a wait handle.
internal sealed class DeviceRoom<TStore>(
    string name, HostConnection connection, IKeyValueStorage records, Func<Genesis, ITransport, CancellationToken, ValueTask<TStore>> open)
#pragma warning restore CA1001
    where TStore : class, IGossipStore
{
    public const string KeyPrefix = "rooms/";

    // Opening and closing take turns.
    private readonly SemaphoreSlim _turn = new(1);
    private volatile TStore? _store;
    private volatile RoomRecord? _record;
    private int _leases;
    private bool _isDisposed;

    /// <summary>Raised after the store has closed.</summary>
    public event Action? Closed;

    public string Name => name;

    /// <summary>What is stored; <see langword="null"/> if the room was never open here.</summary>
    public RoomRecord? Record { get => _record; init => _record = value; }

    /// <summary>The open store, if there is one.</summary>
    public TStore? Store => _store;

    /// <summary>Takes a lease. The first opening on this device waits for the host.</summary>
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
        _record = _record! with { Version = version };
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
            await WriteAsync(new RoomRecord(genesis, _record?.Version ?? [], RoomRecord.Unknown, Rejected: 0)).ConfigureAwait(false);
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
            await WriteAsync(_record! with { Pending = status.PendingCount + status.PendingFiles, Rejected = status.Rejected.Length })
                .ConfigureAwait(false);
        }
        finally
        {
            _store = null;
        }

        Closed?.Invoke();
    }

    private async Task WriteAsync(RoomRecord record)
    {
        await records.WriteValueAsync(KeyPrefix + name, record.ToBytes()).ConfigureAwait(false);
        _record = record;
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
