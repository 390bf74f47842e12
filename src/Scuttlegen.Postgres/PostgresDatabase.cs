using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using System.Transactions;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>One schema of a PostgreSQL database, with one pool of connections. Each failure is an <see cref="IOException"/>.</summary>
/// <remarks>
/// Each transaction makes its own settings. A pooler may run the next one in another session, and the application may share the pool.
/// </remarks>
internal sealed class PostgresDatabase : Database
{
    private const int MostAttempts = 4;
    private const string TakeLocks = "SELECT pg_advisory_xact_lock(id) FROM unnest(@0) AS id";
    private const string IdleTimeout = "idle_in_transaction_session_timeout";

    private readonly PostgresSettings _settings;
    private readonly ILogger _logger;
    private readonly NpgsqlDataSource _source;
    private readonly string _setUp, _limitIdling;
    private Restores _restores = null!;

    // The rooms that the last poll has found, and the time of that poll.
    private Dictionary<string, UInt128> _versions = [];
    private long? _polledAt;

    private PostgresDatabase(PostgresSettings settings, ILogger logger)
    {
        (_settings, _logger, _source, Commits) = (settings, logger, settings.OpenSource(), new(this));

        // Only a warning tells of a commit that no standby has. Neither the role's settings nor a reload may switch the wait off.
        _setUp = $"SET LOCAL search_path = \"{settings.Schema}\"; SET LOCAL client_min_messages = warning;"
            + (settings.HasSynchronousStandbys ? " SET LOCAL synchronous_commit = on;" : "");

        // A process that freezes in a transaction must not keep its locks.
        _limitIdling = _source.ConnectionString.Contains(IdleTimeout, StringComparison.Ordinal) ? "" : $"SET LOCAL {IdleTimeout} = '15s';";
    }

    public override bool StoresVersions => true;

    public override bool CanBeShared => true;

    public override string RoomVersion => "coalesce((SELECT version FROM log WHERE log.room = room.name), room.version)";

    public GroupCommit Commits { get; }

    /// <summary>The logs that are open or opening in this process, by room.</summary>
    public ConcurrentDictionary<string, PostgresLog> OpenLogs { get; } = [];

