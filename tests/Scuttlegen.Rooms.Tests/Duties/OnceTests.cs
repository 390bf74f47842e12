using Microsoft.EntityFrameworkCore;
using Scuttlegen.People;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using Scuttlegen.Undo;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Decisions through rollbacks, restores and erasures.</summary>
public sealed class OnceTests(PostgreSqlServer server) : AccountRig
{
    private static readonly CutOptions Erasure = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    [Fact]
    public async Task A_build_without_the_handler_leaves_its_updates_pending_until_it_is_back_or_retired()
    {
        await DeployAsync(Decide);
        await DeployAsync(static _ => { });
        var ann = await OpenAsync("ann");
        var order = DecideAsync(ann, new Placed("a"));
        await WhenStuckAsync("lacks the decision on 'Placed'");
        Assert.Empty(await LinesAsync());
        Assert.Equal(SyncCause.DecisionFailure, (await ann.Sync.TryCatchUpAsync(Soon))?.Cause);

        await DeployAsync(Decide);
        Assert.Null(await order);
        await DeployAsync(static rooms => rooms.RetireDecision<Placed>());
        Assert.Null(await DecideAsync(ann, new Placed("b")));
        await DeployAsync(static _ => { });
        Assert.Null(await DecideAsync(ann, new Placed("c")));

        await CloseDevicesAsync();
        await DeployAsync(Decide);
        await CloseRoomsAsync();
        Assert.Equal(["a"], await SalesAsync());
        Assert.Empty(await Host.ListStuckAsync(Soon));
    }

