using System.Globalization;
using NATS.Client.Core;
using NATS.Client.JetStream;

namespace Scuttlegen.Nats.Tests;

/// <summary>The cost of deleting many entries, and the data that stays in the server's files.</summary>
public sealed class ArchiveCompactionTests
{
    private const long Secret = 0x1234567890ABCDEF;

    private static readonly NatsArchiveOptions Fast = new() { FastCompaction = true };
    private static readonly CutOptions UpToNow = new() { OlderThan = TimeSpan.Zero }, UpToYesterday = new() { OlderThan = new(24, 0, 0) };

    private readonly Calendar _calendar = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Fast_compaction_of_interleaved_feeds_writes_little_and_keeps_their_tails()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Reads the server's counters in /proc.");
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        await using (var a = await Archives.OpenAsync(server.Url, Fast, configure: WithCalendar))
        await using (var b = await Archives.OpenAsync(server.Url, Fast, configure: WithCalendar))
        await using (var c = await Archives.OpenAsync(server.Url, Fast, configure: WithCalendar))
        {
            await WriteEntriesAsync(60, a, b, c);
            _calendar.SkipTwoDays();
            await WriteEntriesAsync(5, a, b, c);
            await Eventually.Holds(() => a.History.Count == 195);
            var size = new DirectoryInfo(server.Folder).GetFiles("*.blk", SearchOption.AllDirectories).Sum(static file => file.Length);
            var before = CountWrittenBytes(server);

            await a.CutAsync(UpToYesterday, Cancel);
            await Archives.ConfirmAsync(a);

            Assert.InRange(CountWrittenBytes(server) - before, 1, 10 * size);
        }