    /// <exception cref="IOException">The server cannot be reached, or the schema does not suit.</exception>
    public static async Task<PostgresDatabase> OpenAsync(PostgresSettings settings, ILogger logger)
    {
        var database = new PostgresDatabase(settings, logger);
        try
        {
            var restores = database._restores = await Restores.CreateAsync(database, settings.HasSynchronousStandbys, logger)
                .ConfigureAwait(false);
            await database.InTransactionAsync([nameof(PostgresSchema)], sql => PostgresSchema.PrepareAsync(sql, settings.Schema, restores))
                .ConfigureAwait(false);
            await PostgresSchema.TryAddPrimaryKeysAsync(database, settings.Schema, logger).ConfigureAwait(false);
            await database.InTransactionAsync([nameof(PostgresSchema)], sql => PostgresSchema.MigrateAsync(sql, settings.Schema))
                .ConfigureAwait(false);
            await database.CheckRestoreAsync().ConfigureAwait(false);
            return database;
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    public override Task<T> UseAsync<T>(Func<DbConnection, Task<T>> work) => InTransactionAsync([], work);

    public override Task<int> ExecuteAsync(string sql, params object[] values) =>
        ConnectAsync(connection => connection.ExecuteAsync(Enclose(sql), values));

    public override Task<List<T>> QueryAsync<T>(string sql, Func<DbDataReader, T> read, params object[] values) =>
        ConnectAsync(connection => connection.QueryAsync(Enclose(sql), read, values));

    /// <summary>Reads on the calling thread, for a store that cannot wait in another way.</summary>
    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, object[] values)
    {
        try
        {
            using var alone = LeaveAmbientTransaction();
            using var connection = _source.OpenConnection();
            using var command = Statements.Create(connection, Enclose(sql), values);
            using var reader = command.ExecuteReader();
            var rows = new List<T>();
            while (reader.Read()) rows.Add(read(reader));
            return rows;
        }
        catch (Exception failure) when (failure is NpgsqlException or System.Net.Sockets.SocketException)
        {
            throw new IOException($"PostgreSQL has failed: {failure.Message}", failure);
        }
    }

    public override Task<T> InTransactionAsync<T>(object?[] subjects, Func<DbConnection, Task<T>> work) => ConnectAsync(async sql =>
    {
        var transaction = await sql.BeginTransactionAsync(System.Data.IsolationLevel.ReadCommitted).ConfigureAwait(false);
        await using var ending = transaction.ConfigureAwait(false);
        var locks = subjects.OfType<object>().Select(LockOf).Order().ToArray();
        await sql.ExecuteAsync($"{_setUp} {_limitIdling} {(locks is [] ? "" : TakeLocks)}", locks).ConfigureAwait(false);
        var result = await work(sql).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return result;
    });

    public override IFeedStorage CreateLog(ListedRoom room, Action<Exception> lost) => new PostgresLog(this, room.Name, room.Epoch, lost);

    public override Task ImportAsync(string room, string path, StoreId store, CancellationToken cancellationToken) =>
        InTransactionAsync([], connection => LogImport.CopyAsync(connection, room, path, store, isMoved: false, cancellationToken));

    // The log's own row goes first. That waits for running writes, and fences later ones.
    public override async Task DeleteLogAsync(DbConnection connection, string room)
    {
        const string Sql = "DELETE FROM log WHERE room = @0 RETURNING id";
        if (await connection.QueryAsync(Sql, static row => row.GetInt64(0), room).ConfigureAwait(false) is not [var id]) return;
        foreach (var table in (string[])["batch", "proof", "cut", "saved_state", "local_value"])
            await connection.ExecuteAsync($"DELETE FROM {table} WHERE log = @0", id).ConfigureAwait(false);
    }

    public override async Task<List<string>> PollAsync()
    {
        await CheckRestoreAsync().ConfigureAwait(false);
        await FindLostLogsAsync().ConfigureAwait(false);

        // A commit shows a little after the time that it has written, so look back.
        var now = (await QueryAsync($"SELECT {PostgresSchema.Now}", static row => row.GetInt64(0)).ConfigureAwait(false))[0];
        var rows = await QueryAsync(
            "SELECT room, version FROM log WHERE changed >= @0",
            static row => KeyValuePair.Create(row.GetString(0), BinaryPrimitives.ReadUInt128BigEndian((byte[])row[1])),
            Math.Min(_polledAt ?? now, now) - 1).ConfigureAwait(false);
        var before = _versions;
        (_versions, _polledAt) = (new(rows), now);
        return [.. rows.Where(row => before.GetValueOrDefault(row.Key) != row.Value).Select(static row => row.Key)];
    }

    public async Task CheckRestoreAsync()
    {
        if (await _restores.CheckAsync().ConfigureAwait(false)) _logger.DatabaseRestored();
    }

    public override void Dispose()
    {
        if (_settings.Borrowed is null) _source.Dispose();
    }

    /// <summary>The host's commits must not wait for a transaction of its caller, nor be rolled back with it.</summary>
    private static TransactionScope LeaveAmbientTransaction() =>
        new(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);

    /// <summary>
    /// If the wait for a synchronous standby is cancelled, as by a timeout, the server reports success and only warns. Such a commit is
    /// visible, but a failover loses it. A room reads it only after opening again, and that commit waits for all earlier ones.
    /// </summary>
    private static async Task<T> RunAsync<T>(NpgsqlConnection connection, Func<DbConnection, Task<T>> work)
    {
        // The warning has no code of its own, and its text is translated.
        var isUnreplicated = false;
        connection.Notice += (_, raised) => isUnreplicated |= raised.Notice.Routine == "SyncRepWaitForLSN";
        var result = await work(connection).ConfigureAwait(false);
        return isUnreplicated ? throw new IOException("PostgreSQL's synchronous standby has not confirmed a commit.") : result;
    }

    private async Task<T> ConnectAsync<T>(Func<DbConnection, Task<T>> work)
    {
        using var alone = LeaveAmbientTransaction();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                var connection = await _source.OpenConnectionAsync().ConfigureAwait(false);
                await using (connection.ConfigureAwait(false)) return await RunAsync(connection, work).ConfigureAwait(false);
            }
            catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.DeadlockDetected && attempt < MostAttempts)
            {
                // Statements that change many rooms lock them in any order. The server has rolled this one back.
            }
            catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.InsufficientPrivilege)
            {
                throw new IOException($"PostgreSQL: {failure.MessageText}. {PostgresSchema.AskForRights(_settings.Schema)}", failure);
            }
            catch (Exception failure) when (failure is NpgsqlException or System.Net.Sockets.SocketException)
            {
                throw new IOException($"PostgreSQL has failed: {failure.Message}", failure);
            }
        }
    }

    /// <summary>Makes a statement a transaction that takes one round trip. The fences need it to see the latest commits.</summary>
    private string Enclose(string sql) => $"BEGIN ISOLATION LEVEL READ COMMITTED; {_setUp} {sql}; COMMIT";

    /// <summary>A room that does not write would otherwise go on showing its devices an old state.</summary>
    private async Task FindLostLogsAsync()
    {
        var open = OpenLogs.Values.Where(static log => log.IsOpen).ToDictionary(static log => log.Room);
        if (open.Count == 0) return;
        var lost = await QueryAsync(
            """
            SELECT room FROM unnest(@0, @1) AS open (room, epoch)
            WHERE epoch IS DISTINCT FROM (SELECT epoch FROM log WHERE log.room = open.room)
            """,
            static row => row.GetString(0),
            open.Keys.ToArray(),
            open.Values.Select(static log => log.Epoch).ToArray()).ConfigureAwait(false);
        foreach (var room in lost) _ = open[room].Lose();
    }

    /// <summary>Advisory locks belong to the whole database, so their ids include the schema.</summary>
    private long LockOf(object subject) =>
        BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{_settings.Schema} {subject}")));
}
