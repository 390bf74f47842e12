using System.Globalization;
using System.Text.Json;
using Microsoft.Playwright;
using Scuttlegen.Crdt;
using Scuttlegen.Tests;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Two users of Quill.</summary>
public sealed class SharedQuillTests(Chromium chromium) : EditorPageTests
{
    private const string Page = "/notes?editor=quill";

    private const string FindQuill =
        "(await import('/_content/Scuttlegen.Editors/lib/quill.js')).Quill.find(document.querySelector('.ql-container'))";

    private static readonly int Seeds =
        int.Parse(Environment.GetEnvironmentVariable("SCUTTLEGEN_EDITOR_SEEDS") ?? "1", CultureInfo.InvariantCulture);

    [Fact]
    public async Task The_focus_stays_away_while_another_types_and_comes_back_by_key_or_mouse()
    {
        Store.Insert(0, "fox");
        await using var browser = await chromium.NewUserAsync();
        var ann = await OpenAsync(browser, Page);
        await SelectAsync(ann, 3, 0);
        await ann.Keyboard.PressAsync("Tab");
        Store.Insert(0, "The ");
        await ShowAsync("<p>The fox</p>", ann);
        await Expect(ann.GetByRole(AriaRole.Button, new() { Name = "Comment" })).ToBeFocusedAsync();

        await ann.Keyboard.PressAsync("Shift+Tab");
        await ann.Keyboard.TypeAsync("es");
        await ShowAsync("<p>The foxes</p>", ann);

        // A drag that brings the focus back makes a new selection, also if it begins in the old one.
        await SelectAsync(ann, 0, 3);
        await ann.GetByLabel("Title").ClickAsync();
        var line = (await EditorOf(ann).Locator("p").BoundingBoxAsync())!;
        var start = await ann.EvaluateAsync<float>($"async () => ({FindQuill}).selection.getBounds(2).left");
        await ann.Mouse.MoveAsync(start, line.Y + (line.Height / 2));
        await ann.Mouse.DownAsync();
        await ann.Mouse.MoveAsync(line.X + line.Width - 1, line.Y + (line.Height / 2), new() { Steps = 5 });
        await ann.Mouse.UpAsync();
        Assert.Equal("e foxes", await ann.EvaluateAsync<string>("getSelection().toString()"));
        AssertNothingWentWrong();
    }

    [Fact]
    public async Task An_emoji_that_is_typed_as_two_halves_is_stored_whole()
    {
        await using var browser = await chromium.NewUserAsync();
        var ann = await OpenAsync(browser, Page);

        // These are the events of Firefox.
        await EditorOf(ann).EvaluateAsync("""
            async editor => {
                editor.focus();
                for (const data of '😀'.split('')) {
                    const event = new InputEvent('beforeinput', { inputType: 'insertText', data, bubbles: true, cancelable: true });
                    if (editor.dispatchEvent(event)) document.execCommand('insertText', false, data);
                    await new Promise(requestAnimationFrame);
                }
            }
            """);
        await ann.Keyboard.TypeAsync("!");
        await Eventually.Holds(() => Store.State.Text.ToString().EndsWith('!'));
        Assert.Equal("😀!", Store.State.Text.ToString());
    }