    [Fact]
    public async Task An_open_room_learns_that_another_instance_has_a_handler()
    {
        await DeployAsync(static _ => { });
        var ann = await OpenAsync("ann");
        var before = HostStore;
        await Host.Parts.Database.ExecuteAsync("INSERT INTO decided_kind VALUES ('Placed', 0)");
        await Waiting.UntilAsync(() => Host.Rooms.List().Exists(room => room.Name == Room && room.Store != before));

        ann.Dispatch(new Placed("a"));
        await WhenStuckAsync("lacks the decision on 'Placed'");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Stored_updates_that_a_host_has_accepted_without_a_handler_are_reported(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await DeployAsync(static _ => { });
        await Host.DispatchAsync(Room, new Placed("before the handler"), Soon);
        await DeployAsync(Decide);
        await Host.DispatchAsync(Room, new Placed("a"), Soon);

        // A host of 0.4.0 has ignored the table that says which actions need a decision.
        await DeployAsync(Decide);
        await Host.DispatchAsync(Room, new Placed("b"), Soon);
        await DeployAsync(static rooms => Prepare(rooms, "CREATE TABLE kept AS SELECT * FROM decided_kind; DELETE FROM decided_kind"));
        await Host.DispatchAsync(Room, [new Remarked("c"), new Placed("c")], userId: null, Soon);
        await Host.DispatchAsync(Room, new Placed("d"), Soon);

        await DeployAsync(static rooms => Decide(Prepare(rooms, "INSERT INTO decided_kind SELECT * FROM kept")));
        await WhenStuckAsync("has no decision for 2 accepted updates");
        await DeployAsync(Decide);
        await CloseRoomsAsync();
        Assert.True(await Host.SkipAsync(Room, Assert.Single(await Host.ListStuckAsync(Soon)).Key!, Soon));
        await DeployAsync(Decide);
        await CloseRoomsAsync();
        Assert.Empty(await Host.ListStuckAsync(Soon));
    }

    [Fact]
    public async Task An_action_with_a_member_that_the_host_does_not_know_is_not_decided()
    {
        await DeployAsync(Decide);
        await using var device = Company.Device<LaterAccountStore>(LaterAccountStore.OpenAsync, "ann");
        var ann = (await device.OpenAsync(Room, Soon)).Store;
        var verdict = ann.Sync.WhenConfirmedAsync(ann.Dispatch(new LaterPlaced("a", Count: 0, Dozens: 1)), Soon);

        var stuck = await WhenStuckAsync("has members that this build does not know");
        Assert.Null(await DecideAsync(await OpenAsync("bob", Other), new Placed("b")));
        Assert.False(verdict.IsCompleted);
        Assert.True(await Host.SkipAsync(Room, stuck.Key!, Soon));
        Assert.Equal("an operator has given it up.", (await verdict)!.Detail);
        Assert.NotNull(await Host.CutAsync(Room, Erasure, Soon));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_scheduled_fee_is_charged_once_after_a_restore_and_again_if_it_is_planned_again(bool byLastRelease)
    {
        var fee = new Planned([new Fee(1, DateTimeOffset.UnixEpoch)]);
        await DeployAsync(static _ => { });
        await Host.DispatchAsync(Room, fee, Soon);
        await BackUpAsync();
        await DeployAsync(static _ => { });
        await Host.DispatchAsync(Room, new Remarked("lost"), Soon);
        await DeployAsync(Charge);
        await Waiting.UntilAsync(async () => (await LinesAsync()).Contains("1"));
        if (byLastRelease)
        {
            await using var db = OpenUnwatched();
            Assert.Equal(1, await db.Database.ExecuteSqlAsync($"UPDATE RoomDecision SET Key = {new string('a', 32)}", Soon));
        }

        await RestoreAsync(Charge);
        await Waiting.UntilAsync(async () => (await LinesAsync()).SequenceEqual(["1"]));
        Assert.Single(await SalesAsync());
        await WhenHealthyAsync();
        await Host.DispatchAsync(Room, fee, Soon);
        await Waiting.UntilAsync(async () => (await SalesAsync()).Count == 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_order_that_returns_after_its_erasure_is_booked_once_and_its_lost_answer_is_reported(bool isDeleted)
    {
        await DeployAsync(Decide);
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        await Company.StopAsync();
        await (await OpenAsync("ann")).DispatchAsync(new Placed("a"), Soon);
        await CloseDevicesAsync();
        Company.Copy("ann", "phone");
        await BackUpAsync();
        await DeployAsync(Decide);
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        await CloseDevicesAsync();
        await (isDeleted ? Host.DeleteAsync(Room, Soon) : (Task)Host.CutAsync(Room, Erasure, Soon));

        Restore("phone", "ann");
        await RestoreAsync(Decide);
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        Assert.Equal(["a"], await LinesAsync());
        Assert.Equal(["a"], await SalesAsync());
        await DeployAsync(Decide);
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync("any answer to it was erased")).Key!, Soon));
        await WhenHealthyAsync();
    }

    [Fact]
    public async Task A_report_outlives_the_deletion_of_its_room_without_its_details_until_it_is_dismissed()
    {
        await DeployAsync(Decide);
        await Host.DispatchAsync(Room, new Quoted("before", default), Soon);
        await BackUpAsync();
        await DeployAsync(Decide);
        await Host.DispatchAsync(Room, new Quoted("a gap", default), Soon);
        await Host.DispatchAsync(Room, new Placed("a"), Soon);
        await RestoreAsync(Decide);
        var report = await WhenStuckAsync("the restored room lacks: Placed");

        await Host.DeleteAsync(Room, Soon);
        await WhenHealthyAsync();
        await RestoreAsync(Decide);
        var returned = await WhenStuckAsync("before the room was deleted");
        Assert.Equal(report.Key, returned.Key);
        Assert.DoesNotContain("Placed", returned.Problem, StringComparison.Ordinal);

        Assert.True(await Host.SkipAsync(Room, returned.Key!, Soon));
        await Host.DeleteAsync(Room, Soon);
        await RestoreAsync(Decide);
        await Host.DispatchAsync(Room, new Placed("b"), Soon);
        await WhenHealthyAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_fee_is_charged_once_although_a_build_without_handlers_has_taken_its_position(bool erases)
    {
        await DeployAsync(Charge);
        Accidents.AfterSale = () =>
        {
            Accidents.IsDown = true;
            throw new IOException("The connection is lost.");
        };
        await Host.DispatchAsync(Room, new Planned([new Fee(1, DateTimeOffset.UnixEpoch)]), Soon);
        await WhenStuckAsync("decides nothing");
        await DeployAsync(static rooms =>
            rooms.Schedule("expiry", static account => account.Quotes.Select(static quote => (quote.Ends, new Expired(quote.Name)))));
        await Host.DispatchAsync(Room, new Quoted("a", default), Soon);
        await Waiting.UntilAsync(async () => (await LinesAsync()).Any());
        if (erases) await Host.CutAsync(Room, Erasure, Soon);

        Accidents.AfterSale = null;
        Accidents.IsDown = false;

        // Until the room has compared its log with the database, neither pruning nor an erasure may delete the decision's content.
        Accidents.FailingQuery = "\"Position\" <";
        await DeployAsync(Charge);
        await Assert.ThrowsAsync<IOException>(() => Host.CutAsync(Room, erases ? new CutOptions() : Erasure, Soon));
        Assert.Single(await QueryAsync<string>("""SELECT "Key" FROM "RoomDecision" WHERE "Content" IS NOT NULL"""));

        Accidents.FailingQuery = null;
        await DeployAsync(Charge);
        await Waiting.UntilAsync(async () => (await LinesAsync()).Contains("1"));
        Assert.Single(await SalesAsync());
    }

    [Theory]
    [InlineData(1, 11, false)]
    [InlineData(1, 1, true)]
    [InlineData(200, 11, false)]
    public async Task A_reopened_room_knows_whether_an_inverse_counts(int updates, int count, bool counts)
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        var undo = new UndoStack<Account>(ann).For<Placed>(static (_, _) => new Remarked("undo"));
        Accidents.IsDown = true;
        undo.Dispatch(new Placed("a", count));
        for (var more = 1; more < updates; more++) ann.Dispatch(new Placed("a", 0));
        await Waiting.UntilAsync(() => HostStore.Statistics.UpdatesPending == updates);
        await Company.StopAsync();

        // The device does not hear the verdict. The room then goes on from a saved state.
        Accidents.IsDown = false;
        ServesDevices = false;
        await DeployAsync(static rooms => Decide(WithLittleMemory(rooms)));
        await CloseRoomsAsync();
        Assert.Null(undo.Undo());
        ServesDevices = true;
        await DeployAsync(Decide);
        await ann.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal(counts, ann.State.Lines.Contains("undo"));
    }

    private static void Decide(RoomsBuilder<Account> rooms) => rooms.Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync);

