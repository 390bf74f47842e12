using System.Security.Cryptography;

namespace Scuttlegen.Sqlite;

/// <summary>
/// Says which saved state belongs to the log, and up to which batch. The state itself is in a file beside the log
/// (<see cref="StateFile"/>). A backup does not name a state that was saved after it was made. The table is missing until a state is
/// saved.
/// </summary>
/// <remarks>
/// Version 0.1.0 does not know this table. It only appends batches, so all batches up to the named one stay as they are.
/// </remarks>
internal sealed class SavedEnd(LogFile file)
{
    /// <summary>Creates the index of lookups. A log needs it only once batches can be left in it.</summary>
    public const string CreateIndex = "CREATE INDEX IF NOT EXISTS batch_by_sequence ON batch (source, first_sequence)";

    private const string Schema = $"""
        CREATE TABLE IF NOT EXISTS saved (
          id INTEGER PRIMARY KEY CHECK (id = 1), last_batch INTEGER NOT NULL, state_hash BLOB NOT NULL
        ) STRICT;
        {CreateIndex};
        """;

    public bool Exists => file.HasInSchema("saved");

    /// <summary>Notes in the running transaction that a state belongs to the log up to a batch.</summary>
    /// <exception cref="FeedStorageException">It cannot be written.</exception>
    public void Write(ReadOnlySpan<byte> state, long lastBatch)
    {
        file.Execute(Schema);
        using var insert = new Statement(
            file.Database, file.Path, "INSERT OR REPLACE INTO saved (id, last_batch, state_hash) VALUES (1, ?1, ?2)");
        insert.Bind(1, lastBatch).Bind(2, SHA256.HashData(state)).Run();
    }

    /// <summary>Notes in the running transaction that the log has changed, so that no saved state belongs to it.</summary>
    /// <exception cref="FeedStorageException">It cannot be written.</exception>
    public void Delete() => file.Execute("DROP TABLE IF EXISTS saved");

    /// <summary>The last batch of the log that a state contains; <see langword="null"/> if the state does not belong to the log.</summary>
    /// <exception cref="FeedStorageException">The file is damaged there, or cannot be read.</exception>
    public long? Find(ReadOnlySpan<byte> state)
    {
        if (!Exists) return null;
        using var select = new Statement(file.Database, file.Path, "SELECT last_batch FROM saved WHERE state_hash = ?1");
        return select.Bind(1, SHA256.HashData(state)).Step() ? select.GetInt64(0) : null;
    }
}
