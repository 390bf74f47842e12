using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Users;

/// <summary>Ann signs in with ASP.NET Core Identity at its defaults.</summary>
public sealed class IdentityTests : IAsyncLifetime
{
    private static readonly Claim Member = new("site", "harbour");

    private readonly Company _company = new();
    private readonly RunningClock _time = new();
    private readonly CookieContainer _cookies = new();

    public async ValueTask InitializeAsync()
    {
        _company.Configure = (rooms, services) =>
        {
            services.AddSingleton<TimeProvider>(_time);
            services.AddDbContext<IdentityDbContext>(o => o.UseSqlite($"Data Source={_company.Folder}/users.db;Pooling=false"));
            services.AddIdentity<IdentityUser, IdentityRole>().AddEntityFrameworkStores<IdentityDbContext>();
            rooms.Authorize(static (user, room, _) =>
                Task.FromResult(user.HasClaim("site", room) ? new RoomAccess(AccessRole.Writer, user.Identity!.Name!) : null));
        };
        _company.Map = static application =>
        {
            application.MapRooms<Site>("/sites").RequireAuthorization();
            application.MapGet("/in", static async (SignInManager<IdentityUser> signIns) =>
                await signIns.SignInAsync((await signIns.UserManager.FindByIdAsync("17"))!, isPersistent: true));
            application.MapGet("/out", static (SignInManager<IdentityUser> signIns) => signIns.SignOutAsync());
        };
        await _company.StartAsync("harbour");
        await using var scope = _company.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<IdentityDbContext>().Database.EnsureCreatedAsync(Soon);
        await scope.ServiceProvider.GetRequiredService<UserManager<IdentityUser>>().CreateAsync(new("ann") { Id = "17" });
        await ChangeAsync(static (users, ann) => users.AddClaimAsync(ann, Member));
        await VisitAsync("in");
    }

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task Signing_out_ends_the_connection_until_the_next_sign_in()
    {
        await using var device = Device("laptop");
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        await VisitAsync("out");
        await store.ShowsAsync(SyncPhase.SignedOut);
        await VisitAsync("in");
        await store.ShowsAsync(SyncPhase.UpToDate);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_new_security_stamp_ends_the_connection_until_the_next_sign_in(bool isRechecked)
    {
        await using var device = Device("laptop");
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        await ChangeAsync(static (users, ann) => users.UpdateSecurityStampAsync(ann));
        if (isRechecked) await _company.Host.RecheckUserAsync("17", Soon);
        else _time.FireTimers(HostParts<Site>.RecheckInterval);
        await store.ShowsAsync(SyncPhase.SignedOut);

        var verdict = store.DecideAsync(new Found("rust"));
        await VisitAsync("in");
        Assert.Null(await verdict);
    }

    [Fact]
    public async Task A_lost_claim_reaches_the_connection_when_it_reaches_requests()
    {
        await using var device = Device("laptop");
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        await ChangeAsync(static (users, ann) => users.RemoveClaimAsync(ann, Member));
        _time.DaysAhead = 31.0 / 24 / 60;
        _time.FireTimers(HostParts<Site>.RecheckInterval);
        await store.ShowsAsync(SyncPhase.LockedOut);
    }

    [Fact]
    public async Task The_cookie_of_a_removed_device_stays_out_after_its_renewal()
    {
        await using var phone = Device("phone");
        await _company.Host.RemoveDeviceAsync((await phone.OpenAsync("harbour", Soon)).Store.Source.Peer, Soon);
        await phone.DisposeAsync();
        var first = _cookies.GetAllCookies().Single().Value;
        _time.DaysAhead = 31.0 / 24 / 60;
        await VisitAsync("sites");
        Assert.NotEqual(first, _cookies.GetAllCookies().Single().Value);
        await using (var thief = Device("thief"))
            await Assert.ThrowsAsync<UnauthorizedAccessException>(() => thief.OpenAsync("harbour", Soon));

        await VisitAsync("in");
        await using var bought = Device("bought");
        await bought.OpenAsync("harbour", Soon);
    }

    private RoomSet<SiteStore> Device(string name) =>
        _company.Device(name, static () => null, o => o with { ConfigureWebSocket = socket => socket.Cookies = _cookies });

    private async Task VisitAsync(string path)
    {
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = _cookies, UseProxy = false });
        using var answer = await browser.GetAsync(new Uri($"http://127.0.0.1:{_company.Port}/{path}"), Soon);
    }

    private async Task ChangeAsync(Func<UserManager<IdentityUser>, IdentityUser, Task<IdentityResult>> change)
    {
        await using var scope = _company.Services.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<IdentityUser>>();
        Assert.True((await change(users, (await users.FindByIdAsync("17"))!)).Succeeded);
    }
}
