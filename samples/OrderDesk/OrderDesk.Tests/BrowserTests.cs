using System.Net;
using Microsoft.EntityFrameworkCore;
using Microsoft.Playwright;

namespace OrderDesk.Tests;

public sealed class Chromium : InstalledChromium;

/// <summary>It is one story, because each start of the page is costly.</summary>
public sealed class BrowserTests(Chromium chromium) : IClassFixture<Chromium>
{
    [Fact]
    public async Task A_rep_orders_offline_on_a_phone_reads_the_verdicts_and_hands_it_on()
    {
        await using var company = new Company();
        await using var phone = await chromium.NewUserAsync(new() { ViewportSize = new() { Width = 360, Height = 740 }, Locale = "en" });
        company.Server.UseKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        company.Server.StartServer();
        var first = await OpenTabAsync();
        await ClickAsync(first, "Sales rep, north");
        await first.Locator("body[data-opens-offline] main .Booked").Nth(3).WaitForAsync();
        await first.Locator("nav").GetByText("Harbour Boatyard").ClickAsync();
        await first.GetByText("12 × Hex bolts").WaitForAsync();

        // A second tab starts offline, and its list follows the work in the first one.
        await phone.SetOfflineAsync(true);
        await first.Locator(".connection.Offline").WaitForAsync();
        var page = await OpenTabAsync();
        await page.Locator("main .Booked").Nth(3).WaitForAsync();
        await OrderAsync(first, quantity: 10);
        await page.GetByText("€49.00").WaitForAsync();
        await OrderAsync(first, quantity: 450);
        await ClickAsync(first, "Details");
        await first.GetByLabel("Postcode").FillAsync("2");
        await first.GetByText("Write it like 24103.").WaitForAsync();
        await CheckLooksAsync(first);
        await first.GetByLabel("Postcode").FillAsync("24235");
        await ClickAsync(first, "Save");
        await first.GetByText("Saved").WaitForAsync();
        await first.CloseAsync();

        await phone.SetOfflineAsync(false);
        await page.GetByText("1 rejected").ClickAsync();
        await page.GetByText("The customer has only €1,892.20 of credit left.").WaitForAsync();
        await ClickAsync(page, "Deutsch");
        await page.GetByText("Der Kunde hat nur noch 1.892,20 € Kredit.").WaitForAsync();
        await page.GetByAltText("Unterschrift").EvaluateAsync("image => image.decode()");
        await CheckLooksAsync(page);
        Assert.Equal(49, (await company.QueryAsync(db => db.Orders.SingleAsync(order => order.Signature != null, Soon))).Total);

        await ClickAsync(page, "English");
        await ClickAsync(page, "Sign out");
        await ClickAsync(page, "Discard it");
        await ClickAsync(page, "Sales rep, south");
        await page.Locator("nav").GetByText("Alpine Roofing").WaitForAsync();
        Assert.Equal(0, await page.GetByText("Harbour Boatyard").CountAsync());
        await CheckLooksAsync(page);

        async Task<IPage> OpenTabAsync()
        {
            var tab = await phone.NewPageAsync();
            await tab.GotoAsync(company.Server.ClientOptions.BaseAddress.AbsoluteUri);
            return tab;
        }
    }

    private static Task ClickAsync(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name }).ClickAsync();

    private static async Task OrderAsync(IPage page, int quantity)
    {
        await ClickAsync(page, "New order");
        await page.GetByLabel("Search").FillAsync("zinc hex");
        await ClickAsync(page, "Hex bolts M8 x 20, zinc-plated");
        await page.GetByLabel("Quantity").FillAsync($"{quantity}");
        var pad = page.Locator("canvas");
        await pad.DragToAsync(pad, new() { SourcePosition = new() { X = 20, Y = 20 } });
        await CheckLooksAsync(page);
        await ClickAsync(page, "Place order");
        await page.GetByText($"{quantity} × Hex bolts").WaitForAsync();
    }

    private static async Task CheckLooksAsync(IPage page)
    {
        Assert.False(await page.Locator("#blazor-error-ui").IsVisibleAsync());
        Assert.False(await page.EvaluateAsync<bool>("document.documentElement.scrollWidth > innerWidth"));
        await page.AssertAccessibleAsync();
    }
}
