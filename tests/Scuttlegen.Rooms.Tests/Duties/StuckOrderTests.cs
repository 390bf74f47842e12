using System.Collections.Concurrent;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>A handler throws for one order.</summary>
public sealed class StuckOrderTests : AccountRig
{
    private volatile bool _isBroken = true;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_holds_up_only_the_later_work_of_its_user(bool isFromDevice)
    {
        await DeployAsync(rooms => Decide(rooms));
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
    public async Task New_orders_take_turns_with_the_retries_of_many_failed_ones()
    {
        var (attempts, isHeld) = (new ConcurrentQueue<string>(), new TaskCompletionSource());
        await DeployAsync(rooms => rooms.Decide(async (Proposal<Placed, Account> order, Warehouse db) =>
        {
            attempts.Enqueue(order.Action.Order);
            if (order.Action.Order == "hold") await isHeld.Task;
            return order.Action.Order == "bad" ? throw new FormatException() : await Warehouse.DecideAsync(order, db);
        }));
        for (var user = 0; user < 40; user++) _ = OrderAsync("bad", $"user {user}");
        await Waiting.UntilAsync(async () => (await Host.ListStuckAsync(Soon)).Length == 40);

        var held = OrderAsync("hold", "ann");
        await Waiting.UntilAsync(() => attempts.Contains("hold"));
        var next = OrderAsync("milk", "carl");
        await Waiting.UntilAsync(() => HostStore.State.Lines.Contains("milk"));
        await Host.RetryAsync(Room, Soon);
        isHeld.SetResult();
        await Task.WhenAll(held, next);
        Assert.Equal(["hold", "bad", "milk"], attempts.SkipWhile(static order => order != "hold").Take(3));
    }

    [Fact]
    public async Task An_order_that_is_skipped_in_a_closed_room_gets_no_further_attempt()
    {
        await DeployAsync(Decide);
        var ann = await OpenAsync("ann");
        var stamp = ann.Dispatch(new Placed("bad"));
        var key = (await WhenStuckAsync("No such item")).Key!;
        await CloseDevicesAsync();
        await Host.Rooms.CloseAsync(Room);

        _isBroken = false;
        Assert.True(await Host.SkipAsync(Room, key, Soon));
        var verdict = await (await OpenAsync("ann")).Sync.WhenConfirmedAsync(stamp, Soon);
        Assert.Equal("an operator has given it up.", verdict?.Detail);
        Assert.Empty(await SalesAsync());
    }

    [Fact]
    public async Task A_skip_is_stored_before_the_order_is_rejected()
    {
        var isHeld = new TaskCompletionSource();
        var attempts = 0;
        await DeployAsync(rooms => rooms.Decide(async (Proposal<Placed, Account> order, Warehouse _) =>
        {
            if (Interlocked.Increment(ref attempts) == 1) throw new FormatException("No such item.");
            await isHeld.Task.WaitAsync(order.CancellationToken);
            return order.Accept();
        }));
        var stamp = (await OpenAsync("ann")).Dispatch(new Placed("bad"));
        var key = (await WhenStuckAsync("No such item")).Key!;
        await Waiting.UntilAsync(() => attempts == 2);
        Assert.True(await Host.SkipAsync(Room, key, Soon));
        await CloseDevicesAsync();

        _isBroken = false;
        await DeployAsync(Decide);
        Assert.NotNull(await (await OpenAsync("ann")).Sync.WhenConfirmedAsync(stamp, Soon));
        Assert.Empty(await SalesAsync());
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
        await using var device = Company.Device<AccountStore>(AccountStore.OpenAsync, "ann");
        (await device.OpenAsync(Room, Soon)).Store.Dispatch(new Placed("bad"));
        var key = (await WhenStuckAsync("No such item")).Key;
        await Waiting.UntilAsync(async () => (await Host.ListStuckAsync(Soon)).Count(static work => work.Room == Room) == 5);
        await device.DisposeAsync();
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
