using System.Diagnostics;
using System.Globalization;
using Scuttlegen.Nats;

namespace Scuttlegen.Benchmarks.Throughput;

/// <summary>Archives in NATS JetStream: how fast a new peer gets a log from one, and how many rooms a server or cluster carries.</summary>
internal static class ArchiveThroughput
{
    private const int Count = 1_000_000;
    private const int Rounds = 5;

    /// <summary>Compares how long a new peer takes to get a log from the archive and from the peer that wrote it.</summary>
    public static async Task RunAsync()
    {
        await using var nats = await LocalNats.StartAsync(1);
        List<TimeSpan> fromPeer = [], fromArchive = [];
        await using (var author = await CounterStore.OpenAsync(
            o => o.AllowUnsigned().UseMemory().UseNats(nats.Url, new NatsArchiveOptions())))
        {
            for (var i = 0; i < Count; i++) author.Dispatch(new Incremented(i));
            await FlushAsync(author);

            // The first round compiles the code.
            for (var round = 0; round <= Rounds; round++) fromPeer.Add(await JoinAsync(o => o.UseNats(nats.Url)));
        }

        for (var round = 0; round <= Rounds; round++) fromArchive.Add(await JoinAsync(o => o.UseNats(nats.Url, new NatsArchiveOptions())));
        Throughput.Header();
        Throughput.Report("from the peer that wrote them", Count, fromPeer[1..]);
        Throughput.Report("from the archive, with no other peer", Count, fromArchive[1..]);
    }

    /// <summary>Opens many rooms, writes in each, and reads each again from the archive alone.</summary>
    /// <param name="rooms">How many rooms.</param>
    /// <param name="servers">How many servers. Each stream is kept on all of them, up to three.</param>
    public static async Task RunRoomsAsync(int rooms, int servers)
    {
        await using var nats = await LocalNats.StartAsync(servers);
        var archive = new NatsArchiveOptions { Replicas = Math.Min(servers, 3), Timeout = TimeSpan.FromMinutes(1) };
        var watch = Stopwatch.StartNew();
        await VisitAsync(nats, archive, rooms, static async store =>
        {
            for (var i = 1; i <= 10; i++) store.Dispatch(new Incremented(i));
            await FlushAsync(store);
        });
        var written = watch.Elapsed;
        watch.Restart();
        await VisitAsync(nats, archive, rooms, static async store => await UntilAsync(store, 10));
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {rooms:N0} | {servers} | {written.TotalSeconds:N0} s | {watch.Elapsed.TotalSeconds:N0} s | {nats.Memory / 1048576.0:N0} MiB |"));
    }

    /// <summary>Opens all rooms over one connection, and keeps them open until each is done.</summary>
    private static async Task VisitAsync(LocalNats nats, NatsArchiveOptions archive, int rooms, Func<CounterStore, Task> visit)
    {
        await using var transport = new NatsTransport(new NatsTransportOptions { Url = nats.Url, Archive = archive });
        var stores = new CounterStore[rooms];
        await Parallel.ForAsync(0, rooms, new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (i, cancel) =>
        {
            stores[i] = await CounterStore.OpenAsync(
                o => (o with { Room = i.ToString(CultureInfo.InvariantCulture) }).AllowUnsigned().UseMemory().UseNats(transport), cancel);
            await visit(stores[i]);
        });
        await Parallel.ForEachAsync(stores, static async (store, _) => await store.DisposeAsync());
    }

    private static async Task<TimeSpan> JoinAsync(Func<StoreOptions, StoreOptions> connect)
    {
        var watch = Stopwatch.StartNew();
        await using var newcomer = await CounterStore.OpenAsync(o => connect(o.AllowUnsigned().UseMemory()));
        await UntilAsync(newcomer, Count);
        return watch.Elapsed;
    }

    private static async Task UntilAsync(CounterStore store, int updates)
    {
        var complete = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = store.Subscribe(_ => Check(), Delivery.Batched);
        Check();
        await complete.Task;

        void Check()
        {
            if (store.Statistics.Updates == updates) complete.TrySetResult();
        }
    }

    /// <summary>Waits until the archive has everything. A cluster needs some time before it takes anything.</summary>
    private static async Task FlushAsync(CounterStore store)
    {
        for (var attempt = 0; ; attempt++)
        {
            try
            {
                await store.FlushAsync();
                return;
            }
            catch (IOException) when (attempt < 600)
            {
                // Nothing tells when the cluster has a leader, so ask again.
                await Task.Delay(100);
            }
        }
    }
}
