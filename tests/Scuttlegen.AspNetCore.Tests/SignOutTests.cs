using System.Collections.Concurrent;
using System.Net;
using System.Net.WebSockets;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Streams;
using Scuttlegen.Tests;

namespace Scuttlegen.AspNetCore.Tests;

/// <summary>Ann is signed in with two browsers, and ends the sign-in of one.</summary>
public sealed class SignOutTests : IDisposable
{
    private readonly List<ClientWebSocket> _sockets = [];

    public static MatrixTheoryData<string, bool, string> Cases => new(["plain", "own events"], [false, true], ["out", "in"]);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _sockets.ForEach(static socket => socket.Dispose());

    [Theory]
    [MemberData(nameof(Cases))]
    [InlineData("session store", false, "out")]
    [InlineData("session store", true, "out")]
    public async Task Only_the_connections_of_that_sign_in_end(string setup, bool isRenewed, string ending)
    {
        await using var server = await StartAsync(setup);
        CookieContainer leaving = new(), staying = new(), stale = new();
        await GetAsync(server, leaving, "in");
        await GetAsync(server, staying, "in");
        stale.Add(leaving.GetAllCookies());
        var (first, second) = (await ConnectAsync(server, leaving), await ConnectAsync(server, leaving));
        var other = await ConnectAsync(server, staying);
        if (isRenewed) await GetAsync(server, leaving, "renew");

        await GetAsync(server, leaving, ending);
        await Task.WhenAll(first.Closed, second.Closed).WaitAsync(Eventually.Patience, Cancel);
        Assert.Same(other, Assert.Single(server.Transport.Connections));
        await Assert.ThrowsAsync<WebSocketException>(() => ConnectAsync(server, stale));

        await GetAsync(server, leaving, "in");
        await ConnectAsync(server, leaving);
    }

    [Fact]
    public async Task Signing_out_and_in_with_the_same_properties_lets_the_user_connect_again()
    {
        await using var server = await StartAsync("plain");
        var cookies = new CookieContainer();
        await GetAsync(server, cookies, "in");
        var first = await ConnectAsync(server, cookies);
        await GetAsync(server, cookies, "renew?out");
        await first.Closed.WaitAsync(Eventually.Patience, Cancel);
        Assert.NotSame(first, await ConnectAsync(server, cookies));
    }

    private static Task<NotesServer> StartAsync(string setup) => NotesServer.StartAsync(Map, configure: builder =>
    {
        builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
        builder.Services.AddAuthorization().AddSingleton<CookieAuthenticationEvents>().AddAuthentication("Cookies").AddCookie(cookie =>
        {
            cookie.SessionStore = setup == "session store" ? new Sessions() : null;
            cookie.EventsType = setup == "own events" ? typeof(CookieAuthenticationEvents) : null;
        });
    });

    private static void Map(WebApplication application)
    {
        var ann = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, "Ann")], "Cookies"));
        application.MapGossip().RequireAuthorization();
        application.MapGet("/in", context => context.SignInAsync(ann));
        application.MapGet("/out", static context => context.SignOutAsync());
        application.MapGet("/renew", async context =>
        {
            var properties = (await context.AuthenticateAsync()).Properties;
            if (context.Request.Query.ContainsKey("out")) await context.SignOutAsync();
            await context.SignInAsync(ann, properties);
        });
    }

    private static async Task GetAsync(NotesServer server, CookieContainer cookies, string path)
    {
        using var handler = new HttpClientHandler { CookieContainer = cookies };
        using var http = new HttpClient(handler);
        await http.GetStringAsync(new Uri(server.Address, path), Cancel);
    }

    /// <returns>The server's end of the connection. The socket is disposed with the test.</returns>
    private async Task<StreamConnection> ConnectAsync(NotesServer server, CookieContainer cookies)
    {
        var before = server.Transport.Connections;
        var socket = new ClientWebSocket { Options = { Cookies = cookies } };
        _sockets.Add(socket);
        await socket.ConnectAsync(server.Gossip, Cancel);
        await Eventually.Holds(() => server.Transport.Connections.Except(before).Any());
        return server.Transport.Connections.Except(before).Single();
    }

    private sealed class Sessions : ITicketStore
    {
        private readonly ConcurrentDictionary<string, AuthenticationTicket> _tickets = [];
        private int _count;

        public async Task<string> StoreAsync(AuthenticationTicket ticket)
        {
            var key = $"{Interlocked.Increment(ref _count)}";
            await RenewAsync(key, ticket);
            return key;
        }

        public Task RenewAsync(string key, AuthenticationTicket ticket) => Task.FromResult(_tickets[key] = ticket);

        public Task<AuthenticationTicket?> RetrieveAsync(string key) => Task.FromResult(_tickets.GetValueOrDefault(key));

        public Task RemoveAsync(string key) => Task.FromResult(_tickets.TryRemove(key, out _));
    }
}
