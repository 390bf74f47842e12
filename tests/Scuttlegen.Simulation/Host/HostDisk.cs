using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.Data.Sqlite;
using Scuttlegen.Rooms;

namespace Scuttlegen.Simulation.Host;

/// <summary>The host's folder: its own tables in a SQLite database in memory, and the logs of its rooms.</summary>
internal sealed class HostDisk : IDisposable
{
    public const string Owner = "host";

    private readonly SqliteConnection _tables = new("Data Source=:memory:");
    private readonly Dictionary<string, StrongBox<LogContent>> _logs = [];

    private HostDisk() => _tables.Open();

    public bool IsFull { get; set; }

    /// <summary>Whether each write checks the room's epoch, as in PostgreSQL.</summary>
    public bool IsShared { get; set; }

    public static Genesis GenesisOf(string room) => Genesis.Create(SimulatedProcess.KeyOf(Owner), room, nonce: new byte[Genesis.NonceSize]);

    public static async Task<HostDisk> CreateAsync(SimulatedProcess installer, IEnumerable<string> rooms)
    {
        var disk = new HostDisk();
        await disk._tables.ExecuteAsync(SqliteFolder.Schema + HostTables.Create(HostTables.Added));
        foreach (var room in rooms)
        {
            disk._logs[room] = LogFile.Create(installer.World, Owner);
            await new RoomList(disk.OpenIn(installer), build: "").AddAsync(room, GenesisOf(room), isDue: true);
        }

        return disk;
    }

    public LogContent LogOf(string room) => _logs[room].Value!;

    public Database OpenIn(SimulatedProcess process) => new Opened(this, process);

    /// <summary>Takes a snapshot, and marks it as the guide on restoring says.</summary>
    public async Task<HostDisk> BackUpAsync()
    {
        var copy = new HostDisk();
        _tables.BackupDatabase(copy._tables);
        await RestoreList.NoteRestoredAsync(copy._tables);
        foreach (var room in _logs.Keys) copy._logs[room] = new(LogOf(room) with { IsCopy = true });
        return copy;
    }

    /// <summary>Hides the table <c>decided_kind</c> behind an empty one, or shows it again. Backups hold the real one.</summary>
    public Task HideDecidedKindsAsync(bool hides) => _tables.ExecuteAsync(hides
        ? "CREATE TEMP TABLE IF NOT EXISTS decided_kind AS SELECT * FROM main.decided_kind LIMIT 0"
        : "DROP TABLE IF EXISTS temp.decided_kind");

    public void Dispose() => _tables.Dispose();

    /// <summary>Statements take no time, because a starting host blocks its thread for them.</summary>
    private sealed class Opened(HostDisk disk, SimulatedProcess process) : Database
    {
        public override Task<T> UseAsync<T>(Func<DbConnection, Task<T>> work) =>
            process.Killed.IsCompleted ? new TaskCompletionSource<T>().Task : work(disk._tables);

        public override Task<T> InTransactionAsync<T>(object?[] subjects, Func<DbConnection, Task<T>> work) => UseAsync(work);

        public override IFeedStorage CreateLog(ListedRoom room, Action<Exception> lost) => new LogFile(
            disk._logs[room.Name],
            () => disk.IsFull ? throw new IOException("The disk is full.")
                : disk.IsShared ? WorkIfLastAsync(room, lost) : process.WorkAsync());

        public override Task ImportAsync(string room, string path, StoreId store, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public override Task DeleteLogAsync(DbConnection connection, string room) => Task.FromResult(disk._logs.Remove(room));

        public override void Dispose()
        {
        }

        /// <summary>Like a log in PostgreSQL, it also tells its room.</summary>
        private async Task WorkIfLastAsync(ListedRoom room, Action<Exception> lost)
        {
            await process.WorkAsync();
            if (await new DutyList(this).IsLastOpeningAsync(room)) return;
            var cause = new IOException("Another instance has the room.");
            lost(cause);
            throw cause;
        }
    }
}
