using NATS.Client.Core;
using NATS.Client.JetStream;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>A feed's entries that do not continue it: copies of old ones, and made-up ones.</summary>
public sealed class ArchiveStrayEntryTests : IAsyncDisposable
{
    private readonly InMemoryFeedStorage _author = new(), _reader = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _author.DisposeAsync();
        await _reader.DisposeAsync();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_copy_of_an_old_entry_does_not_hide_the_later_ones(int held)
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await WriteAsync(server, held);
        Assert.Equal(held, await ReadAsync(server));
        await WriteAsync(server, 6 - held);
        var entries = await client.Archive.ReadAsync(1, Cancel).ToListAsync(Cancel);
        var copy = entries[0] with { Info = entries[0].Info with { Position = entries[^1].Info.Position } };

        // Most steps of a search then meet the copy.
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var jetStream = new NatsJSContext(connection);
        for (var i = 0; i < 30; i++) await jetStream.PublishAsync($"scuttlegen.{Archives.Store}.archive.x", i, cancellationToken: Cancel);
        Assert.NotEqual(0UL, await client.Archive.AppendAsync(copy, Cancel));

        Assert.Equal(6, await ReadAsync(server));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Two_made_up_entries_stall_a_peer_only_until_the_author_writes_or_they_are_deleted(bool authorReturns)
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await WriteAsync(server, 2);
        var last = (await client.Archive.ReadAsync(1, Cancel).ToListAsync(Cancel))[^1];
        var position = last.Info.Position;
        foreach (var sequence in (ulong[])[100, 101])
            position = await client.Archive.AppendAsync(new(new(last.Info.Source, sequence, sequence, 7, position), last.Frame), Cancel);

        await using (var stalled = await OpenAsync(server, _reader))
            await Eventually.Holds(() => $"{stalled.Health.ArchiveFailure?.Reason}".Contains("delete entry 4", StringComparison.Ordinal));

        if (authorReturns) await WriteAsync(server, 1);
        else await client.Archive.RemoveAsync([3, 4], Cancel);

        // An unexplained deletion makes each peer list all entries.
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var jetStream = new NatsJSContext(connection);
        var other = await jetStream.PublishAsync($"scuttlegen.{Archives.Store}.archive.x", 1, cancellationToken: Cancel);
        await client.Archive.RemoveAsync([other.Seq], Cancel);
        Assert.Equal(authorReturns ? 3 : 2, await ReadAsync(server));
    }

    private static ValueTask<LedgerStore> OpenAsync(NatsServer server, InMemoryFeedStorage disk) =>
        Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk });

    private async Task WriteAsync(NatsServer server, int entries)
    {
        await using var author = await OpenAsync(server, _author);
        for (var i = 0; i < entries; i++)
        {
            author.Dispatch(new Noted("an entry of its own"));
            await Archives.ConfirmAsync(author);
        }
    }

    private async Task<int> ReadAsync(NatsServer server)
    {
        await using var reader = await OpenAsync(server, _reader);
        await reader.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Eventually.Patience, Cancel);
        Assert.Null(reader.Health.ArchiveFailure);
        return reader.State.Notes.Count;
    }
}
