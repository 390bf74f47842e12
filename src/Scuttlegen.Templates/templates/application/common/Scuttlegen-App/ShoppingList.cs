using System.Collections.Immutable;
using Scuttlegen;
using Scuttlegen.Crdt;

namespace Shopping;

// An action says what somebody did. Its name in quotes is what other peers and the log on disk know, so never change it.

[GossipAction("item.added")]
public sealed partial record ItemAdded(string Name);

[GossipAction("item.increased")]
public sealed partial record ItemIncreased(string Name);

[GossipAction("item.bought")]
public sealed partial record ItemBought(string Name);

/// <summary>The state, which everybody sees.</summary>
/// <param name="Items">The amount of each item. It is a plain value: all peers change it in the same order.</param>
/// <param name="Purchases">A CRDT, which has its own rule for concurrent changes. In a GCounter, the increments of all peers count.</param>
public sealed record ShoppingList(ImmutableSortedDictionary<string, int> Items, GCounter Purchases)
{
    public static ShoppingList Initial { get; } =
        new(ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal), GCounter.Empty);
}

/// <summary>Computes the next state. Each peer runs these methods itself, so they use nothing but their arguments.</summary>
public static class ShoppingRules
{
    /// <summary>An update whose guard returns false changes nothing, on any peer.</summary>
    [Guard]
    public static bool HasName(ShoppingList list, ItemAdded action) => action.Name.Length is > 0 and <= 100;

    [Reducer]
    public static ShoppingList Add(ShoppingList list, ItemAdded action) =>
        list.Items.ContainsKey(action.Name) ? list : list with { Items = list.Items.Add(action.Name, 1) };

    /// <summary>Update changes one element, and nothing if somebody has bought the item meanwhile.</summary>
    [Reducer]
    public static ShoppingList Increase(ShoppingList list, ItemIncreased action) =>
        list with { Items = list.Items.Update(action.Name, amount => amount + 1) };

    /// <summary>The context tells the counter which peer has bought the item. If two buy the same item, both purchases count.</summary>
    [Reducer]
    public static ShoppingList Buy(ShoppingList list, ItemBought action, ReplayContext context) =>
        list with { Items = list.Items.Remove(action.Name), Purchases = list.Purchases.Increment(context) };
}

/// <summary>Keeps the list. A source generator writes its members.</summary>
/// <remarks>
/// With each release, run <c>dotnet build -t:ShipWireContract</c>. Later builds then report changes that would break stored data.
/// </remarks>
[GossipStore(
    typeof(ShoppingList),
    Name = "shopping",          // other peers and the log know the store by this name, so never change it
    Version = 1,                // raise it when a new reducer or guard must apply only to new updates
    StateVersion = 1)]          // lets the owner compact and erase; raise it when you change or remove a member of the state
public sealed partial class ShoppingStore;
