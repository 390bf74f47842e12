using System.Collections.Concurrent;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>Nothing grows with the age of a room.</summary>
public sealed class HorizonTests : AccountRig
{
    private const string Secret = "1 Main Street";

    private readonly RunningClock _clock = new();
    private readonly PostgreSqlServer _server;

    public HorizonTests(PostgreSqlServer server) => (_server, Time) = (server, _clock);

    [Fact]
    public async Task A_room_that_nobody_opens_prunes_its_log_and_its_decisions_after_the_horizon()
    {
        await DeployAsync(static rooms => Decide(rooms)
            .Configure(static o => o with { Checkpoints = true, KeepHistory = TimeSpan.FromDays(90) }).Settings.CheckpointBytes = 1 << 20);
        await Host.DispatchAsync(Room, new Placed("old"), Soon);
        await CloseRoomsAsync();
        await PassDaysAsync(8);
        await PassDaysAsync(70, opens: false);
        await Host.DispatchAsync(Room, new Placed("new"), Soon);
        await CloseRoomsAsync();
        Assert.Equal(["new", "old"], await OrdersInHistoryAsync());

        await CloseRoomsAsync();
        await PassDaysAsync(28);
        Assert.Equal([false, true], await HaveContentAsync());
        Assert.Equal(["new"], await OrdersInHistoryAsync());
        Assert.Equal(["old", "old booked", "new", "new booked"], await LinesAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_keys_of_decisions_stay_as_long_as_the_option_says(bool inPostgres)
    {
        if (inPostgres) Postgres = await _server.CreateDatabaseAsync();
        await DeployAsync(static rooms => Decide(rooms.Configure(static o => o with { KeepDecisionKeys = TimeSpan.FromDays(150) })));
        var rows = new List<int>();
        for (var order = 0; order < 5; order++)
        {
            await Host.DispatchAsync(Room, new Placed($"{order}"), Soon);
            _clock.DaysAhead += 100;
            await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.FromDays(2), Remember = TimeSpan.Zero }, Soon);
            var left = await HaveContentAsync();
            Assert.DoesNotContain(true, left);
            rows.Add(left.Count);
        }

        Assert.Equal([1, 2, 2, 3, 2], rows);
    }

    [Fact]
    public async Task Checkpoints_alone_prune_nothing_on_the_host_but_a_cut_reaches_the_decisions()
    {
        await DeployAsync(static rooms => Decide(rooms.Configure(static o => o with { Checkpoints = true })).Settings.CheckpointBytes = 1);
        foreach (var order in (string[])["old", "new"])
        {
            _clock.DaysAhead += 200;
            await Host.DispatchAsync(Room, new Placed(order), Soon);
            await Waiting.UntilAsync(() => HostStore.History.Count == 0);
        }

        await CloseRoomsAsync();
        Assert.Equal([true, true], await HaveContentAsync());
        await Host.CutAsync(Room, new CutOptions(), Soon);
        Assert.Equal([false, true], await HaveContentAsync());
        Assert.Equal(["new"], await OrdersInHistoryAsync());
    }

    [Fact]
    public async Task An_erasure_deletes_the_messages_of_exceptions()
    {
        await DeployAsync(static rooms => rooms.Schedule<Expired>("expiry", static account =>
            account.Lines.IsEmpty ? [] : throw new FormatException($"Ann {Secret}")));
        await Host.DispatchAsync(Room, new Remarked("a"), Soon);
        await WhenStuckAsync(Secret);
        await Host.Rooms.CloseAsync(Room);

        await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        Assert.Null(Assert.Single(await Host.ListStuckAsync(Soon)).Cause);
        await Company.StopAsync();
        Assert.DoesNotContain(Secret, await File.ReadAllTextAsync(PathOf("accounts/rooms.db"), Soon), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_device_keeps_only_a_few_times_the_state()
    {
        await DeployAsync(static rooms => rooms.Configure(static o => o with { Checkpoints = true }).Settings.CheckpointBytes = 50_000);
        var ann = await OpenAsync("ann");
        var fees = new Planned([.. Enumerable.Range(1, 1500).Select(static id => new Fee(id, DateTimeOffset.UnixEpoch.AddDays(id)))]);
        for (var round = 0; round < 12; round++)
        {
            for (var update = 0; update < 8; update++) await Host.DispatchAsync(Room, fees, Soon);
            await ann.Sync.WhenUpToDateAsync(Soon);
            await Waiting.UntilAsync(() => ann.History.Count < 4);
        }

        Assert.True(ann.Statistics.BytesCut > 3_000_000, $"{ann.Statistics.BytesCut}");
        await CloseDevicesAsync();
        var files = Directory.GetFiles(PathOf("ann"), "*", SearchOption.AllDirectories);
        Assert.InRange(files.Sum(static path => new FileInfo(path).Length), 1, 1_200_000);
        Assert.Equal(1500, (await OpenAsync("ann")).State.Fees.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_effect_that_is_far_behind_reads_from_the_storage_and_answers_once(bool isReopened)
    {
        var calls = new ConcurrentQueue<string>();
        var fails = true;
        await DeployAsync(rooms => rooms.OnConfirmed<Placed>("book", async order =>
        {
            await order.DispatchAsync(new Booked(order.Action.Order, 1));
            if (Volatile.Read(ref fails)) throw new IOException("The printer is off.");
            calls.Enqueue($"{order.StateAfterAction.Lines[^1]} {order.State.Lines[^1]}");
        }).Settings.MaxLoadedBytes = 2000);
        await Host.DispatchAsync(Room, new Placed("a"), Soon);
        await WhenStuckAsync("printer");
        await Host.DispatchAsync(Room, new Placed("rejected", 0), Soon);
        await Host.DispatchAsync(Room, [new Placed("b"), new Placed("c")], userId: null, Soon);
        for (var update = 0; update < 50; update++) await Host.DispatchAsync(Room, new Quoted(new string('x', 500), default), Soon);
        await Host.DispatchAsync(Room, new Placed("d"), Soon);
        if (isReopened) await Host.Rooms.CloseAsync(Room);
        await Host.ReadAsync(Room, Soon);
        await Waiting.UntilAsync(() => LoadedLog.Of(HostStore).Updates < 20);

        Volatile.Write(ref fails, false);
        await Host.RetryAsync(Room, Soon);
        await Waiting.UntilAsync(() => calls.Count == 4);
        Assert.Equal(["a a", "b c", "c c", "d d"], calls);
        Assert.Equal(["a", "a booked", "b", "c", "d", "b booked", "c booked", "d booked"], await LinesAsync());
        await WhenHealthyAsync();
    }

    private static RoomsBuilder<Account> Decide(RoomsBuilder<Account> rooms) =>
        rooms.Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync);

    private Task<List<bool>> HaveContentAsync() =>
        QueryAsync<bool>("""SELECT "Content" IS NOT NULL FROM "RoomDecision" ORDER BY "Position";""");

    private ValueTask<List<string>> OrdersInHistoryAsync() =>
        Host.ReadHistoryAsync(Room, Soon).Select(static each => each.Update.Action).OfType<Placed>().Select(static order => order.Order)
            .ToListAsync(Soon);

    private async Task PassDaysAsync(int days, bool opens = true)
    {
        var before = await CountOpeningsAsync();
        _clock.DaysAhead += days;
        if (opens) await Waiting.UntilAsync(async () => await CountOpeningsAsync() > before);
        await CloseRoomsAsync();

        async Task<long> CountOpeningsAsync() =>
            (await Host.Parts.Database.QueryAsync("SELECT epoch FROM room WHERE name = @0", static row => row.GetInt64(0), Room))[0];
    }
}
