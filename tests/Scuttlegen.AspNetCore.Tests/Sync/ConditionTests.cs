using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Monitoring;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>
/// Gives an open store each condition, and looks at its status, health, health check, metrics and log. If one of them is to ignore a
/// condition, say why in <see cref="Ignored"/>.
/// </summary>
public sealed class ConditionTests : SyncTest
{
    private static readonly Dictionary<StoreCondition, (string By, string Why)> Ignored = new()
    {
        [StoreCondition.Fault] = ("status", "A store that has stopped is offline."),
        [StoreCondition.Throttled] = ("check metric log", "The updates advance at the rate that the server allows."),
        [StoreCondition.NoOwner] = ("status", "The state is complete, and equal on all peers."),
        [StoreCondition.NoRole] = ("status", "A reader's state is complete."),
        [StoreCondition.DeviceOverQuota] = ("status", "The authority's state is right. The device shows that it gets no verdict."),
        [StoreCondition.UpgradeAdvised] = ("status", "The updates that this peer lacks give a condition of their own."),
        [StoreCondition.Diverged] = ("status", "Any peer can claim another state, and the report stays until a restart."),
        [StoreCondition.DirectFramesRefused] = ("status", "Broadcasts or an archive may still bring all updates."),
        [StoreCondition.ArchiveFails] = ("status", "The other side is not reached, unless other peers count and answer."),
        [StoreCondition.BridgeFails] = ("status", "Its clients are not peers."),
        [StoreCondition.CutFails] = ("status", "The state is complete."),
        [StoreCondition.BackupFails] = ("status", "The state is complete."),
        [StoreCondition.EvidenceKept] = ("status check metric", "If its author is gone for good, no operator could end the alarm."),
        [StoreCondition.PoisonUpdate] = ("status metric", "The update is rejected, and the room works on. Its event is counted."),
        [StoreCondition.Disconnected] = ("status check log", "A store works offline. The contact gives the phase, and an event is logged."),
    };

    private readonly InMemoryNetwork _network = new();

    public static TheoryData<string> Conditions => [.. Enum.GetNames<StoreCondition>()];

    [Theory]
    [MemberData(nameof(Conditions))]
    public async Task A_condition_shows_everywhere_unless_a_reason_is_given(string name)
    {
        var problem = new StoreProblem(Enum.Parse<StoreCondition>(name), $"It is {name}.");
        var clock = new RunningClock();
        using var log = new LogRecorder();
        using var metrics = new MetricRecorder(nameof(MeteredSeatStore));
        await using var services = await RegisterAsync(_network.Connect(), o => o with { LoggerFactory = log, TimeProvider = clock });
        await using var other = await OpenOtherAsync();
        var store = services.GetRequiredService<MeteredSeatStore>();
        await SyncAsync(store);
        Assert.Empty(store.Health.Problems);

        var cause = store.Driver.Access.Read(replica => replica.With(new Cause { Problems = [problem] }));
        await PassSecondAsync();
        (string Place, bool Shows)[] places =
        [
            ("status", store.Sync.Status is not { Phase: SyncPhase.UpToDate, Cause: SyncCause.None }),
            ("health", store.Health.Problems.Contains(problem)),
            ("check", await CheckAsync(services) is { Status: not HealthStatus.Healthy } check && check.Description == problem.Message),
            ("metric", metrics.Read($"scuttlegen.store.problem.count {problem.Name}") == 1),
            ("log", log.Count(LogLevel.Warning, problem.Message) == 1),
        ];
        var ignoring = string.Join(' ', places.Where(static place => !place.Shows).Select(static place => place.Place));
        Assert.Equal(Ignored.GetValueOrDefault(problem.Condition).By ?? "", ignoring);
        Assert.Equal(store.Health, store.Health);

        cause.Problems = [];
        await PassSecondAsync();
        Assert.Equal(log.Count(LogLevel.Warning, problem.Message), log.Count(LogLevel.Information, $"has ended: {problem.Message}"));

        async Task PassSecondAsync()
        {
            clock.Jump(TimeSpan.FromSeconds(1));
            var turns = cause.Turns;
            await Eventually.Holds(() => cause.Turns > turns + 1);
        }
    }

    [Fact]
    public void Only_the_released_conditions_make_a_store_unhealthy() => Assert.Equal(
        "Fault BelowMinimumVersion Halted UnreadableSnapshot LostSnapshot AuthorityPaused",
        string.Join(' ', Enum.GetValues<StoreCondition>().Where(static it => ConditionRule.Of(it).Severity == ProblemSeverity.Unhealthy)));

