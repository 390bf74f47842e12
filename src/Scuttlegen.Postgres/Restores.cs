using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>
/// Notices that the database may have lost commits. The table <c>host</c> says where it was written. A loaded dump has another
/// <em>origin</em>: another cluster, database or table. A recovery from an archive, or a promoted standby, has another timeline.
/// </summary>
internal static class Restores
{
    /// <summary>Selects the origin and the timeline of this server.</summary>
    public const string Present = """
        SELECT concat_ws('/', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), 'host'::regclass::oid)
            AS origin,
          left(pg_walfile_name(pg_current_wal_lsn()), 8) AS timeline
        FROM pg_control_system()
        """;

    private const string Compare =
        $"SELECT host.origin <> present.origin, host.timeline <> present.timeline FROM host, ({Present}) AS present";

    /// <summary>After a restore, ends all openings, and lets each room pause and take a new source when it is next open.</summary>
    /// <returns>Whether this call has done so.</returns>
    public static async Task<bool> CheckAsync(Database database, bool ignoresTimeline)
    {
        if (await database.UseAsync(CompareAsync).ConfigureAwait(false) is (false, false)) return false;
        return await database.InTransactionAsync([nameof(Restores)], async connection =>
        {
            // Another instance may have been faster.
            var (isLoaded, isRecovered) = await CompareAsync(connection).ConfigureAwait(false);
            await connection.ExecuteAsync($"UPDATE host SET (origin, timeline) = ({Present})").ConfigureAwait(false);
            if (!isLoaded && (!isRecovered || ignoresTimeline)) return false;
            await RestoreList.NoteRestoredAsync(connection, database.HasReportTables).ConfigureAwait(false);
            await connection.ExecuteAsync("UPDATE log SET is_copy = true, epoch = room.epoch FROM room WHERE name = log.room")
                .ConfigureAwait(false);
            return true;
        }).ConfigureAwait(false);
    }

    private static async Task<(bool IsLoaded, bool IsRecovered)> CompareAsync(DbConnection connection) =>
        (await connection.QueryAsync(Compare, static row => (row.GetBoolean(0), row.GetBoolean(1))).ConfigureAwait(false))[0];
}
