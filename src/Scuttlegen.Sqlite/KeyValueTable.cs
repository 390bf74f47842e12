using System.Text;

namespace Scuttlegen.Sqlite;

/// <summary>
/// The values of <see cref="Storage.IKeyValueStorage"/>. The table is missing until the first value is written.
/// </summary>
internal sealed class KeyValueTable(LogFile file)
{
    // A recovery tells rows apart by their columns (DamagedValues). No other table of a log, and no index, begins with a text.
    private const string Schema =
        "CREATE TABLE IF NOT EXISTS key_value (key TEXT NOT NULL UNIQUE, checksum INTEGER NOT NULL, value BLOB NOT NULL) STRICT";

    public bool Exists => file.Query("SELECT count(*) FROM sqlite_schema WHERE name = 'key_value'", static row => row.GetInt64(0)) > 0;

    /// <summary>Passes a key's value to a function. The bytes are valid only during that call.</summary>
    /// <returns>The function's result; the default if the key has no value.</returns>
    /// <exception cref="FeedStorageException">The value is damaged, or cannot be read.</exception>
    public T? Read<T>(string key, Func<ReadOnlySpan<byte>, T> take)
    {
        if (!Exists) return default;
        using var select = Prepare("SELECT key, checksum, value FROM key_value WHERE key = ?1");
        return select.BindText(1, key).Step() ? take(ReadRow(select)) : default;
    }

    /// <exception cref="FeedStorageException">The keys cannot be read.</exception>
    public List<string> List(string prefix)
    {
        List<string> keys = [];
        if (!Exists) return keys;

        // A range, because LIKE ignores case and has wildcards. Character 127 follows all that a key can have.
        using var select = Prepare("SELECT key FROM key_value WHERE key >= ?1 AND key < ?1 || char(127) ORDER BY key");
        for (select.BindText(1, prefix); select.Step();) keys.Add(select.GetText(0));
        return keys;
    }

    /// <summary>Finds the last key with a prefix, if there is one.</summary>
    public string? FindLast(string prefix)
    {
        if (!Exists) return null;
        using var select = Prepare("SELECT key FROM key_value WHERE key >= ?1 AND key < ?1 || char(127) ORDER BY key DESC LIMIT 1");
        return select.BindText(1, prefix).Step() ? select.GetText(0) : null;
    }

    /// <exception cref="FeedStorageException">The value could not be made durable.</exception>
    public void Write(string key, ReadOnlyMemory<byte> value)
    {
        file.Execute(Schema);
        using var insert = Prepare("INSERT OR REPLACE INTO key_value (key, checksum, value) VALUES (?1, ?2, ?3)");
        Change(insert.BindText(1, key).Bind(2, BatchChecksum.OfValue(Encoding.ASCII.GetBytes(key), value.Span)).Bind(3, value.Span));
    }

    /// <exception cref="FeedStorageException">The deletion could not be made durable.</exception>
    public void Delete(string key)
    {
        if (!Exists) return;
        using var delete = Prepare("DELETE FROM key_value WHERE key = ?1");
        Change(delete.BindText(1, key));
    }

    /// <summary>Checks that each value is intact. It does not use their index.</summary>
    /// <exception cref="FeedStorageException">A value is damaged, or cannot be read.</exception>
    public void Check(CancellationToken cancellationToken)
    {
        if (!Exists) return;
        using var select = Prepare("SELECT key, checksum, value FROM key_value NOT INDEXED");
        while (select.Step())
        {
            cancellationToken.ThrowIfCancellationRequested();
            _ = ReadRow(select);
        }
    }

    /// <summary>Whether the table or its index looks damaged. This reads all keys, but not the pages of many large values.</summary>
    /// <exception cref="FeedStorageException">They cannot be read.</exception>
    public bool LooksDamaged()
    {
        const int mostBytes = 16 * 1024 * 1024;
        try
        {
            if (!Exists) return false;
            var isSmall = Count("SELECT sum(length(value)) FROM key_value") <= mostBytes;
            return isSmall ? !LogStructure.IsIntact(file, "key_value") : HidesValues();
        }
        catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
        {
            return true;
        }
    }

    /// <summary>Whether a value would seem to be missing, without any error.</summary>
    /// <exception cref="FeedStorageException">The table or its index is damaged in another way, or cannot be read.</exception>
    public bool HidesValues()
    {
        var found = Count("SELECT count(*) FROM key_value AS v NOT INDEXED WHERE rowid = (SELECT rowid FROM key_value WHERE key = v.key)");
        var listed = Count("SELECT count(*) FROM key_value WHERE key >= ''");
        return found != listed || found != Count("SELECT count(*) FROM key_value NOT INDEXED");
    }

    private long Count(string sql) => file.Query(sql, static row => row.GetInt64(0));

    private Statement Prepare(string sql) => new(file.Database, file.Path, sql);

    private ReadOnlySpan<byte> ReadRow(Statement select) =>
        BatchChecksum.OfValue(select.GetBlob(0), select.GetBlob(2)) == select.GetInt64(1)
            ? select.GetBlob(2)
            : throw SqliteErrors.Damaged(file.Path, $"the checksum of the value '{select.GetText(0)}' does not fit");

    /// <summary>Runs a statement. Unless a transaction is running, it is durable then.</summary>
    private void Change(Statement statement)
    {
        file.BeginWritingBack();

        // A recovery also reads free pages. It would bring back deleted values if they were not overwritten with zeros.
        file.Execute("PRAGMA secure_delete = ON");
        try
        {
            statement.Run();
        }
        finally
        {
            file.Execute("PRAGMA secure_delete = OFF");
        }

        file.CheckPresence();
    }
}