    [Fact]
    public void Each_property_of_the_health_gives_a_problem()
    {
        // The first one adds details to a divergence. The others count only against a limit of the application.
        string[] without = [nameof(StoreHealth.DivergenceCause), nameof(StoreHealth.StoringFor), nameof(StoreHealth.ArchiveFailingFor)];
        object[] samples =
        [
            "a reason",
            new HistoryHalted(new InsufficientMemoryException()),
            new TransportDisconnected("It is down."),
            new ArchiveFailed(ArchiveProblem.Refused, "It is full."),
        ];
        Assert.All(typeof(StoreHealth).GetProperties().Where(each => each.CanWrite && !without.Contains(each.Name)), property =>
        {
            var health = new StoreHealth();
            var type = property.PropertyType;
            property.SetValue(health, Array.Find(samples, type.IsInstanceOfType) ?? RuntimeHelpers.GetUninitializedObject(type));
            Assert.Single(health.Problems);
        });
    }

    [Fact]
    public async Task An_offline_store_shows_in_the_metrics_and_fails_its_check_only_with_a_timeout()
    {
        var (clock, link, disk) = (new RunningClock(), _network.Connect(), new InMemoryFeedStorage());
        using var metrics = new MetricRecorder(nameof(MeteredSeatStore));
        await using (var before = await RegisterAsync(link, OnDisk))
        {
            var store = before.GetRequiredService<MeteredSeatStore>();
            await using (await OpenOtherAsync())
            {
                await SyncAsync(store);
                link.Disconnect();
            }

            store.Dispatch(new SeatTaken(1));
            await ShowsAsync(store, SyncPhase.Offline);
            Assert.Equal(HealthStatus.Healthy, (await CheckAsync(before, "timed")).Status);
            clock.Jump(TimeSpan.FromDays(1));
            clock.DaysAhead = 1;

            // A turn that is being stored during the jump seems to have taken a day.
            await Eventually.Holds(() => store.Health.StoringFor < TimeSpan.FromHours(1));
            await AssertOfflineAsync(before);
        }

        // A restart does not hide the outage.
        await using var services = await RegisterAsync(_network.Connect(), OnDisk);
        await AssertOfflineAsync(services);
        await using var other = await OpenOtherAsync();
        await Eventually.Holds(() => metrics.Read("scuttlegen.sync.age") < 3600 && metrics.Read("scuttlegen.update.unsent") == 0);
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync(services, "timed")).Status);
        Assert.InRange(metrics.Read("scuttlegen.sync.contact.age"), 0, 3600);

        StoreOptions OnDisk(StoreOptions options) => options with { TimeProvider = clock, StorageFactory = _ => disk };

        async Task AssertOfflineAsync(ServiceProvider registered)
        {
            Assert.Equal(HealthStatus.Healthy, (await CheckAsync(registered)).Status);
            Assert.Equal(HealthStatus.Unhealthy, (await CheckAsync(registered, "timed")).Status);
            string[] counts = ["sync.phase.count Offline", "sync.phase.count UpToDate", "update.unsent", "update.pending"];
            Assert.Equal([1, 0, 1, 0], counts.Select(name => metrics.Read($"scuttlegen.{name}")));
            Assert.InRange(metrics.Read("scuttlegen.sync.age"), 86_000, 90_000);
        }
    }

    [Fact]
    public async Task A_store_whose_updates_nobody_takes_is_not_in_sync()
    {
        var clock = new RunningClock();
        await using var services = await RegisterAsync(_network.Connect(), o => o with { TimeProvider = clock });
        await using var other = await OpenOtherAsync();
        var store = services.GetRequiredService<MeteredSeatStore>();
        other.Block(store.Source.Peer, "a test");
        store.Dispatch(new SeatTaken(1));
        clock.Jump(TimeSpan.FromDays(1));

        await Eventually.Holds(() => store.Sync.TimeSinceSync is { Days: 0 } or { Seconds: >= 2 });
        Assert.Equal(HealthStatus.Unhealthy, (await CheckAsync(services, "timed")).Status);
    }

    private static async Task<HealthReportEntry> CheckAsync(ServiceProvider services, string name = "plain") =>
        (await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Cancel)).Entries[name];

    private ValueTask<MeteredSeatStore> OpenOtherAsync() =>
        MeteredSeatStore.OpenAsync(o => Configure(o).UseTransport(_network.Connect()), Cancel);

    private async Task<ServiceProvider> RegisterAsync(ITransport transport, Func<StoreOptions, StoreOptions> configure)
    {
        var services = new ServiceCollection().AddLogging();
        services.AddMeteredSeatStore((_, o) => configure(Configure(o).UseTransport(transport)));
        services.AddHealthChecks()
            .AddStoreCheck<MeteredSeatStore>("plain")
            .AddStoreCheck<MeteredSeatStore>("timed", options: new StoreCheckOptions { SyncTimeout = TimeSpan.FromHours(1) });
        var provider = services.BuildServiceProvider();
        await provider.OpenStoresAsync(Cancel);
        return provider;
    }

    private sealed class Cause : Module
    {
        public StoreProblem[] Problems { get; set; } = [];

        public int Turns { get; private set; }

        public override void TurnStored(TimeSpan now) => Turns++;

        public override StoreHealth AddTo(StoreHealth health) => health with { Found = new ProblemList(Problems) };
    }
}
