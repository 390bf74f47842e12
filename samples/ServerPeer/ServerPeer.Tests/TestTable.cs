using Microsoft.EntityFrameworkCore;
using ServerPeer.Table;

namespace ServerPeer.Tests;

/// <summary>The table as other programs see it, in one of the two databases.</summary>
internal abstract class TestTable
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>What tells the server to use this database.</summary>
    public virtual string[] Arguments => [];

    public static async Task<TestTable> CreateAsync(bool isPostgreSql, PostgreSqlServer server, TemporaryFolder folder)
    {
        TestTable table = isPostgreSql ? new InPostgreSql(await server.NewDatabaseAsync()) : new InSqlite(folder["table.db"]);
        await using var context = table.Open();
        await context.Database.EnsureCreatedAsync(Cancel);

        // Without a write-ahead log, whoever reads delays the end of a transaction: see HoldAsync.
        if (!isPostgreSql) await context.Database.ExecuteSqlRawAsync("PRAGMA journal_mode = DELETE", Cancel);
        return table;
    }

    public TableContext Open() => new(Options);

    public async Task ExecuteAsync(string sql)
    {
        await using var context = Open();
        await context.Database.ExecuteSqlRawAsync(sql, Cancel);
    }

    public async Task<Dictionary<string, BookingStatus>> ReadAsync()
    {
        await using var context = Open();
        return await context.Bookings.ToDictionaryAsync(booking => booking.Title, booking => booking.Status, Cancel);
    }

    /// <summary>Reads in one statement the token of the last transaction, and whether a row is there.</summary>
    public async Task<Mark> ReadMarkAsync(string title)
    {
        await using var context = Open();
        return await context.Database.SqlQuery<Mark>(
            $"""SELECT "Token", EXISTS (SELECT 1 FROM "Bookings" WHERE "Title" = {title}) AS "HasRow" FROM "ProjectionMark" """)
            .SingleAsync(Cancel);
    }

    /// <summary>Waits until the table has these rows, and no others.</summary>
    public Task HasAsync(params (string Title, BookingStatus Status)[] rows) => Waiting.UntilAsync(
        async () => (await ReadAsync()).Select(row => (row.Key, row.Value)).ToHashSet().SetEquals(rows),
        async () => string.Join(", ", await ReadAsync()));

    /// <summary>Lets the server begin its next transaction, but not end it.</summary>
    /// <returns>Lets transactions end again.</returns>
    public abstract Task<DbContext> HoldAsync();

    /// <summary>Waits until the server is in the middle of a transaction.</summary>
    public abstract Task IsInTransactionAsync();

    protected abstract void Configure(DbContextOptionsBuilder options);

    private DbContextOptions<TableContext> Options
    {
        get
        {
            var options = new DbContextOptionsBuilder<TableContext>();
            Configure(options);
            return options.Options;
        }
    }

    internal sealed record Mark(Guid Token, bool HasRow);

    private sealed class InSqlite(string path) : TestTable
    {
        public override async Task<DbContext> HoldAsync()
        {
            var reader = Open();
            await reader.Database.OpenConnectionAsync(Cancel);
            await reader.Database.ExecuteSqlRawAsync("BEGIN", Cancel);
            await reader.Bookings.ToListAsync(Cancel);
            return reader;
        }

        public override Task IsInTransactionAsync() => Waiting.UntilAsync(() => File.Exists(path + "-journal"));

        protected override void Configure(DbContextOptionsBuilder options) => options.UseSqlite($"Data Source={path};Pooling=false");
    }

    private sealed class InPostgreSql(string connection) : TestTable
    {
        public override string[] Arguments => ["--ConnectionStrings:PostgreSql", connection];

        public override async Task<DbContext> HoldAsync()
        {
            var locker = Open();
            await locker.Database.BeginTransactionAsync(Cancel);
            await locker.Database.ExecuteSqlRawAsync("LOCK TABLE \"ProjectionMark\" IN EXCLUSIVE MODE", Cancel);
            return locker;
        }

        public override async Task IsInTransactionAsync()
        {
            const string Blocked = """
                SELECT pid AS "Value" FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'
                """;
            await using var context = Open();
            await Waiting.UntilAsync(() => context.Database.SqlQueryRaw<int>(Blocked).AnyAsync(Cancel));
        }

        protected override void Configure(DbContextOptionsBuilder options) => options.UseNpgsql(connection);
    }
}
