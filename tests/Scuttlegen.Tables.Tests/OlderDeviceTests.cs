using Scuttlegen.Sync;
using Scuttlegen.Undo;
using static Scuttlegen.Tables.Tests.Samples;

namespace Scuttlegen.Tables.Tests;

public sealed class OlderDeviceTests
{
    [Fact]
    public async Task Undo_does_not_bring_back_a_row_whose_appended_member_it_would_reset()
    {
        var network = new InMemoryNetwork();
        await using var server = await LaterYardStore
            .OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()) with { IsAuthority = true }, Cancel);
        await using var old = await YardStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()), Cancel);
        server.Dispatch(new LaterCrate(1, Deposit: 50).PrepareAdd());
        server.Dispatch(new Pallet(1).PrepareAdd());
        await Scuttlegen.Tests.Eventually.Holds(() => old.State.Pallets.Count == 1);
        var undo = new UndoStack<Yard>(old);
        undo.Dispatch(new Crate(1).PrepareRemove());
        undo.Dispatch(new Pallet(1).PrepareRemove());

        Assert.Null(undo.Undo());
        Assert.Equal(UnappliedReason.NotLogged, undo.Undo()?.Reason);
        await old.Sync.WhenUpToDateAsync(Cancel);
        Assert.Equal((0, 1), (server.State.Crates.Count, server.State.Pallets.Count));
    }
}

[Row("crate")]
public sealed partial record Crate(int Id);

[Row("crate")]
public sealed partial record LaterCrate(int Id, int Deposit = 0);

[Row("pallet")]
public sealed partial record Pallet(int Id);

public sealed record Yard([EditedBy(AccessRole.Writer)] Table<int, Crate> Crates, [EditedBy(AccessRole.Writer)] Table<int, Pallet> Pallets);

public sealed record LaterYard(
    [EditedBy(AccessRole.Writer)] Table<int, LaterCrate> Crates, [EditedBy(AccessRole.Writer)] Table<int, Pallet> Pallets);

[GossipStore(typeof(Yard), Name = "yard", HasAuthority = true)]
public sealed partial class YardStore;

[GossipStore(typeof(LaterYard), Name = "yard", HasAuthority = true)]
public sealed partial class LaterYardStore;
