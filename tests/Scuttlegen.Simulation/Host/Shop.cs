using System.Collections.Immutable;

namespace Scuttlegen.Simulation.Host;

/// <summary>An order, as the old build knows it.</summary>
[GossipAction("noted")]
public sealed partial record Noted(int Order);

[GossipAction("ordered")]
public sealed partial record Ordered(int Order);

/// <summary>The answer of an effect. No guard refuses a second one.</summary>
[GossipAction("billed")]
public sealed partial record Billed(int Order);

/// <summary>Only makes the log long enough for a saved state.</summary>
[GossipAction("browsed")]
public sealed partial record Browsed;

/// <summary>Takes space in the log. With <paramref name="IsKept"/>, it also replaces the text in the state.</summary>
[GossipAction("pasted")]
public sealed partial record Pasted(string Text, bool IsKept)
{
    /// <summary>Two concurrent moves make a cycle, on which the reducer runs out of stack.</summary>
    public string Replace(string before) =>
        (before, Text) is ("x in y", "y in x") or ("y in x", "x in y") ? throw new InsufficientExecutionStackException() : Text;
}

public sealed record Shop(AccessControl Access, ImmutableList<int> Orders, ImmutableList<int> Bills, string Text = "")
{
    /// <summary>Follows a text that fills the room, so the host has to reject it.</summary>
    public const int OrderInFullRoom = -1;

    public static Shop Initial { get; } = new(AccessControl.Initial, [], []);

    public static bool Accepts(int order) => order % 7 != 0;

    /// <summary>The text may itself be rejected, after two crashes. The room is not full then, and the order would prove nothing.</summary>
    public static bool AcceptsAfter(string text, int order) => order == OrderInFullRoom ? text.Length > 0 : Accepts(order);
}

public sealed record OldShop(AccessControl Access, ImmutableList<int> Orders, ImmutableList<int> Bills, string Text = "")
{
    public static OldShop Initial { get; } = new(AccessControl.Initial, [], []);
}

[GossipStore(typeof(Shop), Name = "shop", StateVersion = 1, HasAuthority = true)]
public sealed partial class ShopStore
{
    [Upcast]
    public static Ordered ToOrdered(Noted old) => new(old.Order);

    [Guard]
    public static bool IsValid(Shop shop, Ordered action) => Shop.AcceptsAfter(shop.Text, action.Order);

    [Reducer]
    public static Shop Order(Shop shop, Ordered action) => shop with { Orders = shop.Orders.Add(action.Order) };

    [Reducer]
    public static Shop Bill(Shop shop, Billed action) => shop with { Bills = shop.Bills.Add(action.Order) };

    [Reducer]
    public static Shop Browse(Shop shop, Browsed action) => shop;

    [Reducer]
    public static Shop Paste(Shop shop, Pasted action) => action.IsKept ? shop with { Text = action.Replace(shop.Text) } : shop;
}

/// <summary>The build to which the host is rolled back. It cannot read <see cref="Ordered"/>.</summary>
[GossipStore(typeof(OldShop), Name = "shop", StateVersion = 1, HasAuthority = true)]
public sealed partial class OldShopStore
{
    [Guard]
    public static bool IsValid(OldShop shop, Noted action) => Shop.AcceptsAfter(shop.Text, action.Order);

    [Reducer]
    public static OldShop Order(OldShop shop, Noted action) => shop with { Orders = shop.Orders.Add(action.Order) };

    [Reducer]
    public static OldShop Bill(OldShop shop, Billed action) => shop with { Bills = shop.Bills.Add(action.Order) };

    [Reducer]
    public static OldShop Browse(OldShop shop, Browsed action) => shop;

    [Reducer]
    public static OldShop Paste(OldShop shop, Pasted action) => action.IsKept ? shop with { Text = action.Replace(shop.Text) } : shop;
}
