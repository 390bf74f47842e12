using System.Data.Common;
using System.Globalization;
using Scuttlegen.Attachments;

namespace Scuttlegen.Rooms;

/// <summary>What has become of a file on the host. The numbers are stored.</summary>
internal enum FileState
{
    /// <summary>It counts against the limits, and pieces may be uploaded.</summary>
    Reserved = 0,

    /// <summary>Its pieces are being deleted.</summary>
    Deleting = 1,

    /// <summary>Its pieces are being erased.</summary>
    Erasing = 2,

    /// <summary>Nothing named it. It may be uploaded again.</summary>
    Deleted = 3,

    /// <summary>It may never be uploaded again.</summary>
    Erased = 4,
}

/// <summary>
/// The reservations of files, and when their rooms are scanned next. Times are seconds since 1970. <c>unnamed_since</c> is the time of the
/// first scan that did not find the file. A reservation clears it, so the period of keeping begins again. For a file that
/// the application keeps, it is the time of the next scan.
/// </summary>
internal sealed class FileList(Database database)
{
    // Each file takes a row, a folder and a block, however short it is.
    private const long LeastBytes = 32 * 1024;

    // So long, a reader learns that a file was deleted, and not that it has yet to arrive.
    private const long RememberDeletedSeconds = 365L * 24 * 60 * 60;

    // For each room. A device asks again for a file that it still wants to upload.
    private const int MostRefusals = 1024;

    private const string IsRoomGone = "NOT EXISTS (SELECT 1 FROM room WHERE name = @0)";

    public Task<FileState?> FindAsync(string room, Attachment file) => database.UseAsync(connection => FindAsync(connection, room, file));

    /// <summary>The limit for which an upload of a file was refused, if one was. A later reservation outdates it.</summary>
    public async Task<string?> FindRefusalAsync(string room, Attachment file) => (await database.QueryAsync(
        "SELECT reason FROM file_refusal WHERE room = @0 AND reference = @1", static row => row.GetString(0), room, file.ToString())
        .ConfigureAwait(false)).SingleOrDefault();

    /// <summary>The limit that a file exceeds by itself, if it does.</summary>
    public static string? FindExcess(long length, RoomHostOptions limits) =>
        length > limits.MaxFileBytes ? Describe("A file", limits.MaxFileBytes) : null;

    /// <summary>Reserves the whole length of a file, unless it is reserved already, or was erased.</summary>
    /// <param name="room">The room.</param>
    /// <param name="file">The file.</param>
    /// <param name="person">The uploader; <see langword="null"/> for a user without an id, who has no limit of their own.</param>
    /// <param name="limits">The limits.</param>
    /// <param name="now">The time.</param>
    /// <param name="notesRefusal">Whether readers of the file learn of an exceeded limit.</param>
    /// <returns>The state of the file, or the limit that it exceeds.</returns>
    public Task<(FileState? State, string? Excess)> ReserveAsync(
        string room, Attachment file, PeerId? person, RoomHostOptions limits, long now, bool notesRefusal = true) =>
        database.InTransactionAsync<(FileState?, string?)>([room, person], async connection =>
        {
            var (state, bytes) = (await FindAsync(connection, room, file).ConfigureAwait(false), Math.Max(file.Length, LeastBytes));
            if (state is not (null or FileState.Reserved or FileState.Deleted)) return (state, null);
            if (state != FileState.Reserved
                && await FindExcessAsync(connection, room, file.Length, bytes, person, limits).ConfigureAwait(false) is { } excess)
            {
                if (notesRefusal) await NoteRefusedAsync(connection, room, file, excess, now).ConfigureAwait(false);
                return (state, excess);
            }

            // No room has an empty version, so the next scan is not left out.
            await connection.ExecuteAsync(
                """
                INSERT INTO file VALUES (@0, @1, @2, @3, 0, NULL) ON CONFLICT (room, reference)
                DO UPDATE SET person = CASE WHEN file.state = 0 THEN file.person ELSE @2 END, state = 0, unnamed_since = NULL;
                INSERT INTO file_scan VALUES (@0, @4, @5) ON CONFLICT (room) DO UPDATE SET version = @4
                """,
                room,
                file.ToString(),
                person ?? default,
                bytes,
                Array.Empty<byte>(),
                now + FileScan.IntervalSeconds).ConfigureAwait(false);
            return (FileState.Reserved, null);
        });

