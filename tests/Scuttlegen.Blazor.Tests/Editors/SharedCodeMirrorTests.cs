using Microsoft.Playwright;
using Scuttlegen.Tests;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Two users of CodeMirror.</summary>
public sealed class SharedCodeMirrorTests(Chromium chromium) : EditorPageTests
{
    private const string Page = "/notes?editor=code";

    private const string FindView = """
        (await import('/_content/Scuttlegen.Editors/lib/code-mirror.js')).EditorView.findFromDOM(document.querySelector('.cm-editor'))
        """;

    [Fact]
    public async Task Two_users_type_compose_undo_and_edit_at_random_with_300_ms_of_latency()
    {
        Store.Insert(0, "<b>one\ntwo");
        Assert.Contains("&lt;b&gt;one", await PrerenderAsync(Page), StringComparison.Ordinal);
        await using var browser = await chromium.NewUserAsync();
        await browser.AddInitScriptAsync(Latency);
        var (ann, bob) = (await OpenAsync(browser, Page), await OpenAsync(browser, Page));

        // Ann has a caret at the start of each line, and keeps both while Bob types.
        await EditorOf(ann).PressAsync("Control+Alt+ArrowDown");
        await EditorOf(bob).PressAsync("End");
        await Task.WhenAll(ann.Keyboard.TypeAsync("/"), bob.Keyboard.TypeAsync(";"));
        await AgreeAsync(static text => text == "/<b>one;\n/two");
        await ann.Keyboard.TypeAsync("/ ");
        await AgreeAsync(static text => text == "// <b>one;\n// two");
        await bob.Keyboard.PressAsync("Shift+Home");
        await Expect(ann.Locator(".shared-caret[data-index='0']")).ToHaveTextAsync("Colleague");
        await Expect(ann.Locator(".shared-selection")).ToHaveCountAsync(1);
        await ann.AssertAccessibleAsync();

        await ann.Keyboard.PressAsync("Control+End");
        var input = await browser.NewCDPSessionAsync(ann);
        await input.SendAsync("Input.imeSetComposition", new() { ["text"] = "にほ", ["selectionStart"] = 2, ["selectionEnd"] = 2 });
        await bob.Keyboard.PressAsync("Delete");
        await Eventually.Holds(() => Store.State.Text.ToString() == "\n// two");
        await input.SendAsync("Input.insertText", new() { ["text"] = "日本" });
        await AgreeAsync(static text => text == "\n// two日本");
        await bob.Keyboard.PressAsync("Control+z");
        await AgreeAsync(static text =>
            text.EndsWith("\n// two日本", StringComparison.Ordinal) && text.Contains("one", StringComparison.Ordinal));

        await Task.WhenAll(EditAsync(ann, new Random(1)), EditAsync(bob, new Random(2)));
        await Task.WhenAll(ann.Keyboard.InsertTextAsync("Ann"), bob.Keyboard.InsertTextAsync("Bob"));
        await AgreeAsync(static text => text.Contains("Ann", StringComparison.Ordinal) && text.Contains("Bob", StringComparison.Ordinal));

        Store.Dispatch(new Closed(true));
        await ann.WaitForSelectorAsync(".cm-content[aria-readonly=true]");
        AssertNothingWentWrong();

        async Task AgreeAsync(Func<string, bool> isExpected)
        {
            await Eventually.Holds(() => isExpected(Store.State.Text.ToString()), () => Store.State.Text.ToString());
            foreach (var page in new[] { ann, bob })
            {
                await page.EvaluateAsync($"async () => void (window.view = {FindView})");
                await page.WaitForFunctionAsync("text => view.state.doc.toString() === text", Store.State.Text.ToString());
            }
        }
    }

    [Fact]
    public async Task The_extensions_of_an_own_module_apply_to_the_user_but_cannot_refuse_what_others_write()
    {
        await using var browser = await chromium.NewUserAsync();
        await browser.RouteAsync("**/own-editor.js", static route => route.FulfillAsync(new()
        {
            ContentType = "text/javascript",
            Body = """
                import { Compartment, EditorState, EditorView } from '/_content/Scuttlegen.Editors/lib/code-mirror.js';
                export { Compartment, EditorState, EditorView };
                export const extensions = [EditorState.changeFilter.of(change => !/\d/.test(change.changes.toJSON().flat().filter(isNaN)))];
                """,
        }));
        var page = await OpenAsync(browser, "/notes?editor=own");
        await EditorOf(page).PressSequentiallyAsync("a");
        await page.Keyboard.InsertTextAsync("x1");
        await page.Keyboard.TypeAsync("b");
        await Eventually.Holds(() => Store.State.Text.ToString() == "ab", () => Store.State.Text.ToString());
        Store.Insert(0, "x2");
        await Expect(EditorOf(page)).ToHaveTextAsync("x2ab");
        AssertNothingWentWrong();
    }

    private static ILocator EditorOf(IPage page) => page.Locator(".cm-content");

    private static async Task EditAsync(IPage page, Random random)
    {
        string[] keys =
        [
            "a", "b", "Space", "Enter", "Backspace", "Delete", "ArrowUp", "ArrowRight", "Shift+ArrowLeft", "Alt+ArrowUp", "Control+]",
            "Control+Alt+ArrowDown", "Escape", "Control+z", "Control+y",
        ];
        for (var step = 0; step < 100; step++) await page.Keyboard.PressAsync(keys[random.Next(keys.Length)]);
        await page.Keyboard.PressAsync("Control+End");
    }
}
