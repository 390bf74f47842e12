using Microsoft.Extensions.Logging;
using NATS.Client.Core;

namespace Scuttlegen.Nats.Tests;

/// <summary>The permissions that the guide lists for an archive.</summary>
public sealed class ArchivePermissionTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>The guide of 0.2.0 allowed all inboxes.</summary>
    [Theory]
    [InlineData(null)]
    [InlineData("_INBOX.>")]
    public async Task The_permissions_of_the_guide_are_enough(string? inbox)
    {
        await using var server = await StartAsync(User("kitchen", inbox));
        var log = new LogRecorder();
        for (var i = 1; i <= 2; i++)
        {
            await using var peer = await OpenAsync(server, "kitchen", log);
            await Eventually.Holds(() => peer.State.Notes.Count == i - 1, () => string.Join('\n', log.Warnings));
            peer.Dispatch(new Noted("with permission"));
            await Archives.ConfirmAsync(peer);
            await peer.CutAsync(Archives.Everything, Cancel);
            await Archives.ConfirmAsync(peer);
        }

        Assert.Equal(0, log.Count(LogLevel.Warning, "Violation"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Compaction_needs_no_permission_to_purge(bool isFast)
    {
        Assert.DoesNotContain("PURGE", User("kitchen"), StringComparison.Ordinal);
        await using var server = await StartAsync(User("kitchen"));
        var log = new LogRecorder();
        await using var peer = await Archives.OpenAsync(
            server.Url,
            new() { FastCompaction = isFast },
            log,
            static o => o with { Room = "kitchen" },
            static nats => nats with { Authentication = SignIn("kitchen") });
        peer.Dispatch(new Added(1));
        await Archives.ConfirmAsync(peer);

        await peer.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel);
        await Archives.ConfirmAsync(peer);

        Assert.Equal(0, log.Count(LogLevel.Warning, "Violation"));
    }

    [Fact]
    public async Task The_user_of_one_room_does_not_receive_the_archive_of_another()
    {
        await using var server = await StartAsync(User("kitchen"), User("garden"));
        await using var garden = new NatsConnection(new NatsOpts { Url = server.Url, AuthOpts = SignIn("garden") });
        await using var all = await garden.SubscribeCoreAsync<byte[]>("_INBOX.>", cancellationToken: Cancel);
        await using var other = await garden.SubscribeCoreAsync<byte[]>(InboxOf("kitchen"), cancellationToken: Cancel);
        await using var own = await garden.SubscribeCoreAsync<byte[]>(InboxOf("garden"), cancellationToken: Cancel);
        await garden.PingAsync(Cancel);

        await WriteAndReadAsync("kitchen");
        Assert.Equal((0, 0, 0), (all.Msgs.Count, other.Msgs.Count, own.Msgs.Count));

        await WriteAndReadAsync("garden");
        Assert.NotEqual(0, own.Msgs.Count);

        async Task WriteAndReadAsync(string room)
        {
            await using (var author = await OpenAsync(server, room))
            {
                author.Dispatch(new Noted(room));
                await Archives.ConfirmAsync(author);
            }

            await using var reader = await OpenAsync(server, room);
            await Eventually.Holds(() => reader.State.Notes.Count == 1);
            await garden.PingAsync(Cancel);
        }
    }

    [Fact]
    public async Task A_shared_connection_needs_an_inbox_of_its_user()
    {
        await using var server = await StartAsync(User("kitchen", "_INBOX.ada.>"));
        var options = new NatsTransportOptions { Url = server.Url, Authentication = SignIn("kitchen") };
        await using (var nats = new NatsTransport(options with { Archive = new() { Timeout = TimeSpan.FromMilliseconds(500) } }))
        await using (var store = await WriteAsync(nats))
        {
            var failure = await Archives.FailAsync(store);
            Assert.Equal(ArchiveProblem.NotPermitted, failure.Problem);
            Assert.Contains("InboxPrefix in ConfigureClient", failure.Message, StringComparison.Ordinal);
        }

        options = options with { Archive = new(), ConfigureClient = static client => client with { InboxPrefix = "_INBOX.ada" } };
        await using (var nats = new NatsTransport(options))
        await using (var store = await WriteAsync(nats))
        {
            await Archives.ConfirmAsync(store);
        }

        static async Task<LedgerStore> WriteAsync(NatsTransport nats)
        {
            var store = await LedgerStore.OpenAsync(o => (o with { Room = "kitchen" }).AllowUnsigned().UseNats(nats));
            store.Dispatch(new Added(1));
            return store;
        }
    }

    private static Task<NatsServer> StartAsync(params string[] users) =>
        Archives.StartAsync($"authorization {{ users: [ {string.Join(", ", users)} ] }}");

    private static ValueTask<LedgerStore> OpenAsync(NatsServer server, string room, LogRecorder? log = null) => Archives.OpenAsync(
        server.Url, log: log, configure: o => o with { Room = room }, connect: nats => nats with { Authentication = SignIn(room) });

    private static NatsAuthOpts SignIn(string room) => new() { Username = room, Password = "secret" };

    /// <summary>A user who is named after the one room that it may use.</summary>
    private static string User(string room, string? inbox = null)
    {
        var store = StoreId.Create("Ledger", room);
        var gossip = $"\"scuttlegen.{store}.all\", \"scuttlegen.{store}.to.*.*\"";
        return $$"""
            { user: {{room}}, password: secret, permissions: {
                publish: [ {{gossip}}, "{{string.Join("\", \"", ReadGuide("publish", room))}}" ],
                subscribe: [ {{gossip}}, "{{inbox ?? InboxOf(room)}}" ] } }
            """;
    }

    private static string InboxOf(string room) => ReadGuide("subscribe", room).Single();

    private static IEnumerable<string> ReadGuide(string row, string room) => File.ReadLines("nats-archive.md")
        .Single(line => line.StartsWith($"| {row} |", StringComparison.Ordinal))
        .Replace("<stream>", "<prefix>_<store id>", StringComparison.Ordinal)
        .Replace("<prefix>", "scuttlegen", StringComparison.Ordinal)
        .Replace("<store id>", StoreId.Create("Ledger", room).ToString(), StringComparison.Ordinal)
        .Split('`')
        .Where(static (_, i) => i % 2 == 1);
}
