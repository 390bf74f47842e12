using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>A store that opens a copied or restored log writes under a new source. A log that was only moved keeps its source.</summary>
public sealed class RestoredLogTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly InMemoryNetwork _network = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("ann.db");

    private string Backup => _folder.Path("backup.db");

    public void Dispose() => _folder.Dispose();

    public enum Restore
    {
        /// <summary>The backup takes the place of the log, which is deleted.</summary>
        Moved,

        /// <summary>The backup's bytes overwrite those of the log. The file itself stays the same one.</summary>
        WrittenOver,

        /// <summary>The backup is opened in its own place.</summary>
        OpenedElsewhere,
    }

    [Theory]
    [InlineData(Restore.Moved)]
    [InlineData(Restore.WrittenOver)]
    [InlineData(Restore.OpenedElsewhere)]
    public async Task A_restored_backup_causes_no_fork_and_gets_its_lost_updates_back(Restore restore)
    {
        await using var bob = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()));
        var forks = new List<StoreEvent>();
        using var events = bob.SubscribeToEvents(happened =>
        {
            if (happened is ForkDetected or FeedFrozen) forks.Add(happened);
        });
        var old = await WriteAsync(Log, 5);
        File.Copy(Log, Backup);
        Assert.Equal(old, await WriteAsync(Log, 5));
        await Eventually.Holds(() => bob.History.Count == 10);

        var log = restore == Restore.OpenedElsewhere ? Backup : Log;
        if (restore != Restore.OpenedElsewhere) File.Copy(Backup, Log, overwrite: true);
        if (restore == Restore.Moved) File.Move(Backup, Log, overwrite: true);

        // Open it twice. The second time it keeps the new source.
        Source restored;
        await using (var offline = await LedgerStore.OpenAsync(o => o.UseSqlite(log)))
        {
            restored = offline.Source;
            Assert.NotEqual(old, restored);
            Assert.Equal(old.Peer, restored.Peer);
            Assert.Equal(5, offline.History.Count);
            await offline.DispatchAsync(new Added(1), Cancel);
        }

        await using var online = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()).UseSqlite(log));
        Assert.Equal(restored, online.Source);
        await Eventually.Holds(
            () => bob.History.Count == 11 && online.History.Count == 11, () => $"{bob.History.Count} and {online.History.Count}");
        Assert.Equal(12, online.State.Value);
        Assert.Equal(10, online.History.Count(update => update.Source == old));
        Assert.Empty(forks);

        async Task<Source> WriteAsync(string path, int updates)
        {
            await using var store = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()).UseSqlite(path));
            for (var i = 0; i < updates; i++) await store.DispatchAsync(new Added(1), Cancel);
            await store.FlushAsync(Cancel);
            return store.Source;
        }
    }

    [Fact]
    public async Task A_backup_gets_a_new_incarnation_each_time_it_is_restored()
    {
        var sources = new HashSet<Source> { await WriteAsync() };
        File.Copy(Log, Backup);
        sources.Add(await WriteAsync());
        Assert.Single(sources);
        for (var i = 2; i <= 4; i++)
        {
            File.Copy(Backup, Log, overwrite: true);
            sources.Add(await WriteAsync());
            Assert.Equal(i, sources.Count);
        }
    }

    [Fact]
    public async Task A_copy_and_its_original_can_write_at_the_same_time()
    {
        var original = await WriteAsync();
        File.Copy(Log, Backup);
        await using var one = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()).UseSqlite(Log));
        await using var two = await LedgerStore.OpenAsync(o => o.AllowUnsigned().UseTransport(_network.Connect()).UseSqlite(Backup));
        Assert.Equal(original, one.Source);
        Assert.NotEqual(original, two.Source);
        await one.DispatchAsync(new Added(10), Cancel);
        await two.DispatchAsync(new Added(100), Cancel);
        await Eventually.Holds(() => one.State.Value == 112 && two.State.Value == 112);
        Assert.Equal(3, one.History.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_log_that_is_renamed_or_moved_keeps_its_source(bool withLock)
    {
        var source = await WriteAsync();
        var moved = Path.Combine(Directory.CreateDirectory(_folder.Path("elsewhere")).FullName, "renamed.db");
        File.Move(Log, moved);
        if (withLock) File.Move(Log + "-lock", moved + "-lock");
        await using var store = await LedgerStore.OpenAsync(o => o.UseSqlite(moved));
        Assert.Equal(source, store.Source);
        Assert.Single(store.History);
    }

    [Fact]
    public async Task A_log_of_the_first_release_keeps_its_source_and_later_copies_are_recognised()
    {
        var source = await WriteAsync();
        _folder.ForgetHome(Log);
        Assert.Equal(source, await WriteAsync());
        File.Copy(Log, Backup);
        Assert.Equal(source, await WriteAsync());
        await using var copy = await LedgerStore.OpenAsync(o => o.UseSqlite(Backup));
        Assert.NotEqual(source, copy.Source);
    }

    /// <summary>Version 0.2.0 wrote marks there, but did not name the file. The backup of a phone holds both log and marks.</summary>
    [Fact]
    public async Task A_log_from_a_system_without_file_identities_begins_one_new_incarnation()
    {
        var source = await WriteAsync();
        File.Copy(Log + "-lock", Backup);
        _folder.ForgetHome(Log);
        File.Move(Backup, Log + "-lock");
        var next = await WriteAsync();
        Assert.NotEqual(source, next);
        Assert.Equal(next, await WriteAsync());
    }

    [Fact]
    public async Task A_new_log_keeps_its_source_beside_the_lock_file_of_a_deleted_one()
    {
        await WriteAsync();
        File.Delete(Log);
        var source = await WriteAsync();
        Assert.Equal(source, await WriteAsync());
    }

    [Fact]
    public async Task A_copy_is_recognised_until_a_new_source_is_recorded()
    {
        await WriteAsync();
        File.Copy(Log, Backup);
        for (var i = 0; i < 2; i++)
        {
            // The first round ends before a new source is recorded, like a crash. The copy must still be recognised.
            await using var storage = new SqliteFeedStorage(Backup);
            var self = await storage.OpenAsync(StoreId.Create("Ledger", ""), Cancel);
            await storage.BeginReplayAsync(Cancel);
            Assert.Contains(Backup, await storage.DetectCopyAsync(Cancel), StringComparison.Ordinal);
            if (i == 1) await storage.RecordAsync(Source.NewIncarnation(self.Peer), [], Cancel);
            Assert.Equal(i == 0, await storage.DetectCopyAsync(Cancel) is not null);
        }
    }

    private async Task<Source> WriteAsync()
    {
        await using var store = await LedgerStore.OpenAsync(o => o.UseSqlite(Log));
        await store.DispatchAsync(new Added(1), Cancel);
        return store.Source;
    }
}
