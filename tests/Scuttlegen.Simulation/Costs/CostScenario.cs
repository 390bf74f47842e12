using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Gossip;
using Scuttlegen.Rooms;
using Scuttlegen.Simulation.Host;
using Scuttlegen.Streams;
using Scuttlegen.Streams.Tests;

namespace Scuttlegen.Simulation.Costs;

/// <summary>
/// Runs production stores without faults, and prints the cost of a virtual second: the turns of one store, and the bytes that the whole
/// process allocates.
/// </summary>
internal sealed class CostScenario(World world)
{
    private const int SecondsToSettle = 30, Seconds = 100;
    private const string Room = "shop";

    private static readonly ClickerPressed Update = new("x");

    public async Task RunAsync()
    {
        await MeasurePairAsync();
        await MeasureRelayAsync();
        await MeasureHostAsync();
    }

    private async Task MeasurePairAsync()
    {
        var network = new InMemoryNetwork();
        await using var writer = await OpenAsync("writer", network.Connect());
        await using var reader = await OpenAsync("reader", network.Connect());
        await MeasureAsync("a writer, idle", writer, static () => { });
        await MeasureAsync("a writer, one update", writer, () => writer.Dispatch(Update));
        await MeasureAsync("a writer, 64 updates at once", writer, () =>
        {
            for (var i = 0; i < 64; i++) writer.Dispatch(Update);
        });
        Assert.Equal(writer.State, reader.State);
    }

    private async Task MeasureRelayAsync()
    {
        using var clock = new SimulatedProcess(world, "network");
        var options = new StreamTransportOptions { TimeProvider = clock };
        var centre = new StreamTransport(options);
        await using var relay = await OpenAsync("relay", centre);
        List<ClickerStore> peers = [];
        for (var i = 0; i < 5; i++)
        {
            var transport = new StreamTransport(options);
            var (own, other) = MemoryDuplex.CreatePair();
            transport.AddConnection(own);
            centre.AddConnection(other);
            peers.Add(await OpenAsync($"peer {i}", transport));
        }

        await MeasureAsync("a relay of five, idle", relay, static () => { });
        await MeasureAsync("a relay of five, one update", relay, () => peers[0].Dispatch(Update));
        Assert.Equal(peers[0].State, peers[^1].State);
        foreach (var peer in peers) await peer.DisposeAsync();
    }

    private async Task MeasureHostAsync()
    {
        using var process = new SimulatedProcess(world, HostDisk.Owner) { WorksAtOnce = true };
        using var disk = await HostDisk.CreateAsync(process, [Room]);
        var services = new ServiceCollection().AddSingleton<TimeProvider>(process).AddSingleton<ILoggerFactory>(process);
        var rooms = services.AddRooms<ShopStore, Shop>(ShopStore.OpenAsync, process.Configure);
        rooms.Configure(static o => o with { Checkpoints = true });
        rooms.Authorize(static async (_, _, _) => new RoomAccess(AccessRole.Writer, "A customer"));
        rooms.Settings.OpenDatabase = _ => Task.FromResult(disk.OpenIn(process));
        var provider = services.BuildServiceProvider();
        var host = await SimulatedHost.StartAsync<Shop>(process, provider);
        List<Task> sessions = [];
        var writer = await EnterAsync("ann");
        var reader = await EnterAsync("bob");
        var room = provider.GetRequiredService<RoomHost<Shop>>().Rooms.List().Single().Store;

        var keys = 0;
        await MeasureAsync("a hosted room of two, idle", room, static () => { });
        await MeasureAsync("a hosted room of two, one update", room, () => writer.Dispatch(new Pasted($"{++keys}", IsKept: true)));
        Assert.Equal($"{keys}", reader.ConfirmedState.Text);
        Assert.DoesNotContain(sessions, static session => session.IsCompleted);

        async Task<ShopStore> EnterAsync(string user)
        {
            var device = new SimulatedDevice<ShopStore>(world, user, () => host, sessions.Add, ShopStore.OpenAsync, static _ => []);
            await device.StartAsync();
            return await device.OpenAsync(Room);
        }
    }

    private ValueTask<ClickerStore> OpenAsync(string name, ITransport transport) =>
        ClickerStore.OpenAsync(options => new SimulatedProcess(world, name).Configure(options).UseTransport(transport));

    private async Task MeasureAsync<TState>(string name, Store<TState> store, Action eachSecond)
    {
        using var clock = new SimulatedProcess(world, "user");
        var counter = store.Driver.Access.Change(static replica => replica.Context.Modules.GetOrAdd(static () => new TurnCounter()));
        await PassAsync(SecondsToSettle);
        counter.Turns = 0;
        var before = GC.GetTotalAllocatedBytes(precise: true);
        await PassAsync(Seconds);
        var bytes = GC.GetTotalAllocatedBytes(precise: true) - before;
        Console.WriteLine(FormattableString.Invariant($"{name}: {(double)counter.Turns / Seconds:F2} turns, {bytes / Seconds} bytes"));

        async Task PassAsync(int seconds)
        {
            for (var second = 0; second < seconds; second++)
            {
                // Not at a full second, where the update would share the turn of a heartbeat.
                await clock.WaitAsync(0.4);
                eachSecond();
                await clock.WaitAsync(0.6);
            }
        }
    }

    private sealed class TurnCounter : Module
    {
        public int Turns { get; set; }

        public override void TurnStored(TimeSpan now) => Turns++;
    }
}
