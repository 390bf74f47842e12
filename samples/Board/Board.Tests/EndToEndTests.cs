using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Board.Tests;

/// <summary>Alice and bob have a browser each, and carol has a terminal.</summary>
public sealed class EndToEndTests(Chromium chromium) : IDisposable
{
    private const string TextOfEditor = "editor => editor && [...editor.children].map(line => line.textContent).join('\\n')";

    private const string PictureName = "<b>poster.png";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-board-");

    [Fact]
    public async Task Changes_that_two_people_make_to_a_card_while_one_is_offline_are_all_kept()
    {
        await using var alicesBrowser = await chromium.NewUserAsync(new() { ViewportSize = new() { Width = 1200, Height = 720 } });
        await using var bobsBrowser = await chromium.NewUserAsync(new() { ColorScheme = ColorScheme.Dark });
        await using var server = SampleProcess.StartProject(
            "Board/Board.Server", "--urls", "http://127.0.0.1:0", "--Data", Folder("server"));
        var address = await server.ListensAsync();
        await ThePageSaysThatItIsLoadingAsync(alicesBrowser, address);
        var pages = await Task.WhenAll(alicesBrowser.OpenBoardAsync(address), bobsBrowser.OpenBoardAsync(address));
        var (alice, bob) = (pages[0], pages[1]);
        await alice.JoinAsync("alice");
        await alice.Locator(".board:enabled").WaitForAsync();
        await bob.JoinAsync("bob");
        await alice.LetInAsync("bob");
        await bob.Locator(".board:enabled").WaitForAsync();
        await IsKeptForOfflineAsync(bob);
        await EachSeesWhereTheOtherIsAsync(alice, bob);

        await bobsBrowser.SetOfflineAsync(true);
        await bob.GetByText("Offline").WaitForAsync();
        await ACardHasAnAddressAsync(bob);
        await WriteAsync(bob, "Print the posters", "Control+End", "\nTape is in the shed.");
        await AddPictureAsync(bob, "Print the posters");
        await bob.Card("Print the posters").PressAsync("Shift+ArrowRight");
        await bob.CardIn("Doing", "Print the posters").WaitForAsync();

        // The reload may have forgotten that the server has bob's name.
        await bob.GetByText(new Regex("Offline, [34] changes unsent")).WaitForAsync();
        await bob.AssertAccessibleAsync();

        await WriteAsync(alice, "Print the posters", "Control+Home", "50 pieces.\n");
        await alice.CardIn("To do", "Print the posters").GetByTitle("Vote").ClickAsync();
        await alice.CardIn("Doing", "Borrow tables").DragToAsync(alice.CardIn("Done", "Get the permit"));
        await alice.CardIn("Done", "Borrow tables").WaitForAsync();

        await bobsBrowser.SetOfflineAsync(false);
        foreach (var page in (IPage[])[alice, bob])
        {
            var card = page.CardIn("Doing", "Print the posters");
            await card.GetByText("50 pieces. A3, two colours. The school has a printer that we may use. Tape is in the shed.")
                .WaitForAsync();
            await card.GetByText("▲ 1").WaitForAsync();
            await card.GetByAltText(PictureName).EvaluateAsync("image => image.decode()");
            await page.CardIn("Done", "Borrow tables").WaitForAsync();
            await IsSavedAsync(page);
        }

        Assert.Equal(await alice.Locator(".column ul").AllInnerTextsAsync(), await bob.Locator(".column ul").AllInnerTextsAsync());

        Assert.False(await alice.EvaluateAsync<bool>(
            "async () => (await (await caches.open('board')).keys()).some(request => request.url.includes('/files/'))"));
        await OnlyFilesAreOpenToVisitorsAsync(alice, address);

        if (Picture.IsWanted) await TakePictureAsync(alice, bob);

        await using var carol = SampleProcess.StartProject("Board/Board.Terminal", address, "carol", Folder("carol"));
        await carol.SeesAsync("Print the posters | 50 pieces. A3, two colours.");
        await carol.SayAsync("vote 1");
        await carol.SeesAsync("You may only look");
        await carol.SayAsync("quit");
        Assert.Equal(0, await carol.ExitAsync());

        // Here and not in tests of their own, because starting the server and the pages takes most of the time.
        await ALongColumnScrollsAsync(alice);
        await ACardIsDroppedBetweenTwoOthersAsync(alice);
        await alice.AssertAccessibleAsync();
        await ADropIsUndoneAndRedoneAsync(alice, bob);
        await alice.Card("Borrow tables").PressAsync("Enter");
        await bob.Card("Borrow tables").ClickAsync();
        await BothPressEnterAndGetALineEachAsync(alice, bob);
        await UndoKeepsWhatTheOtherHasTypedAsync(alice, bob);
        await APastedPhotoArrivesAsAThumbnailAsync(alice, bob);
        await ALongPasteArrivesAsync(alice, bob);
        Assert.InRange((await bob.Description().BoundingBoxAsync())!.Height, 400, 720);
        await ACardShowsRaisedTextAsync(alice, bob);
        await BothTypeInATitleAsync(alice, bob);
        await ARemovedCardStaysOpenAndComesBackAsync(alice, bob);
        foreach (var page in pages) Assert.False(await page.GetByText("Something went wrong").IsVisibleAsync());
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task ThePageSaysThatItIsLoadingAsync(IBrowserContext browser, string address)
    {
        var page = await browser.NewPageAsync();
        await page.RouteAsync("**/_framework/**", route => route.AbortAsync());
        await page.GotoAsync(address);
        Assert.True(await page.GetByText("Loading the board").IsVisibleAsync());
        await page.CloseAsync();
    }

    /// <summary>Waits until the browser has stored the page.</summary>
    private static async Task IsKeptForOfflineAsync(IPage page) => await page.EvaluateAsync("""
        async () => {
          while (!await caches.match(location.href)) await new Promise(requestAnimationFrame);
          await navigator.serviceWorker.ready;
        }
        """);

    private static async Task IsSavedAsync(IPage page) =>
        await page.WaitForFunctionAsync("() => document.querySelector('.sync').innerText.trim() === 'Connected'");

    private static async Task WriteAsync(IPage page, string card, string keyToPlace, string text)
    {
        await page.Card(card).ClickAsync();
        await page.Description().PressAsync(keyToPlace);
        await page.Keyboard.TypeAsync(text);
        await page.Locator(".card").GetByText(text).WaitForAsync();
        await page.Keyboard.PressAsync("Escape");
    }

    private static async Task AddPictureAsync(IPage page, string card)
    {
        var poster = await page.EvaluateAsync<string>("""
            () => {
              const pen = Object.assign(document.createElement('canvas'), { width: 600, height: 240 }).getContext('2d');
              Object.assign(pen, { fillStyle: '#f6c445', font: 'bold 64px sans-serif', textAlign: 'center' }).fillRect(0, 0, 600, 240);
              Object.assign(pen, { fillStyle: '#0f7259' }).fillText('Summer fair', 300, 142);
              return pen.canvas.toDataURL().split(',')[1];
            }
            """);
        await page.Card(card).ClickAsync();
        await page.GetByLabel("Add a picture").SetInputFilesAsync(
            new FilePayload { Name = PictureName, MimeType = "image/png", Buffer = Convert.FromBase64String(poster) });
        await page.GetByRole(AriaRole.Dialog).GetByAltText(PictureName).EvaluateAsync("image => image.decode()");
        await page.Keyboard.PressAsync("Escape");
    }

    private static async Task ACardHasAnAddressAsync(IPage page)
    {
        await page.Card("Print the posters").ClickAsync();
        await page.Description().WaitForAsync();
        await page.ReloadAsync();
        await page.Description().GetByText("A3, two colours").WaitForAsync();
        await page.GoBackAsync();
        await page.GetByRole(AriaRole.Dialog).WaitForAsync(new() { State = WaitForSelectorState.Detached });
    }

    private static async Task APastedPhotoArrivesAsAThumbnailAsync(IPage alice, IPage bob)
    {
        const string Width = "async image => (await image.decode(), image.naturalWidth)";
        await alice.Description().EvaluateAsync("""
            async editor => {
              const pen = new OffscreenCanvas(2000, 1000).getContext('2d'), clipboardData = new DataTransfer();
              Object.assign(pen, { fillStyle: '#f6c445' }).fillRect(0, 0, 2000, 1000);
              const bytes = [await pen.canvas.convertToBlob(), new Uint8Array(200_000)];
              clipboardData.items.add(new File([new Uint8Array(11_000_000)], 'huge.png', { type: 'image/png' }));
              clipboardData.items.add(new File(bytes, 'bench.png', { type: 'image/png' }));
              editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
            }
            """);
        var (thumbnail, photo) = (bob.Locator("summary img"), bob.Locator("details > img"));
        Assert.Equal(640, await bob.CardIn("Done", "Borrow tables").Locator("img").EvaluateAsync<int>(Width));
        Assert.Equal(640, await thumbnail.EvaluateAsync<int>(Width));
        Assert.Equal(0, await photo.CountAsync());
        await thumbnail.ClickAsync();
        Assert.Equal(2000, await photo.EvaluateAsync<int>(Width));
        await alice.GetByText("huge.png was not added").WaitForAsync();
    }

    /// <summary>The host would make a device that it admits a writer.</summary>
    private static async Task OnlyFilesAreOpenToVisitorsAsync(IPage page, string address) =>
        Assert.Equal(401, (await page.APIRequest.GetAsync($"{address}/rooms")).Status);

    private static async Task ALongColumnScrollsAsync(IPage page)
    {
        var column = page.Column("To do");
        for (var number = 1; number <= 7; number++)
        {
            await column.GetByLabel("Add a card").FillAsync($"Task {number}");
            await page.Keyboard.PressAsync("Enter");
        }

        await page.Card("Task 7").WaitForAsync();
        await page.WaitForFunctionAsync("""
            () => {
              const column = document.querySelector('.column');
              const bottom = part => part.getBoundingClientRect().bottom;
              return bottom(column.querySelector('.card:last-child')) < bottom(column.querySelector('.new-item'))
                && bottom(column.querySelector('.new-item')) < bottom(column) && bottom(column) < innerHeight;
            }
            """);
    }

    private static async Task ACardIsDroppedBetweenTwoOthersAsync(IPage page)
    {
        var (dragged, below) = (page.CardIn("To do", "Task 4"), page.CardIn("To do", "Task 6"));
        await dragged.HoverAsync();
        await page.Mouse.DownAsync();
        var box = (await below.BoundingBoxAsync())!;
        await page.Mouse.MoveAsync(box.X + 50, box.Y - 4, new() { Steps = 3 });
        await page.Locator("[data-drop=before]").And(below).WaitForAsync();
        await page.Mouse.UpAsync();
        await page.Locator(".card:has-text('Task 5') + .card:has-text('Task 4') + .card:has-text('Task 6')").WaitForAsync();
    }

    private static async Task EachSeesWhereTheOtherIsAsync(IPage alice, IPage bob)
    {
        await alice.Locator("header .here").GetByTitle("bob").WaitForAsync();
        await bob.Locator("header .here").GetByTitle("alice").WaitForAsync();
        await alice.CardIn("Doing", "Plan the stalls").HoverAsync(new() { Position = new() { X = 100, Y = 20 } });
        var card = await bob.CardIn("Doing", "Plan the stalls").ElementHandleAsync();
        await bob.WaitForFunctionAsync("""
            card => {
              const [mark, box] = [document.querySelector('.pointer'), card.getBoundingClientRect()];
              const [x, y] = (mark?.style.translate ?? '').split(' ').map(parseFloat);
              return mark?.innerText === 'alice' && Math.hypot(x - box.left - 100, y - box.top - 20) < 2;
            }
            """, card);
    }

    private static async Task ADropIsUndoneAndRedoneAsync(IPage alice, IPage bob)
    {
        await alice.Keyboard.PressAsync("Control+z");
        await bob.Locator(".card:has-text('Task 4') + .card:has-text('Task 5')").WaitForAsync();
        await alice.GetByRole(AriaRole.Button, new() { Name = "Redo" }).ClickAsync();
        await bob.Locator(".card:has-text('Task 5') + .card:has-text('Task 4')").WaitForAsync();
    }

    private static async Task UndoKeepsWhatTheOtherHasTypedAsync(IPage alice, IPage bob)
    {
        await alice.GetByRole(AriaRole.Dialog).Locator(".here").GetByTitle("bob").WaitForAsync();
        await alice.Locator(".shared-caret[data-index='12']").Filter(new() { HasText = "bob" }).WaitForAsync();

        // A vote ends alice's run of typing, so that the next word is a step of its own.
        await alice.GetByRole(AriaRole.Dialog).GetByTitle("Vote").ClickAsync();
        await alice.Description().FocusAsync();
        await alice.Keyboard.InsertTextAsync(" Smith");
        await DescriptionIsAsync("Helpers:\nBob\nAlice Smith\nThanks!", bob);
        await bob.Keyboard.TypeAsync("by");
        await DescriptionIsAsync("Helpers:\nBobby\nAlice Smith\nThanks!", alice);
        await alice.Keyboard.PressAsync("Control+z");
        await DescriptionIsAsync("Helpers:\nBobby\nAlice\nThanks!", alice, bob);

        await alice.Keyboard.PressAsync("Shift+Home");
        await alice.GetByLabel("bold").ClickAsync();
        await bob.Description().Locator("strong:text-is('Alice')").WaitForAsync();
        await alice.Keyboard.PressAsync("End");
    }

    private static async Task BothTypeInATitleAsync(IPage alice, IPage bob)
    {
        await alice.Locator("#title").PressAsync("Home");
        await bob.Locator("#title").PressAsync("End");
        await Task.WhenAll(alice.Keyboard.TypeAsync("1. "), bob.Keyboard.TypeAsync(" now"));
        foreach (var page in (IPage[])[alice, bob]) await page.CardIn("Done", "1. Borrow tables and benches now").WaitForAsync();
        await bob.Keyboard.PressAsync("Enter");
        await bob.Keyboard.InsertTextAsync("\nor later");
        await bob.WaitForFunctionAsync("document.querySelector('#title').value === '1. Borrow tables and benches now or later'");
        await bob.AssertFitsPhoneAsync("html, dialog, textarea");
    }

    private static async Task ARemovedCardStaysOpenAndComesBackAsync(IPage alice, IPage bob)
    {
        await alice.GetByText("Remove the card").ClickAsync();
        await bob.GetByRole(AriaRole.Dialog).GetByText("alice removed this card.").WaitForAsync();
        await bob.Locator(".shared-caret").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await bob.AssertAccessibleAsync();
        await alice.GetByText("1 removed").ClickAsync();
        await alice.GetByLabel("Restore 1. Borrow tables").ClickAsync();
        await bob.GetByText("removed this card").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await alice.CardIn("Done", "Borrow tables").GetByText("Helpers:").WaitForAsync();
    }

    private static async Task BothPressEnterAndGetALineEachAsync(IPage alice, IPage bob)
    {
        await alice.Description().FillAsync("Helpers:\nThanks!");
        await DescriptionIsAsync("Helpers:\nThanks!", bob);
        foreach (var page in (IPage[])[alice, bob])
        {
            await page.Description().PressAsync("Control+Home");
            await page.Keyboard.PressAsync("End");
        }

        await alice.Keyboard.PressAsync("Enter");
        await DescriptionIsAsync("Helpers:\n\nThanks!", bob);
        await bob.Keyboard.PressAsync("Enter");
        await DescriptionIsAsync("Helpers:\n\n\nThanks!", alice);
        await Task.WhenAll(alice.Keyboard.TypeAsync("Alice"), bob.Keyboard.TypeAsync("Bob"));
        await DescriptionIsAsync("Helpers:\nBob\nAlice\nThanks!", alice, bob);
    }

    private static async Task ALongPasteArrivesAsync(IPage alice, IPage bob)
    {
        // 50 KB: more than one action holds.
        var paste = string.Concat(Enumerable.Range(1000, 2000).Select(number => $"Table {number} is borrowed. "));
        await alice.Keyboard.InsertTextAsync(paste);
        await alice.Keyboard.TypeAsync("ok");
        await DescriptionIsAsync($"Helpers:\nBobby\nAlice{paste}ok\nThanks!", alice, bob);
    }

    private static async Task ACardShowsRaisedTextAsync(IPage alice, IPage bob)
    {
        await alice.Keyboard.PressAsync("Control+Home");
        await alice.Keyboard.PressAsync("Shift+End");

        // A real click could take the focus before Quill has noticed the selection.
        await alice.Locator(".ql-script[value=super]").DispatchEventAsync("click");
        await bob.Locator(".card [data-script=super]").GetByText("Helpers:").WaitForAsync();
    }

    private static async Task DescriptionIsAsync(string text, params IPage[] pages)
    {
        foreach (var page in pages)
        {
            try
            {
                await page.WaitForFunctionAsync($"text => ({TextOfEditor})(document.querySelector('.ql-editor')) === text", text);
            }
            catch (TimeoutException)
            {
                // This says what the page shows instead.
                Assert.Equal(text, await page.Description().EvaluateAsync<string>(TextOfEditor));
            }
        }
    }

    private static async Task TakePictureAsync(IPage alice, IPage bob)
    {
        await alice.CardIn("To do", "Find somebody").GetByTitle("Vote").ClickAsync();
        await bob.CardIn("Doing", "Plan the stalls").GetByTitle("Vote").ClickAsync();
        var window = bob.ViewportSize!;
        await bob.SetViewportSizeAsync(380, 640);
        await bob.Card("Print the posters").ClickAsync();
        foreach (var name in (string[])["alice", "bob"]) await bob.GetByRole(AriaRole.Dialog).GetByText(name).ClickAsync();
        await alice.CardIn("Doing", "Print the posters").GetByTitle("alice").WaitForAsync();
        await alice.CardIn("Doing", "Print the posters").GetByTitle("bob").WaitForAsync();
        await alice.Card("Print the posters").ClickAsync();
        await alice.Description().PressAsync("Control+End");
        await bob.Locator(".shared-caret").WaitForAsync();
        var narrow = await bob.ScreenshotAsync();

        foreach (var page in (IPage[])[alice, bob]) await page.Keyboard.PressAsync("Escape");
        await bob.SetViewportSizeAsync(window.Width, window.Height);
        await bob.CardIn("To do", "Ask the bakery").HoverAsync(new() { Position = new() { X = 150, Y = 40 } });
        await alice.Locator(".pointer").WaitForAsync();
        await alice.Mouse.ClickAsync(600, 30);
        await IsSavedAsync(alice);
        await Picture.SaveAsync(alice.Context, await alice.ScreenshotAsync(new() { Animations = ScreenshotAnimations.Disabled }), narrow);
    }

    private string Folder(string name) => Path.Combine(_folder.FullName, name);
}
