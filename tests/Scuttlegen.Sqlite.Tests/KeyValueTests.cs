using System.Text;
using Microsoft.Data.Sqlite;
using Scuttlegen.Sqlite;
using Scuttlegen.Storage;
using Scuttlegen.Testing;

namespace Scuttlegen.Tests;

/// <summary>Tests what crashes, backups, erasure, damage and recovery do to the values in a log.</summary>
public sealed class KeyValueTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public Task The_storage_keeps_all_rules() => StorageRules.CheckAsync(name => new SqliteFeedStorage(_folder.Path(name)));

    [Fact]
    public async Task Only_a_write_adds_the_table_and_the_format_stays()
    {
        await using var storage = await OpenAsync(Log);
        await storage.DeleteValueAsync("a", Cancel);
        Assert.Empty(await DescribeAsync(storage));
        await storage.DisposeAsync();
        Assert.Equal(0, Ask("SELECT count(*) FROM sqlite_schema WHERE name = 'key_value'"));
        await Assert.ThrowsAsync<InvalidOperationException>(() => WriteAsync(storage, "a", "closed"));

        await storage.OpenAsync(Batches.Store, Cancel);
        await WriteAsync(storage, "a", "1");
        await storage.DisposeAsync();
        Assert.Equal((1, 1), (Ask("SELECT count(*) FROM key_value"), Ask("PRAGMA user_version")));
    }

    [Fact]
    public async Task Values_survive_a_crash_and_are_in_a_backup_that_remains_a_copy()
    {
        await using var storage = await OpenAsync(Log);
        await WriteAsync(storage, "a", "1");
        await WriteAsync(storage, "b", "2");
        await storage.DeleteValueAsync("b", Cancel);
        await using var crashed = await OpenAsync(_folder.Snapshot(Log, "crashed.db"));
        Assert.Equal(["a=1"], await DescribeAsync(crashed));

        await storage.BackupAsync(_folder.Path("backup.db"), Cancel);
        await using var backup = await OpenAsync(_folder.Path("backup.db"));
        await WriteAsync(backup, "c", "3");
        await backup.DisposeAsync();
        await backup.OpenAsync(Batches.Store, Cancel);
        Assert.Equal(["a=1", "c=3"], await DescribeAsync(backup));
        Assert.NotNull(await backup.DetectCopyAsync(Cancel));
    }

    [Fact]
    public async Task A_write_to_a_deleted_file_is_not_acknowledged()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows keeps open files where they are.");
        await using var storage = await OpenAsync(Log);
        await WriteAsync(storage, "a", "1");
        File.Delete(Log);
        Assert.Equal(FeedStorageError.Removed, (await Assert.ThrowsAsync<FeedStorageException>(() => WriteAsync(storage, "a", "2"))).Error);
    }

    [Fact]
    public async Task A_full_disk_leaves_the_previous_value()
    {
        await using var storage = await OpenAsync(Log);
        await WriteAsync(storage, "a", "1");
        storage.File.Execute("PRAGMA max_page_count = 20");
        var full = await Assert.ThrowsAsync<FeedStorageException>(() => WriteAsync(storage, "a", new string('x', 200_000)));
        Assert.Equal(FeedStorageError.Full, full.Error);
        await WriteAsync(storage, "b", "2");
        Assert.Equal(["a=1", "b=2"], await DescribeAsync(storage));
    }

    [Fact]
    public async Task Values_alone_do_not_let_the_write_ahead_log_grow_without_bound()
    {
        await using var storage = await OpenAsync(Log);
        for (var i = 0; i < 10; i++) await storage.WriteValueAsync($"{i}", new byte[IKeyValueStorage.MaxValueBytes], Cancel);
        Assert.InRange(new FileInfo(Log + "-wal").Length, 0, 6 * IKeyValueStorage.MaxValueBytes);
    }

    [Fact]
    public async Task A_cut_that_forgets_leaves_nothing_of_replaced_and_deleted_values()
    {
        await using var storage = await OpenAsync(Log);
        var source = Batches.NewSource();
        await storage.AppendAsync([Batches.Make(source, 1)], Cancel);
        await WriteAsync(storage, "replaced", "secret");
        await WriteAsync(storage, "deleted", string.Concat(Enumerable.Repeat("secret", 5000)));
        await WriteAsync(storage, "replaced", "public");
        await storage.DeleteValueAsync("deleted", Cancel);
        Assert.True(Holds("secret"u8));

        await storage.WriteCutAsync(new StoredCut(new byte[1], new byte[1], []), new Dictionary<Source, ulong> { [source] = 1 }, Cancel);
        Assert.False(Holds("secret"u8));
        Assert.Equal(["replaced=public"], await DescribeAsync(storage));

        bool Holds(ReadOnlySpan<byte> text)
        {
            var copy = _folder.Snapshot(Log, Guid.NewGuid().ToString());
            return File.ReadAllBytes(copy).AsSpan().IndexOf(text) >= 0 || File.ReadAllBytes(copy + "-wal").AsSpan().IndexOf(text) >= 0;
        }
    }

    [Fact]
    public async Task A_recovery_keeps_the_last_values_without_the_first_page_and_brings_back_no_deleted_one()
    {
        await using var storage = await OpenAsync(Log);
        var (longestKey, longest) = (new string('k', IKeyValueStorage.MaxKeyLength), new string('x', IKeyValueStorage.MaxValueBytes));
        await WriteAsync(storage, longestKey, longest);
        await WriteAsync(storage, "empty", "");
        for (var i = 0; i < 30; i++) await WriteAsync(storage, $"gone/{i}", new string('y', 1500));
        await WriteAsync(storage, "gone/0", "new");

        // Pages that this write-ahead log frees would otherwise stay in the file as they are.
        await storage.DisposeAsync();
        await storage.OpenAsync(Batches.Store, Cancel);
        for (var i = 1; i < 30; i++) await storage.DeleteValueAsync($"gone/{i}", Cancel);
        await storage.DisposeAsync();
        Change(bytes => bytes.AsSpan(0, DamagedPages.PageSize).Clear());

        var report = await SqliteFeedStorage.RecoverAsync(Log, Batches.Store, Cancel);
        Assert.True(report.FoundNoLoss, report.ToString());
        await storage.OpenAsync(Batches.Store, Cancel);
        Assert.Equal(["empty=", "gone/0=new", $"{longestKey}={longest}"], await DescribeAsync(storage));
    }

    [Fact]
    public async Task A_damaged_value_is_reported_by_reading_checking_and_recovering()
    {
        await using var storage = await OpenAsync(Log);
        await WriteAsync(storage, "a", "intact");
        await WriteAsync(storage, "b", "rotten");
        await storage.DisposeAsync();
        Check();
        Change(bytes => bytes[bytes.AsSpan().IndexOf("rotten"u8)] ^= 1);

        var before = await File.ReadAllBytesAsync(Log, Cancel);
        Assert.Contains("the checksum of the value 'b'", Assert.Throws<FeedStorageException>(Check).Message, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllBytesAsync(Log, Cancel));
        await storage.OpenAsync(Batches.Store, Cancel);
        Assert.Equal(FeedStorageError.Damaged, (await Assert.ThrowsAsync<FeedStorageException>(() => DescribeAsync(storage))).Error);
        await storage.DisposeAsync();

        var report = await SqliteFeedStorage.RecoverAsync(Log, Batches.Store, Cancel);
        Assert.Equal((1, false), (report.UnreadableValues, report.FoundNoLoss));
        await storage.OpenAsync(Batches.Store, Cancel);
        Assert.Equal(["a=intact"], await DescribeAsync(storage));
    }

    [Theory]
    [InlineData("key_value", 2)]
    [InlineData("sqlite_autoindex_key_value_1", 0)]
    public async Task A_lost_page_of_the_table_is_counted_and_one_of_the_index_loses_nothing(string name, int lost)
    {
        await using var storage = await OpenAsync(Log);
        await WriteAsync(storage, "a", "1");
        await WriteAsync(storage, "b", "2");
        await storage.DisposeAsync();
        var page = Ask($"SELECT rootpage FROM sqlite_schema WHERE name = '{name}'");
        Change(bytes => bytes.AsSpan((page - 1) * DamagedPages.PageSize, DamagedPages.PageSize).Clear());

        Assert.Equal(FeedStorageError.Damaged, Assert.Throws<FeedStorageException>(Check).Error);
        Assert.Equal(lost, (await SqliteFeedStorage.RecoverAsync(Log, Batches.Store, Cancel)).UnreadableValues);
        await storage.OpenAsync(Batches.Store, Cancel);
        Assert.Equal(2 - lost, (await DescribeAsync(storage)).Count);
    }

    private static async Task<SqliteFeedStorage> OpenAsync(string path)
    {
        var storage = new SqliteFeedStorage(path);
        await storage.OpenAsync(Batches.Store, Cancel);
        return storage;
    }

    private static Task WriteAsync(SqliteFeedStorage storage, string key, string text) =>
        storage.WriteValueAsync(key, Encoding.ASCII.GetBytes(text), Cancel).AsTask();

    private static async Task<List<string>> DescribeAsync(SqliteFeedStorage storage)
    {
        List<string> values = [];
        foreach (var key in await storage.ListKeysAsync("", Cancel))
            values.Add($"{key}={Encoding.ASCII.GetString((await storage.ReadValueAsync(key, Cancel))!)}");
        return values;
    }

    /// <summary>Does what <c>scuttlegen log verify</c> does.</summary>
    private void Check()
    {
        using var reader = LogReader.Open(Log);
        reader.CheckValues(Cancel);
        if (reader.FindStructuralDamage() is { } damage) throw SqliteErrors.Damaged(Log, damage.Description);
    }

    private void Change(Action<byte[]> damage)
    {
        var bytes = File.ReadAllBytes(Log);
        damage(bytes);
        File.WriteAllBytes(Log, bytes);
    }

    private int Ask(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={Log};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return (int)(long)command.ExecuteScalar()!;
    }
}
