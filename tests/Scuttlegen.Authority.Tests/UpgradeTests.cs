using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Authority.Tests.Mended;
using Scuttlegen.Authority.Tests.Next;
using Scuttlegen.Tests;
using Scuttlegen.Upgrades;

namespace Scuttlegen.Authority.Tests;

public sealed class UpgradeTests : IAsyncDisposable
{
    private readonly InMemoryFeedStorage _disk = new(Room.Peer(Room.Server));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _disk.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_reducer_that_changes_the_past_needs_consent(bool isEncrypted)
    {
        var room = new Room { IsEncrypted = isEncrypted };
        await BookAsync(room, seat: 1);
        for (var opening = 0; opening < 2; opening++)
        {
            await using var paused = await MendedStore.OpenAsync(room.Join(Room.Server, _disk), Cancel);
            await paused.DispatchAsync(new Booked(2 + opening, "Bob"), Cancel);
            Assert.Contains("than the last one, in Hall.Seats.", paused.Health.AuthorityPause?.Reason, StringComparison.Ordinal);
            Assert.Equal(1, paused.History.ConfirmedCount);

            // A cut would give the changed state to all devices for good.
            var refused = await Assert.ThrowsAsync<CutRefusedException>(async () => await paused.CutAsync(Room.Everything, Cancel));
            Assert.Contains("the authority is paused", refused.Message, StringComparison.Ordinal);
        }

        await using (var resumed = await MendedStore.OpenAsync(room.Join(Room.Server, _disk), Cancel))
        {
            await resumed.Sync.ResumeAsync(Cancel);
            await Room.ConfirmedAsync(3, resumed);
        }

        await using var server = await MendedStore.OpenAsync(room.Join(Room.Server, _disk), Cancel);
        server.Dispatch(new Booked(4, "Cy"));
        await Room.ConfirmedAsync(4, server);
        Assert.Equal(103, server.ConfirmedState.Hall.Seats[4].Number);
    }

    [Fact]
    public async Task An_authority_that_closes_tries_only_once_more_to_store_its_state()
    {
        await using var disk = new SideStorage(Room.Peer(Room.Server));
        var server = await MendedStore.OpenAsync(new Room().Join(Room.Server, disk), Cancel);
        disk.FailsAfter = 0;
        server.Dispatch(new Booked(1, "Ann"));
        await Room.ConfirmedAsync(1, server);
        var before = disk.Writes;
        await server.DisposeAsync();

        // The state, the layouts and the sync status may each have had a write under way.
        Assert.InRange(disk.Writes - before, 1, 6);
    }

    [Fact]
    public async Task A_new_guard_needs_no_consent_and_leaves_old_verdicts_alone()
    {
        var room = new Room();
        await BookAsync(room, seat: 13);
        await using var server = await NextStore.OpenAsync(room.Join(Room.Server, _disk), Cancel);
        server.Dispatch(new Booked(2, "Bob"));
        await Room.ConfirmedAsync(2, server);
        Assert.Equal("2: Bob #2, 13: Ann #1", server.ConfirmedState.Hall.ToString());
        Assert.Empty(server.History.Unapplied());
    }

    [Fact]
    public async Task The_confirmed_state_of_an_old_client_ends_before_an_update_that_it_cannot_read()
    {
        var room = new Room();
        await using var server = await NextStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var old = await TheatreStore.OpenAsync(room.Join(2), Cancel);
        server.Dispatch(new Booked(1, "Ann"));
        server.Dispatch(new Cancelled(1));
        server.Dispatch(new Booked(2, "Bob"));
        await Room.ConfirmedAsync(3, old);
        Assert.Equal(("1: Ann #1", "1: Ann #1, 2: Bob #2"), (old.ConfirmedState.Hall.ToString(), old.State.Hall.ToString()));
        Assert.Contains("'cancelled'", old.Health.UpgradeNeeded?.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(29, 1, "1: Ann #1")]
    [InlineData(31, 3, "1: Ann #1, 2: Bob #2")]
    public async Task An_old_server_holds_a_feed_back_for_thirty_days_also_across_restarts(int days, int decided, string seats)
    {
        var room = new Room();
        await using (var old = await TheatreStore.OpenAsync(room.Join(Room.Server, _disk), Cancel))
        await using (var client = await NextStore.OpenAsync(room.Join(2), Cancel))
        {
            client.Dispatch(new Booked(1, "Ann"));
            client.Dispatch(new Cancelled(1));
            await client.DispatchAsync(new Booked(2, "Bob"), Cancel);
            await Room.ConfirmedAsync(1, old);
            await Eventually.Holds(() => old.Statistics.LogBytes == client.Statistics.LogBytes);
        }

        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow + TimeSpan.FromDays(days));
        var options = room.Join(Room.Server, _disk);
        await using var server = await TheatreStore.OpenAsync(o => options(o) with { TimeProvider = clock }, Cancel);

        // The first turn after the opening ends the wait, if it is over.
        await server.Driver.WhenStoredAsync(CancellationToken.None);
        await server.Driver.WhenStoredAsync(CancellationToken.None);
        await Room.ConfirmedAsync(decided, server);
        Assert.Equal(seats, server.ConfirmedState.Hall.ToString());
    }

