using Microsoft.Playwright;
using Scuttlegen.Tests;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Two users of a text box.</summary>
public sealed class SharedTextBoxTests(Chromium chromium) : EditorPageTests
{
    private static readonly LocatorAssertionsToHaveValueOptions Patiently = new() { Timeout = 120_000 };

    [Fact]
    public async Task Two_users_type_compose_paste_and_undo_with_300_ms_of_latency()
    {
        Store.Insert(0, "Names:");
        await using var browser = await chromium.NewUserAsync();
        await browser.AddInitScriptAsync(Latency);
        var (ann, bob) = (await OpenAsync(browser, "/notes"), await OpenAsync(browser, "/notes"));
        await Task.WhenAll(TypeLineAsync(ann, "Ann Smith"), TypeLineAsync(bob, "Bob Jones"));
        var text = await AgreeAsync(static text => text.Length == 26);
        Assert.Equal(["Ann Smith", "Bob Jones", "Names:"], text.Split('\n').Order());

        // Ann sees Bob's caret in the box of the notes, and not in that of the title.
        var caret = ann.Locator($".shared-caret[data-index='{text.IndexOf("Jones", StringComparison.Ordinal) + 5}']");
        Assert.Equal("<b>Colleague</b>", await caret.TextContentAsync());
        Assert.Equal(1, await ann.Locator(".shared-caret").CountAsync());

        // Each drawing replaces the caret's element, so it is found and measured in one step.
        var place = await BoxOf(ann).EvaluateAsync<double[]>("""
            box => {
                const [mark, frame] = [document.querySelector('.shared-caret'), box].map(element => element.getBoundingClientRect());
                return [mark.x - frame.x, mark.y - frame.y];
            }
            """);
        Assert.InRange(place[0], 50, 100);
        Assert.InRange(place[1], 10, 45);
        await ann.AssertAccessibleAsync();

        // Bob edits Ann's line while she composes.
        var input = await browser.NewCDPSessionAsync(ann);
        await input.SendAsync("Input.imeSetComposition", new() { ["text"] = "にほ", ["selectionStart"] = 2, ["selectionEnd"] = 2 });
        await BoxOf(bob).EvaluateAsync("box => box.setSelectionRange(box.value.indexOf('Ann'), box.value.indexOf('Ann'))");
        await bob.Keyboard.TypeAsync("Dr ");
        await Eventually.Holds(() => Store.State.Text.Length == 29);
        await input.SendAsync("Input.imeSetComposition", new() { ["text"] = "にほん", ["selectionStart"] = 3, ["selectionEnd"] = 3 });
        await input.SendAsync("Input.insertText", new() { ["text"] = "日本" });
        text = await AgreeAsync(static text => text.Contains("Dr Ann Smith日本", StringComparison.Ordinal) && text.Length == 31);

        await ann.Keyboard.PressAsync("Control+z");
        await AgreeAsync(static text => text.Contains("Dr ", StringComparison.Ordinal) && !text.Contains('日', StringComparison.Ordinal));
        await ann.Keyboard.PressAsync("Control+Shift+Z");
        await AgreeAsync(redone => redone == text);

        Store.Dispatch(new Closed(true));
        await ann.WaitForSelectorAsync("textarea[readonly]");
        Store.Dispatch(new Closed(false));
        await ann.WaitForSelectorAsync("textarea:not([readonly])");

        // The page removes the box before any answer has come.
        var paste = string.Concat(Enumerable.Repeat("A line with \"ü\".\n", 3000));
        await BoxOf(ann).EvaluateAsync(
            """
            (box, paste) => {
                for (const text of ['<', paste, '>']) {
                    box.setRangeText(text, box.value.length, box.value.length, 'end');
                    box.dispatchEvent(new Event('input'));
                }
                document.querySelector('button').click();
            }
            """,
            paste);
        await Expect(BoxOf(bob)).ToHaveValueAsync($"{text}<{paste}>", Patiently);
        await bob.WaitForSelectorAsync(".shared-caret", new() { State = WaitForSelectorState.Detached });
        AssertNothingWentWrong();

        async Task<string> AgreeAsync(Func<string, bool> isExpected)
        {
            await Eventually.Holds(() => isExpected(Store.State.Text.ToString()), () => Store.State.Text.ToString());
            var stored = Store.State.Text.ToString();
            await Expect(BoxOf(ann)).ToHaveValueAsync(stored, Patiently);
            await Expect(BoxOf(bob)).ToHaveValueAsync(stored, Patiently);
            return stored;
        }
    }

    [Fact]
    public async Task A_box_without_its_server_turns_read_only_and_sends_the_rest_when_it_is_back()
    {
        await using var browser = await chromium.NewUserAsync();
        await browser.Clock.InstallAsync();
        var page = await OpenAsync(browser, "/notes");
        await page.EvaluateAsync(
            """
            () => {
                const send = WebSocket.prototype.send;
                WebSocket.prototype.send = function (data) { if (!window.isCut) send.call(this, data); };
                window.isCut = true;
            }
            """);
        await page.GetByLabel("Title").PressSequentiallyAsync("unsent");
        await page.Clock.RunForAsync(10_000);
        await page.WaitForSelectorAsync("input[readonly][data-disconnected]");
        Assert.Equal(("unsent", 0), (await page.GetByLabel("Title").InputValueAsync(), Store.State.Title.Length));

        await page.EvaluateAsync("window.isCut = false");
        await page.Clock.RunForAsync(5_000);
        await page.WaitForSelectorAsync("input:not([readonly])");
        await Eventually.Holds(() => Store.State.Title.ToString() == "unsent");
    }

    [Fact]
    public async Task A_page_that_is_not_interactive_shows_the_text_as_text()
    {
        Store.Insert(0, "</textarea><b>");
        Assert.Contains("readonly>&lt;/textarea&gt;&lt;b&gt;</textarea>", await PrerenderAsync("/notes"), StringComparison.Ordinal);
    }

    private static ILocator BoxOf(IPage page) => page.Locator("textarea");

    private static async Task TypeLineAsync(IPage page, string line)
    {
        await BoxOf(page).PressAsync("Control+End");
        await page.Keyboard.TypeAsync($"\n{line}", new() { Delay = 90 });
    }
}
