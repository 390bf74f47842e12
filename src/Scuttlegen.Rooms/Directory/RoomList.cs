using System.Security.Cryptography;

namespace Scuttlegen.Rooms;

/// <summary>A room, as it was when it began to open.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Genesis">Its genesis.</param>
/// <param name="Version">Random bytes that change with each write.</param>
/// <param name="Due">How often it was marked as due, including the mark of this opening.</param>
/// <param name="Updates">The most updates that it had at a closing.</param>
/// <param name="Resumes">Whether the operator has resumed all rooms since it was last open.</param>
/// <param name="Epoch">The number of this opening. Only the last opening of a room can write.</param>
internal sealed record ListedRoom(string Name, Genesis Genesis, byte[] Version, long Due, long Updates, bool Resumes, long Epoch)
{
    /// <summary>Whether it was not closed after its last opening.</summary>
    public bool WasInterrupted { get; init; }
}

/// <summary>A room that may have unfinished work.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsAbandoned">Whether the instance that had it open is gone.</param>
/// <param name="Due">How often it was marked since its work was last done. Each opening counts.</param>
/// <param name="Resumes">Whether the operator has resumed all rooms since it was last open.</param>
internal sealed record DueRoom(string Name, bool IsAbandoned, long Due, bool Resumes);

/// <summary>What devices may hear of a closed room.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Nonce">Tells it from other rooms that have had its name.</param>
/// <param name="Version">Random bytes that change with each write.</param>
/// <param name="Erasure">Random bytes that change with each erasure, if there was one.</param>
internal sealed record RoomNews(string Name, ReadOnlyMemory<byte> Nonce, byte[] Version, byte[]? Erasure);

/// <summary>The rooms of a host. A room is <em>due</em> if it may have unfinished work; the host then opens it by itself.</summary>
/// <param name="database">The database.</param>
/// <param name="build">Identifies the effects and projections of this instance.</param>
internal sealed class RoomList(Database database, string build)
{
    /// <summary>Names this instance as the <em>holder</em> of its open rooms; empty if it is the only one.</summary>
    public string Instance { get; set; } = "";

    // The version that a room gets at its opening begins with this. Closing replaces it, so it shows a crash without another write.
    private static ReadOnlySpan<byte> OpeningMark => "open"u8;

    public static KeyNotFoundException NotFound(string name) => new($"There is no room '{name}'. Create it with CreateAsync.");

    public static byte[] NewVersion() => RandomNumberGenerator.GetBytes(16);

    /// <returns>Whether the name was free.</returns>
    /// <exception cref="IOException">A room with this name is being deleted.</exception>
    public Task<bool> AddAsync(string name, Genesis genesis, bool isDue) => database.InTransactionAsync([name], async connection =>
    {
        var epoch = await DeletionList.FindFirstEpochAsync(connection, name).ConfigureAwait(false);

        // Write even if the room exists: a failed attempt may have left a row that no standby has, and only a write waits for that.
        var version = NewVersion();
        var stored = await connection.QueryAsync(
            """
            INSERT INTO room (name, genesis, version, due, epoch) VALUES (@0, @1, @2, @3, @4)
            ON CONFLICT (name) DO UPDATE SET version = room.version RETURNING version
            """,
            static row => (byte[])row[0],
            name,
            genesis.Bytes.ToArray(),
            version,
            isDue ? 1 : 0,
            epoch).ConfigureAwait(false);
        return stored[0].AsSpan().SequenceEqual(version);
    });

    /// <summary>Looks some rooms up in one query.</summary>
    public Task<List<RoomNews>> FindNewsAsync(List<string> names) => database.QueryAsync(
        $"""
        SELECT name, genesis, {database.RoomVersion}, (SELECT mark FROM erasure WHERE room = name)
        FROM room WHERE name IN ({Statements.ListOf(names.Count)})
        """,
        static row => new RoomNews(row.GetString(0), Genesis.FromBytes((byte[])row[1]).Nonce, (byte[])row[2], row[3] as byte[]),
        [.. names]);

    /// <summary>Gives a room a new <see cref="RoomNews.Erasure"/>.</summary>
    public Task NoteErasedAsync(string name) => database.ExecuteAsync(
        "INSERT INTO erasure SELECT name, @1 FROM room WHERE name = @0 ON CONFLICT (room) DO UPDATE SET mark = @1", name, NewVersion());

    public async Task<Genesis?> FindGenesisAsync(string name) => (await database.QueryAsync(
        "SELECT genesis FROM room WHERE name = @0", static row => Genesis.FromBytes((byte[])row[0]), name).ConfigureAwait(false))
        .SingleOrDefault();

