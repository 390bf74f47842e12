using System.Net;
using System.Net.WebSockets;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>Connections of users whose sign-in expires.</summary>
public sealed class SignInExpiryTests : IAsyncLifetime
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly FakeTimeProvider _time = new();
    private readonly CookieContainer _cookies = new();
    private readonly LogRecorder _log = new();
    private NotesServer _server = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _server = await NotesServer.StartAsync(Map, configure: builder =>
    {
        builder.Logging.AddProvider(_log);
        builder.Services.AddSingleton<TimeProvider>(_time);

        // The transport keeps the real time. Otherwise it would close connections because they were silent for an hour.
        builder.Services.Replace(ServiceDescriptor.Singleton(static _ => new StreamTransport(new StreamTransportOptions())));
        builder.Services.AddAuthorization().AddAuthentication("Cookies").AddCookie();
        builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
    });

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _log.Dispose();
    }

    private void Map(WebApplication application)
    {
        application.UseAuthentication();
        application.UseAuthorization();

        // As a handler of tokens does that allows for clocks that differ.
        application.Use((context, next) =>
        {
            if (context.Request.Query.ContainsKey("late")) _time.Advance(Hour);
            return next(context);
        });
        application.MapGossip().RequireAuthorization();
        application.MapSignalling().RequireAuthorization();
        application.MapGossip("/lasting", new GossipEndpointOptions { CloseOnAuthenticationExpiration = false }).RequireAuthorization();
        application.MapSignalling("/lasting/{room}", new SignallingOptions { CloseOnAuthenticationExpiration = false })
            .RequireAuthorization();
        application.MapGet("/in/{hours}", (HttpContext context, int hours) => context.SignInAsync(
            new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, "Alice")], "Cookies")),
            new AuthenticationProperties { ExpiresUtc = _time.GetUtcNow() + (hours * Hour) }));
    }

    private async Task SignInAsync(int hours)
    {
        using var handler = new HttpClientHandler { CookieContainer = _cookies };
        using var http = new HttpClient(handler);
        await http.GetStringAsync(new Uri(_server.Address, $"/in/{hours}"), Cancel);
    }

    private ValueTask<NotesStore> DialAsync(string path = "/gossip") => NotesStore.OpenAsync(
        o => o.AllowUnsigned().UseMemory().UseTcp(dial: [new Uri(_server.Gossip, path).ToString()], configure: tcp => tcp with
        {
            ConfigureWebSocket = socket => socket.Cookies = _cookies,
            ReconnectDelayMax = TimeSpan.FromMilliseconds(200),
        }),
        Cancel);

    private async Task<ClientWebSocket> ConnectAsync(string path)
    {
        var socket = new ClientWebSocket { Options = { Cookies = _cookies } };
        await socket.ConnectAsync(new Uri(_server.Gossip, path), Cancel);
        return socket;
    }

    private async Task WriteAsync(NotesStore peer, string text)
    {
        peer.Dispatch(new NoteWritten(text));
        await Eventually.Holds(() => _server.Store.State.Texts.Contains(text));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(365 * 24)]
    public async Task Gossip_ends_with_the_sign_in_and_goes_on_after_the_next_one(int hours)
    {
        await SignInAsync(hours);
        await using var alice = await DialAsync();
        await WriteAsync(alice, "first");
        var connection = Assert.Single(_server.Transport.Connections);
        _time.Advance((hours * Hour) - TimeSpan.FromSeconds(1));
        await WriteAsync(alice, "in time");
        Assert.Same(connection, Assert.Single(_server.Transport.Connections));

        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(StreamEndReason.ClosedHere, (await connection.Closed.WaitAsync(Patience, Cancel)).Reason);
        Assert.Equal(1, _log.Count(LogLevel.Information, "The sign-in of Alice"));
        alice.Dispatch(new NoteWritten("late"));
        await Assert.ThrowsAsync<WebSocketException>(() => ConnectAsync("/gossip"));
        Assert.DoesNotContain("late", _server.Store.State.Texts);

        await SignInAsync(hours);
        await Eventually.Holds(() => _server.Store.State.Texts.Contains("late"));
    }

    [Fact]
    public async Task Signalling_ends_with_the_sign_in()
    {
        await SignInAsync(hours: 1);
        using var page = await ConnectAsync("/signalling/kitchen");
        _time.Advance(Hour);
        await Assert.ThrowsAsync<WebSocketException>(() => page.ReceiveAsync(new byte[100], Cancel).WaitAsync(Patience, Cancel));
    }

    [Fact]
    public async Task An_option_lets_connections_outlive_the_sign_in()
    {
        await SignInAsync(hours: 1);
        await using var alice = await DialAsync("/lasting");
        using var first = await ConnectAsync("/lasting/kitchen");
        await WriteAsync(alice, "first");
        _time.Advance(2 * Hour);
        await WriteAsync(alice, "late");

        // A page of another browser is told of the first one, which is still there. Replacing the first cookie would end its connections.
        foreach (var cookie in _cookies.GetAllCookies().OfType<Cookie>()) cookie.Expired = true;
        await SignInAsync(hours: 1);
        using var second = await ConnectAsync("/lasting/kitchen");
        Assert.NotEqual(0, (await second.ReceiveAsync(new byte[100], Cancel).WaitAsync(Patience, Cancel)).Count);
        Assert.Equal(0, _log.Count(LogLevel.Information, "has expired"));
    }

    [Theory]
    [InlineData("/gossip?late")]
    [InlineData("/signalling/kitchen?late")]
    public async Task A_sign_in_that_has_expired_already_is_refused(string path)
    {
        await SignInAsync(hours: 1);
        var refused = await Assert.ThrowsAsync<WebSocketException>(() => ConnectAsync(path));
        Assert.Contains("401", refused.Message, StringComparison.Ordinal);
    }
}
