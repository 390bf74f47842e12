using System.ComponentModel.DataAnnotations;
using Scuttlegen;
using Scuttlegen.People;
using Scuttlegen.Tables;

namespace Shopping;

// An action says what somebody did. Its name in quotes is what other peers and the log on disk know, so never change it.

[GossipAction("item.added"), DispatchedBy(AccessRole.Writer)]
public sealed partial record ItemAdded(string Name);

[GossipAction("item.bought"), DispatchedBy(AccessRole.Writer)]
public sealed partial record ItemBought(string Name);

/// <summary>What to buy, and who wants it. The first member is the key. The server enforces the attributes.</summary>
[Row]
public sealed partial record Item([Required, StringLength(100)] string Name, string Person);

/// <summary>The state of one room: what all its members see. The server writes them and their devices into <c>Access</c>.</summary>
public sealed record ShoppingList(AccessControl Access, Table<string, Item> Items);

/// <summary>Computes the next state. The server and each device run these methods, so they use nothing but their arguments.</summary>
public static class ShoppingRules
{
    /// <summary>If a guard returns false on the server, the update is rejected for good, and its author is told.</summary>
    [Guard]
    public static bool IsOnList(ShoppingList list, ItemBought action) => list.Items.ContainsKey(action.Name);

    [Reducer]
    public static ShoppingList Add(ShoppingList list, ItemAdded action, ReplayContext context) =>
        list with { Items = list.Items.Set(new Item(action.Name, list.Access.PersonOf(context).Name)) };

    [Reducer]
    public static ShoppingList Buy(ShoppingList list, ItemBought action) => list with { Items = list.Items.Remove(action.Name) };
}

/// <summary>Keeps one list. A source generator writes its members.</summary>
/// <remarks>
/// Raise Version when a new rule begins, and StateVersion when you change or remove a member of the state. With each release, run
/// <c>dotnet build -t:ShipWireContract</c> in this project: later builds then report changes that would break stored data.
/// </remarks>
[GossipStore(
    typeof(ShoppingList), Name = "shopping", Version = 1, StateVersion = 1, HasAuthority = true, RequireRights = true)]
public sealed partial class ShoppingStore;
