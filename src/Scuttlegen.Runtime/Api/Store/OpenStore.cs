using System.ComponentModel;
using System.Diagnostics;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Scuttlegen.Attachments;
using Scuttlegen.Hosting;
using Scuttlegen.Storage;
using Scuttlegen.Sync;

namespace Scuttlegen.Runtime;

/// <summary>
/// An open store, which generated code passes to the constructor of the generated store type. It has no members for applications.
/// </summary>
/// <typeparam name="TState">The root state.</typeparam>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class OpenStore<TState>
{
    private OpenStore(StoreDriver<TState> driver, StoreSync<TState> sync, StorePresence presence, StoreAttachments<TState> attachments) =>
        (Driver, Sync, Presence, Attachments) = (driver, sync, presence, attachments);

    internal StoreDriver<TState> Driver { get; }

    internal StoreSync<TState> Sync { get; }

    internal StorePresence Presence { get; }

    internal StoreAttachments<TState> Attachments { get; }

    /// <summary>Called by generated code. Opens a store: reads the log from the storage, replays it and joins the transport.</summary>
    /// <exception cref="ArgumentException">
    /// The value of an option is not allowed; the message names the option and the allowed values. Or the options contradict each other: a
    /// store with a transport needs either a signer or <c>AllowUnsigned</c>, not both. A store with a network needs a storage, and a
    /// signed one needs an owner.
    /// </exception>
    /// <exception cref="GenesisMissingException">
    /// A reducer takes the genesis, but <see cref="StoreOptions.Genesis"/> is not set.
    /// </exception>
    /// <exception cref="IOException">The storage, the signing key or the room key cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The storage is damaged.</exception>
    /// <exception cref="InvalidOperationException">
    /// The storage was written with another signing key. Or it holds unsigned updates and the store signs, or the other way round. Or
    /// an action has changed so that its stored updates would be misread.
    /// </exception>
    public static ValueTask<OpenStore<TState>> OpenAsync(
        ReplayTable<TState> table, Func<StoreOptions, StoreOptions>? configure, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(table);
        return StoreTracing.RunAsync("open", table.StoreName, async activity =>
        {
            var store = await OpenUntracedAsync(table, configure, cancellationToken).ConfigureAwait(false);
            activity?.SetTag("scuttlegen.update.count", store.Driver.GetStatistics().Updates);
            if (store.Driver.Options.Hosting?.OpenedFor is { } cause) activity?.AddLink(new ActivityLink(cause));
            return store;
        });
    }

    private static async ValueTask<OpenStore<TState>> OpenUntracedAsync(
        ReplayTable<TState> table, Func<StoreOptions, StoreOptions>? configure, CancellationToken cancellationToken)
    {
        var options = Configure(table, configure);
        var hosting = IHostedOpening<TState>.Of(options);
        var storage = options.CreateStorage();
        RequiredChoices.CheckStorage(options, table.IsKeeper, storage);
        var ofStore = options.LoggerFactory.CreateLogger($"Scuttlegen.{table.StoreName}");
        var logger = new CarefulLogger(hosting?.CreateLogger(ofStore, options.Room) ?? ofStore);
        ITransport? transport = null;
        ISigner? signer = null;
        SharedCipher? cipher = null;
        StoreDriver<TState>? driver = null;
        var isStorageOpen = false;
        try
        {
            var store = options.Genesis is { } genesis
                ? StoreId.Create(table.StoreName, options.Room, genesis)
                : StoreId.Create(table.StoreName, options.Room);

            // A storage may start timers or keep a connection, which outlive this call.
            var self = await CleanContext.RunAsync(() => storage.OpenAsync(store, cancellationToken).AsTask()).ConfigureAwait(false);
            isStorageOpen = true;
            signer = options.SignerFactory?.Invoke(options);
            if (signer is not null) self = await IdentifyAsync(storage, self, signer.Peer, cancellationToken).ConfigureAwait(false);
            if (options.Genesis is { } accepted) options.GenesisAccepted?.Invoke(accepted);
            var copied = options.FirstLog.IsEmpty
                ? (ulong?)null
                : await LogCopy.StoreAsync(options.FirstLog, storage, cancellationToken).ConfigureAwait(false);
            cipher = options.RoomCipherFactory?.Invoke(options) is { } room ? new SharedCipher(room) : null;
            var replica = CreateReplica(table, store, self, options, signer, cipher);
            var leases = hosting is null ? null : await hosting.PrepareAsync(replica, storage, cancellationToken).ConfigureAwait(false);
            var features = new StoreFeatures<TState>(replica, storage, logger);
            await features.BeforeLoadingAsync(hosting, cancellationToken).ConfigureAwait(false);
            await LoadAsync(replica, storage, features, options, logger, cancellationToken).ConfigureAwait(false);
            var restores = new RestoreDetector(storage, signer, logger);
            var reason = await restores.FindReasonForNewSourceAsync(self, replica.LastOwnSequence, cancellationToken).ConfigureAwait(false);

            // If the storage is a copy or has lost updates, take a new source, unless the replica has already taken one while it loaded,
            // for example because its feed had forked.
            if (reason is not null && replica.Self == self) replica.Restored(reason);
            await features.AfterLoadingAsync(reason, cancellationToken).ConfigureAwait(false);

            // Leave the operation that the caller may be tracing. The store and its transport go on working after that operation has ended,
            // so their traces and log messages must not appear as a part of it.
            Activity.Current = null;
            var pauses = new BrowserPauses(options.TimeProvider);
            transport = options.TransportFactory?.Invoke(options);
            RequiredChoices.CheckTransport(options, table.IsKeeper, transport);
            var (tracker, presenceModule) = features.AtStart(transport);
            await tracker.LoadAsync(self, copied, cancellationToken).ConfigureAwait(false);
            if (reason is not null) tracker.NoteRestore();

            // Loops, timers and the transport outlive this call, so they must not inherit the caller's ambient values.
            return await CleanContext.RunAsync(StartAsync).ConfigureAwait(false);

            async Task<OpenStore<TState>> StartAsync()
            {
                driver = new StoreDriver<TState>(replica, options, new LogStorage(storage, restores), transport, signer, cipher, logger)
                {
                    StoreType = typeof(Store<TState>),
                };

                var sync = new StoreSync<TState>(driver, tracker, logger);
                if (hosting is not null) await hosting.BeginAsync(driver, sync, leases!, logger).ConfigureAwait(false);
                replica.Authority?.Pause.Report();

                // In a browser, pause before and after starting the driver, to keep the page responsive. Code that runs for the first time
                // is slow there, and the caller is about to draw the state.
                await pauses.PauseIfDueAsync().ConfigureAwait(false);
                var presence = new StorePresence<TState>(driver, presenceModule);
                var attachments = new StoreAttachments<TState>(driver, sync, storage, logger);
                await driver.StartAsync(features.StartServices(driver, sync, attachments, transport), cancellationToken)
                    .ConfigureAwait(false);

                // Go on with the uploads of earlier sessions. The first status has to count them.
                if (options.AttachmentServer is not null)
                    await attachments.Store.WhenLoadedAsync(cancellationToken).ConfigureAwait(false);
                await pauses.PauseIfDueAsync().ConfigureAwait(false);
                return new OpenStore<TState>(driver, sync, presence, attachments);
            }
        }
        catch
        {
            if (driver is not null)
            {
                await driver.DisposeAsync().ConfigureAwait(false);
            }
            else
            {
                await ReleaseAsync(signer, logger).ConfigureAwait(false);
                await ReleaseAsync(cipher, logger).ConfigureAwait(false);
                if (options.OwnsTransport) await ReleaseAsync(transport, logger).ConfigureAwait(false);

                // Dispose of the storage only if this call has opened it. Otherwise another store may have it open, and disposing would
                // release that store's lock.
                if (isStorageOpen) await ReleaseAsync(storage, logger).ConfigureAwait(false);
            }

            throw;
        }
    }

    /// <summary>Disposes of a part of a store that could not be opened. Never throws: the caller has to learn why opening failed.</summary>
    private static Task<bool> ReleaseAsync(object? part, ILogger logger) => ClosingStep.RunAsync(
        () =>
        {
            if (part is IAsyncDisposable asynchronous) return asynchronous.DisposeAsync();
            (part as IDisposable)?.Dispose();
            return default;
        },
        logger,
        CancellationToken.None);

    private static StoreOptions Configure(ReplayTable<TState> table, Func<StoreOptions, StoreOptions>? configure)
    {
        var options = new StoreOptions();
        if (configure is not null)
        {
            options = configure(options)
                ?? throw new ArgumentException("The function that configures the store returned null.", nameof(configure));
        }

        if (options.Hosting is not null) options = options with { IsAuthority = table.HasAuthority };
        options.Validate();
        RequiredChoices.CheckOrder(options, table);
        if (options.SyncRequiresArchive == true && table.HasAuthority)
        {
            throw new ArgumentException(
                $"Remove {nameof(StoreOptions.SyncRequiresArchive)}: the store '{table.StoreName}' has an authority, "
                + "so its updates are pending until they have a verdict.");
        }

        return table.TakesGenesis && options.Genesis is null ? throw new GenesisMissingException(table.StoreName) : options;
    }

    private static Replica<TState> CreateReplica(
        ReplayTable<TState> table, StoreId store, Source self, StoreOptions options, ISigner? signer, IRoomCipher? cipher) =>
        new(
            table,
            store,
            self,
            options,
            options.Random ?? new Random(RandomNumberGenerator.GetInt32(int.MaxValue)),
            newIncarnation: options.Random is { } seeded ? () => (ulong)seeded.NextInt64() : null,
            signer: signer,
            secret: RandomNumberGenerator.GetBytes(32),
            cipher: cipher,
            wallClock: () => options.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds())
        {
            HasNoTransport = options.TransportFactory is null,
            DriverReplays = true,
        };

    /// <summary>
    /// Returns the source under which this peer writes. If the storage is empty and its source belongs to another peer than the signer, the
    /// storage gets a new source of the signer's peer.
    /// </summary>
    /// <exception cref="InvalidOperationException">The storage holds data, but belongs to another peer than the signer.</exception>
    private static async ValueTask<Source> IdentifyAsync(
        IFeedStorage storage, Source self, PeerId signer, CancellationToken cancellationToken)
    {
        if (self.Peer == signer) return self;
        var batches = storage.ReadAsync(cancellationToken).GetAsyncEnumerator(cancellationToken);
        await using (batches.ConfigureAwait(false))
        {
            if (await batches.MoveNextAsync().ConfigureAwait(false)
                || (await storage.ReadProofsAsync(cancellationToken).ConfigureAwait(false)).Count > 0
                || await storage.ReadCutAsync(cancellationToken).ConfigureAwait(false) is not null)
            {
                throw new InvalidOperationException(
                    $"The storage belongs to peer {self.Peer}, but the signing key belongs to peer {signer}: "
                    + "the storage was written with another key, or unsigned. "
                    + "Open it with the key that it was written with, or with AllowUnsigned if it is unsigned. "
                    + "Or begin with an empty storage: other peers then send this peer all updates.");
            }
        }

        var identified = Source.NewIncarnation(signer);
        await storage.RecordAsync(identified, proofs: [], cancellationToken).ConfigureAwait(false);
        return identified;
    }

    /// <summary>
    /// Loads the stored log. If earlier attempts have killed the process, asks <see cref="StoreOptions.ReplayAfterCrash"/> first.
    /// </summary>
    private static async ValueTask LoadAsync(
        Replica<TState> replica,
        IFeedStorage storage,
        StoreFeatures<TState> features,
        StoreOptions options,
        CarefulLogger logger,
        CancellationToken cancellationToken)
    {
        // The storage counts the replays in a row that began and never ended. Assume that each of them has killed the process.
        var crashes = await TryNoteAsync(logger, () => storage.BeginReplayAsync(cancellationToken)).ConfigureAwait(false);
        var mayReplay = crashes == 0;
        try
        {
            if (crashes > 0)
            {
                var reason = new ReplayCrashedException(crashes);
                logger.ReplayCrashed(reason.Message);
                mayReplay = options.ReplayAfterCrash(crashes);
                if (!mayReplay) replica.HaltBecause(reason);

                // A user may well end one opening. After two, a pending update is the likely cause.
                if (crashes > 1) replica.Order?.Predictions.SkipsStored = true;
            }

            var reader = new StorageReader<TState>(replica, storage, options, logger);
            var opening = new OpeningSequence<TState>(replica, reader) { Saver = features.Saver, Unloader = features.Unloader };
            var steps = await opening.ReadAsync(cancellationToken).ConfigureAwait(false);
            await FoldAsync(steps, reader, options, logger, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            // Note that the replay has ended, even if it threw: the process is alive. If ReplayAfterCrash decided against the replay or
            // threw, do not note an end. Then the next opening calls ReplayAfterCrash again.
            if (mayReplay)
            {
                await TryNoteAsync(logger, async () =>
                {
                    await storage.EndReplayAsync(CancellationToken.None).ConfigureAwait(false);
                    return 0;
                }).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Computes the state. A host lets its rooms take turns at that, and a browser pauses for its page.</summary>
    private static async ValueTask FoldAsync(
        IEnumerable<double> steps, StorageReader<TState> reader, StoreOptions options, ILogger logger, CancellationToken cancellationToken)
    {
        using var shares = steps.GetEnumerator();
        if (IHostedOpening<TState>.Of(options) is { } hosting)
        {
            await hosting.FoldAsync(Step, options.TimeProvider, logger, cancellationToken).ConfigureAwait(false);
            return;
        }

        while (Step() is not null) await reader.PauseAsync().ConfigureAwait(false);

        double? Step()
        {
            cancellationToken.ThrowIfCancellationRequested();
            double? share = shares.MoveNext() ? shares.Current : null;
            reader.Progress.Folded(share);
            return share;
        }
    }

    /// <summary>Lets the storage note that a replay begins or ends. If it cannot, logs that and returns 0.</summary>
    private static async ValueTask<int> TryNoteAsync(CarefulLogger logger, Func<ValueTask<int>> note)
    {
        try
        {
            return await note().ConfigureAwait(false);
        }
        catch (IOException failure)
        {
            // The disk may be full, for example. The store can still be read.
            logger.ReplayNotNoted(failure.Message);
            return 0;
        }
    }
}