    [Fact]
    public async Task Two_users_type_format_compose_comment_and_undo_with_300_ms_of_latency()
    {
        Store.Insert(0, "The fox\njumps");
        await using var browser = await chromium.NewUserAsync();
        await browser.AddInitScriptAsync(Latency);
        var (ann, bob) = (await OpenAsync(browser, Page), await OpenAsync(browser, Page));

        // Bob types into the words that Ann makes bold at the same time.
        await SelectAsync(ann, 0, 7);
        await SelectAsync(bob, 4, 0);
        await Task.WhenAll(ann.Keyboard.PressAsync("Control+b"), bob.Keyboard.InsertTextAsync("red "));
        await ann.GetByLabel("header: 1").ClickAsync();
        await ShowAsync("<h1><strong>The red fox</strong></h1><p>jumps</p>", ann, bob);
        await Expect(ann.Locator(".shared-caret[data-index='8']")).ToHaveTextAsync("Colleague");
        await Expect(bob.Locator(".shared-selection")).ToHaveCountAsync(1);
        await ann.AssertAccessibleAsync();

        // Bob types before the word while Ann enters its link. The link does not grow when she types on.
        await SelectAsync(ann, 12, 5);
        await ann.Keyboard.PressAsync("Control+k");
        await bob.Keyboard.InsertTextAsync("old ");
        await Expect(EditorOf(ann)).ToContainTextAsync("old");
        await ann.Locator(".ql-tooltip input").FillAsync("example.com");
        await ann.Keyboard.PressAsync("Enter");
        await ann.Keyboard.PressAsync("End");
        await ann.Keyboard.TypeAsync(" on");
        const string Link = """<a href="https://example.com" rel="noopener noreferrer" target="_blank">jumps</a>""";
        await ShowAsync($"<h1><strong>The red old fox</strong></h1><p>{Link} on</p>", ann, bob);

        // Bob formats Ann's line while she composes.
        var input = await browser.NewCDPSessionAsync(ann);
        await input.SendAsync("Input.imeSetComposition", new() { ["text"] = "にほ", ["selectionStart"] = 2, ["selectionEnd"] = 2 });
        await SelectAsync(bob, 17, 0);
        await bob.GetByLabel("list: bullet").ClickAsync();
        await Eventually.Holds(() => Store.State.Marks.ToHtml(Store.State.Text).Contains("<ul>", StringComparison.Ordinal));
        await input.SendAsync("Input.insertText", new() { ["text"] = "日本" });
        await Expect(bob.Locator("li")).ToHaveTextAsync("jumps on日本");
        await Expect(ann.Locator("li")).ToHaveTextAsync("jumps on日本");

        // Undo brings deleted words back with their format, and leaves Bob's list alone.
        await SelectAsync(ann, 4, 4);
        await ann.Keyboard.PressAsync("Delete");
        await Expect(bob.Locator("h1 strong")).ToHaveTextAsync("The old fox");
        await ann.Keyboard.PressAsync("Control+z");
        await Expect(bob.Locator("h1 strong")).ToHaveTextAsync("The red old fox");
        await Expect(ann.Locator("li")).ToHaveCountAsync(1);

        // Comments overlap. One grows by what is typed inside of it, and not at its end.
        await CommentAsync(ann, 0, 7);
        await CommentAsync(ann, 4, 7);
        await SelectAsync(ann, 11, 0);
        await ann.Keyboard.TypeAsync("er");
        await SelectAsync(ann, 6, 0);
        await ann.Keyboard.TypeAsync("e");
        await Expect(bob.Locator("h1")).ToHaveTextAsync("The reed older fox");
        Assert.Equal(["The ", "reed", " old"], await bob.Locator("[data-comments]").AllTextContentsAsync());

        Store.Dispatch(new Closed(true));
        await ann.WaitForSelectorAsync(".ql-editor[contenteditable=false]");
        AssertNothingWentWrong();

        static async Task CommentAsync(IPage page, int index, int length)
        {
            var count = await page.Locator("[data-comments]").CountAsync();
            await SelectAsync(page, index, length);
            await page.GetByRole(AriaRole.Button, new() { Name = "Comment" }).ClickAsync();
            await Expect(page.Locator("[data-comments]")).Not.ToHaveCountAsync(count);
        }
    }

    [Fact]
    public async Task Neither_pasted_HTML_nor_marks_run_code_and_hidden_marks_stay()
    {
        Store.Insert(0, "<img src=x onerror=alert(1)>");
        TextFormat[] hidden =
            [new(0, 4, "link", " JavaScript:alert(1)"), new(0, 4, "onclick", "alert(1)"), new(0, 4, "comment:\"><b>", "x")];
        Store.Format([.. hidden, new TextFormat(28, 1, "block", "script")]);
        Assert.Contains("<p>&lt;img src=x onerror=alert(1)&gt;</p>", await PrerenderAsync(Page), StringComparison.Ordinal);
        await using var browser = await chromium.NewUserAsync();
        var page = await OpenAsync(browser, Page);
        await ShowAsync("<p>&lt;img src=x onerror=alert(1)&gt;</p>", page);

        await SelectAsync(page, 0, 28);
        await page.Keyboard.PressAsync("Control+i");
        await SelectAsync(page, 28, 0);
        await PasteAsync(page, """
            <script>window.ran = true</script><img src="data:," onerror="window.ran = true">
            <iframe src="javascript:top.ran = true"></iframe>
            <a href="javascript:ran = true" onclick="ran = true">one</a> <b style="color: red" data-comments="7">two</b>
            """);
        await ShowAsync("<p><em>&lt;img src=x onerror=alert(1)&gt;</em>one <strong>two</strong></p>", page);
        await Eventually.Holds(() => Store.State.Text.Length == 35);
        Assert.False(await page.EvaluateAsync<bool>("'ran' in window"));
        var stored = Store.State.Marks.FormatsSince(Store.State.Text, TextMarks.Empty, ReplicatedText.Empty);
        Assert.Subset(stored.ToHashSet(), hidden.ToHashSet());
        AssertNothingWentWrong();
    }

