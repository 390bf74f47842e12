using Deque.AxeCore.Commons;
using Deque.AxeCore.Playwright;
using Microsoft.Playwright;
using Xunit;

namespace Scuttlegen.Tests.Shared;

/// <summary>
/// Checks a page with axe-core: <c>await page.AssertAccessibleAsync();</c> A test project links this file, and refers to the package
/// Deque.AxeCore.Playwright.
/// </summary>
internal static class Accessibility
{
    /// <summary>Fails if what the page shows now has a serious or critical fault. The message names the rules and the elements.</summary>
    public static async Task AssertAccessibleAsync(this IPage page)
    {
        // The name at a colleague's caret fades out. Halfway through that, its contrast is too low.
        await page.EvaluateAsync("""
            () => {
              const sheet = new CSSStyleSheet();
              sheet.replaceSync('.shared-caret-name { opacity: 1 !important; }');
              document.adoptedStyleSheets.push(sheet);
            }
            """);

        // Else axe-core would describe each element that passes, too.
        var result = await page.RunAxe(new AxeRunOptions { ResultTypes = [ResultType.Violations] });
        await page.EvaluateAsync("() => { document.adoptedStyleSheets.pop(); }");
        var faults = result.Violations.Where(rule => rule.Impact is "serious" or "critical").Select(Describe).ToList();
        Assert.True(faults.Count == 0, $"axe-core finds faults in {page.Url}:\n{string.Join('\n', faults)}");
    }

    /// <summary>Fails if the page, or a part of it, has to be scrolled sideways or hides text on a small phone.</summary>
    public static async Task AssertFitsPhoneAsync(this IPage page, string parts = "html")
    {
        var window = page.ViewportSize!;
        await page.SetViewportSizeAsync(320, 640);
        await page.WaitForFunctionAsync("innerWidth === 320");
        Assert.Empty(await page.Locator(parts).EvaluateAllAsync<string[]>("""
            parts => parts
              .filter(part => part.scrollWidth > part.clientWidth || (part.value && part.scrollHeight > part.clientHeight + 1))
              .map(part => part.cloneNode().outerHTML)
            """));
        await page.SetViewportSizeAsync(window.Width, window.Height);
    }

    private static string Describe(AxeResultItem rule) =>
        $"{rule.Id} ({rule.Impact}): {rule.Help}{string.Concat(rule.Nodes.Select(Describe))}";

    private static string Describe(AxeResultNode element)
    {
        var reasons = element.Any.Concat(element.All).Concat(element.None).Select(check => $"\n    {check.Message}");
        return $"\n  {element.Html}{string.Concat(reasons)}";
    }
}
