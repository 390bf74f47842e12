using Scuttlegen.Tests;
using Scuttlegen.Upgrades;

namespace Scuttlegen.Cuts.Tests;

/// <summary>An older version of an application cuts the log or exports the state, beside a newer version.</summary>
public sealed class OlderCutterTests
{
    private static readonly CutOptions GivingUp = Pads.Everything with { GiveUpUnreadable = true };

    private readonly BoardRoom _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static Appended.CardAdded Tea => new("tea", [], Note: "green");

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task An_appended_member_refuses_the_cut_and_the_export(bool isInGroup, bool isEncrypted)
    {
        await using var older = await First.BoardStore.OpenAsync(o => Encrypt(_room.Join(1)(o), 1), Cancel);
        await using var newer = await Appended.BoardStore.OpenAsync(o => Encrypt(_room.Join(2)(o), 2), Cancel);
        if (isInGroup) newer.Dispatch(Tea, Tea);
        else newer.Dispatch(Tea);
        await Eventually.Holds(() => older.History.Count == 1);
        await AssertRefusedAsync(older, "of the kind 'card.added' has members");
        Assert.Equal(0, older.Statistics.UpdatesCut);
        Assert.NotEmpty((await older.ExportStateAsync(giveUpUnreadable: true, Cancel)).Bytes.ToArray());

        StoreOptions Encrypt(StoreOptions options, int seed) => isEncrypted ? options.UseRoomCipher(_ => new TestCipher(seed, 1)) : options;
    }

    [Fact]
    public async Task A_member_that_is_appended_inside_an_action_refuses_the_cut()
    {
        await using var older = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var newer = await Second.LabelStore.OpenAsync(_room.Join(2), Cancel);
        newer.Dispatch(new Second.CardAdded("no label", []));
        await Eventually.Holds(() => older.History.Count == 1);
        Assert.Equal(1, (await older.CutAsync(Pads.Everything, Cancel))!.Updates);

        newer.Dispatch(new Second.CardAdded("tea", [new Appended.Label("drink", "green")]));
        await Eventually.Holds(() => older.State.Cards.Count == 2);
        await AssertRefusedAsync(older, "has members");
    }

    /// <summary>The store then opens with a saved state, and does not decode the update.</summary>
    [Fact]
    public async Task The_cut_is_still_refused_after_a_restart()
    {
        var disk = new SavingDisk(BoardRoom.Peer(1));
        await using (var older = await First.BoardStore.OpenAsync(_room.Join(1, disk), Cancel))
        await using (var newer = await Appended.BoardStore.OpenAsync(_room.Join(2), Cancel))
        {
            newer.Dispatch(Tea);
            for (var i = 0; i < SavingDisk.UpdatesToSave; i++) older.Dispatch(new First.CardAdded("card", []));
            await Eventually.Holds(() => older.History.Count == SavingDisk.UpdatesToSave + 1);
        }

        Assert.True(disk.HasState);
        await using var reopened = await First.BoardStore.OpenAsync(_room.Join(1, disk), Cancel);
        await AssertRefusedAsync(reopened, "has members");
    }

    [Fact]
    public async Task A_snapshot_with_appended_members_refuses_the_export()
    {
        await using var newer = await Appended.BoardStore.OpenAsync(_room.Join(1), Cancel);
        newer.Dispatch(Tea);
        await newer.CutAsync(Pads.Everything, Cancel);
        await using var older = await First.BoardStore.OpenAsync(_room.Join(2), Cancel);
        var events = Pads.Listen(older);
        await Eventually.Holds(() => older.Statistics.UpdatesCut == 1);
        var refused = await Assert.ThrowsAsync<CutRefusedException>(() => older.ExportStateAsync(Cancel).AsTask());
        Assert.Contains("the last snapshot has members", refused.Message, StringComparison.Ordinal);
        Assert.Empty((await BoardRoom.AllAsync(older, events)).OfType<SnapshotSuspect>());
    }

    /// <summary>Its cut would forget more updates, so all peers would prefer it.</summary>
    [Fact]
    public async Task A_snapshot_that_cannot_be_read_refuses_the_cut()
    {
        await using var newer = await Third.BoardStore.OpenAsync(_room.Join(1), Cancel);
        newer.Dispatch(new Third.CardAdded("tea", []));
        await newer.CutAsync(Pads.Everything, Cancel);
        await using var older = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        older.Dispatch(new First.CardAdded("milk", []));
        await Eventually.Holds(() => older.Health.UnreadableCut is not null);
        await AssertRefusedAsync(older, "cannot read the snapshot of cut 1");
    }

    [Fact]
    public async Task A_newer_peer_reports_what_the_snapshot_has_lost_and_can_still_read_it()
    {
        await using var older = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var newer = await Appended.BoardStore.OpenAsync(_room.Join(2), Cancel);
        var events = Pads.Listen(newer);
        newer.Dispatch(Tea);
        await Eventually.Holds(() => older.History.Count == 1);
        await older.CutAsync(GivingUp, Cancel);
        await Eventually.Holds(() => events().OfType<SnapshotSuspect>().Any());
        Assert.EndsWith("from the same updates, in Cards.", events().OfType<SnapshotSuspect>().Single().Reason, StringComparison.Ordinal);
        var covered = await newer.ReadCoveredHistoryAsync(Cancel);
        Assert.Equal("green", covered.State.Cards.Single().Note);
    }

