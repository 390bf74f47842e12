using System.Security.Cryptography;
using SQLitePCL;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Proves after a crash that the write-ahead log continues exactly this file, and not one that a backup has replaced. SQLite does not
/// check that.
/// </summary>
/// <remarks>
/// The log writes a new even number, writes the write-ahead log back, and then adds 1 to the number. Nothing happens between these steps.
/// So only the file of that moment has the even number, and only the write-ahead log that follows it has the odd one. A crash at another
/// moment, or a writer that does not know the table, leaves other numbers. The next opening then reads and checks all batches.
/// </remarks>
internal sealed class WalToken(LogFile file)
{
    private const string Schema =
        "CREATE TABLE IF NOT EXISTS wal_token (id INTEGER PRIMARY KEY CHECK (id = 1), token INTEGER NOT NULL) STRICT";
    private const string Select = "SELECT token FROM wal_token";

    // After 1,000 pages, SQLite would write the write-ahead log back by itself. That ends the proof.
    private const int PagesPerRenewal = 900;

    private bool _isInUse;

    /// <summary>Reads the token of a file without its write-ahead log; <see langword="null"/> if it has none that can be read.</summary>
    public static long? ReadFromFile(string path)
    {
        try
        {
            using var connection = ClosedLog.Connect(path);
            using var select = new Statement(connection.Handle!, path, Select);
            return select.Step() ? select.GetInt64(0) : null;
        }
        catch (FeedStorageException)
        {
            // The table is missing, or the file is complete only together with its write-ahead log.
            return null;
        }
    }

    /// <summary>Whether the write-ahead log that was found at the opening continues the file.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public bool ProvesLog() => file.TokenWithoutLog is { } token
        && long.IsEvenInteger(token)
        && file.HasInSchema("wal_token")
        && file.Query(Select, static row => row.GetInt64(0)) == token + 1;

    /// <summary>Call this after the log was read, outside of transactions. A failure only slows the opening after a crash.</summary>
    public void Renew()
    {
        _isInUse = true;
        var token = BitConverter.ToInt64(RandomNumberGenerator.GetBytes(sizeof(long))) & (long.MaxValue - 1);
        try
        {
            file.Execute($"BEGIN IMMEDIATE; {Schema}; INSERT OR REPLACE INTO wal_token (id, token) VALUES (1, {token}); COMMIT");
            file.Execute("PRAGMA wal_checkpoint(PASSIVE); UPDATE wal_token SET token = token + 1");
        }
        catch (FeedStorageException)
        {
            // The caller's data is durable already. If the cause lasts, its next write reports that.
            file.Rollback();
        }

        CountWrittenPages(resets: true);
    }

    /// <summary>Renews the token if the write-ahead log has grown enough to be written back.</summary>
    public void RenewIfDue()
    {
        if (_isInUse && CountWrittenPages(resets: false) >= PagesPerRenewal) Renew();
    }

    private int CountWrittenPages(bool resets)
    {
        _ = raw.sqlite3_db_status(file.Database, raw.SQLITE_DBSTATUS_CACHE_WRITE, out var pages, out _, resets ? 1 : 0);
        return pages;
    }
}
