using NATS.Client.Core;
using NATS.Client.JetStream;
using NATS.Client.JetStream.Models;
using Scuttlegen.Tests;

namespace Scuttlegen.Nats.Tests;

/// <summary>Peers repair an archive from which something was deleted, or to which something wrong was added.</summary>
public sealed class ArchiveDamageTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_deleted_stream_is_written_again_with_its_cut()
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await using (var author = await CutAsync(server))
        {
            await new NatsJSContext(connection).DeleteStreamAsync($"scuttlegen_{author.StoreId}", Cancel);
            author.Dispatch(new Noted("after the deletion"));
            await Archives.ConfirmAsync(author);
        }

        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 3);
    }

    [Fact]
    public async Task A_peer_gives_the_server_time_to_finish_deleting_the_stream()
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await using var client = await Archives.Client.ConnectAsync(server);
        var jetStream = new NatsJSContext(connection);
        await jetStream.DeleteStreamAsync(Archives.Stream, Cancel);

        var missedAt = DateTimeOffset.UtcNow;
        await client.Archive.LookAsync(0, Cancel);

        var stream = await jetStream.GetStreamAsync(Archives.Stream, cancellationToken: Cancel);
        Assert.InRange(stream.Info.Created - missedAt, TimeSpan.FromSeconds(0.9), TimeSpan.MaxValue);
    }

    [Fact]
    public async Task A_peer_replaces_its_new_stream_if_a_deletion_has_taken_the_files()
    {
        await using var server = await Archives.StartAsync();
        await using var author = await Archives.OpenAsync(server.Url);
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await NatsServer.UntilAsync(async () => await new NatsJSContext(connection).ListStreamNamesAsync(null, Cancel).AnyAsync(Cancel));
        await LoseFilesAsync(server);

        author.Dispatch(new Noted("after the deletion"));

        await Archives.ConfirmAsync(author);
        await Archives.UntilArchivedAsync(server, author.StoreId);
    }

    [Fact]
    public async Task A_stream_without_its_files_is_not_reported_as_full()
    {
        // Version 2.15 reports no error at this point.
        NatsServer.UsesInstalled.Value = true;
        await using var server = await Archives.StartAsync();
        await (await Archives.Client.ConnectAsync(server)).DisposeAsync();
        await LoseFilesAsync(server);
        await using var author = await Archives.OpenAsync(server.Url);

        author.Dispatch(new Noted("lost"));

        var failure = await Archives.FailAsync(author);
        Assert.Equal(ArchiveProblem.Refused, failure.Problem);
        Assert.Contains($"Delete the stream {Archives.Stream}", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deleted_snapshot_is_written_again()
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using (await CutAsync(server, static o => o with { TimeProvider = new RunningClock { Speed = 30 } }))
        {
            await Archives.DeleteSnapshotsAsync(server);
            await NatsServer.UntilAsync(async () =>
                await client.Archive.LookAsync(0, Cancel) is { Cut.IsEmpty: false, LacksSnapshot: false });
        }

        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.State.Notes.Count == 2);
    }

    [Fact]
    public async Task A_new_peer_archives_its_updates_although_the_snapshot_is_missing()
    {
        await using var server = await Archives.StartAsync();
        var author = await CutAsync(server);
        await author.DisposeAsync();
        await Archives.DeleteSnapshotsAsync(server);
        await using var newcomer = await Archives.OpenAsync(server.Url);

        newcomer.Dispatch(new Noted("new"));

        await Archives.ConfirmAsync(newcomer);
        await Eventually.Holds(() => newcomer.Health.ArchiveFailure?.Reason.Contains("snapshot", StringComparison.Ordinal) == true);
    }

    /// <summary>The damaged entry is a copy of the last one, with one bit changed.</summary>
    [Theory]
    [InlineData("4-100-0123456789abcdef", true)]
    [InlineData("4-100-0123456789abcdef", false)]
    [InlineData("4-4-0123456789abcdef", true)]
    [InlineData("1-2-0123456789abcdef", true)]
    [InlineData("unreadable", true)]
    public async Task An_author_goes_on_after_a_damaged_entry_in_its_feed(string header, bool isSigned)
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var jetStream = new NatsJSContext(connection);
        Func<StoreOptions, StoreOptions> configure = isSigned ? Archives.Sign : static options => options;
        await using (var author = await Archives.OpenAsync(server.Url, configure: configure))
        {
            for (var i = 0; i < 3; i++) author.Dispatch(new Noted("before"));
            await Archives.ConfirmAsync(author);
            var stream = await jetStream.GetStreamAsync($"scuttlegen_{author.StoreId}", cancellationToken: Cancel);
            var last = (await stream.GetAsync(new StreamMsgGetRequest { Seq = stream.Info.State.LastSeq }, Cancel)).Message;
            var damaged = last.Data.ToArray();
            damaged[isSigned ? ^10 : 0] ^= 1;
            var headers = new NatsHeaders { ["Scuttlegen-Entry"] = header };
            (await jetStream.PublishAsync(last.Subject, damaged, headers: headers, cancellationToken: Cancel)).EnsureSuccess();

            for (var i = 0; i < 2; i++) author.Dispatch(new Noted("after"));
            await Archives.ConfirmAsync(author);
        }

        await using var reader = await Archives.OpenAsync(server.Url, configure: configure);
        await Eventually.Holds(() => reader.State.Notes.Count == 5);
    }

    /// <summary>Servers of version 2.9 then treat the feed's subject as empty.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_feed_whose_last_entry_was_deleted_is_read_and_continued(bool isLastOfStream)
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        var disk = new InMemoryFeedStorage();
        await using (var author = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk }))
        {
            for (var i = 0; i < 3; i++)
            {
                author.Dispatch(new Noted("an entry of its own"));
                await Archives.ConfirmAsync(author);
            }
        }

        var (jetStream, store) = (new NatsJSContext(connection), StoreId.Create("Ledger", ""));
        if (!isLastOfStream) await jetStream.PublishAsync($"scuttlegen.{store}.archive.other", "later", cancellationToken: Cancel);
        await jetStream.DeleteMessageAsync($"scuttlegen_{store}", new StreamMsgDeleteRequest { Seq = 3 }, Cancel);

        await ReadAsync(2);
        await using (var author = await Archives.OpenAsync(server.Url, configure: o => o with { StorageFactory = _ => disk }))
        {
            await Archives.ConfirmAsync(author);
        }

        await ReadAsync(3);

        async Task ReadAsync(int notes)
        {
            await using var reader = await Archives.OpenAsync(server.Url);
            await Eventually.Holds(() => reader.State.Notes.Count == notes);
        }
    }

    [Fact]
    public async Task A_cut_replaces_a_damaged_one()
    {
        await using var server = await Archives.StartAsync();
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await using (var author = await CutAsync(server))
        {
            var subject = $"scuttlegen.{author.StoreId}.archive.cut";
            var headers = new NatsHeaders { ["Scuttlegen-Upload"] = ">-1-1" };
            (await new NatsJSContext(connection).PublishAsync(subject, "false", headers: headers, cancellationToken: Cancel))
                .EnsureSuccess();
            await author.CutAsync(Archives.Everything, Cancel);
            await Archives.ConfirmAsync(author);
        }

        await using var reader = await Archives.OpenAsync(server.Url);
        await Eventually.Holds(() => reader.Statistics.UpdatesCut == 2);
    }

    private static async Task LoseFilesAsync(NatsServer server)
    {
        // The server keeps the file of a new stream open. After a restart, it opens the file for the first message.
        await server.StopAsync();
        await server.ComeUpAsync();
        Directory.Delete(Directory.GetDirectories(server.Folder, Archives.Stream, SearchOption.AllDirectories).Single(), recursive: true);
    }

    /// <summary>Opens a store whose archive has a cut, and an update after it.</summary>
    private static async Task<LedgerStore> CutAsync(NatsServer server, Func<StoreOptions, StoreOptions>? configure = null)
    {
        var author = await Archives.OpenAsync(server.Url, new() { Timeout = TimeSpan.FromSeconds(2) }, configure: configure);
        author.Dispatch(new Noted("before the cut"));
        await Archives.ConfirmAsync(author);
        await author.CutAsync(Archives.Everything, Cancel);
        author.Dispatch(new Noted("after the cut"));
        await Archives.ConfirmAsync(author);
        return author;
    }
}
