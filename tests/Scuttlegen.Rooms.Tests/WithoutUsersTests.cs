using System.Net;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Rooms.Tests.Instances;
using Scuttlegen.Sync;
using Scuttlegen.Rooms.Tests.Postgres;
using Scuttlegen.Tests.Shared;
using Scuttlegen.Tests;
using ServerPeer.Tests;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

[GossipAction("scribbled")]
public sealed partial record Scribbled(string Text);

public sealed record Wall(string Text)
{
    public static Wall Initial { get; } = new("");
}

[GossipStore(typeof(Wall), Name = "wall", StateVersion = 1)]
public sealed partial class WallStore
{
    [Reducer]
    public static Wall Add(Wall wall, Scribbled action) => new(wall.Text + action.Text);
}

/// <summary>Rooms whose state has no access control. Ordinary stores connect to them, without a sign-in.</summary>
public sealed class WithoutUsersTests(PostgreSqlServer server) : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scuttlegen-rooms-").FullName;
    private readonly RunningClock _time = new();
    private WebApplication? _application;
    private Action<RoomsBuilder<Wall>>? _configure;
    private volatile Func<string, AccessRole?> _roleIn = static _ => AccessRole.Writer;

    private RoomHost<Wall> Host => _application!.Services.GetRequiredService<RoomHost<Wall>>();

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            await _application.StopAsync();
            await _application.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_recheck_of_the_room_puts_a_peer_out()
    {
        await StartAsync();
        await using var ann = await ConnectAsync("ann", "hall");
        await ann.Sync.WhenUpToDateAsync(Soon);
        _roleIn = static _ => null;
        Assert.Empty(await Host.RecheckRoomAsync("hall", Soon));
        await ann.ShowsAsync(SyncPhase.Offline);
    }

    [Fact]
    public async Task The_host_keeps_each_rooms_updates_for_peers_that_come_later()
    {
        await StartAsync();
        await using (var ann = await ConnectAsync("ann", "hall"))
        {
            ann.Dispatch(new Scribbled("hello"));
            await Waiting.UntilAsync(() => ann.Sync.Status.PendingCount == 0);
            Assert.Equal(ann.Source, Assert.Single(Host.PeersIn("hall")).Source);
            Assert.Empty(Host.PeersIn("yard"));
        }

        await using var bob = await ConnectAsync("bob", "hall");
        await Waiting.UntilAsync(() => bob.State.Text == "hello");
        await using var eve = await ConnectAsync("eve", "yard");
        await eve.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal("", eve.State.Text);
    }

    [Fact]
    public async Task A_forbidden_room_looks_like_one_that_does_not_exist()
    {
        _roleIn = static room => room switch { "yard" => null, "broken" => throw new TimeoutException(), _ => AccessRole.Writer };
        await StartAsync();
        Assert.Equal(HttpStatusCode.SwitchingProtocols, await KnockAsync("hall"));
        Assert.Equal(HttpStatusCode.NotFound, await KnockAsync("yard"));
        Assert.Equal(HttpStatusCode.NotFound, await KnockAsync("attic"));
        Assert.Equal(HttpStatusCode.NotFound, await KnockAsync("No.Name"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await KnockAsync("broken"));
    }

    [Fact]
    public async Task A_reader_cannot_write_until_the_next_check_makes_it_a_writer()
    {
        _roleIn = static _ => AccessRole.Reader;
        await StartAsync();
        await using var ann = await ConnectAsync("ann", "hall");
        await ann.Sync.WhenUpToDateAsync(Soon);
        await ann.DispatchAsync(new Scribbled("a"), Soon);
        await ann.FlushAsync(Soon);
        await Host.DispatchAsync("hall", new Scribbled("h"), Soon);
        await Waiting.UntilAsync(() => ann.State.Text.Length == 2);
        Assert.Equal("h", (await Host.ReadAsync("hall", Soon)).Text);

        _roleIn = static _ => AccessRole.Writer;
        _time.FireTimers(HostParts<Wall>.RecheckInterval);
        await Waiting.UntilAsync(async () => (await Host.ReadAsync("hall", Soon)).Text.Length == 2);
    }

    [Fact]
    public async Task Peers_of_two_instances_share_a_room()
    {
        var database = await server.CreateDatabaseAsync();
        _configure = rooms => rooms.UsePostgres(database).JoinCluster(Ports.Reserve());
        await StartAsync();
        await using var first = _application!;
        await using var ann = await ConnectAsync("ann", "hall");
        await StartAsync();
        await using var bob = await ConnectAsync("bob", "hall");
        ann.Dispatch(new Scribbled("a"));
        bob.Dispatch(new Scribbled("b"));
        await Waiting.UntilAsync(() => ann.State.Text.Length == 2 && bob.State.Text.Length == 2);
        await first.StopAsync(Soon);
    }

    [Fact]
    public async Task The_name_of_a_deleted_room_stays_closed_to_its_peers()
    {
        await StartAsync();
        await Host.DeleteAsync("hall", Soon);
        await Assert.ThrowsAsync<InvalidOperationException>(() => Host.CreateAsync("hall", Soon));
        Assert.Equal(HttpStatusCode.NotFound, await KnockAsync("hall"));
    }

    [Fact]
    public async Task A_path_without_the_room_says_what_is_missing()
    {
        var mistake = await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync("/walls"));
        Assert.Contains("AccessControl", mistake.Message, StringComparison.Ordinal);
    }

    private async Task StartAsync(string pattern = "/walls/{room}")
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var rooms = builder.Services.AddRoutingCore().AddSingleton<TimeProvider>(_time)
            .AddRooms<WallStore, Wall>(WallStore.OpenAsync, o => o.UseEd25519(Path.Combine(_folder, "server.key")))
            .UseSqliteFolder(_folder)
            .Authorize((_, room, _) => Task.FromResult(_roleIn(room) is { } role ? new RoomAccess(role, "Anybody") : null));
        _configure?.Invoke(rooms);
        _application = builder.Build();
        _application.MapRooms<Wall>(pattern);
        await _application.StartAsync();
        foreach (var room in new[] { "hall", "yard" }) await Host.CreateAsync(room);
    }

    private Uri AddressOf(string room) => new($"ws://{new Uri(_application!.Urls.Single()).Authority}/walls/{room}");

    private ValueTask<WallStore> ConnectAsync(string name, string room) => WallStore.OpenAsync(
        o => (o with { Room = room }).UseEd25519(Path.Combine(_folder, $"{name}.key")).WithoutOwner().UseMemory()
                .UseWebSocket(AddressOf(room).ToString()),
            Soon);

    private async Task<HttpStatusCode> KnockAsync(string room)
    {
        using var socket = new ClientWebSocket { Options = { CollectHttpResponseDetails = true } };
        await socket.ConnectAsync(AddressOf(room), Soon).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return socket.HttpStatusCode;
    }
}
