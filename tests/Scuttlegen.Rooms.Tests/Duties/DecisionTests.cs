using Microsoft.EntityFrameworkCore;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

public sealed class DecisionTests(PostgreSqlServer server) : AccountRig
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_database_accepts_with_an_answer_or_rejects_a_whole_group_with_a_reason(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");

        Assert.Null(await DecideAsync(ann, new Placed("a", 4)));
        Assert.Equal(["a", "a booked"], ann.ConfirmedState.Lines);
        var sale = await InWarehouseAsync(static db => db.Sales.SingleAsync(Soon));
        Assert.Equal(("ann", ann.ConfirmedState.Changed), (sale.User, sale.Time));

        var cause = await DecideAsync(ann, new Placed("b", 5), new Remarked("urgent"), new Placed("c", 2));
        Assert.Equal(new OutOfStock(Left: 1), cause!.As<OutOfStock>());
        Assert.Equal(cause, Assert.Single(ann.Sync.Status.Rejected).Cause);
        Assert.Equal(new TooFew(1), (await DecideAsync(ann, new Placed("d", 0)))!.As<TooFew>());
        Assert.Equal(new OutOfStock(Left: 6), (await Host.DispatchAsync(Room, new Placed("e", 7), Soon))!.As<OutOfStock>());
        Assert.Null(await Host.DispatchAsync(Room, [new Placed("f"), new Placed("g")], "bob", Soon));
        Assert.Equal(["a", "a booked", "f", "g", "f booked", "g booked"], await LinesAsync());
        Assert.Equal(["ann", "bob", "bob"], await QueryAsync<string>("""SELECT "User" FROM "Sales" ORDER BY "Id" """));
        var history = await Host.ReadHistoryAsync(Room, Soon).Select(static each => each.Rejection?.ReasonKind).ToListAsync(Soon);
        Assert.Equal(["OutOfStock", "too-few", "OutOfStock"], history.OfType<string>());
    }

    [Fact]
    public async Task A_room_that_another_instance_has_opened_meanwhile_is_opened_again_and_decides()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        await Host.Parts.Database.ExecuteAsync("UPDATE room SET epoch = epoch + 1");

        Assert.Null(await DecideAsync(ann, new Placed("a")));

        Assert.Equal(["a"], await SalesAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rooms_that_share_stock_never_sell_more_than_there_is(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await DeployAsync(Decide);
        var orders = Enumerable.Range(0, 24)
            .Select(number => Host.DispatchAsync(number % 2 == 0 ? Room : Other, new Placed($"{number}"), Soon));
        var accepted = (await Task.WhenAll(orders)).Index().Where(static each => each.Item is null).Select(static each => $"{each.Index}");
        Assert.Equal(10, accepted.Count());
        Assert.Equal(accepted.Order(), (await SalesAsync()).Order());
    }

    [Fact]
    public async Task Only_the_author_gets_a_reason_also_after_being_away_and_keeps_it_offline()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        Assert.False(ann.CanDispatch(new Placed("a", 0), out var early));
        Assert.Equal((new TooFew(1), null), (early.As<TooFew>(), early.As<OutOfStock>()));
        Accidents.IsDown = true;
        var stamp = ann.Dispatch(new Placed("a", 11));
        await WhenStuckAsync("is down");
        await CloseDevicesAsync();
        Accidents.IsDown = false;
        await CloseRoomsAsync();
        await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero }, Soon);

        var seenByBob = await (await OpenAsync("bob")).Sync.WhenConfirmedAsync(stamp, Soon);
        Assert.Equal((UnappliedReason.Authority, null), (seenByBob!.Reason, seenByBob.ReasonKind));
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        await CloseDevicesAsync();
        await Company.StopAsync();
        Assert.Equal(new OutOfStock(10), Assert.Single((await OpenAsync("ann")).Sync.Status.Rejected).Cause.As<OutOfStock>());
    }

    [Fact]
    public async Task An_outage_holds_back_only_users_with_decisions_and_new_members_get_in()
    {
        await DeployAsync(static rooms => Decide(rooms.Configure(static o => o with { Checkpoints = true })));
        var ann = await OpenAsync("ann");
        Accidents.IsDown = true;
        ann.Dispatch(new Placed("a"));
        var later = DecideAsync(ann, new Remarked("later"));
        await WhenStuckAsync("is down");
        Assert.Null(await DecideAsync(await OpenAsync("bob"), new Remarked("hello")));
        Assert.Equal(["hello"], await LinesAsync());

        var job = Host.DispatchAsync(Room, new Placed("job"), Soon);
        await Waiting.UntilAsync(async () => await Host.ListStuckAsync(Soon) is [_, _]);
        var eve = await OpenAsync("eve");
        await Waiting.UntilAsync(() => eve.ConfirmedState.Access.Persons.Count == 3);

        await Waiting.UntilAsync(() => eve.State.Lines.Contains("job"));
        Assert.Null(await DecideAsync(eve, new Remarked("seen")));
        Assert.Equal(["hello", "seen"], await LinesAsync());

        Accidents.IsDown = false;
        await Host.RetryAsync(Room, Soon);
        Assert.All(await Task.WhenAll(later, job), Assert.Null);
        Assert.Equal(["a", "job"], (await SalesAsync()).Order());
        await WhenHealthyAsync();
    }

    [Fact]
    public async Task The_verdict_on_a_change_of_members_that_passed_a_stuck_decision_is_found_afterwards_too()
    {
        await DeployAsync(Decide);
        Assert.Null(await DecideAsync(await OpenAsync("ann"), new Remarked("hello")));
        Accidents.IsDown = true;
        HostStore.Dispatch([new Placed("a")]);

        var stamp = HostStore.Dispatch([new AccessRevoked(HostStore.State.Access.Persons.Single().Key)]);
        await Waiting.UntilAsync(() => HostStore.Sync.Status.PendingCount == 1);

        Assert.DoesNotContain(HostStore.History, update => update.Stamp == stamp);
        Assert.Null(await HostStore.Sync.WhenConfirmedAsync(stamp, Soon));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_commit_without_an_answer_the_room_waits_also_through_a_restart_and_books_once(bool hasCommitted)
    {
        await DeployAsync(Decide);
        var (ann, bob) = (await OpenAsync("ann"), await OpenAsync("bob"));
        if (hasCommitted) Accidents.AfterSale = LoseConnection;
        else Accidents.BeforeSale = LoseConnection;
        var order = DecideAsync(ann, new Placed("a"));
        await WhenStuckAsync("decides nothing");
        await DeployAsync(Decide);
        var remark = Host.DispatchAsync(Room, new Remarked("slips in"), Soon);
        await Waiting.UntilAsync(() => bob.Sync.Status.Cause == SyncCause.ServerFailure && ann.Statistics.UpdatesPending == 2);
        Assert.Empty(await LinesAsync());

        Accidents.AfterSale = Accidents.BeforeSale = null;
        Accidents.IsDown = false;
        await Host.RetryAsync(Room, Soon);
        Assert.All(await Task.WhenAll(order, remark), Assert.Null);
        Assert.Equal(["a", "a booked"], (await LinesAsync()).Where(static line => line != "slips in"));
        Assert.Equal(["a"], await SalesAsync());
        await WhenHealthyAsync();

        void LoseConnection()
        {
            Accidents.IsDown = true;
            throw new IOException("The connection is lost.");
        }
    }

    [Theory]
    [InlineData("open", "Mark it [DispatchedBy(AccessRole.Owner)]")]
    [InlineData("refused", "'AccountStore.HasNumber' refuses")]
    [InlineData("commits", "must not end its transaction")]
    [InlineData("local", "'At' is a local time")]
    public async Task A_faulty_handler_commits_nothing_and_an_operator_can_reject_its_update(string order, string report)
    {
        await DeployAsync(static rooms => rooms.Decide(static async (Proposal<Placed, Account> proposal, Warehouse db) =>
        {
            await Warehouse.DecideAsync(proposal, db);
            if (proposal.Action.Order == "commits") await db.Database.CommitTransactionAsync(Soon);
            if (proposal.Action.Order == "local") return proposal.Accept(new Booked("a", 1, new DateTime(1, DateTimeKind.Local)));
            return proposal.Accept(proposal.Action.Order == "open" ? new Remarked("paid") : new Booked("a", Number: 0));
        }));
        var verdict = DecideAsync(await OpenAsync("ann"), new Placed(order));
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync(report)).Key!, Soon));
        Assert.Equal("an operator has given it up.", (await verdict)!.Detail);
        Assert.Empty(await SalesAsync());
        await WhenHealthyAsync();
    }

    [Fact]
    public async Task A_handler_that_outlasts_its_room_commits_nothing()
    {
        var (entered, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        await DeployAsync(rooms => rooms.Decide(async (Proposal<Placed, Account> order, Warehouse db) =>
        {
            if (!entered.TrySetResult()) return order.Reject();
            await released.Task;
            return await Warehouse.DecideAsync(order, db);
        }));
        var verdict = DecideAsync(await OpenAsync("ann"), new Placed("a"));
        await entered.Task.WaitAsync(Soon);
        await Host.Rooms.CloseAsync(Room).WaitAsync(Soon);
        released.SetResult();
        Assert.NotNull(await verdict);
        Assert.Empty(await SalesAsync());
    }

    [Fact]
    public async Task A_restored_host_takes_back_the_decisions_that_follow_its_log_and_reports_the_others()
    {
        await DeployAsync(Decide);
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        await Company.StopAsync();
        await (await OpenAsync("ann")).DispatchAsync(new Placed("returns"), Soon);
        await CloseDevicesAsync();
        Company.Copy("accounts", "backup");
        Company.Copy("ann", "phone");
        await DeployAsync(Decide);
        foreach (var action in (IGossipAction[])[new Placed("follows"), new Remarked("gap"), new Placed("lost")])
            await Host.DispatchAsync(Room, action, Soon);
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        await CloseDevicesAsync();
        await Company.StopAsync();
        Restore("backup", "accounts");
        Restore("phone", "ann");

        await DeployAsync(Decide);
        Assert.Empty(await LinesAsync());
        await Host.ResumeAsync(Soon);
        await WhenStuckAsync("the restored room lacks: Placed");
        await (await OpenAsync("ann")).Sync.WhenUpToDateAsync(Soon);
        Assert.Equal(["follows", "follows booked", "returns", "returns booked"], await LinesAsync());
        Assert.Equal(["follows", "lost", "returns"], await SalesAsync());

        await CloseDevicesAsync();
        await DeployAsync(Decide);
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync("the restored room lacks")).Key!, Soon));
        await WhenHealthyAsync();
    }

    [Fact]
    public async Task After_a_restore_of_both_sides_the_decisions_that_a_device_returns_are_reported()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        await Company.StopAsync();
        Company.Copy("accounts", "backup");
        await DeployAsync(Decide);
        Assert.Null(await DecideAsync(ann, new Placed("a")));
        await Company.StopAsync();
        Restore("backup", "accounts");
        await RunSqlAsync("DELETE FROM RoomDecision; DELETE FROM RoomClaim; DELETE FROM Sales");

        await DeployAsync(Decide);
        await Waiting.UntilAsync(async () => (await LinesAsync()).Any());
        await Host.ResumeAsync(Soon);
        await WhenStuckAsync("lacks the decisions on 1 accepted updates");
    }

    [Fact]
    public async Task A_restored_database_is_reported_with_the_updates_of_a_closed_room()
    {
        await DeployAsync(Decide);
        foreach (var order in (Placed[])[new("kept"), new("lost"), new("rejected", 99), new("lost too")])
            await Host.DispatchAsync(Room, order, Soon);
        await CloseRoomsAsync();
        await RunSqlAsync("DELETE FROM RoomDecision WHERE Position > 0; UPDATE RoomClaim SET End = 1");
        await Host.Decisions!.CheckAsync(Soon);

        var report = await WhenStuckAsync("lacks the decisions on 2 accepted updates. The first are: Placed");
        Assert.Null(await Host.DispatchAsync(Room, new Placed("next"), Soon));
        Assert.True(await Host.SkipAsync(Room, report.Key!, Soon));
        await WhenHealthyAsync();
    }

    [Fact]
    public async Task Answers_go_on_after_a_saved_state_and_a_cut_and_erasure_reaches_the_database()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        ann.Dispatch(new Placed("a"));
        for (var count = 0; count < 1100; count++) ann.Dispatch(new Quoted("", default));
        await ann.Sync.WhenUpToDateAsync(Soon);
        await CloseDevicesAsync();
        await CloseRoomsAsync();
        await Host.DispatchAsync(Room, new Placed("b"), Soon);
        Assert.Equal([1UL, 2UL], HostStore.History.Where(static u => u.Action is Booked).Select(static u => u.Sequence));

        await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        Assert.Equal([true, true], await QueryAsync<bool>("SELECT Content IS NULL FROM RoomDecision"));
        ann = await OpenAsync("ann");
        Assert.Null(await DecideAsync(ann, new Placed("c")));
        Assert.Equal(["a", "a booked", "b", "b booked", "c", "c booked"], ann.State.Lines);
        Assert.Equal(3UL, ann.History[^1].Sequence);

        await Host.DeleteAsync(Room, Soon);
        Assert.Equal([true, true, true], await QueryAsync<bool>("SELECT Content IS NULL FROM RoomDecision"));
    }

    [Fact]
    public async Task A_decision_that_could_never_run_stops_the_start()
    {
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            DeployAsync(static rooms =>
                rooms.Decide(static (Proposal<Found, Account> found, Warehouse _) => Task.FromResult(found.Accept()))));
        Assert.Equal("Decide names 'Found', but the store 'account' reduces no such action.", refusal.Message);
    }

    private static void Decide(RoomsBuilder<Account> rooms) => rooms.Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync);
}
