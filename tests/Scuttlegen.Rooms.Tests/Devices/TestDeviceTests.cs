using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms.Tests.Attachments;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Devices;

public sealed class TestDeviceTests : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-");
    private WebApplication _server = null!;

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseTestServer();
        builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
        builder.Services.AddRoutingCore().AddAuthorization().AddAuthentication().AddCookie();
        builder.Services.AddRooms<SiteStore, Site>(SiteStore.OpenAsync, o => o.UseEd25519($"{_folder}/key"))
            .UseSqliteFolder($"{_folder}/sites")
            .UseAttachmentFolder($"{_folder}/files")
            .Authorize(static (user, _, _) => Task.FromResult<RoomAccess?>(
                new(AccessRole.Writer, user.Identity!.Name ?? "", user.FindAll("role").Select(static role => role.Value))));
        _server = builder.Build();
        _server.MapRooms<Site>("/sites").RequireAuthorization();
        _server.MapGet("/sign-in", static () => Results.SignIn(User("eve")));
        await _server.StartAsync();
        await _server.Services.GetRequiredService<RoomHost<Site>>().CreateAsync("mill");
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Offline_work_and_files_survive_restarts_of_both_sides()
    {
        await using var ann = Connect("ann");
        await using var bob = Connect("bob");
        var store = await ann.OpenAsync("mill", Soon);

        ann.IsOnline = false;
        var photo = await store.AddAsync(new byte[300_000]);
        await store.DispatchAsync([new Found("rust"), new Attached(photo)], Soon);
        await store.ShowsAsync(SyncPhase.Offline);
        await Assert.ThrowsAsync<HttpRequestException>(() => ann.Http.GetAsync(new Uri("/sign-in", UriKind.Relative), Soon));
        await ann.RestartAsync();
        store = await ann.OpenAsync("mill", Soon);
        var ofBob = await bob.OpenAsync("mill", Soon);
        await StopAsync();
        await InitializeAsync();
        await ofBob.DecideAsync(new Found("leak"));
        ann.IsOnline = true;

        await store.Sync.WhenUpToDateAsync(Soon);
        await ofBob.ShowsAsync("leak by bob, rust by ann");
        await ofBob.Attachments.PinAsync(photo, cancellationToken: Soon);
        await ann.DisposeAsync();
        Assert.False(Directory.Exists(ann.Folder));
    }

    [Fact]
    public async Task A_device_has_the_given_claims_or_those_of_its_real_sign_in()
    {
        await using var eve = Connect(user: null);
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => eve.OpenAsync("mill", Soon));
        await eve.RestartAsync();
        await eve.Http.GetStringAsync(new Uri("/sign-in", UriKind.Relative), Soon);
        Assert.NotNull(await (await eve.OpenAsync("mill", Soon)).DecideAsync(new Closed()));

        await using var ann = Connect("ann", new Claim("role", "Inspector"));
        Assert.Null(await (await ann.OpenAsync("mill", Soon)).DecideAsync(new Closed()));
    }

    private TestDevice<SiteStore> Connect(string? user, params Claim[] claims) =>
        new(configure => _server.GetTestServer().CreateHandler(configure), "/sites", SiteStore.OpenAsync, user, claims);

    private async Task StopAsync()
    {
        await _server.StopAsync();
        await _server.DisposeAsync();
    }
}
