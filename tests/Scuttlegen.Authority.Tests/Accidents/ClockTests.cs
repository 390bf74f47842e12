using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

public sealed class ClockTests
{
    private readonly RunningClock _clock = new();
    private Room _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Work_from_a_clock_that_was_ahead_is_sent_again_with_its_ids(bool restarts, bool isEncrypted)
    {
        _room = new Room { IsEncrypted = isEncrypted };
        var storage = new InMemoryFeedStorage(Room.Peer(2));
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await using var first = await DriveStore.OpenAsync(WithClock(2, storage), Cancel);
        await first.DispatchAsync(new Created(), Cancel);
        _clock.DaysAhead = 365;
        var wrong = await first.DispatchAsync(new Created(), Cancel);
        first.Dispatch(new Browsed("a"));
        await first.DispatchAsync(new Created(), Cancel);
        var ids = first.State.Last;
        await Eventually.Holds(() => first.Sync.Status is { Phase: SyncPhase.Stalled, Cause: SyncCause.Clock, PendingCount: 2 });

        if (restarts) await first.DisposeAsync();
        _clock.DaysAhead = 0;
        await using var bob = restarts ? await DriveStore.OpenAsync(WithClock(2, storage), Cancel) : first;
        await bob.Sync.WhenUpToDateAsync(Cancel);

        Assert.Equal(ids, bob.ConfirmedState.Last);
        Assert.Null(await bob.Sync.WhenConfirmedAsync(wrong, Cancel));
        bob.Dispatch(new Browsed("b"));
        Assert.Null(await bob.Sync.WhenConfirmedAsync(bob.Dispatch(new Created()), Cancel));
        Assert.Equal(restarts ? "b" : "ab", bob.State.Trail.Folders);
        Assert.All(server.History, update => Assert.True(update.Stamp < wrong && update.Timestamp <= _clock.GetUtcNow()));

        await server.CutAsync(Room.Everything, Cancel);
        await using var ann = await DriveStore.OpenAsync(_room.Join(3), Cancel);
        await Eventually.Holds(() => ann.ConfirmedState.Last == bob.State.Last);
    }

    [Fact]
    public async Task Two_devices_that_shared_a_wrong_date_both_recover()
    {
        _clock.DaysAhead = 30;
        await using var ann = await DriveStore.OpenAsync(WithClock(2), Cancel);
        await using var bob = await DriveStore.OpenAsync(WithClock(3), Cancel);
        ann.Dispatch(new Created());
        bob.Dispatch(new Created());
        await Eventually.Holds(() => ann.History.Count == 2 && bob.History.Count == 2);

        _clock.DaysAhead = 0;
        await using var server = await DriveStore.OpenAsync(_room.Join(Room.Server), Cancel);
        await Room.ConfirmedAsync(2, server, ann, bob);
        Assert.Empty(server.History.Unapplied());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_device_with_a_slow_clock_reads_and_writes(bool isSigned)
    {
        _clock.DaysAhead = -1;
        await using var server = await DriveStore.OpenAsync(isSigned ? _room.Join(Room.Server) : Unsigned(isAuthority: true), Cancel);
        await server.DispatchAsync(new Moved("x", "y"), Cancel);
        await using var phone = await DriveStore.OpenAsync(isSigned ? WithClock(2) : Unsigned(isAuthority: false), Cancel);

        await phone.Sync.WhenFirstSyncedAsync(Cancel);
        Assert.Equal("y/x", phone.State.Last);
        Assert.Null(await phone.Sync.WhenConfirmedAsync(phone.Dispatch(new Created()), Cancel));

        Func<StoreOptions, StoreOptions> Unsigned(bool isAuthority) => options =>
            options.AllowUnsigned().UseTransport(_room.Network.Connect()) with
            {
                IsAuthority = isAuthority,
                TimeProvider = isAuthority ? TimeProvider.System : _clock,
            };
    }

    [Fact]
    public async Task Without_an_authority_the_status_names_a_slow_clock()
    {
        _clock.DaysAhead = -1;
        await using var ann = await PlainDriveStore.OpenAsync(_room.Join(3), Cancel);
        await ann.DispatchAsync(new Moved("x", "y"), Cancel);

        // Ann's first heartbeat says that she has nothing. A phone that hears it has synced.
        await ann.FlushAsync(Cancel);
        await using var phone = await PlainDriveStore.OpenAsync(WithClock(2), Cancel);

        await Eventually.Holds(
            () => phone.Sync.Status is { Phase: SyncPhase.Stalled, Cause: SyncCause.Clock }, () => $"{phone.Sync.Status}");
        Assert.False(phone.Sync.Status.HasSynced);
        _clock.DaysAhead = 0;
        await phone.Sync.WhenUpToDateAsync(Cancel);
        Assert.Equal("y/x", phone.State.Last);
    }

    [Fact]
    public async Task One_future_date_of_the_server_stops_neither_devices_nor_cuts()
    {
        _clock.DaysAhead = 365;
        await using var server = await DriveStore.OpenAsync(WithClock(Room.Server), Cancel);
        await server.Sync.WhenConfirmedAsync(server.Dispatch(new Created()), Cancel);
        _clock.DaysAhead = 0;
        await using var ann = await DriveStore.OpenAsync(_room.Join(2), Cancel);
        await ann.Sync.WhenUpToDateAsync(Cancel);
        Assert.Null(await ann.Sync.WhenConfirmedAsync(ann.Dispatch(new Created()), Cancel));
        Assert.Null(await server.CutAsync(new CutOptions(), Cancel));

        _clock.DaysAhead = 100;
        var young = server.Dispatch(new Created());
        await server.CutAsync(new CutOptions(), Cancel);
        Assert.Equal(young, Assert.Single(server.History).Stamp);
    }

    private Func<StoreOptions, StoreOptions> WithClock(byte number, IFeedStorage? storage = null) =>
        options => _room.Join(number, storage)(options) with { TimeProvider = _clock };
}
