using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Rooms.Tests.Duties;

public sealed class ScheduleTests : AccountRig
{
    [Fact]
    public async Task A_closed_room_opens_when_its_entry_is_due_also_after_a_restart()
    {
        var ends = DateTimeOffset.UtcNow.AddDays(7);
        await DeployAsync(Schedule);
        await Host.DispatchAsync(Room, new Quoted("a", ends), Soon);
        await Host.DispatchAsync(Room, new Quoted("never", DateTimeOffset.MaxValue), Soon);
        await CloseRoomsAsync();

        var version = await Host.Rooms.FindVersionAsync(Room);
        var clock = new FakeTimeProvider(ends.AddSeconds(-3));
        Time = clock;
        await DeployAsync(Schedule);
        await AdvanceUntilAsync(async () => !(await Host.Rooms.FindVersionAsync(Room))!.SequenceEqual(version!));
        await AdvanceUntilAsync(async () => (await LinesAsync()).Any());
        await CloseRoomsAsync();
        Assert.Equal(["a expired"], await LinesAsync());
        Assert.InRange((await Host.ReadAsync(Room, Soon)).Changed, ends, clock.GetUtcNow());

        Task AdvanceUntilAsync(Func<Task<bool>> condition) => Waiting.UntilAsync(() =>
        {
            clock.Advance(TimeSpan.FromMilliseconds(200));
            return condition();
        });
    }

    [Fact]
    public async Task An_entry_that_would_stay_due_is_reported_and_does_not_hold_up_the_others()
    {
        await DeployAsync(static rooms => rooms.Schedule("expiry", static account =>
            account.Quotes.Select(static quote => (quote.Ends, new Expired(quote.Name.Trim())))));
        await Host.DispatchAsync(Room, [new Quoted(" stays", default), new Quoted("b", DateTimeOffset.UnixEpoch)], userId: null, Soon);
        await WhenStuckAsync("would stay due for ever");
        await Waiting.UntilAsync(async () => (await LinesAsync()).SequenceEqual(["b expired"]));
    }

    [Fact]
    public async Task An_open_room_waits_for_the_time_and_lets_the_database_decide()
    {
        await DeployAsync(static rooms => Schedule(rooms.Decide(static (Proposal<Expired, Account> expiry, Warehouse db) =>
        {
            db.Add(new Sale { Room = expiry.Room, Order = expiry.Action.Name });
            return Task.FromResult(expiry.Accept(new Booked("fee", 1)));
        })));
        var ann = await OpenAsync("ann");
        var ends = DateTimeOffset.UtcNow.AddMilliseconds(500);
        ann.Dispatch(new Quoted("a", ends));
        await Waiting.UntilAsync(() => ann.State.Lines is ["a expired", "fee booked"]);
        Assert.True(ann.State.Changed >= ends);
        Assert.Equal(["a"], await SalesAsync());
    }

    private static void Schedule(RoomsBuilder<Account> rooms) =>
        rooms.Schedule("expiry", static account => account.Quotes.Select(static quote => (quote.Ends, new Expired(quote.Name))));
}
