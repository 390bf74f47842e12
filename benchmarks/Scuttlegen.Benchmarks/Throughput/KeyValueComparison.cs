using System.Diagnostics;
using System.Threading.Channels;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>One update over NATS, beside a plain message, and beside a put and a watch of JetStream's key-value store.</summary>
internal sealed class KeyValueComparison(LocalNats server, Func<Task> write, ChannelReader<long> received)
{
    private const int Samples = 3000, Writers = 64, WritesInBurst = 300;

    private long _written, _received;

    private TimeSpan ProcessorTime => Environment.CpuUsage.TotalTime + server.ProcessorTime;

    /// <summary>Runs each contender in a process of its own.</summary>
    public static async Task RunAllAsync()
    {
        Console.WriteLine($"| | median delay, µs | processor µs at 1,000 a second | updates a second, {Writers} writers |");
        foreach (var name in NatsContenders.Names)
        {
            var start = new ProcessStartInfo("dotnet", [typeof(KeyValueComparison).Assembly.Location, "throughput", "key-value", name]);

            // Threads that spin would hide the work.
            start.Environment["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0";
            using var contender = Process.Start(start)!;
            await contender.WaitForExitAsync();
            if (contender.ExitCode != 0) throw new InvalidOperationException($"The contender '{name}' has failed.");
        }
    }

    public static async Task RunAsync(string name)
    {
        var counts = Channel.CreateBounded<long>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });
        await using var server = await LocalNats.StartAsync();
        await using var contenders = new NatsContenders(server.Url, count => counts.Writer.TryWrite(count));
        var comparison = new KeyValueComparison(server, await contenders.OpenAsync(name), counts.Reader);
        Console.WriteLine($"| {name} | {await comparison.MeasureAsync().WaitAsync(TimeSpan.FromMinutes(5))} |");
    }

    private async Task<string> MeasureAsync()
    {
        // The first of each warms up.
        await MeasureDelayAsync();
        await MeasureCostAsync(seconds: 15);
        var costs = new List<double>();
        for (var i = 0; i < 3; i++) costs.Add(await MeasureCostAsync(seconds: 3));
        var delay = await MeasureDelayAsync();
        await MeasureRateAsync(seconds: 1);
        return FormattableString.Invariant($"{delay:N0} | {costs.Order().ElementAt(1):N0} | {await MeasureRateAsync(seconds: 3):N0}");
    }

    /// <summary>The median time until one write is both acknowledged and received, in microseconds.</summary>
    private async Task<double> MeasureDelayAsync()
    {
        var delays = new List<double>();
        for (var watch = Stopwatch.StartNew(); delays.Count < Samples; watch.Restart())
        {
            await write();
            await ReceiveAsync(1);
            delays.Add(watch.Elapsed.TotalMicroseconds);
        }

        return delays.Order().ElementAt(Samples / 2);
    }

    /// <summary>The processor time of writer, server and reader for one of 1,000 writes a second, in microseconds.</summary>
    private async Task<double> MeasureCostAsync(int seconds)
    {
        var (before, writes) = (ProcessorTime, new Task[seconds * 1000]);

        // A timer is too coarse: it would send the writes in batches.
        await Task.Factory.StartNew(WriteEachMillisecond, default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await Task.WhenAll(writes);
        await ReceiveAsync(writes.Length);
        return (ProcessorTime - before).TotalMicroseconds / writes.Length;

        void WriteEachMillisecond()
        {
            for (var (next, watch) = (0, Stopwatch.StartNew()); next < writes.Length;)
            {
                if (next > watch.ElapsedMilliseconds) Thread.Sleep(1);
                else writes[next++] = write();
            }
        }
    }

    private async Task<double> MeasureRateAsync(int seconds)
    {
        var (watch, bursts) = (Stopwatch.StartNew(), 0);
        for (; watch.Elapsed.TotalSeconds < seconds; bursts++)
        {
            await Task.WhenAll(Enumerable.Range(0, Writers).Select(_ => Task.Run(WriteBurstAsync)));
            await ReceiveAsync(Writers * WritesInBurst);
        }

        return bursts * Writers * WritesInBurst / watch.Elapsed.TotalSeconds;

        async Task WriteBurstAsync()
        {
            for (var i = 0; i < WritesInBurst; i++) await write();
        }
    }

    private async Task ReceiveAsync(int more)
    {
        for (_written += more; _received < _written;) _received = await received.ReadAsync();
    }
}
