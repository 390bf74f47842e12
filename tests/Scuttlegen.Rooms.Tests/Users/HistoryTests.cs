using System.Collections.Concurrent;
using Scuttlegen.Encryption;
using Scuttlegen.Rooms.Tests.Deleting;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Users;

public sealed class HistoryTests(PostgreSqlServer server) : DeletionRig
{
    private const string Room = "mill";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_history_names_users_and_rejected_actions_a_year_and_checkpoints_later(bool inPostgres)
    {
        if (inPostgres) Company.Database = await server.CreateDatabaseAsync();
        var key = RoomKey.Create();
        var clock = new ShiftedClock();
        Company.ConfigureRooms = Company.ConfigureDevices = options => options.UseRoomKey(key) with { TimeProvider = clock };
        await StartAsync(static rooms => rooms.Configure(static o => o with { Checkpoints = true }).Settings.CheckpointBytes = 20_000);
        var began = clock.GetUtcNow().AddSeconds(-1);
        await using (var ann = Phone("ann"))
        {
            var store = (await ann.OpenAsync(Room, Soon)).Store;
            store.Dispatch(new Found("rust"));
            await store.DecideAsync(new Numbered("dust", 7));
        }

        Assert.Null(await Host.DispatchAsync(Room, [new Found("leak"), new Dropped("rust")], "clerk", Soon));
        Assert.NotNull(await Host.DispatchAsync(Room, [new Found("crack"), new Closed()], "ann", Soon));
        var ended = clock.GetUtcNow();
        foreach (var days in (int[])[0, 200, 400])
        {
            await Company.StopAsync();
            clock.Shift = TimeSpan.FromDays(days);
            await Company.StartAsync();
            var text = $"{days}".PadRight(30_000);
            await Host.DispatchAsync(Room, new Found(text), Soon);
            var hosted = Host.Rooms.List().Single(static room => room.Name == Room).Store;
            await Waiting.UntilAsync(() => hosted.History.InitialState.Findings.Exists(found => found.Text == text));
        }

        var history = await ReadOfUsersAsync();
        Assert.Equal(
            [
                "ann [Found { Text = crack }, Closed { }] SiteRules.IsByInspector",
                "clerk [Found { Text = leak }, Dropped { Text = rust }] ",
                "ann Numbered { Text = dust, Number = 7 } SiteRules.HasNoNumber",
                "ann Found { Text = rust } ",
            ],
            history.Select(static entry => $"{entry.UserId} {entry.Update.Action} {entry.Rejection?.DecidedBy}"));
        Assert.All(history, entry => Assert.InRange(entry.DecidedAt, began, ended));

        await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        Assert.Empty(await Host.ReadHistoryAsync(Room, Soon).ToListAsync(Soon));
    }

    [Fact]
    public async Task Pages_neither_skip_nor_repeat_while_the_room_is_written_and_cut()
    {
        await StartAsync();
        var texts = Enumerable.Range(0, 200).Select(static number => $"{number}".PadRight(4000)).ToList();
        foreach (var text in texts) await Host.DispatchAsync(Room, [new Dropped(text)], $"user {text[0]}", Soon);

        await foreach (var entry in Host.ReadHistoryAsync(Room, Soon))
        {
            Assert.Equal((new Dropped(texts[^1]), $"user {texts[^1][0]}"), (entry.Update.Action, entry.UserId));
            texts.RemoveAt(texts.Count - 1);
            if (texts.Count != 100) continue;
            await Host.DispatchAsync(Room, new Found("later"), Soon);
            Assert.NotNull(await Host.CutAsync(Room, new CutOptions { OlderThan = TimeSpan.Zero }, Soon));
        }

        Assert.Empty(texts);
    }

    [Fact]
    public async Task An_effect_sees_the_user_after_a_restart()
    {
        await StartAsync(static rooms => rooms.OnConfirmed<Found>("mail", static _ => throw new IOException("No mail today.")));
        await Host.DispatchAsync(Room, [new Found("rust"), new Found("leak")], "clerk", Soon);
        await Host.DispatchAsync(Room, [new Found("crack")], userId: null, Soon);
        await Company.StopAsync();

        ConcurrentQueue<string?> users = [];
        await StartAsync(rooms => rooms.OnConfirmed<Found>("mail", async found => users.Enqueue(await found.FindUserIdAsync())));

        await Waiting.UntilAsync(() => users.Count == 3);
        Assert.Equal(["clerk", "clerk", null], users);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_deleted_user_leaves_the_history_without_a_cut(bool hasDevice)
    {
        Company.Access[("SECRET", Room)] = static () => new RoomAccess(AccessRole.Writer, "Ann");
        await StartAsync();
        await Host.DispatchAsync(Room, [new Found("rust")], "SECRET", Soon);
        await using (var device = Phone(hasDevice ? "SECRET" : "bob")) await VisitAsync(device, Room);
        Assert.Single(await ReadOfUsersAsync());

        await Host.DeleteUserAsync("SECRET", Soon);

        Assert.Empty(await ReadOfUsersAsync());
        Assert.Empty(FilesWith("SECRET", "sites"));
    }

    [Fact]
    public async Task Mistakes_are_refused()
    {
        Company.HasAuthority = false;
        await StartAsync();
        await Assert.ThrowsAsync<ArgumentException>("actions", () => Host.DispatchAsync(Room, [], "ann", Soon));
        await Assert.ThrowsAsync<ArgumentException>("userId", () => Host.DispatchAsync(Room, [new Closed()], "", Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(async () => await Host.ReadHistoryAsync("invented", Soon).AnyAsync(Soon));
        await Assert.ThrowsAsync<InvalidOperationException>(ReadOfUsersAsync);
    }

    private async Task<List<DecidedUpdate>> ReadOfUsersAsync() =>
        await Host.ReadHistoryAsync(Room, Soon).Where(static entry => entry.UserId is not null).ToListAsync(Soon);

    private sealed class ShiftedClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
