using System.Diagnostics;
using System.Globalization;

namespace Scuttlegen.Benchmarks.Fanout;

/// <summary>A server and its clients, in one process each. Both end when this is disposed.</summary>
internal sealed class Contender : IDisposable
{
    /// <summary>Ends the name of a server whose idle threads spin, as they do by default. Those of the templates do not.</summary>
    public const string Spins = "-spins";

    private const int MostSecondsToSettle = 120, QuietSeconds = 3;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-fanout-");
    private readonly Process _server, _typists;
    private string? _port;
    private int _joins;
    private bool _isDisposed;

    public Contender(string name)
    {
        var kind = KindOf(name);
        (Name, Kind) = (name, kind);
        (_server, _typists) = (Start("serve"), Start("type"));

        Process Start(string role)
        {
            var script = Path.Combine("benchmarks", "hocuspocus", "fanout.mjs");
            var start = kind == "hocuspocus"
                ? new ProcessStartInfo("node", [script, role])
                : new ProcessStartInfo("dotnet", [typeof(Contender).Assembly.Location, "fanout", role, kind, _folder.FullName]);
            start.RedirectStandardInput = start.RedirectStandardOutput = true;
            if (role == "type" || name == kind) start.Environment["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0";
            if (role == "type") start.Environment["DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS"] = "1";
            if (role == "serve") CollectLikeTheTemplate(start.Environment);
            return Process.Start(start)!;
        }
    }

    public string Name { get; }

    public string Kind { get; }

    public static string KindOf(string name) => name.Replace(Spins, "", StringComparison.Ordinal);

    public async Task JoinAsync(Load load) =>
        await AskAsync($"join {_port ??= await ReadAsync(_server)} room{++_joins} {load.Rooms} {load.Peers}");

    public Task LeaveAsync() => AskAsync("leave");

    /// <summary>A new load runs other code. While .NET optimizes that, in the server and the clients, all else is slower.</summary>
    public async Task SettleAsync(Load load)
    {
        for (int second = 0, quiet = 0; second < MostSecondsToSettle && quiet < QuietSeconds; second++)
        {
            var settling = await TypeAsync(load, seconds: 1);
            quiet = settling.Compiling < settling.Microseconds / 20 ? quiet + 1 : 0;
        }
    }

    /// <summary>Lets the clients type, and returns what a key has cost the server.</summary>
    public async Task<KeyCost> TypeAsync(Load load, int seconds)
    {
        var allocated = await ReadAllocatedAsync();
        var (keys, before, clients) = (seconds * 1000 / load.Interval, ReadThreads(), _typists.TotalProcessorTime);
        var delays = (await AskAsync($"type {load.Typists} {load.Interval} {keys}")).Split(' ');
        var used = UseSince(before);
        double all = keys * load.Typists * load.Rooms;
        return new KeyCost(
            used[false].Sum(static use => use.Nanoseconds) / all / 1000,
            used[true].Sum(static use => use.Nanoseconds) / all / 1000,
            used[false].Sum(static use => use.Switches) / all,
            (await ReadAllocatedAsync() - allocated) / all / 1000,
            double.Parse(delays[0], CultureInfo.InvariantCulture),
            double.Parse(delays[1], CultureInfo.InvariantCulture),
            (_typists.TotalProcessorTime - clients).TotalMicroseconds / all);
    }

    /// <summary>Returns the server's microseconds for a second in which its clients do not type.</summary>
    public async Task<double> RestAsync(int seconds)
    {
        // The work that follows the last key is not part of it.
        await Task.Delay(TimeSpan.FromSeconds(QuietSeconds));
        var before = ReadThreads();
        await Task.Delay(TimeSpan.FromSeconds(seconds));
        return UseSince(before)[false].Sum(static use => use.Nanoseconds) / 1000.0 / seconds;
    }

    public void Dispose()
    {
        if (_isDisposed) return;
        _isDisposed = true;
        foreach (var process in new[] { _typists, _server })
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    /// <summary>Sets up the garbage collector as in the template <c>offline</c>, unless the caller's variables say otherwise.</summary>
    private static void CollectLikeTheTemplate(IDictionary<string, string?> variables)
    {
        variables.TryAdd("DOTNET_gcServer", "1");
        variables.TryAdd("DOTNET_GCDGen0GrowthPercent", $"{400:x}");
        variables.TryAdd("DOTNET_GCDTargetTCP", "1");
    }

    private ILookup<bool, ThreadUse> UseSince(Dictionary<string, ThreadUse> before) =>
        ReadThreads().Select(thread => thread.Value.Since(before.GetValueOrDefault(thread.Key))).ToLookup(static use => use.Compiles);

    /// <summary>Reads from Linux how long and how often each thread of the server has run.</summary>
    private Dictionary<string, ThreadUse> ReadThreads()
    {
        Dictionary<string, ThreadUse> threads = [];
        foreach (var thread in Directory.GetDirectories($"/proc/{_server.Id}/task"))
        {
            try
            {
                var fields = File.ReadAllText($"{thread}/schedstat").Split(' ');
                threads[thread] = new ThreadUse(
                    long.Parse(fields[0], CultureInfo.InvariantCulture),
                    long.Parse(fields[2], CultureInfo.InvariantCulture),
                    File.ReadAllText($"{thread}/comm").StartsWith(".NET Tiered", StringComparison.Ordinal));
            }
            catch (IOException) when (!Directory.Exists(thread))
            {
                // The thread has just ended. The pool ends only threads that were idle for long.
            }
        }

        return threads;
    }

    private async Task<long?> ReadAllocatedAsync()
    {
        if (Kind == "hocuspocus") return null;
        await _server.StandardInput.WriteLineAsync();
        return long.Parse(await ReadAsync(_server), CultureInfo.InvariantCulture);
    }

    private async Task<string> AskAsync(string command)
    {
        await _typists.StandardInput.WriteLineAsync(command);
        return await ReadAsync(_typists);
    }

    private async Task<string> ReadAsync(Process process) =>
        await process.StandardOutput.ReadLineAsync().WaitAsync(Patience) ?? throw new IOException($"A process of '{Kind}' has ended.");

    private readonly record struct ThreadUse(long Nanoseconds, long Switches, bool Compiles)
    {
        public ThreadUse Since(ThreadUse before) => new(Nanoseconds - before.Nanoseconds, Switches - before.Switches, Compiles);
    }
}

/// <summary>So many rooms with so many peers each. In each room, some of them type a key every so many milliseconds.</summary>
internal sealed record Load(int Rooms, int Peers, int Typists, int Interval);

/// <summary>
/// The server's microseconds and context switches for a key, and the milliseconds until another peer sees it. <c>Compiling</c> has the
/// microseconds of the thread on which .NET optimizes code in the first minutes of a process. They are not part of the others.
/// </summary>
internal sealed record KeyCost(
    double Microseconds, double Compiling, double Switches, double? Kilobytes, double MedianDelay, double SlowDelay, double OfClients);
