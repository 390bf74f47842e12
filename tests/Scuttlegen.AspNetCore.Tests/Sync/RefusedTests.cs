using System.Text;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>Rejected updates of a store without an authority.</summary>
public sealed class RefusedTests : SyncTest, IAsyncDisposable
{
    private readonly InMemoryNetwork _network = new();
    private readonly SideStorage _storage = new();

    public ValueTask DisposeAsync() => _storage.DisposeAsync();

    [Fact]
    public async Task An_update_is_listed_while_a_late_one_makes_a_guard_refuse_it()
    {
        var (annsLink, bensLink) = (_network.Connect(), _network.Connect());
        annsLink.Disconnect();
        bensLink.Disconnect();
        await using var ann = await OpenByCountAsync(annsLink);
        await using var ben = await OpenByCountAsync(bensLink);
        await using var last = await OpenByCountAsync(_network.Connect(), _storage);

        // In stamp order, Ann takes the seat, Ben frees it, and the last one takes it.
        ann.Dispatch(new SeatTaken(1));
        ben.Dispatch(new SeatFreed(2));
        ben.Dispatch(new SeatFreed(1));
        last.Dispatch(new SeatFreed(3));
        last.Dispatch(new SeatFreed(4));
        var stamp = last.Dispatch(new SeatTaken(1));
        var sync = last.Sync;

        annsLink.Reconnect();
        var rejected = Assert.Single((await ShowsAsync(last, static status => !status.Rejected.IsEmpty)).Rejected);
        Assert.Equal((stamp, new SeatTaken(1)), (rejected.Update.Stamp, rejected.Update.Action));
        Assert.Equal("SeatRules.IsFree", rejected.Cause.DecidedBy);
        await Eventually.Holds(() => KeysAsync().Result.Count == 1);

        bensLink.Reconnect();
        await ShowsAsync(last, static status => status.Rejected.IsEmpty);
        await Eventually.Holds(() => KeysAsync().Result.Count == 0);
        Assert.Same(sync, last.Sync);
    }

    [Fact]
    public async Task A_rejection_outlasts_a_cut_and_restarts_until_it_is_dismissed()
    {
        await using (var store = await OpenAsync(null, _storage))
        {
            _ = store.Sync;
            store.Dispatch(new SeatTaken(1));
            store.DispatchUnchecked(new SeatTaken(2), new SeatTaken(1));
            await store.CutAsync(Everything, Cancel);
            await ShowsAsync(store, static status => !status.Rejected.IsEmpty);
        }

        await using (var store = await OpenAsync(null, _storage))
        {
            Assert.Empty(store.History);
            store.DispatchUnchecked(new SeatTaken(1));
            var rejected = (await ShowsAsync(store, static status => status.Rejected.Length == 2)).Rejected[0];
            Assert.Equal([new SeatTaken(2), new SeatTaken(1)], Assert.IsType<ActionGroup>(rejected.Update.Action));
            Assert.Equal(new UnappliedCause(UnappliedReason.Guard, "seat.taken", "SeatRules.IsFree"), rejected.Cause);
            await rejected.DismissAsync(Cancel);
            await rejected.DismissAsync(Cancel);
        }

        await using (var store = await OpenAsync(null, _storage))
        {
            Assert.Equal(new SeatTaken(1), Assert.Single(store.Sync.Status.Rejected).Update.Action);
            await Eventually.Holds(() => KeysAsync().Result.Count == 1);
        }
    }

    [Fact]
    public async Task Earlier_refusals_are_found_and_a_dismissed_one_is_not_found_again()
    {
        await using (var unwatched = await OpenAsync(null, _storage))
        {
            for (var i = 0; i < 3; i++) unwatched.DispatchUnchecked(new SeatTaken(1));
        }

        // Only the layouts.
        Assert.Equal(1, _storage.Writes);
        await using (var store = await OpenAsync(null, _storage))
        {
            await (await ShowsAsync(store, static status => status.Rejected.Length == 2)).Rejected[0].DismissAsync(Cancel);
        }

        // Without the record, the whole history is judged again.
        await _storage.OpenAsync(StoreId.Create("Seats", "", Genesis), Cancel);
        await _storage.DeleteValueAsync(Assert.Single(await _storage.ListKeysAsync("sync/log/", Cancel)), Cancel);
        await _storage.DisposeAsync();
        await using var again = await OpenAsync(null, _storage);
        again.DispatchUnchecked(new SeatTaken(1));
        var status = await ShowsAsync(again, static status => status.Rejected.Length > 1);
        Assert.Equal([3UL, 4UL], status.Rejected.Select(static rejected => rejected.Update.Sequence));
    }

    [Fact]
    public async Task A_failing_side_store_fails_the_dismissal_but_not_the_store()
    {
        await using var store = await OpenAsync(null, _storage);
        store.Dispatch(new SeatTaken(1));
        store.DispatchUnchecked(new SeatTaken(1));
        var rejected = (await ShowsAsync(store, static status => !status.Rejected.IsEmpty)).Rejected[0];
        await Eventually.Holds(() => _storage.Writes == 3 && _storage.ListKeysAsync("sync/", Cancel).AsTask().Result.Count == 2);

        _storage.FailsAfter = 0;
        await Assert.ThrowsAsync<IOException>(() => rejected.DismissAsync(Cancel));
        await store.DispatchAsync(new SeatTaken(2), Cancel);

        // Closing tries once more.
        _storage.FailsAfter = int.MaxValue;
        await store.DisposeAsync();
        await using var again = await OpenAsync(null, _storage);
        Assert.Empty(again.Sync.Status.Rejected);
    }

    [Fact]
    public async Task The_copy_is_encrypted_and_waits_for_its_room_key()
    {
        await using (var store = await OpenWithAsync(new TestCipher(1, 1)))
        {
            store.Dispatch(new SeatTaken(1));
            store.DispatchUnchecked(new SeatTaken(1));
            await ShowsAsync(store, static status => !status.Rejected.IsEmpty);
        }

        var keys = new TestCipher(2, 2);
        await using var again = await OpenWithAsync(keys);
        var copy = await _storage.ReadValueAsync(Assert.Single(await KeysAsync()), Cancel);
        Assert.DoesNotContain("seat.taken", Encoding.Latin1.GetString(copy!), StringComparison.Ordinal);
        Assert.Empty(again.Sync.Status.Rejected);
        Assert.Equal([null, null], again.Sync.Status.Pending.Select(static update => update.Action));

        keys.Add(1);
        var status = await ShowsAsync(again, static status => !status.Rejected.IsEmpty);
        Assert.Equal(new SeatTaken(1), status.Rejected[0].Update.Action);
        Assert.Equal([new SeatTaken(1), new SeatTaken(1)], status.Pending.Select(static update => update.Action));

        ValueTask<SeatStore> OpenWithAsync(TestCipher cipher) =>
            SeatStore.OpenAsync(o => Configure(o, _storage).UseRoomCipher(_ => cipher), Cancel);
    }

    private Task<IReadOnlyList<string>> KeysAsync() => _storage.ListKeysAsync("sync/rejected/", Cancel).AsTask();

    /// <summary>Opens a store whose logical time only counts its updates, because its date stands still.</summary>
    private ValueTask<SeatStore> OpenByCountAsync(ITransport transport, IFeedStorage? storage = null) =>
        SeatStore.OpenAsync(o => Configure(o, storage).UseTransport(transport) with { TimeProvider = StoppedDate() }, Cancel);

    private static RunningClock StoppedDate() => new() { Date = new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero) };
}
