#if !NO_SHARING
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.Crdt.Tests.Costs;

public sealed class CostTests(CountedLibrary library) : IClassFixture<CountedLibrary>
{
    public static TheoryData<string> Names => [.. Workloads.Names];

    /// <summary>A logarithmic cost grows by about 1.4 between these sizes, and a linear one by up to 10.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    [Slow]
    public void An_operation_costs_at_most_twice_as_much_at_ten_times_the_size(string workload)
    {
        // The first run initializes the types.
        library.Measure(workload, Workloads.Small);
        var (small, large) = (library.Measure(workload, Workloads.Small), library.Measure(workload, Workloads.Large));
        Assert.InRange(large.Steps, 1, 2 * small.Steps);
        Assert.InRange(large.Bytes, 0, 2 * small.Bytes);
    }
}
#endif
