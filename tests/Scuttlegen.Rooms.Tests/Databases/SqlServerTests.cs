using System.Data;
using System.Data.Common;
using System.Reflection;
using Microsoft.Data.SqlClient;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Rooms.Tests.Tables;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Databases;

/// <summary>No SQL Server runs. Its client's exceptions are thrown into SQLite, and its provider writes to a stand-in.</summary>
public sealed class SqlServerTests(PostgreSqlServer postgres, MariaDbServer maria) : ArchiveRig(postgres, maria)
{
    private const int Deadlock = 1205, Timeout = -2, Unavailable = 40613, ConnectionReset = 10054, UnknownColumn = 207;

    private readonly Saboteur _saboteur = new();

    [Fact]
    public async Task A_decision_repeats_conflicts_at_once_waits_in_outages_and_rejects_refused_data()
    {
        await CreateAsync(Engine.Sqlite, options => options.AddInterceptors(_saboteur));
        await StartAsync(static rooms => rooms.Decide<Account, Placed, Archive>(BookAsync));
        foreach (var number in (int[])[2601, 2627, 547, 515, 2628, 8152])
        {
            _saboteur.Fail("Vouchers", number);
            Assert.NotNull(await Host.DispatchAsync(Room, new Placed("refused"), Soon));
        }

        // After a failure of another kind, the eight runs would take minutes.
        _saboteur.Fail("Vouchers", Deadlock, times: 7);
        Assert.Null(await Host.DispatchAsync(Room, new Placed("victim"), Soon));

        foreach (var number in (int[])[Timeout, Unavailable, UnknownColumn])
        {
            _saboteur.Fail("Vouchers", number);
            var verdict = Host.DispatchAsync(Room, new Placed($"{number}"), Soon);
            await WhenStuckAsync($"Error {number}");
            _saboteur.Fail("Vouchers", number, times: 0);
            await Host.RetryAsync(Room, Soon);
            Assert.Null(await verdict);
        }
    }

    [Fact]
    public async Task A_projection_sets_a_row_aside_only_if_the_row_may_be_at_fault()
    {
        await using var shop = new ShopDatabase(o => o.UseSqlite($"Data Source={PathOf("shop.db")}").AddInterceptors(_saboteur));
        shop.Project<Reading>();
        var table = shop.Use(static db => db.Set<Reading>().EntityType.GetTableName()!);
        foreach (var number in (int[])[Deadlock, Timeout, Unavailable, ConnectionReset, 1222, 9002])
        {
            _saboteur.Fail(table, number);
            await Assert.ThrowsAsync<DbUpdateException>(() => shop.WriteAsync(new Reading(1)));
        }

        foreach (var number in (int[])[2601, 547, 2628, 50000])
        {
            _saboteur.Fail(table, number);
            shop.Reopen();
            Assert.Contains("is set aside", await shop.WriteAsync(new Reading(1)), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_connection_gets_its_isolation_back_before_it_returns_to_the_pool(bool fails)
    {
        List<string> steps = [];
        await using var services = new ServiceCollection().AddLogging()
            .AddDbContext<Archive>(options => options.UseSqlServer(new RecordingConnection(steps))).BuildServiceProvider();
        var tables = new DecisionTables(
            new DecisionDatabase(typeof(Account), typeof(Archive), IsolationLevel.Serializable),
            new RoomContexts(typeof(Archive), new RoomScopes(services, null), services),
            new DecisionTurns());

        var claim = new RoomClaim(Attempt.Id, Guid.NewGuid(), End: 0);
        var failure = await Record.ExceptionAsync(() => tables.DecideAsync(claim, new Attempt(fails), Soon));

        Assert.Equal(fails ? typeof(FormatException) : null, failure?.GetType());
        string[] beginnings =
        [
            "begin Serializable",
            (EfCore.Version >= 11 ? "SET NOCOUNT OFF; " : "") + "UPDATE [r] SET [r].[End] = @",
            "SELECT TOP(2) ",
            "SAVE TRANSACTION [decision]",
            .. fails ? [] : (string[])
            [
                "ROLLBACK TRANSACTION [decision]",
                "INSERT INTO [RoomDecision] ([Room], [Key], [Content], [IsAccepted], [Mismatch], [Position]) VALUES (@p0, @p1, ",
                "commit",
            ],
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
            "close",
        ];
        Assert.Equal(beginnings, steps, static (start, step) => step.StartsWith(start, StringComparison.Ordinal));
    }

    private sealed class Attempt(bool fails) : IDecisionAttempt
    {
        public bool EditsMirrors => false;

        public const string Id = "mill/0000000000000000";

        public long End => 1;

        public string? UserId => null;

        public string EarlierKey => "key";

        public StoredDecision? Report => null;

        public bool MayBeRefused => false;

        public void Refuse(DbException refusal) => throw new NotSupportedException();

        public Task<StoredDecision> RunAsync(
            StoredDecision? earlier, IServiceProvider services, Func<Task> save, CancellationToken cancellationToken) =>
            fails ? throw new FormatException() : Task.FromResult(new StoredDecision(Id, EarlierKey, 0, IsAccepted: false, Content: null));

        public async Task CheckSavedAsync(Func<Task<bool>> isIgnored, CancellationToken cancellationToken) =>
            Assert.False(await isIgnored());

        public void BeginCommit()
        {
        }
    }

    /// <summary>Fails the inserts into one table.</summary>
    private sealed class Saboteur : DbCommandInterceptor
    {
        private const BindingFlags Hidden = BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

        private volatile Plan _plan = new("", 0);

        public void Fail(string table, int number, int times = int.MaxValue) => _plan = new Plan(table, number) { Times = times };

        public override ValueTask<InterceptionResult<DbDataReader>> ReaderExecutingAsync(
            DbCommand command,
            CommandEventData eventData,
            InterceptionResult<DbDataReader> result,
            CancellationToken cancellationToken = default)
        {
            var plan = _plan;
            var isHit = command.CommandText.StartsWith($"INSERT INTO \"{plan.Table}\"", StringComparison.Ordinal) && plan.Times-- > 0;
            return isHit ? throw Create(plan.Number) : new(result);
        }

        // SqlException has no public constructor.
        private static SqlException Create(int number)
        {
            var error = typeof(SqlError).GetConstructors(Hidden).First(static each => each.GetParameters().Length == 8)
                .Invoke([number, (byte)0, (byte)16, "", $"Error {number}", "", 1, null]);
            var errors = Activator.CreateInstance(typeof(SqlErrorCollection), nonPublic: true)!;
            typeof(SqlErrorCollection).GetMethod("Add", Hidden)!.Invoke(errors, [error]);
            var create = typeof(SqlException).GetMethod("CreateException", Hidden, [typeof(SqlErrorCollection), typeof(string)])!;
            return (SqlException)create.Invoke(null, [errors, "16.0"])!;
        }

        private sealed record Plan(string Table, int Number)
        {
            public int Times { get; set; }
        }
    }
}