    /// <summary>Reads the genesis of the first room. It uses one statement, because another instance may delete that room.</summary>
    public async Task<Genesis?> FindFirstGenesisAsync() => (await database.QueryAsync(
        "SELECT genesis FROM room ORDER BY name LIMIT 1", static row => Genesis.FromBytes((byte[])row[0])).ConfigureAwait(false))
        .SingleOrDefault();

    /// <summary>Marks a room as due, and gives it a version that nobody has heard. Both stay if the process is killed.</summary>
    public async Task<ListedRoom> BeginOpeningAsync(string name)
    {
        var version = await database.FindVersionAsync(name).ConfigureAwait(false) ?? throw new RoomDeletedException(name);
        if (IsOfOpening(version)) version = NewVersion();
        var marks = await database
            .QueryAsync(
                "SELECT version, epoch FROM room WHERE name = @0", static row => (IsOfOpening((byte[])row[0]), row.GetInt64(1)), name)
            .ConfigureAwait(false);
        byte[] opening = [.. OpeningMark, .. NewVersion().AsSpan(OpeningMark.Length)];
        var rooms = await database.QueryAsync(
            """
            UPDATE room SET due = due + 1, epoch = epoch + 1, version = @1, holder = @2 WHERE name = @0
            RETURNING genesis, due, updates, resumes, epoch
            """,
            row => new ListedRoom(
                name, Genesis.FromBytes((byte[])row[0]), version, row.GetInt64(1), row.GetInt64(2), row.GetBoolean(3), row.GetInt64(4)),
            name,
            opening,
            Instance).ConfigureAwait(false);
        if (rooms is not [var room]) throw new RoomDeletedException(name);

        // Another instance may have opened it between the two statements.
        return room with { WasInterrupted = !marks.Contains((false, room.Epoch - 1)) };
    }

    /// <summary>
    /// Stores what a room had at its closing. It stays due if it is not done, if it was marked again meanwhile, or if an instance with
    /// other consumers has started since this one.
    /// </summary>
    public Task NoteClosedAsync(ListedRoom room, byte[] version, long updates, bool isDone) => database.ExecuteAsync(
        """
        UPDATE room SET version = @2, holder = '', updates = CASE WHEN updates < @3 THEN @3 ELSE updates END,
          due = CASE WHEN @4 AND due = @5 AND @6 = (SELECT build FROM host) THEN 0 ELSE due END
        WHERE name = @0 AND epoch = @1
        """,
        room.Name,
        room.Epoch,
        version,
        updates,
        isDone,
        room.Due,
        build);

    /// <summary>Lets each room resume when it is next open. That is soon, or the consent would cover later changes too.</summary>
    public Task ResumeAllAsync() => database.ExecuteAsync("UPDATE room SET resumes = TRUE, due = due + 1");

    public Task NoteResumedAsync(ListedRoom room) =>
        database.ExecuteAsync("UPDATE room SET resumes = FALSE, updates = 0 WHERE name = @0 AND epoch = @1", room.Name, room.Epoch);

    public Task WithdrawConsentAsync(ListedRoom room) =>
        database.ExecuteAsync("UPDATE room SET resumes = FALSE WHERE name = @0 AND epoch = @1", room.Name, room.Epoch);

    /// <summary>The next rooms after a name.</summary>
    public Task<List<string>> FindNamesAsync(string after, int count) => database.QueryAsync(
        "SELECT name FROM room WHERE name > @0 ORDER BY name LIMIT @1", static row => row.GetString(0), after, count);

    /// <summary>The next due rooms after a name, apart from those of running instances.</summary>
    public Task<List<DueRoom>> FindDueAsync(string after, int count, params string[] running) => database.QueryAsync(
        $"""
        SELECT name, holder NOT IN ('', @2), due, resumes FROM room
        WHERE due > 0 AND name > @0 {string.Concat(running.Select(static (_, index) => $"AND holder <> @{index + 3} "))}
        ORDER BY name LIMIT @1
        """,
        static row => new DueRoom(row.GetString(0), row.GetBoolean(1), row.GetInt64(2), row.GetBoolean(3)),
        [after, count, Instance, .. running]);

    /// <summary>Marks all rooms as due if other consumers, or other code, have run before.</summary>
    public Task NoteBuildAsync() => database.InTransactionAsync([], async connection =>
        await connection.ExecuteAsync("UPDATE host SET build = @0 WHERE build <> @0", build).ConfigureAwait(false) > 0 && build.Length > 0
            ? await connection.ExecuteAsync("UPDATE room SET due = due + 1").ConfigureAwait(false)
            : 0);

    private static bool IsOfOpening(byte[] version) => version.AsSpan().StartsWith(OpeningMark);
}
