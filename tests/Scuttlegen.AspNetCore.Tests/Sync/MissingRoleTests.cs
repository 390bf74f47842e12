using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>Only <see cref="MissingRoleTests"/> opens it, so that no other test changes its metrics.</summary>
[GossipStore(typeof(Seats))]
public sealed partial class GuardedSeatStore;

/// <summary>A new peer whose key nobody has given the right to write.</summary>
public sealed class MissingRoleTests : SyncTest, IAsyncDisposable
{
    private readonly InMemoryNetwork _network = new();
    private readonly InMemoryFeedStorage _disk = new();

    public ValueTask DisposeAsync() => _disk.DisposeAsync();

    [Theory]
    [InlineData(AccessRole.None, 1, true)]
    [InlineData(AccessRole.Reader, 1, false)]
    [InlineData(AccessRole.Reader, 2, false)]
    public async Task An_attempt_is_a_problem_until_it_may_write(AccessRole role, int actions, bool askingCounts)
    {
        Genesis = Genesis.Create(Owner, defaultRole: role);
        using var metrics = new MetricRecorder(nameof(GuardedSeatStore));
        await using var office = await OpenOfficeAsync();
        await using var site = await GuardedSeatStore.OpenAsync(AsSite, Cancel);
        await SyncAsync(site);
        Assert.Empty(site.Health.Problems);
        Assert.False(site.CanDispatch(new SeatTaken(1), out _));
        Assert.Equal(askingCounts, !site.Health.Problems.IsEmpty);

        IGossipAction[] update = [.. Enumerable.Range(1, actions).Select(static seat => new SeatTaken(seat))];
        Assert.NotNull(await site.TryDispatchAsync(update, Cancel));
        Assert.Equal("access", Assert.Single(site.Health.Problems).Name);
        site.DispatchUnchecked(update);
        await SyncAsync(site);
        await ShowsAsync(site, SyncPhase.UpToDate);
        await Eventually.Holds(() => metrics.Read("scuttlegen.update.rejected") == 1);

        office.Dispatch(new AccessGranted(site.Source.Peer, AccessRole.Writer));
        await Eventually.Holds(() => site.Health.Problems.IsEmpty);
    }

    [Fact]
    public async Task It_is_ready_after_a_sync_and_a_grant_and_stays_so_offline()
    {
        Genesis = Genesis.Create(Owner);
        await using (var services = await RegisterAsync())
        {
            var site = services.GetRequiredService<GuardedSeatStore>();
            Assert.Equal("access sync", await ListFailingAsync(services));
            await using var office = await OpenOfficeAsync();
            await SyncAsync(site);
            Assert.Equal("access", await ListFailingAsync(services));
            office.Dispatch(new AccessGranted(site.Source.Peer, AccessRole.Writer));
            await Eventually.Holds(() => site.Sync.MayWrite);
        }

        await using var restarted = await RegisterAsync();
        Assert.Empty(await ListFailingAsync(restarted));
    }

    private static async Task<string> ListFailingAsync(ServiceProvider services)
    {
        var report = await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel);
        var failing = report.Entries.Where(static check => check.Value.Status == HealthStatus.Unhealthy);
        return string.Join(' ', failing.Select(static check => check.Key).Order(StringComparer.Ordinal));
    }

    private StoreOptions AsSite(StoreOptions options) => Configure(options, _disk).UseTransport(_network.Connect());

    private ValueTask<GuardedSeatStore> OpenOfficeAsync() =>
        GuardedSeatStore.OpenAsync(o => Configure(o, new InMemoryFeedStorage(Owner)).UseTransport(_network.Connect()), Cancel);

    private async Task<ServiceProvider> RegisterAsync()
    {
        var services = new ServiceCollection().AddLogging().AddGuardedSeatStore((_, o) => AsSite(o));
        services.AddHealthChecks()
            .AddStoreCheck<GuardedSeatStore>("plain")
            .AddStoreCheck<GuardedSeatStore>("sync", options: new StoreCheckOptions { RequiresFirstSync = true })
            .AddStoreCheck<GuardedSeatStore>("access", options: new StoreCheckOptions { RequiresWriteAccess = true });
        var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        return provider;
    }
}
