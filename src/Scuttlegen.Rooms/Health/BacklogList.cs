using System.Data.Common;
using System.Text;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>The unfinished work of one consumer of a room, or a problem of the room itself.</summary>
internal readonly record struct RoomBacklog(string Room, Backlog Backlog);

/// <summary>What rooms have left unfinished, so that all instances know it while a room is closed or elsewhere.</summary>
internal sealed class BacklogList(Database database)
{
    private const string Select = "SELECT room, consumer, since, problem, has_failed, key, cause FROM backlog";
    private const int LongestText = 2000;

    /// <summary>The consumer that stands for a projection, by its place among those of the host.</summary>
    public static string NameOfProjection(int number) => $"projection/{number}";

    public Task<List<Backlog>> FindAsync(string room) =>
        database.QueryAsync($"{Select} WHERE room = @0", static row => Read(row).Backlog, room);

    /// <summary>Failures first, then the oldest.</summary>
    public Task<List<RoomBacklog>> FindWorstAsync(int count) =>
        database.QueryAsync($"{Select} ORDER BY has_failed DESC, since LIMIT @0", Read, count);

    /// <summary>Replaces the rows of a room, unless it was opened again meanwhile.</summary>
    public Task ReplaceAsync(ListedRoom room, IReadOnlyList<Backlog> backlogs) => database.InTransactionAsync([], async connection =>
    {
        // This also makes the next opening wait for the commit.
        const string Hold = "UPDATE room SET epoch = epoch WHERE name = @0 AND epoch = @1";
        if (await connection.ExecuteAsync(Hold, room.Name, room.Epoch).ConfigureAwait(false) == 0) return false;
        await connection.ExecuteAsync("DELETE FROM backlog WHERE room = @0", room.Name).ConfigureAwait(false);
        foreach (var backlog in backlogs)
        {
            await connection.ExecuteAsync(
                "INSERT INTO backlog VALUES (@0, @1, @2, @3, @4, @5, @6)",
                room.Name,
                backlog.Consumer,
                backlog.Since.ToUnixTimeMilliseconds(),
                ToStored(backlog.Problem),
                backlog.HasFailed ? 1 : 0,
                backlog.Key ?? "",
                ToStored(backlog.Cause ?? "")).ConfigureAwait(false);
        }

        return true;
    });

    /// <summary>Lets the host look at all listed rooms again. Another build may have done their work, or may be able to.</summary>
    public Task MarkDueAsync() => database.ExecuteAsync("UPDATE room SET due = 1 WHERE due = 0 AND name IN (SELECT room FROM backlog)");

    /// <summary>PostgreSQL refuses U+0000 and lone surrogates, and a message may quote the very text that a database has refused.</summary>
    private static string ToStored(string text) =>
        Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text, 0, Math.Min(text.Length, LongestText))).Replace('\0', '\uFFFD');

    private static RoomBacklog Read(DbDataReader row) => new(
        row.GetString(0),
        new Backlog(row.GetString(1), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2)), row.GetString(3), row.GetInt32(4) != 0)
        {
            Key = row.GetString(5) is [_, ..] key ? key : null,
            Cause = row.GetString(6) is [_, ..] cause ? cause : null,
        });
}
