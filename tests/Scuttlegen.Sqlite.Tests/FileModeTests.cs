using System.Runtime.Versioning;
using Scuttlegen.Tests;

namespace Scuttlegen.Sqlite.Tests;

[UnsupportedOSPlatform("windows")]
public sealed class FileModeTests : IDisposable
{
    private const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly TemporaryFolder _folder = new();

    public FileModeTests() => Assert.SkipWhen(OperatingSystem.IsWindows(), "Files have no modes.");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Log => _folder.Path("log.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_new_log_and_all_files_beside_it_are_private() =>
        Assert.Equal(Expect(Private), await WriteAndListAsync());

    [Theory]
    [InlineData(Private)]
    [InlineData(Private | UnixFileMode.GroupRead)]
    [InlineData(Private | UnixFileMode.GroupRead | UnixFileMode.GroupWrite)]
    [InlineData(Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead)]
    public async Task An_existing_log_keeps_its_mode_and_gives_it_to_new_files_beside_it(UnixFileMode mode)
    {
        await CreateLogAsync(mode);

        Assert.Equal(Expect(mode), await WriteAndListAsync());
    }

    [Fact]
    public async Task A_recovered_log_keeps_its_mode()
    {
        var id = await CreateLogAsync(Private | UnixFileMode.GroupRead);

        await SqliteFeedStorage.RecoverAsync(Log, id, Cancel);

        Assert.Equal(Private | UnixFileMode.GroupRead, File.GetUnixFileMode(Log));
    }

    [Fact]
    public async Task Backups_are_private_even_if_their_log_is_not()
    {
        await CreateLogAsync(Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead);
        var (storage, folder) = (new SqliteFeedStorage(Log), _folder.Path("backups"));
        await using var store = await LedgerStore.OpenAsync(o => o.UseSqlite(storage) with { Backups = new() { Folder = folder } });

        await storage.BackupAsync(_folder.Path("by-hand.db"), Cancel);
        await Eventually.Holds(() => Directory.Exists(folder) && Directory.GetFiles(folder, "*.db").Any(IsWritten));

        Assert.Equal(Private, File.GetUnixFileMode(_folder.Path("by-hand.db")));
        Assert.Equal(Private, File.GetUnixFileMode(Directory.GetFiles(folder, "*.db")[0]));
        Assert.Equal(Private | UnixFileMode.UserExecute, File.GetUnixFileMode(folder));

        static bool IsWritten(string file) => new FileInfo(file).Length > 0;
    }

    private static SortedDictionary<string, UnixFileMode> Expect(UnixFileMode mode) =>
        new(StringComparer.Ordinal) { ["log.db"] = mode, ["log.db-lock"] = mode, ["log.db-state"] = mode, ["log.db-wal"] = mode };

    private async Task<StoreId> CreateLogAsync(UnixFileMode mode)
    {
        var store = await LedgerStore.OpenAsync(o => o.UseSqlite(Log));
        store.Dispatch(new Added(1));
        await store.DisposeAsync();
        File.SetUnixFileMode(Log, mode);
        File.Delete(Log + "-lock");
        return store.StoreId;
    }

    /// <summary>Lists the files while the store is open, and after it has saved its state.</summary>
    private async Task<SortedDictionary<string, UnixFileMode>> WriteAndListAsync()
    {
        var modes = new SortedDictionary<string, UnixFileMode>(StringComparer.Ordinal);
        var table = new LedgerTable { HashesStates = true, RulesHash = "1" };
        await using (var store = await LedgerStore.OpenAsync(o => o.UseSqlite(Log), table))
        {
            await store.DispatchAsync(new Added(1), Cancel);
            List();
            for (var i = 0; i < 2000; i++) store.Dispatch(new Added(i));
        }

        List();
        return modes;

        void List()
        {
            foreach (var file in new FileInfo(Log).Directory!.GetFiles()) modes[file.Name] = file.UnixFileMode;
        }
    }
}
