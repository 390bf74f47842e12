using BrowserPage;
using Scuttlegen.Ed25519;

namespace Scuttlegen.Browser.Tests;

public sealed class TabTests(Chromium chromium)
{
    [Fact]
    public async Task Two_tabs_converge_without_a_network()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, "?tabs");
        var second = await BoardTab.OpenAsync(user, server, "?tabs");
        await user.SetOfflineAsync(true);
        await first.AddAsync("milk");
        await second.AddAsync("bread");
        await first.ShowsAsync("milk", "bread");
        await second.ShowsAsync("milk", "bread");
        Assert.Equal(await first.CardsAsync(), await second.CardsAsync());
    }

    [Fact]
    public async Task What_a_crashed_tab_left_comes_back_with_the_next_tab_and_reaches_the_others()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, "?tabs");

        // This tab does not gossip, so only the database holds the card.
        var crashing = await BoardTab.OpenAsync(user, server);
        await crashing.AddAsync("bread");
        await crashing.CrashAsync();

        await first.AddAsync("milk");
        var next = await BoardTab.OpenAsync(user, server, "?tabs");
        await next.ShowsAsync("milk", "bread");
        await first.ShowsAsync("milk", "bread");
    }

    [Fact]
    public async Task A_tab_shows_what_was_written_in_tabs_that_are_closed()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        var first = await BoardTab.OpenAsync(user, server, "?signed&tabs");
        var second = await BoardTab.OpenAsync(user, server, "?signed&tabs");
        await first.AddAsync("milk");
        await second.ShowsAsync("milk");
        await second.AddAsync("bread");
        await first.ShowsAsync("milk", "bread");
        await first.Page.CloseAsync();
        await second.AddAsync("eggs");
        await second.AddAsync("salt");
        await second.Page.CloseAsync();

        // Twice, because the second opening must not copy them again.
        var next = await BoardTab.OpenAsync(user, server, "?signed&tabs");
        Assert.Equal(["milk", "bread", "eggs", "salt"], await next.CardsAsync());
        await next.ReloadAsync();
        Assert.Equal(["milk", "bread", "eggs", "salt"], await next.CardsAsync());
    }

    [Fact]
    public async Task A_tab_whose_log_was_cut_shows_what_was_written_in_a_tab_that_is_closed()
    {
        using var owner = Ed25519Key.Create();
        var genesis = Genesis.Create(owner.Peer, "board");
        await using var server = await PageServer.StartAsync(chromium.Page, key: owner, genesis: genesis);
        await using var user = await chromium.NewUserAsync();
        var offline = $"?signed&genesis={Uri.EscapeDataString(genesis.ToString())}";
        await server.Store.DispatchAsync(new CardAdded("milk"), TestContext.Current.CancellationToken);
        var everything = new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero };
        Assert.NotNull(await server.Store.CutAsync(everything, TestContext.Current.CancellationToken));

        // This tab can get the card only with the cut. Its own card is stored after that.
        var first = await BoardTab.OpenAsync(user, server, $"{offline}&dial={server.Gossip}");
        await first.ShowsAsync("milk");
        await first.AddAsync("bread");
        var second = await BoardTab.OpenAsync(user, server, offline);
        await second.AddAsync("eggs");
        await first.Page.CloseAsync();
        await second.Page.CloseAsync();

        var next = await BoardTab.OpenAsync(user, server, offline);
        await next.ShowsAsync("milk", "bread", "eggs");
    }

    [Fact]
    public async Task A_tab_that_has_missed_an_erasure_stores_nothing_erased_and_nothing_twice()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        Assert.Equal("all 345, tail 45, cut 3, state 0", await BoardTab.CheckAsync(user, server, "stale-tab"));
    }

    [Fact]
    public async Task The_medium_keeps_the_rules_of_transports()
    {
        await using var server = await PageServer.StartAsync(chromium.Page);
        await using var user = await chromium.NewUserAsync();
        Assert.Equal("passed", await BoardTab.CheckAsync(user, server, "transport"));
    }
}
