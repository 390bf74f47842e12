using System.Text.Json;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>The list of updates, in a real browser.</summary>
public sealed class TimelineTests(Chromium chromium)
{
    [Fact]
    public async Task Texts_of_users_stay_texts()
    {
        const string Markup = "<img src=x onerror=alert(1)>";
        await using var travellers = await Travellers.MeetAsync();
        var title = Markup + new string('x', 500);
        travellers.Ann.Dispatch(new ItemAdded(1, title));
        var page = await travellers.OpenAsync(chromium);
        await Expect(Row(page, "ItemAdded")).ToContainTextAsync(Markup);
        await Expect(page.Locator("#update")).ToContainTextAsync(title);
        await Expect(page.Locator("#tree")).ToContainTextAsync("Items");
        Assert.Equal(0, await page.Locator("img").CountAsync());
    }

    [Fact]
    public async Task A_late_update_is_marked_where_it_landed()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new GoalSet("The lake"));
        await travellers.MeetAgainAsync();
        await travellers.HearLateAsync(
            ben => ben.Dispatch(new ItemAdded(1, "Tent")),
            ann =>
            {
                for (var amount = 1; amount <= 3; amount++) ann.Dispatch(new MoneyPaid(amount));
            });
        var page = await travellers.OpenAsync(chromium);
        await Expect(Rows(page)).ToHaveCountAsync(5);
        var place = await Row(page, "ItemAdded").GetAttributeAsync("aria-posinset");
        Assert.NotEqual("5", place);
        await Expect(Row(page, "ItemAdded")).ToContainTextAsync($"late {5 - int.Parse(place!, null)}");
        await Expect(page.Locator(".mark.late")).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task An_update_without_effect_says_why()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.DispatchUnchecked(new ItemTaken(7, "Ann"));
        await travellers.MeetAgainAsync();

        // Only Ben's late payment makes the division overflow. The goal gives the division the later stamp.
        await travellers.HearLateAsync(
            static ben => ben.Dispatch(new MoneyPaid(int.MinValue)),
            static ann =>
            {
                ann.Dispatch(new GoalSet("The lake"));
                ann.Dispatch(new MoneyShared(-1));
            });
        var page = await travellers.OpenAsync(chromium);
        await Row(page, "ItemTaken").ClickAsync();
        await Expect(page.Locator("#update")).ToContainTextAsync("The guard 'TripReducers.IsFree' refuses the update.");
        await Row(page, "MoneyShared").ClickAsync();
        await Expect(page.Locator("#update")).ToContainTextAsync("OverflowException");
    }

    [Fact]
    public async Task Filters_choose_by_kind_author_slice_and_effect()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new GoalSet("The lake"));
        travellers.Ann.DispatchUnchecked(new ItemTaken(7, "Ann"));
        travellers.Ben.Dispatch(new MoneyPaid(5));
        await travellers.MeetAgainAsync();
        var page = await travellers.OpenAsync(chromium);
        await Expect(Rows(page)).ToHaveCountAsync(3);
        await ChooseAsync("Kind", "GoalSet", "GoalSet");
        await ChooseAsync("Author", "Ben", "MoneyPaid");
        await ChooseAsync("Slice", "Items", "ItemTaken");
        await ChooseAsync("Effect and arrival", "Without effect", "ItemTaken");

        async Task ChooseAsync(string filter, string option, string kind)
        {
            await page.GetByLabel(filter, new() { Exact = true }).SelectOptionAsync(new SelectOptionValue { Label = option });
            await Expect(Rows(page)).ToHaveCountAsync(1);
            await Expect(Rows(page)).ToContainTextAsync(kind);
            await page.GetByLabel(filter, new() { Exact = true }).SelectOptionAsync("");
            await Expect(Rows(page)).ToHaveCountAsync(3);
        }
    }

    /// <summary>Browsers cannot scroll elements of 26 million pixels. The store is left out: the test answers for it.</summary>
    [Fact]
    public async Task Each_of_a_million_updates_can_be_reached()
    {
        const int Total = 1_000_000;
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new GoalSet("The lake"));
        var user = await chromium.NewUserAsync();
        var page = await user.NewPageAsync();
        await page.RouteAsync("**/ask", AnswerAsync);
        await page.GotoAsync(travellers.Inspector.Address.ToString());
        var list = page.GetByRole(AriaRole.Listbox);
        await Expect(Place(Total)).ToBeVisibleAsync();
        await list.PressAsync("Home");
        await Expect(Place(1)).ToBeVisibleAsync();
        await page.GetByLabel("Place in the history").FillAsync("499999");
        await Expect(Place(500_000)).ToBeInViewportAsync();

        // A turn of the wheel moves by pixels, not by a share of the whole.
        await list.HoverAsync();
        await page.Mouse.WheelAsync(0, 26);
        await Expect(Place(500_001)).ToBeInViewportAsync();
        await list.EvaluateAsync("list => list.scrollTop = list.scrollHeight");
        await Expect(Place(Total)).ToBeInViewportAsync();

        ILocator Place(int place) => page.Locator($"#row-{place - 1}:not(.loading)");

        async Task AnswerAsync(IRoute route)
        {
            var question = JsonElement.Parse(route.Request.PostData!);
            if (question.FindString("ask") != "updates")
            {
                await route.ContinueAsync();
                return;
            }

            var near = question.GetNumber("near", 0, Total, missing: -1);
            var first = question.GetNumber("first", 0, Total);
            var source = $"{new string('a', 64)}.{new string('b', 16)}";
            var rows = Enumerable.Range(first, question.GetNumber("count", 0, 200)).Where(static place => place < Total)
                .Select(place => new { place, stamp = $"{place}-{source}", at = 0, kind = "MoneyPaid", words = "Amount: 1" });
            var answer = new { version = 1, total = Total, matches = Total, first, index = near, rows };
            await route.FulfillAsync(new() { ContentType = "application/json", Body = JsonSerializer.Serialize(answer) });
        }
    }

    private static ILocator Rows(IPage page) => page.Locator("#updates [role=option]");

    private static ILocator Row(IPage page, string kind) => Rows(page).Filter(new() { HasText = kind });
}
