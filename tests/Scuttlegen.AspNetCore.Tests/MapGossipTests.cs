using System.Net;
using System.Net.WebSockets;
using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>Peers that gossip with a web application over WebSockets.</summary>
public sealed class MapGossipTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static ValueTask<NotesStore> DialAsync(
        Uri address, Func<StreamTransportOptions, StreamTransportOptions>? configure = null) =>
        NotesStore.OpenAsync(o => o.UseTcp(dial: [address.ToString()], configure: configure).AllowUnsigned().UseMemory(), Cancel);

    private static async Task<WebSocketException> ConnectAsync(Uri address, string origin)
    {
        using var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", origin);
        return await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(address, Cancel));
    }

    [Fact]
    public async Task Peers_converge_over_the_server()
    {
        await using var server = await NotesServer.StartAsync(MapOpen);
        await using var one = await DialAsync(server.Gossip);
        await using var two = await DialAsync(server.Gossip);
        one.Dispatch(new NoteWritten("one"));
        two.Dispatch(new NoteWritten("two"));
        server.Store.Dispatch(new NoteWritten("server"));
        await Eventually.Holds(() => new[] { one, two, server.Store }.All(static store => store.State.Texts.Count == 3));
        Assert.Equal(one.State.Texts, two.State.Texts);
        Assert.Equal(one.State.Texts, server.Store.State.Texts);
    }

    [Fact]
    public async Task A_server_that_restarts_is_dialled_again()
    {
        var server = await NotesServer.StartAsync(MapOpen);
        var port = server.Address.Port;
        await using var peer = await DialAsync(
            server.Gossip, static tcp => tcp with { ReconnectDelayMax = TimeSpan.FromMilliseconds(200) });
        await Eventually.Holds(() => peer.Peers.Length == 1);

        // The server stops although the peer would stay.
        await server.DisposeAsync().AsTask().WaitAsync(TimeSpan.FromSeconds(20), Cancel);
        peer.Dispatch(new NoteWritten("offline"));
        await using var again = await NotesServer.StartAsync(MapOpen, port);
        await Eventually.Holds(() => again.Store.State.Texts is ["offline"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_server_that_its_visitors_leave_logs_no_warning(bool leaveBeforeItStops)
    {
        using var log = new LogRecorder();
        var server = await NotesServer.StartAsync(
            MapOpen, configure: builder => builder.Logging.AddProvider(log));
        await using var peer = await DialAsync(server.Gossip);
        await Eventually.Holds(() => server.Store.Peers.Length == 1);
        if (leaveBeforeItStops)
        {
            await peer.DisposeAsync();
            await Eventually.Holds(() => server.Store.Health.Disconnection is { IsFailure: false });
        }

        await server.DisposeAsync();
        Assert.Empty(log.Warnings);
    }

    [Fact]
    public async Task Only_pages_of_allowed_sites_may_connect()
    {
        await using var server = await NotesServer.StartAsync(
            static application => application.MapGossip(options: new() { AllowedOrigins = ["https://friend.example"] }).AllowAnonymous());
        var refused = await ConnectAsync(server.Gossip, "https://stranger.example");
        Assert.Contains("403", refused.Message, StringComparison.Ordinal);

        foreach (var origin in new[] { "https://friend.example", server.Address.GetLeftPart(UriPartial.Authority) })
        {
            using var socket = new ClientWebSocket();
            socket.Options.SetRequestHeader("Origin", origin);
            await socket.ConnectAsync(server.Gossip, Cancel);
            Assert.Equal(WebSocketState.Open, socket.State);
        }
    }

    [Theory]
    [InlineData("other.example", "*", false)]
    [InlineData("localhost.example", null, false)]
    [InlineData("other.example", "notes.example", false)]
    [InlineData("notes.example", "notes.example", true)]
    [InlineData("www.notes.example", "localhost;*.notes.example", true)]
    [InlineData("localhost", null, true)]
    [InlineData("notes.localhost", null, true)]
    [InlineData("[::1]", null, true)]
    public async Task A_local_server_without_a_sign_in_trusts_only_its_own_names(string name, string? allowedHosts, bool isLetIn)
    {
        using var log = new LogRecorder();
        await using var server = await NotesServer.StartAsync(MapOpen, configure: builder =>
        {
            builder.Logging.AddProvider(log);
            builder.Configuration["AllowedHosts"] = allowedHosts;
        });

        // These are the headers of a page whose name leads to this machine, and those that a proxy passes on.
        using var socket = new ClientWebSocket { Options = { Proxy = null } };
        socket.Options.SetRequestHeader("Host", name);
        socket.Options.SetRequestHeader("Origin", $"http://{name}");
        var refusal = await Record.ExceptionAsync(() => socket.ConnectAsync(server.Gossip, Cancel));
        Assert.Equal(isLetIn, refusal is null);
        if (allowedHosts is null or "*") Assert.Equal(isLetIn ? 0 : 1, log.Count(LogLevel.Warning, "AllowedHosts"));
    }

    [Fact]
    public async Task Whoever_opens_the_address_in_a_browser_is_told_what_it_is_for()
    {
        await using var server = await NotesServer.StartAsync(MapOpen);
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri(server.Address, "/gossip"), Cancel);
        Assert.Equal(HttpStatusCode.UpgradeRequired, answer.StatusCode);
        Assert.Contains("WebSocket", await answer.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_authorization_of_the_application_applies()
    {
        await using var server = await NotesServer.StartAsync(
            static application =>
            {
                application.UseAuthentication();
                application.UseAuthorization();
                application.MapGossip().RequireAuthorization();
            },
            configure: static builder =>
            {
                builder.Services.AddAuthorization();
                builder.Services.AddAuthentication("Test").AddScheme<AuthenticationSchemeOptions, NameHeader>("Test", null);
            });

        var refused = await ConnectAsync(server.Gossip, server.Address.GetLeftPart(UriPartial.Authority));
        Assert.Contains("401", refused.Message, StringComparison.Ordinal);
        await using var alice = await DialAsync(
            server.Gossip, static tcp => tcp with { ConfigureWebSocket = static socket => socket.SetRequestHeader("X-Name", "Alice") });
        alice.Dispatch(new NoteWritten("hello"));
        await Eventually.Holds(() => server.Store.State.Texts is ["hello"]);
        Assert.StartsWith("Alice at 127.0.0.1:", Assert.Single(server.Transport.Connections).Remote, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_transport_the_application_does_not_start()
    {
        await using var application = WebApplication.CreateSlimBuilder().Build();
        Assert.Contains("AddGossip", Assert.Throws<InvalidOperationException>(() => application.MapGossip()).Message, StringComparison.Ordinal);
    }

    private sealed class NameHeader(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logger, UrlEncoder encoder)
        : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync()
        {
            if (Request.Headers["X-Name"].ToString() is not { Length: > 0 } name) return Task.FromResult(AuthenticateResult.NoResult());
            var user = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, name)], Scheme.Name));
            return Task.FromResult(AuthenticateResult.Success(new AuthenticationTicket(user, Scheme.Name)));
        }
    }

    private static void MapOpen(WebApplication application) => application.MapGossip().AllowAnonymous();
}
