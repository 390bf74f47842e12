using Microsoft.Playwright;

namespace Board.Tests;

/// <summary>What the tests do and look for on the page.</summary>
internal static class BoardPages
{
    private const string NameBox = "What should the others call you?";

    public static async Task<IPage> OpenBoardAsync(this IBrowserContext browser, string address)
    {
        var page = await browser.NewPageAsync();
        await page.GotoAsync(address);
        await page.GetByLabel(NameBox).WaitForAsync();
        return page;
    }

    public static async Task JoinAsync(this IPage page, string name)
    {
        await page.GetByLabel(NameBox).FillAsync(name);
        await page.Keyboard.PressAsync("Enter");
    }

    public static async Task LetInAsync(this IPage owner, string name)
    {
        await owner.GetByText("1 wants to join").ClickAsync();
        await owner.GetByLabel($"What {name} may do").SelectOptionAsync("may write");
        await owner.Keyboard.PressAsync("Escape");
    }

    /// <summary>The title of a card, which opens it.</summary>
    public static ILocator Card(this IPage page, string title) => page.GetByRole(AriaRole.Button, new() { Name = title });

    public static ILocator Column(this IPage page, string title) => page.GetByRole(AriaRole.Region, new() { Name = title });

    public static ILocator Description(this IPage page) => page.GetByRole(AriaRole.Textbox, new() { Name = "Description" });

    public static ILocator CardIn(this IPage page, string column, string title) =>
        page.Column(column).Locator(".card").Filter(new() { HasText = title });
}