    [Fact]
    public async Task A_paste_keeps_its_meaning_and_the_user_is_told_what_was_left_out()
    {
        await using var browser = await chromium.NewUserAsync();
        var page = await OpenAsync(browser, Page);
        await SelectAsync(page, 0, 0);
        await PasteAsync(page, """
            <p>10<sup>2</sup> H<span style="vertical-align: sub">2</span>O <del>not</del><img src="data:image/png;base64,b25l"></p>
            <table>
              <tr> <th colspan="2">Part</th> <th>Count</th> </tr>
              <tr><td rowspan="2"><p>Hex</p><p><b>nut</b></p></td><td></td><td>4</td></tr>
              <tr><td>M8</td><td>5</td></tr>
            </table>
            <video>No player</video><p><input type="checkbox" checked> done</p>
            """);
        const string Html = "<p>10<sup>2</sup> H<sub>2</sub>O <s>not</s></p>"
            + "<p>Part |  | Count</p><p>Hex <strong>nut</strong> |  | 4</p><p> | M8 | 5</p><p>☑ done</p>";
        await ShowAsync(Html, page);
        await Eventually.Holds(() => Store.State.Marks.ToHtml(Store.State.Text) == Html);
        var losses = page.Locator("[role=status] [data-loss]");
        await Expect(losses).ToContainTextAsync(["Pictures", "Videos", "Tables"]);
        await page.Keyboard.TypeAsync("!");
        await Expect(losses).ToHaveCountAsync(0);
        await PasteAsync(page, "<ol start=5><li>Five</li></ol>");
        await Expect(losses).ToHaveTextAsync(["Lists were numbered again."]);
        AssertNothingWentWrong();
    }

    [Fact]
    public async Task The_application_gets_each_file_of_pastes_and_drops_that_follow_each_other_at_once()
    {
        await using var browser = await chromium.NewUserAsync();
        var page = await OpenAsync(browser, "/notes?editor=files");
        await SelectAsync(page, 0, 0);
        await EditorOf(page).EvaluateAsync("""
            editor => {
                const [html, files, dataTransfer] = [new DataTransfer(), new DataTransfer(), new DataTransfer()];
                html.setData('text/html', 'See<img src="data:image/png;base64,b25l">');
                for (const name of ['a', 'b']) files.items.add(new File([name], `${name}.png`, { type: 'image/png' }));
                dataTransfer.items.add(new File(['c'], 'c.pdf'));
                for (const clipboardData of [html, files]) editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
                const { x, y } = editor.firstChild.getBoundingClientRect();
                editor.dispatchEvent(new DragEvent('drop', { dataTransfer, clientX: x + 2, clientY: y + 2 }));
            }
            """);
        await page.GetByText("picture-1.png=one;a.png=a;b.png=b;c.pdf=c;").WaitForAsync();
        await Expect(page.Locator("[data-loss]")).ToHaveCountAsync(0);
        await PasteAsync(page, """<img src="data:image/png;base64,?"> damaged""");
        await Expect(page.Locator("[data-loss=pictures]")).ToHaveCountAsync(1);
        AssertNothingWentWrong();
    }

