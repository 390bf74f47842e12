namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>A handler throws for one order.</summary>
public sealed class StuckOrderTests : AccountRig
{
    private volatile bool _isBroken = true;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task With_checkpoints_it_holds_up_only_the_later_work_of_its_user(bool isFromDevice)
    {
        await DeployAsync(rooms => Decide(rooms.UsePreset05()));
        var (ann, bob) = (await OpenAsync("ann"), await OpenAsync("bob"));
        var stuck = isFromDevice ? DecideAsync(ann, new Placed("bad")) : OrderAsync("bad", "ann");
        await WhenStuckAsync("No such item");
        await Waiting.UntilAsync(() => ann.State.Lines.Contains("bad") && (isFromDevice || bob.State.Lines.Contains("bad")));
        Task[] anns = [OrderAsync("next", "ann"), DecideAsync(ann, new Remarked("sorry"))];
        await Waiting.UntilAsync(() => (isFromDevice ? ann : bob).State.Lines.Contains("next"));

        Assert.Null(await OrderAsync("milk", "carl"));
        Assert.Null(await Host.DispatchAsync(Room, new Remarked("open"), Soon));
        Assert.Null(await DecideAsync(bob, new Placed("tea")));
        Assert.Equal(["milk", "milk booked", "open", "tea", "tea booked"], await LinesAsync());
        Assert.DoesNotContain(anns, static work => work.IsCompleted);

        _isBroken = false;
        await Host.RetryAsync(Room, Soon);
        await Task.WhenAll([stuck, .. anns]);
        Assert.Equal(["milk", "tea", "bad", "next"], await SalesAsync());
        Assert.Equal(["carl", "bob", "ann", "ann"], await QueryAsync<string>("""SELECT "User" FROM "Sales" ORDER BY "Id" """));
        var lines = await LinesAsync();
        await Waiting.UntilAsync(() => ann.State.Lines.SequenceEqual(lines) && bob.State.Lines.SequenceEqual(lines));
    }

    [Fact]
    public async Task Without_checkpoints_the_orders_of_the_host_keep_their_order()
    {
        await DeployAsync(Decide);
        var stuck = OrderAsync("bad", "ann");
        await WhenStuckAsync("No such item");
        var next = OrderAsync("milk", "carl");
        await Waiting.UntilAsync(() => Company.Log.Warnings.Count() >= 2);
        _isBroken = false;
        await Host.RetryAsync(Room, Soon);
        await Task.WhenAll(stuck, next);
        Assert.Equal(["bad", "milk"], await SalesAsync());
    }

    /// <summary>Other releases read these rows after an upgrade or a rollback.</summary>
    [Fact]
    public async Task Backlogs_are_stored_under_the_ids_of_earlier_releases()
    {
        await DeployAsync(rooms => Decide(rooms
            .OnConfirmed<Remarked>("mail", static _ => throw new IOException())
            .AddProjection("broken", static _ => throw new IOException())
            .Schedule<Expired>("expiry", static _ => throw new IOException())
            .Mirror<Account, Warehouse, int, Article>(static account => account.Articles, static (_, _) => throw new IOException())));
        await Host.DispatchAsync(Room, new Remarked("a"), Soon);
        (await OpenAsync("ann")).Dispatch(new Placed("bad"));
        var key = (await WhenStuckAsync("No such item")).Key;
        await Waiting.UntilAsync(async () => (await Host.ListStuckAsync(Soon)).Count(static work => work.Room == Room) == 5);
        await CloseDevicesAsync();
        await Host.Rooms.CloseAsync(Room);

        const string Sql = "SELECT consumer FROM backlog WHERE room = @0 ORDER BY consumer";
        Assert.Equal(
            [$"decision/{key}", "effect/mail", "mirrors", "projection/0", "schedule/expiry"],
            await Host.Parts.Database.QueryAsync(Sql, static row => row.GetString(0), Room));
    }

    private Task<UnappliedCause?> OrderAsync(string order, string user) => Host.DispatchAsync(Room, [new Placed(order)], user, Soon);

    private void Decide(RoomsBuilder<Account> rooms) => rooms.Decide((Proposal<Placed, Account> order, Warehouse db) =>
        _isBroken && order.Action.Order == "bad" ? throw new FormatException("No such item.") : Warehouse.DecideAsync(order, db));
}
