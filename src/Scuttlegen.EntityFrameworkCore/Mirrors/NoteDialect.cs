using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Storage;

namespace Scuttlegen.Rooms;

/// <summary>Stores notes on the application's own connection, and disturbs that connection as little as its database allows.</summary>
internal class NoteDialect
{
    private static readonly NoteDialect Plain = new(), Sqlite = new SqliteDialect(), Postgres = new PostgresDialect();

    public static NoteDialect Of(DbContext db) => db.Database.ProviderName switch
    {
        "Microsoft.EntityFrameworkCore.Sqlite" => Sqlite,
        { } name when name.StartsWith("Npgsql", StringComparison.Ordinal) => Postgres,
        _ => Plain,
    };

    /// <summary>Reads a value that stays equal only while the connection writes no rows; <see langword="null"/> if there is none.</summary>
    public virtual Task<object?> ReadWriteMarkAsync(Caller caller) => Task.FromResult<object?>(null);

    /// <summary>Asks whether a note is allowed, where a forbidden one would abort the application's transaction.</summary>
    public virtual Task<bool> MayInsertAsync(Caller caller) => Task.FromResult(true);

    /// <summary>Stores at least one note.</summary>
    public virtual async Task InsertAsync(Caller caller, List<MirrorNote> notes)
    {
        foreach (var note in notes) await RoomTables.InsertAsync(caller, note).ConfigureAwait(false);
    }

    private static IEntityType NotesOf(DbContext db) => db.Model.FindEntityType(typeof(MirrorNote))!;

    private static string LiteralOf(DbContext db, string text) =>
        db.GetService<IRelationalTypeMappingSource>().GetMapping(typeof(string)).GenerateSqlLiteral(text);

    private sealed class PostgresDialect : NoteDialect
    {
        // A transaction gets its id with its first write, unless that goes to a foreign table. The time tells two transactions apart.
        public override Task<object?> ReadWriteMarkAsync(Caller caller) => caller.ReadScalarAsync(
            "SELECT transaction_timestamp() WHERE txid_current_if_assigned() IS NULL AND NOT EXISTS (SELECT FROM pg_foreign_table)");

        public override async Task<bool> MayInsertAsync(Caller caller)
        {
            var table = LiteralOf(caller.Db, RoomTables.NameOf(caller.Db, NotesOf(caller.Db)));
            var sql = "SELECT current_setting('transaction_read_only') = 'off' "
                + $"AND has_any_column_privilege(to_regclass({table}), 'INSERT')";
            return await caller.ReadScalarAsync(sql).ConfigureAwait(false) is true;
        }
    }

    /// <summary>Each insertion sets <c>last_insert_rowid()</c> and <c>changes()</c>, so a note sets them to the values they have.</summary>
    private sealed class SqliteDialect : NoteDialect
    {
        // Each counted change takes about a microsecond and a half.
        private const long MostChanges = 100_000;

        public override Task<object?> ReadWriteMarkAsync(Caller caller) => caller.ReadScalarAsync("SELECT total_changes()");

        public override async Task InsertAsync(Caller caller, List<MirrorNote> notes)
        {
            var (entity, names) = (NotesOf(caller.Db), caller.Db.GetService<ISqlGenerationHelper>());
            var key = string.Join(", ", entity.FindPrimaryKey()!.Properties.Select(each => names.DelimitIdentifier(each.GetColumnName())));
            var room = names.DelimitIdentifier(entity.GetProperty(nameof(MirrorNote.Room)).GetColumnName());
            var changes = (long)(await caller.ReadScalarAsync("SELECT changes()").ConfigureAwait(false))!;

            // A migration may have made the table WITHOUT ROWID. Then it is an index, and leaves last_insert_rowid() alone.
            var asIndex = $"SELECT 1 FROM pragma_index_info({LiteralOf(caller.Db, entity.GetTableName()!)})";
            var (rowId, lastRowId, makeWay) = await caller.ReadScalarAsync(asIndex).ConfigureAwait(false) is null
                ? (", rowid", ", last_insert_rowid()", " ON CONFLICT DO UPDATE SET rowid = random()")
                : ("", "", "");

            // If another note has the rowid, the first copy moves that note away, and the second one is inserted.
            foreach (var note in notes) await InsertCopiesAsync(note, 2).ConfigureAwait(false);

            // Each copy of a stored note counts as one change, and changes nothing.
            await InsertCopiesAsync(notes[^1], Math.Min(changes, MostChanges)).ConfigureAwait(false);

            Task InsertCopiesAsync(MirrorNote note, long count) => RoomTables.InsertAsync(caller, note, (table, columns, values) =>
                $"INSERT INTO {table} ({columns}{rowId}) WITH RECURSIVE copies AS (SELECT 1 UNION ALL SELECT 1 FROM copies LIMIT {count}) "
                + $"SELECT {values}{lastRowId} FROM copies WHERE true ON CONFLICT ({key}) DO UPDATE SET {room} = {room}{makeWay}");
        }
    }
}
