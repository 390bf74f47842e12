using NATS.Client.Core;
using NATS.Client.JetStream;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>Archives on a hub and a leaf node.</summary>
public sealed class ArchiveDomainTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Peers_at_a_leaf_node_use_the_archive_of_the_hub(bool leafHasJetStream)
    {
        await using var servers = await HubAndLeaf.StartAsync(leafHasJetStream);
        var (archive, disk) = (new NatsArchiveOptions { Domain = "hub" }, new InMemoryFeedStorage());
        await using (var reader = await OpenAsync(servers.Leaf))
        {
            reader.Dispatch(new Noted("at the leaf"));
            await reader.CutAsync(Archives.Everything, Cancel);
            await Archives.ConfirmAsync(reader);
        }

        await using (var author = await Archives.OpenAsync(servers.Hub.Url, archive))
        {
            await Eventually.Holds(() => author.State.Notes.Count == 1);
            author.Dispatch(new Noted("at the hub"));
            await Archives.ConfirmAsync(author);
        }

        await using var again = await OpenAsync(servers.Leaf);
        await Eventually.Holds(() => again.State.Notes.Count == 2);
        Assert.Null(again.Health.ArchiveFailure);

        ValueTask<LedgerStore> OpenAsync(NatsServer server) =>
            Archives.OpenAsync(server.Url, archive, configure: o => o with { StorageFactory = _ => disk });
    }

    [Fact]
    public async Task Two_streams_are_reported_and_both_get_all_updates()
    {
        await using var servers = await HubAndLeaf.StartAsync(leafHasJetStream: true);
        await using (var atHub = await OpenAsync(servers.Hub))
        {
            for (var i = 0; i < 3; i++) await WriteAsync(atHub);
            await using var atLeaf = await OpenAsync(servers.Leaf);
            for (var i = 0; i < 5; i++)
            {
                await WriteAsync(atLeaf);
                await WriteAsync(atHub);
            }

            foreach (var (peer, server) in new[] { (atHub, servers.Hub), (atLeaf, servers.Leaf) })
            {
                await Eventually.Holds(() => peer.Health.ArchiveFailure?.Reason.Contains(".Domain", StringComparison.Ordinal) == true);
                await using var client = await Archives.Client.ConnectAsync(server);
                await NatsServer.UntilAsync(async () => CountWithoutGaps(await client.Archive.ListAsync(Cancel)) == 13);
            }
        }

        foreach (var server in new[] { servers.Hub, servers.Leaf })
        {
            await using var reader = await Archives.OpenAsync(server.Url);
            await Eventually.Holds(() => reader.State.Notes.Count == 13);
        }

        static ValueTask<LedgerStore> OpenAsync(NatsServer server) =>
            Archives.OpenAsync(server.Url, configure: static o => o with { TimeProvider = new RunningClock { Speed = 50 } });

        static Task WriteAsync(LedgerStore author)
        {
            author.Dispatch(new Noted("an entry"));
            return Archives.ConfirmAsync(author);
        }

        static long CountWithoutGaps(IEnumerable<ArchiveEntryInfo> entries) => entries.GroupBy(static entry => entry.Source).Sum(
            static feed => (long)feed.Aggregate(0UL, static (end, next) =>
                next.FirstSequence > end + 1 ? end : Math.Max(end, next.Sequence)));
    }

    private sealed class HubAndLeaf : IAsyncDisposable
    {
        // Only its port is used, for the link between the two.
        private readonly NatsServer _link = NatsServer.Reserve();

        public NatsServer Hub { get; } = NatsServer.Reserve();

        public NatsServer Leaf { get; } = NatsServer.Reserve();

        public static async Task<HubAndLeaf> StartAsync(bool leafHasJetStream)
        {
            var servers = new HubAndLeaf();
            await servers.Hub.ComeUpAsync($$"""
                server_name: hub
                jetstream { store_dir: ".", domain: hub }
                leafnodes { listen: "127.0.0.1:{{servers._link.Port}}" }
                """);
            await servers.Leaf.ComeUpAsync($$"""
                server_name: leaf
                {{(leafHasJetStream ? """jetstream { store_dir: ".", domain: leaf }""" : "")}}
                leafnodes { remotes: [ { url: "nats://127.0.0.1:{{servers._link.Port}}" } ] }
                """);
            await using var connection = new NatsConnection(new NatsOpts { Url = servers.Leaf.Url });
            var hub = new NatsJSContext(connection, new NatsJSOpts(connection.Opts, domain: "hub"));
            await NatsServer.UntilAsync(async () =>
            {
                try
                {
                    return (await hub.GetAccountInfoAsync(Cancel)).Domain == "hub";
                }
                catch (NatsException)
                {
                    return false;
                }
            });
            return servers;
        }

        public async ValueTask DisposeAsync()
        {
            foreach (var server in new[] { Leaf, Hub, _link }) await server.DisposeAsync();
        }
    }
}
