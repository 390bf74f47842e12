using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Scuttlegen.Sqlite;

/// <summary>A log's file, opened for good: nobody else can, until it is disposed.</summary>
internal sealed class LogFile : IDisposable
{
    /// <summary>"Scut", in the file's header.</summary>
    public const int ApplicationId = 0x53637574;

    /// <summary>The format of a log that was never cut.</summary>
    public const int FormatVersion = 1;

    /// <summary>
    /// The format of a log that begins with a cut. Raise it with every change that an older version of this package would misread.
    /// </summary>
    public const int CutFormatVersion = 2;

    // replays counts those that were begun and never ended.
    // Nothing is unique about a batch: of a feed that forked two may stand at one place, and whoever wrote them may have given both the same checksum. first_sequence is in the
    // header too; its own column is for people who look into the file.
    private const string Schema = """
        CREATE TABLE source (id INTEGER PRIMARY KEY, source BLOB NOT NULL UNIQUE) STRICT;
        CREATE TABLE log (id INTEGER PRIMARY KEY CHECK (id = 1), store BLOB NOT NULL, self INTEGER NOT NULL REFERENCES source (id), replays INTEGER NOT NULL DEFAULT 0) STRICT;
        CREATE TABLE batch (
          id INTEGER PRIMARY KEY,
          source INTEGER NOT NULL REFERENCES source (id),
          first_sequence INTEGER NOT NULL,
          chain_before INTEGER NOT NULL,
          header BLOB NOT NULL,
          body BLOB NOT NULL,
          signature BLOB NOT NULL,
          checksum INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE proof (source INTEGER PRIMARY KEY REFERENCES source (id), record BLOB NOT NULL, checksum INTEGER NOT NULL) STRICT;
        """;

    private readonly LogLock _lock;
    private readonly DatabaseLock? _databaseLock;
    private readonly SqliteConnection _connection;
    private readonly List<Statement> _prepared = [];

    private LogPresence? _presence;
    private bool _isDamaged;
    private bool _isOnlyRead;
    private bool _writesBack;

    private LogFile(string path, LogLock held)
    {
        Path = path;
        _lock = held;
        HadLog = new FileInfo(path + "-wal") is { Exists: true, Length: > 0 };
        _databaseLock = DatabaseLock.TryTake(path);
        var options = new SqliteConnectionStringBuilder { DataSource = path, Pooling = false };
        if (_databaseLock is not null) options.Vfs = DatabaseLock.UnlockedAccess;
        _connection = new SqliteConnection(options.ConnectionString);
    }

    public string Path { get; }

    /// <summary>The store and room that the log holds.</summary>
    public StoreId Store { get; private set; }

    /// <summary>Under which source this peer writes.</summary>
    public Source Self { get; private set; }

    /// <summary>
    /// Whether a write-ahead log lay beside the file when it was opened: the last session ended without writing it back, or the file was
    /// replaced by a backup.
    /// </summary>
    public bool HadLog { get; }

    /// <summary>If <see cref="HadLog"/> is set: the <see cref="WalToken"/> that the file alone had then.</summary>
    public long? TokenWithoutLog { get; private set; }

    /// <summary>Whether the write-ahead log must not be written back, because it may belong to another file.</summary>
    public bool IsDamaged => _isDamaged;

    /// <summary>How far this peer has written, as remembered beside the log.</summary>
    public LogMarks Marks => _lock.Marks;

    /// <summary>The size that the file has once its write-ahead log is written back.</summary>
    /// <exception cref="FeedStorageException">The file cannot be read.</exception>
    public long Bytes => Query("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size", static row => row.GetInt64(0));

    public sqlite3 Database => _connection.Handle!;

    /// <summary>Opens the log at <paramref name="path"/>, or creates it if the file is missing or empty.</summary>
    /// <exception cref="FeedStorageException">It cannot be opened; nothing is left open.</exception>
    public static LogFile Open(string path, StoreId store) => Open(path, store, Source.NewIncarnation(PeerId.NewRandom()));

    /// <summary>Creates the log of a peer that writes under <paramref name="self"/>.</summary>
    /// <exception cref="FeedStorageException">It cannot be created; nothing is left open.</exception>
    public static LogFile Create(string path, StoreId store, Source self) => Open(path, store, self);

    /// <summary>Opens the log of any store to look into it. Neither the file nor its write-ahead log is changed.</summary>
    /// <exception cref="FeedStorageException">There is no log at the path, or it cannot be opened; nothing is left open.</exception>
    public static LogFile OpenToRead(string path) =>
        File.Exists(path) ? Open(path, static file => file.BeginReading()) : throw SqliteErrors.Missing(path);

    private static LogFile Open(string path, StoreId store, Source selfOfNew) =>
        Open(path, file => file.OpenOrCreate(store, selfOfNew));

    private static LogFile Open(string path, Action<LogFile> begin)
    {
        var file = Lock(path);
        try
        {
            begin(file);
            return file;
        }
        catch (Exception refused)
        {
            var failure = file.Explain(refused switch
            {
                SqliteException cause => SqliteErrors.ToException(cause, path),
                UnauthorizedAccessException or (IOException and not FeedStorageException) => SqliteErrors.Refused(path, refused),
                _ => refused,
            });
            file.Dispose();
            if (failure == refused) throw;
            throw failure;
        }
    }

