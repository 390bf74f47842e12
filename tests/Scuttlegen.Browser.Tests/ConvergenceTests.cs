using BrowserPage;
using Scuttlegen.Ed25519;

namespace Scuttlegen.Browser.Tests;

/// <summary>Pages, a server and a program on the desktop share a board.</summary>
public sealed class ConvergenceTests(Chromium chromium) : IDisposable
{
    private readonly Ed25519Key _serverKey = Ed25519Key.Create();
    private readonly Ed25519Key _desktopKey = Ed25519Key.Create();

    [Fact]
    public async Task Tabs_a_server_and_a_desktop_peer_converge_over_the_servers_endpoint()
    {
        await using var server = await PageServer.StartAsync(chromium.Page, key: _serverKey);
        await using var desktop = await BoardStore.OpenAsync(
            o => o.UseEd25519(_desktopKey).WithoutOwner().UseMemory().UseTcp(dial: [server.Gossip.ToString()]));
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, $"?signed&tabs&dial={server.Gossip}");
        var second = await BoardTab.OpenAsync(user, server, $"?signed&tabs&dial={server.Gossip}");
        await ConvergeAsync(first, second, server.Store, desktop);
    }

    [Fact]
    public async Task A_page_sends_its_token_in_the_query_and_gets_another_after_a_refusal()
    {
        var issuer = new TokenIssuer();
        await using var server = await PageServer.StartAsync(chromium.Page, tokens: issuer);
        await using var user = await chromium.NewUserAsync();
        string[] tokens = ["wrong+/=&#%", issuer.Issue("Alice", DateTimeOffset.UtcNow.AddHours(1))];
        var (address, list) = (Uri.EscapeDataString($"{server.Gossip}?room=1"), Uri.EscapeDataString(string.Join(',', tokens)));
        var tab = await BoardTab.OpenAsync(user, server, $"?dial={address}&tokens={list}");
        await tab.AddAsync("signed in");
        await Eventually.Holds(() => server.Store.State.Cards.Count > 0);
        Assert.Equal(tokens, issuer.TokensInQueries.Distinct());
    }

    [Fact]
    public async Task Tabs_a_server_and_a_desktop_peer_converge_over_the_websocket_port_of_nats()
    {
        var address = $"127.0.0.1:{Ports.Reserve()}";
        await using var nats = await NatsServer.StartAsync($$"""websocket { listen: "{{address}}", no_tls: true }""");
        await using var server = await PageServer.StartAsync(chromium.Page, key: _serverKey, nats: nats);
        await using var desktop = await BoardStore.OpenAsync(
            o => o.UseEd25519(_desktopKey).WithoutOwner().UseMemory().UseNats(nats.Url));
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, $"?signed&nats=ws://{address}");
        var second = await BoardTab.OpenAsync(user, server, $"?signed&nats=ws://{address}");
        await ConvergeAsync(first, second, server.Store, desktop);
    }

    [Fact]
    public async Task What_is_written_offline_arrives_when_the_server_is_back_also_after_a_reload()
    {
        var server = await PageServer.StartAsync(chromium.Page, key: _serverKey);
        await using var user = await chromium.NewUserAsync();
        var settings = $"?signed&offline&dial={server.Gossip}";
        var tab = await BoardTab.OpenAsync(user, server, settings);

        // From now on the page comes from its service worker, which keeps what it has served.
        await tab.Page.EvaluateAsync("() => navigator.serviceWorker.ready.then(() => {})");
        await tab.ReloadAsync();
        await tab.AddAsync("milk");
        var port = server.Address.Port;
        await server.DisposeAsync();

        await tab.ReloadAsync();
        Assert.Equal(["milk"], await tab.CardsAsync());
        await tab.AddAsync("bread");

        await using var again = await PageServer.StartAsync(chromium.Page, port, _serverKey);
        await Eventually.Holds(() => again.Store.State.Cards.Count == 2);
        again.Store.Dispatch(new CardAdded("eggs"));
        await tab.ShowsAsync("milk", "bread", "eggs");
    }

    [Fact]
    public async Task Members_of_a_room_read_one_another_and_the_server_does_not()
    {
        var key = new byte[32];
        Random.Shared.NextBytes(key);
        using var roomKey = Encryption.RoomKey.Import(key);
        await using var server = await PageServer.StartAsync(chromium.Page, key: _serverKey);
        await using var desktop = await BoardStore.OpenAsync(
            o => o.UseEd25519(_desktopKey).WithoutOwner().UseMemory().UseRoomKey(roomKey).UseTcp(dial: [server.Gossip.ToString()]));
        await using var user = await chromium.NewUserAsync();
        desktop.Dispatch(new CardAdded("milk"));
        var tab = await BoardTab.OpenAsync(user, server, $"?signed&room-key={Convert.ToHexString(key)}&dial={server.Gossip}");
        await tab.ShowsAsync("milk");
        await tab.AddAsync("bread");
        await Eventually.Holds(() => desktop.State.Cards.Count == 2);
        Assert.Empty(server.Store.State.Cards);
    }

    public void Dispose()
    {
        _serverKey.Dispose();
        _desktopKey.Dispose();
    }

    private static async Task ConvergeAsync(BoardTab first, BoardTab second, BoardStore server, BoardStore desktop)
    {
        await first.AddAsync("milk");
        await second.AddAsync("bread");
        server.Dispatch(new CardAdded("eggs"));
        desktop.Dispatch(new CardAdded("salt"));
        string[] cards = ["milk", "bread", "eggs", "salt"];
        await first.ShowsAsync(cards);
        await second.ShowsAsync(cards);
        await Eventually.Holds(() => server.State.Cards.Count == 4 && desktop.State.Cards.Count == 4);
        Assert.Equal(server.State.Cards, desktop.State.Cards);
        Assert.Equal(server.State.Cards, await first.CardsAsync());
        Assert.Equal(server.State.Cards, await second.CardsAsync());
    }
}
