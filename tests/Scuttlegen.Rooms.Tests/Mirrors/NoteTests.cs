using System.Transactions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Mirrors;

/// <summary>No host runs here, so the notes stay in their table, and no timer can hide a missing one.</summary>
public sealed class NoteTests(PostgreSqlServer server) : IDisposable
{
    private const string All = "all";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-");

    private enum Way
    {
        Alone,
        Transaction,
        SharedTransaction,
        RolledBack,
        Scope,
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_write_commits_notes_for_all_rooms_that_it_changes_and_a_local_one_never_for_all(bool inPostgres)
    {
        var seeds = int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_WRITE_SEEDS"), out var wanted) ? wanted : 250;
        await using var services = await StartAsync(inPostgres ? await server.CreateDatabaseAsync() : null);
        for (var seed = 0; seed < QuickRun.Shorten(seeds); seed++)
        {
            var random = new Random(seed);
            Use(services, (db, helpdesk) => new EstateWrites(db, helpdesk, random).Fill());
            TakeNotes(services);
            var before = ReadRooms(services);
            var way = random.GetItems(Enum.GetValues<Way>()[..(inPostgres ? ^0 : ^1)], 1)[0];
            var (name, isLocal) = await WriteAsync(services, random, way);

            var (after, notes) = (ReadRooms(services), TakeNotes(services));
            var changed = Estate.Buildings.Where(room => before[room] != after[room]).ToList();
            var isRight = way == Way.RolledBack ? notes is [] && changed is []
                : notes.Contains(All) ? !isLocal
                : notes.Count <= 2 && changed.TrueForAll(notes.Contains);
            var found = $"changes [{string.Join(' ', changed)}], and notes [{string.Join(' ', notes)}]";
            Assert.True(isRight, $"Seed {seed}, {way}: '{name}' {found}.");
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_write_whose_note_cannot_be_stored_is_not_committed(bool isStatement)
    {
        await using var services = await StartAsync(postgres: null);
        Use(services, (db, helpdesk) =>
        {
            new EstateWrites(db, helpdesk, new Random(0)).Fill();
            db.Database.ExecuteSqlRaw("ALTER TABLE MirrorNote RENAME TO Away");
            db.Tickets.OrderBy(static ticket => ticket.Id).First().Text = "lost";

            Assert.NotNull(Record.Exception(() => isStatement ? db.Tickets.ExecuteDelete() : db.SaveChanges()));

            Assert.Null(db.Database.CurrentTransaction);
            Assert.Equal(AutoTransactionBehavior.WhenNeeded, db.Database.AutoTransactionBehavior);
            Assert.Equal([""], db.Tickets.Select(static ticket => ticket.Text).Distinct());
        });
    }

    [Theory]
    [InlineData("VACUUM")]
    [InlineData("PRAGMA journal_mode = WAL; ANALYZE")]
    [InlineData("CREATE INDEX ByText ON Tickets (Text)")]
    public async Task Maintenance_runs_outside_of_a_transaction_and_notes_nothing(string sql)
    {
        await using var services = await StartAsync(postgres: null);

        Use(services, (db, _) => db.Database.ExecuteSqlRaw(sql));

        Assert.Empty(TakeNotes(services));
    }

    [Theory]
    [InlineData("""SELECT t."Id", t."Audit" FROM "Tickets" AS t WHERE t."Text" IS DISTINCT FROM 'from Audit' ORDER BY t."Id" """, false)]
    [InlineData("SELECT [t].[Id] FROM [dbo].[Tickets] AS [t] CROSS APPLY OPENJSON([t].[Text]) AS [j]", false)]
    [InlineData("SELECT `t`.`Id` FROM (SELECT * FROM tickets, audit) AS `t`", true)]
    [InlineData("""SELECT v."Id" FROM reports.open_tickets AS v""", true)]
    [InlineData("""SELECT v."Id" FROM tickets_of(@room) AS v""", true)]
    public async Task A_mirror_depends_on_the_tables_of_its_SQL_and_through_a_view_or_function_on_all(string sql, bool readsAudits)
    {
        await using var services = await StartAsync(postgres: null);
        var source = services.GetRequiredService<MirrorNotes>().Sources[1];

        Use(services, (db, _) =>
        {
            source.Learn(db, sql);
            Assert.Equal(readsAudits, source.Reads(db.Set<Audit>().EntityType));
        });
    }

    private static void Use(ServiceProvider services, Action<Estate, Helpdesk> work)
    {
        using var scope = services.CreateScope();
        work(scope.ServiceProvider.GetRequiredService<Estate>(), scope.ServiceProvider.GetRequiredService<Helpdesk>());
    }

    private static Dictionary<string, string> ReadRooms(ServiceProvider services)
    {
        Dictionary<string, string> rooms = [];
        Use(services, (db, _) => rooms = Estate.Buildings.ToDictionary(
            static room => room,
            room => string.Concat(Estate.MetersOf(db, room).AsEnumerable().OrderBy(static row => row.Id))
                + string.Concat(Estate.TicketsOf(db, room).AsEnumerable().OrderBy(static row => row.Number))));
        return rooms;
    }

    private static List<string> TakeNotes(ServiceProvider services)
    {
        List<string> notes = [];
        Use(services, (db, _) =>
        {
            notes = [.. db.Set<MirrorNote>().Select(static note => note.Room ?? All)];
            db.Set<MirrorNote>().ExecuteDelete();
        });
        return notes;
    }

    private static async Task<(string Name, bool IsLocal)> WriteAsync(ServiceProvider services, Random random, Way way)
    {
        await using var scope = services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<Estate>();
        var writes = new EstateWrites(db, scope.ServiceProvider.GetRequiredService<Helpdesk>(), random);
        var (name, isLocal, write) = way == Way.Alone && random.Next(8) == 0
            ? ("write in another context", false, writes.WriteInHelpdesk)
            : random.GetItems([.. writes.ListChanges(), .. writes.ListStatements()], 1)[0];
        using var ambient = way == Way.Scope ? new TransactionScope(TransactionScopeAsyncFlowOption.Enabled) : null;
        using var own = way is Way.Transaction or Way.RolledBack ? await db.Database.BeginTransactionAsync(Soon) : null;
        if (way == Way.SharedTransaction) await db.Database.OpenConnectionAsync(Soon);
        using var shared = way == Way.SharedTransaction ? await db.Database.GetDbConnection().BeginTransactionAsync(Soon) : null;
        if (shared is not null) await db.Database.UseTransactionAsync(shared, Soon);
        write();
        await (random.Next(2) == 0 ? db.SaveChangesAsync(Soon) : Task.FromResult(SaveBlocking()));
        if (way == Way.Transaction) await own!.CommitAsync(Soon);
        if (shared is not null) await shared.CommitAsync(Soon);
        ambient?.Complete();
        return (name, isLocal);

        int SaveBlocking() => db.SaveChanges();
    }

    private async Task<ServiceProvider> StartAsync(string? postgres)
    {
        var collection = new ServiceCollection().AddLogging();
        Estate.Mirror(collection.AddRooms<AccountStore, Account>(AccountStore.OpenAsync, static options => options));
        collection.AddDbContextPool<Estate>(options => Connect(options).AddInterceptors(new Dispatcher()));
        var services = collection.AddDbContext<Helpdesk>(options => Connect(options)).BuildServiceProvider();
        await using var scope = services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<Estate>();
        await db.Database.EnsureCreatedAsync(Soon);
        const string Procedure = """CREATE PROCEDURE reset() LANGUAGE SQL AS 'DELETE FROM "Readings"'""";
        if (postgres is not null) await db.Database.ExecuteSqlRawAsync(Procedure, Soon);
        var notes = services.GetRequiredService<MirrorNotes>();
        foreach (var source in notes.Sources) await source.LearnAsync(db, Estate.Buildings[0]);
        notes.SignalsOf(db).NoteReadable(default);
        return services;

        DbContextOptionsBuilder Connect(DbContextOptionsBuilder options) =>
            postgres is null ? options.UseSqlite($"Data Source={_folder}/estate.db;Pooling=false") : options.UseNpgsql(postgres);
    }
}
