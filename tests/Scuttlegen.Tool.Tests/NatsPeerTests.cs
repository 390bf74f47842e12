using System.Collections.Concurrent;
using ReleaseProgram;
using Scuttlegen.Nats;
using static Scuttlegen.Tool.Tests.Workplace;

namespace Scuttlegen.Tool.Tests;

/// <summary>The commands that read running peers over NATS.</summary>
public sealed class NatsPeerTests : IAsyncLifetime
{
    private static readonly string[] Board = ["--store", "board"];
    private static readonly string[] Briefly = [.. Board, "--nats-wait", "1"];

    private readonly Workplace _place = new();
    private readonly int _webSocketPort = Ports.Reserve();
    private NatsServer _nats = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Url => _nats.Url;

    // With small frames, a log takes several pulls.
    public async ValueTask InitializeAsync() =>
        _nats = await NatsServer.StartAsync($"max_payload: 8192\nwebsocket {{ listen: \"127.0.0.1:{_webSocketPort}\", no_tls: true }}");

    public async ValueTask DisposeAsync()
    {
        await _nats.DisposeAsync();
        _place.Dispose();
    }

    [Fact]
    public async Task Two_peers_on_one_server_are_compared_by_name_or_id()
    {
        await using var one = await OpenBlockingAsync(1, blocked: 2, "first");
        await using var two = await OpenBlockingAsync(2, blocked: 1, "second");
        var diff = await RunAsync(["log", "diff", $"{Url}#site-1", $"{Url}#{two.Source.Peer:S}", "--updates", .. Briefly]);
        Assert.Matches("^< .*first.*\n> .*second.*\n$", diff.Output + diff.Error);
        Assert.Equal(ExitCode.Finding, diff.Code);
        Assert.Matches("same peer", await ErrorOfAsync(ExitCode.Usage, ["log", "diff", one.At(Url), one.At(Url), .. Board]));
        Assert.Matches("site-1.*site-2", await ErrorOfAsync(ExitCode.Usage, ["log", "show", Url, .. Briefly]));
        Assert.Matches("No peer '7'.*site-1", await ErrorOfAsync(ExitCode.Failure, ["log", "show", $"{Url}#7", .. Briefly]));
    }

    [Fact]
    public async Task Comparing_sites_that_are_cut_off_changes_nothing_for_them()
    {
        await using var leaf = await NatsServer.StartAsync();
        await using var one = await Sites.OpenAsync(1, o => o.UseNats(Url), [.. Enumerable.Repeat(new string('x', 3000), 20)]);
        await using var two = await Sites.OpenAsync(2, o => o.UseNats(leaf.Url), "second");
        await Eventually.Holds(() => one.Sync.Status.PendingCount == 20);
        var events = new ConcurrentQueue<StoreEvent>();
        using var subscription = one.SubscribeToEvents(events.Enqueue);

        var diff = await RunAsync(["log", "diff", one.At(Url), "--peer", two.At(leaf.Url), "--updates", .. Board]);
        Assert.Equal(new string('<', 20) + '>', string.Concat(diff.Lines.Select(static line => line[0])));
        var peers = await RunAsync(["peers", Url, leaf.Url, .. Briefly]);
        Assert.Matches(@"site-1 .* board 1\.0 .* 20 +1\s+site-2 .* board 2\.0 .* 1 +20\s+$", peers.Output);
        Assert.Equal(ExitCode.Finding, peers.Code);
        Assert.Equal(20, one.Sync.Status.PendingCount);
        Assert.Empty(events.OfType<PeerJoined>());
    }

    [Fact]
    public async Task Updates_that_are_written_meanwhile_are_no_difference()
    {
        await using var reader = await Sites.OpenAsync(1, o => o.UseNats(Url), "first");
        await using var writer = await Sites.OpenAsync(2, o => o.UseNats(Url), "second");
        await Eventually.Holds(() => (reader.Statistics.Updates, writer.Statistics.Updates) == (2, 2));
        string[] both = [reader.At(Url), writer.At(Url), .. Board];
        var commands = Task.WhenAll(LinesOfAsync(["log", "diff", .. both]), LinesOfAsync(["peers", .. both]));
        for (var written = 0; written < 1000 && !commands.IsCompleted; written++)
        {
            await writer.DispatchAsync(new CardAdded("more"), Cancel);
            await Eventually.Holds(() => reader.Statistics.Updates == writer.Statistics.Updates);
        }

        await commands;
    }

    [Fact]
    public async Task A_file_is_compared_with_a_peer_also_over_WebSockets()
    {
        var copy = _place.CopyOfRelease("signed.sqlite", "copy.db");
        await using var site = await Sites.OpenAsync(1, o => o.UseSqlite(_place.CopyOfRelease("signed.sqlite")).UseNats(Url));
        await LinesOfAsync(["log", "diff", copy, "--peer", site.At($"nats+ws://127.0.0.1:{_webSocketPort}"), .. Board]);
        await site.DispatchAsync(new CardAdded("new"), Cancel);
        Assert.Matches("^< .*new.*\n$", (await RunAsync(["log", "diff", site.At(Url), copy, "--updates", .. Board])).Output);
    }

