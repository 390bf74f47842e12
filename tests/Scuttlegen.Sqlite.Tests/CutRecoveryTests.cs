using Microsoft.Data.Sqlite;
using Scuttlegen.Sqlite;

namespace Scuttlegen.Tests;

/// <summary>Recovers damaged logs that were cut.</summary>
public sealed class CutRecoveryTests : IDisposable
{
    private const int Covered = 500;
    private const int Later = 20;

    private static readonly StoreId LedgerId = StoreId.Create("Ledger", "");

    private readonly TemporaryFolder _folder = new();
    private Ledger _state = Ledger.Initial;
    private Source _source;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_intact_cut_and_the_updates_after_it_are_kept(bool forgets)
    {
        await WriteAsync(forgets);
        Overwrite(0, new byte[100]);
        var report = await SqliteFeedStorage.RecoverAsync(Log, LedgerId, Cancel);
        Assert.True(report.FoundNoLoss, report.ToString());
        Assert.Equal((_source, Covered + (ulong)Later), (Assert.Single(report.Feeds).Source, report.Feeds[0].Kept));
        await AssertOpensAsync(Later);
    }

    [Fact]
    public async Task All_updates_are_kept_if_the_snapshot_is_damaged()
    {
        await WriteAsync(forgets: false);
        Sql("UPDATE cut SET bytes = zeroblob(length(bytes)) WHERE kind = 1");
        var report = await SqliteFeedStorage.RecoverAsync(Log, LedgerId, Cancel);
        Assert.Equal(Covered + (ulong)Later, Assert.Single(report.Feeds).Kept);
        await AssertOpensAsync(Covered + Later);
    }

    [Fact]
    public async Task Later_updates_wait_if_the_snapshot_is_damaged_and_the_covered_updates_are_forgotten()
    {
        await WriteAsync(forgets: true);
        Sql("UPDATE cut SET bytes = zeroblob(length(bytes)) WHERE kind = 1");
        var report = await SqliteFeedStorage.RecoverAsync(Log, LedgerId, Cancel);
        Assert.Equal(new RecoveredFeed(_source, Kept: 0, Dropped: 0, Problem: null) { Waiting = Later }, Assert.Single(report.Feeds));
        Assert.Equal((true, false), (report.IsCutLost, report.FoundNoLoss));
        _state = Ledger.Initial;
        await AssertOpensAsync(0);
    }

    /// <summary>After a crash, forgotten updates may still be in free pages, where a recovery looks too.</summary>
    [Fact]
    public async Task A_recovery_does_not_bring_back_forgotten_updates()
    {
        await WriteAsync(forgets: false);
        await using (var storage = new SqliteFeedStorage(Log))
        {
            await storage.OpenAsync(LedgerId, Cancel);
            using var reading = new Statement(storage.File.Database, Log, "SELECT id FROM source");
            Assert.True(reading.Step());
            var cut = await storage.ReadCutAsync(Cancel);
            await Assert.ThrowsAsync<FeedStorageException>(
                async () => await storage.WriteCutAsync(cut!, new Dictionary<Source, ulong> { [_source] = Covered }, Cancel));
        }

        await SqliteFeedStorage.RecoverAsync(Log, LedgerId, Cancel);
        await using (var storage = new SqliteFeedStorage(Log))
        {
            await storage.OpenAsync(LedgerId, Cancel);
            Assert.Equal(Later, (await Batches.ReadAllAsync(storage)).Count);
        }

        await AssertOpensAsync(Later);
    }

    [Fact]
    public async Task A_cut_log_of_another_store_is_refused()
    {
        await WriteAsync(forgets: true);
        var refused = await Assert.ThrowsAsync<FeedStorageException>(() => SqliteFeedStorage.RecoverAsync(Log, Batches.Store, Cancel));
        Assert.Equal(FeedStorageError.OtherStore, refused.Error);
        await AssertOpensAsync(Later);
    }

    /// <summary>Writes a log with a cut and some updates after it.</summary>
    private async Task WriteAsync(bool forgets)
    {
        await using (var store = await OpenAsync())
        {
            _source = store.Source;
            for (var i = 0; i < Covered; i++) await store.DispatchAsync(new Added(i), Cancel);
            await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel);
            for (var i = 0; i < Later; i++) await store.DispatchAsync(new Added(i), Cancel);
            _state = store.State;
        }

        if (!forgets) return;
        await using var storage = new SqliteFeedStorage(Log);
        await storage.OpenAsync(LedgerId, Cancel);
        var cut = await storage.ReadCutAsync(Cancel);
        await storage.WriteCutAsync(cut!, new Dictionary<Source, ulong> { [_source] = Covered }, Cancel);
        Assert.Equal(Later, (await Batches.ReadAllAsync(storage)).Count);
    }

    private async Task<LedgerStore> OpenAsync() =>
        await LedgerStore.OpenAsync(o => o.UseSqlite(Log), new LedgerTable { HashesStates = true });

    private async Task AssertOpensAsync(int updates)
    {
        await using var store = await OpenAsync();
        Assert.Equal(updates, store.History.Count);
        Assert.True(_state.SameAs(store.State));
    }

    private void Overwrite(int at, byte[] bytes)
    {
        using var file = File.OpenWrite(Log);
        file.Position = at;
        file.Write(bytes);
    }

    private void Sql(string sql)
    {
        using var connection = new SqliteConnection($"Data Source={Log};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        Assert.True(command.ExecuteNonQuery() > 0);
    }
}
