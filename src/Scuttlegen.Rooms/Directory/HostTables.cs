namespace Scuttlegen.Rooms;

/// <summary>A table that a host has both in SQLite and in PostgreSQL.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Release">The release that has added it. A host uses the tables of one release only if it can use all of them.</param>
/// <param name="Columns">
/// Its definition, in SQL that both databases understand, with <c>{0}</c> for the collation of rooms' names. The tables of the first
/// release have none here: they are part of each database's format.
/// </param>
internal sealed record HostTable(string Name, string Release, string? Columns = null)
{
    /// <summary>A statement that follows the creation.</summary>
    public string? Index { get; init; }

    /// <summary>A Boolean column, which SQLite keeps as a number.</summary>
    public string? Flag { get; init; }

    /// <summary>Whether its rows are deleted with the room in their column <c>room</c>.</summary>
    public bool GoesWithRoom { get; init; }
}

/// <summary>
/// The one list of a host's tables. Those of later releases do not raise the format, so earlier releases still open the database. A role
/// that may not create them works without them, and the health check says so.
/// </summary>
internal static class HostTables
{
    private const string First = "0.3.0", Second = "0.4.0", Third = "0.5.0";

    public static HostTable DeletedRoom { get; } = new("deleted_room", Second, """
        name text COLLATE "{0}" NOT NULL, nonce bytea NOT NULL, state integer NOT NULL, since bigint NOT NULL, epoch bigint NOT NULL,
        PRIMARY KEY (name, nonce), UNIQUE (state, name, nonce)
        """);

    public static HostTable Erasure { get; } =
        new("erasure", Second, """room text COLLATE "{0}" PRIMARY KEY, mark bytea NOT NULL""") { GoesWithRoom = true };

    public static HostTable Backlog { get; } = new("backlog", Second, """
        room text COLLATE "{0}" NOT NULL, consumer text NOT NULL, since bigint NOT NULL, problem text NOT NULL,
        has_failed integer NOT NULL, key text NOT NULL, cause text NOT NULL, PRIMARY KEY (room, consumer)
        """)
    {
        Index = "CREATE INDEX IF NOT EXISTS worst_backlog ON backlog (has_failed DESC, since);",
        GoesWithRoom = true,
    };

    public static HostTable FileRefusal { get; } = new("file_refusal", Second, """
        room text NOT NULL, reference text NOT NULL, reason text NOT NULL, refused_at bigint NOT NULL, PRIMARY KEY (room, reference)
        """)
    {
        GoesWithRoom = true,
    };

    public static HostTable Receipt { get; } = new("receipt", Second, """
        room text COLLATE "{0}" NOT NULL, projection integer NOT NULL, epoch bigint NOT NULL, checksum bigint NOT NULL,
        row_count bigint NOT NULL, PRIMARY KEY (room, projection)
        """)
    {
        GoesWithRoom = true,
    };

    public static HostTable Duty { get; } = new("duty", Second, """
        room text COLLATE "{0}" PRIMARY KEY, epoch bigint NOT NULL, alarm bigint NOT NULL, checksum bigint NOT NULL,
        decided_end bigint NOT NULL, UNIQUE (alarm, room)
        """)
    {
        GoesWithRoom = true,
    };

    public static HostTable LastRestore { get; } = new("last_restore", Second, "id bigint PRIMARY KEY, is_resumed integer NOT NULL");

    public static HostTable Account { get; } = new("account", Second, """
        person bytea PRIMARY KEY, id_hash bytea NOT NULL, id_source integer NOT NULL, UNIQUE (id_hash, person), UNIQUE (id_source, person)
        """);

    public static HostTable UserAlias { get; } =
        new("user_alias", Second, "alias bytea PRIMARY KEY, id_hash bytea NOT NULL UNIQUE, id bytea NOT NULL");

    public static HostTable SignIn { get; } = new("sign_in", Second, """
        key bytea PRIMARY KEY, claims bytea NOT NULL, fingerprint bytea, issued_at bigint NOT NULL, connected_at bigint NOT NULL
        """);

    public static HostTable DecidedKind { get; } = new("decided_kind", Third, "kind text PRIMARY KEY, since bigint NOT NULL");

    /// <summary>All tables apart from <c>host</c>, whose one row differs between the databases.</summary>
    public static IReadOnlyList<HostTable> All { get; } =
    [
        new("room", First) { Flag = "resumes" },
        new("person", First),
        new("device", First) { Flag = "is_removed" },
        new("member", First) { GoesWithRoom = true },
        new("file", First),
        new("file_scan", First),
        DeletedRoom,
        Erasure,
        Backlog,
        FileRefusal,
        Receipt,
        Duty,
        LastRestore,
        new("device_return", Second, "key bytea PRIMARY KEY, restore_id bigint NOT NULL, refused_rooms text NOT NULL"),
        Account,
        UserAlias,
        SignIn,
        new("replaced_claims", Second, """
            person bytea PRIMARY KEY, claims bytea NOT NULL, replaced_at bigint NOT NULL, outdated bytea NOT NULL
            """),
        DecidedKind,
    ];

    /// <summary>The tables of the later releases.</summary>
    public static IEnumerable<HostTable> Added => All.Where(static table => table.Columns is not null);

    /// <summary>The statements that create tables where they are missing.</summary>
    /// <param name="tables">Some of <see cref="Added"/>.</param>
    /// <param name="collation">That of the rooms' names. A join uses an index only if both sides have the same one.</param>
    public static string Create(IEnumerable<HostTable> tables, string collation = "BINARY") => string.Concat(
        from table in tables
        let columns = table.Columns!.Replace("{0}", collation, StringComparison.Ordinal)
        select $"CREATE TABLE IF NOT EXISTS {table.Name} ({columns}); {table.Index}\n");
}
