using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Rooms.Tests.Postgres;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Tables;

public sealed class SqliteWatcherTests : WatcherTests
{
    private protected override Task UseDatabaseAsync(Company company, DbContextOptionsBuilder options) =>
        Task.FromResult(options.UseSqlite($"Data Source={Path.Combine(company.Folder, "office.db")};Pooling=false"));
}

public sealed class PostgresWatcherTests(PostgreSqlServer server) : WatcherTests
{
    private protected override async Task UseDatabaseAsync(Company company, DbContextOptionsBuilder options) =>
        options.UseNpgsql(company.Database = await server.CreateDatabaseAsync());
}

/// <summary>What a host or a store notices about its tables although no state changes.</summary>
public abstract class WatcherTests : IAsyncLifetime
{
    private const string Backup = """CREATE TABLE a AS SELECT * FROM "Findings"; CREATE TABLE b AS SELECT * FROM "ProjectionMark" """;
    private const string Empty = """DELETE FROM "Findings";""";
    private const string Restore = $"""
        {Empty} DELETE FROM "ProjectionMark"; INSERT INTO "Findings" SELECT * FROM a; INSERT INTO "ProjectionMark" SELECT * FROM b
        """;

    private readonly Company _company = new();
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly DbContextOptionsBuilder<Office> _database = new();
    private Office _office = null!;

    public async ValueTask InitializeAsync()
    {
        await UseDatabaseAsync(_company, _database);
        _office = new Office(_database.Options);
        await _office.Database.EnsureCreatedAsync();
        _company.ConfigureRooms = static options => options with { TimeProvider = TimeProvider.System };
        _company.Configure = (rooms, services) =>
        {
            AddServices(services);
            rooms.Limit(idleTimeout: TimeSpan.Zero).Project(static (Office office) => office.Findings, Office.RowsOf);
        };
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await _office.DisposeAsync();
        await _company.DisposeAsync();
    }

    [Theory]
    [InlineData(Restore, true)]
    [InlineData(Restore, false)]
    [InlineData(Empty, true)]
    public async Task Open_and_closed_rooms_write_again_what_the_database_has_lost(string loss, bool hasAuthority)
    {
        _company.HasAuthority = hasAuthority;
        await FillAsync();
        using var open = await _company.Host.Rooms.UseAsync("harbour", isVisit: true, Soon);
        await _company.Host.DispatchAsync("harbour", new Numbered("rust", 8), Soon);
        await ShowsAsync("harbour 8", "mill 7");
        await _office.Database.ExecuteSqlRawAsync(loss, Soon);
        await ShowsAsync("harbour 8", "mill 7");
        await HealthSaysAsync("Healthy");
    }

    [Fact]
    public async Task After_a_restore_the_next_start_reports_and_opens_only_the_rooms_that_are_behind()
    {
        await FillAsync();
        var before = await FindHarbourAsync();
        await _company.StopAsync();
        await _office.Database.ExecuteSqlRawAsync(Restore, Soon);
        await _company.StartAsync();

        // The clock stands, so the report stays, unless the first sweep comes after the check and mends the rows at once.
        await Waiting.UntilAsync(async () =>
            (await _company.CheckHealthAsync()).Contains("Rooms with a problem: 1. mill: Its tables may not hold", StringComparison.Ordinal)
            || await _office.Findings.AnyAsync(static row => row.Report == 7, Soon));
        await ShowsAsync("harbour 0", "mill 7");
        await HealthSaysAsync("Healthy");
        Assert.Equal(before, await FindHarbourAsync());

        async Task<ClosedRoom> FindHarbourAsync() => (await FindClosedAsync()).Single(static room => room.Name == "harbour");
    }

    [Fact]
    public async Task A_room_whose_last_receipt_was_lost_in_a_crash_is_written_again()
    {
        await FillAsync();
        await _company.Host.Parts.Database.ExecuteAsync("UPDATE receipt SET epoch = epoch - 1");
        await _office.Database.ExecuteSqlRawAsync(Restore, Soon);
        await ShowsAsync("harbour 0", "mill 7");
    }

