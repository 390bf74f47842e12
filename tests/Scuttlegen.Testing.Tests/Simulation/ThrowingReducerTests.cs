using Scuttlegen.Runtime;
using Xunit;

namespace Scuttlegen.Testing.Tests.Simulation;

[GossipAction]
public sealed partial record BillSplit(int Persons);

public sealed record Bill(int Share)
{
    public static Bill Initial { get; } = new(100);

    [Reducer]
    public static Bill Split(Bill bill, BillSplit action) => new(bill.Share / action.Persons);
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

public sealed class ThrowingReducerTests
{
    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    public void The_result_names_the_exception_at_every_check_level(int level)
    {
        var result = Run(level, mostPersons: 2);

        Assert.Contains(nameof(DivideByZeroException), Assert.Single(result.Unapplied).Key, StringComparison.Ordinal);
    }

    [Fact]
    public void At_level_7_a_simulation_fails_if_it_logs_no_action()
    {
        var thrown = Assert.Throws<ArgumentException>(() => Run(level: 7, mostPersons: 0));

        Assert.Contains(nameof(DivideByZeroException), thrown.Message, StringComparison.Ordinal);
        Assert.Equal(0, Simulate.Store<BillStore, Bill>(actions: static (_, _) => null, seeds: 1).Updates);
    }

    private static SimulationResult Run(int level, int mostPersons)
    {
        var version = new ApplicationVersion<Bill>(BillStore.TableAt(level), typeof(BillStore))
        {
            Actions = (random, _, _) => new BillSplit(random.Next(mostPersons + 1)),
        };
        return new Testing.Simulation(version, null, new SimulationOptions()).Run(3);
    }
}
