using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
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

    private sealed class CountingProjection : IRoomProjection<Site>
    {
        public int Writes { get; private set; }

        public Task WriteAsync(Site state, ProjectionPoint point, IServiceProvider services, CancellationToken cancellationToken) =>
            Task.FromResult(++Writes);
    }
}
