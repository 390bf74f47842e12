using Microsoft.Extensions.Logging;
using Scuttlegen.Attachments;
using Scuttlegen.Backups;
using Scuttlegen.Bridging;
using Scuttlegen.Gossip;
using Scuttlegen.Hosting;
using Scuttlegen.Storage;
using Scuttlegen.Sync;
using Scuttlegen.Upgrades;

namespace Scuttlegen.Runtime;

/// <summary>Lists the optional features of a store, each with its condition. An opening calls the methods in their order here.</summary>
internal sealed class StoreFeatures<TState>(Replica<TState> replica, IFeedStorage storage, ILogger logger)
{
    private Func<StoreDriver<TState>, ITransport?, IStoreService>? _startBridge;
    private OnlyCopyWatch<TState>? _onlyCopy;

    /// <summary>Lets the log be loaded from a saved state; <see langword="null"/> if this store saves none.</summary>
    public StateSaver<TState>? Saver { get; private set; }

    /// <summary>Limits the memory, also while the log is loaded; <see langword="null"/> if this store keeps its updates.</summary>
    public Unloader<TState>? Unloader { get; private set; }

    private ModuleList Modules => replica.Context.Modules;

    private bool IsEmpty => replica is { UpdateCount: 0, Cut: null };

    public async ValueTask BeforeLoadingAsync(IHostedOpening<TState>? hosting, CancellationToken cancellationToken)
    {
        if (replica.Context.Options.Backups is not null && storage is not IBackupSource)
            throw new ArgumentException("Backups is set, but this storage cannot be backed up. Use UseSqlite with a file for each store.");
        if (replica.Context.Options.SyncsWithSameKey && storage is ISharedStorage)
            throw new ArgumentException("Remove SyncsWithSameKey: the tabs that share this storage hold no further copy of its updates.");
        if (hosting is not null && storage is IBatchLookup lookup) Modules.Add(hosting.CreateModules(replica, lookup, logger));
        Saver = HotReloadHandler.HasReloaded ? null : StateSaver<TState>.TryCreate(replica, storage, logger);
        if (!OperatingSystem.IsBrowser() && hosting is null && storage is IIndexedStorage indexed)
            Unloader = await Unloader<TState>.TryCreateAsync(replica, indexed, logger, cancellationToken).ConfigureAwait(false);
        Modules.Add(Unloader, Saver);
        if (!OperatingSystem.IsBrowser() && hosting is null && !replica.Context.Options.HasNoStorage)
            Modules.Add(new MemoryWatch<TState>(replica, logger));

        // Without a transport, Dispatch has tried each update before it was stored.
        if (replica is { Authority: { } authority, HasNoTransport: false })
            Modules.Add(await Probation.LoadAsync(authority, storage, logger, cancellationToken).ConfigureAwait(false));
    }

    /// <param name="restored">Why the storage is a copy or a restored backup; <see langword="null"/> if nothing says so.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public async ValueTask AfterLoadingAsync(string? restored, CancellationToken cancellationToken)
    {
        if (replica.Context.Options.Bridge is { } bridge)
        {
            var opening = bridge as IBridgeOpening<TState>
                ?? throw new ArgumentException($"The bridge is for another state. This store's state is {typeof(TState).Name}.");
            (var module, _startBridge) = await opening.LoadAsync(replica, storage, cancellationToken).ConfigureAwait(false);
            Modules.Add(module);
        }

        if (!replica.Context.Options.HasNoStorage && LayoutWatch<TState>.IsNeededBy(replica.Table))
        {
            var layouts = new LayoutWatch<TState>(replica, storage, logger);
            await layouts.CheckAsync(cancellationToken).ConfigureAwait(false);
            Modules.Add(layouts);
        }

        if (replica.Authority is { } authority)
        {
            Modules.Add(await AuthorityValues
                .LoadAsync(authority, replica.Cuts, replica.Snapshots, storage, restored, logger, cancellationToken).ConfigureAwait(false));
        }

        Modules.Add(new DownloadSaver(replica.Context, replica.Snapshots, storage, logger));
    }

