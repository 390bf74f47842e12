using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using Scuttlegen.Sqlite;
using Scuttlegen.Wire;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>
/// Measures what a long history costs: the time to open its log, the memory, the size of the file, and the time until a new peer has the
/// same state. Each log is measured without a saved state, with one, after an upgrade and after a cut, each time by a new process.
/// </summary>
internal static class HistoryFigures
{
    private const int Rounds = 3;

    private static readonly CutOptions Everything = new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };

    public static async Task RunAsync(string parent, bool isCounterOnly = false)
    {
        var folder = Directory.CreateDirectory(Path.Combine(parent, $"scuttlegen-history-{Environment.ProcessId}")).FullName;
        try
        {
            Console.WriteLine(
                "| updates | log | MiB of file | ms to open | MiB at most | MiB kept | ms of first sync | ms to copy and decode the state |");
            Console.WriteLine("| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
            foreach (var length in new[] { 10_000, 1_000_000, 10_000_000 }) await MeasureAsync(LongLog.Counter, "counter", folder, length);
            if (isCounterOnly) return;
            await MeasureAsync(LongLog.ConfirmedCounter, "confirmed", folder, 10_000_000);
            await MeasureAsync(LongLog.Tasks, "tasks", folder, 150_000);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Opens a log, and says how long that took and what the process needed at most.</summary>
    public static Task OpenAsync(string which, string path, string name) =>
        which == "tasks" ? OpenAsync(LongLog.Tasks, path, name) : OpenAsync(CounterOf(which), path, name);

    /// <summary>
    /// Prints how long a new peer takes to reach the state of a log, and how long it takes to copy and decode only that state. Both peers
    /// are in this process, so no network slows them down.
    /// </summary>
    public static Task SyncAsync(string which, string path) =>
        which == "tasks" ? SyncAsync(LongLog.Tasks, path) : SyncAsync(CounterOf(which), path);

    private static LongLog<Counter> CounterOf(string which) => which == "confirmed" ? LongLog.ConfirmedCounter : LongLog.Counter;

    private static async Task OpenAsync<TState>(LongLog<TState> log, string path, string name)
    {
        var watch = Stopwatch.StartNew();
        await using var store = await log.OpenAsync(o => o.UseSqlite(path));
        var elapsed = watch.Elapsed;
        using var self = Process.GetCurrentProcess();
        Console.Write(string.Create(
            CultureInfo.InvariantCulture,
            $"| {store.Statistics.UpdatesCut + store.History.Count:N0} | {name} | {new FileInfo(path).Length / 1048576.0:N1} "
            + $"| {elapsed.TotalMilliseconds:N0} | {self.PeakWorkingSet64 / 1048576.0:N0} "
            + $"| {GC.GetTotalMemory(forceFullCollection: true) / 1048576.0:N0} "));
    }

    private static async Task SyncAsync<TState>(LongLog<TState> log, string path)
    {
        var network = new InMemoryNetwork();
        await using var store = await log.OpenAsync(o => o.UseSqlite(path).UseTransport(network.Connect()).AllowUnsigned());

        // The first round compiles the code.
        await JoinAsync(log, store, network);
        var joined = await JoinAsync(log, store, network);
        await DecodeAsync(log, store);
        var decoded = await DecodeAsync(log, store);
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"| {joined.TotalMilliseconds:N1} | {decoded.TotalMilliseconds:N1} |"));
    }

    private static async Task<TimeSpan> JoinAsync<TState>(LongLog<TState> log, Store<TState> store, InMemoryNetwork network)
    {
        var expected = store.Statistics.Updates + store.Statistics.UpdatesCut;
        var arrived = new TaskCompletionSource();
        var watch = Stopwatch.StartNew();
        await using var newcomer = await log.OpenAsync(o => o.UseTransport(network.Connect()).AllowUnsigned());
        using var subscription = newcomer.Subscribe(_ => Check(), Delivery.Batched);
        Check();
        await arrived.Task;
        return watch.Elapsed;

        void Check()
        {
            if (newcomer.Statistics.Updates + newcomer.Statistics.UpdatesCut == expected) arrived.TrySetResult();
        }
    }

    private static async Task<TimeSpan> DecodeAsync<TState>(LongLog<TState> log, Store<TState> store)
    {
        var bytes = (await store.ExportStateAsync()).Bytes;
        var watch = Stopwatch.StartNew();
        var snapshot = Snapshot.Read(bytes.ToArray());
        var reader = new CborReader(snapshot.State.Span) { IsCompact = true };
        GC.KeepAlive(log.Table.ReadState(ref reader));
        return watch.Elapsed;
    }

    private static async Task MeasureAsync<TState>(LongLog<TState> log, string which, string folder, int length)
    {
        var path = Path.Combine(folder, $"{which}-{length}.db");
        await using (var store = await log.OpenAsync(o => o.UseSqlite(path)))
        {
            for (var i = 1; i <= length; i++)
            {
                log.Dispatch(store, i);
                if (i % 1_000_000 != 0) continue;
                await store.FlushAsync();
                if (log.Table.HasAuthority) await store.Sync.WhenConfirmedAsync(store.History.LastStamp!.Value);
            }
        }

        for (var round = 0; round < Rounds; round++)
        {
            // Closing saves the state again.
            File.Delete(path + "-state");
            Measure(which, path, $"{which}, whole, folded anew");
            Measure(which, path, $"{which}, whole, with the saved state");
            await OutdateAsync(path, StoreId.Create(log.Table.StoreName, ""));
            Start("history-open", which, path, $"{which}, whole, after an upgrade");
            Console.WriteLine("| | |");
        }

        await using (var store = await log.OpenAsync(o => o.UseSqlite(path))) await store.CutAsync(Everything);
        for (var round = 0; round < Rounds; round++) Measure(which, path, $"{which}, cut");
    }

    /// <summary>Makes a saved state look as if other code had computed it.</summary>
    private static async Task OutdateAsync(string path, StoreId store)
    {
        await using var storage = new SqliteFeedStorage(path);
        await storage.OpenAsync(store);
        var state = (await storage.ReadStateAsync()).ToArray();

        // The hash of the code follows the name of the format, and a checksum ends the record.
        state[32]++;
        SHA256.HashData(state.AsSpan(..^SHA256.HashSizeInBytes), state.AsSpan(^SHA256.HashSizeInBytes..));
        await storage.WriteStateAsync(state);
        await storage.NoteEndAsync(state, storage.End);
    }

    private static void Measure(string which, string path, string name)
    {
        Start("history-open", which, path, name);
        Start("history-sync", which, path);
    }

    private static void Start(params string[] arguments)
    {
        using var child = Process.Start(
            new ProcessStartInfo("dotnet", [typeof(HistoryFigures).Assembly.Location, "throughput", .. arguments]))!;
        child.WaitForExit();
    }
}
