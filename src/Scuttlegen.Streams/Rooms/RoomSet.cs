using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Scuttlegen.Streams;
using Scuttlegen.Sync;

namespace Scuttlegen.Rooms;

/// <summary>
/// The rooms of a host (<c>MapRooms</c>) on one device, over one connection. A room that was open here once also opens offline. The set
/// sends the pending updates and files of closed rooms by itself. It connects when it is first used. Any thread may call its members.
/// </summary>
/// <typeparam name="TStore">The store of a room.</typeparam>
public sealed class RoomSet<TStore> : IAsyncDisposable
    where TStore : class, IGossipStore
{
    private readonly Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> _open;
    private readonly Func<string, StoreOptions, StoreOptions> _configure;
    private readonly StoreOptions _indexOptions;
    private readonly ILogger _logger;
    private readonly HostConnection _connection;
    private readonly AttachmentClient _files;
    private readonly BackgroundSync<TStore> _background;
    private readonly RoomReturn<TStore> _return;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private Task? _starting;
    private Task _syncing = Task.CompletedTask;
    private Task? _disposing;

    /// <summary>Creates the set.</summary>
    /// <param name="open">The store's generated method <c>OpenAsync</c>.</param>
    /// <param name="address">Where the server has <c>MapRooms</c>, such as <c>wss://example.com/sites</c>.</param>
    /// <param name="configure">
    /// Gets the name of a room, and sets a storage of that name and the device's key. The key must be the same for all rooms. The set keeps
    /// its own records in the storage with the name <c>_rooms</c>. A transport that is set here works beside the host.
    /// </param>
    /// <param name="accessToken">
    /// Gets a bearer token before each attempt to connect: see <see cref="WebSocketEndPoint.AccessTokenProvider"/>. A browser sends its
    /// cookies without it.
    /// </param>
    /// <param name="configureConnection">Changes further options of the connection, for example to send cookies from a program.</param>
    /// <exception cref="ArgumentException">The address or an option is invalid, or <paramref name="configure"/> sets no key.</exception>
    public RoomSet(
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open,
        string address,
        Func<string, StoreOptions, StoreOptions> configure,
        Func<CancellationToken, Task<string?>>? accessToken = null,
        Func<StreamTransportOptions, StreamTransportOptions>? configureConnection = null)
    {
        ArgumentNullException.ThrowIfNull(open);
        ArgumentNullException.ThrowIfNull(address);
        ArgumentNullException.ThrowIfNull(configure);
        (_open, _configure, _indexOptions) = (open, configure, configure(RoomIndex.Name, new StoreOptions()));
        var host = new WebSocketEndPoint(TcpAddress.ParseWebSocket(address, nameof(address))) { AccessTokenProvider = accessToken };
        var (time, loggers) = (_indexOptions.TimeProvider, _indexOptions.LoggerFactory);
        var options = new StreamTransportOptions { Dial = [host], Referrals = false, TimeProvider = time, LoggerFactory = loggers };
        options = configureConnection?.Invoke(options) ?? options;
        options.Validate();
        var signer = _indexOptions.SignerFactory?.Invoke(_indexOptions) ?? throw new ArgumentException(
            "A device proves its key to the host. Give it one, with UseEd25519 or UseBrowserKey.", nameof(configure));
        _connection = new HostConnection(options, host.Address.IdnHost, signer);
        _files = new AttachmentClient(host.Address, accessToken, options.ConfigureWebSocket, time) { GetTicket = () => _connection.Ticket };
        _logger = loggers.CreateLogger("Scuttlegen.Rooms");
        _rooms = new DeviceRooms<TStore>(Create);
        _background = new BackgroundSync<TStore>(_connection, _rooms, time, _logger);
        _return = new RoomReturn<TStore>(_connection, _rooms, time, _logger);
    }

    /// <summary>Raised on any thread after a room has closed, also after a sync in the background.</summary>
    public event EventHandler? RoomClosed;

    /// <summary>Opens a room, or shares its store if it is open. The first time on a device, this waits for the first sync.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Ends the wait for the host.</param>
    /// <exception cref="ArgumentException">No room can have this name.</exception>
    /// <exception cref="UnauthorizedAccessException">
    /// The room is new to this device, and the host refuses: the user is signed out or may not enter, or there is no such room. For a room
    /// that the device knows, the store's sync status says so.
    /// </exception>
    /// <exception cref="TransportUnavailableException">
    /// The room is new to this device, and the host keeps failing to open it. The message says why. Try again later.
    /// </exception>
    /// <exception cref="InvalidOperationException">64 rooms are open already.</exception>
    /// <exception cref="IOException">The storage cannot be opened.</exception>
#pragma warning disable RS0027 // An optional token in the longer overload would make OpenAsync(room, default) ambiguous.
    public Task<RoomLease<TStore>> OpenAsync(string room, CancellationToken cancellationToken = default) =>
        OpenAsync(room, progress: null, cancellationToken);
#pragma warning restore RS0027

    /// <inheritdoc cref="OpenAsync(string, CancellationToken)" path="/summary|/exception"/>
    /// <param name="room">The room's name.</param>
    /// <param name="progress">Gets the <see cref="SyncStatus.Progress"/> of a first sync that fetches a snapshot.</param>
    /// <param name="cancellationToken">Ends the wait for the host.</param>
    public async Task<RoomLease<TStore>> OpenAsync(string room, IProgress<double>? progress, CancellationToken cancellationToken)
    {
        RoomMessage.CheckName(room);
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        var found = _rooms[room];
        await found.LoadAsync().ConfigureAwait(false);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _stop.Token);
        var isNew = found.Record is null;
        var lease = await found.LeaseAsync(either.Token).ConfigureAwait(false);
        try
        {
            // Until then the state does not say that this device may write.
            if (isNew || _connection.IsConnected)
                await WaitForFirstSyncAsync(lease.Store.Sync, progress, either.Token).ConfigureAwait(false);
            return lease;
        }
        catch
        {
            await lease.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Keeps these rooms up to date while they are closed, in place of those that were followed before. Completes at once, also offline.
    /// Rooms that the user may not enter are left out.
    /// </summary>
    /// <param name="rooms">The names of at most 1,024 rooms.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <exception cref="ArgumentException">There are too many names, or no room can have one of them.</exception>
    /// <exception cref="IOException">The storage cannot be opened.</exception>
    public async Task FollowAsync(IEnumerable<string> rooms, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(rooms);
        var names = rooms.ToHashSet(StringComparer.Ordinal);
        if (names.Count > RoomMessage.MaxWatched)
            throw new ArgumentException($"A device can follow {RoomMessage.MaxWatched} rooms, not {names.Count}.", nameof(rooms));
        foreach (var name in names) RoomMessage.CheckName(name);
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        _connection.Watch(names);
    }

    /// <summary>
    /// Lists the rooms of this device, open or closed, with their numbers of pending updates and files, and of rejected updates that
    /// are not dismissed. Works offline.
    /// </summary>
    /// <exception cref="IOException">A storage cannot be opened.</exception>
    public async Task<ImmutableArray<(string Room, int Pending, int Rejected)>> ListAsync(CancellationToken cancellationToken = default)
    {
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        await _rooms.LoadMarksAsync(alsoOfOpenTabs: false).ConfigureAwait(false);
        await _rooms.LoadAsync(all: true).ConfigureAwait(false);
        var list = ImmutableArray.CreateBuilder<(string, int, int)>();
        foreach (var room in _rooms.Loaded.OrderBy(static room => room.Name, StringComparer.Ordinal))
        {
            // After a crash, only the log knows the numbers.
            if (room is { Store: null, IsUncounted: true, Record: not null })
                await (await room.LeaseAsync(cancellationToken).ConfigureAwait(false)).DisposeAsync().ConfigureAwait(false);
            if (room.Store?.Sync.Status is { } status)
                list.Add((room.Name, status.PendingCount + status.PendingFiles, status.Rejected.Length));
            else if (room.Record is { } record)
                list.Add((room.Name, Math.Max(record.Pending, 0), record.Rejected));
        }

        return list.DrainToImmutable();
    }

    /// <summary>Closes all rooms and the connection. Pending updates stay stored, and a later set sends them.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate) return new ValueTask(_disposing ??= CloseAsync());
    }

    /// <summary>Waits for the first sync, unless the status shows that it will not come soon.</summary>
    private static async Task WaitForFirstSyncAsync(StoreSync sync, IProgress<double>? progress, CancellationToken cancellationToken)
    {
        if (sync.Status.HasSynced) return;
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var watch = sync.Subscribe(status =>
        {
            if (status.Progress is { } share) progress?.Report(share);
            if (status.HasSynced || status.Phase is not (SyncPhase.Offline or SyncPhase.CatchingUp)) ended.TrySetResult();
            if (status.Cause is SyncCause.ServerFull or SyncCause.ServerFailure) ended.TrySetResult();
        });
        await ended.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
    }

    private Task StartAsync()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposing is not null, this);
            return _starting = _starting is null or { IsFaulted: true } ? Task.Run(LoadAsync) : _starting;
        }
    }

    private async Task LoadAsync()
    {
        _rooms.Index = await RoomIndex.OpenAsync(_indexOptions).ConfigureAwait(false);
        try
        {
            await _rooms.LoadMarksAsync(alsoOfOpenTabs: false).ConfigureAwait(false);
        }
        catch
        {
            await _rooms.Index.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        await _connection.StartAsync().ConfigureAwait(false);
        _syncing = Task.WhenAll(_background.RunAsync(_stop.Token), _return.RunAsync(_stop.Token));
    }

    private DeviceRoom<TStore> Create(string name, RoomIndex index)
    {
        var room = new DeviceRoom<TStore>(name, _connection, index, Open);
        room.Closed += () => _background.Check(name);

        // A handler may open the room again, so it must not run while the room closes.
        room.Closed += () => Task.Run(RaiseRoomClosed);
        return room;

        ValueTask<TStore> Open(Genesis genesis, ITransport transport, CancellationToken cancellationToken) => _open(
            o => Add(_configure(name, o with { Room = name }), transport) with
            {
                Room = name,
                Genesis = genesis,
                AttachmentServer = _files.ForRoom(name),
            },
            cancellationToken);
    }

    /// <summary>Adds the host to the transport that the application has set, if any.</summary>
    private static StoreOptions Add(StoreOptions options, ITransport host) => options.TransportFactory is null
        ? options.UseTransport(_ => host)
        : options.UseTransports(
            o => o with { TransportFactory = options.TransportFactory, OwnsTransport = options.OwnsTransport },
            o => o.UseTransport(_ => host));

    private void RaiseRoomClosed()
    {
        try
        {
            RoomClosed?.Invoke(this, EventArgs.Empty);
        }
        catch (Exception failure)
        {
            _logger.HandlerThrew(failure);
        }
    }

    private async Task CloseAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await (_starting ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            await _syncing.ConfigureAwait(false);
            await Task.WhenAll(_rooms.Loaded.Select(static room => room.EndAsync())).ConfigureAwait(false);
        }
        finally
        {
            await _connection.DisposeAsync().ConfigureAwait(false);
            _files.Dispose();
            if (_starting is { IsCompletedSuccessfully: true }) await _rooms.Index.DisposeAsync().ConfigureAwait(false);
        }
    }
}
