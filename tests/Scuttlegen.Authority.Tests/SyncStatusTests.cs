using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Authority.Tests.Next;
using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

/// <summary>The sync status of a store with an authority.</summary>
public sealed class SyncStatusTests
{
    private const byte Ann = 2, Bob = 3;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private Room _room = new();
    private TimeProvider _clock = TimeProvider.System;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_a_verdict_ends_pending_and_a_predicted_refusal_is_no_rejection()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await OpenAsync(Bob);
        var first = ann.Dispatch(new Booked(1, "Ann"));
        var second = ann.Dispatch(new Booked(1, "Ann again"));
        ann.Dispatch(new Searched("local"));
        Assert.Equal([first, second], ann.Sync.Status.Pending.Select(static update => update.Stamp));
        Task<UnappliedCause?>[] verdicts = [VerdictAsync(ann, first), VerdictAsync(ann, second), VerdictAsync(bob, second)];
        await Eventually.Holds(() => bob.History.Count == 2);
        Assert.Equal((2, 0, 0), (ann.Sync.Status.PendingCount, ann.Sync.Status.Rejected.Length, bob.Sync.Status.PendingCount));
        Assert.DoesNotContain(verdicts, static verdict => verdict.IsCompleted);

        await using var server = await OpenAsync(Room.Server);
        Assert.Null(await verdicts[0]);
        Assert.Equal("1: Ann #1", ann.ConfirmedState.Hall.ToString());
        Assert.Equal("TheatreRules.IsFree", (await verdicts[1])!.DecidedBy);
        var status = ann.Sync.Status;
        Assert.Equal((0, new Booked(1, "Ann again")), (status.PendingCount, Assert.Single(status.Rejected).Update.Action));
        Assert.Equal(await verdicts[1], await verdicts[2]);
        Assert.Equal(await verdicts[1], await VerdictAsync(ann, second));
        Assert.Empty(bob.Sync.Status.Rejected);
    }

    [Fact]
    public async Task The_authority_is_up_to_date_by_itself_and_its_confirmations_are_not_pending()
    {
        await using var server = await TheatreStore.OpenAsync(o => _room.Join(Room.Server)(o) with { TransportFactory = null }, Cancel);
        await server.Sync.WhenFirstSyncedAsync(Cancel);
        Assert.NotNull(await VerdictAsync(server, server.Dispatch(new Renamed(1, "nobody"))));
        await server.Sync.WhenUpToDateAsync(Cancel);
        Assert.Equal(UnappliedReason.Exception, Assert.Single(server.Sync.Status.Rejected).Cause.Reason);
    }

    [Fact]
    public async Task Waiting_for_a_verdict_that_cannot_come_is_refused()
    {
        await using var earlier = await EarlierStore.OpenAsync(new Room().Join(Ann), Cancel);
        await Assert.ThrowsAsync<InvalidOperationException>(() => VerdictAsync(earlier, earlier.Dispatch(new Closed())));

        await using var alone = await TheatreStore.OpenAsync(o => _room.Join(Bob)(o) with { TransportFactory = null }, Cancel);
        await Assert.ThrowsAsync<InvalidOperationException>(() => VerdictAsync(alone, alone.Dispatch(new Closed())));

        await using var ann = await OpenAsync(Ann);
        await Assert.ThrowsAsync<ArgumentException>(() => VerdictAsync(ann, ann.Dispatch(new Searched("local"))));
        await Assert.ThrowsAsync<ArgumentException>(() => VerdictAsync(ann, default));
        await Assert.ThrowsAsync<InvalidOperationException>(() => ann.Sync.ResumeAsync(Cancel));
        var waiting = VerdictAsync(ann, ann.Dispatch(new Closed()));
        await ann.DisposeAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => waiting);
    }

    /// <summary>Ann's side store fails from some write on, as if she had crashed there. She learns the verdict from a snapshot.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(int.MaxValue)]
    public async Task A_rejection_keeps_its_action_through_a_cut_and_a_crash_at_each_write(int writes)
    {
        _room = new Room { IsEncrypted = true };
        var storage = new SideStorage(Room.Peer(Ann));
        await using var bob = await OpenAsync(Bob);
        await using (var ann = await OpenAsync(Ann, storage))
        {
            ann.Dispatch(new Closed());
            ann.Dispatch(new Booked(1, "a day's work"));
            await Eventually.Holds(() => bob.History.Count == 2);
        }

        await using var server = await OpenAsync(Room.Server);
        await Room.ConfirmedAsync(2, server);
        await server.CutAsync(Room.Everything, Cancel);
        await bob.DisposeAsync();

        storage.FailsAfter = (int)Math.Min((long)storage.Writes + writes, int.MaxValue);
        await using (var ann = await OpenAsync(Ann, storage))
        {
            await Eventually.Holds(() => ann.Health.Fault is not null || ann.ConfirmedState.Hall.IsClosed);
        }

        storage.FailsAfter = int.MaxValue;
        await using (var ann = await OpenAsync(Ann, storage))
        {
            await ann.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Patience, Cancel);
            var rejected = Assert.Single(ann.Sync.Status.Rejected);
            Assert.Equal((new Booked(1, "a day's work"), "TheatreRules.IsFree"), (rejected.Update.Action, rejected.Cause.DecidedBy));
            await rejected.DismissAsync(Cancel);
        }

        // The snapshot still lists the rejection.
        for (var opening = 0; opening < 2; opening++)
        {
            await using var ann = await OpenAsync(Ann, storage);
            Assert.Empty(ann.Sync.Status.Rejected);
        }
    }

    [Fact]
    public async Task A_rejection_whose_copy_was_not_stored_is_found_at_the_next_opening()
    {
        var storage = new SideStorage(Room.Peer(Ann)) { FailsAfter = 0 };
        await using var server = await OpenAsync(Room.Server);
        await using (var ann = await OpenAsync(Ann, storage)) await VerdictAsync(ann, ann.Dispatch(new Renamed(1, "Ann")));

        await using var again = await TheatreStore.OpenAsync(_room.Join(Ann, storage, isOffline: true), Cancel);
        Assert.Equal(new Renamed(1, "Ann"), Assert.Single(again.Sync.Status.Rejected).Update.Action);
    }

    /// <summary>A fork cuts the first update off. The second one moves to the new source before it is stored.</summary>
    [Fact]
    public async Task The_verdict_reaches_the_stamp_that_dispatch_has_returned_although_the_source_has_changed()
    {
        var (storage, storing, mayStore) = (new SideStorage(Room.Peer(Ann)), new TaskCompletionSource(), new TaskCompletionSource());
        await using var ann = await OpenAsync(Ann, storage);
        storage.Appending = () =>
        {
            storing.TrySetResult();
            return mayStore.Task;
        };
        var first = ann.Dispatch(new Renamed(1, "first"));
        await storing.Task;
        var second = ann.Dispatch(new Renamed(2, "second"));
        Task<UnappliedCause?>[] verdicts = [VerdictAsync(ann, first), VerdictAsync(ann, second)];
        await using (var clone = await OpenAsync(Ann, new SideStorage(Room.Peer(Ann)) { CloneOf = ann.Source }))
        {
            clone.Dispatch(new Booked(3, "clone"));
            await clone.FlushAsync(Cancel);
        }

        mayStore.SetResult();
        await using var server = await OpenAsync(Room.Server);
        Assert.All(await Task.WhenAll(verdicts), static cause => Assert.Equal(UnappliedReason.Exception, cause?.Reason));
        await ann.Sync.WhenUpToDateAsync(Cancel).WaitAsync(Patience, Cancel);
        Assert.Equal(2, ann.Sync.Status.Rejected.Length);
        Assert.DoesNotContain(ann.History, update => update.Stamp == second);
    }

    [Fact]
    public async Task Only_an_accepted_update_requires_an_upgrade()
    {
        await using var ann = await OpenAsync(Ann);
        await using var bob = await NextStore.OpenAsync(_room.Join(Bob), Cancel);
        await bob.DispatchAsync(new Cancelled(1), Cancel);
        await Eventually.Holds(() => ann.Statistics.LogBytes > 0);
        Assert.Equal(SyncPhase.Offline, ann.Sync.Status.Phase);

        await using var server = await NextStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await ShowsAsync(ann, SyncPhase.UpgradeRequired);
    }

    [Fact]
    public async Task Only_an_accepted_revocation_locks_out()
    {
        await using var ann = await OpenAsync(Ann);
        await using var owner = await TheatreStore.OpenAsync(_room.Join(Room.Server, isAuthority: false), Cancel);
        owner.Dispatch(new AccessRevoked(Room.Peer(Ann)));
        await Eventually.Holds(() => !ann.State.Access.MayWrite(Room.Peer(Ann)));
        Assert.NotEqual(SyncPhase.LockedOut, ann.Sync.Status.Phase);

        await using var server = await OpenAsync(Room.Server);
        await ShowsAsync(ann, SyncPhase.LockedOut);
    }

    [Fact]
    public async Task Thirty_seconds_of_contact_without_a_verdict_stall_the_store()
    {
        var clock = new FakeTimeProvider(DateTimeOffset.UtcNow);
        _clock = clock;
        await using var ann = await OpenAsync(Ann);

        // An authority that has confirmed nothing yet takes all updates without asking its host.
        var storage = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using (await OpenAsync(Room.Server, storage))
        {
            await ann.DispatchAsync(new Booked(1, "first"), Cancel);
            await AdvanceUntilAsync(SyncPhase.UpToDate);
        }

        await Eventually.Holds(() => ann.Sync.Status.Phase == SyncPhase.Offline);
        ann.Dispatch(new Closed());
        await ann.FlushAsync(Cancel);

        // Time without contact does not count.
        clock.Advance(TimeSpan.FromDays(60));
        var mayConfirm = false;
        var hosting = new Hosting.StoreHosting<Theatre>(static _ => { }) { MayConfirm = _ => Volatile.Read(ref mayConfirm) };
        var join = _room.Join(Room.Server, storage);
        await using var server = await TheatreStore.OpenAsync(o => join(o) with { TimeProvider = clock, Hosting = hosting }, Cancel);
        var contact = clock.GetUtcNow();
        await Eventually.Holds(() => ann.Sync.Status.LastContact >= contact);
        await AdvanceUntilAsync(SyncPhase.Stalled);
        Assert.True(clock.GetUtcNow() - contact >= TimeSpan.FromSeconds(30));
        Assert.StartsWith("The authority answers", ann.Sync.Status.Detail, StringComparison.Ordinal);

        Volatile.Write(ref mayConfirm, true);
        await AdvanceUntilAsync(SyncPhase.UpToDate);

        // The clock goes on only after Ann has heard something, so that the server never times out.
        Task AdvanceUntilAsync(SyncPhase phase)
        {
            return Eventually.Holds(
                () =>
                {
                    if (ann.Sync.Status.LastContact is not { } heard || clock.GetUtcNow() - heard < TimeSpan.FromSeconds(3))
                        clock.Advance(TimeSpan.FromMilliseconds(50));
                    return ann.Sync.Status.Phase == phase;
                },
                () => ann.Sync.Status.ToString());
        }
    }

    [Fact]
    public async Task A_paused_authority_is_stalled_until_it_is_resumed()
    {
        await using var ann = await OpenAsync(Ann);
        await using (await OpenAsync(Room.Server)) await VerdictAsync(ann, ann.Dispatch(new Booked(1, "Ann")));

        // It has lost its storage, and fetches the confirmations before it is started.
        var storage = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using (var copy = await TheatreStore.OpenAsync(_room.Join(Room.Server, storage, isAuthority: false), Cancel))
            await copy.Sync.WhenUpToDateAsync(Cancel);
        await using var server = await OpenAsync(Room.Server, storage);
        var verdict = VerdictAsync(ann, ann.Dispatch(new Booked(2, "Ann")));
        await ShowsAsync(server, SyncPhase.Stalled);
        Assert.False(verdict.IsCompleted);

        await server.Sync.ResumeAsync(Cancel);
        Assert.Null(await verdict);
        await ShowsAsync(server, SyncPhase.UpToDate);
    }

    private static Task<UnappliedCause?> VerdictAsync<TState>(Store<TState> store, Stamp stamp) =>
        store.Sync.WhenConfirmedAsync(stamp, Cancel).WaitAsync(Patience, Cancel);

    private static Task ShowsAsync<TState>(Store<TState> store, SyncPhase phase) =>
        Eventually.Holds(() => store.Sync.Status.Phase == phase, () => store.Sync.Status.ToString());

    private ValueTask<TheatreStore> OpenAsync(byte number, IFeedStorage? storage = null) =>
        TheatreStore.OpenAsync(o => _room.Join(number, storage)(o) with { TimeProvider = _clock }, Cancel);
}