    private static LogFile Lock(string path)
    {
        var held = LogLock.Take(path);
        try
        {
            // Before the file is created, which the lock does.
            if (LogRecovery.WasInterrupted(path)) throw SqliteErrors.Damaged(path, "its recovery was interrupted");
            return new LogFile(path, held);
        }
        catch
        {
            held.Dispose();
            throw;
        }
    }

    /// <summary>Prepares a statement for as long as the file is open.</summary>
    /// <exception cref="FeedStorageException">The schema is not what it must be, or cannot be read.</exception>
    public Statement Prepare(string sql)
    {
        var statement = new Statement(Database, Path, sql);
        _prepared.Add(statement);
        return statement;
    }

    /// <summary>Runs one or several statements.</summary>
    /// <exception cref="FeedStorageException">SQLite says no.</exception>
    public void Execute(string sql)
    {
        if (raw.sqlite3_exec(Database, sql) != raw.SQLITE_OK) throw SqliteErrors.ToException(raw.sqlite3_extended_errcode(Database), Database, Path);
    }

    /// <summary>Ends a transaction that failed, unless SQLite has done so.</summary>
    public void Rollback()
    {
        if (raw.sqlite3_get_autocommit(Database) == 0) _ = raw.sqlite3_exec(Database, "ROLLBACK");
    }

    /// <summary>
    /// Notes that the log turned out to be damaged: closing it then changes neither the file nor its write-ahead log, for these two may not
    /// belong together.
    /// </summary>
    /// <returns>The exception to throw: if it reports damage, it also says what to do with the write-ahead log.</returns>
    public Exception Explain(Exception failure)
    {
        if (failure is not FeedStorageException { Error: FeedStorageError.Damaged } damaged || !HadLog) return failure;
        _isDamaged = true;
        return SqliteErrors.DamagedBesideLog(damaged);
    }

    /// <summary>
    /// Lets SQLite write the write-ahead log back into the file as it grows. Not before the log was read, for until then the two may not
    /// belong together.
    /// </summary>
    public void BeginWritingBack()
    {
        if (_writesBack) return;
        Execute("PRAGMA wal_autocheckpoint = 1000");
        _writesBack = true;
    }

    /// <summary>Call this after each commit: only if it returns is the commit durable.</summary>
    /// <exception cref="FeedStorageException">The file, or its write-ahead log, is no longer where it was.</exception>
    public void CheckPresence() => _presence?.Check();

    /// <summary>Writes what is in the write-ahead log into the file itself, then closes and unlocks it.</summary>
    /// <exception cref="FeedStorageException">There was no room for that. The file is closed all the same, and its write-ahead log stays
    /// beside it.</exception>
    public void Close()
    {
        try
        {
            // Without a lock of its own, a lost write-ahead log may mean that another program has written to the file since.
            var mayWrite = _databaseLock is not null || _presence is { HasLog: true };
            if (mayWrite && !_isDamaged) Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        }
        catch (FeedStorageException failure)
        {
            throw new FeedStorageException(
                failure.Error,
                Path,
                $"The log '{Path}' was closed, but its last updates are still in '{Path}-wal': copy or move both files together. "
                + $"Opening and closing the store again joins them, once the cause is gone. {failure.Message}",
                failure);
        }
        finally
        {
            Dispose();
        }
    }

    /// <summary>Closes and unlocks the file.</summary>
    public void Dispose()
    {
        // Statements first: for them the connection would outlive its disposal, and keep the file locked.
        foreach (var statement in _prepared) statement.Dispose();

        // SQLite deletes the write-ahead log by its name, which may be another file's by now.
        if (_connection.Handle is { } database && (_isDamaged || (_isOnlyRead && HadLog) || _presence is { HasLog: false }))
            _ = raw.sqlite3_db_config(database, raw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, out _);
        _connection.Dispose();
        _databaseLock?.Dispose();
        _lock.Dispose();
    }

    private void BeginReading()
    {
        _isOnlyRead = true;
        Connect();
        Execute("PRAGMA locking_mode = EXCLUSIVE; PRAGMA cell_size_check = ON; PRAGMA temp_store = MEMORY; PRAGMA wal_autocheckpoint = 0");
        Execute("PRAGMA query_only = ON");
        if (IsNew()) throw SqliteErrors.NotALog(Path, "is empty");
        Store = ReadOwner();
    }

    private void Connect()
    {
        PrivateFiles.CreateIfMissing(Path);
        if (HadLog && DamagedPages.AreMissing(Path))
            throw SqliteErrors.Damaged(Path, "it ends before the place where its write-ahead log continues it");
        _connection.Open();
    }

