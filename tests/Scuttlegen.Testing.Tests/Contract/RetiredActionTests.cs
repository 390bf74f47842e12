using System.Collections.Concurrent;
using Scuttlegen.Tests;
using Scuttlegen.Upgrades;
using Xunit;

namespace Scuttlegen.Testing.Tests.Contract;

/// <summary>Follows the advice of SCUT3012 over a stored log.</summary>
public sealed class RetiredActionTests : IDisposable
{
    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => Path.Combine(_folder.FullName, "tally.db");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task A_log_with_a_retired_action_is_healthy_and_can_be_compacted()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled()));
        await using (var store = await OpenRetiredAsync())
        {
            Assert.Equal(3, store.State.Sum);
            Assert.Null(store.Health.UpgradeNeeded);
            Assert.Empty(store.Health.Problems);
            Assert.Equal(2, (await store.CutAsync(Everything, Cancel))!.Updates);
        }

        await using var reopened = await OpenRetiredAsync();
        Assert.Equal((3, 0), (reopened.State.Sum, reopened.History.Count));
        Assert.Empty(reopened.Health.Problems);
    }

    [Fact]
    public async Task A_compaction_before_the_retirement_keeps_the_effects()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled()));
        await using (var first = await FirstTallyStore.OpenAsync(o => o.UseSqlite(Log), Cancel)) await first.CutAsync(Everything, Cancel);
        await using var store = await OpenRetiredAsync();
        Assert.Equal(6, store.State.Sum);
        Assert.Empty(store.Health.Problems);
    }

    [Fact]
    public async Task An_unknown_kind_beside_a_retired_one_still_degrades()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled()));
        await WriteAsync(static store => store.Dispatch(new Halved()));
        await AssertDegradedAsync("tally.halved");
    }

    [Fact]
    public async Task A_retired_action_that_was_dispatched_together_with_another_still_degrades()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled(), new Counted(1)));
        await AssertDegradedAsync("tally.doubled");
    }

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 6)]
    public async Task A_peer_reports_a_snapshot_that_drops_or_keeps_the_effects_unlike_itself(bool retiredCompacts, int sum)
    {
        var network = new InMemoryNetwork();
        await using var first = await FirstTallyStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        await using var retired = await PlainTallyStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        var events = new ConcurrentQueue<StoreEvent>();
        using var ofFirst = first.SubscribeToEvents(events.Enqueue);
        using var ofRetired = retired.SubscribeToEvents(events.Enqueue);
        first.Dispatch(new Counted(3));
        first.Dispatch(new Doubled());
        await Eventually.Holds(() => retired.History.Count == 2);
        Assert.Null(retired.Health.UpgradeNeeded);

        await (retiredCompacts ? retired.CutAsync(Everything, Cancel) : first.CutAsync(Everything, Cancel));
        await Eventually.Holds(() => events.OfType<SnapshotSuspect>().Any());
        await Eventually.Holds(() => (first.State.Sum, retired.State.Sum) == (sum, sum));
        Assert.Empty(events.OfType<UnknownKind>());
    }

    [Fact]
    public async Task A_replay_test_records_and_checks_a_log_with_retired_and_unknown_kinds()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled()));
        await WriteAsync(static store => store.Dispatch(new Halved()));
        Assert.Contains("retired or unknown: tally.doubled, tally.halved.", Fail<PlainTallyStore>(), StringComparison.Ordinal);
        Simulate.Replay<PlainTallyStore>(Log);
        Assert.Throws<SimulationException>(() => Simulate.Replay<FirstTallyStore>(Log));
    }

    [Fact]
    public async Task An_update_that_was_readable_at_the_recording_must_stay_readable()
    {
        await WriteAsync(static store => store.Dispatch(new Doubled()));
        Assert.StartsWith("Recorded", Fail<FirstTallyStore>(), StringComparison.Ordinal);
        Assert.Contains("Update 2 cannot be read. The kind 'tally.doubled' is retired", Fail<PlainTallyStore>(), StringComparison.Ordinal);
    }

    private async Task WriteAsync(Action<FirstTallyStore> afterCounting)
    {
        await using var store = await FirstTallyStore.OpenAsync(o => o.UseSqlite(Log), Cancel);
        store.Dispatch(new Counted(3));
        afterCounting(store);
    }

    private async Task<PlainTallyStore> OpenRetiredAsync() => await PlainTallyStore.OpenAsync(o => o.UseSqlite(Log), Cancel);

    private async Task AssertDegradedAsync(string kind)
    {
        await using var store = await OpenRetiredAsync();
        await Eventually.Holds(() => !store.Health.Problems.IsEmpty);
        Assert.Contains($"the kind '{kind}'", string.Join(' ', store.Health.Problems), StringComparison.Ordinal);
        var refused = await Assert.ThrowsAsync<CutRefusedException>(() => store.CutAsync(Everything, Cancel).AsTask());
        Assert.Contains($"the kind '{kind}'", refused.Message, StringComparison.Ordinal);
    }

    private string Fail<TStore>() =>
        Assert.Throws<InvalidOperationException>(new ReplayTest(new(Log, null), new(), mayRecord: true).Run<TStore>).Message;
}
