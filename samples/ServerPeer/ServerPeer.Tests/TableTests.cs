using Microsoft.EntityFrameworkCore;
using Scuttlegen;

[assembly: AssemblyFixture(typeof(ServerPeer.Tests.PostgreSqlServer))]

namespace ServerPeer.Tests;

/// <summary>The table follows the state, whatever happens.</summary>
public sealed class TableTests(PostgreSqlServer postgreSql)
{
    private static readonly DateOnly Day = new(2030, 5, 1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static RoomBooked Tea(string title, int hour = 10) => new(Guid.NewGuid(), "Blue", Day, hour, title);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_late_booking_corrects_rows_and_says_so(bool isPostgreSql)
    {
        using var folder = new TemporaryFolder();
        var table = await TestTable.CreateAsync(isPostgreSql, postgreSql, folder);

        // Alice books a room while she is offline. Nobody hears of it yet.
        Func<StoreOptions, StoreOptions> alice = o => o.UseEd25519(folder["alice.key"]).WithoutOwner().UseSqlite(folder["alice.db"]);
        await using (var offline = await BookingStore.OpenAsync(alice, Cancel)) offline.Dispatch(Tea("alice"));

        await using var server = await RunningServer.StartAsync(folder.Path, table.Arguments);
        var bob = Tea("bob");
        server.Store.Dispatch(bob);
        await table.HasAsync(("bob", BookingStatus.Confirmed));

        await using var online = await BookingStore.OpenAsync(o => alice(o).UseWebSocket(server.Gossip), Cancel);
        await table.HasAsync(("alice", BookingStatus.Confirmed), ("bob", BookingStatus.Refused));
        await using var context = table.Open();
        var correction = await context.Corrections.OrderBy(row => row.Id).LastAsync(row => row.Row == bob.Id, Cancel);
        Assert.Contains("\"Status\":\"Confirmed\"", correction.Was, StringComparison.Ordinal);
        Assert.Contains("\"Status\":\"Refused\"", correction.Became, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_crash_in_a_transaction_leaves_nothing_half_written(bool isPostgreSql)
    {
        using var folder = new TemporaryFolder();
        var table = await TestTable.CreateAsync(isPostgreSql, postgreSql, folder);
        TestTable.Mark before;
        await using (var server = SampleProcess.StartProject(
            "ServerPeer/ServerPeer", [.. RunningServer.Arguments(folder.Path), .. table.Arguments]))
        {
            using var visitor = new Visitor(await server.ListensAsync());
            await visitor.BookAsync("first", 10);
            await table.HasAsync(("first", BookingStatus.Confirmed));
            before = await table.ReadMarkAsync("second");
            await using var held = await table.HoldAsync();
            await visitor.BookAsync("second", 11);
            await table.IsInTransactionAsync();
            server.Kill();
            await server.ExitAsync();
        }

        // A database may still end a transaction whose client is gone. Then the row is there, and the mark says so.
        var after = await table.ReadMarkAsync("second");
        Assert.Equal(after.HasRow, after.Token != before.Token);
        await using var again = await RunningServer.StartAsync(folder.Path, table.Arguments);
        await table.HasAsync(("first", BookingStatus.Confirmed), ("second", BookingStatus.Confirmed));
    }

    [Fact]
    public async Task A_restart_writes_nothing_and_an_empty_log_deletes_no_rows_until_the_operator_accepts_the_loss()
    {
        using var folder = new TemporaryFolder();
        var table = await TestTable.CreateAsync(isPostgreSql: false, postgreSql, folder);
        await using (var server = await RunningServer.StartAsync(folder.Path))
        {
            server.Store.Dispatch(Tea("lost"));
            await table.HasAsync(("lost", BookingStatus.Confirmed));
        }

        var before = await table.ReadMarkAsync("lost");
        await using (var server = await RunningServer.StartAsync(folder.Path)) await server.TableSaysAsync("follows the log. Updates: 2.");
        Assert.Equal(before, await table.ReadMarkAsync("lost"));

        string[] logs = [.. Directory.GetFiles(folder.Path, "server.db*"), .. Directory.GetFiles(folder.Path, "caretaker.db*")];
        foreach (var log in logs) File.Delete(log);
        await using var again = await RunningServer.StartAsync(folder.Path);
        await again.TableSaysAsync("The store has 0 updates");
        await table.HasAsync(("lost", BookingStatus.Confirmed));

        await table.ExecuteAsync("""UPDATE "ProjectionMark" SET "Updates" = 0""");
        await table.HasAsync();
        await using var context = table.Open();
        Assert.Null((await context.Corrections.SingleAsync(Cancel)).Became);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_database_of_an_earlier_version_keeps_its_rows_beside_an_empty_log(bool isPostgreSql)
    {
        using var folder = new TemporaryFolder();
        var table = await TestTable.CreateAsync(isPostgreSql, postgreSql, folder);
        await using (var context = table.Open())
        {
            context.Add(new Booking(Guid.NewGuid(), "Blue", Day, 10, "old", BookingStatus.Requested, PeerId.NewRandom(), null));
            await context.SaveChangesAsync(Cancel);
        }

        await table.ExecuteAsync("""DROP TABLE "ProjectionMark" """);
        await using var server = await RunningServer.StartAsync(folder.Path, table.Arguments);
        await server.TableSaysAsync("The store has 0 updates");
        await table.HasAsync(("old", BookingStatus.Requested));
    }
}
