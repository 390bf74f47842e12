using System.Text;
using Scuttlegen.Backups;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>Flips seeded bits in the pages of a log. <c>SCUTTLEGEN_FLIPPED_BITS</c> sets their number for each use.</summary>
public sealed class DamagedIndexTests : IAsyncLifetime
{
    // The index of so many batches has several leaves and a root.
    private const int Written = 1100, Values = 40;
    private const int PageSize = DamagedPages.PageSize;

    // The first byte of a page says what it is (https://sqlite.org/fileformat2.html#b_tree_pages).
    private static readonly byte[] IndexPages = [0x02, 0x0a], TablePages = [0x05, 0x0d];

    private static readonly int Flips =
        int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_FLIPPED_BITS"), out var asked) ? asked : QuickRun.Shorten(40);

    private readonly TemporaryFolder _folder = new();
    private readonly LogRecorder _log = new();
    private readonly InMemoryNetwork _network = new();
    private readonly Dictionary<string, byte[]> _files = [];

    public static TheoryData<string> Uses => ["history", "closed history", "new peer", "append", "backup", "compaction", "values"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public async ValueTask InitializeAsync()
    {
        var storage = new SqliteFeedStorage(Log);
        await using (var store = await OpenAsync(storage))
        {
            storage.File.Execute("PRAGMA synchronous = OFF");
            for (var i = 0; i < Written; i++) await store.DispatchAsync(new Added(1), Cancel);
            for (var i = 0; i < Values; i++) await storage.WriteValueAsync($"test/{i}", Encoding.ASCII.GetBytes($"{i}"), Cancel);
        }

        foreach (var file in (string[])[Log, Log + "-state", Log + "-lock"]) _files[file] = await File.ReadAllBytesAsync(file, Cancel);
    }

    public ValueTask DisposeAsync()
    {
        _log.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory, AllCases]
    [MemberData(nameof(Uses))]
    public async Task No_flipped_bit_in_an_index_stops_a_store_or_changes_a_result(string use)
    {
        var damaged = 0;
        foreach (var flip in FlipBits(IndexPages, seed: use.Length))
        {
            var damage = FindDamage();
            damaged += damage is null ? 0 : 1;
            Assert.True(damage is null or { IsOnlyInIndexes: true }, $"{flip}: {damage}");

            var failure = await Record.ExceptionAsync(() => UseAsync(use));
            Assert.True(failure is null, $"{flip}, {damage}: {failure}\n{string.Join('\n', _log.Warnings.TakeLast(2))}");
            if (use == "backup") Assert.Null(FindDamage());
        }

        Assert.InRange(damaged, Flips / 2, Flips);
        if (use == "backup") Assert.Equal(damaged, _log.Count(Microsoft.Extensions.Logging.LogLevel.Warning, "was rebuilt"));
    }

    [Fact]
    public async Task A_rebuild_never_hides_a_flipped_bit_in_a_table()
    {
        var refused = 0;
        foreach (var flip in FlipBits(TablePages, seed: 1))
        {
            var failure = await Record.ExceptionAsync(() => UseAsync("backup"));
            if (failure is FeedStorageException { Error: FeedStorageError.Damaged or FeedStorageError.OtherStore })
            {
                refused++;
                continue;
            }

            failure ??= await Record.ExceptionAsync(() => UseAsync("history")) ?? await Record.ExceptionAsync(() => UseAsync("values"));
            Assert.True(failure is null, $"{flip}: {failure}");
        }

        Assert.InRange(refused, Flips / 2, Flips);
    }

    /// <summary>Many large values take the quicker check. After a kill, nothing proves the write-ahead log of a shared file.</summary>
    [Theory, AllCases]
    [InlineData(0, false)]
    [InlineData(0, true)]
    [InlineData(17, false)]
    public async Task No_flipped_bit_in_the_index_of_a_shared_file_hides_an_update(int mebibytes, bool isKilled)
    {
        const int appends = 230;
        var (path, source) = (_folder.Path("shared.db"), Batches.NewSource());
        await using (var log = new NamedLog(path, "name", movedFrom: null))
        {
            await log.OpenAsync(Batches.Store, Cancel);

            // A header is an array that begins with the first sequence and the number of updates.
            for (ushort i = 1; i <= appends; i++)
                await log.AppendAsync([Batches.Make(source, i) with { Header = (byte[])[0x82, 0x18, (byte)(i + 23), 1] }], Cancel);
            for (var i = 0; i < mebibytes; i++) await log.WriteValueAsync($"file/{i}", new byte[1 << 20], Cancel);
        }

        _files.Clear();
        _files[Log] = await File.ReadAllBytesAsync(path, Cancel);
        await using (var log = new NamedLog(path, "name", movedFrom: null))
        {
            await log.OpenAsync(Batches.Store, Cancel);
            await log.WriteValueAsync("last", new byte[1], Cancel);
            if (isKilled) _files[Log + "-wal"] = await File.ReadAllBytesAsync(path + "-wal", Cancel);
        }

        foreach (var flip in FlipBits(IndexPages, seed: mebibytes).Take(mebibytes == 0 ? Flips : Flips / 4))
        {
            await using var log = new NamedLog(Log, "name", movedFrom: null);
            await log.OpenAsync(Batches.Store, Cancel);
            Assert.True((await Batches.ReadAllAsync(log)).Count == appends, flip);
        }
    }

    /// <summary>Each step leaves the log with one other bit flipped: in a page's header, in its list of cells, or in a cell.</summary>
    private IEnumerable<string> FlipBits(byte[] kinds, int seed)
    {
        var (random, intact) = (new Random(seed), _files[Log]);
        var pages = Enumerable.Range(1, (intact.Length / PageSize) - 1).Where(page => kinds.Contains(intact[page * PageSize])).ToList();
        for (var i = 0; i < Flips; i++)
        {
            var start = pages[random.Next(pages.Count)] * PageSize;
            var cells = (intact[start + 3] << 8) + intact[start + 4];
            var content = Math.Min((intact[start + 5] << 8) + intact[start + 6], PageSize - 1);
            var offset = (i % 4) switch
            {
                0 => random.Next(12),
                1 => 8 + random.Next(2 * cells),
                _ => random.Next(content, PageSize),
            };

            var bit = random.Next(8);
            var bytes = intact.ToArray();
            bytes[start + offset] ^= (byte)(1 << bit);
            File.Delete(Log + "-wal");
            foreach (var (file, saved) in _files) File.WriteAllBytes(file, file == Log ? bytes : saved);
            yield return $"Bit {bit} of byte {offset} in page {(start / PageSize) + 1}";
        }
    }

    private async Task UseAsync(string use)
    {
        var storage = new SqliteFeedStorage(Log);
        await using var store = await OpenAsync(storage);
        switch (use)
        {
            case "history":
                Assert.Equal(Written, store.History.Count(static update => update.Action is Added));
                break;
            case "closed history":
                await store.DisposeAsync();
                Assert.Equal(Written, store.History.Count(static update => update.Action is Added));
                break;
            case "new peer":
                await using (var peer = await OpenAsync(new InMemoryFeedStorage()))
                    await Eventually.Holds(() => peer.History.Count == Written || store.Health.Fault is not null);
                break;
            case "append":
                await store.DispatchAsync(new Added(0), Cancel);
                await storage.RecordAsync(Source.NewIncarnation(store.Source.Peer), [], Cancel);
                break;
            case "backup":
                await ((IBackupSource)storage).BackupAsync(_folder.Path($"backup-{Guid.NewGuid()}"), Cancel);
                break;
            case "compaction":
                await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Cancel);
                await store.FlushAsync(Cancel);
                break;
            default:
                await storage.WriteValueAsync("test/0", "0"u8.ToArray(), Cancel);
                Assert.Equal(Values, (await storage.ListKeysAsync("test/", Cancel)).Count);
                for (var i = 0; i < Values; i++)
                    Assert.Equal(Encoding.ASCII.GetBytes($"{i}"), await storage.ReadValueAsync($"test/{i}", Cancel));
                break;
        }

        Assert.Null(store.Health.Fault);
        Assert.Equal(Written + 1, store.State.Value);
    }

    private StructuralDamage? FindDamage()
    {
        using var reader = LogReader.Open(Log);
        return reader.FindStructuralDamage();
    }

    private ValueTask<LedgerStore> OpenAsync(IFeedStorage storage) => LedgerStore.OpenAsync(
        o =>
        {
            var options = o.AllowUnsigned().UseTransport(_network.Connect()) with { LoggerFactory = _log };
            return storage is SqliteFeedStorage file ? options.UseSqlite(file) : options with { StorageFactory = _ => storage };
        },
        new LedgerTable { HashesStates = true, RulesHash = "1" });
}
