using System.Data.Common;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>
/// Notices that the database may have lost commits. The table <c>host</c> says where it was written. A loaded dump has another
/// <em>origin</em>: another cluster, database or table. A recovery from an archive, or a promoted standby, has another timeline.
/// </summary>
/// <param name="database">The database.</param>
/// <param name="timeline">An expression that changes with the timeline.</param>
/// <param name="ignoresTimeline">Whether a failover loses nothing.</param>
internal sealed class Restores(Database database, string timeline, bool ignoresTimeline)
{
    private const string Timeline = "left(pg_walfile_name(pg_current_wal_lsn()), 8)";

    // The timeline of the last checkpoint would not do: it changes only some time after a promotion.
    private const string StartTime = "to_char(pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYY-MM-DD HH24:MI:SS.US')";

    /// <summary>Selects the origin and the timeline of this server.</summary>
    public string Present { get; } = $"""
        SELECT concat_ws('/', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), 'host'::regclass::oid)
            AS origin,
          {timeline} AS timeline
        FROM pg_control_system()
        """;

    // A timeline and a start time have different lengths, and cannot be compared.
    private string Compare => $"""
        SELECT host.origin <> present.origin, host.timeline <> present.timeline, length(host.timeline) = length(present.timeline)
        FROM host, ({Present}) AS present
        """;

    /// <summary>Some services refuse the functions of the write-ahead log. There each start of the server counts as a recovery.</summary>
    /// <exception cref="IOException">The server fails, or is a standby.</exception>
    public static async Task<Restores> CreateAsync(Database database, bool ignoresTimeline, ILogger logger)
    {
        if (await database.QueryAsync("SELECT pg_is_in_recovery()", static row => row.GetBoolean(0)).ConfigureAwait(false) is [true])
            throw new IOException("This PostgreSQL server is a standby. Connect to the primary, or set Target Session Attributes=primary.");
        try
        {
            await database.ExecuteAsync($"SELECT {Timeline}").ConfigureAwait(false);
            return new Restores(database, Timeline, ignoresTimeline);
        }
        catch (IOException failure) when (failure.InnerException is PostgresException refusal && !IsOutage(refusal))
        {
            if (!ignoresTimeline) logger.TimelineUnknown(refusal.MessageText);
            return new Restores(database, StartTime, ignoresTimeline);
        }

        // The classes for connections, resources, operators and the system.
        static bool IsOutage(PostgresException failure) => failure.SqlState[..2] is "08" or "53" or "57" or "58";
    }

    /// <summary>After a restore, ends all openings, and lets each room pause and take a new source when it is next open.</summary>
    /// <returns>Whether this call has done so.</returns>
    public async Task<bool> CheckAsync()
    {
        if (await database.QueryAsync(Compare, Read).ConfigureAwait(false) is [(false, false, _)]) return false;
        return await database.InTransactionAsync([nameof(Restores)], async connection =>
        {
            // Another instance may have been faster.
            var (isLoaded, isRecovered, isComparable) = (await connection.QueryAsync(Compare, Read).ConfigureAwait(false))[0];
            await connection.ExecuteAsync($"UPDATE host SET (origin, timeline) = ({Present})").ConfigureAwait(false);
            if (!isLoaded && (!isRecovered || !isComparable || ignoresTimeline)) return false;
            await RestoreList.NoteRestoredAsync(connection).ConfigureAwait(false);
            await connection.ExecuteAsync("UPDATE log SET is_copy = true, epoch = room.epoch FROM room WHERE name = log.room")
                .ConfigureAwait(false);
            return true;
        }).ConfigureAwait(false);
    }

    private static (bool, bool, bool) Read(DbDataReader row) => (row.GetBoolean(0), row.GetBoolean(1), row.GetBoolean(2));
}
