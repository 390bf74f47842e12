using System.Collections.Immutable;

namespace Scuttlegen.Rooms;

/// <summary>Why the host does not let a device connect.</summary>
internal enum DeviceRefusal
{
    Removed,
    OfAnotherUser,
    TooMany,
    NeedsFreshSignIn,
}

/// <summary>Binds the keys of devices to users, for all rooms of a host, and remembers which rooms each user has entered.</summary>
internal sealed class DeviceList(Database database)
{
    /// <summary>How many devices one user may have, apart from removed ones. Each browser profile is one.</summary>
    public const int MaxDevices = 256;

    /// <summary>Binds a key to a user, unless it is bound already, and stores the user's claims.</summary>
    /// <returns>Why not; <see langword="null"/> if the key is this user's now.</returns>
    public DeviceRefusal? Connect(PeerId key, SignedInUser user, DateTimeOffset now) => database.InTransaction(() =>
    {
        if (FindRefusal(key, user) is { } refusal) return refusal;
        database.Execute(
            "INSERT INTO person (id, claims) VALUES (@0, @1) ON CONFLICT DO UPDATE SET claims = @1", user.Person, user.ClaimsToBytes());
        database.Execute(
            "INSERT INTO device (key, person, connected_at) VALUES (@0, @1, @2) ON CONFLICT DO UPDATE SET connected_at = @2",
            key,
            user.Person,
            now.ToUnixTimeSeconds());
        return (DeviceRefusal?)null;
    });

    /// <summary>The person of a key; <see langword="null"/> if the key has never connected.</summary>
    public (PeerId Person, bool IsRemoved)? Find(PeerId key) => database.Query<(PeerId, bool)?>(
        "SELECT person, is_removed FROM device WHERE key = @0", static row => (new PeerId((byte[])row[0]), row.GetBoolean(1)), key)
        .SingleOrDefault();

    /// <summary>A user with the claims of the last connection.</summary>
    public SignedInUser UserOf(PeerId person) =>
        database.Query("SELECT claims FROM person WHERE id = @0", row => SignedInUser.FromBytes(person, (byte[])row[0]), person)[0];

    /// <summary>The devices of a person that are not removed, the last connected one first.</summary>
    public ImmutableArray<(PeerId Key, DateTimeOffset LastConnected)> DevicesOf(PeerId person) =>
    [
        .. database.Query(
            "SELECT key, connected_at FROM device WHERE person = @0 AND NOT is_removed ORDER BY connected_at DESC, key",
            static row => (new PeerId((byte[])row[0]), DateTimeOffset.FromUnixTimeSeconds(row.GetInt64(1))),
            person),
    ];

    /// <summary>Marks a key as removed and the rooms of its user as due, in one transaction.</summary>
    public void Remove(PeerId key, PeerId person, DateTimeOffset now) => database.InTransaction(() =>
    {
        if (database.Execute("UPDATE device SET is_removed = 1 WHERE key = @0 AND NOT is_removed", key) == 0) return 0;
        database.Execute("UPDATE person SET removed_at = @1 WHERE id = @0", person, now.ToUnixTimeSeconds());
        return database.Execute("UPDATE room SET due = due + 1 WHERE name IN (SELECT room FROM member WHERE person = @0)", person);
    });

    public void AddMember(PeerId person, string room) => database.Execute("INSERT OR IGNORE INTO member VALUES (@0, @1)", person, room);

    public List<string> RoomsOf(PeerId person) =>
        database.Query("SELECT room FROM member WHERE person = @0", static row => row.GetString(0), person);

    /// <summary>The removed keys of all who have entered a room.</summary>
    public List<PeerId> RemovedIn(string room) => database.Query(
        "SELECT key FROM member JOIN device USING (person) WHERE room = @0 AND is_removed", static row => new PeerId((byte[])row[0]), room);

    /// <summary>Whether a device of the user was removed after this sign-in. Its thief may have the cookie or token.</summary>
    public bool NeedsFreshSignIn(SignedInUser user) =>
        database.Query("SELECT removed_at FROM person WHERE id = @0 AND removed_at NOT NULL", static row => row.GetInt64(0), user.Person)
            is [var removedAt] && !(user.SignedInAt?.ToUnixTimeSeconds() > removedAt);

    private DeviceRefusal? FindRefusal(PeerId key, SignedInUser user)
    {
        if (Find(key) is var (person, isRemoved))
            return isRemoved ? DeviceRefusal.Removed : person != user.Person ? DeviceRefusal.OfAnotherUser : null;
        if (DevicesOf(user.Person).Length >= MaxDevices) return DeviceRefusal.TooMany;
        return NeedsFreshSignIn(user) ? DeviceRefusal.NeedsFreshSignIn : null;
    }
}
