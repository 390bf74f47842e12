using Scuttlegen.Monitoring;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>A peer that lacks something says so for as long as it does. Waits that returned in earlier releases still return.</summary>
public sealed class LackTests : SyncTest
{
    private readonly InMemoryNetwork _network = new();

    [Fact]
    public async Task A_revoked_peer_is_degraded_until_it_gets_a_role_again()
    {
        await using var owner = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(Owner));
        await using var box = await OpenAsync(_network.Connect());
        owner.Dispatch(new AccessRevoked(box.Source.Peer));
        await ShowsAsync(box, SyncPhase.LockedOut);
        AssertDegraded(box, "access");

        owner.Dispatch(new AccessGranted(box.Source.Peer, AccessRole.Writer));
        await AssertWellAsync(box);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task An_upgrade_is_needed_until_the_unknown_updates_are_covered_or_blocked(bool isInGroup, bool blocks)
    {
        await using var later = await RepaintedSeatStore.OpenAsync(Join, Cancel);
        await using var box = await OpenAsync(_network.Connect());
        if (isInGroup) later.Dispatch(new SeatPainted(7), new SeatPainted(8));
        else later.Dispatch(new SeatPainted(7));
        await ShowsAsync(box, SyncPhase.UpgradeRequired);
        AssertDegraded(box, "upgrade");
        Assert.False(box.Sync.Status.EndsWaits);

        if (blocks) box.Block(later.Source.Peer, "a test");
        else await later.CutAsync(Everything, Cancel);
        await AssertWellAsync(box);
        Assert.Equal(!blocks, box.State.Taken.Contains(7));
    }

    [Fact]
    public async Task An_upgrade_is_still_needed_if_an_unknown_update_follows_the_cut()
    {
        var clock = new RunningClock { DaysAhead = -2 };
        await using var later = await RepaintedSeatStore.OpenAsync(o => Join(o) with { TimeProvider = clock }, Cancel);
        await using var box = await OpenAsync(_network.Connect());
        await later.DispatchAsync(new SeatPainted(7), Cancel);
        clock.DaysAhead = 0;
        await later.DispatchAsync(new SeatPainted(8), Cancel);
        await Eventually.Holds(() => box.History.Count == 2);
        await later.CutAsync(new CutOptions { OlderThan = TimeSpan.FromDays(1) }, Cancel);

        await Eventually.Holds(() => box.State.Taken.SequenceEqual([7]));
        Assert.Equal(SyncPhase.UpgradeRequired, box.Sync.Status.Phase);
    }

    [Fact]
    public async Task The_limit_of_sources_stalls_a_peer_only_if_a_refused_source_may_write()
    {
        Genesis = Genesis.Create(Owner);
        await using var owner = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(Owner));
        await using var box = await SeatStore.OpenAsync(o => Join(o) with { Quotas = new Quotas { MaxSources = 2 } }, Cancel);
        owner.Dispatch(new SeatTaken(1));
        await SyncAsync(box);
        await using var stranger = await OpenAsync(_network.Connect());
        stranger.DispatchUnchecked(new SeatTaken(2));
        await Eventually.Holds(() => box.Statistics.FramesRefused > 0);
        await AssertWellAsync(box);

        owner.Dispatch(new AccessGranted(stranger.Source.Peer, AccessRole.Writer));
        var status = await AssertStalledAsync(box, SyncCause.Quota, "quota");
        Assert.Contains($"{stranger.Source:S}", status.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_refused_update_of_a_revoked_author_is_lacking_if_it_came_before_the_revocation(bool cameBefore)
    {
        await using var owner = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(Owner));
        await using var box = await SeatStore.OpenAsync(o => Join(o) with { Quotas = new Quotas { MaxSources = 2 } }, Cancel);
        await using var former = await OpenAsync(_network.Connect());
        owner.Dispatch(new SeatTaken(1));
        await Eventually.Holds(() => box.History.Count == 1);
        if (cameBefore) former.Dispatch(new SeatTaken(2));
        await Eventually.Holds(() => owner.State.Taken.Contains(2) == cameBefore);
        owner.Dispatch(new AccessRevoked(former.Source.Peer));
        await ShowsAsync(former, SyncPhase.LockedOut);
        former.DispatchUnchecked(new SeatTaken(3));
        await Eventually.Holds(() => box.History.Count == 2 && box.Statistics.FramesRefused > 0);

        if (cameBefore) await AssertStalledAsync(box, SyncCause.Quota, "quota");
        else await AssertWellAsync(box);
    }

    [Fact]
    public async Task The_time_since_the_last_sync_survives_a_restart_although_other_peers_answer()
    {
        var (clock, disk) = (new RunningClock(), new InMemoryFeedStorage());
        await using var owner = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(Owner));
        await using (var box = await OpenBoxAsync())
        {
            owner.Dispatch(new AccessRevoked(box.Source.Peer));
            await ShowsAsync(box, SyncPhase.LockedOut);
            clock.Jump(TimeSpan.FromDays(1));
            var before = box.Sync.Status.LastContact;
            await Eventually.Holds(() => box.Sync.Status.LastContact != before);
        }

        await using var restarted = await OpenBoxAsync();
        Assert.InRange(restarted.Sync.TimeSinceSync.TotalHours, 23, 25);

