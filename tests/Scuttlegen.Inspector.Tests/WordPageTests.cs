using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>A board of cards in a real browser.</summary>
public sealed class WordPageTests(Chromium chromium)
{
    private const string Card = "Paint <img src=x>";

    [Fact]
    public async Task The_page_says_why_a_card_is_in_Done_and_is_accessible()
    {
        var network = new InMemoryNetwork();
        var link = network.Connect();
        await using var ann = await WallStore.OpenWithAsync([Card, "Sweep"], o => o.AllowUnsigned().UseTransport(network.Connect()));
        await using var ben = await WallStore.OpenAsync(o => o.AllowUnsigned().UseTransport(link), TestContext.Current.CancellationToken);
        await Eventually.Holds(() => ben.State.Cards.Count == 2);
        link.Disconnect();
        ben.Dispatch(new Introduced("Ben"));
        ben.Dispatch(wall => new CardMoved(wall[Card], wall["Doing"], wall.CardOrder.PrepareMove(0, 0)));
        ann.Dispatch(new Voted(ann.State[Card], Season.Summer));
        ann.Dispatch(new Voted(ann.State["Sweep"], Season.Winter));
        ann.Type(Card, "Two coats of ochre");
        ann.Dispatch(wall => new CardMoved(wall[Card], wall["Done"], wall.CardOrder.PrepareMove(0, 1)));
        link.Reconnect();
        await Eventually.Holds(() => ann.History.Count == 29);
        await using var inspector = ann.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        var rows = page.Locator("#updates [role=option]");

        await Expect(rows).ToHaveCountAsync(12);
        await Expect(rows.Last).ToContainTextAsync($"AnnCardMovedCard: {Card}, Column: Done, Place: moves an item");
        await Expect(page.Locator("#tree")).ToContainTextAsync("Summer");
        await page.AssertAccessibleAsync();

        await page.GetByLabel("Search the state").FillAsync("paint done");
        await page.Locator("#hits").GetByRole(AriaRole.Button, new() { Name = "Why?" }).ClickAsync();
        var reason = page.Locator("#reason");
        await Expect(reason.Locator(".change")).ToHaveTextAsync($"Cards › {Card} › ColumnDoingDone");
        await Expect(reason).ToContainTextAsync("Ann gave it this value, in update 29");
        await Expect(reason).ToContainTextAsync($"lost, because it is earlier in the order:CardMoved Card: {Card}, Column: Doing");
        await Expect(reason.Locator(".author").Last).ToHaveTextAsync("Ben");
        await page.AssertAccessibleAsync();
        await reason.GetByRole(AriaRole.Button, new() { Name = "Close" }).ClickAsync();
        Assert.Equal(0, await page.Locator("img").CountAsync());

        // The slider may stop inside a run.
        await page.GetByLabel("Place in the history").FillAsync("20");
        await Expect(page.Locator("[aria-selected=true]")).ToContainTextAsync("inserts “Two coats of ochre”18 keys");
        await page.GetByLabel("Search updates").FillAsync("ben");
        await Expect(rows).ToHaveCountAsync(2);
        await page.GetByLabel("Search updates").FillAsync("");
        await page.GetByLabel("Fold key strokes").UncheckAsync();
        await Expect(rows.Last).ToHaveAttributeAsync("aria-setsize", "29");
    }
}
