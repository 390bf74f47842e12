using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>Draws the pictures of the documentation.</summary>
public sealed class PictureTests(Chromium chromium)
{
    private static string Repository => Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../../.."));

    [Fact, Trait("Run", "ByHand")]
    public async Task Draw_the_pictures_of_the_documentation()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new GoalSet("The lake"));
        travellers.Ann.Dispatch(new ItemAdded(1, "Tent"));
        travellers.Ann.Dispatch(new ItemAdded(2, "Stove"));
        travellers.Ann.Dispatch(new TagAdded("summer"));
        await travellers.MeetAgainAsync();
        await travellers.HearLateAsync(
            ben =>
            {
                ben.Dispatch(new ItemTaken(1, "Ben"));
                ben.Dispatch(new ItemAdded(3, "Guitar"));
            },
            ann =>
            {
                ann.Dispatch(new ItemTaken(2, "Ann"));
                ann.Dispatch(new ItemTaken(1, "Ann"));
                ann.Dispatch(new MoneyPaid(40));
            });
        travellers.Ben.Dispatch(new MoneyPaid(26));
        travellers.Ben.Dispatch(new MoneyShared(2));
        await travellers.MeetAgainAsync();
        var page = await travellers.OpenAsync(chromium, new()
        {
            ViewportSize = new() { Width = 1200, Height = 640 },
            DeviceScaleFactor = 1.5f,
            Locale = "en-GB",
        });
        await Expect(page.Locator("#updates [role=option]")).ToHaveCountAsync(11);
        await page.Locator("#updates [role=option]").Filter(new() { HasText = "Number: Tent (1), By: Ben" }).ClickAsync();
        await Expect(page.Locator("#changes")).ToContainTextAsync("Taker");
        await page.ScreenshotAsync(new() { Path = Path.Combine(Repository, "docs/images/inspector.png") });
    }
}
