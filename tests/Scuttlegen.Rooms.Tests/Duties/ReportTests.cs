using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tables;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>The host claims a loss only if it is sure.</summary>
public sealed class ReportTests(PostgreSqlServer server) : AccountRig
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_undone_edit_is_logged_and_is_reported_only_if_its_handler_has_ignored_the_database(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        Func<Warehouse, Task> save = null!;
        await DeployAsync(rooms => Mirror(rooms).Decide(async (Proposal<RowPatched<int, Article>, Account> edit, Warehouse db) =>
        {
            await save(db);
            return edit.Accept();
        }));
        await Host.RefreshAsync(Room, Soon);
        var saw = (await Host.ReadAsync(Room, Soon)).Articles[1];

        await EditAsync(static async db => (await db.Items.SingleAsync(Soon)).Name = "Saw");
        await EditAsync(static db => db.Items.AnyAsync(static item => item.Name == "Saw", Soon));
        await EditAsync(static db => db.Items.ExecuteUpdateAsync(static set => set.SetProperty(item => item.Name, "Saw"), Soon));
        await EditAsync(static async db =>
        {
            await using var command = db.Database.GetDbConnection().CreateCommand();
            command.Transaction = db.Database.CurrentTransaction!.GetDbTransaction();
            command.CommandText = """UPDATE "Items" SET "Name" = 'Saw'""";
            await command.ExecuteNonQueryAsync(Soon);
        });
        Assert.Equal(4, CountLogged());
        Assert.Empty(await ReportsAsync());

        await EditAsync(static _ => Task.CompletedTask);
        await WhenStuckAsync("Its decision has not saved it");

        async Task EditAsync(Func<Warehouse, Task> handler)
        {
            save = handler;
            Assert.Null(await Host.DispatchAsync(Room, saw.PreparePatch(saw with { Name = "Saw " }), Soon));
            await Host.RefreshAsync(Room, Soon);
        }
    }

    [Fact]
    public async Task A_saved_row_that_the_query_leaves_out_is_only_logged()
    {
        await DeployAsync(static rooms => Mirror(rooms).Decide(static (Proposal<RowAdded<Article>, Account> edit, Warehouse db) =>
        {
            db.Add(new StockItem { Id = edit.Action.Row.Id });
            return Task.FromResult(edit.Accept());
        }));
        await Host.RefreshAsync(Room, Soon);
        Assert.Null(await Host.DispatchAsync(Room, new Article(2, "Axe", 1, Stock: 0).PrepareAdd(), Soon));
        await Host.RefreshAsync(Room, Soon);
        Assert.Equal(1, CountLogged());
        Assert.Empty(await ReportsAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_orders_in_a_returned_cut_are_not_reported(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await WorkAfterBackupAsync();
        for (var restores = 0; restores < 2; restores++)
        {
            await RestoreAsync();
            await ReturnAsync();
            Assert.Empty(await ReportsAsync());
        }

        Assert.Equal(["a", "b", "c"], await SalesAsync());
    }

    [Fact]
    public async Task A_database_that_hides_its_locks_still_decides()
    {
        Postgres = await server.CreateDatabaseAsync();
        await DeployAsync(rooms => Mirror(rooms).Decide(async (Proposal<RowPatched<int, Article>, Account> edit, Warehouse db) =>
        {
            await using var command = db.Database.GetDbConnection().CreateCommand();
            command.CommandText = "SET LOCAL ROLE pg_signal_backend";
            await command.ExecuteNonQueryAsync(Soon);
            return edit.Accept();
        }));
        await RunSqlAsync("REVOKE SELECT ON pg_locks FROM PUBLIC; GRANT ALL ON ALL TABLES IN SCHEMA public TO PUBLIC");
        var ann = await OpenAsync("ann");
        var saw = ann.State.Articles[1];

        Assert.Null(await DecideAsync(ann, saw.PreparePatch(saw with { Stock = 1 })));
    }

    [Fact]
    public async Task Only_the_lost_order_is_reported_beside_a_returned_cut()
    {
        await WorkAfterBackupAsync();
        await Host.DispatchAsync(Room, new Remarked("a gap"), Soon);
        await Host.DispatchAsync(Room, new Placed("lost"), Soon);
        await RestoreAsync();
        await ReturnAsync();
        Assert.Contains("the restored room lacks: Placed", Assert.Single(await ReportsAsync()).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cut_of_which_the_database_has_no_record_is_listed_once_as_doubt()
    {
        await WorkAfterBackupAsync();
        await RestoreAsync();
        await RunSqlAsync("DELETE FROM RoomClaim WHERE Room LIKE '/%'; UPDATE RoomClaim SET End = 1");
        await ReturnAsync();
        var doubt = Assert.Single(await ReportsAsync(), static work => work.Problem == DecisionReport.Doubt);
        Assert.DoesNotContain(await ReportsAsync(), static work => work.Problem.Contains("room lacks", StringComparison.Ordinal));
        Assert.True(await Host.SkipAsync(Room, doubt.Key!, Soon));
        await DeployAsync(Decide);
        Assert.DoesNotContain(await ReportsAsync(), static work => work.Problem == DecisionReport.Doubt);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_cut_that_returns_after_the_resume_turns_the_reports_into_one_doubt(bool isRecordEarlier)
    {
        await WorkAfterBackupAsync();
        await RestoreAsync();
        if (isRecordEarlier) await RunSqlAsync("UPDATE RoomClaim SET End = 1 WHERE Room LIKE '/%'");
        await Host.ResumeAsync(Soon);
        await WhenStuckAsync("the restored room lacks: Placed");
        await ReturnAsync();
        Assert.Equal(DecisionReport.Doubt, Assert.Single(await ReportsAsync()).Problem);
        Assert.Equal(["a", "b", "c"], await SalesAsync());
    }

    private static void Decide(RoomsBuilder<Account> rooms) =>
        rooms.Configure(static o => o with { Checkpoints = true }).Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync);

    private static RoomsBuilder<Account> Mirror(RoomsBuilder<Account> rooms) => rooms.Mirror(
        static account => account.Articles,
        static (Warehouse db, string _) => db.Items.Where(i => i.Stock > 0).Select(i => new Article(i.Id, i.Name, i.Price, i.Stock)));

    private int CountLogged() => Company.Log.Warnings.Count(static text => text.Contains("may have normalized", StringComparison.Ordinal));

    private async Task<IEnumerable<StuckWork>> ReportsAsync()
    {
        await CloseRoomsAsync();
        return await Host.ListStuckAsync(Soon);
    }

    private async Task WorkAfterBackupAsync()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        await DecideAsync(ann, new Remarked("before"));
        await Company.StopAsync();
        Company.Copy("accounts", "backup");
        await DeployAsync(Decide);
        foreach (var action in (IGossipAction[])[new Remarked("x"), new Placed("a"), new Placed("refused", 99), new Placed("b")])
            await DecideAsync(ann, action);
        await DecideAsync(ann, new Remarked("y"));
        Assert.NotNull(await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        await Waiting.UntilAsync(() => ann.Statistics.UpdatesCut > 0);
        await DecideAsync(ann, new Placed("c"));
        await CloseDevicesAsync();
    }

    private async Task RestoreAsync()
    {
        await Company.StopAsync();
        Restore("backup", "accounts");
        await DeployAsync(Decide);
    }

    private async Task ReturnAsync()
    {
        var ann = await OpenAsync("ann");
        await Waiting.UntilAsync(async () => (await LinesAsync()).Contains("c booked"));
        await Host.ResumeAsync(Soon);
        await DecideAsync(ann, new Remarked("after"));
        await CloseDevicesAsync();
    }
}
