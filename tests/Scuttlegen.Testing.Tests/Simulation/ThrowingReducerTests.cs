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
    internal static ReplayTable<Bill> NewTable() => new GossipTable();
}

[GossipStore(typeof(Bill), HasAuthority = true)]
public sealed partial class ConfirmedBillStore
{
    internal static ReplayTable<Bill> NewTable() => new GossipTable();
}

public sealed class ThrowingReducerTests
{
    [Fact]
    public void The_result_names_an_allowed_exception()
    {
        var result = Run(SplitAtRandom, allowsExceptions: true);

        Assert.Contains(nameof(DivideByZeroException), Assert.Single(result.Unapplied).Key, StringComparison.Ordinal);
    }

    [Fact]
    public void A_simulation_fails_if_it_logs_no_action()
    {
        var thrown = Assert.Throws<ArgumentException>(() => Run(static (_, _) => new BillSplit(0), allowsExceptions: true));

        Assert.Contains(nameof(DivideByZeroException), thrown.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => Simulate.Store<BillStore, Bill>(actions: static (_, _) => null, seeds: 1));
    }

    [Fact]
    public void A_simulation_fails_if_some_actions_throw()
    {
        var thrown = Assert.Throws<SimulationException>(() => Run(SplitAtRandom));

        Assert.Equal(SimulationFault.Exception, thrown.Fault);
        Assert.Equal("  peer 0 dispatches BillSplit { Persons = 0 }", thrown.Story);
    }

    [Fact]
    public void A_simulation_fails_if_only_concurrent_actions_throw()
    {
        var thrown = Assert.Throws<SimulationException>(() => Run(PayIfOpen));

        Assert.Contains("Paid twice.", thrown.Finding, StringComparison.Ordinal);
        Assert.EndsWith("network.Settle();", thrown.Code, StringComparison.Ordinal);
        Assert.NotEmpty(Run(PayIfOpen, allowsExceptions: true).Unapplied);
    }

    [Fact]
    public void Settling_fails_if_a_reducer_has_thrown_on_the_authority()
    {
        var version = new ApplicationVersion<Bill>(ConfirmedBillStore.NewTable(), typeof(ConfirmedBillStore));
        var network = new NetworkRun(version, new LinkFaults());
        network.AddPeer(version);
        network.Dispatch(network.AddPeer(version), new BillSplit(0));

        Assert.Equal(SimulationFault.Exception, Assert.Throws<SimulationException>(network.Settle).Fault);
    }

    private static BillSplit SplitAtRandom(Random random, Bill bill) => new(random.Next(3));

    private static BillPaid? PayIfOpen(Random random, Bill bill) => bill.Share > 0 ? new BillPaid() : null;

    private static SimulationResult Run(Func<Random, Bill, object?> actions, bool allowsExceptions = false)
    {
        var version = new ApplicationVersion<Bill>(BillStore.NewTable(), typeof(BillStore))
        {
            Actions = (random, replica, _) => actions(random, replica.State),
        };
        return new Testing.Simulation(version, null, new SimulationOptions { AllowsExceptions = allowsExceptions }).Run(3);
    }
}
