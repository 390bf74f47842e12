using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Rooms.Tests.Duties;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests;
using ServerPeer.Tests;

namespace Scuttlegen.Rooms.Tests.Mirrors;

public sealed class TenantNoteTests(PostgreSqlServer server) : AccountRig
{
    private const string Restock = """UPDATE "Items" SET "Stock" = 3""";

    private readonly RunningClock _clock = new();
    private Func<string, Task> _prepare = static _ => Task.CompletedTask;
    private int _queries;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_tenant_without_rooms_keeps_no_notes_and_refreshes_nobody(bool inPostgres)
    {
        if (inPostgres) Postgres = await server.CreateDatabaseAsync();
        await StartAsync();
        await using var db = Connect(inPostgres ? await server.CreateDatabaseAsync() : $"Data Source={PathOf("other.db")}");
        await db.Database.EnsureCreatedAsync(Soon);
        var before = _queries;

        for (var round = 0; round < 2; round++)
        {
            var began = _clock.GetTimestamp();
            await db.Add(new StockItem()).Context.SaveChangesAsync(Soon);
            await db.Database.ExecuteSqlRawAsync(Restock, Soon);
            await Waiting.UntilAsync(async () =>
            {
                _clock.Jump(TimeSpan.FromMilliseconds(100));
                return !await db.Set<MirrorNote>().AnyAsync(Soon);
            });
            Assert.True(_clock.GetElapsedTime(began) > TimeSpan.FromSeconds(10), "Another host has had no time to read the notes.");
        }

        Assert.Equal(before, _queries);
    }

    [Fact]
    public async Task Another_spelling_of_a_connection_string_reaches_the_rooms()
    {
        await StartAsync();
        await using var db = Connect($"Filename={PathOf("warehouse.db")}");

        await db.Database.ExecuteSqlRawAsync(Restock, Soon);
        await Waiting.UntilAsync(() => HostStore.State.Articles[1].Stock == 3);
        await db.Add(new StockItem()).Context.SaveChangesAsync(Soon);
        await Waiting.UntilAsync(() => HostStore.State.Articles.Count == 2);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_suspended_tenant_does_not_stop_the_mirrors_of_a_shared_database(bool hangs)
    {
        await StartAsync();
        var resumed = new TaskCompletionSource();
        _prepare = room => room != Room ? Task.CompletedTask : hangs ? resumed.Task : throw new InvalidOperationException("Suspended.");

        await InWarehouseAsync(static db => db.Add(new StockItem()).Context.SaveChangesAsync(Soon));

        await Waiting.UntilAsync(async () => (await Host.ReadAsync(Other, Soon)).Articles.Count == 2);
        resumed.SetResult();
    }

    [Fact]
    public async Task Slow_scopes_are_prepared_together_and_one_that_has_failed_is_not_awaited_for_long()
    {
        await StartAsync();
        var (time, entered) = (new FakeTimeProvider(), 0);
        var lookup = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var services = new ServiceCollection().AddLogging().AddSingleton<TimeProvider>(time).BuildServiceProvider();
        var contexts = new RoomContexts(typeof(Warehouse), new RoomScopes(Company.Services, PrepareAsync), services);
        await contexts.GroupAsync([Room], Soon);

        var first = contexts.GroupAsync(["a", "b", Room], Soon);
        await Waiting.UntilAsync(() => entered == 2);
        lookup.SetException(new TimeoutException());
        Assert.Equal([Room], Assert.Single(await first));

        lookup = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var second = contexts.GroupAsync(["a", Room], Soon);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal([Room], Assert.Single(await second));

        lookup.SetResult();
        await Waiting.UntilAsync(async () => Assert.Single(await contexts.GroupAsync(["a", "b", Room], Soon)).Count() == 3);

        async Task PrepareAsync(RoomScope scope, Func<Task> next)
        {
            if (scope.Room != Room)
            {
                Interlocked.Increment(ref entered);
                await lookup.Task;
            }

            await next();
        }
    }

    private Warehouse Connect(string address)
    {
        var options = new DbContextOptionsBuilder<Warehouse>().AddInterceptors(Company.Services.GetRequiredService<ChangeInterceptor>());
        return new Warehouse((Postgres is null ? options.UseSqlite(address) : options.UseNpgsql(address)).Options);
    }

    private async Task StartAsync()
    {
        Time = _clock;
        await DeployAsync(rooms => rooms
            .PrepareScope(async (scope, next) =>
            {
                await _prepare(scope.Room);
                await next();
            })
            .Mirror(static account => account.Articles, (Warehouse db, string room) =>
            {
                if (room == Other) Interlocked.Increment(ref _queries);
                return Warehouse.Articles(db, room);
            }));
        await OpenAsync("ann");
        await OpenAsync("ann", Other);
        await InWarehouseAsync(static db => db.Items.ExecuteUpdateAsync(static set => set.SetProperty(item => item.Stock, 9), Soon));
        await Waiting.UntilAsync(async () => await QueryAsync<Guid>("""SELECT "Id" FROM "MirrorNote" """) is []);
        await Host.RefreshAsync(cancellationToken: Soon);
    }
}
