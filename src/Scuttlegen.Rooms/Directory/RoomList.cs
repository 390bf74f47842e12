using System.Security.Cryptography;

namespace Scuttlegen.Rooms;

/// <summary>A room, as it was when it began to open.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Genesis">Its genesis.</param>
/// <param name="Version">Random bytes that change with each write.</param>
/// <param name="Due">How often it was marked as due, including the mark of this opening.</param>
/// <param name="Updates">The most updates that it had at a closing.</param>
/// <param name="Resumes">Whether the operator has resumed all rooms since it was last open.</param>
internal sealed record ListedRoom(string Name, Genesis Genesis, byte[] Version, long Due, long Updates, bool Resumes);

/// <summary>The rooms of a host. A room is <em>due</em> if it may have unfinished work; the host then opens it by itself.</summary>
internal sealed class RoomList(Database database)
{
    public static byte[] NewVersion() => RandomNumberGenerator.GetBytes(16);

    /// <returns>Whether the name was free.</returns>
    public bool Add(string name, Genesis genesis, bool isDue) => database.Execute(
        "INSERT OR IGNORE INTO room (name, genesis, version, due) VALUES (@0, @1, @2, @3)",
        name,
        genesis.Bytes.ToArray(),
        NewVersion(),
        isDue) > 0;

    /// <summary>The version of a closed room; <see langword="null"/> if there is no such room.</summary>
    public byte[]? FindVersion(string name) =>
        database.Query("SELECT version FROM room WHERE name = @0", static row => (byte[])row[0], name).SingleOrDefault();

    /// <summary>Marks a room as due, and gives it a version that nobody has heard. Both stay if the process is killed.</summary>
    public ListedRoom BeginOpening(string name) => database.InTransaction(() =>
    {
        var room = database.Query(
            "SELECT genesis, version, due + 1, updates, resumes FROM room WHERE name = @0",
            row => new ListedRoom(
                name, Genesis.FromBytes((byte[])row[0]), (byte[])row[1], row.GetInt64(2), row.GetInt64(3), row.GetBoolean(4)),
            name)[0];
        database.Execute("UPDATE room SET due = due + 1, version = @1 WHERE name = @0", name, NewVersion());
        return room;
    });

    /// <summary>Stores what a room had at its closing. It stays due if it is not done, or if it was marked again meanwhile.</summary>
    public void NoteClosed(ListedRoom room, byte[] version, long updates, bool isDone) => database.Execute(
        "UPDATE room SET version = @1, updates = max(updates, @2), due = iif(@3 AND due = @4, 0, due) WHERE name = @0",
        room.Name,
        version,
        updates,
        isDone,
        room.Due);

    /// <summary>Lets each room resume when it is next open. That is soon, or the consent would cover later changes too.</summary>
    public void ResumeAll() => database.Execute("UPDATE room SET resumes = 1, due = due + 1");

    /// <summary>Lets each room pause when it is next open, as one does that has lost updates.</summary>
    public void NoteRestored() => database.Execute("UPDATE room SET resumes = 0, updates = @0", long.MaxValue);

    public void NoteResumed(string name) => database.Execute("UPDATE room SET resumes = 0, updates = 0 WHERE name = @0", name);

    /// <summary>The next rooms after a name.</summary>
    public List<string> FindNames(string after, int count) => database.Query(
        "SELECT name FROM room WHERE name > @0 ORDER BY name LIMIT @1", static row => row.GetString(0), after, count);

    /// <summary>The next due rooms after a name.</summary>
    public List<string> FindDue(string after, int count) => database.Query(
        "SELECT name FROM room WHERE due > 0 AND name > @0 ORDER BY name LIMIT @1", static row => row.GetString(0), after, count);

    /// <summary>Marks all rooms as due if other projections, or other code, have run before.</summary>
    public void NoteProjections(string build) => database.InTransaction(() =>
        database.Execute("UPDATE host SET build = @0 WHERE build <> @0", build) > 0 && build.Length > 0
            ? database.Execute("UPDATE room SET due = due + 1")
            : 0);
}
