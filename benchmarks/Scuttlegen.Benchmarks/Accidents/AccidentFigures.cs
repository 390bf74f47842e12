using System.Diagnostics;

namespace Scuttlegen.Benchmarks.Accidents;

/// <summary>
/// Runs each accident in one room of a new host with a heap of 384 MiB, and measures the verdicts of a second room:
/// <c>accidents [names] [checkpoints]</c>. Then kills the host, and starts it again.
/// </summary>
internal static class AccidentFigures
{
    private const string Checkpoints = "checkpoints";

    public static async Task RunAsync(string[] arguments)
    {
        if (arguments is ["serve", var folder, var mode]) await AccidentHost.RunAsync(folder, mode == Checkpoints);
        else if (arguments is ["cause", var name, var port]) await Accident.RunAsync(name, port);
        else await CompareAsync([.. arguments.Except([Checkpoints])], arguments.Contains(Checkpoints) ? Checkpoints : "plain");
    }

    private static async Task CompareAsync(string[] names, string mode)
    {
        if (names.Except(Accident.Names).Any()) throw new ArgumentException($"The accidents are: {string.Join(", ", Accident.Names)}.");
        Console.WriteLine("| accident | verdict before, ms (95 %) | during | disk, MiB | heap, MiB | after a restart |");
        Console.WriteLine("| --- | ---: | ---: | ---: | ---: | ---: |");
        foreach (var name in names is [] ? Accident.Names : names)
        {
            var folder = Directory.CreateTempSubdirectory("scuttlegen-accident-");
            try
            {
                var figures = await MeasureAsync(name, folder, mode);
                using var restarted = new Child("serve", folder.FullName, mode);
                await restarted.ReadAsync();
                Console.WriteLine($"| {name} | {figures} | {await restarted.AskAsync()} |");
            }
            finally
            {
                folder.Delete(recursive: true);
            }
        }
    }

    private static async Task<string> MeasureAsync(string name, DirectoryInfo folder, string mode)
    {
        using var host = new Child("serve", folder.FullName, mode);
        var port = await host.ReadAsync();
        await using var rooms = Accident.Connect(port);
        var second = (await rooms.OpenAsync("second")).Store;
        await TimeVerdictsAsync(second, seconds: 2);
        var before = await TimeVerdictsAsync(second, seconds: 3);
        using var devices = new Child("cause", name, port);
        await devices.ReadAsync();
        var during = await TimeVerdictsAsync(second, seconds: 15);
        var disk = folder.EnumerateFiles("*.db", SearchOption.AllDirectories).Sum(static file => file.Length) >> 20;
        return $"{before} | {during} | {disk} | {await host.AskAsync()}";
    }

    private static async Task<string> TimeVerdictsAsync(DeskStore store, int seconds)
    {
        var delays = new List<double>();
        for (var clock = Stopwatch.StartNew(); clock.Elapsed.TotalSeconds < seconds; await Task.Delay(30))
        {
            var began = clock.Elapsed;
            await store.Sync.WhenConfirmedAsync(store.Dispatch(new Scribbled("x", ScribbleEffect.Counted))).WaitAsync(Child.Patience);
            delays.Add((clock.Elapsed - began).TotalMilliseconds);
        }

        delays.Sort();
        return FormattableString.Invariant($"{delays[delays.Count / 2]:N1} ({delays[delays.Count * 95 / 100]:N0})");
    }

    private sealed class Child : IDisposable
    {
        public static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

        private readonly Process _process;

        public Child(params string[] arguments)
        {
            var start = new ProcessStartInfo("dotnet", [typeof(Child).Assembly.Location, "accidents", .. arguments]);
            start.RedirectStandardInput = start.RedirectStandardOutput = true;
            if (arguments[0] == "serve") start.Environment["DOTNET_GCHeapHardLimit"] = $"{384 << 20:x}";
            _process = Process.Start(start)!;
        }

        public async Task<string> ReadAsync() =>
            await _process.StandardOutput.ReadLineAsync().WaitAsync(Patience) ?? throw new IOException("A process has died.");

        public async Task<string> AskAsync()
        {
            await _process.StandardInput.WriteLineAsync();
            return await ReadAsync();
        }

        public void Dispose()
        {
            _process.Kill();
            _process.WaitForExit();
            _process.Dispose();
        }
    }
}
