using System.Runtime.CompilerServices;

namespace Scuttlegen.Rooms;

/// <summary>The stored facts about a room's duties. Reading them does not open the room.</summary>
/// <param name="Name">The room's name.</param>
/// <param name="Id">Its id in the application's database.</param>
/// <param name="Checksum">That of its mirrored tables; <see langword="null"/> unless it is closed, and was closed well.</param>
/// <param name="DecidedEnd">The application's database must have its decisions up to this position.</param>
internal sealed record WatchedRoom(string Name, string Id, long? Checksum, long DecidedEnd);

/// <summary>The table <c>duty</c>. The alarm and the checksum of a row count only while its epoch is that of the room.</summary>
internal sealed class DutyList(Database database)
{
    private const long Never = long.MaxValue;
    private const int RoomsPerQuery = 500;

    public static string IdOf(string room, ReadOnlySpan<byte> nonce) => $"{room}/{Convert.ToHexStringLower(nonce[..8])}";

    public static string NameIn(string id) => id[..id.IndexOf('/', StringComparison.Ordinal)];

    public async Task<WatchedRoom?> FindAsync(string room) => (await QueryAsync("name = @0", room).ConfigureAwait(false)).SingleOrDefault();

    /// <summary>Lists all rooms, in pages.</summary>
    public async IAsyncEnumerable<List<WatchedRoom>> ListAsync([EnumeratorCancellation] CancellationToken stop)
    {
        const string Page = "name > @0 ORDER BY name LIMIT @1";
        var after = "";
        while (await QueryAsync(Page, after, RoomsPerQuery).WaitAsync(stop).ConfigureAwait(false) is [.., var last] rooms)
        {
            yield return rooms;
            after = last.Name;
        }
    }

    /// <summary>The closed rooms with a due schedule, the most overdue first.</summary>
    public Task<List<string>> FindAlarmedAsync(DateTimeOffset now) => database.QueryAsync(
        "SELECT name FROM duty JOIN room ON name = duty.room AND duty.epoch = room.epoch WHERE alarm <= @0 ORDER BY alarm LIMIT @1",
        static row => row.GetString(0),
        now.ToUnixTimeMilliseconds(),
        RoomsPerQuery);

    public async Task<bool> IsLastOpeningAsync(ListedRoom room) => await database
        .QueryAsync("SELECT 1 FROM room WHERE name = @0 AND epoch = @1", static _ => true, room.Name, room.Epoch).ConfigureAwait(false)
        is [_];

    public Task MarkDueAsync(string room) => database.ExecuteAsync("UPDATE room SET due = due + 1 WHERE name = @0 AND due = 0", room);

    public Task NoteDecidedAsync(ListedRoom room, long end) => StoreAsync(room, epoch: -1, Never, checksum: 0, end);

    public Task NoteClosedAsync(ListedRoom room, DateTimeOffset? alarm, long checksum, long? decidedEnd) =>
        StoreAsync(room, room.Epoch, alarm?.ToUnixTimeMilliseconds() ?? Never, checksum, decidedEnd ?? 0);

    private Task<int> StoreAsync(ListedRoom room, long epoch, long alarm, long checksum, long end) => database.ExecuteAsync(
        """
        INSERT INTO duty SELECT name, @2, @3, @4, @5 FROM room WHERE name = @0 AND epoch = @1
        ON CONFLICT (room) DO UPDATE SET epoch = @2, alarm = @3, checksum = @4, decided_end = @5
        """,
        room.Name,
        room.Epoch,
        epoch,
        alarm,
        checksum,
        end);

    private Task<List<WatchedRoom>> QueryAsync(string condition, params object[] values) => database.QueryAsync(
        "SELECT name, genesis, CASE WHEN duty.epoch = room.epoch THEN checksum END, decided_end "
            + $"FROM room LEFT JOIN duty ON duty.room = name WHERE {condition}",
        static row => new WatchedRoom(
            row.GetString(0), IdOf(row.GetString(0), Genesis.FromBytes((byte[])row[1]).Nonce.Span), row[2] as long?, row[3] as long? ?? 0),
        values);
}
