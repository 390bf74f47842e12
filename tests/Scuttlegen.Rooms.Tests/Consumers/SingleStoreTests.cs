using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Runtime;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Consumers;

[GossipStore(typeof(LaterSite), Name = "site", StateVersion = 1)]
public sealed partial class LaterPlainSiteStore;

/// <summary>Consumers of a store that is in no host of rooms.</summary>
public sealed class SingleStoreTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-").FullName;
    private readonly StoreOptions _options;

    public SingleStoreTests()
    {
        var options = new StoreOptions().UseEd25519(Path.Combine(_folder, "key")).UseSqlite(Path.Combine(_folder, "site.db"));
        using var signer = options.SignerFactory!(options);
        _options = options with { Genesis = Genesis.Create(signer.Peer) };
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_older_build_writes_no_table_and_says_so(bool hasAuthority)
    {
        await using (Store<LaterSite> later = hasAuthority
            ? await LaterSiteStore.OpenAsync(_ => _options with { IsAuthority = true }, Soon)
            : await LaterPlainSiteStore.OpenAsync(_ => _options, Soon))
        {
            var stamp = await later.DispatchAsync([new Painted()], Soon);
            if (hasAuthority) await later.Sync.WhenConfirmedAsync(stamp, Soon);
        }

        var projected = new ProjectedStore<Site>();
        await using var services = new ServiceCollection().AddLogging().AddSingleton(projected).BuildServiceProvider();
        await using Store<Site> store = hasAuthority
            ? await SiteStore.OpenAsync(_ => projected.AttachTo(_options), Soon)
            : await PlainSiteStore.OpenAsync(_ => projected.AttachTo(_options), Soon);
        var table = new CountingProjection();
        using var service = new ProjectionService<Site>("table", table, services);
        await service.StartAsync(Soon);
        await Waiting.UntilAsync(async () => table.Writes > 0 || (await service.CheckHealthAsync(new())).Status == HealthStatus.Degraded);
        await store.DispatchAsync([new Found("rust")], Soon);
        Assert.Contains("'painted'", (await service.CheckHealthAsync(new(), Soon)).Description, StringComparison.Ordinal);
        await service.StopAsync(Soon);
        Assert.Equal(0, table.Writes);
    }

    [Fact]
    public async Task The_obsolete_base_class_still_runs_effects()
    {
        var host = new OwnHost();
        Assert.Equal(2, await host.RunAsync(_options, "a", "b"));
        Assert.Equal(3, await host.RunAsync(_options, "c"));
        Assert.Equal(["a 1", "b 2", "c 3"], host.Calls);
    }

    private sealed class CountingProjection : IRoomProjection<Site>
    {
        public int Writes { get; private set; }

        public Task WriteAsync(Site state, long updates, bool isResumed, IServiceProvider services, CancellationToken cancellationToken) =>
            Task.FromResult(++Writes);
    }

#pragma warning disable CS0618 // Programs for 0.3.0 may derive from it.
    private sealed class OwnHost : StoreHost<Site>
#pragma warning restore CS0618
    {
        public ConcurrentQueue<string> Calls { get; } = [];

        protected override ImmutableArray<(string Name, Type Action)> Effects => [("mail", typeof(Found))];

        protected override long KnownUpdates => 0;

        public async Task<long> RunAsync(StoreOptions options, params string[] texts)
        {
            await using var store = await SiteStore.OpenAsync(_ => Attach(options), Soon);
            using var stop = new CancellationTokenSource();
            var running = RunEffectsAsync(stop.Token);
            foreach (var text in texts) await store.DecideAsync(new Found(text));
            await Waiting.UntilAsync(() => IsSettled);
            await stop.CancelAsync();
            await running;
            return (await ReadDurableAsync(known: -1, Soon)).Updates;
        }

        protected override bool MayConfirm(PeerId author) => true;

        protected override Task RunEffectAsync(int effect, Update action, Site state, string key, CancellationToken cancellationToken)
        {
            Calls.Enqueue($"{((Found)action.Action!).Text} {state.Findings.Count}");
            return Task.CompletedTask;
        }
    }
}
