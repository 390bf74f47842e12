using System.Security.Claims;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Sync;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Users;

/// <summary>Ann signs in with tokens. Their claim <c>may</c> says what she may do.</summary>
public sealed class TokenUserTests(PostgreSqlServer server) : IAsyncDisposable
{
    private const string Room = "harbour", Name = "Ann Example";

    private readonly Company _company = new();
    private readonly List<IAsyncDisposable> _devices = [];
    private volatile bool _isMember = true;

    private RoomHost<Site> Host => _company.Host;

    public async ValueTask DisposeAsync()
    {
        await CloseDevicesAsync();
        await _company.DisposeAsync();
    }

    [Theory]
    [InlineData("phone", -60)]
    [InlineData("phone", 60)]
    [InlineData("laptop", -60)]
    public async Task A_weaker_sign_in_takes_nothing_from_another_connection(string device, int age)
    {
        await StartAsync();
        var laptop = await EnterAsync("laptop", Issue("inspect"));
        await EnterAsync(device, Issue("read", age));
        Assert.Null(await laptop.DecideAsync(new Closed()));
    }

    [Fact]
    public async Task An_absent_device_keeps_no_right_alive()
    {
        await StartAsync();
        await EnterAsync("phone", Issue("inspect", age: 60));
        await StartAsync();
        var laptop = await EnterAsync("laptop", Issue("write"));
        await Host.RecheckUserAsync("ann", Soon);
        Assert.NotNull(await laptop.DecideAsync(new Closed()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Given_claims_replace_those_of_all_present_tokens(bool usesPostgres)
    {
        if (usesPostgres) _company.Database = await server.CreateDatabaseAsync();
        await StartAsync();

        // The provider's clock is ahead, so the time does not show that this token is out of date.
        var token = Issue("write", age: -60);
        var laptop = await EnterAsync("laptop", token);
        await Host.RecheckAsync(MadeByJob(), Soon);
        Assert.Null(await laptop.DecideAsync(new Found("rust")));
        await Host.RecheckAsync(MadeByJob(new Claim("name", Name)), Soon);
        Assert.Equal(AccessRole.None, (await Host.ReadAsync(Room, Soon)).Access.RoleOf(laptop.Source.Peer));
        await laptop.ShowsAsync(SyncPhase.LockedOut);

        await StartAsync();
        await RefusedAsync("phone", token);
        await RefusedAsync("tablet", Issue("write", age: 60));
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        http.DefaultRequestHeaders.Authorization = new("Bearer", token);
        using var file = await http.GetAsync(new Uri($"http://127.0.0.1:{_company.Port}/sites/{Room}/files/any"), Soon);
        Assert.Contains("may not enter", await file.Content.ReadAsStringAsync(Soon), StringComparison.Ordinal);
        await EnterAsync("watch", Issue("read"));
        await Host.RecheckAsync(MadeByJob(new Claim("name", Name), new Claim("may", "inspect")), Soon);
        Assert.Null(await (await EnterAsync("laptop", token)).DecideAsync(new Closed()));
    }

    [Fact]
    public async Task A_recheck_warns_of_the_claims_that_it_takes_away()
    {
        await StartAsync();
        await EnterAsync("laptop", Issue("write"));
        await Host.RecheckAsync(MadeByJob(), Soon);
        await Host.RecheckAsync(MadeByJob(new Claim("name", "Ann B."), new Claim("may", "inspect")), Soon);
        Assert.Equal(0, _company.Log.Count(LogLevel.Warning, "RecheckAsync"));

        await Host.RecheckAsync(MadeByJob(new Claim("name", "Ann B.")), Soon);
        Assert.Equal(1, _company.Log.Count(LogLevel.Warning, "lacks them: may. "));
    }

    [Theory]
    [InlineData("user")]
    [InlineData("room")]
    public async Task A_job_takes_access_and_gives_it_back_at_once(string by)
    {
        await StartAsync();
        var laptop = await EnterAsync("laptop", Issue("write"));
        _isMember = false;
        Assert.Equal("ann", await RecheckAsync());
        await Host.DispatchAsync(Room, new Found("secret"), Soon);
        await laptop.ShowsAsync(SyncPhase.LockedOut);
        Assert.Empty(laptop.State.Findings);

        // The device itself would ask again after a minute.
        _isMember = true;
        await RecheckAsync();
        await laptop.ShowsAsync("secret by ").WaitAsync(TimeSpan.FromSeconds(45), Soon);
        Assert.Null(await laptop.DecideAsync(new Found("rust")));
        Assert.Empty(await Host.RecheckUserAsync("bob", Soon));
        await Assert.ThrowsAsync<KeyNotFoundException>(() => Host.RecheckRoomAsync("nowhere", Soon));

        async Task<string> RecheckAsync() => by == "user"
            ? Assert.Single(await Host.RecheckUserAsync("ann", Soon)).Id
            : Assert.Single(await Host.RecheckRoomAsync(Room, Soon));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Users_that_were_stored_without_an_index_keep_their_persons_under_a_new_issuer(bool usesPostgres)
    {
        if (usesPostgres) _company.Database = await server.CreateDatabaseAsync();
        await StartAsync();
        var person = PersonOf(await EnterAsync("laptop", Issue("write")));
        await Host.Parts.Database.ExecuteAsync("DROP TABLE account; DROP TABLE sign_in; DROP TABLE replaced_claims");
        await StartAsync(static user => user.FindFirstValue("name"));

        var token = Issue("write", issuer: "new", subject: "17");
        Assert.Null(await (await EnterAsync("laptop", token)).DecideAsync(new Found("rust")));
        Assert.Equal(person, PersonOf(await EnterAsync("phone", token)));
        var found = Assert.Single(await Host.FindUserAsync(Name, Soon));
        Assert.Equal((person, 2, Room), (found.Person, found.Devices.Length, Assert.Single(found.Rooms)));
    }

    [Fact]
    public async Task Namesakes_of_two_issuers_differ_until_the_application_joins_them()
    {
        await StartAsync();
        var first = PersonOf(await EnterAsync("laptop", Issue("write")));
        var second = PersonOf(await EnterAsync("phone", Issue("write", issuer: "new")));
        Assert.NotEqual(first, second);
        Assert.Empty(await Host.DevicesOfAsync(MadeByJob(), Soon));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Host.DeleteUserAsync("ann", Soon));

        await StartAsync(static user => user.FindFirstValue(ClaimTypes.NameIdentifier));
        SiteStore[] stores = [await EnterAsync("laptop", Issue("write", issuer: "new")), await EnterAsync("phone", Issue("write"))];
        Assert.Equal([first, second], stores.Select(PersonOf));
        Assert.Equal(2, (await Host.DeleteUserAsync("ann", Soon)).Length);
        foreach (var store in stores) await store.ShowsAsync(SyncPhase.LockedOut);
    }

    [Fact]
    public async Task Users_with_one_subject_differ_if_the_application_says_so()
    {
        await StartAsync(static user => user.FindFirstValue("may"));
        Assert.NotEqual(PersonOf(await EnterAsync("laptop", Issue("write"))), PersonOf(await EnterAsync("phone", Issue("read"))));
    }

    [Fact]
    public async Task After_a_deletion_and_a_cut_no_file_of_the_host_has_the_name()
    {
        await StartAsync();
        var token = Issue("inspect");
        await EnterAsync("phone", token, "mill");
        await StartAsync();
        var laptop = await EnterAsync("laptop", token);
        await Host.RecheckAsync(MadeByJob(new Claim("name", Name), new Claim("may", "inspect")), Soon);
        Assert.NotEmpty(FindName());

        var deleted = Assert.Single(await Host.DeleteUserAsync("ann", Soon));
        Assert.Equal([Room, "mill"], deleted.Rooms);
        foreach (var room in deleted.Rooms) await Host.CutAsync(room, new() { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero }, Soon);
        await laptop.ShowsAsync(SyncPhase.LockedOut);
        await RefusedAsync("tablet", token);
        Assert.Empty(await Host.FindUserAsync("ann", Soon));
        Assert.Empty(FindName());

        Assert.Null(await (await EnterAsync("watch", Issue("write", age: -2))).DecideAsync(new Found("rust")));

        string[] FindName() => Array.FindAll(
            Directory.GetFiles(Path.Combine(_company.Folder, "sites"), "*.db*", SearchOption.AllDirectories),
            static path => Path.GetExtension(path) is ".db" or ".db-wal" && Holds(path));

        static bool Holds(string path)
        {
            using var file = new StreamReader(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete));
            return file.ReadToEnd().Contains(Name, StringComparison.Ordinal);
        }
    }

    private static PeerId PersonOf(SiteStore store) => store.State.Access.PersonOf(store.Source.Peer).Id;

    private static ClaimsPrincipal MadeByJob(params Claim[] claims) =>
        new(new ClaimsIdentity([new Claim(ClaimTypes.NameIdentifier, "ann"), .. claims], "job"));

    private static string Issue(string may, int age = 0, string issuer = "company", string subject = "ann") =>
        new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = issuer,
            Claims = new Dictionary<string, object> { ["sub"] = subject, ["name"] = Name, ["may"] = may },
            IssuedAt = DateTime.UtcNow.AddSeconds(-age),
            SigningCredentials = new SigningCredentials(TokenKey, SecurityAlgorithms.HmacSha256),
        });

