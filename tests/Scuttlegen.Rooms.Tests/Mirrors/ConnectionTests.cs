using System.Globalization;
using System.Transactions;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Databases;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>Notes share the application's connection, and must not disturb its statements.</summary>
public sealed class ConnectionTests(PostgreSqlServer postgres, MariaDbServer maria) : IAsyncDisposable
{
    private const string WithoutRight = "CREATE ROLE {role}; GRANT ALL ON jars TO {role}; SET ROLE {role}";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-");
    private ServiceProvider? _services;

    private Pantry Db => _services!.GetRequiredService<Pantry>();

    public async ValueTask DisposeAsync()
    {
        if (_services is not null) await _services.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task SQLite_keeps_the_last_rowid_and_the_number_of_changes(bool inTransaction, bool isWithoutRowId)
    {
        await OpenAsync(Engine.Sqlite);
        if (isWithoutRowId) Ask("DROP TABLE MirrorNote; CREATE TABLE MirrorNote (Id TEXT PRIMARY KEY, Host TEXT, Room TEXT) WITHOUT ROWID");
        using var transaction = inTransaction ? await Db.Database.BeginTransactionAsync(Soon) : null;
        (Action Write, string Counters)[] steps =
        [
            (() => Run("INSERT INTO jars VALUES (500, 1), (501, 1), (502, 1)"), "502 3"),
            (() => Run("INSERT INTO jars (grams) VALUES (last_insert_rowid() + changes())"), "503 1"),
            (() => Db.Set<Jar>().ExecuteUpdate(static set => set.SetProperty(jar => jar.Grams, jar => jar.Grams + 1)), "503 4"),
            (() => Db.Set<Jar>().Where(static jar => jar.Id < 502).ExecuteDelete(), "503 2"),
            (() => Run("DELETE FROM jars WHERE Id = 502; DELETE FROM jars WHERE Id = 502"), "503 0"),
            (() => _ = Db.Database.SqlQuery<int>($"INSERT INTO jars VALUES (7, 1), (8, 1) RETURNING Id").ToList(), "8 2"),
            (() => Db.Add(new Jar()).Context.SaveChanges(), "504 1"),
        ];

        foreach (var (done, (write, counters)) in steps.Index())
        {
            write();
            Assert.Equal(counters, Ask("SELECT last_insert_rowid() || ' ' || changes()"));
            Assert.Equal(done + 1, Db.ListNotes().Count);
        }

        Assert.Equal("506", Ask("SELECT grams FROM jars WHERE Id = 503"));
        Assert.False(TakeUnnoted());
    }

    [Theory]
    [InlineData(Engine.Postgres, """SELECT lastval() || ' ' || currval('"jars_Id_seq"')""", "2 2")]
    [InlineData(Engine.MariaDb, "SELECT LAST_INSERT_ID()", "2")]
    public async Task A_server_keeps_the_last_generated_key(Engine engine, string query, string expected)
    {
        await OpenAsync(engine);

        await Db.Add(new Jar()).Context.SaveChangesAsync(Soon);
        Run("INSERT INTO jars (grams) VALUES (1)");
        Run("UPDATE jars SET grams = 2");

        Assert.Equal(expected, Ask(query));
        Assert.Equal(3, Db.ListNotes().Count);
    }

    [Theory]
    [InlineData(Engine.Postgres, "SET TRANSACTION READ ONLY", "SELECT abs(1)", false)]
    [InlineData(Engine.Postgres, "SET TRANSACTION READ ONLY", "WITH one AS (SELECT 1) SELECT * FROM one; VALUES (1)", false)]
    [InlineData(Engine.Postgres, "SET TRANSACTION READ ONLY", "DO 'BEGIN PERFORM 1; END'", true)]
    [InlineData(Engine.Postgres, "SHOW timezone", "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY; SELECT abs(1)", true)]
    [InlineData(Engine.Postgres, "CREATE TEMP TABLE sums (n int); SET TRANSACTION READ ONLY", "INSERT INTO sums VALUES (1)", true)]
    [InlineData(Engine.Postgres, "SET LOCAL timezone = 'UTC'", "SELECT abs(1)", false)]
    [InlineData(Engine.Sqlite, "PRAGMA query_only = 1", "SELECT abs(1)", false)]
    [InlineData(Engine.Sqlite, "PRAGMA query_only = 1", "PRAGMA cache_size = 100; SELECT abs(1)", true)]
    [InlineData(Engine.Sqlite, "PRAGMA query_only = 0", "SELECT abs(1)", false)]
    [InlineData(Engine.MariaDb, "START TRANSACTION READ ONLY", "SELECT abs(1)", true)]
    [InlineData(Engine.MariaDb, "START TRANSACTION READ ONLY", "SET @x = sqrt(4)", true)]
    [InlineData(Engine.Postgres, "SET TRANSACTION READ ONLY", "SELECT 1 FROM generate_series(1, 2)", false)]
    [InlineData(Engine.Sqlite, "PRAGMA query_only = 1", "SELECT 1 FROM json_each('[1]')", false)]
    public async Task A_report_runs_in_its_transaction_and_stores_no_note(Engine engine, string first, string report, bool mayHaveWritten)
    {
        await OpenAsync(engine);
        await using var transaction = await Db.Database.BeginTransactionAsync(Soon);

        Run(first);
        await Db.Database.ExecuteSqlRawAsync(report, Soon);

        Assert.Empty(Db.ListNotes());
        Assert.Equal(mayHaveWritten, TakeUnnoted());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_report_runs_in_a_read_only_transaction_that_EF_Core_has_not_begun(bool isAmbient)
    {
        await OpenAsync(Engine.Postgres);
        using var ambient = isAmbient ? new TransactionScope(TransactionScopeAsyncFlowOption.Enabled) : null;

        Run(isAmbient ? "SET TRANSACTION READ ONLY" : "START TRANSACTION READ ONLY");
        Run("SELECT abs(1)");

        Assert.Empty(Db.ListNotes());
        Assert.False(TakeUnnoted());
    }

    [Theory]
    [InlineData(Engine.Sqlite, false)]
    [InlineData(Engine.Sqlite, true)]
    [InlineData(Engine.Postgres, false)]
    [InlineData(Engine.Postgres, true)]
    [InlineData(Engine.MariaDb, true)]
    public async Task A_query_that_writes_through_a_function_stores_a_note(Engine engine, bool inTransaction)
    {
        await OpenAsync(engine);
        const string Insert = "INSERT INTO jars (grams) VALUES (1)";
        if (Db.Database.GetDbConnection() is SqliteConnection sqlite) sqlite.CreateFunction("fill", () => Ask(Insert));
        if (engine is Engine.Postgres) Ask($"CREATE FUNCTION fill() RETURNS void LANGUAGE sql AS '{Insert}'");
        using var transaction = inTransaction ? await Db.Database.BeginTransactionAsync(Soon) : null;

        // This server has no table for functions.
        foreach (var query in (string[])["SELECT fill()", "SELECT 1, fill()"])
            Run(engine is Engine.MariaDb ? $"BEGIN NOT ATOMIC {Insert}; END" : query);

        Assert.Equal(["all", "all"], Db.ListNotes());
    }

    [Fact]
    public async Task A_query_stores_a_note_if_it_may_have_written_to_a_foreign_table()
    {
        await OpenAsync(Engine.Postgres);
        Ask("CREATE FOREIGN DATA WRAPPER far; CREATE SERVER far FOREIGN DATA WRAPPER far; CREATE FOREIGN TABLE bins (n int) SERVER far");
        await using var transaction = await Db.Database.BeginTransactionAsync(Soon);

        Run("SELECT abs(1)");

        Assert.Equal(["all"], Db.ListNotes());
    }

    [Theory]
    [InlineData(WithoutRight, "INSERT INTO jars (grams) VALUES (1)")]
    [InlineData("SET LOCAL timezone = 'UTC'", "INSERT INTO jars (grams) VALUES (1); SET TRANSACTION READ ONLY")]
    public async Task A_write_that_may_not_store_a_note_reaches_the_readers_after_its_commit(string first, string write)
    {
        await OpenAsync(Engine.Postgres);
        await using var transaction = await Db.Database.BeginTransactionAsync(Soon);
        Run(first.Replace("{role}", $"clerk_{Guid.NewGuid():n}", StringComparison.Ordinal));

        Run(write);
        TakeUnnoted();
        await transaction.CommitAsync(Soon);

        Assert.True(TakeUnnoted());
        Assert.Equal("1", Ask("SELECT count(*) FROM jars"));
    }

    // Only SQL Server takes two statements without a semicolon. Here a name looks like the second one.
    [Fact]
    public async Task A_script_that_begins_with_a_write_shares_a_transaction_with_its_note()
    {
        await OpenAsync(Engine.Sqlite);
        Ask("DROP TABLE MirrorNote");

        Assert.Throws<SqliteException>(() => Run("INSERT INTO jars (grams) SELECT 1 AS exec"));

        Assert.Equal("0", Ask("SELECT count(*) FROM jars"));
    }

    /// <summary>Whether the readers were told of a change that has no note, since the last call.</summary>
    private bool TakeUnnoted() => _services!.GetRequiredService<MirrorNotes>().SignalsOf(Db).Take().Values.Contains(true);

    private void Run(string sql) => Db.Database.ExecuteSqlRaw(sql);

    /// <summary>Runs a statement past EF Core.</summary>
    private string? Ask(string sql)
    {
        using var command = Db.Database.GetDbConnection().CreateCommand();
#pragma warning disable CA2100 // The statements are those of the tests.
        command.CommandText = sql;
#pragma warning restore CA2100
        return Convert.ToString(command.ExecuteScalar(), CultureInfo.InvariantCulture);
    }

    private async Task OpenAsync(Engine engine)
    {
        var address = engine switch
        {
            Engine.Postgres => await postgres.CreateDatabaseAsync(),
            Engine.MariaDb => await maria.NewDatabaseAsync(),
            _ => $"Data Source={_folder}/pantry.db;Pooling=false",
        };
        _services = await Pantry.StartAsync(options => _ = engine switch
        {
            Engine.Postgres => options.UseNpgsql(address),
            Engine.MariaDb => options.UseMySql(address, new MariaDbServerVersion("10.11")),
            _ => options.UseSqlite(address),
        });
        await Db.Database.OpenConnectionAsync(Soon);
    }
}
