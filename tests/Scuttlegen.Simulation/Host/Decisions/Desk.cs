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

/// <summary>The inverse of <see cref="Asked"/>.</summary>
[GossipAction]
public sealed partial record Withdrawn(int Order);

/// <summary>Makes the guard's verdict depend on the order of the updates.</summary>
[GossipAction]
public sealed partial record Locked(bool IsLocked);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Sold(int Order, Level Level);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Shipped(int Order);

/// <summary>A fee's id decides whether it is charged, refused or broken.</summary>
[Row("fee")]
public sealed partial record Fee(int Id, DateTimeOffset Due)
{
    public static bool HasNoTime(int id) => id % 7 == 0;

    public static bool IsRefused(int id) => id % 7 == 1;

    public static bool IsDecided(int id) => id % 7 is 2 or 3;

    public static bool IsRejected(int id) => id % 7 == 2;

    public static bool IsGood(int id) => id % 7 > 2;
}

[GossipAction]
public sealed partial record Planned(ImmutableArray<Fee> Fees);

[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Charged(int Fee);

/// <summary>A charge that the database decides.</summary>
[GossipAction, DispatchedBy(AccessRole.Owner)]
public sealed partial record Debited(int Fee);

[Row("crate")]
public sealed partial record Crate(int Id, int Deposit = 0);

[Reason]
public sealed partial record NotSold(int Order);

public sealed record Desk(
    AccessControl Access,
    [Mirrored] Table<int, Level> Levels,
    ImmutableList<int> Orders,
    ImmutableList<(DateTimeOffset Time, int Order)> Sales,
    ImmutableList<int> Shipments,
    Table<int, Fee> Fees,
    ImmutableList<int> Charges,
    bool IsLocked,
    ImmutableList<int> Withdrawals,
    [EditedBy(AccessRole.Writer)] Table<int, Crate> Crates)
{
    public static Desk Initial { get; } = new(AccessControl.Initial, [], [], [], [], [], [], false, [], []);

    public Desk Charge(int fee) => this with { Fees = Fees.Remove(fee), Charges = Charges.Add(fee) };
}

[GossipStore(typeof(Desk), Name = "desk", StateVersion = 1, HasAuthority = true)]
public sealed partial class DeskStore
{
    [Guard]
    public static NotSold? IsUnlocked(Desk desk, Asked action) => desk.IsLocked ? new NotSold(action.Order) : null;

    [Guard]
    public static bool MayCharge(Desk desk, Charged action) => !Fee.IsRefused(action.Fee);

    [Reducer]
    public static Desk Plan(Desk desk, Planned action) =>
        desk with { Fees = action.Fees.Aggregate(desk.Fees, static (fees, fee) => fees.Set(fee)) };

    [Reducer]
    public static Desk Charge(Desk desk, Charged action) => desk.Charge(action.Fee);

    [Reducer]
    public static Desk Debit(Desk desk, Debited action) => desk.Charge(action.Fee);

    [Reducer]
    public static Desk Ask(Desk desk, Asked action) => desk with { Orders = desk.Orders.Add(action.Order) };

    [Reducer]
    public static Desk Withdraw(Desk desk, Withdrawn action) => desk with { Withdrawals = desk.Withdrawals.Add(action.Order) };

    [Reducer]
    public static Desk Lock(Desk desk, Locked action) => desk with { IsLocked = action.IsLocked };

    [Reducer]
    public static Desk Sell(Desk desk, Sold action, ReplayContext context) =>
        desk with { Sales = desk.Sales.Add((context.ServerTime, action.Order)), Levels = desk.Levels.Set(action.Level) };

    [Reducer]
    public static Desk Ship(Desk desk, Shipped action) => desk with { Shipments = desk.Shipments.Add(action.Order) };
}
