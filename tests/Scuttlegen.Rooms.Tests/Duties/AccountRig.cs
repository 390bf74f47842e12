using Microsoft.AspNetCore.Builder;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>A host with two accounts beside a warehouse, which has ten saws at first.</summary>
public abstract class AccountRig(string? folder = null) : IAsyncDisposable
{
    protected const string Room = "mill", Other = "yard";

    private readonly Dictionary<string, RoomSet<AccountStore>> _devices = [];

    private protected Company Company { get; } = new(folder);

    private protected Accidents Accidents { get; } = new();

    protected static CancellationToken Soon => Company.Soon;

    /// <summary>The connection string of the warehouse in PostgreSQL; <see langword="null"/> for SQLite.</summary>
    protected string? Postgres { get; set; }

    protected TimeProvider Time { get; set; } = TimeProvider.System;

    protected bool ServesDevices { get; set; } = true;

    protected RoomHost<Account> Host => Company.Services.GetRequiredService<RoomHost<Account>>();

    private protected Store<Account> HostStore => Host.Rooms.List().Single(static room => room.Name == Room).Store;

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await CloseDevicesAsync();
        await Company.DisposeAsync();
    }

    protected static Task<UnappliedCause?> DecideAsync(AccountStore store, params IGossipAction[] actions) =>
        store.Sync.WhenConfirmedAsync(store.Dispatch(actions), Soon);

    /// <summary>Starts the host, in place of a running one.</summary>
    protected async Task DeployAsync(Action<RoomsBuilder<Account>> configure)
    {
        await Company.StopAsync();
        await using (var db = OpenUnwatched())
        {
            if (await db.Database.EnsureCreatedAsync(Soon)) db.Add(new StockItem { Stock = 10 });
            await db.SaveChangesAsync(Soon);
        }

        Company.Configure = (sites, _) => configure(sites.UseSqliteFolder(PathOf($"unused-{Environment.ProcessId}")).Services
            .AddSingleton(Time)
            .AddDbContextPool<Warehouse>(options => Connect(options).AddInterceptors(Accidents))
            .AddRooms<AccountStore, Account>(AccountStore.OpenAsync, o => Company.ConfigureRooms(o).UseEd25519(PathOf("server.key")))
            .UseSqliteFolder(PathOf("accounts"))
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new RoomAccess(AccessRole.Writer, "A rep"))));
        Company.Map = application => application.MapRooms<Account>(ServesDevices ? "/sites" : "/elsewhere")
            .RequireAuthorization(static policy => policy.AddAuthenticationSchemes("Bearer").RequireAuthenticatedUser());
        await Company.StartAsync();
        foreach (var room in (string[])[Room, Other]) await Host.CreateAsync(room, Soon);
    }

    protected string PathOf(string name) => Path.Combine(Company.Folder, name);

    protected void Restore(string from, string to)
    {
        Directory.Move(PathOf(to), PathOf($"{to}.lost-{Guid.NewGuid():N}"));
        Company.Copy(from, to);
    }

    protected async Task<AccountStore> OpenAsync(string user, string room = Room)
    {
        if (!_devices.TryGetValue(user, out var set)) set = _devices[user] = Company.Device<AccountStore>(AccountStore.OpenAsync, user);
        var store = (await set.OpenAsync(room, Soon)).Store;
        await store.Sync.WhenFirstSyncedAsync(Soon);
        return store;
    }

    protected async Task CloseDevicesAsync()
    {
        foreach (var set in _devices.Values) await set.DisposeAsync();
        _devices.Clear();
    }

    /// <summary>Closes both rooms once they have done their work.</summary>
    protected async Task CloseRoomsAsync()
    {
        await Waiting.UntilAsync(async () =>
        {
            foreach (var room in await Host.Parts.Rooms.FindDueAsync("", count: 2))
            {
                using (var use = await Host.Rooms.UseAsync(room.Name, isVisit: true, Soon)) await Waiting.UntilAsync(() => use.Room.IsDone);
                await Host.Rooms.CloseAsync(room.Name);
            }

            return await Host.Parts.Rooms.FindDueAsync("", count: 2) is [] && Host.Rooms.Count == 0;
        });
    }

    protected async Task<IEnumerable<string>> LinesAsync(string room = Room) => (await Host.ReadAsync(room, Soon)).Lines;

    protected Task<List<string>> SalesAsync() => QueryAsync<string>("""SELECT "Order" FROM "Sales" ORDER BY "Id" """);

    protected async Task<List<T>> QueryAsync<T>(string sql)
    {
        await using var db = OpenUnwatched();
        return await db.Database.SqlQueryRaw<T>(sql).ToListAsync(Soon);
    }

    protected async Task RunSqlAsync(string sql)
    {
        await using var db = OpenUnwatched();
        await db.Database.ExecuteSqlRawAsync(sql, Soon);
    }

    protected async Task<StuckWork> WhenStuckAsync(string text)
    {
        IEnumerable<StuckWork> all = [];
        await Waiting.UntilAsync(async () => (all = await Host.ListStuckAsync(Soon)).Any(Fits), () => string.Join(' ', all));
        return all.First(Fits);

        bool Fits(StuckWork work) => (work.Problem + work.Cause).Contains(text, StringComparison.Ordinal);
    }

    protected Task WhenHealthyAsync() => Waiting.UntilAsync(async () => await Host.ListStuckAsync(Soon) is []);

    /// <summary>Opens the warehouse as another program would.</summary>
    private protected Warehouse OpenUnwatched() =>
        new((DbContextOptions<Warehouse>)Connect(new DbContextOptionsBuilder<Warehouse>()).Options);

    private protected async Task<T> InWarehouseAsync<T>(Func<Warehouse, Task<T>> work)
    {
        await using var scope = Company.Services.CreateAsyncScope();
        return await work(scope.ServiceProvider.GetRequiredService<Warehouse>());
    }

    private DbContextOptionsBuilder Connect(DbContextOptionsBuilder options) =>
        Postgres is null ? options.UseSqlite($"Data Source={PathOf("warehouse.db")}") : options.UseNpgsql(Postgres);
}
