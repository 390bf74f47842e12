using System.Text;
using Microsoft.Data.Sqlite;
using Scuttlegen.Sqlite;
using Scuttlegen.Wire;

namespace Scuttlegen.Tests;

/// <summary>Tests how <see cref="SqliteFeedStorage"/> keeps a cut, and deletes what is forgotten.</summary>
public sealed class CutStorageTests : IDisposable
{
    private const string Secret = "the text that has to be forgotten";

    private static readonly Dictionary<Source, ulong> Nothing = [];

    private readonly TemporaryFolder _folder = new();
    private readonly Source _a = Batches.NewSource();
    private readonly Source _b = Batches.NewSource();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(1)]
    [InlineData(CutTable.PieceSize)]
    [InlineData(10_000_001)]
    public async Task A_cut_is_read_back_unchanged(int length)
    {
        var cut = MakeCut(length, Part(_a, 7), Part(_b, 9, hasBranches: true));
        await using var storage = await OpenAsync(Log);
        Assert.Null(await storage.ReadCutAsync(Cancel));
        await storage.WriteCutAsync(MakeCut(3 * CutTable.PieceSize), Nothing, Cancel);
        await storage.WriteCutAsync(cut, Nothing, Cancel);
        AssertSame(cut, await storage.ReadCutAsync(Cancel));
        await using var copy = await OpenAsync(_folder.Snapshot(Log, "copy.db"));
        AssertSame(cut, await copy.ReadCutAsync(Cancel));
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        AssertSame(cut, await storage.ReadCutAsync(Cancel));
    }

    [Fact]
    public async Task The_format_rises_with_the_first_cut()
    {
        await using var storage = await OpenAsync(Log);
        await storage.AppendAsync([Make(_a, 1)], Cancel);
        await storage.DisposeAsync();
        Assert.Equal((1L, 0L), (Ask("PRAGMA user_version"), Ask("SELECT count(*) FROM sqlite_schema WHERE name = 'cut'")));
        await storage.OpenAsync(Batches.Store, Cancel);
        await storage.WriteCutAsync(MakeCut(10), Nothing, Cancel);
        await storage.DisposeAsync();
        Assert.Equal(2L, Ask("PRAGMA user_version"));
    }

    [Fact]
    public async Task An_opening_reads_only_batches_that_the_cut_does_not_cover()
    {
        List<StoredBatch> batches = [Make(_a, 1, 3), Make(_b, 1), Make(_a, 4), Make(_b, 2), Make(_a, 5, 2), Make(_b, 3)];
        await using var storage = await OpenAsync(Log);
        await storage.AppendAsync(batches, Cancel);
        Batches.AssertSame(batches, await ReadAfterCutAsync(storage));

        // Sequence 5 of a is inside of a batch, so that batch is not covered.
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 5), Part(_b, 2)), Nothing, Cancel);
        var later = Make(_a, 7);
        await storage.AppendAsync([later], Cancel);
        Batches.AssertSame([batches[4], batches[5], later], await ReadAfterCutAsync(storage));
        Batches.AssertSame([.. batches, later], await Batches.ReadAllAsync(storage));

        // Another cut may cover less of a feed.
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 7), Part(_b, 2, hasBranches: true)), Nothing, Cancel);
        Batches.AssertSame([batches[1], batches[3], batches[5]], await ReadAfterCutAsync(storage));
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        Batches.AssertSame([batches[1], batches[3], batches[5]], await ReadAfterCutAsync(storage));
    }

    [Fact]
    public async Task Forgotten_batches_are_deleted_and_later_ones_stay_in_order()
    {
        var batches = Enumerable.Range(1, 3000).Select(i => Make(i % 3 == 0 ? _a : _b, (ulong)i)).ToList();
        await using var storage = await OpenAsync(Log);
        await storage.AppendAsync(batches, Cancel);
        var forgotten = new Dictionary<Source, ulong> { [_a] = 2000, [_b] = 1000 };
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 2500), Part(_b, 1000)), forgotten, Cancel);
        var left = batches.Where(batch => BatchTable.RangeOf(batch.Header.Span).First > forgotten[batch.Source]).ToList();
        Batches.AssertSame(left, await Batches.ReadAllAsync(storage));

        // The last batch is forgotten too, and another one is appended.
        forgotten = new Dictionary<Source, ulong> { [_a] = 3000, [_b] = 2000 };
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 3000), Part(_b, 2000)), forgotten, Cancel);
        await storage.AppendAsync([Make(_a, 3001)], Cancel);
        left = [.. left.Where(batch => BatchTable.RangeOf(batch.Header.Span).First > forgotten[batch.Source]), Make(_a, 3001)];
        Batches.AssertSame(left, await Batches.ReadAllAsync(storage));
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        Batches.AssertSame(left, await Batches.ReadAllAsync(storage));
        Batches.AssertSame(left, await ReadAfterCutAsync(storage));
    }

    [Fact]
    public async Task Batches_after_a_log_that_was_forgotten_as_a_whole_are_kept()
    {
        await using var storage = await OpenAsync(Log);
        await storage.AppendAsync([Make(_a, 1), Make(_a, 2)], Cancel);
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 2)), new Dictionary<Source, ulong> { [_a] = 2 }, Cancel);
        await storage.AppendAsync([Make(_a, 3), Make(_a, 4)], Cancel);
        Batches.AssertSame([Make(_a, 3), Make(_a, 4)], await ReadAfterCutAsync(storage));
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        Batches.AssertSame([Make(_a, 3), Make(_a, 4)], await ReadAfterCutAsync(storage));
    }

    /// <summary>Short batches fill pages, which SQLite divides; long ones have pages of their own.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(9000)]
    public async Task Nothing_is_left_of_forgotten_batches_in_any_file(int padding)
    {
        await using var storage = await FillAsync(padding);
        await storage.WriteStateAsync(Encoding.UTF8.GetBytes(Secret), Cancel);
        Assert.NotEmpty(FindSecret());
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 300)), new Dictionary<Source, ulong> { [_a] = 300 }, Cancel);
        Assert.Empty(FindSecret());
        Assert.Equal(300, (await Batches.ReadAllAsync(storage)).Count);
        await storage.DisposeAsync();
        Assert.Empty(FindSecret());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Nothing_is_left_of_an_erased_branch_in_any_file(bool isShared)
    {
        await using IFeedStorage storage = isShared ? new NamedLog(Log, "test", movedFrom: null) : new SqliteFeedStorage(Log);
        await storage.OpenAsync(Batches.Store, Cancel);
        var secret = Make(_a, 2) with { Body = Encoding.UTF8.GetBytes(Secret) };
        StoredBatch[] kept = [Make(_b, 1), Make(_a, 2), Make(_a, 3) with { Body = new byte[2_000_000] }];
        await storage.AppendAsync([Make(_a, 1), kept[0], secret, kept[1], kept[2]], Cancel);
        var erased = new BatchSet();
        erased.Add(secret);

        await new BranchDeletion(storage).WriteCutAsync(MakeCut(10, Part(_a, 1)), new() { [_a] = 1 }, erased, Cancel);

        Assert.Empty(FindSecret());
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        Batches.AssertSame(kept, await Batches.ReadAllAsync(storage));
    }

    [Fact]
    public async Task An_earlier_snapshot_is_gone_once_anything_is_forgotten()
    {
        await using var storage = await OpenAsync(Log);
        var snapshot = new byte[200_000];
        for (var at = 0; at < snapshot.Length - 100; at += 1000) Encoding.UTF8.GetBytes(Secret, snapshot.AsSpan(at));
        await storage.WriteCutAsync(MakeCut(10) with { Snapshot = snapshot }, Nothing, Cancel);
        await storage.WriteCutAsync(MakeCut(10), new Dictionary<Source, ulong> { [_a] = 1 }, Cancel);
        Assert.Empty(FindSecret());
    }

    [Fact]
    public async Task An_opening_after_a_crash_finishes_forgetting()
    {
        await using var storage = await FillAsync(padding: 0);
        using (var reading = new Statement(storage.File.Database, Log, "SELECT id FROM source"))
        {
            // SQLite refuses to write the file anew while a statement runs. The transaction before that succeeds.
            Assert.True(reading.Step());
            await Assert.ThrowsAsync<FeedStorageException>(async () => await storage.WriteCutAsync(
                MakeCut(10, Part(_a, 300)), new Dictionary<Source, ulong> { [_a] = 300 }, Cancel));
        }

        var crashed = _folder.Snapshot(Log, "crashed.db");
        await storage.DisposeAsync();
        foreach (var file in Directory.GetFiles(Path.GetDirectoryName(Log)!, "log.db*")) File.Delete(file);
        Assert.NotEmpty(FindSecret());
        await File.WriteAllTextAsync(crashed + "-vacuum", Secret, Cancel);

        await using var again = await OpenAsync(crashed);
        await again.BeginReplayAsync(Cancel);
        Assert.Equal(300, (await ReadAfterCutAsync(again)).Count);
        await again.EndReplayAsync(Cancel);
        Assert.Empty(FindSecret());
        await again.DisposeAsync();
        Assert.Empty(FindSecret());
        Assert.Empty(Directory.GetFiles(Path.GetDirectoryName(crashed)!, "*-vacuum*"));
    }

    /// <summary>Version 0.2.0 may have finished forgetting after the crash. It does not know the file.</summary>
    [Fact]
    public async Task Each_opening_deletes_the_copy_that_a_crash_has_left()
    {
        await File.WriteAllTextAsync(Log + "-vacuum", Secret, Cancel);
        await using var storage = await OpenAsync(Log);
        await storage.BeginReplayAsync(Cancel);
        await storage.EndReplayAsync(Cancel);
        Assert.Empty(FindSecret());
    }

    [Fact]
    public async Task A_backup_that_is_written_meanwhile_is_complete()
    {
        await using var storage = await FillAsync(padding: 9000);
        var backup = storage.BackupAsync(_folder.Path("backup.db"), Cancel);
        await storage.WriteCutAsync(MakeCut(100_000, Part(_a, 300)), new Dictionary<Source, ulong> { [_a] = 300 }, Cancel);
        await backup;
        await using var copy = await OpenAsync(_folder.Path("backup.db"));
        Assert.Equal(await copy.ReadCutAsync(Cancel) is null ? 600 : 300, (await Batches.ReadAllAsync(copy)).Count);
    }

    [Fact]
    public async Task A_missing_batch_is_still_noticed()
    {
        await using var storage = await FillAsync(padding: 0);
        await storage.WriteCutAsync(MakeCut(10, Part(_a, 300)), new Dictionary<Source, ulong> { [_a] = 200 }, Cancel);
        await storage.DisposeAsync();
        Assert.Equal(0L, Ask("DELETE FROM batch WHERE id = 500; SELECT 0"));
        await storage.OpenAsync(Batches.Store, Cancel);
        var damaged = await Assert.ThrowsAsync<FeedStorageException>(() => ReadAfterCutAsync(storage));
        Assert.Equal(FeedStorageError.Damaged, damaged.Error);
    }

    [Fact]
    public async Task A_damaged_snapshot_is_not_returned()
    {
        await using var storage = await OpenAsync(Log);
        await storage.WriteCutAsync(MakeCut(200_000), Nothing, Cancel);
        await storage.DisposeAsync();
        Assert.Equal(0L, Ask("UPDATE cut SET bytes = zeroblob(length(bytes)) WHERE id = 3; SELECT 0"));
        await storage.OpenAsync(Batches.Store, Cancel);
        var damaged = await Assert.ThrowsAsync<FeedStorageException>(async () => await storage.ReadCutAsync(Cancel));
        Assert.Equal(FeedStorageError.Damaged, damaged.Error);
    }

    private static async Task<SqliteFeedStorage> OpenAsync(string path)
    {
        var storage = new SqliteFeedStorage(path);
        await storage.OpenAsync(Batches.Store, Cancel);
        return storage;
    }

    /// <summary>Opens a log in which source a has written 300 batches with the secret, and source b 300 others in between.</summary>
    private async Task<SqliteFeedStorage> FillAsync(int padding)
    {
        var storage = await OpenAsync(Log);
        for (ulong i = 1; i <= 300; i++)
        {
            var secret = Make(_a, i) with { Body = Encoding.UTF8.GetBytes($"{i}: {Secret}" + new string('.', padding)) };
            await storage.AppendAsync([secret, Make(_b, i)], Cancel);
        }

        return storage;
    }

    /// <summary>The files in the folder that hold the secret. The lock file of an open log cannot be read.</summary>
    private List<string> FindSecret() =>
    [
        .. Directory.GetFiles(Path.GetDirectoryName(Log)!)
            .Where(file => !file.EndsWith("-lock", StringComparison.Ordinal))
            .Where(file => OpenFiles.Read(file).AsSpan().IndexOf(Encoding.UTF8.GetBytes(Secret)) >= 0),
    ];

    private long Ask(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={Log};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return (long)command.ExecuteScalar()!;
    }

    private static async Task<List<StoredBatch>> ReadAfterCutAsync(SqliteFeedStorage storage)
    {
        var batches = new List<StoredBatch>();
        await foreach (var batch in storage.ReadAfterCutAsync(Cancel)) batches.Add(batch);
        return batches;
    }

    private static CoveredPart Part(Source source, ulong sequence, bool hasBranches = false) =>
        new(source, sequence, sequence + 100, Enumerable.Repeat((byte)sequence, 32).ToArray(), hasBranches);

    private static StoredCut MakeCut(int length, params CoveredPart[] covered)
    {
        var snapshot = new byte[length];
        new Random(length).NextBytes(snapshot);
        return new StoredCut(new byte[] { 1, 2, (byte)length }, snapshot, [.. covered]);
    }

    private static StoredBatch Make(Source source, ulong first, ulong count = 1)
    {
        var header = new CborWriter(new byte[20]);
        header.WriteArrayHeader(2);
        header.WriteUInt64(first);
        header.WriteUInt64(count);
        return new StoredBatch(source, first, header.Written.ToArray(), new byte[] { (byte)first, 7 }, default);
    }

    private static void AssertSame(StoredCut expected, StoredCut? actual)
    {
        Assert.NotNull(actual);
        Assert.True(expected.Record.Span.SequenceEqual(actual.Record.Span));
        Assert.True(expected.Snapshot.Span.SequenceEqual(actual.Snapshot.Span));
        Assert.Equal(expected.Covered.Select(Describe), actual.Covered.Select(Describe));
    }

    private static string Describe(CoveredPart part) =>
        $"{part.Source} {part.Sequence} {part.Time} {Convert.ToHexString(part.ChainHash.Span)} {part.HasBranches}";
}
