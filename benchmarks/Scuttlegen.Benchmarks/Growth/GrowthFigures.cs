using System.Diagnostics;
using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;

namespace Scuttlegen.Benchmarks.Growth;

/// <summary>Measures which costs grow with the history. Each case runs in a new process, and prints one line.</summary>
internal sealed class GrowthFigures(string folder)
{
    private const string Long = "2000000";

    public static async Task RunAsync(string[] arguments)
    {
        if (arguments is [var name, var shared, .. var rest])
        {
            var votes = rest is [var count] ? int.Parse(count, CultureInfo.InvariantCulture) : 0;
            Console.WriteLine(await new GrowthFigures(shared).MeasureAsync(name, votes));
            return;
        }

        var folder = Directory.CreateTempSubdirectory("scuttlegen-growth-");
        var part = arguments is [var only] ? only : null;
        if (part is null or "memory")
        {
            await StartAsync(["running", folder.CreateSubdirectory("short").FullName, "200000"]);
            await MeasureMemoryAsync(folder.FullName);
        }

        if (part is null or "forked")
        {
            var forked = folder.CreateSubdirectory("forked").FullName;
            await StartAsync(["forking", forked]);
            await MeasureMemoryAsync(forked);
        }

        if (part is null or "peers")
        {
            foreach (var each in (string[])["late", "crossing", "runs", "returning"])
                await StartAsync([each, folder.CreateSubdirectory(each).FullName]);

            // Compiling code a second time would take more processor time than joining does.
            await StartAsync(["joining", folder.CreateSubdirectory("joining").FullName], ("DOTNET_TieredCompilation", "0"));
        }

        folder.Delete(recursive: true);
    }

    public string PathOf(string file) => Path.Combine(folder, file);

    /// <summary>Opens the store with the key of a name, and unless it is to stay in memory, with the log of that name.</summary>
    public ValueTask<PollStore> OpenAsync(string name, Func<StoreOptions, StoreOptions>? configure = null, bool isStored = true) =>
        PollStore.OpenSavingAsync(options =>
        {
            options = options.UseEd25519(PathOf($"{name}.key")).WithoutOwner() with { LoggerFactory = NullLoggerFactory.Instance };
            options = isStored ? options.UseSqlite(PathOf($"{name}.db")) : options.UseMemory();
            return configure?.Invoke(options) ?? options;
        });

    private static async Task MeasureMemoryAsync(string folder)
    {
        await StartAsync(["running", folder, Long]);
        await StartAsync(["after a kill", folder]);
        await StartAsync(["after closing", folder]);
        File.Delete(Path.Combine(folder, "ann.db-state"));
        await StartAsync(["without a saved state, in a heap of 64 MiB", folder], ("DOTNET_GCHeapHardLimit", "0x4000000"));
    }

    private static async Task StartAsync(string[] arguments, (string Name, string Value)? setting = null)
    {
        var start = new ProcessStartInfo("dotnet", [typeof(GrowthFigures).Assembly.Location, "growth", .. arguments]);
        if (setting is var (name, value)) start.Environment[name] = value;
        using var child = Process.Start(start)!;
        await child.WaitForExitAsync();
    }

    private static string DescribeMemory()
    {
        using var self = Process.GetCurrentProcess();
        return $"{self.PeakWorkingSet64 >> 20} MiB at most, {GC.GetTotalMemory(forceFullCollection: true) >> 20} MiB kept";
    }

    private Task<string> MeasureAsync(string name, int votes) => name switch
    {
        "running" => RunUntilKilledAsync(votes),
        "late" => new PeerCases(this).ReplayLateVoteAsync(),
        "crossing" => new PeerCases(this).CrossEditsAsync(),
        "forking" => new PeerCases(this).ForkAsync(),
        "runs" => new PeerCases(this).OpenAfterShortRunsAsync(),
        "joining" => new ArchiveCases(this).JoinAsync(),
        "returning" => new ArchiveCases(this).ReturnAsync(),
        _ => MeasureOpeningAsync(name),
    };

    private async Task<string> RunUntilKilledAsync(int votes)
    {
        var store = await OpenAsync("ann");
        await store.VoteAsync(votes, together: 50);
        Console.WriteLine($"running for {votes} votes: {DescribeMemory()}");
        using var self = Process.GetCurrentProcess();
        self.Kill();
        throw new UnreachableException($"The process goes on with {store.State.Votes.Value} votes.");
    }

    private async Task<string> MeasureOpeningAsync(string name)
    {
        var watch = Stopwatch.StartNew();
        await using var store = await OpenAsync("ann");
        return $"opening {store.State.Votes.Value} votes {name}: {watch.ElapsedMilliseconds} ms, {DescribeMemory()}";
    }
}
