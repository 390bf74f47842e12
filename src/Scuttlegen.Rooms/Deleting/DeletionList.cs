using System.Data.Common;
using Scuttlegen.Hosting;

namespace Scuttlegen.Rooms;

/// <summary>What has become of a deleted room. The numbers are stored.</summary>
internal enum DeletionState
{
    /// <summary>Its log or its rows may still be there, so its name is not free.</summary>
    Begun = 0,

    Done = 1,

    /// <summary>A restore has brought it back, and the operator has to decide.</summary>
    Undone = 2,

    /// <summary>The operator keeps the restored room.</summary>
    Kept = 3,
}

/// <summary>A tombstone. It stays for ever, because a device may return at any time.</summary>
internal sealed record Deletion(string Room, byte[] Nonce, DeletionState State);

/// <summary>A room was deleted while it began to open.</summary>
internal sealed class RoomDeletedException(string name) : KeyNotFoundException($"The room '{name}' was deleted.");

/// <summary>The deleted rooms of a host.</summary>
internal sealed class DeletionList(Database database, TimeProvider time)
{
    /// <summary>The <see cref="StuckWork.Key"/> of a deletion that a restore has undone.</summary>
    public const string UndoneKey = "deleted";

    private const string Unfinished = "It is deleted, but its log or its rows are not gone yet. The host keeps trying, and logs why.";
    private const string Undone = "It was deleted, and a restore has brought it back. Call DeleteAsync again, or SkipAsync to keep it.";

    private long Now => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>A new room counts on from the deleted ones, so that their last openings cannot pass for its own.</summary>
    /// <exception cref="IOException">The name is not free yet.</exception>
    public static async Task<long> FindFirstEpochAsync(DbConnection connection, string room)
    {
        var earlier = await connection.QueryAsync(
            "SELECT state = 0, epoch FROM deleted_room WHERE name = @0",
            static row => (IsBegun: row.GetBoolean(0), Epoch: row.GetInt64(1)),
            room).ConfigureAwait(false);
        return earlier.Exists(static deletion => deletion.IsBegun)
            ? throw new IOException($"The room '{room}' is being deleted. Try again.")
            : earlier.Select(static deletion => deletion.Epoch + 1).DefaultIfEmpty().Max();
    }

    /// <summary>Replaces a room by its tombstone.</summary>
    /// <returns>Whether there was such a room.</returns>
    public Task<bool> BeginAsync(string room) => database.InTransactionAsync([room], async connection =>
    {
        var found = await connection.QueryAsync(
            "DELETE FROM room WHERE name = @0 RETURNING genesis, epoch", static row => (NonceOf(row), row.GetInt64(1)), room)
            .ConfigureAwait(false);
        if (found is not [var (nonce, epoch)]) return false;
        await connection.ExecuteAsync(
            """
            INSERT INTO deleted_room VALUES (@0, @1, 0, @2, @3) ON CONFLICT (name, nonce) DO UPDATE SET state = 0, since = @2, epoch = @3;
            DELETE FROM member WHERE room = @0
            """,
            room,
            nonce,
            Now,
            epoch).ConfigureAwait(false);
        return true;
    });

    /// <summary>Deletes the log and the host's own rows, and marks the files, unless another instance has freed the name.</summary>
    /// <returns>Whether the name still belongs to this deletion.</returns>
    public Task<bool> PurgeAsync(Deletion deletion) => database.InTransactionAsync([deletion.Room], async connection =>
    {
        var (room, nonce, _) = deletion;
        const string IsBegun =
            "SELECT 1 FROM deleted_room WHERE name = @0 AND nonce = @1 AND state = 0 AND NOT EXISTS (SELECT 1 FROM room WHERE name = @0)";
        if (await connection.QueryAsync(IsBegun, static _ => true, room, nonce).ConfigureAwait(false) is []) return false;
        await database.DeleteLogAsync(connection, room).ConfigureAwait(false);
        await FileList.AbandonAsync(connection, room, expired: Now / 1000).ConfigureAwait(false);
        foreach (var table in HostTables.All.Where(static table => table.GoesWithRoom))
            await connection.ExecuteAsync($"DELETE FROM {table.Name} WHERE room = @0", room).ConfigureAwait(false);
        return true;
    });

    public Task NoteDoneAsync(Deletion deletion) =>
        database.ExecuteAsync("UPDATE deleted_room SET state = 1 WHERE name = @0 AND nonce = @1", deletion.Room, deletion.Nonce);

    /// <summary>The deletions under some names, apart from those that a restore has undone.</summary>
    public Task<List<Deletion>> FindAsync(params List<string> rooms) => database.QueryAsync(
        $"SELECT name, nonce, state FROM deleted_room WHERE name IN ({Statements.ListOf(rooms.Count)}) AND state NOT IN (2, 3)",
        static row => new Deletion(row.GetString(0), (byte[])row[1], (DeletionState)row.GetInt32(2)),
        [.. rooms]);

    public async Task<bool> HasAsync(byte[] nonce) =>
        await database.QueryAsync("SELECT 1 FROM deleted_room WHERE nonce = @0", static _ => true, nonce)
            .ConfigureAwait(false) is not [];

    public Task<List<string>> FindBegunAsync() =>
        database.QueryAsync("SELECT name FROM deleted_room WHERE state = 0", static row => row.GetString(0));

    /// <summary>Takes back a tombstone that the backup may lack. If its room is back, the restore may have been meant to do that.</summary>
    public Task NoteReturnedAsync(string room, byte[] nonce) => database.InTransactionAsync([room], async connection =>
    {
        var present = await connection.QueryAsync("SELECT genesis FROM room WHERE name = @0", NonceOf, room).ConfigureAwait(false);
        var state = present.Exists(other => other.SequenceEqual(nonce)) ? DeletionState.Undone : DeletionState.Done;
        const string Add = "INSERT INTO deleted_room VALUES (@0, @1, @2, @3, 0) ON CONFLICT DO NOTHING";
        return await connection.ExecuteAsync(Add, room, nonce, (int)state, Now).ConfigureAwait(false);
    });

    public async Task<bool> KeepAsync(string room) =>
        await database.ExecuteAsync("UPDATE deleted_room SET state = 3 WHERE name = @0 AND state = 2", room).ConfigureAwait(false) > 0;

    public Task<List<RoomBacklog>> FindBacklogsAsync(int count) => database.QueryAsync(
        "SELECT name, since, state = 2 FROM deleted_room WHERE state IN (0, 2) LIMIT @0",
        static row =>
        {
            var isUndone = row.GetBoolean(2);
            var since = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1));
            var backlog = new Backlog("deletion", since, isUndone ? Undone : Unfinished, isUndone) { Key = isUndone ? UndoneKey : null };
            return new RoomBacklog(row.GetString(0), backlog);
        },
        count);

    private static byte[] NonceOf(DbDataReader row) => Genesis.FromBytes((byte[])row[0]).Nonce.ToArray();
}
