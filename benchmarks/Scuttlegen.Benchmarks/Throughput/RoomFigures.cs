using System.Diagnostics;
using System.Globalization;
using Scuttlegen.Nats;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>
/// What a real peer costs at rest over one nats-server, in large rooms and in many rooms, and how soon an update reaches all peers of a
/// room. All peers run in this process. In large rooms, each has a connection of its own.
/// </summary>
internal static class RoomFigures
{
    private const int Updates = 50;
    private static readonly TimeSpan Measured = TimeSpan.FromSeconds(30);

    // New peers of a large room know the others only after some minutes, and send more heartbeats until then.
    private static readonly TimeSpan LongestToSettle = TimeSpan.FromMinutes(6);

    public static async Task RunAsync(string[] counts)
    {
        Console.WriteLine(
            "| peers | rooms | sent, B/s a peer | received, B/s a peer | % of a core a peer | % of a core, server "
            + "| 99 % have an update after, ms |");
        Console.WriteLine("| ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        foreach (var count in counts is [] ? ["3", "30", "150", "1000", "2x10", "2x300", "2x3000"] : counts)
        {
            var numbers = count.Split('x').Select(number => int.Parse(number, CultureInfo.InvariantCulture)).ToArray();
            await MeasureAsync(numbers[0], numbers is [_, var rooms] ? rooms : 1);
        }
    }

    private static async Task MeasureAsync(int peers, int rooms)
    {
        await using var server = await LocalNats.StartAsync();

        // Peers of many rooms share a connection, as in a server or an application with many documents.
        var transports = Enumerable.Range(0, peers).Select(_ => new NatsTransport(new NatsTransportOptions { Url = server.Url })).ToList();
        var stores = new List<CounterStore>();
        for (var room = 0; room < rooms; room++)
        {
            foreach (var transport in transports)
                stores.Add(await CounterStore.OpenAsync(
                o => (o with { Room = $"{room}" }).AllowUnsigned().UseMemory().UseTransport(transport)));
        }

        var watch = Stopwatch.StartNew();
        while (watch.Elapsed < LongestToSettle && stores.Average(static store => store.Peers.Length) < 0.9 * (peers - 1))
            await Task.Delay(1000);
        await Task.Delay(5000);

        var (sent, received) = Count();
        var (own, servers) = (Environment.CpuUsage.TotalTime, server.ProcessorTime);
        watch.Restart();
        await Task.Delay(Measured);
        var seconds = watch.Elapsed.TotalSeconds;
        var (sentLater, receivedLater) = Count();
        var ownShare = (Environment.CpuUsage.TotalTime - own) / watch.Elapsed;
        var serverShare = (server.ProcessorTime - servers) / watch.Elapsed;
        var delay = rooms == 1 ? (await MeasureDelayAsync(stores)).ToString("N0", CultureInfo.InvariantCulture) : "";
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {peers} | {rooms} | {(sentLater - sent) / seconds / stores.Count:N0} | {(receivedLater - received) / seconds / stores.Count:N0} "
            + $"| {100 * ownShare / stores.Count:N3} | {100 * serverShare:N1} | {delay} |"));
        await Task.WhenAll(stores.Select(static store => store.DisposeAsync().AsTask()));
        foreach (var transport in transports) await transport.DisposeAsync();

        (long Sent, long Received) Count() =>
            (stores.Sum(static store => store.Statistics.BytesSent), stores.Sum(static store => store.Statistics.BytesReceived));
    }

    /// <summary>After how many milliseconds 99 % of the peers have an update, as the median of some updates.</summary>
    private static async Task<double> MeasureDelayAsync(List<CounterStore> stores)
    {
        var delays = new List<double>();
        for (var i = 1; i <= Updates; i++)
        {
            var watch = Stopwatch.StartNew();
            stores[i % stores.Count].Dispatch(new Incremented(1));
            while (stores.Count(store => store.Statistics.Updates >= i) < 0.99 * stores.Count) await Task.Delay(1);
            delays.Add(watch.Elapsed.TotalMilliseconds);
            while (!stores.TrueForAll(store => store.Statistics.Updates >= i)) await Task.Delay(10);
        }

        delays.Sort();
        return delays[delays.Count / 2];
    }
}
