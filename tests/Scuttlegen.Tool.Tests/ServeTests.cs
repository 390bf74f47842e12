using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using ReleaseProgram;
using Scuttlegen.Sync;
using Scuttlegen.Tool.Serving;

namespace Scuttlegen.Tool.Tests;

/// <summary>A peer that is always there, for stores whose code it does not have.</summary>
public sealed class ServeTests : IDisposable
{
    private readonly Workplace _place = new();

    private static EventLog Quiet => new(new Terminal(TextWriter.Null, TextWriter.Null), isJson: true, TimeProvider.System);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _place.Dispose();

    [Theory]
    [InlineData(" board ", "", "white space")]
    [InlineData("board", "cafe\u0301", "decomposed letter (U+0301)")]
    [InlineData("bo\u200Bard", "", "invisible character (U+200B)")]
    [InlineData("my board", "caf\u00E9", null)]
    public async Task A_name_that_looks_like_another_is_kept_with_a_warning(string name, string room, string? warning)
    {
        await using var output = new StringWriter();
        using var log = new EventLog(new Terminal(output, TextWriter.Null), isJson: false, TimeProvider.System);
        var store = new KeptStore { Name = name, Room = room };
        var options = new ServeOptions { Listen = "127.0.0.1:0", Data = _place["data"], Stores = [store] };
        await using (var server = await Server.StartAsync(options, log, Cancel)) Assert.Equal(store, server.Stores[0].Options);
        Assert.Equal(warning is not null, output.ToString().Contains(warning ?? "another store", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Peers_that_are_never_awake_together_exchange_updates()
    {
        var released = _place.CopyOfRelease("signed.sqlite");
        await using (var server = await StartAsync(new KeptStore { Name = "board" }))
        {
            // Ann has the log that a release wrote, with 11 updates.
            await using (await OpenAsync(1, released, Dial(server))) await HasAsync(server, 11);
            await using (var ben = await OpenAsync(3, _place["ben.db"], Dial(server)))
            {
                await Eventually.Holds(() => ben.History.Count == 11);
                await ben.DispatchAsync(new CardAdded("From Ben"), Cancel);
                await HasAsync(server, 12);
            }
        }

        // The server has stored everything, and adds nothing of its own.
        await using var restarted = await StartAsync(new KeptStore { Name = "board" });
        await HasAsync(restarted, 12);
        await using var ann = await OpenAsync(1, released, Dial(restarted));
        await Eventually.Holds(() => ann.State.Cards.Any(static card => card.Title == "From Ben"));
        Assert.Equal(12, ann.History.Count);
    }

    /// <summary>The updates have more bytes than a keeper holds in memory, so it reads most of them from its file.</summary>
    [Fact]
    public async Task A_new_peer_gets_the_updates_that_the_server_has_freed()
    {
        const int Cards = 400;
        await using var server = await StartAsync(new KeptStore { Name = "board" });
        await using (var ann = await OpenAsync(1, _place["ann.db"], Dial(server)))
        {
            for (var i = 0; i < Cards; i++) await ann.DispatchAsync(new CardAdded(new string('x', 30_000)), Cancel);
            await ann.Sync.WhenUpToDateAsync(Cancel);
            await HasAsync(server, Cards);
        }

        await using var ben = await OpenAsync(3, _place["ben.db"], Dial(server));
        await ben.Sync.WhenFirstSyncedAsync(Cancel);

        Assert.Equal(Cards, ben.History.Count);
        Assert.Empty(server.Stores[0].Keeper.Health.Problems);
    }

    [Fact]
    public async Task A_room_with_a_fast_logical_time_is_kept_and_read()
    {
        const ulong lead = 1_000_000UL << 30;
        await using var server = await StartAsync(new KeptStore { Name = "board", MaxClockLead = lead });
        await using var ann = await OpenAsync(
            1, _place["ann.db"], o => Dial(server)(o) with { LogicalTimePerSecond = 1_000_000, MaxClockLead = lead });

        var stamp = await ann.DispatchAsync(new CardAdded("Far ahead"), Cancel);

        Assert.True(stamp.Time > new StoreOptions().MaxClockLead);
        await HasAsync(server, 1);
        var shown = await Workplace.LinesOfAsync(
            ["log", "show", "--peer", $"{server.ListensOn}", "--store", "board", "--max-clock-lead", $"{lead}"]);
        Assert.Contains("Far ahead", Assert.Single(shown), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_store_that_orders_by_the_clock_is_kept_read_and_imported_into_without_options()
    {
        Stamp stamp;
        await using (var first = await StartAsync(new KeptStore { Name = "board" }))
        {
            await using var ann = await TimedBoardStore.OpenAsync(o => Dial(first)(Log.Signed(Log.Quick(o))), Cancel);
            stamp = await ann.DispatchAsync(new CardAdded("By the clock"), Cancel);
            await HasAsync(first, 1);
        }

        Assert.True(stamp.Time > new StoreOptions().MaxClockLead);
        await using var server = await StartAsync(new KeptStore { Name = "board" });
        string[] peer = ["--peer", $"{server.ListensOn}", "--store", "board"];
        Assert.Contains("By the clock", Assert.Single(await Workplace.LinesOfAsync(["log", "show", .. peer])), StringComparison.Ordinal);

        await Workplace.LinesOfAsync(["log", "export", .. peer, "--output", _place["board.jsonl"]]);
        await Workplace.LinesOfAsync(["keys", "create", _place["tool.key"]]);
        await Workplace.LinesOfAsync(["log", "import", .. peer, "--input", _place["board.jsonl"], "--key", _place["tool.key"]]);
        await using var ben = await TimedBoardStore.OpenAsync(o => Dial(server)(Log.SignedBySecond(Log.Quick(o))), Cancel);
        await Eventually.Holds(() => ben.History.Count == 2);
        Assert.Equal([stamp.Time, stamp.Time + 1], ben.History.Select(static update => update.Stamp.Time));
    }

    [Fact]
    public async Task Several_rooms_are_kept_apart_and_only_listed_authors_are_relayed()
    {
        using var ann = Identities.KeyOf(1);
        await using var server = await StartAsync(
            new KeptStore { Name = "board", Room = "kitchen", Quotas = new Quotas { Authors = [ann.Peer] } },
            new KeptStore { Name = "board", Room = "garden" });
        await using (var kitchen = await OpenAsync(1, _place["1.db"], Dial(server), "kitchen"))
        await using (var stranger = await OpenAsync(3, _place["2.db"], Dial(server), "kitchen"))
        await using (var garden = await OpenAsync(3, _place["3.db"], Dial(server), "garden"))
        {
            await kitchen.DispatchAsync(new CardAdded("Bread"), Cancel);
            await stranger.DispatchAsync(new CardAdded("Spam"), Cancel);
            await garden.DispatchAsync(new CardAdded("Seeds"), Cancel);
            await HasAsync(server, 1, 1);
            await Eventually.Holds(() => server.Stores[0].Keeper.Statistics.FramesRefused > 0);
        }

        await using var newcomer = await OpenAsync(4, _place["4.db"], Dial(server), "kitchen");
        await Eventually.Holds(() => newcomer.State.Cards.Count > 0);
        Assert.Equal("Bread", Assert.Single(newcomer.State.Cards).Title);
    }

    [Fact]
    public async Task Peers_meet_over_WebSockets_and_NATS()
    {
        await using var nats = await NatsServer.StartAsync();
        var options = new ServeOptions { Listen = ServeOptions.Nowhere, WebSocket = "127.0.0.1:0", Nats = nats.Url };
        await using var server = await StartAsync(options, new KeptStore { Name = "board" });
        Assert.Null(server.ListensOn);
        await using var page = await OpenAsync(1, _place["1.db"], o => o.UseTcp(dial: [server.WebSocket!.ToString()]));
        await using var service = await OpenAsync(3, _place["2.db"], o => o.UseNats(nats.Url));
        await page.DispatchAsync(new CardAdded("From the page"), Cancel);
        await service.DispatchAsync(new CardAdded("From the service"), Cancel);
        await Eventually.Holds(() => page.State.Cards.Count == 2 && service.State.Cards.Count == 2);
    }

    [Theory]
    [InlineData("notes.example", true)]
    [InlineData("other.example", false)]
    public async Task Behind_a_proxy_only_the_pages_of_a_named_origin_connect(string site, bool isLetIn)
    {
        var options = new ServeOptions { Listen = ServeOptions.Nowhere, WebSocket = "127.0.0.1:0", Origins = ["https://notes.example"] };
        await using var server = await StartAsync(options, new KeptStore { Name = "board" });
        using var page = new ClientWebSocket { Options = { Proxy = null } };
        page.Options.SetRequestHeader("Host", site);
        page.Options.SetRequestHeader("Origin", $"https://{site}");
        Assert.Equal(isLetIn, await Record.ExceptionAsync(() => page.ConnectAsync(server.WebSocket!, Cancel)) is null);
    }

    [Fact]
    public async Task The_command_reads_a_configuration_file_and_stops_when_it_is_asked_to()
    {
        await File.WriteAllTextAsync(
            _place["serve.json"],
            """
            {
              "listen": "127.0.0.1:0",
              // Comments are allowed.
              "stores": [{ "name": "board", "unsigned": true },
                { "name": "board", "room": "garden", "quotas": { "updatesPerSecond": 100 } }],
            }
            """,
            Cancel);
        await using var command = new RunningCommand("serve", "notebook", "--config", _place["serve.json"], "--json");
        var started = JsonSerializer.Deserialize<JsonElement>(await command.SeesAsync("\"started\""));
        Assert.Contains("\"event\":\"Listening\"", await command.SeesAsync("\"id\":2001"), StringComparison.Ordinal);
        var stores = started.GetProperty("stores").EnumerateArray();
        Assert.Equal(["board", "board", "notebook"], stores.Select(static store => store.GetProperty("name").GetString()));
        Assert.StartsWith("127.0.0.1:", started.GetProperty("listen").GetString(), StringComparison.Ordinal);
        Assert.Equal(3, Directory.GetFiles(_place["scuttlegen-data"], "*.db").Length);
        Assert.Equal(ExitCode.Success, await command.StopAsync());
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void A_configuration_file_may_begin_with_a_byte_order_mark(string encoding)
    {
        var file = _place.Write("serve.json", """{ "stores": [{ "name": "board", "room": "Küche" }] }""", Encoding.GetEncoding(encoding));
        Assert.Equal("Küche", Assert.Single(ServeOptions.Read(file).Stores).Room);
    }

    [Fact]
    public async Task The_server_gets_updates_from_the_archive_of_NATS()
    {
        await using var nats = await NatsServer.StartAsync("""jetstream { store_dir: "." }""");
        await using (var ann = await OpenAsync(1, _place["1.db"], o => o.UseNats(nats.Url, new Nats.NatsArchiveOptions())))
        {
            await ann.DispatchAsync(new CardAdded("While nobody listens"), Cancel);
            await NatsServer.UntilAsync(() => IsArchivedAsync(ann));
        }

        await File.WriteAllTextAsync(_place["serve.json"], """{ "natsInbox": "_INBOX.relay" }""", Cancel);
        await using var command = new RunningCommand(
            "serve", "board", "--listen", "127.0.0.1:0", "--data", _place["data"], "--nats", nats.Url, "--nats-archive", "--json",
            "--config", _place["serve.json"]);
        var address = JsonSerializer.Deserialize<JsonElement>(await command.SeesAsync("\"started\"")).GetProperty("listen").GetString()!;
        await using var ben = await OpenAsync(3, _place["2.db"], o => o.UseTcp(dial: [address]));
        await Eventually.Holds(() => ben.State.Cards.Count == 1);
        Assert.NotEqual(0, await nats.CountSubscriptionsAsync("_INBOX.relay."));

        static async Task<bool> IsArchivedAsync(BoardStore store)
        {
            try
            {
                await store.FlushAsync(Cancel);
                return true;
            }
            catch (TransportUnavailableException)
            {
                // The store connects in the background.
                return false;
            }
        }
    }

    /// <summary>A socket for IPv6 alone cannot have this form of the loopback address.</summary>
    [Theory]
    [InlineData("--websocket")]
    [InlineData("--monitor")]
    public async Task An_address_that_the_system_refuses_is_named(string option)
    {
        var error = await Workplace.ErrorOfAsync(
            ExitCode.Failure, "serve", "board", "--data", _place["data"], "--listen", "none", option, "[::ffff:127.0.0.1]:0");
        Assert.Matches($"Cannot listen on .*127.0.0.1.*{option}", error);
    }

    [Fact]
    public async Task A_process_stops_cleanly_on_SIGTERM()
    {
        await using var process = SampleProcess.Start(
            "dotnet",
            Path.Combine(AppContext.BaseDirectory, "Scuttlegen.Tool.dll"),
            "serve", "board", "--listen", "127.0.0.1:0", "--data", _place["data"]);
        await process.SeesAsync("Stop it with Ctrl+C.");
        Assert.Equal(ExitCode.Success, await process.StopAsync());
        Assert.Contains("Stopped. Everything is stored.", process.Output);
        Assert.Empty(Directory.GetFiles(_place["data"], "*-wal"));
    }

    [Fact]
    public async Task A_taken_port_is_named()
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        foreach (var option in (string[])["--listen", "--websocket", "--monitor"])
        {
            string[] elsewhere = option == "--listen" ? [] : ["--listen", "none"];
            var result = await Workplace.RunAsync(
                ["serve", "board", "--data", _place["data"], option, $"{taken.LocalEndpoint}", .. elsewhere]);
            Assert.Equal(ExitCode.Failure, result.Code);
            Assert.Contains($"Cannot listen on {taken.LocalEndpoint}", result.Error, StringComparison.Ordinal);
            Assert.Contains(option, result.Error, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("Name a store", "serve")]
    [InlineData("--room", "serve", "--config", "empty.json", "--room", "kitchen")]
    [InlineData("'missing.json' cannot be read", "serve", "--config", "missing.json")]
    [InlineData("127.0.0.1:7400", "serve", "board", "--listen", "localhost:7400")]
    [InlineData("--author takes the id of a peer", "serve", "board", "--author", "ann")]
    [InlineData("--websocket takes an IP address", "serve", "board", "--listen", "none", "--websocket", "8080")]
    [InlineData("begins with 'scuttlegen:'", "serve", "board", "--genesis", "nothing")]
    [InlineData("nonsense", "serve", "board", "--nonsense")]
    public async Task Wrong_options_are_explained(string expected, params string[] arguments)
    {
        await File.WriteAllTextAsync(_place["empty.json"], "{}", Cancel);
        string[] placed = [.. arguments.Select(argument => argument == "empty.json" ? _place[argument] : argument)];
        if (placed.Length > 1) placed = [.. placed, "--data", _place["data"]];
        var result = await Workplace.RunAsync(placed);
        Assert.Equal(ExitCode.Usage, result.Code);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'rom'", """{ "stores": [{ "name": "board", "rom": "x" }] }""")]
    [InlineData("line 2, at $.stores[0].blocked", "{ \"stores\": [\n{ \"name\": \"board\", \"blocked\": [\"ann\"] }] }")]
    [InlineData(
        "'board/b': The option UpdatesPerSecond must be at least 1",
        """{ "stores": [{ "name": "board" }, { "name": "board", "room": "b", "quotas": { "updatesPerSecond": 0 } }] }""")]
    [InlineData("'board': The room key", """{ "stores": [{ "name": "board", "roomKey": "missing.key" }] }""")]
    [InlineData("at $.stores[1]: this must be an object", """{ "stores": [{ "name": "board" }, null] }""")]
    [InlineData("at $.origins[0]: this must be a text", """{ "origins": [null], "stores": [{ "name": "board" }] }""")]
    [InlineData("'quotas' is there twice", """{ "stores": [{ "name": "board", "quotas": { "authors": [] }, "quotas": {} }] }""")]
    [InlineData("line 3, at $: the member 'Stores' is there twice", "{ \"stores\": [],\r\n\r\n\"Stores\": [] }")]
    [InlineData("at $.stores[0]: the member 'name' is missing", """{ "stores": [{ "room": "x" }] }""")]
    [InlineData("unsigned: this must be true or false", """{ "stores": [{ "name": "board", "unsigned": "yes" }] }""")]
    [InlineData("'10' is not a duration", """{ "stores": [{ "name": "board", "quotas": { "burst": "10" } }] }""")]
    [InlineData("line 2: '{' is invalid after a single JSON value", "{}\n{}")]
    [InlineData("needs a NATS server", """{ "natsArchive": {}, "stores": [{ "name": "board" }] }""")]
    [InlineData(
        "Replicas takes a number from 1 to 5",
        """{ "nats": "nats://127.0.0.1:1", "natsArchive": { "replicas": 6 }, "stores": [{ "name": "board" }] }""")]
    [InlineData("not '_INBOX.>'", """{ "natsInbox": "_INBOX.>", "stores": [{ "name": "board" }] }""")]
    [InlineData("The name is empty", """{ "stores": [{ "name": "" }] }""")]
    [InlineData("not 'notes.example'", """{ "origins": ["notes.example"], "stores": [{ "name": "board" }] }""")]
    [InlineData("not 'https://notes.example/'", """{ "origins": ["https://notes.example/"], "stores": [{ "name": "board" }] }""")]
    [InlineData("with NATS credentials", """{ "natsCredentials": "missing.creds", "stores": [{ "name": "board" }] }""")]
    public async Task A_mistake_in_the_configuration_is_named_before_anything_is_opened(string expected, string configuration)
    {
        await File.WriteAllTextAsync(_place["serve.json"], configuration, Cancel);
        var result = await Workplace.RunAsync("serve", "--config", _place["serve.json"], "--listen", "127.0.0.1:0");
        Assert.Equal(ExitCode.Usage, result.Code);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("(Parameter", result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_place["scuttlegen-data"]));
    }

    [Fact]
    public async Task An_import_fails_if_the_peer_refuses_the_author()
    {
        await using var server = await StartAsync(
            new KeptStore { Name = "board", Quotas = new Quotas { Authors = [Identities.KeyOf(3).Peer] } });
        await File.WriteAllTextAsync(_place["log.jsonl"], """{"kind":"noted","cbor":"80"}""", Cancel);
        string[] import = ["log", "import", "--peer", $"{server.ListensOn}", "--store", "board", "--input", _place["log.jsonl"]];
        var refused = await Workplace.RunAsync([.. import, "--key", _place.CopyOfRelease("author.key")]);
        Assert.Equal(ExitCode.Failure, refused.Code);
        Assert.Contains("took only 0 of 1 updates", refused.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Other_programs_see_health_and_metrics()
    {
        await using var server = await StartAsync(
            new ServeOptions { Listen = ServeOptions.Nowhere, Monitor = "127.0.0.1:0" },
            new KeptStore { Name = "board", Room = "kitchen" });
        using var client = new HttpClient { BaseAddress = server.Monitor };
        var health = JsonSerializer.Deserialize<JsonElement>(await client.GetStringAsync("health", Cancel));
        Assert.True(health.GetProperty("isHealthy").GetBoolean());
        Assert.Equal("kitchen", health.GetProperty("stores")[0].GetProperty("room").GetString());
        Assert.Matches(
            "scuttlegen_store_count{[^}]*scuttlegen_store_name=\"board\"[^}]*} [1-9]", await client.GetStringAsync("metrics", Cancel));

        // While a store is being opened, the server is not healthy yet.
        await using var opening = await WebServer.StartAsync(
            "--monitor",
            "127.0.0.1:0",
            MonitoringPages.AddServices,
            pages => MonitoringPages.AddPages(pages, expected: 2, () => server.Stores),
            Quiet,
            Cancel);
        using var answer = await client.GetAsync(new Uri(opening.Address, "health"), Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
    }

    [Fact]
    public async Task The_server_is_not_healthy_while_a_disk_hangs()
    {
        var (network, clock) = (new InMemoryNetwork(), new RunningClock());
        var (writing, written) = (new TaskCompletionSource(), new TaskCompletionSource());
        await using var keeper = await StoreKeeper.OpenAsync(
            "board",
            o => Log.Quick(o).AllowUnsigned().UseTransport(network.Connect()) with
            {
                TimeProvider = clock,
                StorageFactory = _ => new BrokenDisk(() =>
                {
                    writing.TrySetResult();
                    return written.Task;
                }),
            },
            Cancel);
        await using var board = await BoardStore.OpenAsync(o => Log.Quick(o).AllowUnsigned().UseTransport(network.Connect()), Cancel);
        await using var monitor = await WebServer.StartAsync(
            "--monitor",
            "127.0.0.1:0",
            MonitoringPages.AddServices,
            pages => MonitoringPages.AddPages(pages, expected: 1, () => [(new KeptStore { Name = "board" }, keeper, "")]),
            Quiet,
            Cancel);
        using var client = new HttpClient { BaseAddress = monitor.Address };
        try
        {
            await board.DispatchAsync(new CardAdded("Bread"), Cancel);
            await Eventually.Holds(() => writing.Task.IsCompleted);
            clock.Jump(TimeSpan.FromSeconds(6));
            using var answer = await client.GetAsync("health", Cancel);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
            Assert.Contains("neither durable nor sent", await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        }
        finally
        {
            written.SetResult();
        }

        await Eventually.Holds(() => keeper.Health.StoringFor == TimeSpan.Zero);
        Assert.DoesNotContain("problem", await client.GetStringAsync("health", Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_relay_whose_only_problem_is_refused_direct_frames_answers_503_and_names_it()
    {
        await using var nats = await NatsServer.StartAsync(
            Sites.Users(("site", ""), ("relay", """permissions: { publish: { allow: "scuttlegen.*.all" } }""")));
        await using var site = await Sites.OpenAsync(1, o => o.UseNats(nats.As("site")), "card");
        await using var server = await StartAsync(
            new ServeOptions { Listen = ServeOptions.Nowhere, Monitor = "127.0.0.1:0", Nats = nats.As("relay") },
            new KeptStore { Name = "board" });
        await Eventually.Holds(() => server.Stores[0].Keeper.Health.Problems is [{ Name: "access" }]);
        Assert.Contains("single peers", server.Stores[0].Keeper.Health.Problems[0].Message, StringComparison.Ordinal);
        using var client = new HttpClient { BaseAddress = server.Monitor };
        using var answer = await client.GetAsync("health", Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Contains("single peers", await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    private static Func<StoreOptions, StoreOptions> Dial(Server server) => o => o.UseTcp(dial: [server.ListensOn!.ToString()]);

    private static Task HasAsync(Server server, params long[] updates) => Eventually.Holds(
        () => server.Stores.Select(static kept => (long)kept.Keeper.Statistics.Updates).SequenceEqual(updates));

    private static async Task<BoardStore> OpenAsync(int key, string log, Func<StoreOptions, StoreOptions> connect, string room = "") =>
        await BoardStore.OpenAsync(
            o => connect(Log.Quick(o with { Room = room }).UseEd25519(Identities.KeyOf(key)).UseSqlite(log)), Cancel);

    private Task<Server> StartAsync(params KeptStore[] stores) => StartAsync(new ServeOptions { Listen = "127.0.0.1:0" }, stores);

    private Task<Server> StartAsync(ServeOptions options, params KeptStore[] stores) => Server.StartAsync(
        options with { Data = _place["data"], Stores = [.. stores] },
        Quiet,
        Cancel);
}
