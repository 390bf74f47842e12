using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>
/// Where a host keeps its own tables and the logs of its rooms: a <see cref="SqliteFolder"/>, or PostgreSQL. Both have the same tables, and
/// understand the same statements. Each statement is durable when it completes. Any thread may call this class.
/// </summary>
internal abstract class Database : IDisposable
{
    /// <summary>
    /// The tables that a database of 0.3.0 lacks. They do not raise the format, so 0.3.0 still opens the database.
    /// </summary>
    /// <param name="collation">That of the rooms' names. A join uses an index only if both sides have the same one.</param>
    public static string ReportTables(string collation = "BINARY") => $"""
        CREATE TABLE IF NOT EXISTS deleted_room (
          name text COLLATE "{collation}" NOT NULL,
          nonce bytea NOT NULL,
          state integer NOT NULL,
          since bigint NOT NULL,
          epoch bigint NOT NULL,
          PRIMARY KEY (name, nonce),
          UNIQUE (state, name, nonce)
        );
        CREATE TABLE IF NOT EXISTS erasure (room text COLLATE "{collation}" PRIMARY KEY, mark bytea NOT NULL);
        CREATE TABLE IF NOT EXISTS backlog (
          room text COLLATE "{collation}" NOT NULL,
          consumer text NOT NULL,
          since bigint NOT NULL,
          problem text NOT NULL,
          has_failed integer NOT NULL,
          key text NOT NULL,
          cause text NOT NULL,
          PRIMARY KEY (room, consumer)
        );
        CREATE INDEX IF NOT EXISTS worst_backlog ON backlog (has_failed DESC, since);
        CREATE TABLE IF NOT EXISTS file_refusal (
          room text NOT NULL, reference text NOT NULL, reason text NOT NULL, refused_at bigint NOT NULL, PRIMARY KEY (room, reference)
        );
        CREATE TABLE IF NOT EXISTS receipt (
          room text COLLATE "{collation}" NOT NULL,
          projection integer NOT NULL,
          epoch bigint NOT NULL,
          checksum bigint NOT NULL,
          row_count bigint NOT NULL,
          PRIMARY KEY (room, projection)
        );
        CREATE TABLE IF NOT EXISTS duty (
          room text COLLATE "{collation}" PRIMARY KEY,
          epoch bigint NOT NULL,
          alarm bigint NOT NULL,
          checksum bigint NOT NULL,
          decided_end bigint NOT NULL,
          UNIQUE (alarm, room)
        );
        CREATE TABLE IF NOT EXISTS last_restore (id bigint PRIMARY KEY, is_resumed integer NOT NULL);
        CREATE TABLE IF NOT EXISTS device_return (key bytea PRIMARY KEY, restore_id bigint NOT NULL, refused_rooms text NOT NULL);
        CREATE TABLE IF NOT EXISTS account (
          person bytea PRIMARY KEY, id_hash bytea NOT NULL, id_source integer NOT NULL, UNIQUE (id_hash, person), UNIQUE (id_source, person)
        );
        CREATE TABLE IF NOT EXISTS user_alias (alias bytea PRIMARY KEY, id_hash bytea NOT NULL UNIQUE, id bytea NOT NULL);
        CREATE TABLE IF NOT EXISTS sign_in (
          key bytea PRIMARY KEY, claims bytea NOT NULL, fingerprint bytea, issued_at bigint NOT NULL, connected_at bigint NOT NULL
        );
        CREATE TABLE IF NOT EXISTS replaced_claims (
          person bytea PRIMARY KEY, claims bytea NOT NULL, replaced_at bigint NOT NULL, outdated bytea NOT NULL
        );
        """;

    /// <summary>Whether the host can use the <see cref="ReportTables"/>. If not, it works without them, and its health says so.</summary>
    public bool HasReportTables { get; set; } = true;

    /// <summary>Whether each write to a log stores the room's version with it. If not, an open room knows its version alone.</summary>
    public virtual bool StoresVersions => false;

    /// <summary>The expression for the stored version of a row of the table <c>room</c>.</summary>
    public virtual string RoomVersion => "version";

    /// <summary>Lends a connection to some work.</summary>
    public abstract Task<T> UseAsync<T>(Func<DbConnection, Task<T>> work);

    /// <summary>Runs some work in a transaction. After a deadlock it runs again.</summary>
    /// <param name="subjects">Names rooms, keys or persons. Two transactions with a subject in common take turns.</param>
    /// <param name="work">The work.</param>
    public abstract Task<T> InTransactionAsync<T>(object?[] subjects, Func<DbConnection, Task<T>> work);

    /// <summary>Returns the log of a room that is opening.</summary>
    /// <param name="room">The room.</param>
    /// <param name="lost">Called if this opening may no longer write, because the room was opened elsewhere or restored.</param>
    public abstract IFeedStorage CreateLog(ListedRoom room, Action<Exception> lost);

    /// <summary>Copies a SQLite log for a room that is not listed yet. An earlier copy may hold newer updates, so it stays.</summary>
    public abstract Task ImportAsync(string room, string path, StoreId store, CancellationToken cancellationToken);

    /// <summary>Deletes the log of a room that is closed on this instance, during a transaction.</summary>
    public abstract Task DeleteLogAsync(DbConnection connection, string room);

    /// <summary>The stored version of a room; <see langword="null"/> if there is no such room.</summary>
    public async Task<byte[]?> FindVersionAsync(string room) =>
        (await QueryAsync($"SELECT {RoomVersion} FROM room WHERE name = @0", static row => (byte[])row[0], room).ConfigureAwait(false))
        .SingleOrDefault();

    /// <summary>Looks for what other processes have done since the last call. The host calls it every second.</summary>
    /// <returns>The rooms that have a new version.</returns>
    public virtual Task<List<string>> PollAsync() => Task.FromResult<List<string>>([]);

    /// <summary>Removes the bytes of deleted rows from the files of the host's tables, if the host can do that.</summary>
    public virtual Task ScrubAsync() => Task.CompletedTask;

    /// <inheritdoc cref="Statements.ExecuteAsync"/>
    public virtual Task<int> ExecuteAsync(string sql, params object[] values) =>
        UseAsync(connection => connection.ExecuteAsync(sql, values));

    public virtual Task<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params object[] values) =>
        UseAsync(connection => connection.QueryAsync(sql, read, values));

    /// <summary>Queries the <see cref="ReportTables"/>. Missing ones count as empty.</summary>
    public Task<List<T>> QueryReportsAsync<T>(string sql, Func<DbDataReader, T> read, params object[] values) =>
        HasReportTables ? QueryAsync(sql, read, values) : Task.FromResult<List<T>>([]);

    public abstract void Dispose();
}
