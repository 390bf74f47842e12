using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Ed25519;
using Scuttlegen.Encryption;
using Scuttlegen.Streams;
using Scuttlegen.Sync;
using Scuttlegen.Tests;
using Scuttlegen.Tests.Shared;

namespace Scuttlegen.AspNetCore.Tests.Sync;

/// <summary>Each phase of the sync status, over the WebSockets of a web server.</summary>
public sealed class PhaseTests : SyncTest, IAsyncLifetime
{
    private NotesServer _server = null!;

    // The server answers all requests with this status, unless it is 0.
    private volatile int _answer;

    public async ValueTask InitializeAsync() => _server = await NotesServer.StartAsync(application =>
    {
        application.Use((context, next) =>
            _answer is not 0 and var status ? Task.FromResult(context.Response.StatusCode = status) : next());
        application.MapGossip().AllowAnonymous();
    });

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    /// <summary>Each phase lasts until the test takes its next step, so the speed of the machine does not matter.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_device_reaches_each_phase_while_the_process_of_its_server_is_killed_and_restarted(bool hasAuthority)
    {
        using var server = new SeatServer(hasAuthority);
        using var keys = new RoomKeyRing(SeatServer.RoomKeyOf(1));
        using var key = Ed25519Key.Create();
        await using Store<Seats> device =
            hasAuthority ? await ConfirmedSeatStore.OpenAsync(Join, Cancel) : await SeatStore.OpenAsync(Join, Cancel);
        var synced = device.Sync.WhenFirstSyncedAsync(Cancel);
        var status = device.Sync.Status;
        Assert.Equal((SyncPhase.Offline, false, null), (status.Phase, status.HasSynced, status.LastContact));

        await using (var refusing = server.Start(answer: 401))
        {
            await TellAsync(refusing, "take 1");
            await ShowsAsync(device, SyncPhase.SignedOut);
            await TellAsync(refusing, "answer 403");
            await ShowsAsync(device, SyncPhase.LockedOut);
            refusing.Kill();
        }

        var before = DateTimeOffset.UtcNow;
        await using (var restarted = server.Start())
        {
            await restarted.SeesAsync("listening");
            status = await ShowsAsync(device, SyncPhase.CatchingUp);
            Assert.False(status.HasSynced || synced.IsCompleted);
            Assert.True(status.LastContact >= before);

            await TellAsync(restarted, "unmute");
            await ShowsAsync(device, static status => status is { Phase: SyncPhase.UpToDate, HasSynced: true });
            await synced;
            Assert.Equal([1], device.State.Taken);

            await TellAsync(restarted, "rotate");
            await TellAsync(restarted, "take 2");
            await ShowsAsync(device, SyncPhase.Stalled);
            keys.Add(SeatServer.RoomKeyOf(2));
            await SyncAsync(device);
            Assert.Equal([1, 2], device.State.Taken);
            restarted.Kill();
        }

        Assert.True((await ShowsAsync(device, SyncPhase.Offline)).HasSynced);
        device.Dispatch([new SeatTaken(3)]);
        await ShowsAsync(device, static status => status is { Phase: SyncPhase.Offline, PendingCount: 1 });

        await using var upgraded = server.Start(version: 2);
        await TellAsync(upgraded, "unmute");
        await ShowsAsync(device, static status => status is { Phase: SyncPhase.UpToDate, PendingCount: 0 });
        await TellAsync(upgraded, "require");
        await ShowsAsync(device, SyncPhase.UpgradeRequired);

        StoreOptions Join(StoreOptions options) => (options with { Genesis = server.Genesis, Gossip = SeatServer.Gossip })
            .UseEd25519(key).UseRoomKeys(keys).UseMemory()
            .UseWebSocket(server.Address, configure: static tcp => tcp with { ReconnectDelayMax = TimeSpan.FromMilliseconds(500) });

        static async Task TellAsync(SampleProcess process, string command)
        {
            await process.SayAsync(command);
            await process.SeesAsync($"done: {command}");
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_last_refusal_of_the_server_stays_until_a_connection_succeeds(bool hasTwoMedia)
    {
        _answer = 401;
        await using var host = await OpenAsync(_server.Transport);
        var other = new InMemoryNetwork().Connect();
        other.Disconnect();
        await using var client = await SeatStore.OpenAsync(
            o => hasTwoMedia ? Configure(o).UseTransports(o => Dial(o), o => o.UseTransport(other)) : Dial(Configure(o)), Cancel);
        await ShowsAsync(client, SyncPhase.SignedOut);
        _answer = 403;
        await ShowsAsync(client, SyncPhase.LockedOut);
        _answer = 401;
        await ShowsAsync(client, SyncPhase.SignedOut);

        _answer = 503;
        var status = await ShowsAsync(client, static status => status.Detail.Contains("'503'", StringComparison.Ordinal));
        Assert.Equal((SyncPhase.SignedOut, ConnectionRefusal.Unauthenticated), (status.Phase, client.Health.Disconnection!.Refusal));

        _answer = 0;
        await ShowsAsync(client, SyncPhase.UpToDate);
        _answer = 503;
        await Assert.Single(_server.Transport.Connections).DisposeAsync();
        await ShowsAsync(client, SyncPhase.Offline);
    }

    [Fact]
    public async Task A_refusal_is_shown_when_the_other_medium_fails_later()
    {
        _answer = 403;
        var (other, log) = (new InMemoryNetwork().Connect(), new LogRecorder());
        await using var client = await SeatStore.OpenAsync(
            o => Configure(o with { LoggerFactory = log }).UseTransports(o => o.UseTransport(other), o => Dial(o)), Cancel);

        // The first refusal was passed on before the second attempt began.
        await Eventually.Holds(() => log.Count(Microsoft.Extensions.Logging.LogLevel.Trace, "status 403") >= 2);
        Assert.Equal(SyncPhase.Offline, client.Sync.Status.Phase);
        other.Disconnect();
        await ShowsAsync(client, SyncPhase.LockedOut);
    }

    [Fact]
    public async Task A_site_with_cookies_signs_the_peer_out_instead_of_redirecting_it()
    {
        await using var site = await NotesServer.StartAsync(
            static application => application.MapGossip().RequireAuthorization(),
            configure: static builder =>
            {
                builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
                builder.Services.AddAuthorization().AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie();
            });
        await using var client = await SeatStore.OpenAsync(o => Configure(o).UseWebSocket(site.Gossip.ToString()), Cancel);
        await ShowsAsync(client, SyncPhase.SignedOut);
    }

    [Fact]
    public async Task A_revoked_key_is_locked_out_and_a_reader_or_a_key_without_a_role_is_not()
    {
        Genesis = Genesis.Create(Owner);
        await using var host = await OpenAsync(_server.Transport, new InMemoryFeedStorage(Owner));
        await using var client = await DialAsync();
        await SyncAsync(client);
        host.Dispatch(new AccessGranted(client.Source.Peer, AccessRole.Reader));
        await SyncAsync(client);

        host.Dispatch(new AccessRevoked(client.Source.Peer));
        await ShowsAsync(client, SyncPhase.LockedOut);
        host.Dispatch(new AccessGranted(client.Source.Peer, AccessRole.Writer));
        await ShowsAsync(client, SyncPhase.UpToDate);
    }

    [Fact]
    public async Task An_unknown_kind_requires_an_upgrade_only_if_a_writer_uses_it()
    {
        Genesis = Genesis.Create(Owner);
        await using var host = await OpenAsync(_server.Transport, new InMemoryFeedStorage(Owner));
        await using var client = await DialAsync();
        await using var later = await LaterSeatStore.OpenAsync(o => Dial(Configure(o)), Cancel);
        later.DispatchUnchecked(new SeatPainted(1));
        await SyncAsync(later);
        await SyncAsync(client);
        Assert.Single(client.History);

        host.Dispatch(new AccessGranted(later.Source.Peer, AccessRole.Writer));
        Assert.Contains("'seat.painted'", (await ShowsAsync(client, SyncPhase.UpgradeRequired)).Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("requires version 2")]
    [InlineData("cannot read the snapshot")]
    public async Task An_owner_can_require_an_upgrade(string reason)
    {
        await using var host = await LaterSeatStore.OpenAsync(
            o => Configure(o, new InMemoryFeedStorage(Owner)).UseTransport(_server.Transport), Cancel);
        host.Dispatch(new MinimumVersionRaised(2));
        if (reason.Contains("snapshot", StringComparison.Ordinal)) await host.CutAsync(Everything, Cancel);

        await using var client = await DialAsync();
        var status = await ShowsAsync(client, status => status.Detail.Contains(reason, StringComparison.Ordinal));
        Assert.Equal((SyncPhase.UpgradeRequired, false), (status.Phase, status.HasSynced));
    }

    [Fact]
    public async Task A_missing_room_key_stalls_the_peer_unless_only_a_stranger_uses_it()
    {
        Genesis = Genesis.Create(Owner);
        await using var host = await SeatStore.OpenAsync(
            o => Configure(o, new InMemoryFeedStorage(Owner))
                .UseRoomCipher(static _ => new TestCipher(1, 1))
                .UseTransport(_server.Transport),
            Cancel);
        host.Dispatch(new SeatTaken(1));
        await using var stranger = await SeatStore.OpenAsync(
            o => Dial(Configure(o).UseRoomCipher(static _ => new TestCipher(2, 3, 1))), Cancel);
        stranger.DispatchUnchecked(new SeatTaken(2));
        await SyncAsync(stranger);

        var keys = new TestCipher(3, 2);
        await using var client = await SeatStore.OpenAsync(o => Dial(Configure(o).UseRoomCipher(_ => keys)), Cancel);
        Assert.False((await ShowsAsync(client, SyncPhase.Stalled)).HasSynced);

        keys.Add(1);
        Assert.True((await ShowsAsync(client, SyncPhase.UpToDate)).HasSynced);
        Assert.Equal(1, client.Statistics.BatchesUndecryptable);
    }

    private StoreOptions Dial(StoreOptions options) => options.UseWebSocket(
        _server.Gossip.ToString(),
        configure: static tcp => tcp with
        {
            ReconnectDelayMin = TimeSpan.FromMilliseconds(10),
            ReconnectDelayMax = TimeSpan.FromMilliseconds(20),
        });

    private ValueTask<SeatStore> DialAsync() => SeatStore.OpenAsync(o => Dial(Configure(o)), Cancel);
}
