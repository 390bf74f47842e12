using System.Diagnostics;
using System.Globalization;

namespace Scuttlegen.Samples.Tests;

public sealed class WarehouseTests
{
    private const string Demo = "Warehouse/Warehouse.Demo";

    [Fact]
    public async Task Both_sites_go_on_while_an_uplink_is_cut_and_then_agree()
    {
        await using var demo = await StartAsync();

        // Each step has its own time limit. The demo's is shorter, so it stops its processes before the test kills it.
        foreach (var step in new[] { "are connected", "is cut", "is back" }) await demo.SeesAsync(step);
        Assert.True(await demo.ExitAsync() == 0, string.Join('\n', demo.Errors));
        Assert.Equal(
            [
                "  north: shipped 10, carrier road, on hold [apples, pears] (Healthy, alive)",
                "  south: shipped 10, carrier road, on hold [apples, pears] (Healthy, alive)",
                "  north: shipped 15, carrier rail, on hold [apples, pears] (Unhealthy, alive)",
                "  south: shipped 17, carrier air, on hold [] (Healthy, alive)",
                "  north: shipped 22, carrier air, on hold [apples] (Healthy, alive)",
                "  south: shipped 22, carrier air, on hold [apples] (Healthy, alive)",
            ],
            demo.Output.Where(static line => line.Contains(": shipped", StringComparison.Ordinal)));
        AssertNothingIsLeft(demo);
    }

    [Fact]
    public async Task An_interrupted_demo_stops_its_processes()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The demo is interrupted by a signal.");
        await using var demo = await StartAsync();
        await demo.SeesAsync("south is process");
        Assert.Equal(1, await demo.StopAsync());
        Assert.Equal(["Stopped."], demo.Errors);
        AssertNothingIsLeft(demo);
    }

    [Fact]
    public async Task A_missing_server_is_explained()
    {
        await using var demo = SampleProcess.StartProject(Demo, "no-such-folder/nats-server");
        Assert.Equal(1, await demo.ExitAsync());
        Assert.StartsWith("nats-server was not found. Install", Assert.Single(demo.Errors), StringComparison.Ordinal);
    }

    private static async Task<SampleProcess> StartAsync()
    {
        // Skips the test if no server is installed.
        await using var unused = NatsServer.Reserve();
        return SampleProcess.StartProject(Demo, Environment.GetEnvironmentVariable("NATS_SERVER") is { Length: > 0 } named ? [named] : []);
    }

    private static void AssertNothingIsLeft(SampleProcess demo)
    {
        var ids = demo.Output.SelectMany(static line => line.Split(" is process ").Skip(1))
            .Select(static id => int.Parse(id, CultureInfo.InvariantCulture))
            .ToList();
        Assert.Equal(5, ids.Count);
        Assert.All(ids, static id => Assert.Throws<ArgumentException>(() => Process.GetProcessById(id)));
        Assert.False(Directory.Exists(demo.Output[0].Split(" sites in ")[1]));
    }
}
