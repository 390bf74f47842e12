using Scuttlegen.Backups;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

/// <summary>
/// Gives a step of a store's life no free page, then one, and so on until it succeeds. So each write that needs space fails in turn.
/// </summary>
public sealed class DiskSpaceTests : IDisposable
{
    private const int PageSize = DamagedPages.PageSize;

    // A store saves its state when it closes after 1,000 updates. The notes make that state several pages long.
    private const int Written = 1000;

    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };
    private static readonly string[] LastingFiles = ["ballast", "backup.db", "log.db", "log.db-lock", "log.db-state", "log.db-wal"];

    private readonly TemporaryFolder _folder = new();
    private readonly LogRecorder _log = new();

    public enum Step
    {
        Create,
        Dispatch,
        Save,
        Backup,
        CheckedBackup,
        Close,
        Open,
        Compact,
    }

    public static TheoryData<Step> Steps => [.. Enum.GetValues<Step>()];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _log.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [MemberData(nameof(Steps))]
    public async Task A_write_that_finds_no_space_loses_nothing_and_leaves_nothing_behind(Step step)
    {
        await using var disk = await MountAsync();
        var pages = 0;
        while (!await TryAsync(disk, step, (long)pages * PageSize)) pages++;
        Assert.InRange(pages, 1, 200);
    }

    [Theory]
    [InlineData("-state-new")]
    [InlineData("-vacuum")]
    public async Task An_opening_frees_the_space_of_a_file_that_a_killed_process_was_writing(string suffix)
    {
        await using var disk = await MountAsync();
        var path = disk.Path("log.db");
        await using (var store = await OpenAsync(o => o.UseSqlite(path))) await store.DispatchAsync(new Added(1), Cancel);
        string[] kept = [path + "-damaged-1", path + ".key-new", disk.Path("backup.db-new")];
        foreach (var file in kept) await File.WriteAllTextAsync(file, "kept", Cancel);
        disk.LeaveFree(0);
        File.Move(disk.Path("ballast"), path + suffix);

        await using var again = await OpenAsync(o => o.UseSqlite(path));
        await again.DispatchAsync(new Added(1), Cancel);
        Assert.Equal(3, again.State.Value);
        Assert.All(kept, static file => Assert.True(File.Exists(file)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_state_takes_at_most_half_of_the_free_space(bool isShared)
    {
        await using var disk = await MountAsync();
        var path = disk.Path("log.db");
        await using IFeedStorage storage = isShared ? new NamedLog(path, "name", movedFrom: null) : new SqliteFeedStorage(path);
        await storage.OpenAsync(Batches.Store, Cancel);
        for (var pages = 20; pages <= 100; pages += 20)
        {
            disk.LeaveFree(64 * PageSize);
            var state = new byte[pages * PageSize];
            var failure = await Record.ExceptionAsync(() => ((ISavedStates)storage).WriteStateAsync(state, Cancel).AsTask());
            Assert.True(failure is null or IOException, $"{failure}");
            Assert.InRange(disk.Free, 32 * PageSize, long.MaxValue);
        }
    }

    [Fact]
    public async Task A_shared_file_whose_index_hides_a_value_opens_only_once_there_is_room_to_rebuild_it()
    {
        await using var disk = await MountAsync();
        var path = disk.Path("log.db");
        await using (var store = await OpenAsync(o => o.UseSqlite(path, "name"))) await store.DispatchAsync(new Added(1), Cancel);

        // The table of values comes first in the file, and then its index.
        var bytes = await File.ReadAllBytesAsync(path, Cancel);
        bytes[bytes.AsSpan().LastIndexOf("name/tail/"u8) + 5] ^= 1;
        await File.WriteAllBytesAsync(path, bytes, Cancel);
        disk.LeaveFree(10 * PageSize);
        var refusal = await Assert.ThrowsAsync<FeedStorageException>(async () => await OpenAsync(o => o.UseSqlite(path, "name")));
        Assert.Equal(FeedStorageError.Full, refusal.Error);

        disk.Release();
        await using var again = await OpenAsync(o => o.UseSqlite(path, "name"));
        Assert.Equal(2, again.State.Value);
    }

    [Fact]
    public async Task A_save_that_fails_at_its_end_leaves_no_file()
    {
        var path = _folder.Path("log.db");
        Directory.CreateDirectory(path + "-state");
        await Assert.ThrowsAnyAsync<IOException>(() => new SqliteFeedStorage(path).WriteStateAsync(new byte[10], Cancel).AsTask());
        Assert.False(File.Exists(path + "-state-new"));
    }

    /// <summary>The bytes of the pages that the files of the open log take.</summary>
    private static long SizeOfLog(SmallDisk disk) => new DirectoryInfo(disk.Path("")).GetFiles()
        .Where(static file => file.Name is "log.db" or "log.db-lock" or "log.db-wal")
        .Sum(static file => (file.Length + PageSize - 1) / PageSize * PageSize);

    /// <returns>Whether the step has succeeded with that much free space.</returns>
    private async Task<bool> TryAsync(SmallDisk disk, Step limited, long free)
    {
        foreach (var file in Directory.GetFiles(disk.Path(""))) File.Delete(file);
        _log.Entries.Clear();
        await using var log = new SqliteFeedStorage(disk.Path("log.db"));
        var life = new Life(this, disk, log);
        foreach (var step in Enum.GetValues<Step>().TakeWhile(step => step != limited)) await life.TakeAsync(step);

        var sizeOfLog = SizeOfLog(disk);
        disk.LeaveFree(free);
        var failure = await Record.ExceptionAsync(() => life.TakeAsync(limited));
        var hasSucceeded = failure is null && !_log.Warnings.Any();
        if (limited is Step.Save or Step.Backup or Step.CheckedBackup && failure is not null)
        {
            // The open store writes its local values in the background, and these may take space meanwhile.
            var taken = free - disk.Free;
            Assert.InRange(taken, 0, SizeOfLog(disk) - sizeOfLog);
        }

        await life.CloseAsync();

        var context = $"{limited} with {free / PageSize} free pages: {failure}";
        Assert.True(failure is null or StoreFaultedException or FeedStorageException { Error: not FeedStorageError.Damaged }, context);
        Assert.Empty(Directory.GetFiles(disk.Path("")).Select(Path.GetFileName).Except(LastingFiles));
        Assert.DoesNotContain(_log.Warnings, static text => text.Contains("damaged", StringComparison.Ordinal));

        disk.Release();
        await using var store = await OpenAsync(o => o.UseSqlite(disk.Path("log.db")));
        Assert.True(store.State.Notes.Count >= life.Acknowledged, context);
        await store.DispatchAsync(new Added(1), Cancel);
        return hasSucceeded;
    }

    private async Task<SmallDisk> MountAsync()
    {
        var disk = await SmallDisk.CreateAsync(_folder, wantsReal: true, size: "2m");
        if (!disk.IsReal) QuickRun.LeaveOut("mount a small file system");
        Assert.SkipUnless(disk.IsReal, "This process may not mount a file system.");
        return disk;
    }

    private ValueTask<LedgerStore> OpenAsync(Func<StoreOptions, StoreOptions> configure) => LedgerStore.OpenAsync(
        o => configure(o with { LoggerFactory = _log }), new LedgerTable { HashesStates = true, RulesHash = "1" });

    /// <summary>A store that takes the steps in their order.</summary>
    private sealed class Life(DiskSpaceTests test, SmallDisk disk, SqliteFeedStorage storage)
    {
        private LedgerStore? _store;
        private int _dispatched;

        public int Acknowledged { get; private set; }

        public async Task TakeAsync(Step step)
        {
            if (step is Step.Create or Step.Open) _store = await test.OpenAsync(o => o.UseSqlite(storage));
            if (step is Step.Dispatch) await DispatchAsync();
            if (step is Step.Save) await storage.WriteStateAsync(new byte[5 * PageSize], Cancel);
            if (step is Step.Backup) await storage.BackupAsync(disk.Path("backup.db"), Cancel);
            if (step is Step.CheckedBackup) await ((IBackupSource)storage).BackupAsync(disk.Path("backup.db"), Cancel);
            if (step is Step.Close) await CloseAsync();
            if (step is Step.Compact) await _store!.CutAsync(Everything, Cancel);
            File.Delete(disk.Path("backup.db"));
        }

        /// <summary>Closes the store, and then reads the log as its history does.</summary>
        public async Task CloseAsync()
        {
            if (_store is not { } store) return;
            _store = null;
            var closing = await Record.ExceptionAsync(() => store.DisposeAsync().AsTask());
            Assert.Equal(store.State.Notes.Count < _dispatched, closing is StoreFaultedException);
            if (store.History.Count < Written) return;

            var stored = storage.Read(store.Source, 1, Written);
            Assert.True(BatchTable.AreWhole(stored, 1, Written) || store.Health.Fault is not null, $"{stored.Count} batches were read.");
        }

        private async Task DispatchAsync()
        {
            for (var i = 1; i <= Written; i++)
            {
                _store!.Dispatch(new Noted($"note {i,20}"));
                _dispatched = i;
                if (i % 250 != 0) continue;
                await _store.FlushAsync(Cancel);
                Acknowledged = i;
            }
        }
    }
}
