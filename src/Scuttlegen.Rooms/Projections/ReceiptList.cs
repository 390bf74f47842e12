namespace Scuttlegen.Rooms;

/// <summary>Sums up what the tables of one projection hold of one room.</summary>
/// <param name="Checksum">Changes with each write.</param>
/// <param name="Rows">The number of rows.</param>
internal sealed record Receipt(long Checksum, long Rows);

/// <summary>A closed room without unfinished work. Its receipt is missing if its last opening has not stored one.</summary>
internal sealed record ClosedRoom(string Name, long Epoch, Receipt? Receipt);

/// <summary>Keeps the receipts of one projection for closed rooms in the host's database, which a restore of the tables spares.</summary>
/// <param name="database">The host's database.</param>
/// <param name="projection">The projection's place among those of the host.</param>
/// <param name="build">Identifies the effects and projections of this instance.</param>
internal sealed class ReceiptList(Database database, int projection, string build)
{
    private const string Problem = "Its tables may not hold what was written. It waits to be projected again.";

    private string Consumer => BacklogList.NameOfProjection(projection);

    public Task StoreAsync(IEnumerable<(string Room, Receipt Receipt)> receipts) => ExecuteAllAsync(
        """
        INSERT INTO receipt SELECT name, @1, epoch, @2, @3 FROM room WHERE name = @0 AND due = 0
        ON CONFLICT (room, projection) DO UPDATE SET epoch = excluded.epoch, checksum = excluded.checksum, row_count = excluded.row_count
        """,
        [.. receipts.Select(closed => new object[] { closed.Room, projection, closed.Receipt.Checksum, closed.Receipt.Rows })]);

    /// <summary>The next rooms after a name. There are none if another build has started since: its tables may be others.</summary>
    public Task<List<ClosedRoom>> FindAsync(string after, int count) => database.QueryAsync(
        """
        SELECT name, room.epoch, checksum, row_count FROM room
        LEFT JOIN receipt ON receipt.room = name AND receipt.room > @0 AND projection = @2 AND receipt.epoch = room.epoch
        WHERE name > @0 AND due = 0 AND @3 = (SELECT build FROM host) ORDER BY name LIMIT @1
        """,
        static row =>
            new ClosedRoom(row.GetString(0), row.GetInt64(1), row.IsDBNull(2) ? null : new Receipt(row.GetInt64(2), row.GetInt64(3))),
        after,
        count,
        projection,
        build);

    /// <summary>Marks rooms as due and as behind, unless they were opened meanwhile. A missing receipt is no failure.</summary>
    public Task NoteBehindAsync(IEnumerable<ClosedRoom> rooms, DateTimeOffset now) => ExecuteAllAsync(
        """
        UPDATE room SET due = due + 1 WHERE name = @0 AND epoch = @1;
        INSERT INTO backlog (room, consumer, since, problem, has_failed, key, cause)
        SELECT name, @2, @3, @4, @5, '', '' FROM room WHERE name = @0 AND epoch = @1 ON CONFLICT DO NOTHING
        """,
        [
            .. rooms.Select(room =>
                new object[] { room.Name, room.Epoch, Consumer, now.ToUnixTimeMilliseconds(), Problem, room.Receipt is null ? 0 : 1 }),
        ]);

    private Task ExecuteAllAsync(string sql, List<object[]> rows) => rows.Count == 0
        ? Task.CompletedTask
        : database.InTransactionAsync([], async connection =>
        {
            foreach (var values in rows) await connection.ExecuteAsync(sql, values).ConfigureAwait(false);
            return rows.Count;
        });
}
