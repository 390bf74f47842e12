using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>States at any place, and what led to them, in a real browser.</summary>
public sealed class StateTests(Chromium chromium)
{
    [Fact]
    public async Task The_state_at_any_place_is_shown_with_what_changed()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new ItemAdded(1, "Tent"));
        travellers.Ann.Dispatch(new TagAdded("summer"));
        travellers.Ann.Dispatch(new ItemTaken(1, "Ann"));
        var page = await travellers.OpenAsync(chromium);
        var (tree, changes) = (page.Locator("#tree"), page.Locator("#changes"));
        await Expect(changes).ToContainTextAsync("Items › Tent (1) › Taker");
        await Expect(changes.Locator("del")).ToHaveTextAsync("null");
        await Expect(changes.Locator("ins")).ToHaveTextAsync("Ann");
        await Expect(tree).ToContainTextAsync("summer");

        await page.GetByLabel("Place in the history").PressAsync("Home");
        await Expect(page.Locator("#state-title")).ToHaveTextAsync("State before the first update");
        await Expect(tree).Not.ToContainTextAsync("summer");
        await page.GetByRole(AriaRole.Button, new() { Name = "Now" }).ClickAsync();
        await Expect(page.Locator("#state-title")).ToHaveTextAsync("State now");

        // The page follows the store, and leaves the focus where it is.
        var items = tree.Locator("summary").Filter(new() { HasText = "Items" });
        await items.FocusAsync();
        travellers.Ann.Dispatch(new SeasonChosen(Season.Winter));
        await Expect(tree).ToContainTextAsync("Winter");
        await Expect(items).ToBeFocusedAsync();

        // Only this peer has a draft.
        travellers.Ann.Dispatch(new Typed("Bring a gui"));
        await Expect(tree).ToContainTextAsync("Bring a gui");
        await Expect(changes).ToContainTextAsync("Draft");
    }

    [Fact]
    public async Task A_state_that_cannot_be_shown_does_not_hide_its_update()
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        store.Dispatch(new Noted("🙂"));
        store.Dispatch(new NoteShortened(0, Length: 1));
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await Expect(page.Locator("#tree")).ToContainTextAsync("This state cannot be shown.");
        await Expect(page.Locator("#update")).ToContainTextAsync("NoteShortened");
        await Expect(page.Locator("#problem")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task After_a_cut_the_history_begins_with_the_snapshot()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var store = await SketchStore.OpenAsync(cancellationToken: cancel);
        for (var i = 0; i < 3; i++) store.Dispatch(new Viewed());
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await page.Locator("#row-1").ClickAsync();
        await Expect(page.Locator("#moment")).ToHaveTextAsync("2 of 3");
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, cancel);
        await Expect(page.Locator("#summary")).ToHaveTextAsync("0 updates, after a snapshot of 3 updates");
        await Expect(page.Locator("#moment")).ToHaveTextAsync("at the start");
        await Expect(page.Locator("#state-title")).ToHaveTextAsync("State in the snapshot");
        var views = page.Locator("#tree li").Filter(new() { HasText = "Views" });
        await views.HoverAsync();
        await views.GetByRole(AriaRole.Button, new() { Name = "Why?" }).ClickAsync();
        await Expect(page.Locator("#reason")).ToContainTextAsync("No update after the snapshot has changed Views.");
    }

    [Fact]
    public async Task A_long_list_stays_unfolded_when_an_update_arrives()
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        for (var i = 0; i < 150; i++) store.Dispatch(new Noted($"note {i}"));
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await page.GetByRole(AriaRole.Button, new() { Name = "Show more" }).ClickAsync();
        await Expect(page.Locator("#tree")).ToContainTextAsync("note 149");
        store.Dispatch(new Noted("the last note"));
        await Expect(page.Locator("#tree")).ToContainTextAsync("the last note");
    }

    [Fact]
    public async Task A_value_leads_to_the_update_that_set_it()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new GoalSet("The lake"));
        travellers.Ann.Dispatch(new GoalSet("The sea"));
        for (var amount = 0; amount < 600; amount++) travellers.Ann.Dispatch(new MoneyPaid(amount));
        var page = await travellers.OpenAsync(chromium);
        var goal = page.Locator("#tree li").Filter(new() { HasText = "Goal" });
        await goal.HoverAsync();
        await goal.GetByRole(AriaRole.Button, new() { Name = "Why?" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Show this update" }).ClickAsync();
        await Expect(page.Locator("#update")).ToContainTextAsync("The sea");
        await Expect(page.Locator("#row-1")).ToHaveAttributeAsync("aria-selected", "true");
        await Expect(page.Locator("#row-1")).ToBeInViewportAsync();
    }
}