    private void OpenOrCreate(StoreId store, Source selfOfNew)
    {
        // A process that has ended while it wrote these may have left them with the disk's last bytes.
        new StateFile(Path).DeleteUnfinished();
        new LogRewrite(this).DeleteCopy();
        if (HadLog) TokenWithoutLog = WalToken.ReadFromFile(Path);
        Connect();

        // Exclusive before the first access: the write-ahead log then needs no shared memory, and nobody can so much as read beside us. EXTRA is FULL,
        // that is, durable when committed, and in the rollback mode in which a new file begins covers the folder too; macOS flushes its disks only on request.
        Execute("PRAGMA page_size = 4096; PRAGMA locking_mode = EXCLUSIVE; PRAGMA synchronous = EXTRA; PRAGMA fullfsync = ON");
        // Nothing of a log gets into temporary files.
        Execute("PRAGMA cell_size_check = ON; PRAGMA temp_store = MEMORY; PRAGMA wal_autocheckpoint = 0; BEGIN EXCLUSIVE");
        if (IsNew()) Create(store, selfOfNew);
        else Read(store);
        Execute("COMMIT");

        // A turn may append tens of megabytes; the write-ahead log gives back what it took for them.
        Execute("PRAGMA journal_size_limit = 16777216");
        if (Query("PRAGMA journal_mode = WAL", static row => row.GetText(0)) is var mode && mode != "wal")
            throw new FeedStorageException(FeedStorageError.Unavailable, Path, $"The log '{Path}' cannot have a write-ahead log where it is (SQLite offers the mode '{mode}'): use a local disk.");
        _presence = new LogPresence(Path, raw.sqlite3_db_filename(Database, "main").utf8_to_string(), isLocked: _databaseLock is not null);
    }

    /// <summary>Whether there is nothing yet, as opposed to the file of somebody else.</summary>
    private bool IsNew()
    {
        var application = Query("PRAGMA application_id", static row => row.GetInt64(0));
        var version = Query("PRAGMA user_version", static row => row.GetInt64(0));
        if (application == 0 && version == 0 && Query("SELECT count(*) FROM sqlite_schema", static row => row.GetInt64(0)) == 0) return true;
        if (application != ApplicationId) throw SqliteErrors.NotALog(Path, "is another application's SQLite database");
        if (version > CutFormatVersion) throw SqliteErrors.NewerFormat(Path, version);

        return version is FormatVersion or CutFormatVersion
            ? false
            : throw SqliteErrors.Damaged(Path, $"its format version is {version}, which there never was");
    }

    private void Create(StoreId store, Source selfOfNew)
    {
        (Store, Self) = (store, selfOfNew);
        Span<byte> self = stackalloc byte[Source.Size];
        Self.CopyTo(self);
        Span<byte> id = stackalloc byte[StoreId.Size];
        store.CopyTo(id);

        Execute(Schema);
        using (var insert = new Statement(Database, Path, "INSERT INTO source (id, source) VALUES (1, ?1)")) insert.Bind(1, self).Run();
        using (var insert = new Statement(Database, Path, "INSERT INTO log (id, store, self) VALUES (1, ?1, 1)")) insert.Bind(1, id).Run();
        Execute($"PRAGMA application_id = {ApplicationId}; PRAGMA user_version = {FormatVersion}");
    }

    private void Read(StoreId store)
    {
        if (ReadOwner() is var held && held != store) throw SqliteErrors.OtherStore(Path, held, store);
        Store = store;
    }

    /// <summary>Reads which store the log is of, and under which source its peer writes.</summary>
    private StoreId ReadOwner()
    {
        using var select = new Statement(Database, Path, "SELECT log.store, source.source FROM log JOIN source ON source.id = log.self");
        if (!select.Step() || select.GetBlob(0).Length != StoreId.Size || select.GetBlob(1).Length != Source.Size)
            throw SqliteErrors.Damaged(Path, "it does not say whose it is");
        Self = new Source(select.GetBlob(1));
        return new StoreId(select.GetBlob(0));
    }

    /// <summary>Whether the log has a table or an index. The name must be a constant.</summary>
    /// <exception cref="FeedStorageException">The schema cannot be read.</exception>
    public bool HasInSchema(string name) =>
        Query($"SELECT count(*) FROM sqlite_schema WHERE name = '{name}'", static row => row.GetInt64(0)) > 0;

    /// <summary>The tables and indexes that statements have created, in that order.</summary>
    /// <exception cref="FeedStorageException">The schema cannot be read.</exception>
    public List<(string Type, string QuotedName, string Definition)> ListSchema()
    {
        List<(string, string, string)> schema = [];
        using var select = new Statement(
            Database, Path, "SELECT type, format('\"%w\"', name), sql FROM main.sqlite_schema WHERE sql IS NOT NULL");
        while (select.Step()) schema.Add((select.GetText(0), select.GetText(1), select.GetText(2)));
        return schema;
    }

    /// <summary>Reads the one row of an answer.</summary>
    /// <exception cref="FeedStorageException">There is none, or SQLite says no.</exception>
    public T Query<T>(string sql, Func<Statement, T> read)
    {
        using var statement = new Statement(Database, Path, sql);
        return statement.Step() ? read(statement) : throw SqliteErrors.Damaged(Path, $"'{sql}' has no answer");
    }
}
