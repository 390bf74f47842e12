using System.Collections.Immutable;
using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>Why the host does not let a device connect.</summary>
internal enum DeviceRefusal
{
    Removed,

    /// <summary>The key was removed with its user, who has signed in again since.</summary>
    Retired,
    OfAnotherUser,
    TooMany,
    NeedsFreshSignIn,
    UserChanged,
}

/// <summary>Binds the keys of devices to users, for all rooms of a host, and remembers which rooms each user has entered.</summary>
internal sealed class DeviceList(Database database, UserList users)
{
    /// <summary>How many devices one user may have, apart from removed ones. Each browser profile is one.</summary>
    public const int MaxDevices = 256;

    /// <summary>Binds a key to a user, unless it is bound already, and stores its sign-in.</summary>
    /// <returns>Why not; <see langword="null"/> if the key is this user's now.</returns>
    public Task<DeviceRefusal?> ConnectAsync(PeerId key, SignedInUser user, DateTimeOffset now) =>
        database.InTransactionAsync([key, .. user.Persons], async connection =>
        {
            // A recheck since the request was read has not found this connection yet.
            var present = await users.ResolveAsync(connection, user).ConfigureAwait(false);
            if (!present.Persons.SequenceEqual(user.Persons) || !present.ClaimsToBytes().SequenceEqual(user.ClaimsToBytes()))
                return DeviceRefusal.UserChanged;

            var bound = await FindAsync(connection, key).ConfigureAwait(false);
            if (await FindRefusalAsync(connection, key, bound, user).ConfigureAwait(false) is { } refusal) return refusal;
            var person = bound?.Person ?? user.Person;
            await SignInList.StoreAsync(connection, key, user, now).ConfigureAwait(false);
            await users.StoreAsync(connection, person, user.Presented).ConfigureAwait(false);
            await connection.ExecuteAsync(
                "INSERT INTO device (key, person, connected_at) VALUES (@0, @1, @2) ON CONFLICT (key) DO UPDATE SET connected_at = @2",
                key,
                person,
                now.ToUnixTimeSeconds()).ConfigureAwait(false);
            return (DeviceRefusal?)null;
        });

    /// <summary>The person of a key; <see langword="null"/> if the key has never connected.</summary>
    public Task<(PeerId Person, bool IsRemoved)?> FindAsync(PeerId key) => database.UseAsync(connection => FindAsync(connection, key));

    /// <summary>The devices of a person that are not removed, the last connected one first.</summary>
    public Task<ImmutableArray<(PeerId Key, DateTimeOffset LastConnected)>> DevicesOfAsync(PeerId person) =>
        database.UseAsync(connection => DevicesOfAsync(connection, person));

    /// <summary>Marks a key as removed and the rooms of its user as due, in one transaction.</summary>
    public Task RemoveAsync(PeerId key, PeerId person, DateTimeOffset now) => database.InTransactionAsync([key, person], async connection =>
    {
        // Write even if the key is removed: a failed attempt may have left a mark that no standby has.
        var before = await FindAsync(connection, key).ConfigureAwait(false);
        await connection.ExecuteAsync("UPDATE device SET is_removed = TRUE WHERE key = @0", key).ConfigureAwait(false);
        await connection.ExecuteAsync("DELETE FROM sign_in WHERE key = @0", key).ConfigureAwait(false);
        if (before is not { IsRemoved: false }) return 0;
        return await connection.ExecuteAsync(
            """
            UPDATE person SET removed_at = @1 WHERE id = @0;
            UPDATE room SET due = due + 1 WHERE name IN (SELECT room FROM member WHERE person = @0)
            """,
            person,
            now.ToUnixTimeSeconds()).ConfigureAwait(false);
    });

    public Task AddMemberAsync(PeerId person, string room) =>
        database.ExecuteAsync("INSERT INTO member VALUES (@0, @1) ON CONFLICT DO NOTHING", person, room);

