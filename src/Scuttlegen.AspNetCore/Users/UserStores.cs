using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Scuttlegen.Runtime;

namespace Scuttlegen.AspNetCore;

/// <summary>
/// Opens a store for each user, so that updates carry the user's own signature and not that of the server. The stores are connected with
/// the application's store in memory. Registered by <see cref="UserStoreExtensions.AddUserStores"/>. All members may be called from any
/// thread.
/// </summary>
/// <typeparam name="TStore">The store.</typeparam>
public sealed class UserStores<TStore> : IHostedService, IAsyncDisposable
    where TStore : class, IGossipStore
{
    private readonly Func<Func<StoreOptions, StoreOptions>?, CancellationToken, ValueTask<TStore>> _open;
    private readonly Func<StoreUser, StoreOptions, StoreOptions> _configure;
    private readonly UserStoreOptions _options;
    private readonly TimeProvider _time;
    private readonly UserNetwork _network = new();
    private readonly Lock _gate = new();
    private readonly Dictionary<StoreUser, Opened> _opened = [];

    // Stores that are being closed. Their files must not be opened again before that has ended.
    private readonly Dictionary<StoreUser, Task> _closing = [];
    private volatile StoreOptions? _application;
    private bool _isStopped;

    internal UserStores(
        Func<Func<StoreOptions, StoreOptions>?, CancellationToken, ValueTask<TStore>> open,
        Func<StoreUser, StoreOptions, StoreOptions> configure,
        UserStoreOptions options,
        TimeProvider time) =>
        (_open, _configure, _options, _time) = (open, configure, options, time);

    /// <summary>How many users' stores are open.</summary>
    public int Count
    {
        get
        {
            lock (_gate) return _opened.Count;
        }
    }

    /// <summary>
    /// Opens the store of a user, or waits for it if it is being opened already. It stays open at least until the result is disposed.
    /// </summary>
    /// <param name="userId">The id of the user, which must never pass to another person.</param>
    /// <param name="progress">Gets the progress from 0 to 1.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="InvalidOperationException">
    /// The stores of <see cref="UserStoreOptions.MaxOpen"/> other users are in use. Or the application's store does not take part, because
    /// it was configured without <see cref="UserStoreExtensions.UseUserStores"/>.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The application is stopping.</exception>
    public Task<UserStoreLease<TStore>> OpenAsync(
        string userId, IProgress<double>? progress = null, CancellationToken cancellationToken = default) =>
        OpenAsync(userId, issuer: null, progress, cancellationToken);

    internal async Task<UserStoreLease<TStore>> OpenAsync(
        string userId, string? issuer, IProgress<double>? progress, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(userId);
        var user = new StoreUser(userId);
        var opened = Take(user);
        try
        {
            // If the user's previous store has lost updates, it has logged that.
            await opened.Predecessor.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            var store = await opened.Opener.OpenAsync(progress, cancellationToken).ConfigureAwait(false);
            if (issuer is not null) await opened.Issuer.RequireAsync(issuer, cancellationToken).ConfigureAwait(false);
            return new UserStoreLease<TStore>(user, store, () => GiveBack(user, opened));
        }
        catch
        {
            GiveBack(user, opened);
            throw;
        }
    }

    /// <summary>Connects the application's store with those of the users, which take over its options.</summary>
    internal ITransport ConnectApplication(StoreOptions options)
    {
        if (_network.HasCentre)
        {
            throw new InvalidOperationException(
                $"Another '{typeof(TStore).Name}' is connected with the users' stores already. Users can have stores of one room only.");
        }

        _application = options;
        return _network.Connect(isCentre: true);
    }

    private Opened Take(StoreUser user)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isStopped, this);
            if (!_opened.TryGetValue(user, out var opened))
            {
                if (_opened.Count >= _options.MaxOpen) CloseLongestUnused();
                var issuer = new IssuerRecord();
                opened = new Opened(Register(user, issuer), _closing.GetValueOrDefault(user, Task.CompletedTask)) { Issuer = issuer };
                _opened.Add(user, opened);
            }

            opened.Leases++;
            opened.StopWaiting();
            return opened;
        }
    }

    private void GiveBack(StoreUser user, Opened opened)
    {
        lock (_gate)
        {
            if (--opened.Leases > 0 || _isStopped) return;

            // A store that has failed can only be opened anew.
            if (opened.HasFailed) Close(user, opened);
            else opened.WaitForReturn(_time, _options.IdleTimeout, () => CloseIfUnused(user, opened));
        }
    }

    private void CloseIfUnused(StoreUser user, Opened opened)
    {
        lock (_gate)
        {
            if (opened.Leases == 0 && _opened.GetValueOrDefault(user) == opened) Close(user, opened);
        }
    }

    /// <summary>Makes room for another user. Needs the lock.</summary>
    private void CloseLongestUnused()
    {
        var unused = _opened.Where(static one => one.Value.Leases == 0).ToList();
        if (unused.Count == 0)
        {
            throw new InvalidOperationException(
                $"The stores of {_opened.Count} users are in use, as many as there may be ({nameof(UserStoreOptions.MaxOpen)}).");
        }

        var (user, opened) = unused.MinBy(static one => one.Value.UnusedSince);
        Close(user, opened);
    }

    /// <summary>Begins to close a store. Needs the lock.</summary>
    private void Close(StoreUser user, Opened opened)
    {
        _opened.Remove(user);
        opened.StopWaiting();
        Task closing = null!;
        _closing[user] = closing = CleanContext.RunAsync(async () =>
        {
            try
            {
                await opened.Predecessor.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await opened.Services.DisposeAsync().ConfigureAwait(false);
            }
            finally
            {
                // The user may have come and gone again meanwhile.
                lock (_gate)
                {
                    if (_closing[user] == closing) _closing.Remove(user);
                }
            }
        });
    }

    /// <summary>Registers a user's store in a container of its own, which opens and closes it.</summary>
    private ServiceProvider Register(StoreUser user, IssuerRecord issuer)
    {
        var application = _application ?? throw new InvalidOperationException(
            $"The application's '{typeof(TStore).Name}' is not connected with the users' stores. "
            + $"Configure it with o.UseUserStores<{typeof(TStore).Name}>(services), alone or as one of o.UseTransports(…).");

        // The options that describe the room are the same for all its peers. The others belong to the application's own peer.
        var own = new StoreOptions();
        var options = application with
        {
            StorageFactory = own.StorageFactory,
            SignerFactory = null,
            PeerName = null,
            Cuts = null,
            Backups = null,
            KeepsHistory = false,
            OpeningProgress = null,
        };
        options = options.UseTransport(_ => _network.Connect(isCentre: false));
        return new ServiceCollection()
            .AddGossipStore(null, (_, _) => issuer.KeepIn(_configure(user, options)), _open)
            .BuildServiceProvider();
    }

    Task IHostedService.StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>
    /// Closes the users' stores. The web server has stopped by now, and the application's store closes later: it still takes their updates.
    /// </summary>
    Task IHostedService.StopAsync(CancellationToken cancellationToken) => DisposeAsync().AsTask().WaitAsync(cancellationToken);

    /// <summary>Closes the users' stores, also those that are in use.</summary>
    public async ValueTask DisposeAsync()
    {
        Task[] closing;
        lock (_gate)
        {
            _isStopped = true;
            foreach (var (user, opened) in _opened.ToList()) Close(user, opened);
            closing = [.. _closing.Values];
        }

        await Task.WhenAll(closing).ConfigureAwait(false);
    }

    /// <summary>A user's store that is open or being opened. Needs the lock.</summary>
    /// <param name="services">The container that opens and closes the store.</param>
    /// <param name="predecessor">Completes when the user's previous store is closed.</param>
    private sealed class Opened(ServiceProvider services, Task predecessor)
    {
        private ITimer? _waiting;

        public required IssuerRecord Issuer { get; init; }

        public ServiceProvider Services => services;

        public Task Predecessor => predecessor;

        public IStoreOpener<TStore> Opener { get; } = services.GetRequiredService<IStoreOpener<TStore>>();

        /// <summary>How many leases have not been disposed.</summary>
        public int Leases { get; set; }

        public long UnusedSince { get; private set; }

        public bool HasFailed =>
            services.GetRegisteredStores()[0] is { Failure: not null } or { Store.Health: { Fault: not null } or { Halt: not null } };

        public void WaitForReturn(TimeProvider time, TimeSpan timeout, Action end)
        {
            UnusedSince = time.GetTimestamp();
            using var clean = CleanContext.ForNewWork();
            _waiting = time.CreateTimer(static end => ((Action)end!)(), end, timeout, Timeout.InfiniteTimeSpan);
        }

        public void StopWaiting() => _waiting?.Dispose();
    }
}
