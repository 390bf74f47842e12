namespace Scuttlegen.Authority.Tests.Rollback;

public sealed class RollbackTests
{
    [Fact]
    public async Task An_upgrade_after_a_rollback_needs_no_consent_for_its_appended_members()
    {
        var cancel = TestContext.Current.CancellationToken;
        var room = new Room();
        await using var disk = new InMemoryFeedStorage(Room.Peer(Room.Server));
        await using (var newer = await ChippedStore.OpenAsync(room.Join(Room.Server, disk), cancel))
            await newer.Sync.WhenConfirmedAsync(newer.Dispatch(new Chipped("cat", Chip: 7)), cancel);
        await using (var older = await PetStore.OpenAsync(room.Join(Room.Server, disk), cancel))
        {
            Assert.Null(older.Health.AuthorityPause);
            await older.Sync.WhenConfirmedAsync(older.Dispatch(new Named("dog")), cancel);
        }

        await using var again = await ChippedStore.OpenAsync(room.Join(Room.Server, disk), cancel);
        Assert.Null(again.Health.AuthorityPause);
        Assert.Equal(new ChippedPet("dog", 7), again.ConfirmedState);
    }
}

[GossipAction("pet.named")]
public sealed partial record Named(string Name);

[GossipAction("pet.named")]
public sealed partial record Chipped(string Name, int? Chip = null);

public sealed record Pet(string Name = "");

public sealed record ChippedPet(string Name = "", int? Chip = null);

[GossipStore(typeof(Pet), Name = "pet", StateVersion = 1, HasAuthority = true)]
public sealed partial class PetStore
{
    [Reducer]
    public static Pet Apply(Pet pet, Named action) => new(action.Name);
}

[GossipStore(typeof(ChippedPet), Name = "pet", StateVersion = 1, HasAuthority = true)]
public sealed partial class ChippedStore
{
    [Reducer]
    public static ChippedPet Apply(ChippedPet pet, Chipped action) => new(action.Name, action.Chip ?? pet.Chip);
}
