using NATS.Client.Core;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>Catching up through the archive costs what the missed updates cost.</summary>
public sealed class ArchiveCostTests
{
    private const int Entries = 40;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_new_peer_checks_one_signature_for_many_entries()
    {
        await using var server = await Archives.StartAsync();
        await WriteSinglyAsync(server);
        var signer = new TestSigner(PeerId.NewRandom());
        await using var reader = await Archives.OpenAsync(server.Url, configure: o => o.UseSigner(_ => signer));

        await Eventually.Holds(() => reader.State.Notes.Count == Entries);
        Assert.Equal(1, signer.Checked);
    }

    /// <summary>The damaged entry takes the place of the last one. The byte is in its signature.</summary>
    [Fact]
    public async Task A_damaged_entry_is_named_and_spoils_no_earlier_one()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await WriteSinglyAsync(server);
        var last = (await client.Archive.ReadAsync(1, Cancel).ToListAsync(Cancel))[^1];
        var damaged = last.Frame.ToArray();
        damaged[^10] ^= 1;
        var position = await client.Archive.AppendAsync(last with { Frame = damaged }, Cancel);
        await client.Archive.RemoveAsync([last.Info.Position], Cancel);

        await using var reader = await Archives.OpenAsync(server.Url, configure: Archives.Sign);

        await Eventually.Holds(() => string.Join(' ', reader.Health.Problems).Contains($"entry {position} ", StringComparison.Ordinal));
        await Eventually.Holds(() => reader.State.Notes.Count == Entries - 1);
    }

    [Fact]
    public async Task A_peer_that_has_missed_many_writers_reads_only_their_entries()
    {
        await using var server = await Archives.StartAsync();
        await using var disk = new InMemoryFeedStorage();
        await using (var peer = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk }))
        {
            peer.Dispatch(new Noted("old"));
            await Archives.ConfirmAsync(peer);
        }

        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await WriteFeedAsync(server, entries: 2);
        for (var writer = 0; writer < 64; writer++) await WriteFeedAsync(server, entries: 1);
        await using var requests = await connection.SubscribeCoreAsync<string>("$JS.API.CONSUMER.CREATE.>", cancellationToken: Cancel);
        await connection.PingAsync(Cancel);

        await using var again = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk });
        await Eventually.Holds(() => again.State.Value == 1 + 66);
        await connection.PingAsync(Cancel);

        var consumers = new List<string>();
        while (requests.Msgs.TryRead(out var request)) consumers.Add(request.Data!);
        Assert.Contains(consumers, static consumer => consumer.Contains("\"opt_start_seq\":2,", StringComparison.Ordinal));
        Assert.DoesNotContain(consumers, static consumer => consumer.Contains("\"opt_start_seq\":1,", StringComparison.Ordinal));
    }

    private static async Task WriteFeedAsync(NatsServer server, int entries)
    {
        await using var writer = await Archives.OpenAsync(server.Url);
        for (var i = 0; i < entries; i++)
        {
            writer.Dispatch(new Added(1));
            await Archives.ConfirmAsync(writer);
        }
    }

    private static async Task WriteSinglyAsync(NatsServer server)
    {
        await using var author = await Archives.OpenAsync(server.Url, configure: Archives.Sign);
        for (var i = 0; i < Entries; i++)
        {
            author.Dispatch(new Noted("an entry of its own"));
            await Archives.ConfirmAsync(author);
        }
    }
}
