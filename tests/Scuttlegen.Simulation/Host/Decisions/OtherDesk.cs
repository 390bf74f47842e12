using System.Collections.Immutable;
using Scuttlegen.People;
using Scuttlegen.Tables;

namespace Scuttlegen.Simulation.Host.Decisions;

/// <summary>It has a member that the host does not know.</summary>
[GossipAction("Asked")]
public sealed partial record AskedInDozens(int Order, int Dozens = 0);

/// <summary>It lacks a member that the host knows.</summary>
[Row("crate")]
public sealed partial record PlainCrate(int Id);

/// <summary>The <see cref="Desk"/> in another version of the application.</summary>
public sealed record OtherDesk(
    AccessControl Access,
    [Mirrored] Table<int, Level> Levels,
    ImmutableList<int> Orders,
    ImmutableList<(DateTimeOffset Time, int Order)> Sales,
    ImmutableList<int> Shipments,
    Table<int, Fee> Fees,
    ImmutableList<int> Charges,
    bool IsLocked,
    ImmutableList<int> Withdrawals,
    [EditedBy(AccessRole.Writer)] Table<int, PlainCrate> Crates)
{
    public static OtherDesk Initial { get; } = new(AccessControl.Initial, [], [], [], [], [], [], false, [], []);
}

[GossipStore(typeof(OtherDesk), Name = "desk", StateVersion = 1, HasAuthority = true)]
public sealed partial class OtherDeskStore
{
    [Reducer]
    public static OtherDesk Ask(OtherDesk desk, AskedInDozens action) => desk with { Orders = desk.Orders.Add(action.Order) };

    // A device stops at a kind that it does not know.
    [Reducer]
    public static OtherDesk Ignore(OtherDesk desk, Withdrawn action) => desk;

    [Reducer]
    public static OtherDesk Ignore(OtherDesk desk, Locked action) => desk;

    [Reducer]
    public static OtherDesk Ignore(OtherDesk desk, Sold action) => desk;

    [Reducer]
    public static OtherDesk Ignore(OtherDesk desk, Planned action) => desk;

    [Reducer]
    public static OtherDesk Ignore(OtherDesk desk, Debited action) => desk;
}
