using System.Data.Common;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Scuttlegen.Rooms;

/// <summary>The tables of a host.</summary>
internal static class PostgresSchema
{
    /// <summary>
    /// The value of <c>log.changed</c> now. It grows only every few seconds, so most commits leave the index of that column alone.
    /// </summary>
    public const string Now = "(extract(epoch FROM statement_timestamp())::bigint / 8)";

    private const int Format = 1;

    // The tables from room to file_scan are those of SqliteFolder. The last two are for Scuttlegen.Orleans.
    // Because (id, epoch) is a key, FOR KEY SHARE on a log holds up its next opening, but not the commits of its batches.
    private const string Tables = $"""
        CREATE TABLE host (format integer PRIMARY KEY, build text NOT NULL, origin text NOT NULL, timeline text NOT NULL);
        CREATE TABLE room (
          name text COLLATE "C" PRIMARY KEY,
          genesis bytea NOT NULL,
          version bytea NOT NULL,
          due bigint NOT NULL,
          updates bigint NOT NULL DEFAULT 0,
          resumes boolean NOT NULL DEFAULT false,
          epoch bigint NOT NULL DEFAULT 0,
          holder text NOT NULL DEFAULT ''
        );
        CREATE INDEX due_room ON room (name) WHERE due > 0;
        CREATE TABLE person (id bytea PRIMARY KEY, claims bytea NOT NULL, removed_at bigint);
        CREATE TABLE device (
          key bytea PRIMARY KEY, person bytea NOT NULL, connected_at bigint NOT NULL, is_removed boolean NOT NULL DEFAULT false
        );
        CREATE INDEX device_of_person ON device (person);
        CREATE TABLE member (person bytea, room text COLLATE "C", PRIMARY KEY (person, room));
        CREATE INDEX member_of_room ON member (room);
        CREATE TABLE file (
          room text COLLATE "C",
          reference text COLLATE "C",
          person bytea NOT NULL,
          bytes bigint NOT NULL,
          state integer NOT NULL,
          unnamed_since bigint,
          PRIMARY KEY (room, reference)
        );
        CREATE INDEX file_of_person ON file (person, bytes) WHERE state = 0;
        CREATE INDEX file_to_delete ON file (state) WHERE state IN (1, 2);
        CREATE TABLE file_scan (room text COLLATE "C" PRIMARY KEY, version bytea NOT NULL, next_at bigint NOT NULL);
        CREATE INDEX next_file_scan ON file_scan (next_at);

        CREATE TABLE log (
          room text COLLATE "C" PRIMARY KEY,
          id bigint GENERATED ALWAYS AS IDENTITY,
          epoch bigint NOT NULL,
          version bytea NOT NULL,
          changed bigint NOT NULL DEFAULT {Now},
          store bytea NOT NULL,
          self bytea NOT NULL,
          is_copy boolean NOT NULL,
          replays integer NOT NULL DEFAULT 0,
          UNIQUE (id, epoch)
        ) WITH (fillfactor = 70);
        CREATE INDEX changed_log ON log (changed);
        CREATE TABLE batch (
          log bigint,
          number bigint,
          last_sequence bigint NOT NULL,
          chain_before bigint NOT NULL,
          source bytea NOT NULL,
          header bytea NOT NULL,
          body bytea NOT NULL,
          signature bytea NOT NULL,
          PRIMARY KEY (log, number)
        );
        CREATE TABLE proof (log bigint, source bytea, record bytea NOT NULL, PRIMARY KEY (log, source));
        CREATE TABLE cut (
          log bigint PRIMARY KEY,
          record bytea NOT NULL,
          snapshot bytea NOT NULL,
          sources bytea[] NOT NULL,
          sequences bigint[] NOT NULL,
          times bigint[] NOT NULL,
          chain_hashes bytea[] NOT NULL,
          branches boolean[] NOT NULL
        );
        CREATE TABLE saved_state (log bigint PRIMARY KEY, bytes bytea NOT NULL);
        CREATE TABLE local_value (log bigint, key text COLLATE "C", bytes bytea NOT NULL, PRIMARY KEY (log, key));

        CREATE TABLE membership (version integer PRIMARY KEY);
        INSERT INTO membership VALUES (0);
        CREATE TABLE silo (
          address text PRIMARY KEY,
          status integer NOT NULL,
          name text NOT NULL,
          host_name text NOT NULL,
          gateway_port integer NOT NULL,
          started_at timestamptz NOT NULL,
          alive_at timestamptz NOT NULL,
          suspected_by text[] NOT NULL,
          suspected_at timestamptz[] NOT NULL
        );
        """;

