using System.Text.Json;
using NATS.Client.Core;

namespace Scuttlegen.Nats.Tests.Bridge;

public sealed class BridgeValueTests : BridgeTest
{
    [Fact]
    public async Task The_version_rises_with_each_change_and_after_a_restart_with_an_earlier_clock()
    {
        await using var changes = await WatchAsync();
        var (disk, versions) = (new InMemoryFeedStorage(), new List<string?>());
        await using (var first = await OpenAsync(disk, new RunningClock { DaysAhead = 1 }))
        {
            versions.Add(await ReceiveAsync(changes, 1));
            first.Dispatch(new Noted("another part of the state"));
            Assert.Equal(versions[0], (await AskAsync("get.total")).GetProperty("version").GetString());
            await using var other = await LedgerStore.OpenAsync(Connect);
            other.Dispatch(new Added(2));
            versions.Add(await ReceiveAsync(changes, 3));
            first.Dispatch(new Added(1));
        }

        versions.Add(await ReceiveAsync(changes, 4));
        await using var second = await OpenAsync(disk);
        versions.Add((await AskAsync("get.total")).GetProperty("version").GetString());
        Assert.Equal(versions.Distinct().Order(StringComparer.Ordinal), versions);
    }

    [Theory]
    [InlineData("""{ publish: { deny: "ledger.north.changed.>" } }""")]
    [InlineData("""{ subscribe: "scuttlegen.>" }""")]
    public async Task A_missing_permission_degrades_the_store_until_it_is_back(string wrong)
    {
        await using var changes = await WatchAsync();
        await using var store = await OpenAsync();
        await Server.ReloadAsync(Everything, wrong);
        store.Dispatch(new Added(1));
        await Eventually.Holds(() => store.Health.Problems is [{ Name: "bridge" }]);

        await Server.ReloadAsync(wrong, Everything);
        await Eventually.Holds(() => store.Health.Problems.IsEmpty);
        await ReceiveAsync(changes, 2);
        Assert.Equal("new", await SendAsync("id"));
    }

    [Theory]
    [InlineData(-2, "ArgumentOutOfRangeException")]
    [InlineData(2_000_000, "max_payload")]
    public async Task A_value_that_cannot_be_sent_degrades_the_store_and_stops_no_other(int amount, string cause)
    {
        await using var changes = await WatchAsync();
        await using var store = await OpenAsync(offer: Offer.WithValue("bar", static ledger => new string('x', (int)ledger.Value)));
        store.Dispatch(new Added(amount));
        await ReceiveAsync(changes, amount + 1);
        await Eventually.Holds(() => store.Health.Problems is [var only] && only.Message.Contains(cause, StringComparison.Ordinal));
        Assert.Equal("Failed", (await AskAsync("get.bar")).GetProperty("error").GetString());

        store.Dispatch(new Added(-amount));
        await Eventually.Holds(() => store.Health.Problems.IsEmpty);
    }

    [Fact]
    public async Task The_bridge_follows_a_new_connection()
    {
        await using var store = await OpenAsync();
        await Server.StopAsync();
        await Server.ComeUpAsync();
        await ListensAsync();
        Assert.Equal("new", await SendAsync("id"));
    }

    private static async Task<string?> ReceiveAsync(INatsSub<string> changes, long value)
    {
        var published = changes.Msgs.ReadAllAsync(Stop).Select(static message => JsonElement.Parse(message.Data!));
        var found = published.FirstAsync(change => change.GetProperty("value").GetInt64() == value, Stop);
        return (await found.AsTask().WaitAsync(TimeSpan.FromSeconds(30), Stop)).GetProperty("version").GetString();
    }

    private async Task<INatsSub<string>> WatchAsync()
    {
        var changes = await Client.SubscribeCoreAsync<string>("ledger.north.changed.total", cancellationToken: Stop);
        await Client.PingAsync(Stop);
        return changes;
    }
}
