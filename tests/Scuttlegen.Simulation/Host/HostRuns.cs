using System.Diagnostics.Metrics;

namespace Scuttlegen.Simulation.Host;

/// <summary>
/// Runs scenarios of a host. Production code uses the thread pool, so this class leaves the pool one thread, and advances virtual time only
/// when the pool is idle. The order of all work then follows from the seed. That needs a process of its own.
/// </summary>
internal static class HostRuns
{
    // Far more than any step needs.
    private const int MostWorkAtOneTime = 200_000;

    private static readonly TimeSpan Longest = TimeSpan.FromHours(2);

    /// <returns>The exit code.</returns>
    public static int Run(IReadOnlyList<int> seeds, bool traces, string mode)
    {
        var seen = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var seed in seeds)
        {
            if (Run(seed, mode, traces ? Console.WriteLine : null, out var world) is { } failure)
            {
                Console.WriteLine(failure);
                return 1;
            }

            foreach (var (what, times) in world.Seen) seen[what] = seen.GetValueOrDefault(what) + times;
        }

        foreach (var (what, times) in seen) Console.WriteLine($"{times,12} x {what}");
        Console.WriteLine($"{seeds.Count} seeds passed.");
        return 0;
    }

    /// <summary>Runs one seed.</summary>
    /// <returns>The failure; <see langword="null"/> if the seed passed.</returns>
    public static string? Run(int seed, string mode, Action<string>? trace, out World world)
    {
        LeaveOneThread();
        var created = world = new World(seed, trace);
        try
        {
            Task.Run(() => RunAsync(created, seed, mode)).GetAwaiter().GetResult();
            return null;
        }
        catch (Exception failure)
        {
            return Describe(seed, mode, $"{failure}");
        }
        finally
        {
            ReleaseHosts();
        }
    }

    public static void PrintCosts()
    {
        LeaveOneThread();
        var world = new World(seed: 0, trace: null);
        Task.Run(() => AdvanceAsync(world, new Costs.CostScenario(world).RunAsync(), static failure => failure)).GetAwaiter().GetResult();
    }

    private static void LeaveOneThread()
    {
        if (!ThreadPool.SetMinThreads(1, 1) || !ThreadPool.SetMaxThreads(1, 1))
            throw new InvalidOperationException("The thread pool cannot be limited to one thread.");
    }

    /// <summary>A killed host disposes nothing, so its meter would keep the whole world of its seed in memory.</summary>
    private static void ReleaseHosts()
    {
        using var listener = new MeterListener();
        listener.InstrumentPublished = static (instrument, _) =>
        {
            if (instrument.Name == "scuttlegen.rooms.open") instrument.Meter.Dispose();
        };
        listener.Start();
    }

    private static string Describe(int seed, string mode, string failure) =>
        $"Seed {seed} failed: {failure}\nTo replay it: dotnet run -c Release --project tests/Scuttlegen.Simulation -- "
        + $"{mode} --first {seed} --seeds 1 --trace";

    private static async Task RunAsync(World world, int seed, string mode)
    {
        MissedWaits.Watch();
        using var scenario = mode == "--host" ? new HostScenario(world, seed) : null;
        var running = scenario?.RunAsync()
            ?? (mode == "--archive" ? ArchiveScenario.RunAsync(world) : Decisions.DecisionScenario.RunAsync(world, seed));
        await AdvanceAsync(world, running, failure => Describe(seed, mode, failure));
    }

    private static async Task AdvanceAsync(World world, Task running, Func<string, string> describe)
    {
        while (true)
        {
            var hadWork = ThreadPool.PendingWorkItemCount > 0;
            for (var work = 0; ThreadPool.PendingWorkItemCount > 0; work++)
            {
                await Task.Yield();
                if (work < MostWorkAtOneTime) continue;

                // Nothing can stop such work, and it would keep the time of all later seeds from passing.
                Console.WriteLine(describe($"At {world.Now}, work goes on for ever. No further seed can run here."));
                Environment.Exit(1);
            }

            if (running.IsCompleted) break;
            if (hadWork) MissedWaits.AssertNone(world);
            if (world.Now > Longest) throw new TimeoutException("A step of the scenario waits for ever.");
            world.RunUntil(world.Now + SimulatedProcess.Tick);
        }

        await running;
    }
}
