using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms;

namespace ReleaseProgram;

/// <summary>
/// A host of rooms on a free loopback port, with attachments, two effects and a projection. Its members take and return only types of .NET,
/// so that a later version can call them in the assembly of a release.
/// </summary>
/// <param name="folder">The folder for its files.</param>
/// <param name="database">The connection string of PostgreSQL; <see langword="null"/> to keep the rooms in the folder too.</param>
public sealed class SiteHost(string folder, string? database) : IAsyncDisposable
{
    public const string Mail = "mail";

    /// <summary>This name has characters that are escaped in the key of its cursor.</summary>
    public const string Audit = "audit/all findings";

    private const string Route = "/sites";
    private const string Issuer = "company";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private WebApplication? _application;
    private volatile bool _isReachable = true;

    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>Handles the effects. It gets the call, as <c>EFFECT ROOM FINDING</c>, and its key.</summary>
    public Func<string, string, CancellationToken, Task> Handle { get; set; } = static (_, _, _) => Task.CompletedTask;

    public Func<ClaimsPrincipal, bool> MayEnter { get; set; } = static _ => true;

    public Action<WebApplicationBuilder>? ConfigureBuilder { get; set; }

    public Action<WebApplication>? ConfigureApplication { get; set; }

    /// <summary>While this is off, devices that try to connect stay offline.</summary>
    public bool IsReachable { get => _isReachable; set => _isReachable = value; }

    public Uri Origin => new(_application!.Urls.Single());

    public string Address => $"ws://{Origin.Authority}{Route}";

    private RoomHost<Site> Rooms => _application!.Services.GetRequiredService<RoomHost<Site>>();

    /// <summary>Starts the host, and creates the rooms that it lacks.</summary>
    public async Task StartAsync()
    {
        await using (var office = new SiteOffice(folder)) await office.Database.EnsureCreatedAsync();
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        AddRooms(builder.Services.AddRoutingCore().AddSingleton(Time).AddScoped(_ => new SiteOffice(folder)));
        ConfigureBuilder?.Invoke(builder);
        _application = builder.Build();
        _application.Use(SignInAsync);
        _application.MapRooms<Site>(Route);
        ConfigureApplication?.Invoke(_application);
        await _application.StartAsync();
        foreach (var room in Site.Rooms) await Rooms.CreateAsync(room);
    }

    public Task AddAsync(string room, string finding) => DispatchAsync(room, new Found(finding));

    public Task BanAsync(string room, string text) => DispatchAsync(room, new TextBanned(text));

    /// <summary>Cuts the log up to now. Returns whether there was anything to cut.</summary>
    public async Task<bool> CutAsync(string room, bool forgets)
    {
        var options = new CutOptions { OlderThan = TimeSpan.Zero };
        return await Rooms.CutAsync(room, forgets ? options with { Remember = TimeSpan.Zero } : options).WaitAsync(Patience) is not null;
    }

    public Task<bool> EraseAsync(string room, string file) => Rooms.EraseAsync(room, Attachment.Parse(file, null)).WaitAsync(Patience);

    public Task<bool> RemoveDeviceAsync(int number) => Rooms.RemoveDeviceAsync(WorkshopRoom.PeerOf(number)).WaitAsync(Patience);

    public async Task<string[]> DevicesOfAsync(string user) =>
        [.. (await Rooms.DevicesOfAsync(UserOf(user))).Select(static device => $"{device.Key} at {device.LastConnected:O}")];

    public Task RecheckAsync(string user) => Rooms.RecheckAsync(UserOf(user)).WaitAsync(Patience);

    public Task ResumeAsync() => Rooms.ResumeAsync().WaitAsync(Patience);

    /// <summary>The confirmed states of all rooms.</summary>
    public async Task<string[]> DescribeAsync()
    {
        List<string> lines = [];
        await foreach (var room in Rooms.ListAsync())
        {
            var site = await Rooms.ReadAsync(room).WaitAsync(Patience);
            lines.AddRange(await SiteText.DescribeAsync(room, site, photo => Rooms.OpenAttachmentAsync(room, photo)));
        }

        return [.. lines];
    }

    /// <summary>The findings of a room in the projected table.</summary>
    public string[] ReadRows(string room)
    {
        using var office = new SiteOffice(folder);
        return [.. office.Findings.Where(row => row.Room == room).OrderBy(static row => row.Number).Select(static row => row.Text)];
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _application, null) is not { } application) return;
        await application.StopAsync();
        await application.DisposeAsync();
    }

    internal static StoreOptions UseKeys(StoreOptions options, int number) =>
        (options.Room == Site.EncryptedRoom ? options.UseRoomKey(Identities.RoomKey()) : options).UseEd25519(Identities.KeyOf(number));

    private static ClaimsPrincipal UserOf(string id, params Claim[] claims) =>
        new(new ClaimsIdentity([new Claim("sub", id, null, Issuer), .. claims], "token", "name", "role"));

    private void AddRooms(IServiceCollection services)
    {
        var rooms = services.AddRooms<SiteStore, Site>(SiteStore.OpenAsync, static options => UseKeys(options, 1))
            .UseAttachmentFolder(Path.Combine(folder, "photos"))
            .Authorize((user, _, _) =>
                Task.FromResult(MayEnter(user) ? new RoomAccess(AccessRole.Writer, user.Identity!.Name!, "Inspector") : null))
            .Project(
                static (SiteOffice office) => office.Findings,
                static (room, site) => site.Findings.Select((text, number) => new FindingRow(room, number, text)));
        if (database is null) rooms.UseSqliteFolder(Path.Combine(folder, "sites"));
        else rooms.UsePostgres(database);
        foreach (var name in new[] { Mail, Audit })
            rooms.OnConfirmed<Found>(name, found => Handle($"{name} {found.Room} {found.Action.Text}", found.Key, found.CancellationToken));
    }

    /// <summary>Takes the bearer token as the user's id. The user's name is that id in capitals.</summary>
    private Task SignInAsync(HttpContext context, RequestDelegate next)
    {
        if (!IsReachable && context.Request.Path.StartsWithSegments(Route))
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return Task.CompletedTask;
        }

        var id = context.Request.Query["access_token"].FirstOrDefault() ?? context.Request.Headers.Authorization.ToString().Split(' ')[^1];
        if (id.Length > 0) context.User = UserOf(id, new Claim("name", id.ToUpperInvariant()));
        return next(context);
    }

    private async Task DispatchAsync(string room, IGossipAction action)
    {
        if (await Rooms.DispatchAsync(room, action).WaitAsync(Patience) is { } cause)
            throw new InvalidOperationException($"The room '{room}' has rejected {action}: {cause}");
    }
}
