using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Each entry of a schedule by itself. The clock stands still, so no pause after a failure ends by itself.</summary>
public sealed class ScheduleEntryTests : AccountRig
{
    private static readonly DateTimeOffset Past = DateTimeOffset.UnixEpoch;

    private readonly FakeTimeProvider _clock = new(DateTimeOffset.UtcNow);
    private int _reads;

    public ScheduleEntryTests() => Time = _clock;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_refused_entry_delays_no_other_and_is_reported_retried_and_skipped_by_itself(bool isTable)
    {
        await DeployAsync(rooms => Schedule(rooms, isTable));
        await PlanAsync(new Fee(1, Past, IsDisputed: true), new Fee(2, Past, IsDisputed: true));
        var (one, two) = (await WhenStuckAsync("Id = 1"), await WhenStuckAsync("Id = 2"));
        await PlanAsync(new Fee(3, Past));
        await WhenChargedAsync(3);

        await Host.Rooms.CloseAsync(Room);
        Assert.True(await Host.SkipAsync(Room, one.Key!, Soon));
        Assert.Equal([two], (await Host.ListStuckAsync(Soon)).Where(static work => work.Room == Room));
        await PlanAsync(new Fee(1, Past), new Fee(2, Past));
        await Host.RetryAsync(Room, Soon);
        await WhenChargedAsync(3, 2);
        await DeployAsync(rooms => Schedule(rooms, isTable));
        await CloseRoomsAsync();
        Assert.Equal(["3", "2"], await LinesAsync());
        Assert.Empty(await Host.ListStuckAsync(Soon));
    }

    [Fact]
    public async Task An_entry_that_the_database_rejects_writes_nothing_and_is_tried_again()
    {
        var (calls, isClosed) = (0, true);
        await DeployAsync(rooms => Schedule(rooms, isTable: true).Decide((Proposal<Charged, Account> charge, Warehouse db) =>
        {
            db.Add(new Sale { Room = Room, Order = $"{charge.Action.Id}" });
            if (charge.Action.Id == 1) Interlocked.Increment(ref calls);
            return Task.FromResult(charge.Action.Id == 1 && isClosed ? charge.Reject(new OutOfStock(0)) : charge.Accept());
        }));
        await PlanAsync(new Fee(1, Past), new Fee(2, Past));
        await WhenChargedAsync(2);
        await WhenStuckAsync(nameof(OutOfStock));
        await Waiting.UntilAsync(() =>
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            return calls >= 3;
        });
        Assert.Equal(2, await Host.ReadHistoryAsync(Room, Soon).CountAsync(Soon));
        Assert.Single(await QueryAsync<string>("""SELECT "Key" FROM "RoomDecision" """));
        Assert.Equal(1, Company.Log.Count(LogLevel.Error, "An entry of the schedule 'fees'"));

        isClosed = false;
        await Waiting.UntilAsync(async () =>
        {
            await Host.RetryAsync(Room, Soon);
            return await Host.ListStuckAsync(Soon) is [];
        });
        Assert.Equal(["2", "1"], await SalesAsync());
    }

    [Fact]
    public async Task A_row_whose_function_throws_is_set_aside_or_skipped_until_it_changes()
    {
        await DeployAsync(static rooms => rooms.Schedule(
            "fees",
            static account => account.Fees,
            static fee => fee is { Id: 1, IsDisputed: true } ? throw new FormatException() : fee.Id == 4 ? null : fee.Due,
            static fee => fee.Id == 2 ? throw new FormatException() : new Charged(fee.Id)));
        await PlanAsync(new Fee(1, Past, IsDisputed: true), new Fee(2, Past), new Fee(3, Past), new Fee(4, Past));
        await WhenChargedAsync(3);
        await CloseRoomsAsync();
        Assert.Equal(2, (await Host.ListStuckAsync(Soon)).Length);
        Assert.True(await Host.SkipAsync(Room, (await WhenStuckAsync("The 'Fee' with the key 2")).Key!, Soon));

        await PlanAsync(new Fee(1, Past));
        await WhenChargedAsync(3, 1);
        await WhenHealthyAsync();

        await DeployAsync(rooms => Schedule(rooms, isTable: true));
        await PlanAsync(new Fee(5, Past));
        await WhenChargedAsync(3, 1, 4, 5);
        await PlanAsync(new Fee(2, Past.AddDays(1)));
        await WhenChargedAsync(3, 1, 4, 5, 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_entry_that_an_earlier_action_has_removed_is_not_dispatched(bool isTable)
    {
        await DeployAsync(rooms => Schedule(rooms, isTable));
        await PlanAsync(new Fee(1, Past.AddDays(1)), new Fee(2, Past, Cancels: 1), new Fee(3, Past.AddDays(2)));
        await CloseRoomsAsync();
        Assert.Equal(["2", "3"], await LinesAsync());
        Assert.Equal(0, Company.Log.Count(LogLevel.Warning, "schedule"));
    }

    [Fact]
    public async Task An_entry_that_several_earlier_actions_together_have_unlisted_is_not_dispatched()
    {
        await DeployAsync(static rooms => rooms.Schedule("fees", static account =>
            account.Fees.Where(_ => account.Lines.Count < 3).Select(static fee => (fee.Due, new Charged(fee.Id)))));
        await PlanAsync(Many(5));
        await CloseRoomsAsync();
        Assert.Equal(["1", "2", "3"], await LinesAsync());
    }

    [Fact]
    public async Task An_action_after_which_the_function_throws_fails_alone()
    {
        await DeployAsync(static rooms => rooms.Schedule("fees", static account => account.Lines.Contains("3")
            ? throw new FormatException()
            : account.Fees.Select(static fee => (fee.Due, new Charged(fee.Id)))));
        await PlanAsync(Many(6));
        await WhenChargedAsync(1, 2, 4, 5, 6);
        await WhenStuckAsync("Id = 3");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_of_many_due_entries_is_read_a_few_times(bool isTable)
    {
        await DeployAsync(rooms => Schedule(rooms, isTable));
        await PlanAsync(Many(1000));
        await CloseRoomsAsync();
        Assert.Equal(1000, (await LinesAsync()).Count());
        Assert.InRange(_reads, 1000, 5000);
    }

    [Fact]
    public async Task Only_the_oldest_of_many_failed_entries_are_listed()
    {
        await DeployAsync(rooms => Schedule(rooms, isTable: true));
        await PlanAsync([.. Many(300).Select(static fee => fee with { IsDisputed = true })]);
        await WhenStuckAsync("further failed entries");
        Assert.Equal(101, (await Host.ListStuckAsync(Soon)).Length);
    }

    private static Fee[] Many(int count) => [.. Enumerable.Range(1, count).Select(static id => new Fee(id, Past))];

    private async Task PlanAsync(params Fee[] fees) => Assert.Null(await Host.DispatchAsync(Room, new Planned([.. fees]), Soon));

    private Task WhenChargedAsync(params int[] ids) =>
        Waiting.UntilAsync(async () => (await LinesAsync()).SequenceEqual(ids.Select(static id => $"{id}")));

    private RoomsBuilder<Account> Schedule(RoomsBuilder<Account> rooms, bool isTable) => isTable
        ? rooms.Schedule("fees", static account => account.Fees, fee => TimeOf(fee), static fee => new Charged(fee.Id))
        : rooms.Schedule("fees", account => account.Fees.Select(fee => (TimeOf(fee), new Charged(fee.Id))));

    private DateTimeOffset TimeOf(Fee fee)
    {
        Interlocked.Increment(ref _reads);
        return fee.Due;
    }
}
