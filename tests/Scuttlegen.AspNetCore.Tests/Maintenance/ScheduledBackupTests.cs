using Microsoft.Extensions.Logging;
using Scuttlegen.Backups;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Maintenance;

/// <summary>A store that backs up its log each day, and keeps two backups.</summary>
public sealed class ScheduledBackupTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly LedgerTable _table = new() { Name = $"ledger-{Guid.NewGuid():N}", HashesStates = true, RulesHash = "1" };
    private readonly PeerId _peer = PeerId.NewRandom();
    private readonly RunningClock _clock = new();
    private readonly LogRecorder _log = new();

    private string Backups => Path.Combine(_folder.FullName, "backups");

    private string[] Files => [.. Directory.GetFiles(Backups).Order(StringComparer.Ordinal)];

    private int Made => _log.Count(LogLevel.Information, "was backed up");

    public void Dispose()
    {
        _log.Dispose();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(900, 901, 3)]
    [InlineData(-900, -899, -898)]
    public async Task The_newest_backups_stay_even_with_a_wrong_clock(params int[] days)
    {
        await using (var store = await OpenAsync())
        {
            await CheckUntilAsync(() => Made == 1);
            foreach (var (index, day) in days.Index())
            {
                await store.DispatchAsync(new Added(10));
                _clock.DaysAhead = day;
                await CheckUntilAsync(() => Made == index + 2);
            }
        }

        var values = await Task.WhenAll(Files.Select(RestoreAsync));
        Assert.Equal([21, 31], values);
    }

    [Fact]
    public async Task A_restart_keeps_the_age_and_deletes_only_the_remains_of_a_crash()
    {
        await using (var before = await OpenAsync())
        {
            await before.DispatchAsync(new Added(1));
            await CheckUntilAsync(() => Made == 1);
        }

        var first = Assert.Single(Files);
        File.Copy(first, $"{first}-before-upgrade");
        File.Copy(first, Path.Combine(Backups, "monday.db"));
        var kept = Files;
        var second = first.Replace("-000001-", "-000002-", StringComparison.Ordinal);
        await File.WriteAllBytesAsync(second, [], TestContext.Current.CancellationToken);
        File.Copy(first, $"{second}-{Guid.NewGuid():N}");

        _clock.DaysAhead = 0.5;
        using var metrics = new MetricRecorder(_table.Name);
        await using (await OpenAsync()) await Eventually.Holds(() => metrics.Read("scuttlegen.backup.age") >= 43_200);
        Assert.Equal(kept, Files);
    }

    [Fact]
    public async Task A_failure_is_a_problem_until_a_backup_succeeds()
    {
        await File.WriteAllTextAsync(Backups, "A file is in the way.", TestContext.Current.CancellationToken);
        await using var store = await OpenAsync();
        await CheckUntilAsync(() => store.Health.Problems is [{ Name: "backup" }]);

        File.Delete(Backups);
        await CheckUntilAsync(() => store.Health.Problems.IsEmpty);
        Assert.Single(Files);
    }

    [Fact]
    public async Task A_backup_of_a_damaged_log_is_a_problem_and_displaces_no_good_one()
    {
        await using (var store = await OpenAsync())
        {
            await store.DispatchAsync(new Added(0x0123_4567_89ab_cdef));
            await CheckUntilAsync(() => Made == 1);
            for (var i = 0; i < 1000; i++) store.Dispatch(new Added(1));
        }

        // The next opening begins with the saved state, and does not read the first update.
        var (log, good) = (Path.Combine(_folder.FullName, "log.db"), Files);
        var bytes = await File.ReadAllBytesAsync(log, TestContext.Current.CancellationToken);
        for (int at; (at = bytes.AsSpan().IndexOf((byte[])[0x01, 0x23, 0x45, 0x67, 0x89])) >= 0;) bytes[at] ^= 1;
        await File.WriteAllBytesAsync(log, bytes, TestContext.Current.CancellationToken);

        _clock.DaysAhead = 1;
        await using var open = await OpenAsync();
        await Eventually.Holds(() => open.Health.Problems is [{ Name: "backup" }]);
        Assert.Equal(good, Files);
    }

    [Fact]
    public async Task A_new_log_of_the_same_key_leaves_the_backups_of_the_lost_one()
    {
        await using (await OpenAsync("lost.db")) await CheckUntilAsync(() => Made == 1);
        var ofLost = Assert.Single(Files);
        await using (await OpenAsync())
        {
            for (var day = 1; day <= 3; day++)
            {
                _clock.DaysAhead = day;
                await CheckUntilAsync(() => Made == day + 1);
            }
        }

        Assert.Contains(ofLost, Files);
        Assert.Equal(3, Files.Length);
    }

    [Fact]
    public void A_backup_may_not_fill_its_disk()
    {
        var folder = new BackupFolder(_folder.FullName, StoreId.Create("ledger", ""), _peer, log: [1]);
        folder.RequireSpaceFor(1);
        Assert.Throws<IOException>(() => folder.RequireSpaceFor(new DriveInfo(_folder.FullName).AvailableFreeSpace * 3 / 4));
    }

    [Fact]
    public async Task A_store_in_memory_does_not_open()
    {
        var opening = LedgerStore.OpenAsync(o => o with { Backups = new BackupOptions { Folder = Backups } });
        var refused = await Assert.ThrowsAsync<ArgumentException>(opening.AsTask);
        Assert.Contains("UseSqlite", refused.Message, StringComparison.Ordinal);
    }

    private ValueTask<LedgerStore> OpenAsync(string file = "log.db") => LedgerStore.OpenAsync(
        o => o.UseSqlite(Path.Combine(_folder.FullName, file)).UseSigner(_ => new TestSigner(_peer)) with
        {
            Backups = new BackupOptions { Folder = Backups, Keep = 2 },
            TimeProvider = _clock,
            LoggerFactory = _log,
        },
        _table);

    private async Task<long> RestoreAsync(string file)
    {
        await using var restored = await LedgerStore.OpenAsync(o => o.UseSqlite(file).UseSigner(_ => new TestSigner(_peer)), _table);
        return restored.State.Value;
    }

    private Task CheckUntilAsync(Func<bool> condition) => Eventually.Holds(() =>
    {
        _clock.FireTimers(PeriodicCheck.Interval);
        return condition();
    });
}
