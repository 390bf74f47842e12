using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests.Accidents;

/// <summary>A device is synced only with an answer of the authority.</summary>
public sealed class ProofTests
{
    private readonly Room _room = new();

    private static CancellationToken Soon => new CancellationTokenSource(Eventually.Patience).Token;

    [Fact]
    public async Task Two_empty_devices_wait_for_the_authority()
    {
        await using var server = await TheatreStore.OpenAsync(_room.Join(Room.Server, isOffline: true), Soon);
        await server.Sync.WhenConfirmedAsync(server.Dispatch(new Closed()), Soon);
        await using var ann = await TheatreStore.OpenAsync(_room.Join(2), Soon);
        await using var bob = await TheatreStore.OpenAsync(_room.Join(3), Soon);
        var synced = ann.Sync.WhenFirstSyncedAsync(Soon);
        bob.Dispatch(new Booked(1, "pending"));
        await Eventually.Holds(() => ann.History.Count == 1 && ann.Sync.Status.LastContact is not null);
        Assert.Equal((SyncPhase.Offline, false), (ann.Sync.Status.Phase, ann.Sync.Status.HasSynced));

        _room[Room.Server].Reconnect();
        await synced;
        Assert.True(ann.ConfirmedState.Hall.IsClosed);
    }

    [Fact]
    public async Task Devices_that_hear_only_each_other_are_no_longer_up_to_date()
    {
        var server = await TheatreStore.OpenAsync(_room.Join(Room.Server), Soon);
        await using var ann = await TheatreStore.OpenAsync(_room.Join(2), Soon);
        await using var bob = await TheatreStore.OpenAsync(_room.Join(3), Soon);
        await Task.WhenAll(ann.Sync.WhenUpToDateAsync(Soon), bob.Sync.WhenUpToDateAsync(Soon));

        await server.DisposeAsync();

        await Eventually.Holds(() => (ann.Sync.Status.Phase, bob.Sync.Status.Phase) is (SyncPhase.Offline, SyncPhase.Offline));
    }

    [Fact]
    public async Task The_answer_reaches_a_device_through_two_others()
    {
        InMemoryNetwork[] links = [new(), new(), new()];
        await using var server = await OpenAsync(Room.Server, links[0]);
        await using var ann = await OpenAsync(2, links[0], links[1]);
        await using var bob = await OpenAsync(3, links[1], links[2]);
        await using var cy = await OpenAsync(4, links[2]);
        for (var seat = 1; seat <= 3; seat++)
        {
            await server.Sync.WhenConfirmedAsync(server.Dispatch(new Booked(seat, "ann")), Soon);
            await cy.Sync.WhenUpToDateAsync(Soon);
            Assert.Equal(seat, cy.History.ConfirmedCount);
        }

        await server.DisposeAsync();
        await Eventually.Holds(() => cy.Sync.Status.Phase == SyncPhase.Offline);

        ValueTask<TheatreStore> OpenAsync(byte number, params InMemoryNetwork[] networks) => TheatreStore.OpenAsync(
            o => (_room.Join(number, isOffline: true)(o) with { TransportFactory = null }).UseTransports(
                [.. networks.Select(static network => (Func<StoreOptions, StoreOptions>)(one => one.UseTransport(network.Connect())))]),
            Soon);
    }

    [Fact]
    public async Task A_caller_can_be_told_of_a_lock_out()
    {
        await using var server = await TheatreStore.OpenAsync(_room.Join(Room.Server), Soon);
        await using var ann = await TheatreStore.OpenAsync(_room.Join(2), Soon);
        Assert.Null(await ann.Sync.TryCatchUpAsync(Soon));

        await server.Sync.WhenConfirmedAsync(server.Dispatch(new AccessRevoked(Room.Peer(2))), Soon);

        Assert.Equal(SyncPhase.LockedOut, (await ann.Sync.TryCatchUpAsync(Soon))?.Phase);
    }
}
