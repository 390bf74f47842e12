using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Scuttlegen;

/// <summary>Opens a registered store, and tells whether it is open. Callers need not know the type of the store.</summary>
internal interface IStoreLifetime
{
    /// <summary>Opens the store, or waits for it if it is being opened already. Completes when the store is open.</summary>
    /// <param name="cancellationToken">Ends the wait. The store goes on opening.</param>
    Task OpenAsync(CancellationToken cancellationToken);

    /// <summary>Tells whether the store is open, without opening it; <see langword="null"/> if it is no longer registered.</summary>
    RegisteredStore? Describe();

    /// <summary>Completes when the store is closed; <see langword="null"/> until the host has begun to close it.</summary>
    Task? Stopping { get; }
}

/// <summary>If this service is registered, the start of a host opens no store.</summary>
internal sealed class DeferredOpening;

/// <summary>
/// Opens and closes the store of one registration in one container. The store is opened once: when the host starts, or when the store is
/// first resolved. If that fails, the next caller tries again. The store is closed after the host's services have stopped, or when the
/// container is disposed.
/// </summary>
/// <param name="provider">The container.</param>
/// <param name="registration">The registration.</param>
/// <param name="canWait">Whether <see cref="Store"/> may block until the store is open.</param>
internal sealed class StoreLifetime<TStore>(IServiceProvider provider, StoreRegistration<TStore> registration, bool canWait)
    : IStoreLifetime, IStoreOpener<TStore>, IHostedLifecycleService, IAsyncDisposable, IDisposable
    where TStore : class, IAsyncDisposable
{
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _gate = new();
    private Task<TStore>? _opening;
    private Task? _stopping;
    private IStoreLifetime[]? _ofHost;
    private StoreOptions? _options;
    private OpeningProgress _progress = new();
    private bool _isConfiguring;

    // Why the attempt before _opening has failed.
    private Exception? _earlierFailure;

    // The registration whose store this one shares, because both are for the same room.
    private StoreLifetime<TStore>? _shared;

    public StoreRegistration<TStore> Registration => registration;

    /// <inheritdoc cref="StoreDescriptors{TStore}.IsInUse" path="/summary"/>
    public bool IsInUse =>
        provider.GetService<StoreDescriptors<TStore>>()?.IsInUse(registration, All.Select(static one => one.Registration)) ?? true;

    private IEnumerable<StoreLifetime<TStore>> All => provider.GetServices<StoreLifetime<TStore>>();

    public Task? Stopping => Volatile.Read(ref _stopping);

    /// <summary>The open store. If the store is not open yet, this property opens it and blocks until it is open.</summary>
    /// <exception cref="InvalidOperationException">The store is not open yet, and no thread may block on this platform.</exception>
    public TStore Store
    {
        get
        {
            var opening = Begin().Opening;
            if (!canWait && !opening.IsCompleted)
            {
                throw new InvalidOperationException(
                    $"'{typeof(TStore).Name}' is not open yet, and a browser cannot wait for it here. "
                    + "Open the stores before the application runs: await host.Services.OpenStoresAsync().",
                    _earlierFailure);
            }

            return opening.GetAwaiter().GetResult();
        }
    }

    public Task OpenAsync(CancellationToken cancellationToken) => Begin().Opening.WaitAsync(cancellationToken);

    public async Task<TStore> OpenAsync(IProgress<double>? progress, CancellationToken cancellationToken)
    {
        var (opening, reports) = Begin();
        if (progress is null || opening.IsCompleted) return await opening.WaitAsync(cancellationToken).ConfigureAwait(false);
        reports.Add(progress);
        try
        {
            return await opening.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            reports.Remove(progress);
        }
    }

    public RegisteredStore Describe()
    {
        lock (_gate)
        {
            return _shared?.Describe() ?? new RegisteredStore(typeof(TStore))
            {
                ServiceKey = registration.ServiceKey,
                Room = _options?.Room,
                OpeningProgress = _progress.Value,
                Failure = _opening is { IsCompletedSuccessfully: true } ? null : FindFailure(_opening) ?? _earlierFailure,
                Store = _opening is { IsCompletedSuccessfully: true } ? (IGossipStore)_opening.Result : null,
            };
        }
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        // Look the stores up now. When the host stops, its container may be disposed already.
        _ofHost = [.. provider.GetServices<IStoreLifetime>()];
        var isDeferred = provider.GetService<DeferredOpening>() is not null;
        return IsInUse && !isDeferred ? OpenAsync(cancellationToken) : Task.CompletedTask;
    }

    /// <summary>
    /// Begins to close the store. The application's own services have stopped before, so they dispatch no more actions. A host calls its
    /// stores one after the other. So that their time limits do not add up, only the last call waits, and it waits for all stores.
    /// </summary>
    public Task StoppedAsync(CancellationToken cancellationToken)
    {
        Interlocked.Exchange(ref _stopping, DisposeAsync().AsTask());
        var all = (_ofHost ?? [this]).Select(static lifetime => lifetime.Stopping).ToList();
        return all.Contains(null) ? Task.CompletedTask : Task.WhenAll(all!);
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Closes the store. If the store is still being opened, cancels the opening first.</summary>
    public async ValueTask DisposeAsync()
    {
        // Cancel before reading _opening: after that, no thread can begin to open the store.
        await _closing.CancelAsync().ConfigureAwait(false);
        Task<TStore>? opening;
        lock (_gate) opening = _opening;
        if (opening is null) return;

        // Wait for the end of the opening, but ignore its exception. The callers that wait for the store get it.
        await opening
            .ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default)
            .ConfigureAwait(false);
        if (opening.IsCompletedSuccessfully) await opening.Result.DisposeAsync().ConfigureAwait(false);
    }

    public void Dispose() => Blocking.Wait(DisposeAsync);

    private static Exception? FindFailure(Task? opening) =>
        opening is { IsCanceled: true } ? new TaskCanceledException(opening) : opening?.Exception?.InnerException;

    /// <summary>Begins to open the store, unless it is open or being opened. The task completes when the store is open.</summary>
    private (Task<TStore> Opening, OpeningProgress Progress) Begin()
    {
        lock (_gate)
        {
            // Begin anew after a failure, also with the options: the failed attempt has disposed of what they gave it.
            if (FindFailure(_opening) is { } failure) (_earlierFailure, _opening, _options, _progress) = (failure, null, null, new());
            if (_opening is null && _shared is null)
            {
                ObjectDisposedException.ThrowIf(_closing.IsCancellationRequested, typeof(TStore));
                _opening = BeginAttempt();
            }

            return _opening is null ? _shared!.Begin() : (_opening, _progress);
        }
    }

    /// <summary>
    /// Configures the store and begins to open it. If another registration stands for the same store, notes that one instead, and returns
    /// <see langword="null"/>.
    /// </summary>
    /// <remarks>
    /// The function that configures the store must run on the caller's thread. It may resolve other services, and for that it needs a lock
    /// of the container that the caller's thread may hold now. On another thread, it might wait for that lock for ever. If the function
    /// resolves the store that it configures, this class is called again on the same thread, and <see cref="GetOptions"/> throws.
    /// </remarks>
    private Task<TStore>? BeginAttempt()
    {
        try
        {
            var options = GetOptions();
            _shared = FindSameRoom(options);
            if (_shared is not null) return null;
            if (options.OpeningProgress is { } configured) _progress.Add(configured);
            options = options with { OpeningProgress = _progress };

            // Do not run the continuations of the callers one after the other: one of them may block its thread, as host.Run() does, and
            // the others would have to wait.
            var opened = new TaskCompletionSource<TStore>(TaskCreationOptions.RunContinuationsAsynchronously);
            Task.Run(() => registration.Open(provider, options, _closing.Token).AsTask())
                .ContinueWith(
                    opened.SetFromTask, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
            return opened.Task;
        }
        catch (Exception exception)
        {
            return Task.FromException<TStore>(exception);
        }
    }

    /// <summary>Returns the options of the store. Calls the function that configures them once for each attempt to open it.</summary>
    /// <exception cref="InvalidOperationException">That function needs the store itself.</exception>
    private StoreOptions GetOptions()
    {
        lock (_gate)
        {
            if (_options is not null) return _options;
            if (_isConfiguring)
            {
                throw new InvalidOperationException(
                    $"The function that configures '{typeof(TStore).Name}' needs that store itself, directly or through another service. "
                    + $"If it needs the store of another room, register both stores with keys (AddKeyed{typeof(TStore).Name}).");
            }

            _isConfiguring = true;
            try
            {
                return _options = registration.Configure(provider);
            }
            finally
            {
                _isConfiguring = false;
            }
        }
    }

    /// <summary>
    /// Finds the registration whose store this one shares, because a store cannot be open twice. Of the registrations without a key for one
    /// room, the last one that sets options counts. One that sets none must not move the log of an earlier one into memory.
    /// </summary>
    /// <returns><see langword="null"/> if this registration opens a store of its own.</returns>
    private StoreLifetime<TStore>? FindSameRoom(StoreOptions options)
    {
        if (registration.ServiceKey is not null || !IsInUse) return null;

        // Ask only registrations that rank higher. So all threads take the locks in the same order.
        var winner = All
            .Where(static other => other.Registration.ServiceKey is null && other.IsInUse)
            .OrderBy(static other => other.Registration.HasOptions)
            .Reverse()
            .TakeWhile(other => other != this)
            .FirstOrDefault(other => IsSameRoom(other.GetOptions(), options));
        if (winner is not null)
            new CarefulLogger(options.LoggerFactory.CreateLogger($"Scuttlegen.{typeof(TStore).Name}")).RegisteredTwice(options.Room);
        return winner;
    }

    private static bool IsSameRoom(StoreOptions x, StoreOptions y) => x.Room == y.Room && Equals(x.Genesis, y.Genesis);
}
