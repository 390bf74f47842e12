using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;

namespace Scuttlegen.Rooms.Tests.Duties;

/// <summary>The work of a room runs as nobody, in scopes that the application prepares.</summary>
public sealed class ScopeTests : AccountRig
{
    private const string Warning = "the rooms of 'Account' run outside of any request";

    private static readonly AsyncLocal<string?> Ambient = new();

    private readonly ConcurrentQueue<(string Work, string? Found)> _seen = [];

    [Theory]
    [InlineData("a device")]
    [InlineData("a call")]
    public async Task No_work_inherits_anything_from_whatever_has_opened_its_room(string opener)
    {
        await DeployAsync(rooms => AddWork(rooms, FindInherited).Services.AddHttpContextAccessor());
        await CloseRoomsAsync();
        _seen.Clear();
        await Task.Run(
            async () =>
            {
                using var activity = new Activity("visit").Start();
                (Ambient.Value, CultureInfo.CurrentCulture) = ("visitor", new CultureInfo("tr-TR"));
                await (opener == "a device" ? OpenAsync("ann") : (Task)Host.ReadAsync(Room, Soon));
                await OrderAsync("bob", Room);
                await Host.RecheckUserAsync("bob", Soon);
                await Host.RefreshAsync(Room, Soon);
                await CloseDevicesAsync();
                await Host.DeleteAsync(Room, Soon);
            },
            Soon);

        Assert.Equal(
            ["authorize", "decision", "deletion", "effect", "mirror", "projection"], _seen.Select(static s => s.Work).Distinct().Order());
        Assert.DoesNotContain(_seen, static seen => seen.Found is not null);
        Assert.Equal(1, Company.Log.Count(LogLevel.Warning, Warning));

        static string? FindInherited(IServiceProvider services) =>
            services.GetRequiredService<IHttpContextAccessor>().HttpContext?.Request.Path.Value ?? Ambient.Value
            ?? Activity.Current?.OperationName ?? (CultureInfo.CurrentCulture.Name == "tr-TR" ? "the culture" : null);
    }

    [Fact]
    public async Task The_hook_gets_the_room_and_only_decisions_and_effects_get_the_author()
    {
        await DeployAsync(rooms => AddWork(rooms, static _ => Ambient.Value)
            .PrepareScope(static async (scope, next) =>
            {
                await Task.Yield();
                Ambient.Value = $"{scope.Room} {scope.UserId}";
                await next();
            })
            .Services.AddHttpContextAccessor());
        await OpenAsync("ann");

        await OrderAsync("bob", Room);

        Assert.Equal(
            ["authorize: mill ", "decision: mill bob", "effect: mill bob", "mirror: mill ", "projection: mill "],
            _seen.Where(static seen => seen.Found != "yard ").Select(static seen => $"{seen.Work}: {seen.Found}").Distinct().Order());
        Assert.Equal(0, Company.Log.Count(LogLevel.Warning, Warning));
    }

    [Fact]
    public async Task Each_room_reaches_the_database_of_its_tenant_and_no_other()
    {
        var clock = new RunningClock();
        await DeployTenantsAsync(clock);
        var (mill, yard) = (await OpenAsync("ann"), await OpenAsync("ann", Other));

        Assert.Null(await DecideAsync(mill, new Placed("a", 2)));
        Assert.Null(await DecideAsync(yard, new Placed("b", 3)));

        // Only the notes in each database can cause these refreshes so soon.
        await Waiting.UntilAsync(() => (mill.State.Articles.Single().Stock, yard.State.Articles.Single().Stock) == (8, 7));
        Assert.Equal((Room, Other), (mill.State.Articles.Single().Name, yard.State.Articles.Single().Name));
        await Waiting.UntilAsync(async () => await CountAsync(Room, "MirrorNote") + await CountAsync(Other, "MirrorNote") == 0);

        // The check of closed rooms notices that one tenant has lost its decisions.
        await CloseDevicesAsync();
        await CloseRoomsAsync();
        await using (var restored = OpenTenant(Other))
            await restored.Database.ExecuteSqlRawAsync("DELETE FROM RoomClaim; DELETE FROM RoomDecision", Soon);
        clock.Jump(TimeSpan.FromSeconds(15));
        Assert.Equal(Other, (await WhenStuckAsync("lacks the decisions")).Room);
        Assert.Single(await Host.ListStuckAsync(Soon));

        Assert.Equal((1, 1), (await CountAsync(Room, "Sales"), await CountAsync(Room, "RoomDecision")));
        await Host.DeleteAsync(Room, Soon);
        Assert.Equal((0, 1), (await CountAsync(Room, "RoomDecision WHERE Content IS NOT NULL"), await CountAsync(Other, "Sales")));
    }

    [Fact]
    public async Task A_tenant_that_hangs_does_not_hold_up_the_mirrors_of_another()
    {
        var (clock, mended, hangs) = (new RunningClock(), new TaskCompletionSource(), false);
        await DeployTenantsAsync(clock, room => room == Room && Volatile.Read(ref hangs) ? mended.Task : Task.CompletedTask);
        var yard = await OpenAsync("ann", Other);
        await Host.RefreshAsync(cancellationToken: Soon);
        Volatile.Write(ref hangs, true);

        foreach (var left in (int[])[9, 8, 7])
        {
            clock.Jump(TimeSpan.FromSeconds(10));
            Assert.Null(await DecideAsync(yard, new Placed($"leaves {left}")));
            await Waiting.UntilAsync(() => yard.State.Articles.Single().Stock == left);
        }

        mended.SetResult();
    }