    [Fact]
    public async Task A_missing_table_is_reported_although_all_rooms_are_closed()
    {
        await FillAsync();
        await _office.Database.ExecuteSqlRawAsync("""DROP TABLE "Findings" """, Soon);
        await HealthSaysAsync("'FindingRow' is not written");
    }

    [Fact]
    public async Task Faults_of_the_model_are_named_at_the_start_and_the_other_projections_add_up()
    {
        _company.Configure += (rooms, services) =>
        {
            services.AddScoped<DbContext>(_ => new Office(_database.Options));
            rooms.Project(static (Office office) => office.Reports, static (_, _) => [])
                .Project(static (DbContext other) => other.Set<FindingRow>(), static (_, _) => [])
                .Project(static (Office office) => office.Findings, static (room, _) => [new FindingRow(room, "sum", "", 1)]);
        };
        await _company.StartAsync();
        Assert.Contains("'Report' cannot be projected. It has no string property Room.", await _company.CheckHealthAsync());
        Assert.Contains("'Office' writes its table too.", await _company.CheckHealthAsync());
        await _company.Host.CreateAsync("mill", Soon);
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await ShowsAsync("mill 0", "mill 1");
    }

    [Fact]
    public async Task One_store_fills_its_emptied_table_again_and_only_the_check_of_a_faulty_table_is_degraded()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        AddServices(builder.Services).AddWallStore(static (services, o) =>
            o.AllowUnsigned().UseProjections<Wall>(services) with { TimeProvider = TimeProvider.System });
        builder.Services
            .AddProjection("one", static (Office office) => office.Findings, static (Wall _) => [new FindingRow("a", "", "", 1)])
            .AddProjection("two", static (Office office) => office.Findings, static (Wall _) => [new FindingRow("b", "", "", 2)])
            .AddProjection("unmapped", static (Office office) => office.Set<Total>(), static (Wall _) => []);
        using var application = builder.Build();
        await application.StartAsync(Soon);
        await ShowsAsync("a 1", "b 2");
        await _office.Database.ExecuteSqlRawAsync(Empty, Soon);
        await ShowsAsync("a 1", "b 2");
        var report = await application.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Soon);
        Assert.Equal("unmapped", Assert.Single(report.Entries, static check => check.Value.Status != HealthStatus.Healthy).Key);
        await application.StopAsync(Soon);
    }

    private protected abstract Task UseDatabaseAsync(Company company, DbContextOptionsBuilder options);

    private IServiceCollection AddServices(IServiceCollection services) =>
        services.AddSingleton<TimeProvider>(_time).AddScoped(_ => new Office(_database.Options));

    /// <summary>Leaves two closed rooms, of which "mill" has changed since the backup.</summary>
    private async Task FillAsync()
    {
        await _company.StartAsync("harbour", "mill");
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await UntilClosedAsync();
        await _office.Database.ExecuteSqlRawAsync(Backup, Soon);
        await _company.Host.DispatchAsync("mill", new Numbered("rust", 7), Soon);
        await UntilClosedAsync();

        Task UntilClosedAsync() => UntilAsync(async () => (await FindClosedAsync()).Count(static room => room.Receipt is not null) == 2);
    }

    private Task<List<ClosedRoom>> FindClosedAsync() =>
        new ReceiptList(_company.Host.Parts.Database, 0, _company.Host.Parts.Settings.ConsumerBuild).FindAsync("", 10);

    private Task HealthSaysAsync(string part) =>
        UntilAsync(async () => (await _company.CheckHealthAsync()).Contains(part, StringComparison.Ordinal));

    private Task ShowsAsync(params string[] rows) => UntilAsync(async () =>
        (await _office.Findings.AsNoTracking().ToListAsync()).Select(static row => $"{row.Room} {row.Report}").Order().SequenceEqual(rows));

    private Task UntilAsync(Func<Task<bool>> condition) => Waiting.UntilAsync(() =>
    {
        _time.Advance(TimeSpan.FromMilliseconds(250));
        return condition();
    });
}
