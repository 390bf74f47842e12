using System.Buffers.Binary;
using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats.Tests;

/// <summary>Data that a cut has erased stays out of the archive, although a peer that missed the cut still has it.</summary>
public sealed class ArchiveErasureTests
{
    private const long Secret = 0x1234567890ABCDEF;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_short_session_does_not_put_erased_data_back()
    {
        await using var server = await Archives.StartAsync();
        var (disk, closed) = (await MissCutAsync(server), new TaskCompletionSource());
        var cancel = Cancel;
        for (var i = 0; i < 2; i++)
        {
            await using var author = await OpenAsync(server, disk, readingState: () => closed.Task.Wait(cancel));
            author.Dispatch(new Noted("in a short session"));
        }

        closed.SetResult();

        Assert.False(Archives.IsInFiles(server, Secret));
        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_peer_that_cannot_read_the_snapshot_archives_only_its_new_updates(bool isMissing)
    {
        await using var server = await Archives.StartAsync();
        var disk = await MissCutAsync(server);
        if (isMissing) await Archives.DeleteSnapshotsAsync(server);
        await using var author = await OpenAsync(server, disk, readingState: static () => throw new FormatException("Too new."));

        author.Dispatch(new Added(Secret + 1000));
        await Archives.ConfirmAsync(author);

        Assert.False(Archives.IsInFiles(server, Secret));
        Assert.True(Archives.IsInFiles(server, Secret + 1000));
    }

    /// <summary>A peer may add a feed at the moment of the cut. The last entry of the feed does not show that.</summary>
    [Fact]
    public async Task Covered_entries_that_were_added_after_the_cut_are_deleted()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        var (archive, disk, entries) = (client.Archive, new InMemoryFeedStorage(), new List<ArchiveEntry>());
        await using (var author = await OpenAsync(server, disk))
        {
            await WriteSecretAsync(author);
            entries.AddRange(await archive.ReadAsync(1, Cancel).ToListAsync(Cancel));
            await author.CutAsync(Archives.Everything, Cancel);
            author.Dispatch(new Noted("after the cut"));
            await Archives.ConfirmAsync(author);
            entries.AddRange(await archive.ReadAsync(1, Cancel).ToListAsync(Cancel));
        }

        await archive.RemoveAsync([entries[^1].Info.Position], Cancel);
        var position = 0UL;
        foreach (var entry in entries)
            position = await archive.AppendAsync(entry with { Info = entry.Info with { Position = position } }, Cancel);
        Assert.True(Archives.IsInFiles(server, Secret));

        await using (await OpenAsync(server, disk))
            await NatsServer.UntilAsync(async () => (await archive.ListAsync(Cancel)).Count == 1);

        Assert.False(Archives.IsInFiles(server, Secret));
        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 1);
    }

    /// <summary>A stored archive may hold such parts, because peers of 0.2.0 reserved no subjects.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Parts_of_an_older_snapshot_that_were_added_after_the_cut_are_deleted(bool hasRecord)
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var (jetStream, disk) = (new NatsJSContext(connection), new InMemoryFeedStorage());
        await using (var cutter = await OpenAsync(server, disk))
        {
            cutter.Dispatch(new Noted("kept"));
            await cutter.CutAsync(Archives.Everything, Cancel);
            await Archives.ConfirmAsync(cutter);
        }

        var (prefix, upload, part) = ($"scuttlegen.{Archives.Store}.archive", "0123456789abcdef0123456789abcdef", new byte[8]);
        BinaryPrimitives.WriteInt64BigEndian(part, Secret);
        if (hasRecord) await jetStream.PublishAsync($"{prefix}.record.{upload}.0", "older", cancellationToken: Cancel);
        await jetStream.PublishAsync($"{prefix}.snapshot.{upload}.{(hasRecord ? 0 : 2)}", part, cancellationToken: Cancel);
        await Eventually.Holds(() => Archives.IsInFiles(server, Secret));

        await using (var cutter = await OpenAsync(server, disk)) await Archives.ConfirmAsync(cutter);

        Assert.False(Archives.IsInFiles(server, Secret));
        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 1);
    }

    /// <summary>A peer writes the secret and closes. Then another peer erases it. Returns the storage of the first one.</summary>
    private static async Task<InMemoryFeedStorage> MissCutAsync(NatsServer server)
    {
        var disk = new InMemoryFeedStorage();
        await using (var author = await OpenAsync(server, disk)) await WriteSecretAsync(author);
        await using var cutter = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => cutter.History.Count == 2);
        await cutter.CutAsync(Archives.Everything, Cancel);
        await Archives.ConfirmAsync(cutter);
        Assert.False(Archives.IsInFiles(server, Secret));
        return disk;
    }

    private static Task WriteSecretAsync(LedgerStore author)
    {
        author.Dispatch(new Added(Secret));
        author.Dispatch(new Added(-Secret));
        return Archives.ConfirmAsync(author);
    }

    private static ValueTask<LedgerStore> OpenAsync(NatsServer server, IFeedStorage disk, Action? readingState = null) =>
        Archives.OpenAsync(
            server.Url,
            configure: o => o with { StorageFactory = _ => disk, CloseTimeout = TimeSpan.FromSeconds(30) },
            readingState: readingState);
}
