using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using NATS.Client.Core;
using Scuttlegen.Monitoring;

namespace Scuttlegen.Nats.Tests;

/// <summary>A peer comes back by itself when the server accepts again what it has refused.</summary>
[Slow]
public sealed class RecoveryTests : IDisposable
{
    private const string Everything = """{ publish: ">", subscribe: ">" }""";

    private readonly LogRecorder _log = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_refused_subscription_is_reported_once_and_tried_again()
    {
        const string wrong = """{ subscribe: "scuttlegen.*.all" }""";
        await using var server = await StartAsync(Everything);
        await using var ofAnn = new NatsTransport(As("ann", new() { Url = server.Url }));
        await using var ofBob = new NatsTransport(As("bob", new() { Url = server.Url }));
        var (ann, bob) = (await Peer.ConnectAsync(ofAnn), await Peer.ConnectAsync(ofBob));

        await server.ReloadAsync(Everything, wrong);
        await _log.UntilAsync(LogLevel.Debug, "Server error", 30);
        await bob.BroadcastAsync("still allowed");
        await ann.HearsAsync("still allowed");
        Assert.Equal(1, ann.Probe.Connections);
        Assert.Single(ann.Probe.Outages, static reason => reason.Contains("refuses the subscription", StringComparison.Ordinal));

        await server.ReloadAsync(wrong, Everything);
        await ann.Probe.UntilAsync(static probe => probe.Connections == 2);
        await bob.BroadcastAsync("once");
        await bob.SendAsync(ann, "direct");
        await ann.HearsAsync("still allowed", "once", "direct");
    }

    [Fact]
    public async Task A_store_beyond_the_limit_of_subscriptions_connects_when_another_leaves()
    {
        await using var server = await NatsServer.StartAsync("max_subscriptions: 3");
        await using var shared = new NatsTransport(As("ann", new() { Url = server.Url }));
        var first = await Peer.ConnectAsync(shared);
        var room = StoreId.Create("Other", "");
        var late = await Peer.JoinAsync(shared, room);
        await _log.UntilAsync(LogLevel.Debug, "Server error", 10);
        Assert.Equal((1, 0), (first.Probe.Connections, late.Probe.Connections));

        await first.Link.DisposeAsync();
        await late.Probe.Connected;
        Assert.Equal(2, await server.CountSubscriptionsAsync($"scuttlegen.{room}."));
    }

    [Fact]
    public async Task An_archive_beyond_the_limit_of_subscriptions_works_when_another_store_leaves()
    {
        await using var server = await Archives.StartAsync("max_subscriptions: 4");
        var options = new NatsTransportOptions { Url = server.Url, Archive = new() { Timeout = TimeSpan.FromSeconds(1) } };
        await using var shared = new NatsTransport(As("ann", options));
        var (first, _) = (await Peer.ConnectAsync(shared), await Peer.ConnectAsync(shared));
        await using var archive = shared.OpenArchive(Archives.Store)!;
        var refused = await Assert.ThrowsAsync<ArchiveException>(async () => await archive.LookAsync(0, Stop));
        Assert.Contains("max_subscriptions", refused.Message, StringComparison.Ordinal);

        await first.Link.DisposeAsync();
        await NatsServer.UntilAsync(async () => await Record.ExceptionAsync(async () => await archive.LookAsync(0, Stop)) is null);
    }

    [Fact]
    public async Task A_peer_that_may_only_listen_is_healthy_and_flushes_once_it_may_write()
    {
        const string wrong = """{ publish: "other" }""";
        await using var server = await StartAsync(wrong);
        await using var bob = await OpenAsync(server, "bob");
        await using var ann = await OpenAsync(server, "ann");
        ann.Dispatch(new Added(1));
        await _log.UntilAsync(LogLevel.Debug, $"Publish to \"scuttlegen.{ann.StoreId}.to.", 2);
        await Assert.ThrowsAsync<TransportUnavailableException>(async () => await ann.FlushAsync(Stop));
        Assert.Empty(ann.Health.Problems);

        await server.ReloadAsync(wrong, Everything);
        await Ledgers.FlushAsync(ann, succeeds: true);
        await Eventually.Holds(() => bob.History.Count == 1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Refused_direct_frames_degrade_a_store_until_the_permission_is_back(bool hasTwoTransports)
    {
        const string wrong = """{ publish: "scuttlegen.*.all" }""";
        await using var server = await StartAsync(wrong);
        await using var bob = await OpenAsync(server, "bob");
        bob.Dispatch(new Added(1));
        await Ledgers.FlushAsync(bob, succeeds: true);
        await using var ann = await OpenAsync(server, "ann", hasTwoTransports);
        var events = new ConcurrentQueue<StoreEvent>();
        using var subscription = ann.SubscribeToEvents(events.Enqueue);

        await _log.UntilAsync(LogLevel.Debug, "Server error", 20);
        await Eventually.Holds(() => ann.Health.Problems is [{ Name: "access", Severity: ProblemSeverity.Degraded }]);
        await ann.FlushAsync(Stop);

        await server.ReloadAsync(wrong, Everything);
        await Eventually.Holds(() => ann.Health.Problems.IsEmpty && ann.History.Count == 1);
        await Eventually.Holds(() => events.OfType<DirectFramesRefused>().ToArray() is [{ HasEnded: false }, { HasEnded: true }]);
    }

    [Fact]
    public async Task The_archive_works_again_when_its_inbox_is_allowed_again()
    {
        const string wrong = """{ subscribe: ["scuttlegen.*.all", "scuttlegen.*.to.>"] }""";
        await using var server = await Archives.StartAsync(Users(wrong));
        await using var ann = await Archives.OpenAsync(server.Url, connect: n => As("ann", n));
        await _log.UntilAsync(LogLevel.Debug, "Server error", 5);
        Assert.Equal(1, _log.Count(LogLevel.Information, "Connected to NATS"));

        await server.ReloadAsync(wrong, Everything);
        ann.Dispatch(new Added(1));
        await NatsServer.UntilAsync(async () => await Record.ExceptionAsync(async () => await ann.FlushAsync(Stop)) is null);
    }

    private static Task<NatsServer> StartAsync(string ofAnn) => NatsServer.StartAsync(Users(ofAnn));

    private static string Users(string ofAnn) =>
        $$"""authorization { users: [ { user: ann, password: test, permissions: {{ofAnn}} }, { user: bob, password: test } ] }""";

    private NatsTransportOptions As(string user, NatsTransportOptions options) => options with
    {
        Authentication = new() { Username = user, Password = "test" },
        LoggerFactory = _log,
        ReconnectDelayMin = TimeSpan.FromMilliseconds(5),
        ReconnectDelayMax = TimeSpan.FromMilliseconds(20),
        ConfigureClient = static client => client with { CommandTimeout = TimeSpan.FromSeconds(30) },
    };

    private ValueTask<LedgerStore> OpenAsync(NatsServer server, string user, bool hasTwoTransports = false)
    {
        return LedgerStore.OpenAsync(o =>
        {
            o = o.AllowUnsigned() with { Gossip = new GossipOptions { HeartbeatInterval = TimeSpan.FromMilliseconds(200) } };
            return hasTwoTransports ? o.UseTransports(UseNats, static it => it.UseTransport(new InMemoryNetwork().Connect())) : UseNats(o);
        });

        StoreOptions UseNats(StoreOptions options) => options.UseNats(server.Url, n => As(user, n));
    }
}
