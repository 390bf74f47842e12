using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>What the rooms and the connections of one host share.</summary>
internal sealed class HostParts<TState> : IDisposable
{
    private readonly IServiceProvider _services;
    private readonly ISigner _signer;
    private int _rechecks;

    /// <exception cref="InvalidOperationException">A setting is missing, or the key is not that of the rooms.</exception>
    /// <exception cref="IOException">The database or the key cannot be opened.</exception>
    public HostParts(RoomSettings<TState> settings, IServiceProvider services)
    {
        if (settings.OpenDatabase is null)
            throw new InvalidOperationException("The host needs a storage: call UseSqliteFolder or UsePostgres after AddRooms.");
        if (settings.Authorize is null) throw new InvalidOperationException("Nobody may enter a room: call Authorize after AddRooms.");
        if (settings.Options.Checkpoints && !(settings.HasOwner && settings.CanBoundState))
        {
            throw new InvalidOperationException(
                "Checkpoints need a state with AccessControl, and HasAuthority = true and a StateVersion in [GossipStore].");
        }

        if (settings.Options is { KeepHistory: not null, Checkpoints: false })
            throw new InvalidOperationException("KeepHistory needs Checkpoints. Switch them on, or set KeepHistory to null.");
        if (settings.Options.MaxStateBytes is not (null or RoomHostOptions.DefaultMaxStateBytes) && !settings.CanBoundState)
            throw new InvalidOperationException("MaxStateBytes needs HasAuthority = true and a StateVersion in [GossipStore].");
        if (!settings.Duties.IsEmpty && !(settings.HasOwner && settings.HasAuthority))
        {
            throw new InvalidOperationException(
                "Decide, Mirror and Schedule need a state with AccessControl, and HasAuthority = true in [GossipStore].");
        }

        (Settings, _services, Time) = (settings, services, services.GetService<TimeProvider>() ?? TimeProvider.System);
        Loggers = services.GetRequiredService<ILoggerFactory>();
        Logger = Loggers.CreateLogger("Scuttlegen.Rooms");
        Rates = new WriteRates(Options.BytesPerSecondPerPerson, Options.ReserveBytesPerDay, Time);
        Sending = new SendBudget(Options.MaxUnsentBytes);
        Scopes = new RoomScopes(services, settings.PrepareScope);
        Questions = new UserQuestions<TState>(settings, Scopes, services, Logger);
        Questions.WarnOfMissingHooks();
        Consumers = new HostConsumers<TState>(settings, Scopes, author => Users!.FindOwnerAsync(author), Logger);

        // Few open rooms leave little space for those that the host opens by itself.
        Supervisor = new Supervisor(Time, settings.Watchdog, roomsAtOnce: Math.Clamp(Options.MaxOpenRooms / 8, 1, 4));
        Decisions = settings.Duties.Decisions is [] ? null : new HostDecisions<TState>(settings, services);
        Mirrors = settings.Duties.Mirrors is [] ? null : new HostMirrors<TState>(settings, Scopes, Time);
        var options = Configure(new StoreOptions());
        _signer = options.SignerFactory?.Invoke(options)
            ?? throw new InvalidOperationException("The host needs a key: pass o => o.UseEd25519(\"server.key\") to AddRooms.");

        // The application is starting, and must not go on without its database.
        Database = settings.OpenDatabase(services).GetAwaiter().GetResult();
        Users = new UserList(Database, settings.IdentifyUser, Logger);
        SignIns = new SignInList(Database);
        (Rooms, Devices) = (new RoomList(Database, settings.ConsumerBuild), new DeviceList(Database, Users));
        Claim = new SchemaClaim(Database, settings.StoreName, settings.HasOwner);
        Deletions = new DeletionList(Database, Time);
        DutyList = new DutyList(Database);
        DecidedKinds = new DecidedKinds<TState>(settings, Database);
        foreach (var kind in DecidedKinds.UndecidedEdits) Logger.EditNotDecided(kind);
        Backlogs = new BacklogList(Database);
        Restores = new RestoreList(Database, Users);
        HandIns = new HandInQuota(Time);
        Files = settings.CreateFileStorage is { } create
            ? new HostFiles(new FileList(Database), create(), Options, Time)
            : null;
        DecidedFiles = new DecidedFiles(Database);
        KeptFiles = Files is null ? null : new KeptFiles(Files, Scopes, Time, settings.KeptFiles);
        try
        {
            Claim.TakeAsync(Rooms).GetAwaiter().GetResult();
            CheckKeyAsync().GetAwaiter().GetResult();
            Users.IndexAllAsync().GetAwaiter().GetResult();
            DecidedKinds.NoteBuildAsync(Time.GetUtcNow()).GetAwaiter().GetResult();
            Rooms.NoteBuildAsync().GetAwaiter().GetResult();
            Backlogs.MarkDueAsync().GetAwaiter().GetResult();
            Restores.RefreshAsync().GetAwaiter().GetResult();
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>How long an answer of <c>Authorize</c> holds.</summary>
    public static TimeSpan RecheckInterval { get; } = TimeSpan.FromMinutes(5);

    public RoomSettings<TState> Settings { get; }

    public RoomHostOptions Options => Settings.Options;

    public RoomScopes Scopes { get; }

    public UserQuestions<TState> Questions { get; }

    public HostConsumers<TState> Consumers { get; }

    public Supervisor Supervisor { get; }

    /// <summary><see langword="null"/> if the host has no decisions.</summary>
    public HostDecisions<TState>? Decisions { get; }

    /// <summary><see langword="null"/> if the host has no mirrors.</summary>
    public HostMirrors<TState>? Mirrors { get; }

    public DutyList DutyList { get; }

    public DecidedKinds<TState> DecidedKinds { get; }

    public Database Database { get; }

    public RoomList Rooms { get; }

    public SchemaClaim Claim { get; }

    public UserList Users { get; }

    public SignInList SignIns { get; }

    public DeviceList Devices { get; }

    public DeletionList Deletions { get; }

    public BacklogList Backlogs { get; }

    public RestoreList Restores { get; }

    public HandInQuota HandIns { get; }

    public WriteRates Rates { get; }

    public SendBudget Sending { get; }

    /// <summary>The attachments; <see langword="null"/> if the host keeps none.</summary>
    public HostFiles? Files { get; }

    /// <summary>Set if <see cref="Files"/> is.</summary>
    public KeptFiles? KeptFiles { get; }

    public DecidedFiles DecidedFiles { get; }

    public TimeProvider Time { get; }

    public ILoggerFactory Loggers { get; }

    public ILogger Logger { get; }

    /// <summary>The host's key, which owns all rooms.</summary>
    public PeerId Key => _signer.Peer;

    /// <summary>Grows when the application says that some answers of <c>Authorize</c> have changed.</summary>
    public int Rechecks => Volatile.Read(ref _rechecks);

    public void NoteRecheck() => Interlocked.Increment(ref _rechecks);

    public bool IsStuck(Backlog backlog) => backlog.HasFailed || Time.GetUtcNow() - backlog.Since >= Options.StuckAfter;

    public StoreOptions Configure(StoreOptions options) =>
        Settings.Configure(options with { TimeProvider = Time, LoggerFactory = Loggers });

    public bool Verify(PeerId key, ReadOnlySpan<byte> message, ReadOnlySpan<byte> signature)
    {
        lock (_signer) return _signer.Verify(key, message, signature);
    }

    public byte[] Sign(ReadOnlySpan<byte> message)
    {
        var signature = new byte[_signer.SignatureSize];
        lock (_signer) _signer.Sign(message, signature);
        return signature;
    }

    /// <summary>Asks the application what a user may do in a room.</summary>
    public async Task<Decision> AuthorizeAsync(SignedInUser user, string room, CancellationToken cancellationToken)
    {
        var rechecks = Rechecks;
        var access = await Questions.AuthorizeAsync(user.Claims, room).WaitAsync(cancellationToken).ConfigureAwait(false);
        return new Decision(user, access, rechecks);
    }

    /// <summary>Runs work for a user, which concerns no single room.</summary>
    public async Task InScopeAsync(Func<IServiceProvider, Task> work)
    {
        var scope = _services.CreateAsyncScope();
        await using (scope.ConfigureAwait(false)) await work(scope.ServiceProvider).ConfigureAwait(false);
    }

    public void Dispose()
    {
        Database.Dispose();
        lock (_signer) _signer.Dispose();
    }

    /// <summary>A missing key file is created. An instance with such a key would make rooms that no other one can open.</summary>
    private async Task CheckKeyAsync()
    {
        if (!Settings.HasOwner || await Rooms.FindFirstGenesisAsync().ConfigureAwait(false) is not { Owner: var owner }) return;
        if (owner != Key)
            throw new InvalidOperationException($"The rooms belong to the key {owner}, but the host has {Key}. Give it their key.");
    }
}

/// <summary>An answer of <c>Authorize</c>.</summary>
/// <param name="User">The user.</param>
/// <param name="Access">What the user may do; <see langword="null"/> for nothing.</param>
/// <param name="Rechecks">The number of rechecks before the question. After a later one, the answer may be out of date.</param>
internal sealed record Decision(SignedInUser User, RoomAccess? Access, int Rechecks);
