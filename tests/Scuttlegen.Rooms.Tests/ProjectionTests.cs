using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Sync;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

public sealed class ProjectionTests(PostgreSqlServer postgres) : IAsyncDisposable
{
    private readonly Company _company = new();
    private readonly DbContextOptionsBuilder<Office> _database = new();

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData("SQLite", true)]
    [InlineData("SQLite", false)]
    [InlineData("PostgreSQL", true)]
    public async Task The_table_follows_all_rooms(string database, bool hasAuthority)
    {
        _company.HasAuthority = hasAuthority;
        await CreateDatabaseAsync(database);
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await _company.Host.DispatchAsync("harbour", new Found("leak"), Soon);
        await _company.Host.DispatchAsync("mill", new Found("rust"), Soon);
        await ShowsAsync("harbour leak 0", "harbour rust 0", "mill rust 0");
        await _company.StopAsync();

        await _company.StartAsync();
        await _company.Host.DispatchAsync("harbour", new Dropped("rust"), Soon);
        await _company.Host.DispatchAsync("harbour", new Numbered("leak", 7), Soon);
        await ShowsAsync("harbour leak 7", "mill rust 0");
        Assert.Empty(_company.Log.Warnings);
    }

    [Fact]
    public async Task A_new_projection_fills_the_table_from_rooms_that_nobody_opens()
    {
        await CreateDatabaseAsync("SQLite");
        await _company.StartAsync("harbour");
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await _company.StopAsync();
        await StartAsync(Office.RowsOf);
        await ShowsAsync("harbour rust 0");
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task An_empty_disk_deletes_no_rows_until_the_host_is_resumed(string database)
    {
        await CreateDatabaseAsync(database);
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await ShowsAsync("harbour rust 0");
        await _company.StopAsync();
        Directory.Delete(Path.Combine(_company.Folder, "sites"), recursive: true);

        await StartAsync(Office.RowsOf);
        await OvertakeAsync("has not written its rows");
        await ShowsAsync("harbour rust 0");
        await _company.Host.ResumeAsync(Soon);
        await ShowsAsync("harbour a 0", "harbour b 0", "harbour c 0");
    }

    [Fact]
    public async Task New_updates_do_not_make_up_for_those_that_a_restore_has_lost()
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await _company.StopAsync();
        _company.Copy("sites", "backup");
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("leak"), Soon);
        await ShowsAsync("harbour leak 0", "harbour rust 0");
        await _company.StopAsync();
        Directory.Delete(Path.Combine(_company.Folder, "sites"), recursive: true);
        _company.Copy("backup", "sites");

        await StartAsync(Office.RowsOf);

        // Only the authority goes on, as after a restore that it cannot notice.
        await _company.Host.ReadAsync("harbour", Soon);
        await _company.Host.Rooms.List().Single(static room => room.Name == "harbour").Store.Sync.ResumeAsync(Soon);
        await OvertakeAsync("has gone on with others");
        await _company.Host.CutAsync("harbour", cancellationToken: Soon);
        await _company.StopAsync();
        _company.Log.Entries.Clear();
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("d"), Soon);
        await WhenRefusedAsync("has gone on with others");
        await ShowsAsync("harbour leak 0", "harbour rust 0");
        await _company.Host.ResumeAsync(Soon);
        await ShowsAsync("harbour a 0", "harbour b 0", "harbour c 0", "harbour d 0", "harbour rust 0");
    }

    [Fact]
    public async Task A_mark_of_an_earlier_release_is_bound_to_its_room_although_no_row_changes()
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await ShowsAsync("harbour rust 0");
        await _company.StopAsync();
        await using var office = new Office(_database.Options);
        await office.Database.ExecuteSqlAsync($"UPDATE ProjectionMark SET Token = {Guid.NewGuid()}", Soon);

        await StartAsync(Office.RowsOf);
        await _company.Host.RetryAsync("harbour", Soon);
        var marks = office.Set<ProjectionMark>().AsNoTracking().Where(static mark => mark.Room == "harbour");
        await Waiting.UntilAsync(async () => (await marks.SingleAsync()).Token.Version == 8);
    }

    [Fact]
    public async Task After_a_downgrade_the_rows_stay_as_the_later_version_has_written_them()
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await ShowsAsync("harbour rust 0");
        var (log, key) = (_company.PathOf("harbour"), Path.Combine(_company.Folder, "server.key"));
        var genesis = _company.Host.Rooms.List().Single(static room => room.Name == "harbour").Genesis;
        await _company.StopAsync();
        var options = new StoreOptions { Room = "harbour", Genesis = genesis, IsAuthority = true };
        await using (var later = await LaterSiteStore.OpenAsync(_ => options.UseEd25519(key).UseSqlite(log)))
        {
            await later.Sync.ResumeAsync(Soon);
            Assert.Null(await later.Sync.WhenConfirmedAsync(later.Dispatch(new Painted()), Soon));
        }

        await using (var office = new Office(_database.Options))
            await office.Database.ExecuteSqlAsync($"UPDATE Findings SET Report = 7", Soon);
        await StartAsync(Office.RowsOf);
        using var use = await _company.Host.Rooms.UseAsync("harbour", isVisit: true, Soon);
        await _company.HealthSaysAsync("needs an upgrade");
        Assert.True(_company.Host.Rooms.CannotServe("harbour"));
        await Waiting.UntilAsync(() => _company.Log.Count(LogLevel.Warning, "Room 'harbour': ") > 0);
        await Waiting.UntilAsync(() => use.Room.State == WorkState.Idle);
        await ShowsAsync("harbour rust 7");
    }

    [Fact]
    public async Task After_another_writer_the_rows_are_read_again()
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync(Office.RowsOf);
        await _company.Host.DispatchAsync("harbour", new Found("rust"), Soon);
        await ShowsAsync("harbour rust 0");
        await using (var other = new Office(_database.Options))
            await other.Database.ExecuteSqlAsync($"DELETE FROM Findings; UPDATE ProjectionMark SET Token = {Guid.NewGuid()}", Soon);
        await _company.Host.DispatchAsync("harbour", new Found("leak"), Soon);
        await ShowsAsync("harbour leak 0", "harbour rust 0");
    }

    [Fact]
    public async Task An_earlier_opening_cannot_write_its_older_state_although_the_later_one_has_changed_no_row()
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync(Office.RowsOf);
        var host = _company.Host.Parts;
        var (earlier, later) = (host.Settings.Projections[0].Create("quay"), host.Settings.Projections[0].Create("quay"));
        var withRust = Site.Initial with { Findings = [new("rust", "ann", 1, 0)] };
        await WriteAsync(earlier, Site.Initial, updates: 1);
        await WriteAsync(later, Site.Initial, updates: 3);
        await Assert.ThrowsAsync<InvalidOperationException>(() => WriteAsync(earlier, withRust, updates: 2));
        await ShowsAsync();

        Task WriteAsync(IRoomProjection<Site> projection, Site site, long updates) =>
            host.InScopeAsync(services => projection.WriteAsync(site, new(updates), services, Soon));
    }

    [Theory]
    [InlineData("harbour", "have one key", "harbour rust 0")]
    [InlineData("elsewhere", "names another room")]
    public async Task Wrong_rows_are_refused_with_a_reason(string room, string reason, params string[] written)
    {
        await CreateDatabaseAsync("SQLite");
        await StartAsync((_, _) => [new(room, "rust", "", 0), new(room, "rust", "", 1)]);
        await Waiting.UntilAsync(() => _company.Log.Entries.Any(entry => entry.Exception?.Message.Contains(reason) == true));
        await ShowsAsync(written);
    }

    /// <summary>Gives the room more updates than the rows have behind them.</summary>
    private async Task OvertakeAsync(string refusal)
    {
        foreach (var text in (string[])["a", "b", "c"]) await _company.Host.DispatchAsync("harbour", new Found(text), Soon);
        await _company.Host.RetryAsync("harbour", Soon);
        await WhenRefusedAsync(refusal);
        await _company.HealthSaysAsync("harbour: A projection");
    }

    private Task WhenRefusedAsync(string words) =>
        Waiting.UntilAsync(() => _company.Log.Entries.Any(entry => entry.Exception?.Message.Contains(words) == true));

    private async Task CreateDatabaseAsync(string database)
    {
        if (database == "SQLite") _database.UseSqlite($"Data Source={Path.Combine(_company.Folder, "office.db")};Pooling=false");
        else _database.UseNpgsql(await postgres.NewDatabaseAsync());
        await using var office = new Office(_database.Options);
        await office.Database.EnsureCreatedAsync(Soon);
    }

    private Task<Company> StartAsync(Func<string, Site, IEnumerable<FindingRow>> project)
    {
        _company.Configure = (rooms, services) =>
        {
            services.AddScoped(_ => new Office(_database.Options));
            rooms.Project(static (Office office) => office.Findings, project);
        };
        return _company.StartAsync("harbour", "mill");
    }

    private async Task ShowsAsync(params string[] expected)
    {
        string[] rows = [];
        await using var office = new Office(_database.Options);
        await Waiting.UntilAsync(async () => (rows = await ReadAsync()).SequenceEqual(expected), () => string.Join(", ", rows));

        async Task<string[]> ReadAsync() =>
            [.. (await office.Findings.AsNoTracking().ToListAsync()).Select(static row => $"{row.Room} {row.Text} {row.Report}").Order()];
    }
}
