using Scuttlegen.Tests;
using Scuttlegen.Upgrades;

namespace Scuttlegen.Cuts.Tests;

/// <summary>A peer that cannot follow the others says so in its health.</summary>
public sealed class UpgradeNeededTests
{
    private readonly BoardRoom _room = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_peer_that_cannot_read_the_snapshot_needs_an_upgrade_and_loses_nothing()
    {
        var disk = new InMemoryFeedStorage(BoardRoom.Peer(2));
        await using var newer = await Third.BoardStore.OpenAsync(_room.Join(1), Cancel);
        newer.Dispatch(new Third.CardAdded("tea", []));
        await newer.CutAsync(Pads.Everything, Cancel);
        await using (var older = await First.BoardStore.OpenAsync(_room.Join(2, disk), Cancel))
        {
            var events = Pads.Listen(older);
            await older.DispatchAsync(new First.CardAdded("milk", []), Cancel);
            await Eventually.Holds(() => events().OfType<UpgradeNeeded>().Any());
            Assert.Equal(1, older.Health.UnreadableCut?.Number);
            Assert.Equal(events().OfType<UpgradeNeeded>().Single(), older.Health.UpgradeNeeded);
        }

        await using var upgraded = await Third.BoardStore.OpenAsync(_room.Join(2, disk), Cancel);
        await Eventually.Holds(() => upgraded.State.Count == 2);
        Assert.Equal((null, null), (upgraded.Health.UnreadableCut, upgraded.Health.UpgradeNeeded));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Every_version_below_the_minimum_needs_an_upgrade(bool isInGroup)
    {
        await using var owner = await Third.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var first = await First.BoardStore.OpenAsync(_room.Join(2), Cancel);
        await using var second = await Second.BoardStore.OpenAsync(_room.Join(3), Cancel);
        owner.Dispatch(new MinimumVersionRaised(2));
        await Eventually.Holds(() => first.Health.UpgradeNeeded?.MinimumVersion == 2 && second.State.Access.MinimumVersion == 2);
        Assert.Null(second.Health.UpgradeNeeded);

        // The owner's own version limits the minimum.
        if (isInGroup) owner.Dispatch(new Third.CardAdded("tea", []), new MinimumVersionRaised(9));
        else owner.Dispatch(new MinimumVersionRaised(9));
        await Eventually.Holds(() => first.Health.UpgradeNeeded?.MinimumVersion == 3 && second.Health.UpgradeNeeded?.MinimumVersion == 3);
        Assert.Null(owner.Health.UpgradeNeeded);
    }

    [Fact]
    public async Task Only_an_owner_can_require_a_version()
    {
        await using var owner = await First.BoardStore.OpenAsync(_room.Join(1), Cancel);
        await using var writer = await Third.BoardStore.OpenAsync(_room.Join(2), Cancel);
        writer.DispatchUnchecked(new MinimumVersionRaised(3));
        await Eventually.Holds(() => owner.History.Count == 1);

        // The role does not reach back to the earlier update.
        await owner.DispatchAsync(new AccessGranted(BoardRoom.Peer(2), AccessRole.Owner), Cancel);
        await Eventually.Holds(() => writer.State.Access.IsOwner(BoardRoom.Peer(2)));
        Assert.Null(owner.Health.UpgradeNeeded);

        writer.Dispatch(new MinimumVersionRaised(2));
        await Eventually.Holds(() => owner.Health.UpgradeNeeded?.MinimumVersion == 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_minimum_is_still_known_after_a_restart(bool isCut)
    {
        var disk = new SavingDisk(BoardRoom.Peer(2));
        await using (var owner = await Second.LaterStore.OpenAsync(_room.Join(1), Cancel))
        {
            owner.Dispatch(new MinimumVersionRaised(3));
            if (isCut) await owner.CutAsync(Pads.Everything, Cancel);
            await using var older = await Second.BoardStore.OpenAsync(_room.Join(2, disk), Cancel);
            await Eventually.Holds(() => older.Health.UpgradeNeeded is not null);
            for (var i = 0; i < SavingDisk.UpdatesToSave; i++) older.Dispatch(new Second.CardAdded("card", []));
        }

        await using var reopened = await Second.BoardStore.OpenAsync(_room.Join(2, disk), Cancel);
        Assert.Equal(3, reopened.Health.UpgradeNeeded?.MinimumVersion);
    }
}
