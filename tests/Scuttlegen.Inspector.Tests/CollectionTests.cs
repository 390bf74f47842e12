using Scuttlegen.Runtime;

namespace Scuttlegen.Inspector.Tests;

[GossipAction]
public sealed partial record Restocked(List<int> Counts, ISet<string> Tags, Dictionary<string, int> Prices);

public sealed record Pantry(int Count)
{
    public static Pantry Initial { get; } = new(0);
}

[GossipStore(typeof(Pantry))]
public sealed partial class PantryStore
{
    [Reducer]
    public static Pantry Restock(Pantry pantry, Restocked action) => new(pantry.Count + action.Counts.Sum());
}

public sealed class CollectionTests
{
    [Fact]
    public async Task A_form_fills_mutable_collections()
    {
        await using var store = await PantryStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        using var inspector = new StoreInspector((IInspectableStore)store, TimeProvider.System);
        var fields = new { Counts = "[3,1]", Tags = """["b","a"]""", Prices = """{"tea":2,"jam":4}""" };

        await inspector.AskAsync(new { ask = "dispatch", actions = new[] { new { kind = "Restocked", fields } } });

        var action = Assert.IsType<Restocked>(store.History[0].Action);
        Assert.Equal([3, 1], action.Counts);
        Assert.True(action.Tags.SetEquals(["a", "b"]));
        Assert.Equal(4, action.Prices["jam"]);
    }
}
