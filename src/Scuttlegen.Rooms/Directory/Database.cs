using Microsoft.Data.Sqlite;

namespace Scuttlegen.Rooms;

/// <summary>One connection to the SQLite file of a host. Each statement is durable when it returns. Any thread may call it.</summary>
internal sealed class Database : IDisposable
{
    // "Scrm"
    private const int ApplicationId = 0x5363726D, FormatVersion = 1;

    // due counts the reasons why a room may have unfinished work. updates is the most that the room had at a closing.
    private const string Schema = """
        CREATE TABLE host (id INTEGER PRIMARY KEY CHECK (id = 1), build TEXT NOT NULL) STRICT;
        INSERT INTO host VALUES (1, '');
        CREATE TABLE room (
          name TEXT PRIMARY KEY,
          genesis BLOB NOT NULL,
          version BLOB NOT NULL,
          due INTEGER NOT NULL,
          updates INTEGER NOT NULL DEFAULT 0,
          resumes INTEGER NOT NULL DEFAULT 0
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

    private readonly Lock _gate = new();
    private readonly SqliteConnection _connection;
    private bool _isDisposed;

    /// <exception cref="IOException">Another process uses the file, or it is not that of a host.</exception>
    public Database(string path)
    {
        var options = new SqliteConnectionStringBuilder { DataSource = path, Pooling = false, DefaultTimeout = 1 };
        _connection = new SqliteConnection(options.ConnectionString);
        try
        {
            Open();
        }
        catch (Exception failure) when (failure is SqliteException or IOException)
        {
            _connection.Dispose();
            throw new IOException($"The list of rooms '{path}' cannot be opened. Only one process can use it. {failure.Message}", failure);
        }
    }

    /// <summary>Runs a statement with the parameters <c>@0</c>, <c>@1</c> and so on, and returns the number of changed rows.</summary>
    public int Execute(string sql, params object[] values) => Use(sql, values, static command => command.ExecuteNonQuery());

    public List<T> Query<T>(string sql, Func<SqliteDataReader, T> read, params object[] values) => Use(sql, values, command =>
    {
        using var reader = command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read()) rows.Add(read(reader));
        return rows;
    });

    public T InTransaction<T>(Func<T> work)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            using var transaction = _connection.BeginTransaction();
            var result = work();
            transaction.Commit();
            return result;
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _connection.Dispose();
        }
    }

    private void Open()
    {
        _connection.Open();
        Execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON");
        InTransaction(() => (Ask("PRAGMA application_id"), Ask("PRAGMA user_version")) switch
        {
            (0, 0) => Execute($"{Schema} PRAGMA application_id = {ApplicationId}; PRAGMA user_version = {FormatVersion}"),
            (ApplicationId, FormatVersion) => 0,
            (ApplicationId, _) => throw new IOException("A later version of Scuttlegen has written it."),
            _ => throw new IOException("It is the database of another application."),
        });

        long Ask(string sql) => Query(sql, static row => row.GetInt64(0))[0];
    }

    private T Use<T>(string sql, object[] values, Func<SqliteCommand, T> run)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            using var command = _connection.CreateCommand();
#pragma warning disable CA2100 // All statements are constants.
            command.CommandText = sql;
#pragma warning restore CA2100
            foreach (var (index, value) in values.Index())
                command.Parameters.AddWithValue($"@{index}", value is PeerId id ? ToBytes(id) : value);
            return run(command);
        }
    }

    private static byte[] ToBytes(PeerId id)
    {
        var bytes = new byte[PeerId.Size];
        id.CopyTo(bytes);
        return bytes;
    }
}
