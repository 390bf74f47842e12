using System.Collections.Immutable;
using Scuttlegen.People;
using Scuttlegen.Sync;
using Scuttlegen.Tables;

namespace Scuttlegen.Simulation.Host.Decisions;

/// <summary>The stock, and how often it has changed.</summary>
[Row("level")]
public sealed partial record Level(int Id, int Stock, int Changes);

[GossipAction]
public sealed partial record Asked(int Order);

/// <summary>Makes the guard's verdict depend on the order of the updates.</summary>
[GossipAction]
public sealed partial record Locked(bool IsLocked);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Sold(int Order, Level Level);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Shipped(int Order);

[Reason]
public sealed partial record NotSold(int Order);

public sealed record Desk(
    AccessControl Access,
    [Mirrored] Table<int, Level> Levels,
    ImmutableList<int> Orders,
    ImmutableList<(DateTimeOffset Time, int Order)> Sales,
    ImmutableList<int> Shipments,
    bool IsLocked)
{
    public static Desk Initial { get; } = new(AccessControl.Initial, [], [], [], [], false);
}

[GossipStore(typeof(Desk), Name = "desk", StateVersion = 1, HasAuthority = true)]
public sealed partial class DeskStore
{
    [Guard]
    public static NotSold? IsUnlocked(Desk desk, Asked action) => desk.IsLocked ? new NotSold(action.Order) : null;

    [Reducer]
    public static Desk Ask(Desk desk, Asked action) => desk with { Orders = desk.Orders.Add(action.Order) };

    [Reducer]
    public static Desk Lock(Desk desk, Locked action) => desk with { IsLocked = action.IsLocked };

    [Reducer]
    public static Desk Sell(Desk desk, Sold action, ReplayContext context) =>
        desk with { Sales = desk.Sales.Add((context.ServerTime, action.Order)), Levels = desk.Levels.Set(action.Level) };

    [Reducer]
    public static Desk Ship(Desk desk, Shipped action) => desk with { Shipments = desk.Shipments.Add(action.Order) };
}