    public Task<List<string>> RoomsOfAsync(PeerId person) =>
        database.QueryAsync("SELECT room FROM member WHERE person = @0", static row => row.GetString(0), person);

    /// <summary>The rooms that the user of a key has entered.</summary>
    public Task<List<(string Room, Genesis Genesis)>> GenesesOfAsync(PeerId key) => database.QueryAsync(
        "SELECT name, genesis FROM device JOIN member USING (person) JOIN room ON name = member.room WHERE key = @0",
        static row => (row.GetString(0), Genesis.FromBytes((byte[])row[1])),
        key);

    /// <summary>The removed keys of all who have entered a room, and whether the user of each was deleted.</summary>
    public Task<List<(PeerId Key, PeerId Person, bool IsDeleted)>> RemovedInAsync(string room) => database.QueryAsync(
        "SELECT key, id, length(claims) FROM member JOIN device USING (person) JOIN person ON id = device.person "
            + "WHERE room = @0 AND is_removed",
        static row => (new PeerId((byte[])row[0]), new PeerId((byte[])row[1]), row.GetInt32(2) == 0),
        room);

    /// <summary>Whether a device of the user was removed after this sign-in. Its thief may have the cookie or token.</summary>
    public Task<bool> NeedsFreshSignInAsync(SignedInUser user) => database.UseAsync(connection => NeedsFreshSignInAsync(connection, user));

    private static async Task<(PeerId Person, bool IsRemoved)?> FindAsync(DbConnection connection, PeerId key) =>
        (await connection.QueryAsync<(PeerId, bool)?>(
            "SELECT person, is_removed FROM device WHERE key = @0", static row => (new PeerId((byte[])row[0]), row.GetBoolean(1)), key)
            .ConfigureAwait(false)).SingleOrDefault();

    private static async Task<ImmutableArray<(PeerId Key, DateTimeOffset LastConnected)>> DevicesOfAsync(
        DbConnection connection, PeerId person) =>
    [
        .. await connection.QueryAsync(
            "SELECT key, connected_at FROM device WHERE person = @0 AND NOT is_removed ORDER BY connected_at DESC, key",
            static row => (new PeerId((byte[])row[0]), DateTimeOffset.FromUnixTimeSeconds(row.GetInt64(1))),
            person).ConfigureAwait(false),
    ];

    private static async Task<bool> NeedsFreshSignInAsync(DbConnection connection, SignedInUser user)
    {
        const string Sql = "SELECT 1 FROM person WHERE id = @0 AND removed_at >= @1";
        var signedInAt = user.SignedInAt?.ToUnixTimeSeconds() ?? long.MinValue;
        foreach (var person in user.Persons)
        {
            if (await connection.QueryAsync(Sql, static _ => true, person, signedInAt).ConfigureAwait(false) is [_]) return true;
        }

        return false;
    }

    private static async Task<DeviceRefusal?> FindRefusalAsync(
        DbConnection connection, PeerId key, (PeerId, bool)? bound, SignedInUser user)
    {
        if (bound is (var owner, false)) return user.Persons.Contains(owner) ? null : DeviceRefusal.OfAnotherUser;
        if (bound is (var former, true))
        {
            // Only the deletion of a user clears this time.
            const string OfDeletedUser = "SELECT 1 FROM device WHERE key = @0 AND connected_at = 0";
            var isRetired = user.Persons.Contains(former)
                && await connection.QueryAsync(OfDeletedUser, static _ => true, key).ConfigureAwait(false) is [_]
                && !await NeedsFreshSignInAsync(connection, user).ConfigureAwait(false);
            return isRetired ? DeviceRefusal.Retired : DeviceRefusal.Removed;
        }

        if ((await DevicesOfAsync(connection, user.Person).ConfigureAwait(false)).Length >= MaxDevices) return DeviceRefusal.TooMany;
        return await NeedsFreshSignInAsync(connection, user).ConfigureAwait(false) ? DeviceRefusal.NeedsFreshSignIn : null;
    }
}
