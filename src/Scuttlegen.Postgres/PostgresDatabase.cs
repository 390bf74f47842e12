using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>One schema of a PostgreSQL database, with one pool of connections. Each failure is an <see cref="IOException"/>.</summary>
internal sealed class PostgresDatabase : Database
{
    private const int MostAttempts = 4;

    private readonly PostgresSettings _settings;
    private readonly ILogger _logger;
    private readonly NpgsqlDataSource _source;

    // The rooms that the last poll has found, and the time of that poll.
    private Dictionary<string, UInt128> _versions = [];
    private long? _polledAt;

    private PostgresDatabase(PostgresSettings settings, ILogger logger) =>
        (_settings, _logger, _source, Commits) = (settings, logger, NpgsqlDataSource.Create(settings.ConnectionString), new(this));

    public override bool StoresVersions => true;

    public GroupCommit Commits { get; }

    /// <summary>The logs that are open or opening in this process, by room.</summary>
    public ConcurrentDictionary<string, PostgresLog> OpenLogs { get; } = [];

    /// <exception cref="IOException">The server cannot be reached, or the schema does not suit.</exception>
    public static async Task<PostgresDatabase> OpenAsync(PostgresSettings settings, ILogger logger)
    {
        var database = new PostgresDatabase(settings, logger);
        try
        {
            await database.InTransactionAsync([nameof(PostgresSchema)], sql => PostgresSchema.PrepareAsync(sql, settings.Schema))
                .ConfigureAwait(false);
            database.HasReportTables = await database.InTransactionAsync(
                [nameof(PostgresSchema)], sql => PostgresSchema.TryAddReportTablesAsync(sql, settings.Schema)).ConfigureAwait(false);
            await database.CheckRestoreAsync().ConfigureAwait(false);
            return database;
        }
        catch
        {
            database.Dispose();
            throw;
        }
    }

    public override async Task<T> UseAsync<T>(Func<DbConnection, Task<T>> work)
    {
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
            catch (Exception failure) when (failure is NpgsqlException or System.Net.Sockets.SocketException)
            {
                throw new IOException($"PostgreSQL has failed: {failure.Message}", failure);
            }
        }
    }

    /// <summary>Reads on the calling thread, for a store that cannot wait in another way.</summary>
    public List<T> Query<T>(string sql, Func<DbDataReader, T> read, object[] values)
    {
        try
        {
            using var connection = _source.OpenConnection();
            using var command = Statements.Create(connection, sql, values);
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

    public override Task<T> InTransactionAsync<T>(object?[] subjects, Func<DbConnection, Task<T>> work) => UseAsync(async connection =>
    {
        var transaction = await connection.BeginTransactionAsync().ConfigureAwait(false);
        await using var ending = transaction.ConfigureAwait(false);
        if (subjects.OfType<object>().Select(LockOf).Order().ToArray() is [_, ..] locks)
            await connection.ExecuteAsync("SELECT pg_advisory_xact_lock(id) FROM unnest(@0) AS id", locks).ConfigureAwait(false);
        var result = await work(connection).ConfigureAwait(false);
        await transaction.CommitAsync().ConfigureAwait(false);
        return result;
    });

    public override IFeedStorage CreateLog(ListedRoom room, Action<Exception> lost) => new PostgresLog(this, room.Name, room.Epoch, lost);

    public override Task ImportAsync(string room, string path, StoreId store, CancellationToken cancellationToken) =>
        InTransactionAsync([], connection => LogCopy.CopyAsync(connection, room, path, store, isMoved: false, cancellationToken));

    public override async Task<byte[]?> FindVersionAsync(string room) => (await QueryAsync(
        "SELECT coalesce(log.version, room.version) FROM room LEFT JOIN log ON log.room = name WHERE name = @0",
        static row => (byte[])row[0],
        room).ConfigureAwait(false)).SingleOrDefault();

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
        if (await Restores.CheckAsync(this, _settings.HasSynchronousStandbys).ConfigureAwait(false)) _logger.DatabaseRestored();
    }

    public override void Dispose() => _source.Dispose();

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
