using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Data.Sqlite;
using Scuttlegen.Sqlite;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>A folder with one SQLite file for the host's tables, and one for each room. Only one process can use it.</summary>
internal sealed class SqliteFolder : Database
{
    /// <summary>The file with the host's tables.</summary>
    public const string ListFile = "rooms.db";

    /// <summary>The file that says that the rooms were moved to PostgreSQL.</summary>
    public const string MovedFile = "moved";

    // "Scrm"
    private const int ApplicationId = 0x5363726D, FormatVersion = 1;

    private const string ConnectionSettings =
        "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; "
        + "PRAGMA secure_delete = ON";

    // due counts the reasons why a room may have unfinished work. updates is the most that the room had at a closing. epoch counts its
    // openings, and holder names the instance that has it open. The package Scuttlegen.Postgres has the same tables.
    internal const string Schema = """
        CREATE TABLE host (id INTEGER PRIMARY KEY CHECK (id = 1), build TEXT NOT NULL) STRICT;
        INSERT INTO host VALUES (1, '');
        CREATE TABLE room (
          name TEXT PRIMARY KEY,
          genesis BLOB NOT NULL,
          version BLOB NOT NULL,
          due INTEGER NOT NULL,
          updates INTEGER NOT NULL DEFAULT 0,
          resumes INTEGER NOT NULL DEFAULT 0,
          epoch INTEGER NOT NULL DEFAULT 0,
          holder TEXT NOT NULL DEFAULT ''
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX due_room ON room (name) WHERE due > 0;
        CREATE TABLE person (id BLOB PRIMARY KEY, claims BLOB NOT NULL, removed_at INTEGER) STRICT, WITHOUT ROWID;
        CREATE TABLE device (
          key BLOB PRIMARY KEY, person BLOB NOT NULL, connected_at INTEGER NOT NULL, is_removed INTEGER NOT NULL DEFAULT 0
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX device_of_person ON device (person);
        CREATE TABLE member (person BLOB NOT NULL, room TEXT NOT NULL, PRIMARY KEY (person, room)) STRICT, WITHOUT ROWID;
        CREATE INDEX member_of_room ON member (room);
        CREATE TABLE file (
          room TEXT NOT NULL,
          reference TEXT NOT NULL,
          person BLOB NOT NULL,
          bytes INTEGER NOT NULL,
          state INTEGER NOT NULL,
          unnamed_since INTEGER,
          PRIMARY KEY (room, reference)
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX file_of_person ON file (person, bytes) WHERE state = 0;
        CREATE INDEX file_to_delete ON file (state) WHERE state IN (1, 2);
        CREATE TABLE file_scan (room TEXT PRIMARY KEY, version BLOB NOT NULL, next_at INTEGER NOT NULL) STRICT, WITHOUT ROWID;
        CREATE INDEX next_file_scan ON file_scan (next_at);
        """;

#pragma warning disable CA2213 // The semaphore never creates a wait handle.
    private readonly SemaphoreSlim _turn = new(1);
#pragma warning restore CA2213
    private readonly string _folder;
    private readonly SqliteConnection _connection;
    private bool _isClosed, _isDisposed;

