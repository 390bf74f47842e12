using System.Diagnostics;
using Scuttlegen.Ed25519;
using Scuttlegen.Rooms.Tests.Postgres;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Instances;

/// <summary>Prints what a room, a connection and an update cost, for <c>docs/how-to/scale-out.md</c>. It needs Linux.</summary>
[Trait("Run", "ByHand")]
public sealed class ClusterFigures(ITestOutputHelper output) : IAsyncDisposable
{
    private const int Rooms = 600, Pairs = 50;

    private readonly OwnServer _server = new(flushes: true);
    private readonly Company _company = new();
    private readonly List<IAsyncDisposable> _devices = [];
    private Instance[] _instances = [];

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_devices.Select(static device => device.DisposeAsync().AsTask()));
        foreach (var instance in _instances) await instance.DisposeAsync();
        await _server.DisposeAsync();
        await _company.DisposeAsync();
    }

    [Fact]
    public async Task Costs()
    {
        _company.Database = (await _server.StartAsync()).Database;
        var host = (await _company.StartAsync()).Host;
        await Task.WhenAll(Enumerable.Range(0, Rooms).Select(number => host.CreateAsync($"site-{number}", Soon)));
        await _company.StopAsync();
        _instances = [new(_company, office: "", isPatient: true), new(_company, office: "", isPatient: true)];
        await Task.WhenAll(_instances.Select(static instance => instance.StartAsync()));
        output.WriteLine("For each: the rooms' instance, the other instance, PostgreSQL.");

        // All rooms open on the first instance. Devices connect to the second one, so every frame takes the longer way.
        _company.Port = _instances[1].Port;
        await OpenAsync(0, 3 * Pairs);
        List<SiteStore> stores = [.. await ConnectAsync(0, Pairs)];
        await WriteAsync(stores, rounds: 40);
        await MeasureAsync("new connection", 4 * Pairs, async () => stores.AddRange(await ConnectAsync(Pairs, 2 * Pairs)));
        await MeasureAsync("second with 300 idle connections", 10, IdleAsync);
        for (var run = 0; run < 3; run++)
            await MeasureAsync("update that a second device sees", Pairs * 20, () => WriteAsync(stores[..(2 * Pairs)], rounds: 20));
        await Task.WhenAll(_devices.Select(static device => device.DisposeAsync().AsTask()));
        await MeasureAsync("second with 150 idle rooms", 10, IdleAsync);
        const int More = Rooms - (3 * Pairs);
        await MeasureAsync("room that opens and gets one update", More, () => OpenAsync(3 * Pairs, More));
        await MeasureAsync("second with 600 idle rooms", 10, IdleAsync);

        static Task IdleAsync() => Task.Delay(TimeSpan.FromSeconds(10), Soon);
    }

    /// <summary>Lets the first of the two devices in each room write once a round. All rooms write at the same time.</summary>
    private static Task WriteAsync(List<SiteStore> stores, int rounds) => Task.WhenAll(stores.Chunk(2).Select(async pair =>
    {
        for (var round = 0; round < rounds; round++) await pair[0].DecideAsync(new Found($"finding {round}"));
        await Waiting.UntilAsync(() => pair[1].ConfirmedState.Findings.Count == pair[0].ConfirmedState.Findings.Count);
    }));

    private async Task OpenAsync(int first, int count)
    {
        foreach (var numbers in Enumerable.Range(first, count).Chunk(50))
            await _instances[0].AskAsync($"write {string.Join(' ', numbers.Select(static number => $"site-{number}"))}");
    }

    private Task<SiteStore[]> ConnectAsync(int firstRoom, int rooms) =>
        Task.WhenAll(Enumerable.Range(2 * firstRoom, 2 * rooms).Select(async number =>
        {
            var (key, user) = (Ed25519Key.Create(), $"user{number}");
            var set = new RoomSet<SiteStore>(
                SiteStore.OpenAsync,
            _company.Address,
            (_, options) => options.UseEd25519(key).UseMemory(),
            _ => Task.FromResult<string?>(Token(user)));
            _devices.Add(set);
            var store = (await set.OpenAsync($"site-{number / 2}", Soon)).Store;
            await store.Sync.WhenUpToDateAsync(Soon);
            return store;
        }));

    private async Task MeasureAsync(string what, int count, Func<Task> work)
    {
        var sizes = await ReadSizesAsync();
        var (times, watch) = (await ReadTimesAsync(), Stopwatch.StartNew());
        await work();
        var seconds = watch.Elapsed;
        var spent = (await ReadTimesAsync()).Zip(times, (after, before) => $"{(after - before) / count:0.000}");
        var grown = (await ReadSizesAsync()).Zip(sizes, (after, before) => $"{(after - before) / count}");
        output.WriteLine($"each {what}: {string.Join(", ", spent)} ms; {string.Join(", ", grown)} bytes; in {seconds.TotalSeconds:0.0} s");
    }

    /// <summary>The working sets after a full collection, and the size of the tables with their indexes.</summary>
    private async Task<long[]> ReadSizesAsync() =>
    [
        .. await Task.WhenAll(_instances.Select(static instance => instance.AskAsync("memory"))),
        (long)(await OwnServer.RunSqlAsync(_server.Database, "SELECT pg_database_size(current_database())"))[0],
    ];

    /// <summary>Milliseconds of processor time. That of the server includes its running and its ended processes.</summary>
    private async Task<double[]> ReadTimesAsync()
    {
        var children = await OwnServer.RunSqlAsync(_server.Database, "SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()");
        return [.. _instances.Select(static instance => TimeOf(instance.Process.Id)), children.Append(_server.ProcessId).Sum(TimeOf)];

        static double TimeOf(object process) => !Directory.Exists($"/proc/{process}") ? 0
            : 10 * File.ReadAllText($"/proc/{process}/stat").Split(") ")[1].Split(' ')[11..15].Sum(ticks => long.Parse(ticks, null));
    }
}
