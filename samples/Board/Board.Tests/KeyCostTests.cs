using System.Globalization;
using Microsoft.Playwright;

namespace Board.Tests;

/// <summary>Prints what a key in a description costs the page that types it, and another page. Runs only on request.</summary>
[Trait("Run", "ByHand")]
public sealed class KeyCostTests(Chromium chromium) : IDisposable
{
    private const int Keys = 50;
    private const int CardsOfANewBoard = 6;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("scuttlegen-board-");
    private readonly Dictionary<IPage, ICDPSession> _sessions = [];

    [Fact(Explicit = true)]
    public async Task Figures()
    {
        await using var alicesBrowser = await chromium.NewUserAsync();
        await using var bobsBrowser = await chromium.NewUserAsync();
        await using var server = SampleProcess.StartProject(
            "Board/Board.Server", "--urls", "http://127.0.0.1:0", "--Data", _folder.CreateSubdirectory("server").FullName);
        var address = await server.ListensAsync();
        var (alice, bob) = (await alicesBrowser.OpenBoardAsync(address), await bobsBrowser.OpenBoardAsync(address));
        await alice.JoinAsync("alice");
        await alice.Locator(".board:enabled").WaitForAsync();

        var cards = CardsOfANewBoard;
        foreach (var wanted in (int[])[11, 500])
        {
            // The terminal prints the whole board after each key. So it leaves before the measurement.
            await using var carol = SampleProcess.StartProject(
                "Board/Board.Terminal", address, "carol", _folder.CreateSubdirectory("carol").FullName);
            if (cards == CardsOfANewBoard) await alice.LetInAsync("carol");
            await alice.Card("Print the posters").ClickAsync();
            await alice.Description().FillAsync($"Up to {wanted}");
            await carol.SeesAsync($"Print the posters | Up to {wanted}");
            for (; cards < wanted; cards++) await carol.SayAsync($"add Task {cards}");
            foreach (var page in (IPage[])[alice, bob]) await page.GetByText($"Task {cards - 1}").WaitForAsync();
            await carol.SayAsync("quit");
            await carol.ExitAsync();

            // The first round warms up.
            await TypeAsync(alice, bob);
            var before = (Own: await ReadBusyTimeAsync(alice), Other: await ReadBusyTimeAsync(bob));
            await TypeAsync(alice, bob);
            var (own, other) = (await ReadBusyTimeAsync(alice) - before.Own, await ReadBusyTimeAsync(bob) - before.Other);
            TestContext.Current.TestOutputHelper!.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"{cards} cards: {own / Keys:0.0} ms for an own key, {other / Keys:0.0} ms for another's"));
            await alice.Keyboard.PressAsync("Escape");
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>Each key arrives before the next one is pressed, so that no page handles two at once.</summary>
    private static async Task TypeAsync(IPage typist, IPage reader)
    {
        await typist.Description().FillAsync("");
        var preview = await reader.EvaluateHandleAsync("() => document.querySelector('.card')");
        await reader.WaitForFunctionAsync("card => !card.querySelector('.description')", preview);
        for (var typed = 1; typed <= Keys; typed++)
        {
            await typist.Keyboard.PressAsync("x");
            await preview.EvaluateAsync("""
                async (card, text) => {
                  while (!card.textContent.includes(text)) await new Promise(resolve => setTimeout(resolve, 20));
                }
                """, new string('x', typed));
        }
    }

    /// <summary>Returns how long the page's thread has had the processor, in milliseconds.</summary>
    private async Task<double> ReadBusyTimeAsync(IPage page)
    {
        if (!_sessions.TryGetValue(page, out var session))
        {
            _sessions[page] = session = await page.Context.NewCDPSessionAsync(page);
            await session.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });
        }

        var answer = await session.SendAsync("Performance.getMetrics");
        return 1000 * answer!.Value.GetProperty("metrics").EnumerateArray()
            .Single(metric => metric.GetProperty("name").GetString() == "TaskDuration").GetProperty("value").GetDouble();
    }
}
