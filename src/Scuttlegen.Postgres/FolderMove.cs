using System.Data.Common;
using Microsoft.Extensions.Logging.Abstractions;

namespace Scuttlegen.Rooms;

/// <summary>Moves the rooms of a <see cref="SqliteFolder"/> into an empty schema, in one transaction.</summary>
/// <param name="folder">The folder. Its files stay, but no host opens it again.</param>
/// <param name="findStore">Reads the id of the store from the file of a log.</param>
/// <param name="report">Gets the part that is done, from 0 to 1.</param>
/// <param name="cancellationToken">Cancels the move. Nothing has changed then.</param>
internal sealed class FolderMove(string folder, Func<string, StoreId> findStore, Action<double> report, CancellationToken cancellationToken)
{
    /// <exception cref="IOException">A host uses the folder, a log is damaged, the schema has rooms, or the server fails.</exception>
    public async Task<(int Rooms, long Batches)> RunAsync(PostgresSettings settings)
    {
        if (!File.Exists(Path.Combine(folder, SqliteFolder.ListFile)))
            throw new FileNotFoundException($"'{folder}' is not the folder of a host: it has no {SqliteFolder.ListFile}.");
        using var from = await SqliteFolder.OpenAsync(folder).ConfigureAwait(false);
        using var to = await PostgresDatabase.OpenAsync(settings, NullLogger.Instance).ConfigureAwait(false);
        return await to.InTransactionAsync([], async connection =>
        {
            await connection.ExecuteAsync("SET LOCAL idle_in_transaction_session_timeout = 0; LOCK room, log, person")
                .ConfigureAwait(false);
            const string IsUsed = "SELECT EXISTS (SELECT FROM room) OR EXISTS (SELECT FROM log) OR EXISTS (SELECT FROM person)";
            if (await connection.QueryAsync(IsUsed, static row => row.GetBoolean(0)).ConfigureAwait(false) is [true])
                throw new IOException($"The schema '{settings.Schema}' has rooms or users already. Move into an empty one.");
            await from.UseAsync(source => CopyTablesAsync(source, connection)).ConfigureAwait(false);
            var moved = await CopyLogsAsync(from, connection).ConfigureAwait(false);

            // Before the commit, so that never both places can be used.
            using var mark = File.Create(Path.Combine(folder, SqliteFolder.MovedFile));
            mark.Flush(flushToDisk: true);
            return moved;
        }).ConfigureAwait(false);
    }

    private async Task<int> CopyTablesAsync(DbConnection from, DbConnection to)
    {
        foreach (var table in HostTables.All)
        {
            var names = await from
                .QueryAsync("SELECT name FROM pragma_table_info(@0) ORDER BY cid", static row => row.GetString(0), table.Name)
                .ConfigureAwait(false);
            var columns = string.Join(", ", names);
            var insert = $"INSERT INTO {table.Name} ({columns}) VALUES ({Statements.ListOf(names.Count)})";
            foreach (var values in await from.QueryAsync($"SELECT {columns} FROM {table.Name}", Read).ConfigureAwait(false))
            {
                cancellationToken.ThrowIfCancellationRequested();
                await to.ExecuteAsync(insert, values).ConfigureAwait(false);
            }

            object[] Read(DbDataReader row) => [.. names.Select((name, index) => name == table.Flag ? row.GetBoolean(index) : row[index])];
        }

        var builds = await from.QueryAsync("SELECT build FROM host", static row => row.GetString(0)).ConfigureAwait(false);
        return await to.ExecuteAsync("UPDATE host SET build = @0", builds[0]).ConfigureAwait(false);
    }

    private async Task<(int Rooms, long Batches)> CopyLogsAsync(Database from, DbConnection to)
    {
        var (rooms, batches) = (await new RoomList(from, build: "").FindNamesAsync("", int.MaxValue).ConfigureAwait(false), 0L);
        foreach (var (index, room) in rooms.Index())
        {
            // A room that was never open has no file. One that has lost its file pauses, as it would have in the folder.
            if (SqliteFolder.PathOf(folder, room) is var path && File.Exists(path))
                batches += await LogImport.CopyAsync(to, room, path, findStore(path), isMoved: true, cancellationToken)
                    .ConfigureAwait(false);
            report((index + 1.0) / rooms.Count);
        }

        return (rooms.Count, batches);
    }
}