    /// <summary>Creates the tables if they are missing, in a transaction that no other host runs at the same time.</summary>
    /// <exception cref="IOException">The schema or the server does not suit.</exception>
    public static async Task<int> PrepareAsync(DbConnection connection, string schema, Restores restores)
    {
        var found = await connection.QueryAsync(
            """
            SELECT current_setting('synchronous_commit') = 'off',
              (SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = @0),
              EXISTS (SELECT FROM pg_tables WHERE schemaname = @0),
              EXISTS (SELECT FROM pg_attribute WHERE attrelid = to_regclass('host') AND attname = 'format')
            """,
            static row => (row.GetBoolean(0), row[1] as bool?, row.GetBoolean(2), row.GetBoolean(3)),
            schema).ConfigureAwait(false);
        var (losesCommits, mayUseSchema, hasTables, hasFormat) = found[0];
        if (losesCommits)
            throw new IOException("With synchronous_commit = off, a crash loses confirmed updates. Switch it on for the host's role.");
        if (mayUseSchema is false) throw new IOException($"The host's role may not use the schema. {AskForRights(schema)}");

        // Even with IF NOT EXISTS, creating a schema needs a right that the role may lack.
        if (mayUseSchema is null) await connection.ExecuteAsync($"CREATE SCHEMA \"{schema}\"").ConfigureAwait(false);
        var create = $"{Tables} INSERT INTO host SELECT {Format}, '', * FROM ({restores.Present}) AS present";
        if (!hasTables) return await connection.ExecuteAsync(create).ConfigureAwait(false);
        if (!hasFormat) throw new IOException($"The schema '{schema}' has tables of another application. Give the host its own schema.");
        return await connection.QueryAsync("SELECT format FROM host", static row => row.GetInt32(0)).ConfigureAwait(false) is [Format]
            ? 0
            : throw new IOException($"A later version of Scuttlegen has written the schema '{schema}'.");
    }

    public static string AskForRights(string schema) =>
        $"Make the host's role the owner of the schema '{schema}' and its tables. Or run GRANT USAGE, CREATE ON SCHEMA {schema} and "
        + $"GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} for that role.";

    /// <summary>Adds the primary keys that 0.3.0 has left out. A published table without one refuses updates.</summary>
    public static async Task TryAddPrimaryKeysAsync(Database database, string schema, ILogger logger)
    {
        const string Find = """
            SELECT format('ALTER TABLE %I.%I ADD PRIMARY KEY (%I);', @0, name, key)
            FROM (VALUES ('host', 'format'), ('membership', 'version')) AS wanted (name, key)
            WHERE NOT EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass(name) AND indisprimary)
            """;
        var missing = "";
        try
        {
            await database.InTransactionAsync([nameof(PostgresSchema)], async sql =>
            {
                // A backup may hold the tables, and running instances would queue behind this lock.
                missing = string.Join(' ', await sql.QueryAsync(Find, static row => row.GetString(0), schema).ConfigureAwait(false));
                return await sql.ExecuteAsync($"SET LOCAL lock_timeout = '2s'; {missing}").ConfigureAwait(false);
            }).ConfigureAwait(false);
        }
        catch (IOException failure) when ((failure.InnerException as PostgresException)?.SqlState
            is PostgresErrorCodes.InsufficientPrivilege or PostgresErrorCodes.LockNotAvailable)
        {
            logger.PrimaryKeysMissing(failure.InnerException!, missing);
        }
    }

    /// <summary>Adds the tables and sign-ins that are missing, in a transaction that no other host runs at the same time.</summary>
    /// <exception cref="IOException">The role may not create these tables, or may not write to one that exists.</exception>
    public static async Task<int> MigrateAsync(DbConnection connection, string schema)
    {
        var mayWrite = (await connection.QueryAsync(
            "SELECT name, has_table_privilege(to_regclass(name), 'INSERT') FROM unnest(@0) AS name",
            static row => (row.GetString(0), row[1] as bool?),
            [HostTables.Added.Select(static table => table.Name).ToArray()]).ConfigureAwait(false)).ToDictionary();
        var missing = HostTables.Added.Where(table => mayWrite[table.Name] is null).ToList();
        var create = HostTables.Create(missing, collation: "C");
        var (role, mayCreate) = (await connection.QueryAsync(
            "SELECT quote_ident(current_user), has_schema_privilege(@0, 'CREATE')",
            static row => (row.GetString(0), row.GetBoolean(1)),
            schema).ConfigureAwait(false))[0];
        if (mayWrite.ContainsValue(false) || (missing is not [] && !mayCreate))
        {
            throw new IOException($"""
                The host needs tables that its role may not create or use. Run these statements as the owner of the schema:
                SET search_path = "{schema}";
                {create}GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA "{schema}" TO {role};
                """);
        }

        return await connection.ExecuteAsync(create + SignInList.Migration).ConfigureAwait(false);
    }
}
