using System.Net;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.Extensions.DependencyInjection;
using Scuttlegen.Sync;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests;

/// <summary>Connects as a browser does: with the token in the query, with an origin, and without the header for tokens.</summary>
public sealed class BrowserTokenTests : IAsyncDisposable
{
    private readonly Company _company = new();

    private string Origin => $"http://127.0.0.1:{_company.Port}";

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Fact]
    public async Task A_token_in_the_query_counts_only_if_the_application_reads_it()
    {
        await _company.StartAsync("harbour");
        await using var page = Page(Token("ann"));
        await Assert.ThrowsAsync<UnauthorizedAccessException>(() => page.OpenAsync("harbour", Soon));
    }

    [Fact, Slow]
    public async Task A_page_is_signed_out_when_its_token_expires_and_sends_its_work_with_the_next_one()
    {
        await StartReadingTheQueryAsync();
        await using (var first = Page(Token("ann")))
            Assert.Null(await (await first.OpenAsync("harbour", Soon)).Store.DecideAsync(new Found("rust")));

        await using (var expiring = Page(Token("ann", TimeSpan.FromSeconds(3))))
        {
            var store = (await expiring.OpenAsync("harbour", Soon)).Store;
            await store.ShowsAsync(SyncPhase.SignedOut);
            await store.DispatchAsync(new Found("crack"), Soon);
        }

        Assert.Equal("rust by ann", (await _company.Host.ReadAsync("harbour", Soon)).ToString());
        await using var renewed = Page(Token("ann"));
        await (await renewed.OpenAsync("harbour", Soon)).Store.Sync.WhenUpToDateAsync(Soon);
        Assert.Equal("rust by ann, crack by ann", (await _company.Host.ReadAsync("harbour", Soon)).ToString());
    }

    /// <summary>A browser hides why a WebSocket has failed. The handler of tokens still accepts one that expired a minute ago.</summary>
    [Theory]
    [InlineData(-1, HttpStatusCode.Unauthorized)]
    [InlineData(60, HttpStatusCode.UpgradeRequired)]
    public async Task A_page_learns_by_HTTP_whether_its_token_has_expired(int minutesLeft, HttpStatusCode expected)
    {
        await StartReadingTheQueryAsync();
        var address = $"{Origin}/sites?access_token={Token("ann", TimeSpan.FromMinutes(minutesLeft))}";
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(HttpMethod.Head, $"{address}&X-Requested-With=XMLHttpRequest");
        using var answer = await http.SendAsync(request, Soon);
        Assert.Equal(expected, answer.StatusCode);
    }

    private Task<Company> StartReadingTheQueryAsync()
    {
        _company.Configure = static (_, services) => services.Configure<JwtBearerOptions>("Bearer", static jwt =>
            jwt.Events.OnMessageReceived = static context =>
            {
                if (context.Request.Path == "/sites") context.Token = context.Request.Query["access_token"];
                return Task.CompletedTask;
            });
        return _company.StartAsync("harbour");
    }

    private RoomSet<SiteStore> Page(string token) => new(
        SiteStore.OpenAsync,
        $"{_company.Address}?access_token={token}",
        (room, options) => _company.OptionsOf("ann-browser", room, options),
        configureConnection: options => options with { ConfigureWebSocket = socket => socket.SetRequestHeader("Origin", Origin) });
}
