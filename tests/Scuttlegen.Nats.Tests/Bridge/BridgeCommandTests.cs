using NATS.Client.Core;

namespace Scuttlegen.Nats.Tests.Bridge;

public sealed class BridgeCommandTests : BridgeTest
{
    [Fact]
    public async Task A_repeated_command_counts_once_also_after_a_compaction_and_a_restart()
    {
        var disk = new InMemoryFeedStorage();
        await using (var first = await OpenAsync(disk))
        {
            var replies = await Task.WhenAll(Enumerable.Range(0, 600).Select(number => SendAsync($"id {number / 3}")));
            Assert.Equal([new("new", 200), new("repeated", 400)], replies.Order().CountBy(static reply => reply!));
            first.Dispatch(new Noted("not a command"));
            Assert.NotNull(await first.CutAsync(Archives.Everything, Stop));
        }

        await using var second = await OpenAsync(disk);
        for (var number = 0; number < 200; number++) Assert.Equal("repeated", await SendAsync($"id {number}"));
        Assert.Equal("Conflict", await SendAsync("id 7", body: """{"amount":6}"""));
        Assert.Equal("Conflict", await SendAsync("id 7", "divide"));
        Assert.Equal(1001, second.State.Value);
    }

    [Theory]
    [InlineData(false, "new")]
    [InlineData(true, "repeated")]
    public async Task After_a_crash_an_id_is_known_exactly_if_its_update_is_stored(bool isStored, string expected)
    {
        var disk = new CrashingDisk();
        await using (await OpenAsync(disk))
        {
            Assert.Equal("new", await SendAsync("before"));
            disk.Crash = isStored ? Crash.AfterAppending : Crash.BeforeAppending;
            Assert.Equal("Unavailable", await SendAsync("during"));
            Assert.Equal("Unavailable", await SendAsync("during"));
            Assert.Equal("Unavailable", (await AskAsync("get.total")).GetProperty("error").GetString());
        }

        // Another update may take the sequence of the lost one, in a run without the bridge.
        disk.Crash = Crash.None;
        await using (var plain = await LedgerStore.OpenAsync(o => o with { StorageFactory = _ => disk })) plain.Dispatch(new Noted("x"));
        await using (await OpenAsync(disk)) Assert.Equal("new", await SendAsync("after"));

        await using var store = await OpenAsync(disk);
        Assert.Equal(("repeated", expected), (await SendAsync("before"), await SendAsync("during")));
        Assert.Equal(16, store.State.Value);
    }

    [Fact]
    public async Task Ids_are_deleted_after_the_window_but_not_because_the_clock_was_set()
    {
        var (disk, clock) = (new InMemoryFeedStorage(), new RunningClock());
        await using var store = await OpenAsync(disk, clock);
        await SendAsync("old");
        clock.DaysAhead = 1;
        clock.Jump(TimeSpan.FromMinutes(50));
        await store.DispatchAsync(new Added(0), Stop);
        Assert.Equal("repeated", await SendAsync("old"));

        clock.Jump(TimeSpan.FromMinutes(11));
        await store.DispatchAsync(new Added(0), Stop);
        Assert.Empty(await disk.ListKeysAsync("command/", Stop));
        Assert.Equal("new", await SendAsync("old"));
    }

    [Fact]
    public async Task A_bad_request_gets_an_error_and_stores_neither_an_update_nor_its_id()
    {
        var table = new LedgerTable { Verifying = static (update, _) => update.Action is not Added { Amount: 13 } };
        await using var store = await OpenAsync(table: table);
        string[] malformed = ["", "null", "{", "{}", "[5]", """{"amount":1.5}""", """{"amount":1,"amount":2}""", """{"amount":1,"x":2}"""];
        foreach (var body in malformed) Assert.Equal("Malformed", await SendAsync("id", body: body));
        Assert.Equal("Malformed", await SendAsync("id", "note", """{"text":null}"""));
        Assert.Equal("Malformed", await SendAsync(id: null));
        Assert.Equal("Unknown", await SendAsync("id", "Multiplied", """{"factor":2}"""));
        Assert.Equal("Unknown", await SendAsync("id", "add.more"));
        Assert.Equal("TooLarge", await SendAsync("id", body: Five.PadRight(70_000)));
        Assert.Equal("TooLarge", await SendAsync("id", "note", $$"""{"text":"{{new string('x', 40_000)}}"}"""));
        Assert.Equal("Refused", await SendAsync("id", "fail", "{}"));
        Assert.Equal("Refused", await SendAsync("id", body: """{"amount":13}"""));
        Assert.True((await AskAsync("do.add", """{"amount":13}""", "id")).TryGetProperty("decidedBy", out _));
        Assert.Equal("Failed", await SendAsync("id", "divide", """{"amount":0}"""));

        Assert.Empty(store.History);
        Assert.Equal("new", await SendAsync("id"));
    }

    [Fact]
    public async Task A_request_whose_reply_would_leave_the_inboxes_is_dropped()
    {
        await using var store = await OpenAsync();
        await using var elsewhere = await Client.SubscribeCoreAsync<string>("doors.open", cancellationToken: Stop);
        string?[] subjects = [null, "doors.open", "_INBOX", "_INBOXES.x", "_INBOX.*", $"_INBOX.{new string('x', 600)}"];
        foreach (var replyTo in subjects)
        {
            var headers = new NatsHeaders { ["Nats-Msg-Id"] = "dropped" };
            await Client.PublishAsync("ledger.north.do.add", Five, headers, replyTo, cancellationToken: Stop);
            await Client.PublishAsync("$SRV.PING", "", replyTo: replyTo, cancellationToken: Stop);
        }

        Assert.Equal("new", await SendAsync("last"));
        Assert.Equal((1, 0), (store.History.Count, elsewhere.Msgs.Count));
    }

    [Fact]
    public async Task A_command_with_an_asynchronous_signer_reaches_a_peer_without_a_bridge_once()
    {
        var signed = new TaskCompletionSource<object>();
        await using var store = await OpenAsync(table: new LedgerTable { Signing = (_, _, _) => new(signed.Task) });
        await using var other = await LedgerStore.OpenAsync(Connect);
        var replies = Task.WhenAll(SendAsync("id"), SendAsync("id"));
        await AskAsync("get.total");
        signed.SetResult(new Added(7));

        Assert.Equal(["new", "repeated"], (await replies).Order());
        await Eventually.Holds(() => other.State.Value == 8);
    }
}
