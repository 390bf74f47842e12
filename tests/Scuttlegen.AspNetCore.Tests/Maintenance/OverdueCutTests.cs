using Scuttlegen.AspNetCore.Tests.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Maintenance;

/// <summary>An office compacts by itself, beside a site that may be older.</summary>
public sealed class OverdueCutTests : SyncTest, IDisposable
{
    private readonly string _name = $"ledger-{Guid.NewGuid():N}";
    private readonly InMemoryNetwork _network = new();
    private readonly InMemoryFeedStorage _disk = new();
    private readonly RunningClock _clock = new();
    private readonly LogRecorder _log = new();
    private readonly PeerId _site = PeerId.NewRandom();
    private readonly HashSet<PeerId> _strangers = [];

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_refusal_is_a_problem_once_updates_are_old_enough()
    {
        await using var office = await LedgerStore.OpenAsync(o => As(Owner, o) with { Genesis = null, Cuts = new() }, Table(1));
        await office.DispatchAsync(new Added(1));

        // This update only seems old.
        var slow = new RunningClock { DaysAhead = -400 };
        await using var site = await LedgerStore.OpenAsync(o => As(_site, o) with { Genesis = null, TimeProvider = slow }, Table(1));
        await SyncAsync(site);
        await site.DispatchAsync(new Added(1));
        await SyncAsync(site);
        await CheckUntilAsync(() => _log.Warnings.Count(static text => text.Contains("without a genesis", StringComparison.Ordinal)) > 1);
        Assert.Empty(office.Health.Problems);

        _clock.DaysAhead = 31;
        await ReportsAsync(office, "without a genesis");
    }

    [Fact]
    public async Task Another_peer_reports_the_missing_cut_until_the_owner_makes_it()
    {
        using var metrics = new MetricRecorder(_name);
        await using var office = await LedgerStore.OpenAsync(o => As(Owner, o), Table(1));
        await using var site = await LedgerStore.OpenAsync(o => As(_site, o) with { Cuts = new() }, Table(1));
        await AgeAsync(office);
        await ReportsAsync(site, $"only {Owner} may");
        Assert.Equal(double.NaN, metrics.Read("scuttlegen.compaction.age"));

        await office.CutAsync(null, Cancel);
        await Eventually.Holds(() => site.Statistics.UpdatesCut == 1);
        Assert.Empty(site.Health.Problems);
        _clock.DaysAhead += 2;
        Assert.Equal(2, TimeSpan.FromSeconds(metrics.Read("scuttlegen.compaction.age")).Days);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task It_waits_until_an_older_writer_is_upgraded(int version)
    {
        await using var office = await OpenOfficeAsync();
        await using (await JoinAsync(office, version))
        {
            await AgeAsync(office);
            await ReportsAsync(office, $"{_site}");
        }

        await using var upgraded = await JoinAsync(office, version: 2);
        await CutsAsync(office);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    public async Task It_waits_for_nobody_else(int version, bool mayWrite)
    {
        if (!mayWrite) _strangers.Add(_site);
        await using var office = await OpenOfficeAsync();
        await using var site = await JoinAsync(office, version);
        await using var relay = await StoreKeeper.OpenAsync(_name, o => As(PeerId.NewRandom(), o), Cancel);
        await Eventually.Holds(() => office.Peers.Length == 2);
        await AgeAsync(office);
        await CutsAsync(office);
    }

    [Fact]
    public async Task A_writer_that_is_gone_counts_for_30_days_even_after_a_restart()
    {
        await using (var before = await OpenOfficeAsync())
        {
            await AgeAsync(before);
            await using var site = await JoinAsync(before, version: 1);
        }

        _clock.DaysAhead += 29;
        await using var office = await OpenOfficeAsync();
        await ReportsAsync(office, $"{_site}");
        _clock.DaysAhead += 2;
        await CutsAsync(office);
    }

    [Fact]
    public async Task A_writer_that_is_known_only_from_the_log_counts_until_a_cut_by_hand()
    {
        StoreId id;
        await using (var before = await OpenOfficeAsync())
        {
            id = before.StoreId;
            await AgeAsync(before);
            await using var site = await JoinAsync(before, version: 2);
            await SyncAsync(site);
            await site.DispatchAsync(new Added(2));
            await SyncAsync(site);
        }

        await _disk.OpenAsync(id, Cancel);
        await _disk.DeleteValueAsync("compaction/writers", Cancel);
        await _disk.DisposeAsync();
        await using var office = await OpenOfficeAsync();
        await ReportsAsync(office, $"{_site}");
        Assert.NotNull(await office.CutAsync(null, Cancel));
        Assert.Empty(office.Health.Problems);

        // The next snapshot has the same version, so waiting would help nobody.
        await using var older = await JoinAsync(office, version: 1);
        _clock.DaysAhead += 31;
        await CheckUntilAsync(() => office.Statistics.UpdatesCut == 2);
    }

    private LedgerTable Table(int version) => new()
    {
        Name = _name,
        HashesStates = true,
        RulesHash = "rules",
        VersionOfState = version,
        Strangers = _strangers,
    };

    private StoreOptions As(PeerId peer, StoreOptions options) =>
        options.UseSigner(_ => new TestSigner(peer)).UseTransport(_network.Connect()) with
        {
            Genesis = Genesis,
            Gossip = Configure(options).Gossip,
            TimeProvider = _clock,
            LoggerFactory = _log,
        };

    private ValueTask<LedgerStore> OpenOfficeAsync() =>
        LedgerStore.OpenAsync(o => As(Owner, o) with { Cuts = new(), StorageFactory = _ => _disk }, Table(version: 2));

    private async Task<LedgerStore> JoinAsync(LedgerStore office, int version)
    {
        var site = await LedgerStore.OpenAsync(o => As(_site, o), Table(version));
        await Eventually.Holds(() => office.Peers.Any(peer => peer.Source == site.Source));
        return site;
    }

    private async Task AgeAsync(LedgerStore office)
    {
        await office.DispatchAsync(new Added(1));
        _clock.DaysAhead += 40;
    }

    private async Task ReportsAsync(LedgerStore store, string words)
    {
        await CheckUntilAsync(() => store.Health.CutFailure is not null || store.Statistics.UpdatesCut > 0);
        var problem = Assert.Single(store.Health.Problems);
        Assert.Equal("compaction", problem.Name);
        Assert.Contains(words, problem.Message, StringComparison.Ordinal);
    }

    private async Task CutsAsync(LedgerStore office)
    {
        await CheckUntilAsync(() => office.Statistics.UpdatesCut > 0);
        Assert.Null(office.Health.CutFailure);
    }

    private Task CheckUntilAsync(Func<bool> condition) => Eventually.Holds(() =>
    {
        _clock.FireTimers(TimeSpan.FromMinutes(1));
        return condition();
    });
}
