using Scuttlegen.Sync;
using Scuttlegen.Tests;

namespace Scuttlegen.Authority.Tests;

public sealed class CuttingTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_device_that_was_away_learns_its_verdicts_from_the_snapshot(bool isEncrypted)
    {
        var room = new Room { IsEncrypted = isEncrypted };
        var disk = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using var away = await TheatreStore.OpenAsync(room.Join(2), Cancel);
        await using var relay = await TheatreStore.OpenAsync(room.Join(3), Cancel);
        var (accepted, rejected) = (away.Dispatch(new Booked(1, "Ann")), away.Dispatch(new Booked(1, "Bob")));
        await Eventually.Holds(() => relay.History.Count == 2);
        room[2].Disconnect();
        var late = away.Dispatch(new Booked(2, "Cy"));
        List<OwnVerdict> verdicts = [];
        away.Driver.Access.Read(replica => Subscribe(replica.Order!.OwnVerdicts));
        await using (var first = await TheatreStore.OpenAsync(room.Join(Room.Server, disk), Cancel))
        {
            await Room.ConfirmedAsync(2, first);
            await first.CutAsync(Room.Everything, Cancel);
        }

        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server, disk), Cancel);
        room[2].Reconnect();
        await Eventually.Holds(() => away.Statistics.UpdatesCut > 0);
        await Room.ConfirmedAsync(1, server, away, relay);
        Assert.Equal("1: Ann #1, 2: Cy #2", away.ConfirmedState.Hall.ToString());
        var guards = verdicts.Select(static item => (item.Update.Stamp, item.Rejection?.Decision.Cause?.DecidedBy)).Order();
        Assert.Equal([(accepted, null), (rejected, "TheatreRules.IsFree"), (late, null)], away.Driver.Access.Read(_ => guards.ToList()));

        bool Subscribe(OwnVerdicts own)
        {
            own.Shown += verdicts.AddRange;
            return true;
        }
    }

    /// <summary>Otherwise a cut would keep the data that the last action has erased. A job decides more than 64 updates.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(200)]
    public async Task A_cut_covers_what_the_authority_has_just_dispatched(int updates)
    {
        await using var server = await TheatreStore.OpenAsync(new Room().Join(Room.Server), Cancel);
        for (var round = 0; round < 20; round++)
        {
            for (var i = 0; i < updates; i++) server.Dispatch(new Booked((round * updates) + i, "Ann"));
            await server.CutAsync(Room.Everything, Cancel);
            Assert.Empty(server.History);
        }
    }

    [Fact]
    public async Task A_transfer_of_ownership_hands_the_authority_over_with_a_cut()
    {
        var room = new Room();
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server), Cancel);
        await using var successor = await TheatreStore.OpenAsync(room.Join(2, isAuthority: true), Cancel);
        await using var device = await TheatreStore.OpenAsync(room.Join(3), Cancel);
        server.Dispatch(new Booked(1, "Ann"));
        server.Dispatch(new OwnershipTransferred(Room.Peer(2)));
        await Eventually.Holds(() => device.History.Count == 0 && device.ConfirmedState.Access.RootOwner == Room.Peer(2));

        device.Dispatch(new Booked(2, "Bob"));
        await Room.ConfirmedAsync(1, server, successor, device);
        Assert.Equal("1: Ann #1, 2: Bob #2", server.ConfirmedState.Hall.ToString());
        Assert.Null(successor.Health.AuthorityPause);
        Assert.NotNull(server.Health.AuthorityPause);
    }

    [Fact]
    public async Task The_covered_history_follows_all_authorities_and_nobody_else()
    {
        var room = new Room();
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server), Cancel);
        var options = room.Join(2, isAuthority: true);
        await using var successor = await TheatreStore.OpenAsync(o => options(o) with { KeepsHistory = true }, Cancel);
        await using var forger = await TheatreStore.OpenAsync(room.Join(3), Cancel);
        forger.Driver.Access.Read(static replica =>
        {
            // An empty chain in a later term than any real one.
            var end = replica.Order!.Chain.End;
            replica.Parts.Own.WriteConfirmation(ConfirmationWriter.Write(ref end, Confirmation.MaxNumber, [])[0], wallClock: 0);
            return true;
        });
        forger.Dispatch(new Booked(1, "Ann"));
        await Room.ConfirmedAsync(1, server, successor);
        server.Dispatch(new OwnershipTransferred(Room.Peer(2)));
        await Eventually.Holds(() => successor.History.Count == 0 && successor.ConfirmedState.Access.RootOwner == Room.Peer(2));
        successor.Dispatch(new Booked(2, "Bob"));
        await Room.ConfirmedAsync(1, successor);
        await successor.CutAsync(Room.Everything, Cancel);

        var covered = await successor.ReadCoveredHistoryAsync(Cancel);
        Assert.Equal((3, "1: Ann #1, 2: Bob #2"), (covered.ConfirmedCount, covered.State.Hall.ToString()));
    }

    [Fact]
    public async Task A_store_that_cannot_be_cut_rejects_a_transfer()
    {
        var room = new Room();
        await using var server = await UncutStore.OpenAsync(room.Join(Room.Server), Cancel);
        server.Dispatch(new OwnershipTransferred(Room.Peer(2)));
        server.Dispatch(new Booked(1, "Ann"));
        await Room.ConfirmedAsync(2, server);
        Assert.Equal(UnappliedReason.Authority, Assert.Single(server.History.Unapplied()).Cause.Reason);
        Assert.Equal(Room.Peer(Room.Server), server.State.Access.RootOwner);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Switching_on_keeps_the_state(bool wasCut)
    {
        var room = new Room();
        InMemoryFeedStorage serverDisk = new(Room.Peer(Room.Server)), deviceDisk = new(Room.Peer(2));
        var count = wasCut ? 200 : 201;
        string? hash;
        await using (var owner = await EarlierStore.OpenAsync(room.Join(Room.Server, serverDisk, isAuthority: false), Cancel))
        await using (var peer = await EarlierStore.OpenAsync(room.Join(2, deviceDisk), Cancel))
        {
            owner.Dispatch(new Booked(1, "Ann"));
            if (wasCut) await owner.CutAsync(Room.Everything, Cancel);
            await Eventually.Holds(() => peer.State.Hall.Seats.Count == 1 && peer.History.Count == count - 200);
            for (var seat = 1; seat <= 100; seat++)
            {
                owner.DispatchUnchecked(new Booked(seat, "Bob"));
                peer.DispatchUnchecked(new Booked(seat, "Cy"));
            }

            await Eventually.Holds(() => owner.History.Count == count && peer.History.Count == count);
            hash = owner.ComputeStateHash();
        }

        await using var device = await TheatreStore.OpenAsync(room.Join(2, deviceDisk), Cancel);
        Assert.Equal(hash, device.ComputeStateHash());
        await using var server = await TheatreStore.OpenAsync(room.Join(Room.Server, serverDisk), Cancel);
        await Room.ConfirmedAsync(count, server, device);
        Assert.Equal((hash, hash), (server.ComputeStateHash(), device.ComputeStateHash()));
    }
}
