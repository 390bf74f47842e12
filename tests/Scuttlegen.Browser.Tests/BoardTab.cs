using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Scuttlegen.Browser.Tests;

/// <summary>A tab that shows the page.</summary>
internal sealed class BoardTab(IPage page)
{
    private readonly ConcurrentQueue<string> _console = [];

    public IPage Page => page;

    /// <summary>Opens the page in a new tab, and waits until it shows the store, or why it cannot.</summary>
    public static async Task<BoardTab> OpenAsync(IBrowserContext user, PageServer server, string settings = "")
    {
        var tab = new BoardTab(await user.NewPageAsync());
        tab.Page.Console += (_, message) => tab._console.Enqueue(message.Text);
        await tab.GoToAsync(server, settings);
        return tab;
    }

    /// <summary>Runs a check of the page, and returns its result.</summary>
    public static async Task<string> CheckAsync(IBrowserContext user, PageServer server, string check)
    {
        var page = await user.NewPageAsync();
        await page.GotoAsync($"{server.Address}?check={check}");
        await page.WaitForFunctionAsync("() => document.querySelector('#result')?.textContent || document.querySelector('#problem')?.textContent");
        Assert.Equal("", await page.Locator("#problem").TextContentAsync());
        return await page.Locator("#result").TextContentAsync() ?? "";
    }

    /// <summary>Ends the tab's process without any notice to the page.</summary>
    public async Task CrashAsync()
    {
        var crash = new TaskCompletionSource();
        page.Crash += (_, _) => crash.SetResult();
        var leaving = page.GotoAsync("chrome://crash");
        await crash.Task.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        await ((Task)leaving).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Waits until the page has written a text to the console. The page logs there if its address has <c>log</c>.</summary>
    public Task LogsAsync(string text) => Eventually.Holds(
        () => _console.Any(line => line.Contains(text, StringComparison.Ordinal)), () => string.Join('\n', _console));

    /// <summary>Why the store counts as disconnected; empty if it does not.</summary>
    public async Task<string> DisconnectionAsync()
    {
        // Typing makes the page render anew.
        await page.FillAsync("#text", Guid.NewGuid().ToString());
        return await page.Locator("#disconnection").TextContentAsync() ?? "";
    }

    /// <summary>Goes to the page with other settings, and waits as <see cref="OpenAsync"/> does.</summary>
    public async Task GoToAsync(PageServer server, string settings)
    {
        await page.GotoAsync($"{server.Address}{settings}");
        await WaitUntilShownAsync();
    }

    public async Task ReloadAsync()
    {
        await page.ReloadAsync();
        await WaitUntilShownAsync();
    }

    /// <summary>Adds a card, and waits until the page says that it is durable.</summary>
    public async Task AddAsync(string card)
    {
        await TryAddAsync(card);
        await page.WaitForFunctionAsync("card => document.querySelector('#saved').textContent === card", card);
    }

    /// <summary>Adds a card, and does not wait.</summary>
    public async Task TryAddAsync(string card)
    {
        await page.FillAsync("#text", card);
        await page.ClickAsync("#add");
    }

    /// <summary>Adds cards until that fails.</summary>
    /// <returns>How many cards are durable.</returns>
    public async Task<int> FillStorageAsync()
    {
        for (var saved = 0; ; saved++)
        {
            // Random, because browsers compress what they store.
            var card = System.Security.Cryptography.RandomNumberGenerator.GetHexString(30_000);
            await TryAddAsync(card);
            await page.WaitForFunctionAsync(
                "card => document.querySelector('#saved').textContent === card || document.querySelector('#problem').textContent", card);
            if (await page.Locator("#problem").TextContentAsync() != "") return saved;
        }
    }

    public async Task<IReadOnlyList<string>> CardsAsync() => await page.Locator("li").AllTextContentsAsync();

    /// <summary>Waits until the page shows these cards, in any order.</summary>
    public async Task ShowsAsync(params string[] cards) => await page.WaitForFunctionAsync(
        "cards => JSON.stringify([...document.querySelectorAll('li')].map(card => card.textContent).sort()) === cards",
        System.Text.Json.JsonSerializer.Serialize(cards.Order(StringComparer.Ordinal)));

    /// <summary>Waits until the page tells a problem, and returns it.</summary>
    public async Task<string> ProblemAsync()
    {
        await page.WaitForFunctionAsync("() => document.querySelector('#problem')?.textContent");
        return await page.Locator("#problem").TextContentAsync() ?? "";
    }

    private async Task WaitUntilShownAsync() => await page.WaitForFunctionAsync(
        "() => document.querySelector('#count') ?? document.querySelector('#problem')?.textContent");
}
