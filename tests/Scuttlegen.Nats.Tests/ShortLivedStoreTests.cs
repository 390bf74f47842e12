using NATS.Client.Core;

namespace Scuttlegen.Nats.Tests;

/// <summary>A store is closed or flushed before it has connected.</summary>
public sealed class ShortLivedStoreTests
{
    [Theory]
    [InlineData("own")]
    [InlineData("shared")]
    [InlineData("archive")]
    [InlineData("beside a faster one")]
    public async Task Closing_waits_for_the_first_connection(string transport)
    {
        await using var server = await Archives.StartAsync();
        await using var listener = await Ledgers.OpenAsync(server.Url, static n => n);
        await Ledgers.FlushAsync(listener, succeeds: true);

        // A busy machine may need more than the second that closing waits.
        await NatsServer.UntilAsync(async () =>
        {
            var signIn = new TaskCompletionSource<NatsAuthCred>();
            var nats = new NatsTransport(After(signIn, server) with { Archive = transport == "archive" ? new() : null });
            await using var spy = new WaitSpy(nats, () => signIn.SetResult(NatsAuthCred.FromToken("any")));
            await using var job = await LedgerStore.OpenAsync(o => (transport switch
            {
                "own" or "archive" => o.UseTransport(_ => spy),
                "shared" => o.UseTransport(spy),
                _ => o.UseTransports(it => it.UseTransport(spy), static it => it.UseTransport(new InMemoryNetwork().Connect())),
            }).AllowUnsigned());
            await job.DispatchAsync(new Added(1));
            return listener.History.Count > 0;
        });
    }

    [Fact]
    public async Task The_unsent_updates_of_an_earlier_run_are_broadcast()
    {
        // The listener may not ask for anything.
        await using var server = NatsServer.Reserve("""
            no_auth_user: job
            authorization { users: [ { user: job }, { user: mute, password: test, permissions: { publish: "other" } } ] }
            """);
        var disk = new InMemoryFeedStorage();
        for (var run = 0; run < 2; run++)
        {
            await using var offline = await OpenJobAsync();
            offline.Dispatch(new Added(1));
        }

        await server.ComeUpAsync();
        await using var listener = await Ledgers.OpenAsync(
            server.Url, static n => n with { Authentication = new() { Username = "mute", Password = "test" } });
        await NatsServer.UntilAsync(async () => await server.CountSubscriptionsAsync(".all") == 1);
        await using (var online = await OpenJobAsync()) await Ledgers.FlushAsync(online, succeeds: true);
        await Eventually.Holds(() => listener.History.Count == 2);

        ValueTask<LedgerStore> OpenJobAsync() =>
            LedgerStore.OpenAsync(o => o.AllowUnsigned().UseNats(server.Url) with { StorageFactory = _ => disk });
    }

    [Fact]
    public async Task Flushing_waits_for_the_first_connection()
    {
        await using var server = await NatsServer.StartAsync();
        var signIn = new TaskCompletionSource<NatsAuthCred>();
        await using var store = await Ledgers.OpenAsync(server.Url, _ => After(signIn, server));
        var flushing = store.FlushAsync(TestContext.Current.CancellationToken);
        signIn.SetResult(NatsAuthCred.FromToken("any"));
        await flushing;
    }

    [Fact]
    public async Task The_first_attempt_ends_if_the_server_is_down()
    {
        await using var server = NatsServer.Reserve();
        await using var transport = new NatsTransport(new NatsTransportOptions { Url = server.Url });
        var peer = await Peer.JoinAsync(transport);
        await Eventually.Holds(() => !peer.Link.IsConnecting);
        Assert.NotEmpty(peer.Probe.Outages);
    }

    private static NatsTransportOptions After(TaskCompletionSource<NatsAuthCred> signIn, NatsServer server) => new()
    {
        Url = server.Url,
        Authentication = new() { AuthCredCallback = (_, _) => new(signIn.Task) },
        ConfigureClient = static client => client with { ConnectTimeout = TimeSpan.FromSeconds(30) },
    };
}