    [Fact]
    public async Task A_long_formatted_paste_arrives_whole_and_is_one_step_of_undo()
    {
        await using var browser = await chromium.NewUserAsync();
        var (ann, bob) = (await OpenAsync(browser, Page), await OpenAsync(browser, Page));
        var lines = string.Concat(Enumerable.Range(0, 800).Select(static line => $"<p>Line {line} has a <strong>bold</strong> word.</p>"));
        await SelectAsync(ann, 0, 0);
        await PasteAsync(ann, $"<table><tr><th>Name</th><th>Count</th></tr></table>{lines}");
        await ShowAsync($"<p>Name | Count</p>{lines}", ann, bob);
        await ann.Keyboard.PressAsync("Control+z");
        await ShowAsync("<p><br></p>", ann, bob);
        AssertNothingWentWrong();
    }

    [Fact]
    public async Task Random_edits_in_two_editors_end_as_a_new_editor_shows_the_store()
    {
        await using var browser = await chromium.NewUserAsync();
        await browser.AddInitScriptAsync(Latency);
        var (ann, bob) = (await OpenAsync(browser, Page), await OpenAsync(browser, Page));
        for (var seed = 0; seed < Seeds; seed++)
        {
            await Task.WhenAll(EditAsync(ann, new Random(2 * seed)), EditAsync(bob, new Random((2 * seed) + 1)));

            // Requests keep their order. So if each user's last word has come back from the store, all edits have.
            foreach (var (page, word) in new[] { (ann, $"Ann{seed}."), (bob, $"Bob{seed}.") })
            {
                await SelectAsync(page, 0, 0);
                await page.Keyboard.InsertTextAsync(word);
                await Expect(EditorOf(page == ann ? bob : ann)).ToContainTextAsync(word, new() { Timeout = 120_000 });
            }

            var fresh = await OpenAsync(browser, Page);
            var expected = await ContentsOf(fresh);
            Assert.Equal((seed, expected, expected), (seed, await ContentsOf(ann), await ContentsOf(bob)));
            Assert.InRange(Store.State.Marks.Spans(Store.State.Text).Count, 5, int.MaxValue);
            await fresh.CloseAsync();
        }

        AssertNothingWentWrong();

        static async Task<string> ContentsOf(IPage page) => (await page.EvaluateAsync<JsonElement>(
            $"async () => ({FindQuill}).getContents().ops.map(op => [op.insert, Object.entries(op.attributes ?? {{}}).sort()])"))
            .ToString();
    }

    private static ILocator EditorOf(IPage page) => page.Locator(".ql-editor");

    private static async Task SelectAsync(IPage page, int index, int length) =>
        await page.EvaluateAsync($"async () => void ({FindQuill}).setSelection({index}, {length}, 'user')");

    private static async Task PasteAsync(IPage page, string html) => await EditorOf(page).EvaluateAsync(
        """
        (editor, html) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData('text/html', html);
            editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
        }
        """,
        html);

    private static async Task ShowAsync(string html, params IPage[] pages)
    {
        foreach (var page in pages) await Expect(EditorOf(page)).ToHaveJSPropertyAsync("innerHTML", html, new() { Timeout = 120_000 });
    }

    private static async Task EditAsync(IPage page, Random random)
    {
        string[] keys =
            ["Enter", "Enter", "Backspace", "Delete", "Control+b", "Control+i", "Control+z", "Control+y", "Control+End", "Home"];
        string[] words = ["a", "word ", "- ", "1. ", "[] ", "é字"];
        string[] pastes =
        [
            "<h2>Head</h2><p>a <b>b</b></p>", "<ul><li>x<ul><li><i>y</i></li></ul></li></ul>", "<pre>p\nq</pre>",
            "<a href='https://example.com/'>link</a>", "<table><tr><td>1</td><td>2</td></tr></table>",
            "<blockquote><code>c</code></blockquote>",
        ];
        for (var step = 0; step < 70; step++)
        {
            var (choice, one) = (random.Next(10), random.Next(1000));
            await (choice switch
            {
                < 2 => page.EvaluateAsync(
                    $"async () => {{ const q = {FindQuill}; q.setSelection({one} % q.getLength(), {random.Next(3) * 4}, 'user'); }}"),
                < 5 => page.Keyboard.PressAsync(keys[one % keys.Length]),
                < 7 => page.Keyboard.TypeAsync(words[one % words.Length]),
                < 8 => PasteAsync(page, pastes[one % pastes.Length]),
                _ => page.EvaluateAsync(
                    $"{{ const all = document.querySelectorAll('.ql-toolbar button:not(.ql-link)'); all[{one} % all.length].click(); }}"),
            });
        }
    }
}
