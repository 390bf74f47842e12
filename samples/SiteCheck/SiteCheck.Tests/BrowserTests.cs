using Microsoft.Playwright;
using Scuttlegen;
using Scuttlegen.Attachments;
using Scuttlegen.Sync;

namespace SiteCheck.Tests;

/// <summary>An inspector works in Chromium, and has a laptop too. It is one story, because each start of the page is costly.</summary>
public sealed class BrowserTests(Chromium chromium, Company company)
{
    private static readonly float Patience = (float)Wait.Patience.TotalMilliseconds;

    // A GIF of one pixel, and so many bytes after its end that it has several pieces.
    private static readonly byte[] Photo =
        [.. Convert.FromHexString("47494638396101000100800000000000ffffff2c00000000010001000002024401003b"), .. new byte[1_200_000]];

    [Fact]
    public async Task The_page_works_offline_in_two_tabs_and_after_its_sign_in_has_expired()
    {
        var site = await company.NewSiteAsync();
        await company.ListAsync<string>("inspector", "/api/sites", sites => sites.Contains(site));
        await using var laptop = await Device.OpenAsync(company, "inspector", site);
        var (inspection, _) = await laptop.StartAsync();
        await using var browser = await chromium.NewUserAsync();
        var page = await browser.NewPageAsync();
        await page.GotoAsync(company.Address);
        await ClickAsync(page, "inspector");
        await page.Locator("body[data-opens-offline]").WaitForAsync();
        await ClickAsync(page, site);
        await page.GetByText("Rust on the railing").WaitForAsync();

        // The sign-in expires while the page is offline.
        await browser.APIRequest.PostAsync($"{company.Address}/demo/cookie/inspector?seconds=0");
        await browser.SetOfflineAsync(true);
        await ShowsAsync(page, "Offline", pending: 0);
        await page.GetByLabel("Notes").FillAsync("North side");
        await ShowsAsync(page, "Offline", pending: 1);
        await AddAsync(page, "Loose plank");
        await AttachAsync(page, "<b>plank</b>.gif", Photo, pending: 3);
        await AttachAsync(page, "page\u202E.gif", "<script>alert(1)</script>"u8.ToArray(), pending: 4);

        // Only what is stored survives closing the tab.
        await AddAsync(page, "Wet floor");
        await page.CloseAsync();
        page = await browser.NewPageAsync();
        await page.GotoAsync(company.Address);
        await ClickAsync(page, site);
        await ShowsAsync(page, "Offline", pending: 5);
        await page.GetByText("Loose plank").WaitForAsync();
        await page.Locator("summary").GetByAltText("<b>plank</b>.gif").ClickAsync();
        await page.Locator("details > img").EvaluateAsync("image => image.decode()");
        await ClickAsync(page, "page.gif (1 kB)");
        var saved = page.Locator("a[download='page.gif']");
        Assert.Equal("application/octet-stream", await saved.EvaluateAsync<string>("async a => (await (await fetch(a.href)).blob()).type"));

        await page.GetByText("from the last visit").WaitForAsync();
        await browser.SetOfflineAsync(false);
        await ShowsAsync(page, "SignedOut", pending: 5);
        await ClickAsync(page, "inspector");
        await ShowsAsync(page, "UpToDate", pending: 0);
        await page.GetByText("from the last visit").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await laptop.UntilAsync(() => laptop.Findings is [_, { Title: "Loose plank", Author: "inspector" }, _]);
        Assert.Equal("North side", laptop.Findings[0].Notes.ToString());
        await page.GetByText("to send").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await using (var arrived = laptop.Store.Attachments.OpenRead(laptop.Findings[0].Photos[0].File))
        {
            var bytes = new byte[arrived.Length];
            await arrived.ReadExactlyAsync(bytes, TestContext.Current.CancellationToken);
            Assert.True(Photo.SequenceEqual(bytes));
        }

        // The laptop's photo reaches the page.
        var other = await laptop.Store.Attachments.AddAsync(new MemoryStream(Photo[..100]), TestContext.Current.CancellationToken);
        laptop.Store.Dispatch(new PhotoAttached(inspection, laptop.Findings[0].Id, new("from the laptop", other)));
        await page.GetByAltText("from the laptop").EvaluateAsync("image => image.decode()");

        await UndoBesideAColleagueAsync(page, site);
        await RescueRejectedWorkAsync(page, laptop, site);

        var tab = await browser.NewPageAsync();
        await tab.GotoAsync(company.Address);
        await ClickAsync(tab, site);
        await AddAsync(tab, "Open shaft");
        await page.GetByText("Open shaft").WaitForAsync();
        await ClickAsync(page, "Close for good");
        await laptop.UntilAsync(() => laptop.Store.State.Inspections[inspection].Report is not null);
        await page.GetByText($"Report {laptop.Store.State.Inspections[inspection].Report}").WaitForAsync();

        // A copy of this answer would name the last user.
        const string FindCopies = "async () => (await (await caches.open('page')).keys()).filter(key => key.url.endsWith('/me')).length";
        Assert.Equal(0, await tab.EvaluateAsync<int>(FindCopies));

        // Another user signs in, so the other tab stops. That user signs out.
        await ClickAsync(tab, "subcontractor");
        await page.GetByLabel("Sites").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await tab.GetByRole(AriaRole.Button, new() { Name = "subcontractor", Pressed = true }).WaitForAsync();
        await ClickAsync(tab, "Sign out");
        await tab.GetByText("You are signed out.").WaitForAsync();
        Assert.Empty(await browser.CookiesAsync());
    }

