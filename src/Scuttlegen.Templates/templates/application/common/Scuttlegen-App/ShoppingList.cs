using System.Collections.Immutable;
using Scuttlegen;

namespace Shopping;

// An action says what somebody did. Its name in quotes is what other peers and the log on disk know, so never change it.

[GossipAction("item.added")]
public sealed partial record ItemAdded(string Name);

[GossipAction("item.increased")]
public sealed partial record ItemIncreased(string Name);

[GossipAction("item.bought")]
public sealed partial record ItemBought(string Name);

/// <summary>The state, which everybody sees: the amount of each item.</summary>
public sealed record ShoppingList(ImmutableSortedDictionary<string, int> Items)
{
    public static ShoppingList Initial { get; } = new(ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal));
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

    [Reducer]
    public static ShoppingList Buy(ShoppingList list, ItemBought action) => list with { Items = list.Items.Remove(action.Name) };
}

/// <summary>Keeps the list. A source generator writes its members.</summary>
/// <remarks>
/// Raise Version when a new rule begins, and StateVersion when you change or remove a member of the state. With each release, run
/// <c>dotnet build -t:ShipWireContract</c>: later builds then report changes that would break stored data.
/// OrdersByClock lets the later of two offline edits win. It cannot be switched off once updates were written.
/// </remarks>
[GossipStore(typeof(ShoppingList), Name = "shopping", Version = 1, StateVersion = 1, OrdersByClock = true, GenericDispatch = true)]
public sealed partial class ShoppingStore;
