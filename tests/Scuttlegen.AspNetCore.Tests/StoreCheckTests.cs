using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>What the health check reports of a store.</summary>
public sealed class StoreCheckTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    // Peers that are cut off are missed soon.
    private static readonly GossipOptions Fast = new()
    {
        HeartbeatInterval = TimeSpan.FromMilliseconds(50),
        PeerTimeout = TimeSpan.FromMilliseconds(500),
    };

    private static ServiceProvider Register(StoreCheckOptions? options, params Func<StoreOptions, StoreOptions>[] stores)
    {
        var services = new ServiceCollection().AddLogging();
        foreach (var configure in stores) services.AddNotesStore((_, o) => configure(o));
        services.AddHealthChecks().AddStoreCheck<NotesStore>(options: options);
        return services.BuildServiceProvider();
    }

    private static async Task<HealthReportEntry> CheckAsync(ServiceProvider services)
    {
        var report = await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel);
        return Assert.Contains("NotesStore", report.Entries);
    }

    private static async Task ExpectAsync(ServiceProvider services, HealthStatus status, string description)
    {
        var found = await CheckAsync(services);
        Assert.Equal(status, found.Status);
        Assert.Contains(description, found.Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_store_is_healthy_once_it_is_open()
    {
        await using var services = Register(null, static o => o);
        await ExpectAsync(services, HealthStatus.Unhealthy, "is being opened (0");
        await services.OpenStoresAsync(Cancel);
        services.GetRequiredService<NotesStore>().Dispatch(new NoteWritten("hello"));
        var open = await CheckAsync(services);
        Assert.Equal(HealthStatus.Healthy, open.Status);
        Assert.Equal(1L, open.Data["updates"]);
        Assert.Equal(0, open.Data["peers"]);
    }

    [Fact]
    public async Task A_store_that_could_not_be_opened_is_unhealthy()
    {
        await using var services = Register(null, static o => o with { MaxPendingBytes = 1 });
        await Assert.ThrowsAsync<ArgumentException>(() => services.OpenStoresAsync(Cancel));
        await ExpectAsync(services, HealthStatus.Unhealthy, "The option MaxPendingBytes must be");
    }

    [Fact]
    public async Task An_authority_is_unhealthy_until_it_is_resumed()
    {
        var network = new InMemoryNetwork();
        await using var former = await ConfirmedNotesStore.OpenAsync(Authority, Cancel);
        await former.Sync.WhenConfirmedAsync(former.Dispatch(new NoteWritten("hello")), Cancel);

        var collection = new ServiceCollection().AddLogging();
        collection.AddConfirmedNotesStore((_, o) => Authority(o));
        collection.AddHealthChecks().AddStoreCheck<ConfirmedNotesStore>(nameof(NotesStore));
        await using var services = collection.BuildServiceProvider();
        await services.OpenStoresAsync(Cancel);
        var store = services.GetRequiredService<ConfirmedNotesStore>();
        await Eventually.Holds(() => store.Health.AuthorityPause is not null);
        await ExpectAsync(services, HealthStatus.Unhealthy, "another storage");

        await store.Sync.ResumeAsync(Cancel);
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync(services)).Status);

        StoreOptions Authority(StoreOptions options) => options.AllowUnsigned().UseTransport(network.Connect()) with { IsAuthority = true };
    }

    [Fact]
    public async Task A_storage_that_hangs_degrades_the_store_and_one_that_fails_stops_it()
    {
        var disk = new Disk();
        await using var services = Register(
            new StoreCheckOptions { StoringTimeout = TimeSpan.FromTicks(1) }, o => o with { StorageFactory = _ => disk });
        await services.OpenStoresAsync(Cancel);
        var store = services.GetRequiredService<NotesStore>();
        store.Dispatch(new NoteWritten("never stored"));
        await disk.Writing.Task.WaitAsync(Cancel);
        await ExpectAsync(services, HealthStatus.Degraded, "The storage has been writing for");
        Assert.NotEqual(0L, (await CheckAsync(services)).Data["pendingBytes"]);

        disk.Result.SetException(new IOException("the disk is full"));
        await Eventually.Holds(() => store.Health.Fault is not null);
        await ExpectAsync(services, HealthStatus.Unhealthy, "the disk is full");
        await Assert.ThrowsAsync<StoreFaultedException>(() => store.DisposeAsync().AsTask());
    }

    [Fact]
    public async Task A_halted_history_is_unhealthy()
    {
        // As if the process had died while it replayed the log.
        var storage = new InMemoryFeedStorage();
        await storage.BeginReplayAsync(Cancel);
        await using var services = Register(
            null, o => o with { StorageFactory = _ => storage, ReplayAfterCrash = static _ => false });
        await services.OpenStoresAsync(Cancel);
        await ExpectAsync(services, HealthStatus.Unhealthy, "The history is halted");
    }

    [Fact]
    public async Task Too_few_peers_degrade_the_store_and_the_reason_is_named()
    {
        var network = new InMemoryNetwork();
        var connection = network.Connect();
        await using var services = Register(
            new StoreCheckOptions { MinPeers = 1 }, o => o.AllowUnsigned().UseTransport(connection) with { Gossip = Fast });
        await services.OpenStoresAsync(Cancel);
        await ExpectAsync(services, HealthStatus.Degraded, "At least 1 are expected");

        await using var peer = await NotesStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        var store = services.GetRequiredService<NotesStore>();
        await Eventually.Holds(() => store.Peers.Length == 1);
        await ExpectAsync(services, HealthStatus.Healthy, "present: 1");

        connection.Disconnect();
        await peer.DisposeAsync();
        await Eventually.Holds(() => store.Health.Disconnection is not null && store.Peers.IsEmpty);
        await ExpectAsync(services, HealthStatus.Degraded, "The in-memory connection is cut");
        connection.Reconnect();
        await Eventually.Holds(() => store.Health.Disconnection is null);
    }

    [Fact]
    public async Task A_browser_does_not_hide_that_the_cluster_is_lost()
    {
        var (cluster, browsers) = (new InMemoryNetwork(), new InMemoryNetwork());
        var toCluster = cluster.Connect();
        await using var services = Register(
            new StoreCheckOptions { MinPeers = 1, PeerFilter = static peer => peer.Name == "server" },
            o => o.AllowUnsigned().UseTransports(o => o.UseTransport(toCluster), o => o.UseTransport(browsers.Connect()))
                with { Gossip = Fast });
        await services.OpenStoresAsync(Cancel);
        await using var browser = await NotesStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(browsers.Connect()) with { Gossip = Fast }, Cancel);
        await using var server = await NotesStore.OpenAsync(
            o => o.AllowUnsigned().UseTransport(cluster.Connect()) with { Gossip = Fast, PeerName = "server" }, Cancel);
        await AwaitAsync(HealthStatus.Healthy, "present: 2. Peers that count: 1.");

        toCluster.Disconnect();
        await AwaitAsync(HealthStatus.Degraded, "present: 1. Peers that count: 0. At least 1 are expected.");
        toCluster.Reconnect();
        await AwaitAsync(HealthStatus.Healthy, "present: 2.");

        // On a busy machine, a peer may be missed for a moment. So this judges only the report that it waited for.
        async Task AwaitAsync(HealthStatus status, string description)
        {
            HealthReportEntry found = default;
            await Eventually.Holds(
                () => (found = CheckAsync(services).GetAwaiter().GetResult()).Description!.Contains(description, StringComparison.Ordinal),
                () => found.Description!);
            Assert.Equal(status, found.Status);
        }
    }

    [Fact]
    public async Task An_archive_that_does_not_work_degrades_the_store()
    {
        await using var services = Register(
            new() { RequiresFirstSync = false },
            static o => o.AllowUnsigned().UseMemory().UseTransport(new FailingArchive(ArchiveProblem.Full)));
        await services.OpenStoresAsync(Cancel);
        await Eventually.Holds(() => services.GetRequiredService<NotesStore>().Health.ArchiveFailure is not null);
        await ExpectAsync(services, HealthStatus.Degraded, "The archive is full");
    }

    [Theory]
    [InlineData("archive", false, HealthStatus.Unhealthy)]
    [InlineData("dial", false, HealthStatus.Unhealthy)]
    [InlineData("listen", false, HealthStatus.Healthy)]
    [InlineData("dial", true, HealthStatus.Healthy)]
    public async Task An_empty_store_that_was_told_where_its_data_is_waits_for_it(string network, bool creates, HealthStatus expected)
    {
        var folder = Directory.CreateTempSubdirectory("scuttlegen-ready-");
        using var key = Ed25519.Ed25519Key.Create();
        using var silent = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
        silent.Start();
        await using (var services = Register(null, o => Connect(Own(o.UseMemory().UseEd25519(key)))))
        {
            await services.OpenStoresAsync(Cancel);

            Assert.Equal(expected, (await CheckAsync(services)).Status);
        }

        folder.Delete(recursive: true);

        StoreOptions Own(StoreOptions options) => creates
            ? options.UseInvitation(Path.Combine(folder.FullName, "invitation.txt"), create: true)
            : options with { Genesis = Genesis.Create(PeerId.NewRandom()) };

        StoreOptions Connect(StoreOptions options) => network switch
        {
            "archive" => options.UseTransport(new FailingArchive(ArchiveProblem.Unreachable)),
            "dial" => options.UseTcp(dial: [$"{silent.LocalEndpoint}"]),
            _ => options.UseTcp(listen: "127.0.0.1:0"),
        };
    }

    [Fact]
    public async Task The_worst_of_several_rooms_counts()
    {
        await using var services = Register(
            null, static o => o with { Room = "kitchen" }, static o => o with { Room = "garden", MaxPendingBytes = 1 });
        await Assert.ThrowsAsync<ArgumentException>(() => services.OpenStoresAsync(Cancel));
        var found = await CheckAsync(services);
        Assert.Equal(HealthStatus.Unhealthy, found.Status);
        Assert.StartsWith("kitchen: The store is open.", found.Description, StringComparison.Ordinal);
        Assert.Contains("garden: The store could not be opened", found.Description, StringComparison.Ordinal);
        Assert.Equal(0L, found.Data["kitchen: updates"]);
    }

    [Fact]
    public async Task A_check_without_a_store_says_so()
    {
        await using var services = Register(null);
        var found = await CheckAsync(services);
        Assert.Equal(HealthStatus.Unhealthy, found.Status);
        Assert.Contains("'NotesStore' is not registered", found.Exception!.Message, StringComparison.Ordinal);
    }

    /// <summary>A transport whose archive refuses every call.</summary>
    internal sealed class FailingArchive(ArchiveProblem problem) : ITransport, IArchiveTransport, IArchive
    {
        private readonly InMemoryTransport _inner = new InMemoryNetwork().Connect();

        private ArchiveException Failure => new(problem, $"The archive is {problem.ToString().ToLowerInvariant()}.");

        public ValueTask<ITransportLink> JoinAsync(
            StoreId store, Source self, ITransportReceiver receiver, CancellationToken cancellationToken = default) =>
            _inner.JoinAsync(store, self, receiver, cancellationToken);

        public IArchive OpenArchive(StoreId store) => this;

        public ValueTask DisposeAsync() => _inner.DisposeAsync();

        public ValueTask<ArchiveContent> LookAsync(ulong after, CancellationToken cancellationToken) => throw Failure;

        public ValueTask<ArchiveEntryInfo?> FindAsync(ArchiveEntryInfo feed, ulong sequence, CancellationToken cancellationToken) =>
            throw Failure;

        public IAsyncEnumerable<ArchiveEntry> ReadAsync(ulong first, CancellationToken cancellationToken) => throw Failure;

        public ValueTask<ulong> AppendAsync(ArchiveEntry entry, CancellationToken cancellationToken) => throw Failure;

        public ValueTask<IReadOnlyList<ArchiveEntryInfo>> ListAsync(CancellationToken cancellationToken) => throw Failure;

        public ValueTask RemoveAsync(IReadOnlyList<ulong> positions, CancellationToken cancellationToken) => throw Failure;

        public ValueTask<ReadOnlyMemory<byte>> ReadSnapshotAsync(CancellationToken cancellationToken) => throw Failure;

        public ValueTask<bool> WriteCutAsync(
            ReadOnlyMemory<byte> cut,
            ReadOnlyMemory<byte> snapshot,
            IReadOnlyDictionary<Source, ulong> covered,
            CancellationToken cancellationToken) => throw Failure;

        public ValueTask EndRemovalAsync(CancellationToken cancellationToken) => throw Failure;
    }

    /// <summary>A disk that writes for as long as the test wants.</summary>
    private sealed class Disk : PlainStorage
    {
        public TaskCompletionSource Writing { get; } = new();

        public TaskCompletionSource Result { get; } = new();

        public override async ValueTask AppendAsync(IReadOnlyList<StoredBatch> batches, CancellationToken cancellationToken = default)
        {
            Writing.TrySetResult();
            await Result.Task.WaitAsync(cancellationToken);
        }
    }
}