    [Theory]
    [InlineData("skips", "has not called next")]
    [InlineData("repeats", "has called next twice")]
    [InlineData("catches", "The work has failed.")]
    public async Task Work_fails_if_the_hook_does_not_run_it_once_or_hides_its_failure(string mistake, string message)
    {
        await using var services = new ServiceCollection().BuildServiceProvider();
        var scopes = new RoomScopes(services, async (_, next) =>
        {
            if (mistake != "skips") await next().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (mistake == "repeats") await next();
        });

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(
            () => scopes.RunAsync(Room, userId: null, static _ => throw new InvalidOperationException("The work has failed.")));

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a device")]
    [InlineData("a call")]
    public async Task The_trace_of_an_opening_links_to_its_cause(string opener)
    {
        await DeployAsync(static _ => { });
        await CloseRoomsAsync();
        var started = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = static source => source.Name is StoreTelemetry.ActivitySourceName or "Microsoft.AspNetCore",
            Sample = static (ref _) => ActivitySamplingResult.AllData,
            ActivityStarted = started.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var request = new Activity("request").Start();

        await (opener == "a device" ? OpenAsync("ann") : (Task)Host.ReadAsync(Room, Soon));

        var causes = opener == "a device" ? started.Where(static activity => activity.Kind == ActivityKind.Server) : [request];
        var opening = started.First(activity => activity.OperationName == "open account"
            && activity.Links.Any(link => causes.Any(cause => cause.SpanId == link.Context.SpanId)));
        Assert.Null(opening.ParentId);
    }

    /// <summary>Adds work of each kind, which notes what it finds around itself.</summary>
    private RoomsBuilder<Account> AddWork(RoomsBuilder<Account> rooms, Func<IServiceProvider, string?> find)
    {
        return rooms
            .Authorize((_, _, services) => Task.FromResult(See("authorize", services, (RoomAccess?)new(AccessRole.Writer, "A rep"))))
            .Decide((Proposal<Placed, Account> order, Warehouse db) => See("decision", order.Services, Warehouse.DecideAsync(order, db)))
            .OnConfirmed<Placed>("mail", order => See("effect", order.Services, Task.CompletedTask))
            .Mirror(
                static account => account.Articles,
                (Warehouse db, string room) => See("mirror", Company.Services, Warehouse.Articles(db, room)))
            .AddProjection("watching", _ => new Watching((work, services) => See(work, services, Task.CompletedTask)));

        T See<T>(string work, IServiceProvider services, T result)
        {
            _seen.Enqueue((work, find(services)));
            return result;
        }
    }

    private async Task OrderAsync(string user, string room)
    {
        Assert.Null(await DecideAsync(await OpenAsync(user, room), new Placed("saw")));
        await Waiting.UntilAsync(() => _seen.Select(static seen => seen.Work).Distinct().Count() >= 5);
    }

    /// <summary>The context cannot be created without a tenant.</summary>
    private async Task DeployTenantsAsync(TimeProvider time, Func<string, Task>? prepare = null)
    {
        foreach (var room in (string[])[Room, Other])
        {
            await using var db = OpenTenant(room);
            await db.Database.EnsureCreatedAsync(Soon);
            db.Add(new StockItem { Name = room, Stock = 10 });
            await db.SaveChangesAsync(Soon);
        }

        Company.Configure = (sites, _) => sites.UseSqliteFolder(PathOf("unused")).Services
            .AddSingleton(time)
            .AddScoped<Tenant>()
            .AddDbContext<Warehouse>((services, options) => options.UseSqlite(
                ConnectionOf(services.GetRequiredService<Tenant>().Name ?? throw new InvalidOperationException("There is no tenant."))))
            .AddRooms<AccountStore, Account>(AccountStore.OpenAsync, o => o.UseEd25519(PathOf("server.key")))
            .UseSqliteFolder(PathOf("accounts"))
            .Authorize(static (_, _, _) => Task.FromResult<RoomAccess?>(new RoomAccess(AccessRole.Writer, "A rep")))
            .PrepareScope(async (scope, next) =>
            {
                await (prepare?.Invoke(scope.Room) ?? Task.CompletedTask);
                scope.Services.GetRequiredService<Tenant>().Name = scope.Room;
                await next();
            })
            .Decide<Account, Placed, Warehouse>(Warehouse.DecideAsync)
            .Mirror<Account, Warehouse, int, Article>(static account => account.Articles, Warehouse.Articles);
        Company.Map = static application => application.MapRooms<Account>("/sites")
            .RequireAuthorization(static policy => policy.AddAuthenticationSchemes("Bearer").RequireAuthenticatedUser());
        await Company.StartAsync();
        foreach (var room in (string[])[Room, Other]) await Host.CreateAsync(room, Soon);
    }

    private string ConnectionOf(string tenant) => $"Data Source={PathOf($"tenant-{tenant}.db")}";

    private Warehouse OpenTenant(string tenant) => new(new DbContextOptionsBuilder<Warehouse>().UseSqlite(ConnectionOf(tenant)).Options);

    private async Task<int> CountAsync(string tenant, string table)
    {
        await using var db = OpenTenant(tenant);
        var sql = $"SELECT COUNT(*) AS Value FROM {table}";
        return await db.Database.SqlQueryRaw<int>(sql).SingleAsync(Soon);
    }

    private sealed class Tenant
    {
        public string? Name { get; set; }
    }

    private sealed class Watching(Func<string, IServiceProvider, Task> see) : IRoomProjection<Account>
    {
        public Task WriteAsync(Account state, ProjectionPoint point, IServiceProvider services, CancellationToken token) =>
            see("projection", services);

        public Task DeleteAsync(IServiceProvider services, CancellationToken token) => see("deletion", services);
    }
}