    private SqliteFolder(string folder)
    {
        var path = Path.Combine(_folder = folder, ListFile);
        _connection = new(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false, DefaultTimeout = 1 }.ConnectionString);
    }

    /// <exception cref="IOException">Another process uses the folder, or it is not that of a host.</exception>
    public static async Task<Database> OpenAsync(string folder)
    {
        PrivateFiles.CreateFolder(folder);
        var opened = new SqliteFolder(folder);
        try
        {
            await opened.PrepareAsync().ConfigureAwait(false);
            return opened;
        }
        catch (Exception failure) when (failure is SqliteException or IOException or UnauthorizedAccessException)
        {
            opened.Dispose();
            var hint = failure.GetBaseException() is SqliteException ? "Only one process can use it. " : "";
            var path = Path.Combine(folder, ListFile);
            throw new IOException($"The list of rooms '{path}' cannot be opened. {hint}{failure.Message}", failure);
        }
    }

    /// <summary>The file of a room. Its folder is one of 256, so that no folder gets too large.</summary>
    public static string PathOf(string folder, string room) =>
        Path.Combine(folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(room)), 0, 1), $"room-{room}.db");

    public override async Task<T> UseAsync<T>(Func<DbConnection, Task<T>> work)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (_isClosed) await ConnectAsync().ConfigureAwait(false);
            return await work(_connection).ConfigureAwait(false);
        }
        catch (SqliteException failure)
        {
            throw new IOException(failure.Message, failure);
        }
        finally
        {
            if (_isClosed) _connection.Close();
            _turn.Release();
        }
    }

    public override Task<T> InTransactionAsync<T>(object?[] subjects, Func<DbConnection, Task<T>> work) => UseAsync(async connection =>
    {
        using var transaction = _connection.BeginTransaction();
        var result = await work(connection).ConfigureAwait(false);
        transaction.Commit();
        return result;
    });

    public override IFeedStorage CreateLog(ListedRoom room, Action<Exception> lost) => new SqliteFeedStorage(PreparePath(room.Name));

    public override async Task ImportAsync(string room, string path, StoreId store, CancellationToken cancellationToken)
    {
        var isCopied = File.Exists(PathOf(_folder, room));
        if (!isCopied && !File.Exists(path)) throw new FileNotFoundException($"There is no log '{path}'.", path);
        var log = new SqliteFeedStorage(isCopied ? PathOf(_folder, room) : path);
        await using var closing = log.ConfigureAwait(false);
        await log.OpenAsync(store, cancellationToken).ConfigureAwait(false);
        if (!isCopied) await log.BackupAsync(PreparePath(room), cancellationToken).ConfigureAwait(false);
    }

    // With secure_delete, the free pages that 0.3.0 has left would stay as they are.
    public override Task ScrubAsync() => ExecuteAsync("VACUUM; PRAGMA wal_checkpoint(TRUNCATE)");

    public override Task FlushAsync() => ExecuteAsync("PRAGMA wal_checkpoint(TRUNCATE)");

    public override async Task DeleteLogAsync(DbConnection connection, string room)
    {
        var log = new SqliteFeedStorage(PathOf(_folder, room));
        await using (log.ConfigureAwait(false)) await ((IFeedStorage)log).DeleteAsync().ConfigureAwait(false);
    }

    public override async Task CloseFilesAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            _isClosed = true;
            _connection.Close();

            // The folder may now be moved or emptied. A later call must not create the file again.
            var settings = new SqliteConnectionStringBuilder(_connection.ConnectionString) { Mode = SqliteOpenMode.ReadWrite };
            _connection.ConnectionString = settings.ConnectionString;
        }
        finally
        {
            _turn.Release();
        }
    }

    public override void Dispose()
    {
        _turn.Wait();
        try
        {
            _isDisposed = true;
            _connection.Dispose();
        }
        finally
        {
            _turn.Release();
        }
    }

    private string PreparePath(string room)
    {
        var path = PathOf(_folder, room);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        return path;
    }

    private Task<int> ConnectAsync()
    {
        _connection.Open();
        return _connection.ExecuteAsync(ConnectionSettings);
    }

    private async Task PrepareAsync()
    {
        // Two hosts with copies of one log would contradict each other.
        if (File.Exists(Path.Combine(_folder, MovedFile)))
            throw new IOException($"The rooms were moved to PostgreSQL. If no host has used them there, delete the file '{MovedFile}'.");
        PrivateFiles.CreateIfMissing(Path.Combine(_folder, ListFile));
        await UseAsync(_ => ConnectAsync()).ConfigureAwait(false);
        await InTransactionAsync([], async connection =>
        {
            const string Sql = "SELECT * FROM pragma_application_id, pragma_user_version";
            return (await connection.QueryAsync(Sql, static row => (row.GetInt64(0), row.GetInt64(1))).ConfigureAwait(false))[0] switch
            {
                (0, 0) => await connection
                    .ExecuteAsync($"{Schema} PRAGMA application_id = {ApplicationId}; PRAGMA user_version = {FormatVersion}")
                    .ConfigureAwait(false),
                (ApplicationId, FormatVersion) => 0,
                (ApplicationId, _) => throw new IOException("A later version of Scuttlegen has written it."),
                _ => throw new IOException("It is the database of another application."),
            };
        }).ConfigureAwait(false);
        await InTransactionAsync([], static sql => sql.ExecuteAsync(HostTables.Create(HostTables.Added) + SignInList.Migration))
            .ConfigureAwait(false);

        // Nothing else shows that a snapshot was restored, or that the files were overwritten.
        var restored = Path.Combine(_folder, "restored");
        if (File.Exists(restored)) await InTransactionAsync([], RestoreList.NoteRestoredAsync).ConfigureAwait(false);
        File.Delete(restored);
    }
}