    /// <summary>Closes all devices, and starts the host again.</summary>
    private async Task StartAsync(Func<ClaimsPrincipal, string?>? identify = null)
    {
        await CloseDevicesAsync();
        await _company.StopAsync();
        _company.Configure = (rooms, services) =>
        {
            services.Configure<JwtBearerOptions>("Bearer", static jwt =>
            {
                jwt.MapInboundClaims = true;
                jwt.TokenValidationParameters.ValidIssuers = ["new"];
            });
            if (identify is not null) rooms.IdentifyUsers(identify);
            rooms.Authorize((user, _, _) => Task.FromResult<RoomAccess?>((_isMember ? user.FindFirstValue("may") : null) switch
            {
                "read" => new(AccessRole.Reader, Name),
                "write" => new(AccessRole.Writer, Name),
                "inspect" => new(AccessRole.Writer, Name, "Inspector"),
                _ => null,
            }));
        };
        await _company.StartAsync(Room, "mill");
    }

    /// <summary>Devices with one name share only their key, so each opening waits for the host.</summary>
    private async Task<SiteStore> EnterAsync(string device, string token, string room = Room)
    {
        var tab = Guid.NewGuid();
        var set = new RoomSet<SiteStore>(
            SiteStore.OpenAsync,
            _company.Address,
            (name, o) => _company.OptionsOf(device, $"{tab}{name}", o),
            _ => Task.FromResult<string?>(token));
        _devices.Add(set);
        return (await set.OpenAsync(room, Soon)).Store;
    }

    private Task<UnauthorizedAccessException> RefusedAsync(string device, string token) =>
        Assert.ThrowsAsync<UnauthorizedAccessException>(() => EnterAsync(device, token));

    private async Task CloseDevicesAsync()
    {
        foreach (var device in _devices) await device.DisposeAsync();
        _devices.Clear();
    }
}
