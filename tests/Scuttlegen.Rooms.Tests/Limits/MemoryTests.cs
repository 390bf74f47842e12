using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Limits;

public sealed class MemoryTests(PostgreSqlServer server)
{
    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Old_updates_leave_the_memory_and_still_reach_effects_and_new_devices(bool usesPostgres)
    {
        await using var company = new Company { Database = usesPostgres ? await server.CreateDatabaseAsync() : null };
        var handled = new System.Collections.Concurrent.ConcurrentQueue<WeakReference>();
        company.Configure = (rooms, _) =>
        {
            rooms.Settings.MaxLoadedBytes = 20_000;
            rooms.OnConfirmed<Dropped>("count", call =>
            {
                handled.Enqueue(new WeakReference(call.Action));
                return Task.CompletedTask;
            });
        };
        await company.StartAsync("mill");
        await using (var ann = company.Device("ann-laptop"))
        {
            var store = (await ann.OpenAsync("mill", Soon)).Store;
            await store.DecideAsync(new Found("rust"));
            Assert.NotNull(await store.DecideAsync(new Closed()));
            for (var i = 0; i < 300; i++) await store.DecideAsync(new Dropped(new('x', i % 50 == 0 ? 9000 : 200)));
        }

        await Waiting.UntilAsync(() => handled.Count == 300 && Measure() is { Updates: < 50, Bytes: < 20_000, Rejections: 1 });
        GC.Collect();
        Assert.DoesNotContain(handled.Take(250), static action => action.IsAlive);
        await ReadsAllAsync("bob-phone");

        await company.StopAsync();
        await company.StartAsync();
        await company.Host.ReadAsync("mill", Soon);
        Assert.InRange(Measure().Updates, 0, 60);
        await ReadsAllAsync("tom-phone");

        LoadedLog Measure() => LoadedLog.Of(company.Host.Rooms.List()[0].Store);

        async Task ReadsAllAsync(string name)
        {
            await using var device = company.Device(name);
            var store = (await device.OpenAsync("mill", Soon)).Store;
            Assert.Equal("rust by ann", store.ConfirmedState.ToString());
            Assert.Equal(300, store.History.Count(static update => update.Action is Dropped));
        }
    }

    [Fact]
    public async Task A_room_that_is_never_idle_frees_its_memory_too()
    {
        await using var company = await new Company().StartAsync("mill");
        await using var ann = company.Device("ann-laptop");
        var store = (await ann.OpenAsync("mill", Soon)).Store;
        var room = company.Host.Rooms.List()[0].Store;
        var most = 0;
        LoadedLog.Watch(room, loaded => most = Math.Max(most, loaded.Updates));

        // The room's inbox fills while its store is locked.
        var verdict = LoadedLog.WhileLocked(room, () =>
        {
            for (var i = 0; i < 350; i++) store.Dispatch(new Dropped(new('x', 20_000)));
            var last = store.DecideAsync(new Found("rust"));
            store.FlushAsync(Soon).AsTask().Wait(Soon);
            return last;
        });
        Assert.Null(await verdict);
        Assert.InRange(most, 1, 250);
    }
}
