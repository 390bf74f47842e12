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
public sealed partial class RoomSet<TStore> : IAsyncDisposable, IRoomSet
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
    private readonly RoomForgetter<TStore> _forgetter;
    private readonly RoomEraser<TStore> _eraser;
    private readonly KeyRenewer<TStore> _key;
    private readonly DeviceRooms<TStore> _rooms;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private readonly EventHandlers _roomClosed = new(), _signedOut = new();

    // A further kind of rooms uses the socket of its owner.
    private readonly Dictionary<string, IRoomSet> _kinds = [];
    private readonly IRoomSet? _owner;
    private readonly string _kind;
    private readonly Func<HostConnection, AttachmentClient> _createFiles;
    private Task? _loading, _starting;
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
        : this(open, configure, (index, createSigner) => Dial(address, accessToken, configureConnection, index, createSigner))
    {
    }

    private RoomSet(
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TStore>> open,
        Func<string, StoreOptions, StoreOptions> configure,
        Func<StoreOptions, Func<ISigner>, (HostConnection, Func<HostConnection, AttachmentClient>)> connect,
        IRoomSet? owner = null,
        string kind = "")
    {
        ArgumentNullException.ThrowIfNull(open);
        ArgumentNullException.ThrowIfNull(configure);

        // A room must get the same storage whoever opens it, also in the background.
        var bound = CallbackContext.Bind(((string Room, StoreOptions Options) given) => configure(given.Room, given.Options));
        _configure = (room, options) => bound((room, options));
        (_open, _indexOptions) = (open, configure(RoomIndex.Name, new StoreOptions()));
        _indexOptions.RequireStorage();
        _owner = owner;
        _kind = kind;
        (_connection, _createFiles) = connect(_indexOptions, () => _indexOptions.SignerFactory?.Invoke(_indexOptions)
            ?? throw new ArgumentException(
                "A device proves its key to the host. Give it one, with UseEd25519 or UseBrowserKey.", nameof(configure)));
        var time = _indexOptions.TimeProvider;
        _files = _createFiles(_connection);
        _logger = _indexOptions.LoggerFactory.CreateLogger("Scuttlegen.Rooms");
        _rooms = new DeviceRooms<TStore>(Create);
        _background = new BackgroundSync<TStore>(_connection, _rooms, time, _logger);
        _return = new RoomReturn<TStore>(_connection, _rooms, time, _logger);
        _eraser = new RoomEraser<TStore>(_connection, _rooms, time, _logger);
        _forgetter = new RoomForgetter<TStore>(_connection, _rooms, room => _configure(room, new() { Room = room }), time, _logger);
        _key = new KeyRenewer<TStore>(_connection, _rooms, _forgetter, _logger);
    }

    /// <summary>Raised on any thread after a room has closed or was forgotten, also after a sync in the background.</summary>
    public event EventHandler? RoomClosed { add => _roomClosed.Add(value); remove => _roomClosed.Remove(value); }

    /// <summary>
    /// Whether the set fetches followed rooms of up to 32 KiB without opening them, if more than eight are new. That is several times
    /// faster. The set's functions <c>open</c> and <c>configure</c> then see such a room only when it is first opened. Set this before you
    /// follow rooms, and for each kind. Default <see langword="false"/>: the set opens each room that it syncs.
    /// </summary>
    public bool FetchesWithoutOpening { get => _background.FetchesCopies; set => _background.FetchesCopies = value; }

    private IRoomSet[] Sets
    {
        get
        {
            lock (_gate) return [this, .. _kinds.Values];
        }
    }

    /// <summary>
    /// Creates the set of a further kind of rooms, which shares this set's WebSocket and sign-in, and is disposed with it. The server calls
    /// <c>ServeWith</c> for that kind. Add all kinds at the start, so that a sign-out covers them.
    /// </summary>
    /// <typeparam name="TOther">The store of those rooms.</typeparam>
    /// <param name="kind">The name that the server has given the kind.</param>
    /// <param name="open">The store's generated method <c>OpenAsync</c>.</param>
    /// <param name="configure">As in the constructor. By default, this set's function gets the name <c>KIND.ROOM</c>.</param>
    /// <exception cref="ArgumentException">The name is invalid or in use, or <paramref name="configure"/> sets no key.</exception>
    /// <exception cref="InvalidOperationException">This set is a further kind itself.</exception>
    public RoomSet<TOther> AddKind<TOther>(
        string kind,
        Func<Func<StoreOptions, StoreOptions>, CancellationToken, ValueTask<TOther>> open,
        Func<string, StoreOptions, StoreOptions>? configure = null)
        where TOther : class, IGossipStore
    {
        RoomMessage.CheckKind(kind);
        if (_owner is not null) throw new InvalidOperationException("Add each kind to the set that has the address.");
        configure ??= (room, options) => _configure($"{kind}.{room}", options);
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposing is not null, this);
            if (_kinds.ContainsKey(kind)) throw new ArgumentException($"The kind '{kind}' was added already.", nameof(kind));
            var set = new RoomSet<TOther>(open, configure, (_, signer) => (new(_connection, kind, signer()), _createFiles), this, kind);
            _kinds.Add(kind, set);
            return set;
        }
    }

    /// <summary>Opens a room, or shares its store if it is open. The first time on a device, this waits for the first sync.</summary>
    /// <param name="room">The room's name.</param>
    /// <param name="cancellationToken">Ends the wait for the host.</param>
    /// <exception cref="ArgumentException">No room can have this name.</exception>
    /// <exception cref="UnauthorizedAccessException">
    /// The room is new to this device, and the host refuses: the user is signed out or may not enter, or there is no such room. For a room
    /// that the device knows, the store's sync status says so.
    /// </exception>
    /// <exception cref="TransportUnavailableException">
    /// The room is new to this device, and the host has failed to open it for five minutes. The message says why. Try again later.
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
    public Task<RoomLease<TStore>> OpenAsync(string room, IProgress<double>? progress, CancellationToken cancellationToken) =>
        OpenAsync(room, progress, delays: null, cancellationToken);

    /// <inheritdoc cref="OpenAsync(string, CancellationToken)" path="/summary|/exception"/>
    /// <param name="room">The room's name.</param>
    /// <param name="progress">Gets the <see cref="SyncStatus.Progress"/> of a first sync that fetches a snapshot.</param>
    /// <param name="delays">
    /// Gets the reason why a first opening waits, whenever that changes. The cause is <see cref="SyncCause.ServerFull"/>,
    /// <see cref="SyncCause.ServerFailure"/>, or <see cref="SyncCause.None"/> if the host cannot be reached. The detail is a sentence.
    /// </param>
    /// <param name="cancellationToken">Ends the wait for the host.</param>
    public async Task<RoomLease<TStore>> OpenAsync(
        string room, IProgress<double>? progress, IProgress<(SyncCause Cause, string Detail)>? delays, CancellationToken cancellationToken)
    {
        RoomMessage.CheckName(room);
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        var found = _rooms[room];
        await found.LoadAsync().ConfigureAwait(false);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _stop.Token);
        var isNew = found.Record is null;
        var reporter = new DelayReporter(delays, _logger) { NewRoom = isNew ? room : null };
        RoomLease<TStore>? lease = null;
        using var offline = CancellationTokenSource.CreateLinkedTokenSource(either.Token);
        _connection.Delayed += Report;
        try
        {
            lease = await found.LeaseAsync(either.Token).ConfigureAwait(false);

            // Until then the state does not say that this device may write.
            if (isNew || !_connection.IsUnreachable)
                await WaitForFirstSyncAsync(lease, progress, reporter, offline.Token).ConfigureAwait(false);
            return lease;
        }
        catch (OperationCanceledException) when (lease is not null && !either.IsCancellationRequested)
        {
            // An earlier opening was interrupted, and the host is away. The status says that the room has not synced.
            return lease;
        }
        catch when (lease is not null)
        {
            await lease.DisposeAsync().ConfigureAwait(false);
            throw;
        }
        finally
        {
            _connection.Delayed -= Report;
        }

        void Report(string? delayed, SyncCause cause, string detail)
        {
            if ((delayed ?? room) == room) reporter.Report(cause, detail);
            if (!isNew && _connection.IsUnreachable) _ = offline.CancelAsync();
        }
    }

    /// <summary>
    /// Keeps these rooms up to date while they are closed, in place of those that were followed before. Completes at once, also offline.
    /// Rooms that the user may not enter are left out.
    /// </summary>
    /// <param name="rooms">The names of at most 20,000 rooms.</param>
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
        _connection.Watched.Follow(names, followsList: false);
    }

    /// <summary>
    /// Follows the rooms that the server lists for this user with <c>ListRooms</c>, also as that list changes, in place of those that were
    /// followed before. Completes at once, also offline. Each room appears in <see cref="ListAsync"/> when it arrives.
    /// </summary>
    /// <exception cref="IOException">The storage cannot be opened.</exception>
    public async Task FollowListedAsync(CancellationToken cancellationToken = default)
    {
        await StartAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
        _connection.Watched.Follow([], followsList: true);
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
            // Programs wait until a followed room is listed, and then go offline with it.
            if (room is { Record: null, Store: null } || room.IsArriving) continue;

            // After a crash, only the log knows the numbers.
            if (room is { Store: null, IsUncounted: true, Record: not null }
                && await room.TryLeaseHeldAsync(cancellationToken).ConfigureAwait(false) is { } lease)
                await lease.DisposeAsync().ConfigureAwait(false);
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

    Task IRoomSet.StartAsync(bool connects) => StartAsync(connects);

    async Task IRoomSet.StopAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        Task starting;
        lock (_gate) starting = Task.WhenAll(new[] { _loading, _starting }.OfType<Task>());
        await starting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _syncing.ConfigureAwait(false);
        await Task.WhenAll(_rooms.Loaded.Select(static room => room.EndAsync())).ConfigureAwait(false);
    }

    void IRoomSet.RemoveKind(string kind)
    {
        lock (_gate) _kinds.Remove(kind);
    }

    private static (HostConnection, Func<HostConnection, AttachmentClient>) Dial(
        string address,
        Func<CancellationToken, Task<string?>>? accessToken,
        Func<StreamTransportOptions, StreamTransportOptions>? configureConnection,
        StoreOptions index,
        Func<ISigner> createSigner)
    {
        ArgumentNullException.ThrowIfNull(address);
        accessToken = CallbackContext.Bind(accessToken);
        var host = new WebSocketEndPoint(TcpAddress.ParseWebSocket(address, nameof(address))) { AccessTokenProvider = accessToken };
        var (time, loggers) = (index.TimeProvider, index.LoggerFactory);
        var options = new StreamTransportOptions { Dial = [host], Referrals = false, TimeProvider = time, LoggerFactory = loggers };
        options = configureConnection?.Invoke(options) ?? options;
        options.Validate();
        return (new HostConnection(options, host.Address.IdnHost, createSigner()), CreateFiles);

        AttachmentClient CreateFiles(HostConnection connection) => new(host.Address, accessToken, options.ConfigureWebSocket, time)
        {
            GetTicket = () => connection.Ticket,
            Http = options.HttpClient,
        };
    }

    /// <summary>Waits for the first sync, unless the status shows that it will not come soon, or the host fails for too long.</summary>
    private async Task WaitForFirstSyncAsync(
        RoomLease<TStore> lease, IProgress<double>? progress, DelayReporter reporter, CancellationToken cancellationToken)
    {
        if (lease.Store.Sync.Status.HasSynced) return;
        await lease.WaitUntilAsync(status => HasEnded(status) || IsOutage(status), cancellationToken).ConfigureAwait(false);
        if (lease.Ended.IsCompleted || HasEnded(lease.Store.Sync.Status)) return;
        using var outage = new CancellationTokenSource(HostConnection.LongestOutage, _indexOptions.TimeProvider);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, outage.Token);
        try
        {
            await lease.WaitUntilAsync(HasEnded, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The store is open, and its status says why it has not synced.
        }

        static bool IsOutage(SyncStatus status) => status.Cause is SyncCause.ServerFull or SyncCause.ServerFailure;

        bool HasEnded(SyncStatus status)
        {
            if (status.Progress is { } share) progress?.Report(share);
            if (IsOutage(status)) reporter.Report(status.Cause, status.Detail);
            return status.HasSynced || status.Phase is not (SyncPhase.Offline or SyncPhase.CatchingUp);
        }
    }

    private Task StartAsync(bool connects = true)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_disposing is not null || _stop.IsCancellationRequested, this);
            var loading = _loading = _loading is null or { IsFaulted: true } ? CleanContext.RunAsync(LoadAsync) : _loading;
            if (!connects) return loading;
            return _starting = _starting is null or { IsFaulted: true } ? CleanContext.RunAsync(() => ConnectAsync(loading)) : _starting;
        }
    }

    private async Task LoadAsync()
    {
        _rooms.Index = await RoomIndex.OpenAsync(_indexOptions).ConfigureAwait(false);
        try
        {
            await _rooms.LoadMarksAsync(alsoOfOpenTabs: false).ConfigureAwait(false);
            await _key.LoadAsync().ConfigureAwait(false);
        }
        catch
        {
            await _rooms.Index.DisposeAsync().ConfigureAwait(false);
            throw;
        }

        _forgetter.Tabs.Listen(CloseForTabAsync, _logger, _stop.Token);
        _rooms.Summarizer?.Listen(_rooms.Index.Shared);
    }

    private async Task ConnectAsync(Task loading)
    {
        await loading.ConfigureAwait(false);
        if (_owner is not null) await _owner.StartAsync(connects: true).ConfigureAwait(false);
        await _connection.StartAsync().ConfigureAwait(false);
        var stop = _stop.Token;
        _syncing = Task.WhenAll(
            _background.RunAsync(stop), _return.RunAsync(stop), _forgetter.RunAsync(stop), _eraser.RunAsync(stop), _key.RunAsync(stop));
    }

    private DeviceRoom<TStore> Create(string name, RoomIndex index)
    {
        var room = new DeviceRoom<TStore>(name, _connection, index, Open) { Summarizer = _rooms.Summarizer };
        room.Closed += () =>
        {
            if (room.Record is null) _background.Reset(name);
            _background.Check(name);
            _rooms.Summarizer?.NoteChanged();
        };

        // A handler may open the room again, so it must not run while the room closes.
        room.Closed += () => Task.Run(() => _roomClosed.Raise(this, _logger));
        return room;

        async ValueTask<TStore> Open(Genesis genesis, HostConnection.Seat? seat, byte[] copy, CancellationToken cancellationToken)
        {
            var sign = await _key.FindSignerAsync().ConfigureAwait(false);
            return await _open(Configure, cancellationToken).ConfigureAwait(false);

            StoreOptions Configure(StoreOptions options) => Add(sign(_configure(name, options with { Room = name })), seat) with
            {
                Room = name,
                Genesis = genesis,
                FirstLog = copy,
                DismissesEarlierRejections = true,
                AttachmentServer = new SeatFiles(_files.ForRoom(_owner is null ? name : $"_{_kind}/{name}"), seat),
            };
        }
    }

    /// <summary>Adds the host to the transport that the application has set, if any. Without the host, the store is offline.</summary>
    private static StoreOptions Add(StoreOptions options, ITransport? host) =>
        host is null ? options with { TransportFactory = null }
        : options.TransportFactory is null ? options.UseTransport(_ => host)
        : options.UseTransports(
            o => o with { TransportFactory = options.TransportFactory, OwnsTransport = options.OwnsTransport },
            o => o.UseTransport(_ => host));

    private async Task CloseAsync(Func<Task>? afterStopping = null)
    {
        var sets = Sets;
        try
        {
            await Task.WhenAll(sets.Select(static set => set.StopAsync())).ConfigureAwait(false);
            if (afterStopping is not null) await afterStopping().ConfigureAwait(false);
        }
        finally
        {
            var kinds = Task.WhenAll(sets.Skip(1).Select(static set => set.DisposeAsync().AsTask()));
            await kinds.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await _connection.DisposeAsync().ConfigureAwait(false);
            _files.Dispose();
            if (_loading is { IsCompletedSuccessfully: true }) await _rooms.Index.DisposeAsync().ConfigureAwait(false);
            _owner?.RemoveKind(_kind);
            await kinds.ConfigureAwait(false);
        }
    }
}
