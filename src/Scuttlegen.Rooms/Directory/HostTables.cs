namespace Scuttlegen.Rooms;

/// <summary>A table that a host has both in SQLite and in PostgreSQL.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Columns">
/// Its definition, in SQL that both databases understand, with <c>{0}</c> for the collation of rooms' names. It is <see langword="null"/>
/// if each database defines the table in its own schema.
/// </param>
internal sealed record HostTable(string Name, string? Columns = null)
{
    /// <summary>A statement that follows the creation.</summary>
    public string? Index { get; init; }

    /// <summary>A Boolean column, which SQLite keeps as a number.</summary>
    public string? Flag { get; init; }

    /// <summary>Whether its rows are deleted with the room in their column <c>room</c>.</summary>
    public bool GoesWithRoom { get; init; }
}

/// <summary>The one list of a host's tables.</summary>
internal static class HostTables
{
    /// <summary>All tables apart from <c>host</c>, whose one row differs between the databases.</summary>
    public static IReadOnlyList<HostTable> All { get; } =
    [
        new("room") { Flag = "resumes" },
        new("person"),
        new("device") { Flag = "is_removed" },
        new("member") { GoesWithRoom = true },
        new("file"),
        new("file_scan"),
        new("deleted_room", """
            name text COLLATE "{0}" NOT NULL, nonce bytea NOT NULL, state integer NOT NULL, since bigint NOT NULL, epoch bigint NOT NULL,
            PRIMARY KEY (name, nonce), UNIQUE (state, name, nonce)
            """),
        new("erasure", """room text COLLATE "{0}" PRIMARY KEY, mark bytea NOT NULL""") { GoesWithRoom = true },
        new("backlog", """
            room text COLLATE "{0}" NOT NULL, consumer text NOT NULL, since bigint NOT NULL, problem text NOT NULL,
            has_failed integer NOT NULL, key text NOT NULL, cause text NOT NULL, PRIMARY KEY (room, consumer)
            """)
        {
            Index = "CREATE INDEX IF NOT EXISTS worst_backlog ON backlog (has_failed DESC, since);",
            GoesWithRoom = true,
        },
        new("file_refusal", """
            room text NOT NULL, reference text NOT NULL, reason text NOT NULL, refused_at bigint NOT NULL, PRIMARY KEY (room, reference)
            """)
        {
            GoesWithRoom = true,
        },
        new("receipt", """
            room text COLLATE "{0}" NOT NULL, projection integer NOT NULL, epoch bigint NOT NULL, checksum bigint NOT NULL,
            row_count bigint NOT NULL, PRIMARY KEY (room, projection)
            """)
        {
            GoesWithRoom = true,
        },
        new("duty", """
            room text COLLATE "{0}" PRIMARY KEY, epoch bigint NOT NULL, alarm bigint NOT NULL, checksum bigint NOT NULL,
            decided_end bigint NOT NULL, UNIQUE (alarm, room)
            """)
        {
            GoesWithRoom = true,
        },
        new("last_restore", "id bigint PRIMARY KEY, is_resumed integer NOT NULL"),
        new("device_return", "key bytea PRIMARY KEY, restore_id bigint NOT NULL, refused_rooms text NOT NULL"),
        new("account", """
            person bytea PRIMARY KEY, id_hash bytea NOT NULL, id_source integer NOT NULL,
            UNIQUE (id_hash, person), UNIQUE (id_source, person)
            """),
        new("user_alias", "alias bytea PRIMARY KEY, id_hash bytea NOT NULL UNIQUE, id bytea NOT NULL"),
        new("sign_in", """
            key bytea PRIMARY KEY, claims bytea NOT NULL, fingerprint bytea, issued_at bigint NOT NULL, connected_at bigint NOT NULL
            """),
        new("replaced_claims", "person bytea PRIMARY KEY, claims bytea NOT NULL, replaced_at bigint NOT NULL, outdated bytea NOT NULL"),
        new("decided_kind", "kind text PRIMARY KEY, since bigint NOT NULL"),
        new("room_kind", "name text PRIMARY KEY"),
        new("decided_file", """room text COLLATE "{0}" NOT NULL, reference text NOT NULL, PRIMARY KEY (room, reference)""")
        {
            GoesWithRoom = true,
        },
    ];

    /// <summary>The tables that a stored database may lack. Opening it creates them.</summary>
    public static IEnumerable<HostTable> Added => All.Where(static table => table.Columns is not null);

    /// <summary>The statements that create tables where they are missing.</summary>
    /// <param name="tables">Some of <see cref="Added"/>.</param>
    /// <param name="collation">That of the rooms' names. A join uses an index only if both sides have the same one.</param>
    public static string Create(IEnumerable<HostTable> tables, string collation = "BINARY") => string.Concat(
        from table in tables
        let columns = table.Columns!.Replace("{0}", collation, StringComparison.Ordinal)
        select $"CREATE TABLE IF NOT EXISTS {table.Name} ({columns}); {table.Index}\n");
}
