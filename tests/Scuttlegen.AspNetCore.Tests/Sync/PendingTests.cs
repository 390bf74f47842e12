using Microsoft.Extensions.Logging;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>Pending updates of a store without an authority, and what survives a restart.</summary>
public sealed class PendingTests : SyncTest
{
    private readonly InMemoryNetwork _network = new();

    [Fact]
    public async Task An_update_is_pending_from_its_dispatch_until_another_key_holds_it()
    {
        var key = PeerId.NewRandom();
        await using var alice = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(key));
        await using var tab = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(key));
        await alice.DispatchAsync(new SeatTaken(1), Cancel);
        var before = alice.Sync.Status;
        alice.Dispatch(new SeatTaken(2), new SeatFreed(2));
        Assert.Equal(alice.History.Select(Describe), alice.Sync.Status.Pending.Select(Describe));
        Assert.Equal(new SeatTaken(1), Assert.Single(before.Pending).Action);

        await ShowsAsync(tab, static status => status.PendingCount == 2);
        tab.Dispatch(new SeatTaken(3));
        await ShowsAsync(alice, static status => status.PendingCount == 3);
        await HearsAsync(alice);
        Assert.Equal(alice.History.Select(Describe), alice.Sync.Status.Pending.Select(Describe));
        Assert.Equal((SyncPhase.Offline, null), (alice.Sync.Status.Phase, alice.Sync.Status.LastContact));

        await using var bob = await OpenAsync(_network.Connect());
        await ShowsAsync(alice, static status => status.Pending.IsEmpty);
        Assert.Equal(3, bob.Statistics.Updates + bob.Statistics.UpdatesMissing);
    }

    [Fact]
    public async Task An_update_stays_pending_if_the_other_side_does_not_take_it()
    {
        var key = PeerId.NewRandom();
        await using var alice = await OpenAsync(_network.Connect(), new InMemoryFeedStorage(key));
        await using var bob = await SeatStore.OpenAsync(
            o => Configure(o).UseTransport(_network.Connect()) with { Blocked = [key] }, Cancel);
        alice.Dispatch(new SeatTaken(1));
        await alice.FlushAsync(Cancel);
        await HearsAsync(alice);
        Assert.Equal(1, (await ShowsAsync(alice, SyncPhase.UpToDate)).PendingCount);
    }

    /// <summary>Alice blocks an author whose update Bob has, so their heartbeats never match.</summary>
    [Fact]
    public async Task A_pull_shows_what_its_sender_holds()
    {
        await using var carol = await OpenAsync(_network.Connect());
        await using var bob = await SeatStore.OpenAsync(
            o => (o = Configure(o)).UseTransport(_network.Connect()) with
            {
                Gossip = o.Gossip with { ReconcileInterval = TimeSpan.FromMilliseconds(20) },
            },
            Cancel);
        carol.Dispatch(new SeatTaken(1));
        await SyncAsync(carol);
        await carol.DisposeAsync();
        await using var alice = await SeatStore.OpenAsync(
            o => Configure(o).UseTransport(_network.Connect()) with { Blocked = [carol.Source.Peer] }, Cancel);
        alice.Dispatch(new SeatTaken(2));
        await ShowsAsync(alice, static status => status.PendingCount == 0);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Updates_are_pending_again_only_if_their_holder_has_lost_them(bool isHolder, int pending)
    {
        var holder = PeerId.NewRandom();
        await using var alice = await OpenAsync(_network.Connect());
        alice.Dispatch(new SeatTaken(1));
        await using (await OpenAsync(_network.Connect(), new InMemoryFeedStorage(holder))) await SyncAsync(alice);

        // It pulls, but does not take the update again.
        var storage = new InMemoryFeedStorage(isHolder ? holder : PeerId.NewRandom());
        await using var empty = await SeatStore.OpenAsync(
            o => Configure(o, storage).UseTransport(_network.Connect()) with { Blocked = [alice.Source.Peer] }, Cancel);
        await SyncAsync(empty);
        Assert.Equal(pending, alice.Sync.Status.PendingCount);
    }

    [Fact]
    public async Task A_restart_keeps_the_status_although_nobody_has_read_it_and_little_is_written()
    {
        var (storage, connection) = (new SideStorage(), _network.Connect());
        await using var bob = await OpenAsync(_network.Connect());
        await using (var first = await OpenAsync(connection, storage))
        {
            for (var seat = 0; seat < 5; seat++)
            {
                await first.DispatchAsync(new SeatTaken(seat), Cancel);
                await SyncAsync(bob);
            }

            await HearsAsync(first);
            connection.Disconnect();
            first.Dispatch(new SeatTaken(5));
        }

        // The layouts, and the status after the first sync and at closing.
        Assert.Equal(3, storage.Writes);
        await using var second = await OpenAsync(connection, storage);
        await second.Sync.WhenFirstSyncedAsync(Cancel);
        var status = second.Sync.Status;
        Assert.Equal((SyncPhase.Offline, true, true), (status.Phase, status.HasSynced, status.LastContact is not null));
        Assert.Equal(new SeatTaken(5), Assert.Single(status.Pending).Action);
    }

    [Fact]
    public async Task A_damaged_status_is_logged_and_begins_anew()
    {
        var key = PeerId.NewRandom();
        var (storage, log) = (new SideStorage(key), new LogRecorder());
        await using var bob = await OpenAsync(_network.Connect());
        await using (var first = await OpenAsync(_network.Connect(), storage))
        {
            first.Dispatch(new SeatTaken(1));
            await SyncAsync(first);
        }

        await storage.OpenAsync(bob.StoreId, Cancel);
        await storage.WriteValueAsync(Assert.Single(await storage.ListKeysAsync("sync/log/", Cancel)), new byte[] { 0x84, 0xF5 }, Cancel);
        await storage.WriteValueAsync($"sync/rejected/{key}/nonsense", new byte[1], Cancel);
        await storage.DisposeAsync();
        await using var second = await SeatStore.OpenAsync(o => Configure(o, storage) with { LoggerFactory = log }, Cancel);
        Assert.Equal((false, 1), (second.Sync.Status.HasSynced, second.Sync.Status.PendingCount));
        Assert.Equal(2, log.Count(LogLevel.Warning, "The stored sync status cannot be read"));
    }

    [Fact]
    public async Task Being_up_to_date_includes_what_the_other_peer_has_just_dispatched()
    {
        await using var alice = await OpenAsync(_network.Connect());
        await using var bob = await OpenAsync(_network.Connect());
        for (var seat = 0; seat < 10; seat++)
        {
            alice.Dispatch(new SeatTaken(seat));
            await SyncAsync(bob);
            Assert.Contains(seat, bob.State.Taken);
        }
    }

    [Fact]
    public async Task Waiting_ends_if_the_store_cannot_sync_or_is_closed()
    {
        await using var alone = await OpenAsync(null);
        await Assert.ThrowsAsync<InvalidOperationException>(() => alone.Sync.WhenFirstSyncedAsync(Cancel));
        await Assert.ThrowsAsync<InvalidOperationException>(() => alone.Sync.WhenUpToDateAsync(Cancel));

        await using var store = await OpenAsync(_network.Connect());
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => store.Sync.WhenFirstSyncedAsync(new CancellationToken(true)));
        Task[] waits = [store.Sync.WhenFirstSyncedAsync(Cancel), store.Sync.WhenUpToDateAsync(Cancel)];
        await store.DisposeAsync();
        foreach (var wait in waits) await Assert.ThrowsAsync<ObjectDisposedException>(() => wait);
    }

    [Fact]
    public async Task A_subscriber_that_throws_is_reported_and_one_that_is_disposed_is_not_called()
    {
        await using var store = await OpenAsync(null);
        var (threw, calls) = (new TaskCompletionSource(), 0);
        using var events = store.SubscribeToEvents(happened => _ = happened is SubscriberThrew && threw.TrySetResult());
        using (store.Sync.Subscribe(_ => throw new FormatException($"Call {++calls}."))) await threw.Task.WaitAsync(Cancel);

        store.Dispatch(new SeatTaken(1));
        await ShowsAsync(store, static status => status.PendingCount == 1);
        Assert.Equal(1, calls);
    }

    private static string Describe(Update update) => $"{update.Stamp} {update.Sequence} {update.Timestamp:O} {update.Kind} {update.Action}";

    /// <summary>Waits for several more heartbeats.</summary>
    private static Task HearsAsync(SeatStore store)
    {
        var frames = store.Statistics.FramesReceived + 5;
        return Eventually.Holds(() => store.Statistics.FramesReceived >= frames);
    }
}
