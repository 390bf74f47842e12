using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Writes a log again without its free pages and the unused parts of other pages. A plain <c>VACUUM</c> would keep the whole new log in
/// memory, or in the system's folder for temporary files. So the new log is written beside the old one, and then copied into it.
/// </summary>
internal static class LogRewrite
{
    /// <summary>Rewrites the log in one transaction, and empties its write-ahead log.</summary>
    /// <exception cref="FeedStorageException">There is no room for that, or the disk fails. The log keeps its content.</exception>
    public static void Run(LogFile log)
    {
        var path = log.Path + "-compacting";
        try
        {
            try
            {
                Delete(path);
                using (var vacuum = new Statement(log.Database, log.Path, "VACUUM INTO ?1")) vacuum.BindText(1, path).Run();
                CopyBack(path, log);
            }
            finally
            {
                Delete(path);
            }
        }
        catch (SqliteException refused)
        {
            throw SqliteErrors.ToException(refused, path);
        }
        catch (Exception refused) when (refused is UnauthorizedAccessException or (IOException and not FeedStorageException))
        {
            throw SqliteErrors.Refused(path, refused);
        }

        log.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
    }

    private static void CopyBack(string path, LogFile log)
    {
        var options = new SqliteConnectionStringBuilder { DataSource = path, Pooling = false, Mode = SqliteOpenMode.ReadOnly };
        using var source = new SqliteConnection(options.ConnectionString);
        source.Open();
        using var copy = raw.sqlite3_backup_init(log.Database, "main", source.Handle!, "main");
        var result = copy.IsInvalid ? raw.sqlite3_extended_errcode(log.Database) : raw.sqlite3_backup_step(copy, -1);
        if (result != raw.SQLITE_DONE) throw SqliteErrors.ToException(result, log.Database, log.Path);
    }

    private static void Delete(string path)
    {
        File.Delete(path);
        File.Delete(path + "-journal");
    }
}