    [Fact]
    public async Task A_device_that_upgrades_before_the_server_holds_up_nobody_else()
    {
        var room = new Room();
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var old = await TheatreStore.OpenAsync(room.Join(2), Cancel);
        await using var upgraded = await NextStore.OpenAsync(room.Join(3), Cancel);
        server.Dispatch(new Booked(9, "Cy"));
        await Room.ConfirmedAsync(1, old);
        await Room.ConfirmedAsync(1, upgraded);
        upgraded.Dispatch(new Cancelled(7));
        await upgraded.DispatchAsync(new Booked(1, "Ann"), Cancel);
        await Eventually.Holds(() => old.Statistics.LogBytes == upgraded.Statistics.LogBytes && server.Health.UpgradeNeeded is not null);
        Assert.Contains("'cancelled'", server.Health.UpgradeNeeded!.Reason, StringComparison.Ordinal);

        old.Dispatch(new Booked(2, "Bob"));
        await Room.ConfirmedAsync(2, server, old);
        Assert.Equal("2: Bob #2, 9: Cy #1", old.State.Hall.ToString());
        Assert.Null(old.Health.UpgradeNeeded);
    }

    [Fact]
    public async Task Resuming_rejects_the_unreadable_updates_of_a_log_that_is_switched_on()
    {
        var room = new Room();
        await using var disk = new InMemoryFeedStorage(Room.Peer(2));
        await using (var owner = await NextStore.OpenAsync(room.Join(Room.Server, _disk, isAuthority: false), Cancel))
        await using (var peer = await NextStore.OpenAsync(room.Join(2, disk), Cancel))
        {
            foreach (var (index, store) in new[] { owner, peer }.Index())
            {
                store.Dispatch(new Cancelled(7));
                store.Dispatch(new Booked(index, "Ann"));
                await Eventually.Holds(() => owner.History.Count == 2 * (index + 1) && peer.History.Count == 2 * (index + 1));
            }
        }

        await using var device = await TheatreStore.OpenAsync(room.Join(2, disk), Cancel);
        Assert.Equal("0: Ann #1, 1: Ann #2", device.State.Hall.ToString());
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server, _disk), Cancel);
        Assert.Contains("cannot read all updates", server.Health.AuthorityPause?.Reason, StringComparison.Ordinal);
        server.Dispatch(new Booked(2, "Bob"));
        await server.Sync.ResumeAsync(Cancel);
        await Room.ConfirmedAsync(5, server, device);
        Assert.Equal("0: Ann #1, 1: Ann #2, 2: Bob #3", device.ConfirmedState.Hall.ToString());
    }

    [Fact]
    public async Task A_device_suspects_a_snapshot_only_if_it_computes_another_state()
    {
        var room = new Room();
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var same = await NextStore.OpenAsync(room.Join(2), Cancel);
        await using var different = await MendedStore.OpenAsync(room.Join(3), Cancel);
        var (ofSame, ofDifferent) = (Room.Watch(same), Room.Watch(different));
        server.Dispatch(new Booked(1, "Ann"));
        server.Dispatch(new Booked(1, "Bob"));
        await Room.ConfirmedAsync(2, same);
        await Room.ConfirmedAsync(2, different);
        await server.CutAsync(Room.Everything, Cancel);
        await Eventually.Holds(() => ofSame.OfType<LogCut>().Any() && ofDifferent.OfType<SnapshotSuspect>().Any());
        Assert.Contains("in Hall.Seats", ofDifferent.OfType<SnapshotSuspect>().Single().Reason, StringComparison.Ordinal);
        Assert.Empty(ofSame.OfType<SnapshotSuspect>());
    }

    private async Task BookAsync(Room room, int seat)
    {
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server, _disk), Cancel);
        server.Dispatch(new Booked(seat, "Ann"));
        await Room.ConfirmedAsync(1, server);
    }
}