        ValueTask<SeatStore> OpenBoxAsync() =>
            SeatStore.OpenAsync(o => Join(o) with { TimeProvider = clock, StorageFactory = _ => disk }, Cancel);
    }

    [Fact]
    public async Task A_peer_without_the_beginning_is_stalled_until_it_gets_it()
    {
        await using var old = await OpenAsync(transport: null);
        old.Dispatch(new SeatTaken(1));
        var state = await old.ExportStateAsync(Cancel);
        Genesis = Genesis.CreateFrom(state, Owner, "next year");
        await using var box = await OpenAsync(_network.Connect());
        await using var keeper = await StoreKeeper.OpenAsync("Seats", Join, Cancel);
        await AssertStalledAsync(box, SyncCause.MissingSnapshot, "cut");
        Assert.Empty(keeper.Health.Problems);

        await using var whole = await SeatStore.OpenAsync(o => Join(o) with { Beginning = state }, Cancel);
        await Eventually.Holds(() => box.State.Taken.Contains(1));
        await AssertWellAsync(box);
    }

    [Fact]
    public async Task A_muted_writer_says_so_and_the_others_name_it_until_it_has_left()
    {
        var (wrong, right) = (new RunningClock { DaysAhead = 365 }, new RunningClock());
        await using var office = await OpenTimedAsync(right);
        await using var other = await OpenTimedAsync();
        await using var box = await OpenTimedAsync(wrong);
        await SyncAsync(office);
        await Eventually.Holds(() => office.Peers.Length == 2);
        box.Dispatch(new SeatTaken(1));

        // Its own clock is still wrong, so only the others can tell it.
        await ShowsAsync(box, static status => status.Cause == SyncCause.Clock);
        AssertDegraded(box, "clock");
        var status = await AssertStalledAsync(office, SyncCause.Clock, "clock");
        Assert.Contains($"{box.Source:S}", status.Detail, StringComparison.Ordinal);
        right.Jump(TimeSpan.FromDays(1));
        await Eventually.Holds(() => office.Sync.TimeSinceSync < TimeSpan.FromHours(1));

        await box.DisposeAsync();
        await Eventually.Holds(() =>
        {
            right.Jump(TimeSpan.FromSeconds(1));
            return office.Health.Problems.IsEmpty;
        });
    }

    [Fact]
    public async Task A_muted_stranger_changes_the_phase_of_nobody_else()
    {
        Genesis = Genesis.Create(Owner);
        await using var office = await OpenTimedAsync();
        await using var stranger = await OpenTimedAsync(new RunningClock { DaysAhead = 365 });
        stranger.DispatchUnchecked(new SeatTaken(1));
        await Eventually.Holds(() => office.Statistics.FramesRefused > 0);
        await AssertWellAsync(office);
    }

    [Fact]
    public async Task A_peer_whose_clock_is_set_back_stalls_alone_and_is_not_told_to_restamp()
    {
        var clock = new RunningClock { DaysAhead = 365 };
        await using var office = await OpenTimedAsync(new RunningClock { DaysAhead = 365 });
        await using var other = await OpenTimedAsync(new RunningClock { DaysAhead = 365 });
        await using var box = await OpenTimedAsync(clock);
        box.Dispatch(new SeatTaken(1));
        await SyncAsync(box);
        clock.DaysAhead = 300;
        office.Dispatch(new SeatTaken(2));

        await Eventually.Holds(() => box.Health.Problems is [{ Condition: StoreCondition.ClockBehind }]);
        await AssertWellAsync(office);
        clock.DaysAhead = 365;
        await Eventually.Holds(() => box.State.Taken.Count == 2);
        await AssertWellAsync(box);
    }

    [Fact]
    public async Task A_writer_is_not_muted_if_the_others_have_raised_their_clock_lead()
    {
        var clock = new RunningClock { DaysAhead = 365 };
        await using var office = await TimedSeatStore.OpenAsync(o => Join(o) with { MaxClockLead = 1UL << 50 }, Cancel);
        await using var box = await OpenTimedAsync(clock);
        box.Dispatch(new SeatTaken(1));
        clock.DaysAhead = 0;
        await AssertWellAsync(box);
        await AssertWellAsync(office);
        Assert.Equal([1], office.State.Taken);
    }

    private static void AssertDegraded(Store<Seats> store, string name) =>
        Assert.Equal([(name, ProblemSeverity.Degraded)], store.Health.Problems.Select(static problem => (problem.Name, problem.Severity)));

    private static async Task AssertWellAsync(Store<Seats> store)
    {
        await SyncAsync(store);
        await ShowsAsync(store, SyncPhase.UpToDate);
        Assert.Empty(store.Health.Problems);
    }

    private static async Task<SyncStatus> AssertStalledAsync(Store<Seats> store, SyncCause cause, string name)
    {
        var status = await ShowsAsync(store, SyncPhase.Stalled);
        Assert.Equal(cause, status.Cause);
        AssertDegraded(store, name);
        Assert.False(status.EndsWaits);
        Assert.Equal(cause, (await store.Sync.TryCatchUpAsync(Cancel))?.Cause);
        return status;
    }

    private StoreOptions Join(StoreOptions options) => Configure(options).UseTransport(_network.Connect());

    private ValueTask<TimedSeatStore> OpenTimedAsync(RunningClock? clock = null) =>
        TimedSeatStore.OpenAsync(o => Join(o) with { TimeProvider = clock ?? TimeProvider.System }, Cancel);
}
