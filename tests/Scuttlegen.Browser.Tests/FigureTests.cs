using System.Globalization;
using BrowserPage;
using Microsoft.Playwright;
using Scuttlegen.Ed25519;

namespace Scuttlegen.Browser.Tests;

/// <summary>
/// Measures what <c>docs/reference/benchmarks.md</c> says about pages. Only the size of a visit is the same on every machine, and so
/// has a limit.
/// </summary>
public sealed class FigureTests(Chromium chromium)
{
    private const int Updates = 10_000;

    // Notes when the page begins to open its store, and when it shows the state.
    private const string Watch = """
        const marks = { opening: '#result', shown: '#count' };
        new MutationObserver(() => {
          for (const mark in marks) {
            if (!window[mark] && document.querySelector(marks[mark])) window[mark] = performance.mark(mark).startTime;
          }
        }).observe(document, { childList: true, subtree: true });
        """;

    [Fact]
    public async Task A_first_visit_stays_small()
    {
        using var key = Ed25519Key.Create();
        await using var server = await PageServer.StartAsync(chromium.Page, key: key);
        for (var i = 0; i < Updates; i++) await server.Store.DispatchAsync(new CardAdded("a card"));

        await using var user = await chromium.NewLastingUserAsync();
        await user.AddInitScriptAsync(Watch);
        var first = await BoardTab.OpenAsync(user, server, "?signed");
        var bytes = await first.Page.EvaluateAsync<long>(
            """
            () => ['navigation', 'resource'].flatMap(kind => performance.getEntriesByType(kind))
              .reduce((sum, file) => sum + file.transferSize, 0)
            """);
        Write($"first visit: {bytes / 1e6:0.000} MB, state shown after {await ShownAsync(first):0} ms");
        await first.AddAsync("milk");
        List<long> visits = [];
        while (visits.Count < 3)
        {
            await first.ReloadAsync();
            visits.Add((long)await ShownAsync(first));
        }

        Write($"next visits: state shown after {string.Join(", ", visits)} ms");

        var tasks = await PageTasks.RecordAsync(first.Page);
        await first.Page.GotoAsync($"{server.Address}?signed&dial={server.Gossip}");
        await first.Page.WaitForFunctionAsync("count => document.querySelector('#count')?.textContent == count", Updates + 1);
        await tasks.EndAsync();
        Write($"{Updates} late updates come in: longest task {tasks.Longest("shown"):0} ms of processor time");

        tasks = await PageTasks.RecordAsync(first.Page);
        await first.ReloadAsync();
        await tasks.EndAsync();
        Write($"opening with {Updates} updates: state shown after {await ShownAsync(first):0} ms");
        Write($"longest task meanwhile: {tasks.Longest("opening", "shown"):0} ms of processor time");

        // Without what only the tests need, the page is a tenth smaller.
        Assert.True(bytes < 3_580_000, $"The first visit loads {bytes} bytes.");
    }

    private static Task<double> ShownAsync(BoardTab tab) => tab.Page.EvaluateAsync<double>("() => shown");

    private static void Write(FormattableString line) =>
        TestContext.Current.TestOutputHelper!.WriteLine(line.ToString(CultureInfo.InvariantCulture));
}
