using Scuttlegen.Runtime;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

[GossipAction]
public sealed partial record BillSplit(int Persons);

[GossipAction]
public sealed partial record BillPaid;

public sealed record Bill(int Share)
{
    public static Bill Initial { get; } = new(100);

    [Reducer]
    public static Bill Split(Bill bill, BillSplit action) => new(bill.Share / action.Persons);

    [Reducer]
    public static Bill Pay(Bill bill, BillPaid action) => bill.Share > 0 ? new(0) : throw new InvalidOperationException("Paid twice.");
}

[GossipStore(typeof(Bill))]
public sealed partial class BillStore
{
    internal static ReplayTable<Bill> TableAt(int level) => new CheckedTable(level);

#pragma warning disable ScuttlegenGenerated // The generator writes this for ScuttlegenCheckLevel, which would hold for the whole project.
    private sealed class CheckedTable(int level) : GossipTableCode
    {
        public override int CheckLevel => level;
    }
#pragma warning restore ScuttlegenGenerated
}

[GossipStore(typeof(Bill), HasAuthority = true)]
public sealed partial class ConfirmedBillStore
{
    internal static ReplayTable<Bill> TableAtLevel7() => new CheckedTable();

#pragma warning disable ScuttlegenGenerated // As above.
    private sealed class CheckedTable : GossipTableCode
    {
        public override int CheckLevel => 7;
    }
#pragma warning restore ScuttlegenGenerated
}

public sealed class ThrowingReducerTests
{
    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    public void The_result_names_an_allowed_exception(int level)
    {
        var result = Run(level, SplitAtRandom, allowsExceptions: level == 7);

        Assert.Contains(nameof(DivideByZeroException), Assert.Single(result.Unapplied).Key, StringComparison.Ordinal);
    }

    [Fact]
    public void At_level_7_a_simulation_fails_if_it_logs_no_action()
    {
        var thrown = Assert.Throws<ArgumentException>(() => Run(level: 7, static (_, _) => new BillSplit(0), allowsExceptions: true));

        Assert.Contains(nameof(DivideByZeroException), thrown.Message, StringComparison.Ordinal);
        Assert.Equal(0, Simulate.Store<BillStore, Bill>(actions: static (_, _) => null, seeds: 1).Updates);
    }

    [Fact]
    public void At_level_7_a_simulation_fails_if_some_actions_throw()
    {
        var thrown = Assert.Throws<SimulationException>(() => Run(level: 7, SplitAtRandom));

        Assert.Equal(SimulationFault.Exception, thrown.Fault);
        Assert.Equal("  peer 0 dispatches BillSplit { Persons = 0 }", thrown.Story);
    }

    [Fact]
    public void At_level_7_a_simulation_fails_if_only_concurrent_actions_throw()
    {
        var thrown = Assert.Throws<SimulationException>(() => Run(level: 7, PayIfOpen));

        Assert.Contains("Paid twice.", thrown.Finding, StringComparison.Ordinal);
        Assert.EndsWith("network.Settle();", thrown.Code, StringComparison.Ordinal);
        Assert.NotEmpty(Run(level: 7, PayIfOpen, allowsExceptions: true).Unapplied);
    }

    [Fact]
    public void At_level_7_settling_fails_if_a_reducer_has_thrown_on_the_authority()
    {
        var version = new ApplicationVersion<Bill>(ConfirmedBillStore.TableAtLevel7(), typeof(ConfirmedBillStore));
        var network = new NetworkRun(version, new LinkFaults());
        network.AddPeer(version);
        network.Dispatch(network.AddPeer(version), new BillSplit(0));

        Assert.Equal(SimulationFault.Exception, Assert.Throws<SimulationException>(network.Settle).Fault);
    }

    private static BillSplit SplitAtRandom(Random random, Bill bill) => new(random.Next(3));

    private static BillPaid? PayIfOpen(Random random, Bill bill) => bill.Share > 0 ? new BillPaid() : null;

    private static SimulationResult Run(int level, Func<Random, Bill, object?> actions, bool allowsExceptions = false)
    {
        var version = new ApplicationVersion<Bill>(BillStore.TableAt(level), typeof(BillStore))
        {
            Actions = (random, replica, _) => actions(random, replica.State),
        };
        return new Testing.Simulation(version, null, new SimulationOptions { AllowsExceptions = allowsExceptions }).Run(3);
    }
}