    /// <summary>The rooms whose scan is due.</summary>
    public Task<List<FileScan>> FindDueScansAsync(long now, int count) => database.QueryAsync(
        "SELECT room, version FROM file_scan WHERE next_at <= @0 ORDER BY next_at LIMIT @1",
        static row => new FileScan(row.GetString(0), (byte[])row[1]),
        now,
        count);

    /// <summary>Whether a room has had no reference to some file since a time.</summary>
    public async Task<bool> HasExpiredAsync(string room, long expired) => await database.QueryAsync(
        "SELECT 1 FROM file WHERE room = @0 AND state = 0 AND unnamed_since <= @1 LIMIT 1", static _ => true, room, expired)
        .ConfigureAwait(false) is not [];

    /// <summary>The files that the last scan did not find, or all files if the room is gone.</summary>
    public Task<List<Attachment>> FindUnnamedAsync(string room) => database.QueryAsync(
        $"SELECT reference FROM file WHERE room = @0 AND state = 0 AND (unnamed_since IS NOT NULL OR {IsRoomGone})",
        static row => Attachment.Parse(row.GetString(0), provider: null),
        room);

    /// <summary>Notes that the application keeps some files until the next scan, and no others.</summary>
    public Task NoteKeptAsync(string room, List<Attachment> kept, long now) => database.InTransactionAsync([room], async connection =>
    {
        const string Change = "UPDATE file SET unnamed_since = @1 WHERE room = @0 AND state = 0 AND ";
        await connection.ExecuteAsync(Change + "unnamed_since > @1", room, now).ConfigureAwait(false);
        foreach (var some in kept.Chunk(500))
        {
            var places = string.Join(", ", some.Select(static (_, index) => FormattableString.Invariant($"@{index + 2}")));
            object[] values = [room, now + FileScan.IntervalSeconds, .. some.Select(static file => file.ToString())];
            await connection.ExecuteAsync(Change + $"reference IN ({places})", values).ConfigureAwait(false);
        }

        return kept.Count;
    });

    public Task PlanScanAsync(string room, long at) => database.ExecuteAsync("UPDATE file_scan SET next_at = @1 WHERE room = @0", room, at);

    /// <summary>Notes which files a room names, and begins to delete those that it has not named for too long.</summary>
    /// <param name="room">The room.</param>
    /// <param name="version">Its version before the scan.</param>
    /// <param name="named">The files that the scan has found.</param>
    /// <param name="limits">The limits.</param>
    /// <param name="began">When the scan began.</param>
    public Task NoteScanAsync(string room, byte[] version, IReadOnlySet<Attachment> named, RoomHostOptions limits, long began) =>
        database.InTransactionAsync([room], async connection =>
        {
            var expired = began - (long)limits.KeepRemovedFiles.TotalSeconds;
            var files = await connection.QueryAsync(
                "SELECT reference, unnamed_since FROM file WHERE room = @0 AND state = 0",
                static row => (Reference: row.GetString(0), Since: row.IsDBNull(1) ? (long?)null : row.GetInt64(1)),
                room).ConfigureAwait(false);
            foreach (var (reference, since) in files)
            {
                var change = (named.Contains(Attachment.Parse(reference, provider: null)), since) switch
                {
                    (true, not null) => "unnamed_since = NULL",
                    (false, null) => "unnamed_since = @2",
                    (false, _) when since <= expired => "state = 1, unnamed_since = @2",
                    _ => null,
                };
                if (change is null) continue;
                await connection.ExecuteAsync($"UPDATE file SET {change} WHERE room = @0 AND reference = @1", room, reference, began)
                    .ConfigureAwait(false);
            }

            return await connection.ExecuteAsync(
                """
                DELETE FROM file WHERE room = @0 AND state = 3 AND unnamed_since < @1;
                UPDATE file_scan SET version = @2 WHERE room = @0
                """,
                room,
                began - RememberDeletedSeconds,
                version).ConfigureAwait(false);
        });

    /// <summary>Refuses all further uploads of a file, also if it was never reserved.</summary>
    public Task BeginErasingAsync(string room, Attachment file) => database.InTransactionAsync([room], connection =>
        connection.ExecuteAsync(
            "INSERT INTO file VALUES (@0, @1, @2, 0, 2, NULL) ON CONFLICT (room, reference) DO UPDATE SET state = 2",
            room,
            file.ToString(),
            Array.Empty<byte>()));

