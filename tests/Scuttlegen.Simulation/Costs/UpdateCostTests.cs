using System.Diagnostics;
using System.Globalization;
using Scuttlegen.Simulation.Host;

namespace Scuttlegen.Simulation.Costs;

/// <summary>Pins the figures of <see cref="CostScenario"/>. After an intended change, copy the new ones from the failure.</summary>
public sealed class UpdateCostTests
{
    // Other random draws move a few heartbeats and pulls, and another patch of .NET may allocate a little more or less.
    private const double TurnTolerance = 0.2, ByteTolerance = 0.05;

    private static readonly Lazy<Task<string>> Report = new(MeasureAsync);

    private static bool IsOptimized =>
        Attribute.GetCustomAttribute(typeof(StoreOptions).Assembly, typeof(DebuggableAttribute))
            is not DebuggableAttribute { IsJITOptimizerDisabled: true };

    [Theory, Slow]
    [InlineData("a writer, idle", 2.7, 13_800)]
    [InlineData("a writer, one update", 3.6, 24_300)]
    [InlineData("a writer, 64 updates at once", 3.7, 43_200)]
    [InlineData("a relay of five, idle", 3.4, 57_400)]
    [InlineData("a relay of five, one update", 4.3, 101_700)]
    [InlineData("a hosted room of two, idle", 1.3, 34_700)]
    [InlineData("a hosted room of two, one update", 3.3, 96_500)]
    public async Task A_second_takes_the_pinned_turns_and_bytes(string load, double turns, int bytes)
    {
        var report = await Report.Value;
        var line = report.Split('\n').Single(line => line.StartsWith($"{load}:", StringComparison.Ordinal));
        var words = line.Split(' ');
        var turnsTaken = double.Parse(words[^4], CultureInfo.InvariantCulture);
        var bytesTaken = int.Parse(words[^2], CultureInfo.InvariantCulture);
        Assert.True(Math.Abs(turnsTaken - turns) <= TurnTolerance, line);
        if (IsOptimized) Assert.True(Math.Abs(bytesTaken - bytes) <= bytes * ByteTolerance, line);
    }

    private static Task<string> MeasureAsync()
    {
        // Optimized code allocates less, and tiered compilation would bring it in at any moment.
        var start = new ProcessStartInfo("dotnet", [typeof(CostScenario).Assembly.Location, "--costs"]);
        start.Environment["DOTNET_TieredCompilation"] = "0";
        return HostSimulationTests.RunAsync(start);
    }
}