    [Fact]
    public async Task Tail_prints_only_what_the_chosen_peer_takes_and_notes_its_silence()
    {
        await using var chosen = await OpenBlockingAsync(1, blocked: 2, "old");
        await using var tail = new RunningCommand(["log", "tail", "--follow", chosen.At(Url), "--nats-timeout", "3", .. Board]);
        await tail.SeesAsync("old");
        await chosen.DispatchAsync(new CardAdded("own"), Cancel);
        await tail.SeesAsync("own");
        await using var blocked = await Sites.OpenAsync(2, o => o.UseNats(Url), "refused");
        await using var other = await Sites.OpenAsync(3, o => o.UseNats(Url), "taken");
        await tail.SeesAsync("taken");
        Assert.Equal(3, tail.Lines.Length);
        await chosen.DisposeAsync();
        await Eventually.Holds(() => tail.Error.Contains("site-1 has not answered", StringComparison.Ordinal));
        Assert.Equal(ExitCode.Success, await tail.StopAsync());
    }

    [Fact]
    public async Task A_peer_that_does_not_answer_is_unknown_even_if_its_heartbeat_agrees()
    {
        await using var transport = new NatsTransport(new NatsTransportOptions { Url = Url });
        await using var one = await Sites.OpenAsync(1, o => o.UseNats(Url));
        await using var mute = await Sites.OpenAsync(2, o => o.UseTransport(_ => new MutedTransport(transport)));
        var peers = await RunAsync(["peers", Url, "--nats-timeout", "3", .. Briefly]);
        Assert.Matches(@"site-1 .* 0 +0\s+site-2 .* unknown +unknown", peers.Output);
        Assert.Equal(ExitCode.Finding, peers.Code);
    }

    [Fact]
    public async Task The_updates_of_a_peer_with_a_future_date_are_counted()
    {
        await using var box = await LedgerStore.OpenAsync(
            o => o.AllowUnsigned().UseMemory().UseNats(Url) with { TimeProvider = new RunningClock { DaysAhead = 365 } },
            new LedgerTable { IsOrderedByClock = true });
        await box.DispatchAsync(new Scuttlegen.Tests.Added(1), Cancel);
        var peers = await LinesOfAsync("peers", box.At(Url), "--store", "Ledger", "--unsigned", "--json");
        Assert.Matches("\"updates\":1,\"behind\":0", peers[0]);
    }

    [Fact]
    public async Task An_empty_room_is_a_failure() =>
        Assert.Matches("No peer of store", await ErrorOfAsync(ExitCode.Failure, ["peers", Url, .. Briefly]));

    [Fact]
    public async Task A_log_whose_updates_are_refused_is_not_shown_as_empty()
    {
        await using var site = await Sites.OpenAsync(1, o => o.UseNats(Url), "signed");
        var error = await ErrorOfAsync(ExitCode.Failure, ["log", "show", site.At(Url), "--unsigned", "--nats-timeout", "3", .. Board]);
        Assert.Matches("cannot be used.*--unsigned", error);
    }

    [Fact]
    public async Task An_encrypted_snapshot_is_counted_and_needs_its_key()
    {
        await using var site = await SharedNotebookStore.OpenAsync(
            o => Log.Quick(o with { Genesis = Identities.Genesis }).UseEd25519(Identities.KeyOf(1)).UseRoomKey(Identities.RoomKey(1))
                .UseNats(Url),
            Cancel);
        await site.DispatchAsync(new ReleaseProgram.Noted(new string('x', 20_000)), Cancel);
        await site.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
        await site.DispatchAsync(new ReleaseProgram.Noted("after"), Cancel);
        string[] peers = ["peers", site.At(Url), "--store", "shared notebook", "--genesis", Identities.Genesis.ToString(), "--json"];
        Assert.Matches("\"updates\":2,\"behind\":0", (await LinesOfAsync([.. peers, "--room-key", _place.RoomKey(1)]))[0]);
        Assert.Matches("--room-key", await ErrorOfAsync(ExitCode.Usage, peers));
    }

    [Fact]
    public async Task An_import_ends_when_the_peer_has_it_and_fails_if_the_peer_refuses()
    {
        await using var site = await OpenBlockingAsync(2, blocked: 1, "old");
        await LinesOfAsync("keys", "create", _place["bot.key"]);
        string[] import =
        [
            "log", "import", "--peer", site.At(Url), .. Board, "--contract", Contract,
            "--input", _place.Write("in.jsonl", """{"kind":"card.added","action":{"Title":"imported","Priority":2}}"""), "--key",
        ];
        await LinesOfAsync([.. import, _place["bot.key"]]);
        Assert.Matches("imported", (await LinesOfAsync(["log", "show", site.At(Url), .. Board]))[1]);
        Assert.Matches("took only 0 of 1", await ErrorOfAsync(ExitCode.Failure, [.. import, _place.CopyOfRelease("author.key")]));
    }

    private Task<BoardStore> OpenBlockingAsync(int number, int blocked, string card) =>
        Sites.OpenAsync(number, o => o.UseNats(Url) with { Blocked = [Identities.KeyOf(blocked).Peer] }, card);
}
