using System.Data.Common;

namespace Scuttlegen.Rooms;

/// <summary>The host's last restore from a backup, and the devices that have returned their rooms since.</summary>
internal sealed class RestoreList(Database database, UserList users)
{
    private volatile Restore? _last;

    /// <summary>Whether the host was restored and not resumed since, at the last <see cref="RefreshAsync"/>.</summary>
    public bool AwaitsDevices => _last is { IsResumed: false };

    /// <summary>The id of the last restore at that time; 0 if there was none.</summary>
    public long LastId => _last?.Id ?? 0;

    /// <summary>Lets each room pause, as one does that has lost updates. The host opens them, so that its health says so.</summary>
    public static async Task<int> NoteRestoredAsync(DbConnection connection)
    {
        // A counter would repeat if one backup is restored twice.
        var id = BitConverter.ToInt64(RoomList.NewVersion());
        await connection.ExecuteAsync("DELETE FROM last_restore; INSERT INTO last_restore VALUES (@0, 0)", id).ConfigureAwait(false);
        const string Pause = "UPDATE room SET resumes = FALSE, updates = @0, epoch = epoch + 1, due = due + 1";
        return await connection.ExecuteAsync(Pause, long.MaxValue).ConfigureAwait(false);
    }

    /// <returns>Whether there was a restore since the last call.</returns>
    public async Task<bool> RefreshAsync()
    {
        var found = await database.QueryAsync(
            "SELECT id, is_resumed FROM last_restore", static row => new Restore(row.GetInt64(0), row.GetInt32(1) != 0))
            .ConfigureAwait(false);
        var last = found.SingleOrDefault();
        return Interlocked.Exchange(ref _last, last)?.Id != last?.Id;
    }

    public Task NoteResumedAsync() => database.ExecuteAsync("UPDATE last_restore SET is_resumed = 1");

    /// <summary>The id of the last restore, unless a device has returned its rooms since.</summary>
    public async Task<long?> FindAwaitingAsync(PeerId key) => _last is null ? null : (await database.QueryAsync<long?>(
        "SELECT id FROM last_restore WHERE id NOT IN (SELECT restore_id FROM device_return WHERE key = @0)",
        static row => row.GetInt64(0),
        key).ConfigureAwait(false)).SingleOrDefault();

    public Task NoteReturnedAsync(PeerId key, long restore, IEnumerable<string> refusedRooms) => database.ExecuteAsync(
        "INSERT INTO device_return VALUES (@0, @1, @2) ON CONFLICT (key) DO UPDATE SET restore_id = @1, refused_rooms = @2",
        key,
        restore,
        string.Join(' ', refusedRooms));

    public Task<List<DeviceReturn>> ListAsync() => database.QueryAsync(
        """
        SELECT device.key, claims, connected_at, refused_rooms
        FROM last_restore CROSS JOIN device JOIN person ON person.id = device.person
        LEFT JOIN device_return ON device_return.key = device.key AND restore_id = last_restore.id
        WHERE NOT is_removed ORDER BY connected_at DESC, device.key
        """,
        row => new DeviceReturn
        {
            Key = new PeerId((byte[])row[0]),
            User = users.IdOf((byte[])row[1]) ?? "",
            LastConnected = DateTimeOffset.FromUnixTimeSeconds(row.GetInt64(2)),
            HasReturned = !row.IsDBNull(3),
            RefusedRooms = [.. ItemsOf(row[3]).Where(static item => DroppedRoom.TryParse(item) is null)],
            Lost = [.. ItemsOf(row[3]).Select(DroppedRoom.TryParse).OfType<DroppedRoom>()],
        });

    private static string[] ItemsOf(object list) => (list as string ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private sealed record Restore(long Id, bool IsResumed);
}
