using System.Data.Common;
using Scuttlegen.Sqlite;
using Scuttlegen.Storage;

namespace Scuttlegen.Rooms;

/// <summary>Copies a SQLite log into PostgreSQL.</summary>
internal static class LogImport
{
    private const int BatchesPerWrite = 1024;

    /// <summary>Copies a log in the running transaction, unless the room has one already.</summary>
    /// <param name="connection">The connection of the transaction.</param>
    /// <param name="room">The room.</param>
    /// <param name="path">The log.</param>
    /// <param name="store">Its store.</param>
    /// <param name="isMoved">Whether nobody will write to the file again. The room then keeps its source, and does not pause.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    /// <returns>The number of copied batches.</returns>
    public static async Task<long> CopyAsync(
        DbConnection connection, string room, string path, StoreId store, bool isMoved, CancellationToken cancellationToken)
    {
        if (!File.Exists(path)) throw new FileNotFoundException($"There is no log '{path}'.", path);
        var log = new SqliteFeedStorage(path);
        await using var closing = log.ConfigureAwait(false);
        var self = await log.OpenAsync(store, cancellationToken).ConfigureAwait(false);
        var ids = await connection.QueryAsync(
            "INSERT INTO log (room, epoch, version, store, self, is_copy) VALUES (@0, 0, @1, @2, @3, true) "
                + "ON CONFLICT DO NOTHING RETURNING id",
            static row => row.GetInt64(0),
            room,
            RoomList.NewVersion(),
            store.ToBytes(),
            self.ToBytes()).ConfigureAwait(false);
        if (ids is not [var id]) return 0;

        var cut = await log.ReadCutAsync(cancellationToken).ConfigureAwait(false);
        var (count, ownEnd) = (0L, cut?.Covered.FirstOrDefault(part => part.Source == self).Sequence ?? 0);
        await foreach (var batches in log.ReadAsync(cancellationToken).Chunk(BatchesPerWrite).ConfigureAwait(false))
        {
            var rows = Array.ConvertAll(batches, batch => LogRows.ToRow(id, ++count, batch));
            await connection.ExecuteAsync(LogRows.InsertBatches, LogRows.ToColumns(rows)).ConfigureAwait(false);
            ownEnd = rows.Where(row => row.Batch.Source == self).Select(static row => (ulong)row.LastSequence).Append(ownEnd).Max();
        }

        if (cut is not null) await LogRows.WriteCutAsync(connection, id, cut).ConfigureAwait(false);
        var proofs = await log.ReadProofsAsync(cancellationToken).ConfigureAwait(false);
        await LogRows.WriteProofsAsync(connection, id, proofs).ConfigureAwait(false);
        await CopyValuesAsync(connection, id, log, cancellationToken).ConfigureAwait(false);

        // A file that would have shown a restore must show it here, too.
        var isIntact = isMoved
            && await log.DetectCopyAsync(cancellationToken).ConfigureAwait(false) is null
            && await log.ReadMarkAsync(self, cancellationToken).ConfigureAwait(false) <= ownEnd;
        if (isIntact) await connection.ExecuteAsync("UPDATE log SET is_copy = false WHERE id = @0", id).ConfigureAwait(false);
        return count;
    }

    private static async Task CopyValuesAsync(DbConnection connection, long id, SqliteFeedStorage log, CancellationToken cancellationToken)
    {
        await foreach (var (key, value) in ListedValues.ReadAsync(log, "", cancellationToken).ConfigureAwait(false))
            await connection.ExecuteAsync("INSERT INTO local_value VALUES (@0, @1, @2)", id, key, value).ConfigureAwait(false);

        if (await log.ReadStateAsync(cancellationToken).ConfigureAwait(false) is { IsEmpty: false } state)
            await connection.ExecuteAsync("INSERT INTO saved_state VALUES (@0, @1)", id, state.ToArray()).ConfigureAwait(false);
    }
}
