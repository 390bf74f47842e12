using System.Collections.Concurrent;
using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen;
using Scuttlegen.Rooms;
using Scuttlegen.Tables;

namespace ReleaseProgram;

/// <summary>
/// A host with checkpoints beside a database, on a free loopback port. It has a decision, a mirror, a schedule, an effect that answers, and
/// a projection of rows. Its members take and return only types of .NET, so that a later version can call them in the assembly of a
/// release.
/// </summary>
/// <param name="folder">The folder for its files.</param>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> to keep the rooms in the folder too.</param>
public sealed class DepotHost(string folder, string? database) : IAsyncDisposable
{
    /// <summary>The schema in PostgreSQL, or else the folder of the rooms.</summary>
    public const string Place = "depots";

    private const string Route = "/depots";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private WebApplication? _application;
    private volatile bool _isReachable = true;

    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>The calls of the decision and the effect, as <c>decide ROOM NAME</c> and <c>charge ROOM NAME</c>.</summary>
    public ConcurrentQueue<string> Calls { get; } = [];

    /// <summary>The names for which the decision throws, or the effect throws after its answer, as in <c>charge NAME</c>.</summary>
    public string[] Failing { get; set; } = [];

    public Action<WebApplicationBuilder>? ConfigureBuilder { get; set; }

    public Action<WebApplication>? ConfigureApplication { get; set; }

    /// <summary>While this is off, devices that try to connect stay offline.</summary>
    public bool IsReachable { get => _isReachable; set => _isReachable = value; }

    public Uri Origin => new(Application.Urls.Single());

    public string Address => $"ws://{Origin.Authority}{Route}";

    private WebApplication Application => _application ??= Build();

    private RoomHost<Depot> Rooms => Application.Services.GetRequiredService<RoomHost<Depot>>();

    /// <summary>Starts the host, and creates the rooms that it lacks.</summary>
    public async Task StartAsync()
    {
        await UseOfficeAsync(static office => office.CreateAsync());
        await Application.StartAsync();
        foreach (var room in Site.Rooms) await CreateAsync(room);
    }

    public Task CreateAsync(string room) => Rooms.CreateAsync(room).WaitAsync(Patience);

    public Task<bool> DeleteAsync(string room) => Rooms.DeleteAsync(room).WaitAsync(Patience);

    public Task DeleteUserAsync(string user) => Rooms.DeleteUserAsync(user).WaitAsync(Patience);

    /// <summary>Replaces the user's claims by some that <c>Authorize</c> refuses.</summary>
    public Task DismissAsync(string user) => Rooms.RecheckAsync(UserOf(user, "dismissed")).WaitAsync(Patience);

    public Task ResumeAsync() => Rooms.ResumeAsync().WaitAsync(Patience);

    public Task RefreshAsync() => Rooms.RefreshAsync().WaitAsync(Patience);

    public async Task<bool> HasReturnAsync() => (await Rooms.ListReturnsAsync()).Any(static device => device.HasReturned);

    public Task ReserveAsync(string room, string name, string user) => DispatchAsync(room, new Reserved(name, 1), user);

    public Task RemindAsync(string room, string name, TimeSpan after) =>
        DispatchAsync(room, new Reminder(name, Time.GetUtcNow() + after).PrepareAdd(), user: null);

    /// <summary>Writes ten remarks, which make a checkpoint due.</summary>
    public async Task FillAsync(string room)
    {
        for (var i = 0; i < 10; i++) await DispatchAsync(room, new Remarked((i == 0 ? "🦊" : "n").PadRight(28_000, '.')), user: null);
    }

    /// <summary>Cuts the log up to now, and erases nothing. Returns whether there was anything to cut.</summary>
    public async Task<bool> CutAsync(string room) =>
        await Rooms.CutAsync(room, new CutOptions { OlderThan = TimeSpan.Zero }).WaitAsync(Patience) is not null;

    /// <summary>Renames the room's last part in the database. Before the host has started, that leaves a note for its mirror.</summary>
    public Task RenameAsync(string room, string name) => UseOfficeAsync(async office =>
    {
        (await office.Items.Where(item => item.Room == room).OrderBy(static item => item.Id).LastAsync()).Name = name;
        await office.SaveChangesAsync();
    });

    /// <summary>The confirmed states of all rooms, and the bookings and projected rows in the database.</summary>
    public async Task<string[]> DescribeAsync()
    {
        List<string> lines = [];
        await foreach (var room in Rooms.ListAsync()) lines.AddRange((await Rooms.ReadAsync(room).WaitAsync(Patience)).Describe(room));
        await UseOfficeAsync(async office =>
        {
            object[] rows = [.. await office.Bookings.ToListAsync(), .. await office.Reservations.ToListAsync()];
            lines.AddRange(rows.Select(static row => $"{row}").Order(StringComparer.Ordinal));
        });
        return [.. lines];
    }

