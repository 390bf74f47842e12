using System.Collections.Immutable;
using Scuttlegen;

namespace Shopping;

// An action says what somebody did. Its name in quotes is what other peers and the log on disk know, so never change it.

[GossipAction("item.added")]
public sealed partial record ItemAdded(string Name);

[GossipAction("item.bought")]
public sealed partial record ItemBought(string Name);

/// <summary>The state of one room: what all its members see.</summary>
/// <param name="Access">The members and their devices. The server writes them.</param>
/// <param name="Items">What to buy, and the name of the person who wants it.</param>
public sealed record ShoppingList(AccessControl Access, ImmutableSortedDictionary<string, string> Items)
{
    public static ShoppingList Initial { get; } =
        new(AccessControl.Initial, ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal));
}

/// <summary>Computes the next state. The server and each device run these methods, so they use nothing but their arguments.</summary>
public static class ShoppingRules
{
    /// <summary>If a guard returns false on the server, the update is rejected for good, and its author is told.</summary>
    [Guard]
    public static bool HasName(ShoppingList list, ItemAdded action) => action.Name.Length is > 0 and <= 100;

    [Guard]
    public static bool IsOnList(ShoppingList list, ItemBought action) => list.Items.ContainsKey(action.Name);

    [Reducer]
    public static ShoppingList Add(ShoppingList list, ItemAdded action, ReplayContext context) =>
        list with { Items = list.Items.SetItem(action.Name, list.Access.PersonOf(context).Name) };

    [Reducer]
    public static ShoppingList Buy(ShoppingList list, ItemBought action) => list with { Items = list.Items.Remove(action.Name) };
}

/// <summary>Keeps one list. A source generator writes its members.</summary>
/// <remarks>
/// Raise Version when a new rule begins, and StateVersion when you change or remove a member of the state. With each release, run
/// <c>dotnet build -t:ShipWireContract</c> in this project: later builds then report changes that would break stored data.
/// </remarks>
[GossipStore(typeof(ShoppingList), Name = "shopping", Version = 1, StateVersion = 1, HasAuthority = true)]
public sealed partial class ShoppingStore;
