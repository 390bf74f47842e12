using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Writes a log again without its free pages and the unused parts of other pages. A plain <c>VACUUM</c> keeps the whole new log in memory,
/// or in the system's folder for temporary files. So the new log is written beside the old one, and then copied into it.
/// </summary>
internal sealed class LogRewrite(LogFile log)
{
    private readonly string _path = log.Path + "-vacuum";

    /// <summary>Rewrites the log in one transaction, and empties its write-ahead log.</summary>
    /// <exception cref="FeedStorageException">There is no room for that, or the disk fails. The log keeps its content.</exception>
    public void Run()
    {
        try
        {
            RunOnDisk(WriteVacuumed);
        }
        catch (FeedStorageException full) when (full.Error == FeedStorageError.Full)
        {
            // This needs half as much room.
            log.Execute("VACUUM");
        }

        log.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
    }

    /// <summary>Does the same as <see cref="Run"/>, and reads no index. The new log is checked before it replaces the old one.</summary>
    /// <exception cref="FeedStorageException">A row is damaged, there is no room, or the disk fails. The log keeps its content.</exception>
    public void RunWithNewIndexes()
    {
        LogSpace.Require(log.Path, log.Bytes, "A copy of the log");
        RunOnDisk(() =>
        {
            WriteRows();
            UseFiles(() => LogReader.CheckCopy(_path, CancellationToken.None));
        });
        log.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
    }

    /// <summary>Deletes the new log. A crash may have left one.</summary>
    /// <exception cref="FeedStorageException">The operating system refuses.</exception>
    public void DeleteCopy() => UseFiles(() =>
    {
        foreach (var file in ((string[])[_path, _path + "-journal", _path + "-lock"]).Where(File.Exists)) File.Delete(file);
    });

    private void RunOnDisk(Action writeCopy)
    {
        DeleteCopy();
        try
        {
            UseFiles(() => PrivateFiles.CreateIfMissing(_path));
            writeCopy();
            UseFiles(CopyBack);
        }
        finally
        {
            DeleteCopy();
        }
    }

    private void WriteVacuumed()
    {
        using var vacuum = new Statement(log.Database, log.Path, "VACUUM INTO ?1");
        vacuum.BindText(1, _path).Run();
    }

    private void WriteRows()
    {
        using (var attach = new Statement(log.Database, log.Path, "ATTACH ?1 AS copy")) attach.BindText(1, _path).Run();
        try
        {
            log.Execute($"PRAGMA copy.page_size = {DamagedPages.PageSize}; PRAGMA copy.journal_mode = OFF; PRAGMA copy.synchronous = OFF");
            foreach (var number in (string[])["application_id", "user_version"])
                log.Execute($"PRAGMA copy.{number} = {log.Query("PRAGMA " + number, static row => row.GetInt64(0))}");
            foreach (var (type, name, definition) in log.ListSchema())
            {
                log.Execute(definition.Insert($"CREATE {type} ".Length, "copy."));

                // Without WHERE, SQLite would copy the indexes as they are.
                // A damaged index may have let a key in twice. The later row wins.
                if (type == "table") log.Execute($"INSERT OR REPLACE INTO copy.{name} SELECT * FROM main.{name} NOT INDEXED WHERE true");
            }
        }
        finally
        {
            log.Execute("DETACH copy");
        }
    }

    private void CopyBack()
    {
        var options = new SqliteConnectionStringBuilder { DataSource = _path, Pooling = false, Mode = SqliteOpenMode.ReadOnly };
        using var source = new SqliteConnection(options.ConnectionString);
        source.Open();
        using var copy = raw.sqlite3_backup_init(log.Database, "main", source.Handle!, "main");
        var result = copy.IsInvalid ? raw.sqlite3_extended_errcode(log.Database) : raw.sqlite3_backup_step(copy, -1);
        if (result != raw.SQLITE_DONE) throw SqliteErrors.ToException(result, log.Database, log.Path);
    }

    private void UseFiles(Action use)
    {
        try
        {
            use();
        }
        catch (SqliteException refused)
        {
            throw SqliteErrors.ToException(refused, _path);
        }
        catch (Exception refused) when (refused is UnauthorizedAccessException or (IOException and not FeedStorageException))
        {
            throw SqliteErrors.Refused(_path, refused);
        }
    }
}
