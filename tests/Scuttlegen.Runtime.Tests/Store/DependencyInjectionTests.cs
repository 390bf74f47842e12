using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Scuttlegen.Runtime;

namespace Scuttlegen.Tests;

public class DependencyInjectionTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static void Add(
        IServiceCollection services, Func<StoreOptions, StoreOptions>? configure = null,
        string? key = null, Func<CancellationToken, Task>? opening = null) =>
        Add(services, configure is null ? null : (_, options) => configure(options), key, opening);

    private static void Add(
        IServiceCollection services, Func<IServiceProvider, StoreOptions, StoreOptions>? configure,
        string? key, Func<CancellationToken, Task>? opening = null) =>
        services.AddGossipStore<LedgerStore>(key, configure, async (options, cancellationToken) =>
        {
            if (opening is not null) await opening(cancellationToken);
            return await LedgerStore.OpenAsync(options);
        });

    private static IHost Build(Func<StoreOptions, StoreOptions>? configure = null, Func<CancellationToken, Task>? opening = null)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        Add(builder.Services, configure, opening: opening);
        return builder.Build();
    }

    [Fact]
    public async Task The_host_opens_the_store_once_when_it_starts_and_closes_it_when_it_has_stopped()
    {
        var opened = 0;
        using var host = Build(opening: _ =>
        {
            opened++;
            return Task.CompletedTask;
        });
        Assert.Equal(0, opened);
        await host.StartAsync(Cancel);
        Assert.Equal(1, opened);
        var store = host.Services.GetRequiredService<LedgerStore>();
        Assert.Same(store, host.Services.GetRequiredService<LedgerStore>());
        store.Dispatch(new Added(1));
        await host.StopAsync(Cancel);
        Assert.Throws<ObjectDisposedException>(() => store.Dispatch(new Added(1)));
        Assert.Equal(1, opened);
    }

    [Fact]
    public async Task A_hosted_service_can_dispatch_until_it_has_stopped_itself()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSingleton<IHostedService, LastWord>();
        Add(builder.Services);
        using var host = builder.Build();
        await host.StartAsync(Cancel);
        await host.StopAsync(Cancel);
        Assert.Equal(8, host.Services.GetRequiredService<LedgerStore>().State.Value);
    }

    [Fact]
    public async Task A_host_closes_its_stores_at_the_same_time_and_waits_for_all()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        HeldStorage[] storages = [new(), new(), new()];
        foreach (var (index, storage) in storages.Index())
            Add(builder.Services, o => o with { StorageFactory = _ => storage, CloseTimeout = TimeSpan.FromHours(1) }, key: $"{index}");
        using var host = builder.Build();
        await host.StartAsync(Cancel);

        var stopping = host.StopAsync(Cancel);
        await Task.WhenAll(storages.Select(static storage => storage.Closing.Task)).WaitAsync(Cancel);
        foreach (var storage in storages[..^1]) storage.MayClose.SetResult();
        var wasEarly = stopping.IsCompleted;
        storages[^1].MayClose.SetResult();
        await stopping;

        Assert.False(wasEarly);
    }

    [Fact]
    public async Task Resolving_a_store_before_the_host_has_started_opens_it()
    {
        var opened = 0;
        using var host = Build(opening: _ =>
        {
            opened++;
            return Task.CompletedTask;
        });
        host.Services.GetRequiredService<LedgerStore>().Dispatch(new Added(1));
        await host.StartAsync(Cancel);
        Assert.Equal(2, host.Services.GetRequiredService<LedgerStore>().State.Value);
        Assert.Equal(1, opened);
    }

    [Fact]
    public async Task A_store_that_cannot_be_opened_fails_the_start_with_its_reason()
    {
        using var host = Build(o => o with { MaxPendingBytes = 1 });
        var invalid = await Assert.ThrowsAsync<ArgumentException>(() => host.StartAsync(Cancel));
        Assert.Contains("The option MaxPendingBytes must be at least", invalid.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_store_logs_where_the_application_does()
    {
        using var loggers = new LoggerFactory();
        ILoggerFactory? used = null;
        var services = new ServiceCollection().AddSingleton<ILoggerFactory>(loggers);
        Add(services, options =>
        {
            used = options.LoggerFactory;
            return options;
        });
        await using var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        Assert.Same(loggers, used);
    }

    [Fact]
    public void A_container_that_is_disposed_synchronously_closes_the_store()
    {
        var services = new ServiceCollection();
        Add(services);
        var provider = services.BuildServiceProvider();
        var store = provider.GetRequiredService<LedgerStore>();
        provider.Dispose();
        Assert.Throws<ObjectDisposedException>(() => store.Dispatch(new Added(1)));
    }

    [Fact]
    public async Task A_store_whose_start_was_cancelled_is_closed_with_the_container()
    {
        LedgerStore? store = null;
        var isOpening = new TaskCompletionSource();
        var goOn = new TaskCompletionSource();
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddGossipStore(null, null, async (options, _) =>
        {
            isOpening.SetResult();
            await goOn.Task;
            return store = await LedgerStore.OpenAsync(options);
        });
        var host = builder.Build();
        using var cancelled = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var start = host.StartAsync(cancelled.Token);
        await isOpening.Task;
        await cancelled.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => start);
        goOn.SetResult();
        await ((IAsyncDisposable)host).DisposeAsync();
        Assert.Throws<ObjectDisposedException>(() => store!.Dispatch(new Added(1)));
    }

    [Fact]
    public async Task Each_room_is_a_separate_store()
    {
        var services = new ServiceCollection();
        Add(services, o => o with { Room = "kitchen" });
        Add(services, o => o with { Room = "garden" });
        await using var provider = services.BuildServiceProvider();
        var stores = provider.GetServices<LedgerStore>().ToList();
        Assert.Equal(2, stores.Select(store => store.StoreId).Distinct().Count());
    }

    [Fact]
    public async Task A_room_that_is_registered_twice_is_one_store()
    {
        var opened = 0;
        var services = new ServiceCollection();
        for (var i = 0; i < 2; i++)
        {
            Add(services, o => o with { Room = "kitchen" }, opening: _ =>
            {
                Interlocked.Increment(ref opened);
                return Task.CompletedTask;
            });
        }

        await using var provider = services.BuildServiceProvider();
        Assert.Single(provider.GetServices<LedgerStore>().Distinct());
        Assert.Equal(1, opened);
    }

    [Fact]
    public async Task Each_key_names_a_separate_store()
    {
        var services = new ServiceCollection();
        Add(services, key: "ann");
        Add(services, key: "bob");
        await using var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        var ann = provider.GetRequiredKeyedService<LedgerStore>("ann");
        Assert.NotSame(ann, provider.GetRequiredKeyedService<LedgerStore>("bob"));
        Assert.Same(ann, provider.GetRequiredKeyedService<LedgerStore>("ann"));
        Assert.Null(provider.GetService<LedgerStore>());
    }

    [Fact(Timeout = 60_000)]
    public async Task Options_can_use_the_store_of_another_key()
    {
        var services = new ServiceCollection();
        Add(services, NameAfter("bob"), "ann");
        Add(services, key: "bob");
        await using var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        Assert.Equal(StoreId.Create("Ledger", "1"), provider.GetRequiredKeyedService<LedgerStore>("ann").StoreId);
    }

    [Theory(Timeout = 60_000)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Options_that_need_their_own_store_are_an_error(bool isResolvedFirst)
    {
        var services = new ServiceCollection();
        Add(services, NameAfter("ann"), "ann");
        await using var provider = services.BuildServiceProvider();
        var circular = await Assert.ThrowsAsync<InvalidOperationException>(() => Task.Run(
            () => isResolvedFirst
                ? Task.FromResult(provider.GetRequiredKeyedService<LedgerStore>("ann"))
                : provider.OpenStoresAsync(Cancel), Cancel));
        Assert.Matches(CircularMessage, circular.Message);
    }

    [Fact(Timeout = 60_000)]
    public async Task Threads_that_ask_while_the_store_is_configured_get_the_same_store()
    {
        var configured = 0;
        var isConfiguring = new TaskCompletionSource();
        var goOn = new TaskCompletionSource();
        var services = new ServiceCollection();
        Add(services, (_, options) =>
        {
            configured++;
            isConfiguring.TrySetResult();
            goOn.Task.Wait(Cancel);
            return options;
        }, key: null);
        await using var provider = services.BuildServiceProvider();
        var opening = Task.Run(() => provider.OpenStoresAsync(Cancel), Cancel);
        await isConfiguring.Task.WaitAsync(Cancel);
        var resolving = Enumerable.Range(0, 2).Select(_ => Task.Run(provider.GetRequiredService<LedgerStore>, Cancel)).ToArray();
        goOn.SetResult();
        await opening;
        Assert.Single((await Task.WhenAll(resolving)).Distinct());
        Assert.Equal(1, configured);
    }

    [Fact(Timeout = 60_000)]
    public async Task Threads_that_resolve_a_store_that_needs_itself_all_get_the_error()
    {
        using var both = new Barrier(2);
        var services = new ServiceCollection();
        Add(services, NameAfter("ann"), "ann");
        await using var provider = services.BuildServiceProvider();
        var resolving = Enumerable.Range(0, 2).Select(_ => Task.Run(() =>
        {
            both.SignalAndWait(Cancel);
            return provider.GetRequiredKeyedService<LedgerStore>("ann");
        }, Cancel));
        foreach (var store in resolving.ToArray())
        {
            var circular = await Assert.ThrowsAsync<InvalidOperationException>(() => store);
            Assert.Matches(CircularMessage, circular.Message);
        }
    }

    // The container of .NET 11 finds the cycle first, if it was the one to ask for the store.
    private const string CircularMessage = "needs that store itself|circular dependency.*LedgerStore";

    private static Func<IServiceProvider, StoreOptions, StoreOptions> NameAfter(string key) =>
        (services, options) => options with { Room = $"{services.GetRequiredKeyedService<LedgerStore>(key).State.Value}" };

    [Fact]
    public async Task Where_no_thread_can_wait_a_store_must_be_opened_before_it_is_resolved()
    {
        var goOn = new TaskCompletionSource();
        var registration = new StoreRegistration<LedgerStore>(ServiceKey: "ann", _ => new StoreOptions(), async (_, _, _) =>
        {
            await goOn.Task;
            return await LedgerStore.OpenAsync();
        });
        await using var provider = new ServiceCollection().BuildServiceProvider();
        await using var lifetime = new StoreLifetime<LedgerStore>(provider, registration, canWait: false);
        var early = Assert.Throws<InvalidOperationException>(() => lifetime.Store);
        Assert.Contains("OpenStoresAsync()", early.Message, StringComparison.Ordinal);
        goOn.SetResult();
        await lifetime.OpenAsync(Cancel);
        Assert.Equal(1, lifetime.Store.State.Value);
    }

    private sealed class LastWord(IServiceProvider services) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            services.GetRequiredService<LedgerStore>().Dispatch(new Added(7));
            return Task.CompletedTask;
        }
    }

    /// <summary>Does not finish closing until it may.</summary>
    private sealed class HeldStorage : PlainStorage, IAsyncDisposable
    {
        public TaskCompletionSource Closing { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource MayClose { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        async ValueTask IAsyncDisposable.DisposeAsync()
        {
            Closing.TrySetResult();
            await MayClose.Task;
            await DisposeAsync();
        }
    }
}
