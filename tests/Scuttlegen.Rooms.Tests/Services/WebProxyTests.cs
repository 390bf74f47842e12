using System.Net;
using Microsoft.Extensions.Configuration;
using Scuttlegen.Attachments;
using Scuttlegen.Rooms.Tests.Attachments;
using static Scuttlegen.Rooms.Tests.Company;

namespace Scuttlegen.Rooms.Tests.Services;

public sealed class WebProxyTests : IAsyncDisposable
{
    private readonly Company _company = new() { Configure = static (rooms, _) => rooms.UseAttachments(new CrashingValues()) };

    public ValueTask DisposeAsync() => _company.DisposeAsync();

    [Theory]
    [InlineData("$proxy_host", false)]
    [InlineData("$host", true)]
    public async Task A_changed_host_header_is_named_and_a_public_address_makes_up_for_it(string header, bool isPage)
    {
        await _company.StartAsync("harbour");
        await using var nginx = new Proxy();
        await nginx.StartNginxAsync(_company.Port, header);
        var origin = $"http://127.0.0.1:{nginx.Port}";
        var refusal = await Assert.ThrowsAsync<UnauthorizedAccessException>(VisitAsync);
        Assert.Contains("header Host", refusal.Message, StringComparison.Ordinal);

        await _company.StopAsync();
        var settings = new ConfigurationBuilder().AddCommandLine([$"PublicAddresses:0={origin}/app/"]).Build();
        _company.Configure += (rooms, _) => rooms.Configure(settings);
        await _company.StartAsync();
        await VisitAsync();

        async Task VisitAsync()
        {
            await using var device = new RoomSet<SiteStore>(
                SiteStore.OpenAsync,
                $"{origin}/sites",
                (room, options) => _company.OptionsOf("ann", room, options),
                static _ => Task.FromResult<string?>(Token("ann")),
                o => isPage ? o with { ConfigureWebSocket = socket => socket.SetRequestHeader("Origin", origin) } : o);
            await UploadAsync((await device.OpenAsync("harbour", Soon)).Store, length: 2 << 20);
        }
    }

    [Fact]
    public async Task Uploads_have_the_present_headers_and_cookies_of_the_socket()
    {
        await _company.StartAsync("harbour");
        var token = Token("ann");
        var cookies = new CookieContainer();
        await using var device = _company.Device("ann-laptop", static () => null, o => o with
        {
            ConfigureWebSocket = socket =>
            {
                socket.SetRequestHeader("Authorization", $"Bearer {token}");
                socket.Cookies = cookies;
            },
        });
        var store = (await device.OpenAsync("harbour", Soon)).Store;
        await UploadAsync(store, length: 1);

        token = "expired";
        cookies = new CookieContainer();
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies, UseProxy = false });
        await browser.GetStringAsync(new Uri($"http://127.0.0.1:{_company.Port}/sign-in/ann"), Soon);
        await UploadAsync(store, length: 2);
    }

    private static async Task UploadAsync(SiteStore store, int length) =>
        await store.Attachments.WhenUploadedAsync(await store.AddAsync(new byte[length]), cancellationToken: Soon);
}
