using Microsoft.Data.Sqlite;
using Scuttlegen.Wire;

namespace Scuttlegen.Sqlite;

/// <summary>Reads old batches of a log that its store has closed. A history stays readable after its store is disposed.</summary>
internal static class ClosedLog
{
    // Another store may have opened the log again. While it writes its write-ahead log back into the file, which takes some milliseconds,
    // the file may look damaged.
    private const int MaxAttempts = 200;

    /// <summary>Reads the batches of a source that begin in a range of sequences.</summary>
    /// <exception cref="FeedStorageException">
    /// The file is gone or damaged, or cannot be read. Or another store has opened it, and writes to it without pause.
    /// </exception>
    public static List<StoredBatch> Read(string path, Source source, ulong firstSequence, ulong lastSequence)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var batches = TryRead(path, source, firstSequence, lastSequence);
                if (attempt == MaxAttempts || AreWhole(batches, firstSequence, lastSequence)) return batches;
            }
            catch (FeedStorageException failure) when (failure.Error == FeedStorageError.Damaged)
            {
                if (attempt == MaxAttempts) throw IsOpen(path) ? SqliteErrors.InUse(path, failure) : failure;
            }

            Thread.Yield();
        }
    }

    /// <summary>Whether no sequence is missing.</summary>
    private static bool AreWhole(List<StoredBatch> batches, ulong firstSequence, ulong lastSequence)
    {
        var next = firstSequence;
        foreach (var batch in batches)
        {
            // A batch may have been stored twice.
            var (first, count) = BatchTable.RangeOf(batch.Header.Span);
            if (first == next) next += count;
        }

        return next > lastSequence;
    }

    private static bool IsOpen(string path)
    {
        try
        {
            LogLock.Take(path).Dispose();
            return false;
        }
        catch (FeedStorageException held) when (held.Error == FeedStorageError.InUse)
        {
            return true;
        }
    }

    /// <summary>Opens the file without its write-ahead log. It takes no lock, so another store can open the log meanwhile.</summary>
    /// <exception cref="FeedStorageException">It cannot be opened.</exception>
    public static SqliteConnection Connect(string path)
    {
        var options = new SqliteConnectionStringBuilder
        {
            // Separators are escaped too. SQLite refuses a URI with a host, as that of a network share has.
            DataSource = $"file:{Uri.EscapeDataString(path)}?immutable=1",
            Mode = SqliteOpenMode.ReadOnly,
            Pooling = false,
        };
        var connection = new SqliteConnection(options.ConnectionString);
        try
        {
            connection.Open();
            return connection;
        }
        catch (SqliteException refused)
        {
            connection.Dispose();
            throw SqliteErrors.ToException(refused, path);
        }
    }

    private static List<StoredBatch> TryRead(string path, Source source, ulong firstSequence, ulong lastSequence)
    {
        using var connection = Connect(path);
        Span<byte> bytes = stackalloc byte[Source.Size];
        source.CopyTo(bytes);
        using var find = new Statement(connection.Handle!, path, "SELECT id FROM source WHERE source = ?1");
        List<StoredBatch> batches = [];
        if (!find.Bind(1, bytes).Step()) return batches;
        using var select = new Statement(connection.Handle!, path, BatchTable.SelectRange);
        select.Bind(1, find.GetInt64(0)).Bind(2, long.CreateSaturating(firstSequence)).Bind(3, long.CreateSaturating(lastSequence));
        while (select.Step()) batches.Add(BatchTable.ReadRow(select, path, source));
        return batches;
    }
}
