using Microsoft.Extensions.Logging;
using NATS.Client.Core;
using Scuttlegen.Monitoring;
using Scuttlegen.Wire;

namespace Scuttlegen.Nats.Tests.Bridge;

public sealed class BridgeDispatchTests : BridgeTest
{
    private const string FirstPage = "command/0000000000000001";

    [Fact]
    public async Task The_function_runs_under_the_lock_and_must_not_call_the_store()
    {
        LedgerStore? store = null;
        var offer = Offer.WithCommand<Added>("call", (_, added) =>
        {
            store!.Dispatch(added);
            return added;
        });
        await using var opened = store = await OpenAsync(offer: offer);
        Assert.Equal("Failed", await SendAsync("a", "call"));
        Assert.Equal("new", await SendAsync("c", "divide"));
        Assert.Equal(0, Log.Count(LogLevel.Warning, "'Added' from an outdated state"));
    }

    [Fact]
    public async Task An_action_is_made_once_and_still_signed_asynchronously()
    {
        var calls = 0;
        var table = new LedgerTable { Signing = static (added, _, _) => new(new Added(10 * added.Amount)) };
        await using var store = await OpenAsync(offer: Offer.WithCommand<Added>("count", (_, _) => new Added(++calls)), table: table);
        Assert.Equal(("new", "repeated"), (await SendAsync("id", "count"), await SendAsync("id", "count")));
        Assert.Equal(11, store.State.Value);
    }

    [Fact]
    public async Task A_store_that_cannot_read_its_snapshot_refuses_commands()
    {
        await using var office = await LedgerStore.OpenAsync(Connect, new LedgerTable { HashesStates = true });
        await office.DispatchAsync(new Added(1), Stop);
        await office.CutAsync(Archives.Everything, Stop);
        var table = new LedgerTable { HashesStates = true, ReadingState = static () => throw new FormatException("Another layout.") };
        await using var store = await OpenAsync(table: table);
        await Eventually.Holds(() => store.Health.UnreadableCut is not null);
        Assert.Equal("Unavailable", await SendAsync("id"));
    }

    [Fact]
    public async Task At_an_orderly_stop_no_request_waits_for_its_timeout()
    {
        for (var stop = 0; stop < 5; stop++)
        {
            var store = await OpenAsync();
            var senders = Task.WhenAll(Enumerable.Range(0, 32).Select(_ => Assert.ThrowsAsync<NatsNoRespondersException>(SendAllAsync)));
            await Eventually.Holds(() => store.History.Count > 100);
            await store.DisposeAsync();
            await senders;
        }

        async Task SendAllAsync()
        {
            while (true) Assert.True(await SendAsync($"{Guid.NewGuid()}") is "new" or "Unavailable");
        }
    }

    [Fact]
    public async Task After_damage_unknown_ids_are_refused_for_one_window_also_across_a_restart()
    {
        var disk = new InMemoryFeedStorage();
        var clock = new RunningClock();
        await using (await OpenAsync(disk, clock)) await SendAsync("lost");
        await using (await OpenAsync(disk, clock))
        {
            await SendAsync("kept");
            await disk.WriteValueAsync(FirstPage, new byte[] { 0x87, 1 }, Stop);
        }

        await using (await OpenAsync(disk, clock))
            Assert.Equal(("repeated", "Unavailable"), (await SendAsync("kept"), await SendAsync("lost")));

        clock.DaysAhead = TimeSpan.FromMinutes(40).TotalDays;
        await RefusesForAsync(TimeSpan.FromMinutes(21), "damaged", disk, clock);
    }

    [Fact]
    [Slow]
    public async Task A_million_ids_degrade_the_store_until_they_expire()
    {
        var disk = new InMemoryFeedStorage();
        var clock = new RunningClock();
        await using (await OpenAsync(disk, clock))
        {
            for (ulong page = 1; page <= 1000; page++) await disk.WriteValueAsync($"command/{page:x16}", ThousandIds(page, clock), Stop);
        }

        await RefusesForAsync(TimeSpan.FromMinutes(61), "Shorten the duplicate window", disk, clock);
    }

    private static byte[] ThousandIds(ulong page, TimeProvider clock)
    {
        var writer = new CborWriter(new byte[30_000]);
        writer.WriteArrayHeader(2 + (5 * 1000));
        writer.WriteUInt64(page);
        writer.WriteInt64(clock.GetUtcNow().ToUnixTimeMilliseconds());
        for (ulong id = 0; id < 1000; id++)
        {
            writer.WriteUInt128((1000 * page) + id);
            for (var item = 0; item < 4; item++) writer.WriteUInt64(0);
        }

        return writer.Written.ToArray();
    }

    private async Task RefusesForAsync(TimeSpan time, string reason, InMemoryFeedStorage disk, RunningClock clock)
    {
        await using var store = await OpenAsync(disk, clock);
        var problem = Assert.Single(store.Health.Problems, static problem => problem.Name == "bridge");
        Assert.Equal(ProblemSeverity.Degraded, problem.Severity);
        Assert.Contains(reason, problem.Message, StringComparison.Ordinal);
        Assert.Equal("Unavailable", await SendAsync("unknown"));
        Assert.NotEqual(0, Log.Count(LogLevel.Warning, reason));

        clock.Jump(time);
        await store.DispatchAsync(new Added(0), Stop);
        await Eventually.Holds(() => store.Health.Problems.All(static problem => problem.Name != "bridge"));
        Assert.Equal("new", await SendAsync("unknown"));
    }
}