    private static void Charge(RoomsBuilder<Account> rooms) => rooms
        .Schedule("fees", static account => account.Fees, static fee => fee.Due, static fee => new Charged(fee.Id))
        .Decide(static (Proposal<Charged, Account> charge, Warehouse db) =>
        {
            db.Add(new Sale { Room = charge.Room, Order = "fee" });
            return Task.FromResult(charge.Accept());
        });

    private static RoomsBuilder<Account> WithLittleMemory(RoomsBuilder<Account> rooms)
    {
        rooms.Settings.MaxLoadedBytes = 1;
        return rooms;
    }

    /// <summary>Lets the host run a statement before it uses its database.</summary>
    private static RoomsBuilder<Account> Prepare(RoomsBuilder<Account> rooms, string sql)
    {
        var open = rooms.Settings.OpenDatabase!;
        rooms.Settings.OpenDatabase = async services =>
        {
            var database = await open(services);
            await database.ExecuteAsync(sql);
            return database;
        };
        return rooms;
    }

    private async Task BackUpAsync()
    {
        await Company.StopAsync();
        Company.Copy("accounts", "backup");
    }

    private async Task RestoreAsync(Action<RoomsBuilder<Account>> configure)
    {
        await Company.StopAsync();
        Restore("backup", "accounts");
        await DeployAsync(configure);
        await Host.ResumeAsync(Soon);
    }
}

[GossipAction("Placed")]
public sealed partial record LaterPlaced(string Order, int Count = 1, int Dozens = 0);

public sealed record LaterAccount(AccessControl Access, int Items)
{
    public static LaterAccount Initial { get; } = new(AccessControl.Initial, 0);
}

[GossipStore(typeof(LaterAccount), Name = "account", StateVersion = 1, HasAuthority = true)]
public sealed partial class LaterAccountStore
{
    [Reducer]
    public static LaterAccount Place(LaterAccount account, LaterPlaced action) =>
        account with { Items = account.Items + action.Count + (12 * action.Dozens) };
}