    [Fact]
    public async Task A_newer_peer_that_missed_updates_reports_the_older_layout()
    {
        await using var line = _room.Network.Connect();
        await using var older = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var newer = await Appended.BoardStore.OpenAsync(_room.Join(2, transport: line), Cancel);
        var events = Pads.Listen(newer);
        newer.Dispatch(Tea);
        await Eventually.Holds(() => older.History.Count == 1);
        line.Disconnect();
        older.Dispatch(new First.CardAdded("milk", []));
        await older.CutAsync(GivingUp, Cancel);
        line.Reconnect();
        await Eventually.Holds(() => events().OfType<SnapshotSuspect>().Any());
        Assert.StartsWith("An older version", events().OfType<SnapshotSuspect>().Single().Reason, StringComparison.Ordinal);
    }

    /// <summary>The newer peer's own update comes first in the order, and is too late for the cut.</summary>
    [Fact]
    public async Task A_snapshot_of_an_older_version_that_has_lost_nothing_is_not_reported()
    {
        await using var line = _room.Network.Connect();
        await using var older = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var newer = await Appended.BoardStore.OpenAsync(_room.Join(2, transport: line), Cancel);
        var events = Pads.Listen(newer);
        older.Dispatch(new First.CardAdded("milk", []));
        await Eventually.Holds(() => newer.History.Count == 1);
        line.Disconnect();
        newer.Dispatch(Tea);
        await older.CutAsync(Pads.Everything, Cancel);
        line.Reconnect();
        await Eventually.Holds(() => newer.Statistics.UpdatesCut == 1);
        Assert.Empty((await BoardRoom.AllAsync(newer, events)).OfType<SnapshotSuspect>());
        Assert.Equal([null, "green"], newer.State.Cards.Select(static card => card.Note));
    }

    /// <summary>The older peer has computed a lower minimum, but the snapshot is right.</summary>
    [Fact]
    public async Task A_snapshot_with_a_later_minimum_version_is_not_reported()
    {
        await using var owner = await Second.LaterStore.OpenAsync(_room.Join(1), Cancel);
        await using var older = await Second.BoardStore.OpenAsync(_room.Join(2), Cancel);
        var events = Pads.Listen(older);
        owner.Dispatch(new MinimumVersionRaised(3));
        await Eventually.Holds(() => older.State.Access.MinimumVersion == 2);
        await owner.CutAsync(Pads.Everything, Cancel);
        await Eventually.Holds(() => older.Statistics.UpdatesCut == 1);
        Assert.Empty((await BoardRoom.AllAsync(older, events)).OfType<SnapshotSuspect>());
    }

    /// <summary>A peer that has not seen the handover cannot tell such a cut from a valid one, so no peer may refuse it.</summary>
    [Fact]
    public async Task A_cut_by_a_former_cutter_is_accepted_and_reported()
    {
        await using var line = _room.Network.Connect();
        await using var owner = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var secondDevice = await First.BoardStore.OpenAsync(_room.Join(1, transport: line), Cancel);
        await using var successor = await First.BoardStore.OpenAsync(_room.Join(2), Cancel);
        var events = Pads.Listen(successor);
        line.Disconnect();
        owner.Dispatch(new OwnershipTransferred(BoardRoom.Peer(2)));
        await owner.CutAsync(Pads.Everything, Cancel);
        await Eventually.Holds(() => successor.Statistics.UpdatesCut == 1);
        successor.Dispatch(new First.CardAdded("tea", []));
        var ownersEvents = Pads.Listen(owner);
        await successor.CutAsync(Pads.Everything, Cancel);
        await Eventually.Holds(() => owner.Statistics.UpdatesCut == 2);
        Assert.Empty((await BoardRoom.AllAsync(owner, ownersEvents)).OfType<SnapshotSuspect>());

        for (var i = 0; i < 3; i++) secondDevice.Dispatch(new First.CardAdded("milk", []));
        await secondDevice.CutAsync(Pads.Everything, Cancel);
        line.Reconnect();
        await Eventually.Holds(() => events().OfType<SnapshotSuspect>().Any() && successor.State.Cards.Count == 4);
        Assert.Equal(
            $"Peer {BoardRoom.Peer(1)} signed it, but the right to cut had passed to {BoardRoom.Peer(2)}.",
            events().OfType<SnapshotSuspect>().Single().Reason);
    }

    private static async Task AssertRefusedAsync(First.BoardStore store, string because)
    {
        var cut = await Assert.ThrowsAsync<CutRefusedException>(() => store.CutAsync(Pads.Everything, Cancel).AsTask());
        Assert.Contains(because, cut.Message, StringComparison.Ordinal);
        var export = await Assert.ThrowsAsync<CutRefusedException>(() => store.ExportStateAsync(Cancel).AsTask());
        Assert.Contains(because, export.Message, StringComparison.Ordinal);
    }
}
