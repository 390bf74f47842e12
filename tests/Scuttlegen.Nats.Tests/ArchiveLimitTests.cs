using System.Collections.Concurrent;
using System.Globalization;
using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;

namespace Scuttlegen.Nats.Tests;

/// <summary>What a store says if JetStream does not do what the archive needs. The store itself goes on in every case.</summary>
public sealed class ArchiveLimitTests
{
    [Theory]
    [InlineData(3)]
    [InlineData(1000)]
    public async Task An_archive_is_read_from_a_server_that_limits_the_size_of_requests(int limit)
    {
        await using var server = await NatsServer.StartAsync($$"""jetstream { store_dir: ".", limits { max_request_batch: {{limit}} } }""");
        await using (var author = await Archives.OpenAsync(server.Url))
        {
            for (var i = 0; i < 10; i++)
            {
                author.Dispatch(new Noted("an entry"));
                await Archives.ConfirmAsync(author);
            }
        }

        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 10, () => $"{reader.Health.ArchiveFailure}");
        await using var client = await Archives.Client.ConnectAsync(server);
        Assert.Equal(10, (await client.Archive.ListAsync(TestContext.Current.CancellationToken)).Count);
    }

    [Fact]
    public async Task JetStream_is_not_enabled()
    {
        await using var server = await NatsServer.StartAsync();
        await TellsAsync(server, new(), ArchiveProblem.NotEnabled, "Switch it on in the server's configuration");
    }

    [Fact]
    public async Task The_cluster_is_too_small_for_the_replicas()
    {
        await using var server = await Archives.StartAsync();
        await TellsAsync(server, new() { Replicas = 3 }, ArchiveProblem.WrongSettings, "Replicas is 3");
    }

    [Fact]
    public async Task The_stream_exists_with_fewer_replicas()
    {
        await using var server = await Archives.StartAsync();
        await using (var first = await Archives.OpenAsync(server.Url))
        {
            first.Dispatch(new Added(1));
            await Archives.ConfirmAsync(first);
        }

        await TellsAsync(server, new() { Replicas = 3 }, ArchiveProblem.WrongSettings, "has 1 replicas, but Replicas asks for 3");
    }

    [Fact]
    public async Task The_peer_has_no_permission()
    {
        await using var server = await Archives.StartAsync("""
            authorization { users: [
              { user: ada, password: a, permissions: { publish: [ "scuttlegen.>" ], subscribe: [ "scuttlegen.>", "_INBOX.>" ] } } ] }
            """);
        await TellsAsync(
            server,
            new() { Timeout = TimeSpan.FromMilliseconds(500) },
            ArchiveProblem.NotPermitted,
            "Permissions Violation for Publish to \"$JS.API",
            nats => nats with { Authentication = new NatsAuthOpts { Username = "ada", Password = "a" } });
    }

    [Theory]
    [InlineData("retention")]
    [InlineData("workqueue")]
    [InlineData("max_age")]
    [InlineData("no_ack")]
    public async Task The_stream_exists_with_a_wrong_setting(string setting)
    {
        await using var server = await Archives.StartAsync();
        await CreateStreamAsync(server, config => setting switch
        {
            "retention" => config with { Retention = StreamConfigRetention.Interest },
            "workqueue" => config with { Retention = StreamConfigRetention.Workqueue },
            "max_age" => config with { MaxAge = TimeSpan.FromDays(1) },
            _ => config with { NoAck = true },
        });

        await TellsAsync(server, new(), ArchiveProblem.WrongSettings, $"({(setting == "workqueue" ? "retention" : setting)}: ");
    }

    [Fact]
    public async Task A_stream_in_memory_is_used_and_reported()
    {
        await using var server = await Archives.StartAsync();
        await CreateStreamAsync(server, static config => config with { Storage = StreamConfigStorage.Memory });
        await using var author = await Archives.OpenAsync(server.Url);
        author.Dispatch(new Added(1));

        await Archives.ConfirmAsync(author);

        await Eventually.Holds(() => author.Health.ArchiveFailure?.Reason.Contains("(storage: file)", StringComparison.Ordinal) == true);
    }

    [Fact]
    public async Task The_account_requires_a_capacity()
    {
        await using var server = await Archives.StartAsync("""
            accounts { A: { jetstream: { max_bytes_required: true }, users: [ { user: ada, password: a } ] } }
            no_auth_user: ada
            """);
        await TellsAsync(server, new(), ArchiveProblem.WrongSettings, "Set NatsArchiveOptions.Capacity");

        await using var author = await Archives.OpenAsync(server.Url, new() { Capacity = 1024 * 1024 });
        author.Dispatch(new Added(1));
        await Archives.ConfirmAsync(author);
    }

    /// <summary>The test answers in the place of the stream, as a cluster of version 2.11 or later does.</summary>
    [Theory]
    [InlineData(10071, "wrong last sequence: 7")]
    [InlineData(10164, "wrong last sequence")]
    public async Task A_lost_race_is_no_failure(int code, string description)
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await new NatsJSContext(connection).DeleteStreamAsync(Archives.Stream, cancel);
        await using var entries = await connection
            .SubscribeCoreAsync<byte[]>($"scuttlegen.{Archives.Store}.archive.*.*", cancellationToken: cancel);
        await connection.PingAsync(cancel);

        var adding = client.Archive.AppendAsync(new(new(new Source(PeerId.NewRandom(), 1), 1, 1, 0, 0), new byte[1]), cancel);
        var answer = $$"""{"error":{"code":400,"err_code":{{code}},"description":"{{description}}"},"stream":"s","seq":0}""";
        await (await entries.Msgs.ReadAsync(cancel)).ReplyAsync(answer, cancellationToken: cancel);

        Assert.Equal(0UL, await adding);
    }

    [Fact]
    public async Task A_read_that_finds_nothing_leaves_no_consumer()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });

        Assert.Empty(await client.Archive.ListAsync(cancel));

        Assert.Equal(0, (await new NatsJSContext(connection).GetStreamAsync(Archives.Stream, null, cancel)).Info.State.ConsumerCount);
    }

    [Fact]
    public async Task The_stream_is_full()
    {
        await using var server = await Archives.StartAsync();
        await using var author = await Archives.OpenAsync(server.Url, new() { Capacity = 1024 * 1024 });
        var text = new string('x', 20_000);
        for (var i = 0; i < 70; i++) author.Dispatch(new Noted(text + i.ToString(CultureInfo.InvariantCulture)));

        var failure = await Archives.FailAsync(author);

        Assert.Equal(ArchiveProblem.Full, failure.Problem);
        Assert.Contains("Raise the stream's limit: nats stream edit", failure.Message, StringComparison.Ordinal);

        // Other peers get the updates directly.
        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 70);
    }

    /// <summary>
    /// Old servers take a message if its headers and data fit. If its subject does not fit too, they delete the first message.
    /// </summary>
    [Fact]
    public async Task A_stream_that_is_nearly_full_loses_no_entry()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var disk = new InMemoryFeedStorage();
        await using (var first = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk }))
        {
            first.Dispatch(new Noted("first"));
            await Archives.ConfirmAsync(first);
        }

        var stream = await new NatsJSContext(connection).GetStreamAsync($"scuttlegen_{StoreId.Create("Ledger", "")}", null, cancel);
        await stream.UpdateAsync(stream.Info.Config with { MaxBytes = (2 * stream.Info.State.Bytes) - 50 }, cancel);
        await using var author = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk });
        author.Dispatch(new Noted("other"));

        Assert.Equal(ArchiveProblem.Full, (await Archives.FailAsync(author)).Problem);
        await stream.RefreshAsync(cancel);
        Assert.Equal(1UL, stream.Info.State.FirstSeq);
    }

    [Fact]
    public void Options_with_impossible_values_are_refused()
    {
        Assert.Equal("Replicas", Refuse(new() { Replicas = 0 }));
        Assert.Equal("Replicas", Refuse(new() { Replicas = 6 }));
        Assert.Equal("Capacity", Refuse(new() { Capacity = 1000 }));
        Assert.Equal("Domain", Refuse(new() { Domain = "" }));
        Assert.Equal("Domain", Refuse(new() { Domain = "a.b" }));
        Assert.Equal("Timeout", Refuse(new() { Timeout = TimeSpan.Zero }));

        static string? Refuse(NatsArchiveOptions archive) =>
            Assert.Throws<ArgumentException>(() => new StoreOptions().UseNats("nats://127.0.0.1:4222", archive)).ParamName;
    }

    /// <summary>Creates the stream as an operator would.</summary>
    private static async Task CreateStreamAsync(NatsServer server, Func<StreamConfig, StreamConfig> change)
    {
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var config = new StreamConfig(Archives.Stream, [$"scuttlegen.{Archives.Store}.archive.>"])
        {
            AllowDirect = true,
            Discard = StreamConfigDiscard.New,
        };
        await new NatsJSContext(connection).CreateStreamAsync(change(config), TestContext.Current.CancellationToken);
    }

    private static async Task TellsAsync(
        NatsServer server,
        NatsArchiveOptions archive,
        ArchiveProblem problem,
        string part,
        Func<NatsTransportOptions, NatsTransportOptions>? connect = null)
    {
        var log = new LogRecorder();
        await using var store = await Archives.OpenAsync(server.Url, archive, log, connect: connect);
        store.Dispatch(new Added(1));

        var failure = await Archives.FailAsync(store);

        Assert.Equal(problem, failure.Problem);
        Assert.Contains(part, failure.Message, StringComparison.Ordinal);
        store.Dispatch(new Added(1));
        Assert.Equal(3, store.State.Value);
        await Eventually.Holds(() => store.Health.ArchiveFailure?.Problem == problem);
        Assert.Equal(1, log.Count(Microsoft.Extensions.Logging.LogLevel.Warning, failure.Message));
    }
}