    private async Task UndoBesideAColleagueAsync(IPage page, string site)
    {
        var notes = page.GetByLabel("Notes").First;
        await using (var manager = await Device.OpenAsync(company, "manager", site))
        {
            manager.Store.Join(new Viewing());
            await page.GetByText("Also here: manager").WaitForAsync();
            await notes.FillAsync("North side, top");
            await manager.UntilAsync(() => manager.Findings[0].Notes.ToString() == "North side, top");
            var finding = manager.Findings[0];
            manager.Store.Dispatch(new NotesEdited(manager.Inspection.Id, finding.Id, finding.Notes.PrepareInsert(0, "Paint it. ")));
            await Assertions.Expect(notes).ToHaveValueAsync("Paint it. North side, top", new() { Timeout = Patience });
            await page.AssertAccessibleAsync();
            await page.AssertFitsPhoneAsync("html, fieldset");
            await notes.PressAsync("Control+z");
            await manager.UntilAsync(() => manager.Findings[0].Notes.ToString() == "Paint it. North side");
        }

        await page.GetByText("Also here").WaitForAsync(new() { State = WaitForSelectorState.Detached });
    }

    private static async Task RescueRejectedWorkAsync(IPage page, Device laptop, string site)
    {
        var (inspection, _) = await laptop.StartAsync("Cracked wall");
        await page.GetByText("Cracked wall").WaitForAsync();
        await ShowsAsync(page, "UpToDate", pending: 0);
        await page.Context.SetOfflineAsync(true);
        await ShowsAsync(page, "Offline", pending: 0);
        await page.GetByLabel("Notes").First.FillAsync("Two metres long");
        await AttachAsync(page, "crack.gif", Photo[..200], pending: 2);
        Assert.Null(await laptop.AskAsync(new InspectionClosed(inspection)));
        await page.Context.SetOfflineAsync(false);
        await ShowsAsync(page, "UpToDate", pending: 0);

        await page.ReloadAsync();
        await ClickAsync(page, site);
        var notices = page.Locator(".rejected");
        await notices.GetByText("Two metres long").WaitForAsync();
        await page.GetByText("the photo \"crack.gif\" of \"Cracked wall\". The inspection was already closed.").WaitForAsync();
        await notices.GetByAltText("crack.gif").EvaluateAsync("image => image.decode()");
        var saved = await page.RunAndWaitForDownloadAsync(() => page.GetByText("Save the photo").ClickAsync());
        Assert.Equal("crack.gif", saved.SuggestedFilename);
        Assert.Equal(Photo[..200], await File.ReadAllBytesAsync(await saved.PathAsync(), TestContext.Current.CancellationToken));
        await ClickAsync(page, "Discard the photo");
        await ClickAsync(page, "Dismiss");
        await Assertions.Expect(notices).ToHaveCountAsync(0, new() { Timeout = Patience });
    }

    private static Task ClickAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static Task ShowsAsync(IPage page, string phase, int pending) =>
        page.Locator($".status[data-phase={phase}][data-pending='{pending}']").WaitForAsync();

    private static async Task AttachAsync(IPage page, string name, byte[] bytes, int pending)
    {
        var file = new FilePayload { Name = name, MimeType = "image/gif", Buffer = bytes };
        await page.GetByLabel("Add a photo").First.SetInputFilesAsync(file);
        await ShowsAsync(page, "Offline", pending);
    }

    /// <summary>Adds a finding, and waits until it is stored.</summary>
    private static async Task AddAsync(IPage page, string finding)
    {
        var box = page.GetByLabel("New finding");
        await box.FillAsync(finding);
        await box.PressAsync("Enter");
        await Assertions.Expect(box).ToBeEmptyAsync(new() { Timeout = Patience });
    }
}