    /// <summary>Adds the modules that every open store has.</summary>
    public (SyncTracker<TState> Tracker, PresenceModule Presence) AtStart(ITransport? transport)
    {
        var options = replica.Context.Options;
        var hasNoRoles = replica.Table is { TakesGenesis: false, IsKeeper: false };
        if (hasNoRoles && options.Genesis?.DefaultRole == AccessRole.Reader) logger.RolesIgnored();
        var tracker = new SyncTracker<TState>(replica, storage, transport is { StaysOnDevice: false }, logger)
        {
            DismissesBefore = options.DismissesEarlierRejections ? options.TimeProvider.GetUtcNow() : null,
            BeganEmpty = IsEmpty && options is { GenesisAccepted: null, Beginning: null },
            HasOrigin = transport is { DialsPeer: true },
        };
        var presence = PresenceModule.Create(replica);
        if (options.HasNoStorage && transport is { StaysOnDevice: false }) _onlyCopy = new OnlyCopyWatch<TState>(replica, logger);
        Modules.Add([.. tracker.Modules, presence, _onlyCopy]);
        return (tracker, presence);
    }

    /// <summary>The optional features that have loops or timers. Each begins when it is enumerated.</summary>
    public IEnumerable<IStoreService> StartServices(
        StoreDriver<TState> driver, StoreSync<TState> sync, StoreAttachments<TState> attachments, ITransport? transport)
    {
        yield return attachments;
        if (_startBridge is not null) yield return _startBridge(driver, transport);
        if (storage is ISharedStorage shared)
        {
            sync.ShareWith(shared);
            yield return new SharedLogReader<TState>(driver, shared, attachments.Reload);
        }

        Archiver? archiver = null;
        if ((transport as IArchiveTransport)?.OpenArchive(driver.StoreId) is { } archive)
        {
            archiver = new Archiver(archive, new ArchivedStore<TState>(driver), driver.Options.TimeProvider, logger);
            sync.Follow(archiver);
            yield return archiver;
        }
        else if (driver.Options.SyncRequiresArchive == true)
        {
            throw new ArgumentException(
                $"{nameof(StoreOptions.SyncRequiresArchive)} is set, but the store's transport has no archive. "
                + "Give it one, for example with the option Archive of UseNats.");
        }

        if (_onlyCopy is not null) yield return _onlyCopy.CreateService(driver, archiver);
        if (driver.Options.AutomaticCuts is { } cuts)
            yield return AddModule(driver, cuts.Start(driver, replica, storage, logger));
        if (HotReloadHandler.Watch(driver, logger) is { } hotReload) yield return hotReload;
        foreach (var service in StartUnlessInBrowser(driver, archiver)) yield return service;
    }

    // In an iterator, the trimmer would keep all code that follows a yield.
    private IEnumerable<IStoreService> StartUnlessInBrowser(StoreDriver<TState> driver, Archiver? archiver) =>
        OperatingSystem.IsBrowser() ? [] : StartProcessServices(driver, archiver);

    private IEnumerable<IStoreService> StartProcessServices(StoreDriver<TState> driver, Archiver? archiver)
    {
        if (driver.Options.Backups is not null)
            yield return AddModule(driver, new BackupSchedule((IBackupSource)storage, replica.Context, IsEmpty, logger));
        var exit = new ExitFlush<TState>(driver, () => _onlyCopy?.Check(driver, archiver), logger);
        ProcessEnd.Watch(exit);
        yield return exit;
    }

    // Earlier services are running already, so this needs the lock.
    private T AddModule<T>(StoreDriver<TState> driver, T service)
        where T : Module, IStoreService
    {
        using (driver.Access.Gate.Enter()) Modules.Add(service);
        return service;
    }
}
