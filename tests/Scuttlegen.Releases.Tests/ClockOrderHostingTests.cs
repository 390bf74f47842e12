using System.Collections.Concurrent;
using ReleaseProgram;
using Scuttlegen.Nats;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Releases.Tests;

/// <summary>A generated store that orders by the clock, with keepers, archives and cuts. No peer has an option for the clock.</summary>
public sealed class ClockOrderHostingTests : IDisposable
{
    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-clock-");
    private readonly InMemoryNetwork _network = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>The keeper has no room key. Each peer meets only the keeper, which is restarted between them.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task A_keeper_passes_on_updates_and_cuts_across_restarts(bool isEncrypted, bool isUnsigned)
    {
        for (var round = 0; round < 3; round++)
        {
            await using var keeper = await StoreKeeper.OpenAsync(
                "chores", o => Join(o, 9, isUnsigned).UseSqlite(Path.Combine(_folder.FullName, "keeper.sqlite")), Cancel);
            await using var peer = await TimedChoreStore.OpenAsync(
                o => Join(isEncrypted ? o.UseRoomKey(Identities.RoomKey()) : o, 1, isUnsigned), Cancel);
            await UntilAsync(peer, 2 * round);
            await peer.DispatchAsync(new ChoreAdded("first"), Cancel);
            if (round == 1) Assert.NotNull(await peer.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, Cancel));
            var stamp = await peer.DispatchAsync(new ChoreAdded("second"), Cancel);
            Assert.True(stamp.Time > new StoreOptions().MaxClockLead);
            await Waiting.UntilAsync(() => CountOf(keeper) == 2 * (round + 1), () => $"The keeper has {CountOf(keeper)} updates.");
        }
    }

    [Fact]
    public async Task A_new_keeper_gets_a_snapshot_and_later_updates_from_the_archive()
    {
        await using var server = await NatsServer.StartAsync("""jetstream { store_dir: "." }""");
        await using (var owner = await TimedChoreStore.OpenAsync(o => Archive(o, 1), Cancel))
        {
            await owner.DispatchAsync(new ChoreAdded("covered"), Cancel);
            await NatsServer.UntilAsync(() => ArchiveTests.TryFlushAsync(owner.FlushAsync(Cancel).AsTask()));
            Assert.NotNull(await owner.CutAsync(Everything, Cancel));
            await owner.DispatchAsync(new ChoreAdded("after"), Cancel);
            await owner.FlushAsync(Cancel);
        }

        await using (var keeper = await StoreKeeper.OpenAsync("chores", o => Archive(o, 9), Cancel))
            await Waiting.UntilAsync(() => CountOf(keeper) == 2, () => $"The keeper has {CountOf(keeper)} updates.");
        await using var newcomer = await TimedChoreStore.OpenAsync(o => Archive(o, 2), Cancel);
        await UntilAsync(newcomer, 2);

        StoreOptions Archive(StoreOptions options, int key) =>
            Sign(options, key).UseNats(server.Url, new NatsArchiveOptions { Timeout = TimeSpan.FromMinutes(1) });
    }

    [Fact]
    public async Task A_wrong_clock_is_reported_by_peers_and_keepers_and_moves_no_other_time()
    {
        await using var keeper = await StoreKeeper.OpenAsync("chores", o => Join(o, 9), Cancel);
        await using var right = await TimedChoreStore.OpenAsync(o => Join(o, 2), Cancel);
        await using var wrong = await TimedChoreStore.OpenAsync(o => Join(o with { TimeProvider = NextYear() }, 3), Cancel);
        var ahead = await wrong.DispatchAsync(new ChoreAdded("ahead"), Cancel);
        await Waiting.UntilAsync(() => right.Statistics.FramesRefused > 0 && keeper.Statistics.FramesRefused > 0, () => "No refusal.");

        Assert.True(await right.DispatchAsync(new ChoreAdded("now"), Cancel) < ahead);
        await UntilAsync(wrong, 2);
    }

    /// <summary>All peers go on from the time of a signed cut. So they must accept such times from each other.</summary>
    [Fact]
    public async Task The_room_goes_on_after_a_cut_by_an_owner_with_a_wrong_clock()
    {
        await using var owner = await TimedChoreStore.OpenAsync(o => Join(o with { TimeProvider = NextYear() }, 1), Cancel);
        await owner.DispatchAsync(new ChoreAdded("ahead"), Cancel);
        Assert.NotNull(await owner.CutAsync(Everything, Cancel));
        await using var ann = await TimedChoreStore.OpenAsync(o => Join(o, 2), Cancel);
        await using var ben = await TimedChoreStore.OpenAsync(o => Join(o, 3), Cancel);
        await UntilAsync(ann, 1);

        await ann.DispatchAsync(new ChoreAdded("later"), Cancel);
        await UntilAsync(ben, 2);
    }

    [Fact]
    public async Task A_peer_without_the_switch_reports_the_new_times_and_takes_them_with_a_raised_lead()
    {
        var (path, refusals) = (Path.Combine(_folder.FullName, "old.sqlite"), new ConcurrentQueue<string>());
        await using var timed = await TimedBoardStore.OpenAsync(o => Join(o, 1, isUnsigned: true), Cancel);
        await using (var old = await BoardStore.OpenAsync(o => Join(o, 2, isUnsigned: true).UseSqlite(path), Cancel))
        {
            using var subscription = old.SubscribeToEvents(happened => refusals.Enqueue(happened.Message));
            timed.Dispatch(new CardAdded("new"));
            old.Dispatch(new CardAdded("old"));
            await Eventually.Holds(() => timed.State.Cards.Count == 2
                && refusals.Any(static message => message.Contains("is more than 4294967296", StringComparison.Ordinal)));
            Assert.Equal("old", Assert.Single(old.State.Cards).Title);
        }

        await using var raised = await BoardStore.OpenAsync(
            o => Join(o with { MaxClockLead = 100_000UL << 30 }, 2, isUnsigned: true).UseSqlite(path), Cancel);
        await Eventually.Holds(() => raised.State.Cards.Count == 2);
        raised.Dispatch(new CardAdded("answer"));
        await Eventually.Holds(() => timed.State.Cards.Count == 3);
        Assert.Equal(["old", "new", "answer"], timed.State.Cards.Select(static card => card.Title));
        Assert.Equal(timed.ComputeStateHash(), raised.ComputeStateHash());
        Assert.Equal((0, 0), (timed.Statistics.FramesRefused, raised.Statistics.FramesRefused));
    }

    private static long CountOf(StoreKeeper keeper) => keeper.Statistics is var held ? held.Updates + held.UpdatesCut : 0;

    private static Task UntilAsync(TimedChoreStore store, int chores) =>
        Waiting.UntilAsync(() => store.State.Items.Count == chores, () => $"{store.State.Items.Count} chores, not {chores}");

    private static StoreOptions Sign(StoreOptions options, int key) =>
        Log.Quick(options with { Genesis = WorkshopRoom.CommonGenesis }).UseEd25519(Identities.KeyOf(key));

    private StoreOptions Join(StoreOptions options, int key, bool isUnsigned = false) =>
        (isUnsigned ? Log.Quick(options).AllowUnsigned() : Sign(options, key)).UseTransport(_ => _network.Connect());

    private static RunningClock NextYear() => new() { DaysAhead = 365 };
}