    /// <summary>The reservations in the history of each room, also those before checkpoints, with their users and verdicts.</summary>
    public async Task<string[]> ReadHistoryAsync()
    {
        List<string> lines = [];
        foreach (var room in Site.Rooms)
        {
            await foreach (var decided in Rooms.ReadHistoryAsync(room))
            {
                if (decided.Update.Action is not Reserved reserved) continue;
                var verdict = decided.Rejection is { } cause ? DepotDevice.Describe(cause) : "accepted";
                lines.Add($"{room} {reserved.Name} by {decided.UserId} at {decided.DecidedAt:O}: {verdict}");
            }
        }

        return [.. lines];
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _application, null) is not { } application) return;
        if (application.Lifetime.ApplicationStarted.IsCancellationRequested) await application.StopAsync();
        await application.DisposeAsync();
    }

    private static ClaimsPrincipal UserOf(string id, string role) =>
        new(new ClaimsIdentity([new Claim("sub", id), new Claim("role", role)], "token", "sub", "role"));

    private WebApplication Build()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var office = $"Data Source={Path.Combine(folder, "office.db")};Pooling=false";
        AddRooms(builder.Services.AddRoutingCore().AddSingleton(Time).AddDbContext<DepotOffice>(options => options.UseSqlite(office)));
        ConfigureBuilder?.Invoke(builder);
        var application = builder.Build();
        application.Use(SignInAsync);
        application.MapRooms<Depot>(Route);
        ConfigureApplication?.Invoke(application);
        return application;
    }

    private void AddRooms(IServiceCollection services)
    {
        var rooms = services.AddRooms<DepotStore, Depot>(DepotStore.OpenAsync, static options => SiteHost.UseKeys(options, 1))
            .Configure(static options => options with { Checkpoints = true })
            .Authorize(static (user, _, _) =>
                Task.FromResult(user.IsInRole("fitter") ? new RoomAccess(AccessRole.Writer, user.Identity!.Name!) : null))
            .Mirror(
                static depot => depot.Parts,
                static (DepotOffice office, string room) =>
                    office.Items.Where(item => item.Room == room).Select(item => new Part(item.Id, item.Name, item.Left)),
                static (StockItem item) => item.Room)
            .Decide((Proposal<Reserved, Depot> proposal, DepotOffice office) =>
            {
                Call("decide", proposal.Room, proposal.Action.Name);
                return office.DecideAsync(proposal);
            })
            .OnConfirmed<Booked>("charge", async booked =>
            {
                await booked.DispatchAsync(new Charged(booked.Action.Name));
                Call("charge", booked.Room, booked.Action.Name);
            })
            .Schedule("remind", static depot => depot.Reminders.Select(static row => (row.Time, new Reminded(row.Name))))
            .ProjectRows(
                static (DepotOffice office) => office.Reservations,
                static depot => depot.Reservations,
                static (room, row) => new ReservationRow(room, row.Name, row.Charges));
        if (database is null) rooms.UseSqliteFolder(Path.Combine(folder, Place));
        else rooms.UsePostgres(database, Place);
    }

    private void Call(string handler, string room, string name)
    {
        Calls.Enqueue($"{handler} {room} {name}");
        if (Failing.Contains($"{handler} {name}")) throw new IOException("The other service is down.");
    }

    /// <summary>Takes the bearer token as the user's id.</summary>
    private Task SignInAsync(HttpContext context, RequestDelegate next)
    {
        if (!IsReachable && context.Request.Path.StartsWithSegments(Route))
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return Task.CompletedTask;
        }

        var id = context.Request.Query["access_token"].FirstOrDefault() ?? context.Request.Headers.Authorization.ToString().Split(' ')[^1];
        if (id.Length > 0) context.User = UserOf(id, "fitter");
        return next(context);
    }

    private async Task UseOfficeAsync(Func<DepotOffice, Task> use)
    {
        await using var scope = Application.Services.CreateAsyncScope();
        await use(scope.ServiceProvider.GetRequiredService<DepotOffice>());
    }

    private async Task DispatchAsync(string room, IGossipAction action, string? user)
    {
        if (await Rooms.DispatchAsync(room, [action], user).WaitAsync(Patience) is { } cause)
            throw new InvalidOperationException($"The room '{room}' has rejected {action}: {cause}");
    }
}
