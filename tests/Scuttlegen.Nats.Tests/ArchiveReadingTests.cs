using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats.Tests;

public sealed class ArchiveReadingTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task One_feed_is_read_and_no_consumer_stays(bool isOldServer)
    {
        NatsServer.UsesInstalled.Value = isOldServer;
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await WriteFeedAsync(client);
        var end = await WriteFeedAsync(client);
        await WriteFeedAsync(client);

        foreach (var count in (int[])[1, 3, 100])
        {
            var entries = await client.Archive.ReadFeedAsync(end, first: 1, Cancel).Take(count).ToListAsync(Cancel);
            Assert.Equal(Enumerable.Range(11, 10).Take(count), entries.Select(static entry => (int)entry.Info.Position));
        }

        Assert.Empty(await new NatsJSContext(connection).ListConsumerNamesAsync(Archives.Stream, Cancel).ToListAsync(Cancel));
    }

    /// <summary>The server answers a fetch with the status 503 then, as a leaf node does whose uplink fails.</summary>
    [Fact]
    public async Task A_reader_that_has_lost_its_consumer_fails()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await WriteFeedAsync(client);
        var stream = await new NatsJSContext(connection).GetStreamAsync(Archives.Stream, cancellationToken: Cancel);
        var requests = new ArchiveRequests(new(connection, new NatsJSOpts(connection.Opts, requestTimeout: TimeSpan.FromSeconds(2))));
        var reader = await ArchiveReader.OpenAsync(
            stream, $"scuttlegen.{Archives.Store}.archive.>", first: 1, hasData: true, requests, Cancel);
        await stream.DeleteConsumerAsync(await stream.ListConsumerNamesAsync(Cancel).SingleAsync(Cancel), Cancel);

        var failure = await Assert.ThrowsAnyAsync<NatsException>(async () => await reader.FetchAsync(Cancel));

        Assert.True(failure is NatsNoRespondersException or NatsNoReplyException, $"{failure}");
    }

    [Fact]
    public async Task A_reader_ends_if_the_remaining_entries_were_deleted()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        var read = 0;
        await foreach (var _ in client.Archive.ReadFeedAsync(await WriteFeedAsync(client), first: 1, Cancel))
        {
            if (++read == 8) await client.Archive.RemoveAsync([9, 10], Cancel);
        }

        Assert.Equal(8, read);
    }

    private static async Task<ArchiveEntryInfo> WriteFeedAsync(Archives.Client client)
    {
        var end = new ArchiveEntryInfo(new Source(PeerId.NewRandom(), 1), 0, 0, 0, 0);
        for (var sequence = 1UL; sequence <= 10; sequence++)
        {
            end = end with { FirstSequence = sequence, Sequence = sequence };
            end = end with { Position = await client.Archive.AppendAsync(new(end, new byte[1]), Cancel) };
        }

        return end;
    }
}