    /// <summary>Marks the files of a room as deleting, if there is no such room. Files that were kept after a time stay.</summary>
    public static Task<int> AbandonAsync(DbConnection connection, string room, long expired) => connection.ExecuteAsync(
        $"""
        DELETE FROM file WHERE room = @0 AND state > 2 AND {IsRoomGone};
        UPDATE file SET state = 1, unnamed_since = 0 WHERE room = @0 AND {IsRoomGone} AND (state > 0 OR coalesce(unnamed_since, 0) <= @1);
        DELETE FROM file_scan WHERE room = @0 AND {IsRoomGone} AND NOT EXISTS (SELECT 1 FROM file WHERE room = @0 AND state = 0)
        """,
        room,
        expired);

    /// <inheritdoc cref="AbandonAsync(DbConnection, string, long)"/>
    public Task AbandonAsync(string room, long expired) =>
        database.InTransactionAsync([room], connection => AbandonAsync(connection, room, expired));

    public Task<List<string>> FindErasedAsync(string room) =>
        database.QueryAsync("SELECT reference FROM file WHERE room = @0 AND state IN (2, 4)", static row => row.GetString(0), room);

    public async Task<IEnumerable<string>> FindRoomsWithDeletionsAsync() =>
        (await database.QueryAsync("SELECT room FROM file WHERE state IN (1, 2)", static row => row.GetString(0)).ConfigureAwait(false))
        .Distinct();

    /// <summary>The files whose pieces still have to be deleted.</summary>
    public Task<List<Attachment>> FindDeletionsAsync(string room) => database.QueryAsync(
        "SELECT reference FROM file WHERE room = @0 AND state IN (1, 2)",
        static row => Attachment.Parse(row.GetString(0), provider: null),
        room);

    public Task NoteDeletedAsync(string room, Attachment file) => database.ExecuteAsync(
        $"""
        DELETE FROM file WHERE room = @0 AND reference = @1 AND {IsRoomGone};
        UPDATE file SET state = state + 2 WHERE room = @0 AND reference = @1 AND state IN (1, 2)
        """,
        room,
        file.ToString());

    private static async Task<FileState?> FindAsync(DbConnection connection, string room, Attachment file) =>
        (await connection.QueryAsync<FileState?>(
            "SELECT state FROM file WHERE room = @0 AND reference = @1", static row => (FileState)row.GetInt32(0), room, file.ToString())
            .ConfigureAwait(false)).SingleOrDefault();

    private static Task<int> NoteRefusedAsync(DbConnection connection, string room, Attachment file, string reason, long now) =>
        connection.ExecuteAsync(
            """
            INSERT INTO file_refusal VALUES (@0, @1, @2, @3) ON CONFLICT (room, reference) DO UPDATE SET reason = @2, refused_at = @3;
            DELETE FROM file_refusal WHERE room = @0
              AND reference NOT IN (SELECT reference FROM file_refusal WHERE room = @0 ORDER BY refused_at DESC LIMIT @4)
            """,
            room,
            file.ToString(),
            reason,
            now,
            MostRefusals);

    private static async Task<string?> FindExcessAsync(
        DbConnection connection, string room, long length, long bytes, PeerId? person, RoomHostOptions limits)
    {
        if (FindExcess(length, limits) is { } excess) return excess;
        if (await SumAsync(connection, "room", room).ConfigureAwait(false) + bytes > limits.MaxFileBytesPerRoom)
            return Describe("The files of a room", limits.MaxFileBytesPerRoom);
        return person is { } id && await SumAsync(connection, "person", id).ConfigureAwait(false) + bytes > limits.MaxFileBytesPerPerson
            ? Describe("The files of a user", limits.MaxFileBytesPerPerson)
            : null;
    }

    private static string Describe(string what, long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{what} may have at most {bytes:N0} bytes.");

    private static async Task<long> SumAsync(DbConnection connection, string column, object value) => (await connection.QueryAsync(
        $"SELECT CAST(coalesce(sum(bytes), 0) AS BIGINT) FROM file WHERE {column} = @0 AND state = 0", static row => row.GetInt64(0), value)
        .ConfigureAwait(false))[0];
}

/// <summary>A room whose files are due to be looked at.</summary>
/// <param name="Room">The room.</param>
/// <param name="Version">Its version at the last scan; empty if files were reserved since.</param>
internal sealed record FileScan(string Room, byte[] Version)
{
    public const long IntervalSeconds = 24 * 60 * 60;
}
