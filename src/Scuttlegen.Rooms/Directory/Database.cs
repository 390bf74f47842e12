using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>
/// Where a host keeps its own tables and the logs of its rooms: a <see cref="SqliteFolder"/>, or PostgreSQL. Both have the same tables, and
/// understand the same statements. Each statement is durable when it completes. Any thread may call this class.
/// </summary>
internal abstract class Database : IDisposable
{
    /// <summary>Whether each write to a log stores the room's version with it. If not, an open room knows its version alone.</summary>
    public virtual bool StoresVersions => false;

    /// <summary>Whether several hosts can have it open. Their logs are then in its table <c>log</c>.</summary>
    public virtual bool CanBeShared => false;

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

    /// <summary>Removes the earlier versions of changed rows from the journal of the host's tables, if the host can do that.</summary>
    public virtual Task FlushAsync() => Task.CompletedTask;

    /// <summary>Closes the files of the host's tables, if it has any. From then on, they are open only during a call.</summary>
    public virtual Task CloseFilesAsync() => Task.CompletedTask;

    /// <inheritdoc cref="Statements.ExecuteAsync"/>
    public virtual Task<int> ExecuteAsync(string sql, params object[] values) =>
        UseAsync(connection => connection.ExecuteAsync(sql, values));

    public virtual Task<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params object[] values) =>
        UseAsync(connection => connection.QueryAsync(sql, read, values));

    public abstract void Dispose();
}