        Assert.Equal(15, (await client.Archive.ListAsync(Cancel)).Count);
        await ReadAsync(server.Url, added: 195);
    }

    [Fact]
    public async Task Fast_compaction_works_in_a_cluster()
    {
        await using var cluster = await Archives.Cluster.StartAsync();
        await using (var author = await Archives.OpenAsync(cluster.Url, Fast with { Replicas = 3 }))
        {
            await WriteEntriesAsync(20, author);
            await author.CutAsync(UpToNow, Cancel);
            await WriteEntriesAsync(1, author);
        }

        await using var client = await Archives.Client.ConnectAsync(cluster.Servers[0]);
        await NatsServer.UntilAsync(async () => (await client.Archive.ListAsync(Cancel)).Count == 1);
        await ReadAsync(cluster.Url, added: 21);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_erasure_leaves_only_what_a_fast_compaction_has_deleted(bool isFast)
    {
        await using var server = await Archives.StartAsync();
        var disk = new InMemoryFeedStorage();
        await using (var author = await OpenAsync(server, disk, isFast ? Fast : new()))
        {
            await WriteSecretAsync(author, Secret);
            author.Dispatch(new Added(Secret + 2000 - author.State.Value));
            await author.CutAsync(UpToNow, Cancel);
            await Archives.ConfirmAsync(author);
            Assert.True(Archives.IsInFiles(server, Secret + 2000));
            author.Dispatch(new Multiplied(0));
            await WriteSecretAsync(author, Secret + 1000);

            await author.CutAsync(Archives.Everything, Cancel);
            await Archives.ConfirmAsync(author);
        }

        Assert.Equal(isFast, Archives.IsInFiles(server, Secret));
        Assert.False(Archives.IsInFiles(server, Secret + 1000));
        Assert.False(Archives.IsInFiles(server, Secret + 2000));
        if (!isFast) return;

        // The guide's way to remove the rest.
        await using var connection = new NatsConnection(new NatsOpts { Url = server.Url });
        await new NatsJSContext(connection).DeleteStreamAsync(Archives.Stream, Cancel);
        await Eventually.Holds(() => !Directory.Exists(Path.Combine(server.Folder, "jetstream", "$G", "streams", $".{Archives.Stream}")));
        await using (var author = await OpenAsync(server, disk, Fast)) await Archives.ConfirmAsync(author);
        Assert.False(Archives.IsInFiles(server, Secret));
        await ReadAsync(server.Url, added: -1);
    }

    [Fact]
    public async Task A_peer_with_fast_compaction_overwrites_the_rest_of_an_interrupted_erasure()
    {
        await using var server = await Archives.StartAsync();
        await using (var archive = new PausedArchive(server.Url))
        await using (var cutter = await OpenAsync(archive))
        {
            await WriteEntriesAsync(20, cutter);
            await WriteSecretAsync(cutter, Secret);
            var steps = 0;
            archive.BeforeRemove = () => ++steps == 1 ? Task.CompletedTask : throw new IOException("The peer has crashed.");
            await cutter.CutAsync(Archives.Everything, Cancel);
            await Archives.FailAsync(cutter);
        }

        Assert.True(Archives.IsInFiles(server, Secret));
        await using var other = await Archives.OpenAsync(server.Url, Fast);
        await Eventually.Holds(() => other.Statistics.UpdatesCut == 22);

        // Even if an ordinary compaction replaces the erasing one.
        other.Dispatch(new Added(1));
        await other.CutAsync(UpToNow, Cancel);
        await Archives.ConfirmAsync(other);

        Assert.False(Archives.IsInFiles(server, Secret));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task New_updates_are_archived_between_deletions(bool coversEntryInPart)
    {
        await using var server = await Archives.StartAsync();
        await using var client = await Archives.Client.ConnectAsync(server);
        var (added, lacking) = (40, new List<int>());
        await using (var observer = await LedgerStore.OpenAsync(
            o => WithCalendar(o).AllowUnsigned().UseNats(server.Url), new LedgerTable { HashesStates = true }))
        await using (var archive = new PausedArchive(server.Url))
        await using (var author = await OpenAsync(archive))
        {
            await WriteEntriesAsync(added, author);

            // While one entry is held up, the updates gather for the next one.
            var (held, released) = (new TaskCompletionSource(), new TaskCompletionSource());
            archive.BeforeAppend = () => held.TrySetResult() ? released.Task : Task.CompletedTask;
            await AddDurablyAsync();
            await held.Task.WaitAsync(Eventually.Patience, Cancel);
            await AddDurablyAsync();
            _calendar.SkipTwoDays();
            if (coversEntryInPart) await AddDurablyAsync();
            released.SetResult();
            await Archives.ConfirmAsync(author);
            archive.BeforeRemove = async () =>
            {
                lacking.Add(added - (int)(await client.Archive.ListAsync(Cancel))[^1].Sequence);
                await AddDurablyAsync();
            };

            await author.CutAsync(UpToYesterday, Cancel);
            await Archives.ConfirmAsync(author);

            // Other peers get only durable updates.
            Task AddDurablyAsync()
            {
                author.Dispatch(new Added(1));
                added++;
                return Eventually.Holds(() => observer.State.Value == Ledger.Initial.Value + added);
            }
        }

        Assert.Equal(new int[coversEntryInPart ? 4 : 3], lacking);
        var entries = await client.Archive.ListAsync(Cancel);
        Assert.Equal(added - 42, entries.Sum(static entry => (int)(entry.Sequence - entry.FirstSequence + 1)));
        await ReadAsync(server.Url, added);
    }

    private static async Task WriteEntriesAsync(int count, params LedgerStore[] authors)
    {
        foreach (var author in Enumerable.Range(0, count).SelectMany(_ => authors))
        {
            author.Dispatch(new Added(1));
            await Archives.ConfirmAsync(author);
        }
    }

    private static Task WriteSecretAsync(LedgerStore author, long secret)
    {
        author.Dispatch(new Added(secret));
        author.Dispatch(new Added(-secret));
        return Archives.ConfirmAsync(author);
    }

    /// <summary>The bytes that the server has written to files and sockets. The name of its ports file ends with its process id.</summary>
    private static long CountWrittenBytes(NatsServer server)
    {
        var process = Path.GetFileNameWithoutExtension(Directory.GetFiles(server.Folder, "*.ports").Single()).Split('_')[^1];
        var counter = File.ReadLines($"/proc/{process}/io").Single(static line => line.StartsWith("wchar", StringComparison.Ordinal));
        return long.Parse(counter.Split(' ')[1], CultureInfo.InvariantCulture);
    }

    private static ValueTask<LedgerStore> OpenAsync(NatsServer server, IFeedStorage disk, NatsArchiveOptions archive) =>
        Archives.OpenAsync(server.Url, archive, configure: o => o with { StorageFactory = _ => disk });

    private ValueTask<LedgerStore> OpenAsync(PausedArchive archive) =>
        LedgerStore.OpenAsync(o => WithCalendar(o).AllowUnsigned().UseTransport(archive), new LedgerTable { HashesStates = true });

    private async Task ReadAsync(string url, int added)
    {
        await using var reader = await Archives.OpenAsync(url, configure: WithCalendar);
        await Eventually.Holds(() => reader.State.Value == Ledger.Initial.Value + added, () => reader.State.ToString());
    }

    private StoreOptions WithCalendar(StoreOptions options) => options with { TimeProvider = _calendar };

    /// <summary>Real timers, with a date that can jump.</summary>
    private sealed class Calendar : TimeProvider
    {
        private int _days;

        public void SkipTwoDays() => Interlocked.Add(ref _days, 2);

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(Volatile.Read(ref _days));
    }
}
