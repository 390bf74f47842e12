using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using Scuttlegen.Crdt;
using Scuttlegen.Editors;

namespace Scuttlegen.Blazor.Tests.Editors;

/// <summary>Prints what a key costs in a text of 100,000 characters, for <c>docs/reference/benchmarks.md</c>.</summary>
[Trait("Run", "ByHand")]
public sealed class EditorFigures(Chromium chromium, ITestOutputHelper output) : EditorPageTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(2000)]
    public void A_key_in_dotnet(int marks)
    {
        Fill(marks);
        using var carets = new SharedCarets(Store, NullLogger.Instance);
        var binding = new TextBinding<Notes>(
            static notes => notes.Text, static notes => notes.Marks, static (edit, marks) => new Edited(edit, marks));
        var text = new StoreText<Notes>(Store, carets) { Binding = binding with { Undo = Store.NewStack() } };
        var (exchange, times) = (new TextExchange(text, isSingleLine: false), new List<double>());
        for (var key = 0; key < 20_000; key++)
        {
            var (length, at) = (Store.State.Text.Length, 50_025 + key);
            var request = new Request(key + 1, key, length, [new TextChange(at, 0, "x")]) { Selection = new(at + 1, at + 1) };
            Store.Insert(length, "y");
            var began = Stopwatch.GetTimestamp();
            var answer = exchange.Answer(request);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            Assert.Single(answer!.Changes);
        }

        times.Sort();
        output.WriteLine($"{marks} marks: median {times[times.Count / 2]:0.000} ms, 99 % {times[times.Count * 99 / 100]:0.000} ms");
    }

    [Theory]
    [InlineData("box", "textarea")]
    [InlineData("code", ".cm-content")]
    [InlineData("quill", ".ql-editor")]
    public async Task A_key_in_the_browser(string editor, string selector)
    {
        const int Keys = 50;
        Fill(2000);
        await using var browser = await chromium.NewUserAsync();
        var (ann, bob) = (await OpenAsync(browser, $"/notes?editor={editor}"), await OpenAsync(browser, $"/notes?editor={editor}"));
        await ann.Locator(selector).PressAsync("Control+Home");
        var (own, other) = (await browser.NewCDPSessionAsync(ann), await browser.NewCDPSessionAsync(bob));
        foreach (var page in new[] { own, other }) await page.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });
        for (var key = 1; key <= Keys; key++)
        {
            await ann.Keyboard.TypeAsync("x");
            await bob.WaitForSelectorAsync($".shared-caret[data-index='{key}']");
        }

        foreach (var (name, page) in new[] { ("own", own), ("other's", other) })
        {
            var metrics = (await page.SendAsync("Performance.getMetrics"))!.Value.GetProperty("metrics").EnumerateArray()
                .ToDictionary(static one => one.GetProperty("name").GetString()!, static one => one.GetProperty("value").GetDouble());
            var (all, script) = (metrics["TaskDuration"] * 1000 / Keys, metrics["ScriptDuration"] * 1000 / Keys);
            output.WriteLine($"{editor}, {name} key: {all:0.0} ms of processor time, {script:0.0} in scripts");
        }
    }

    /// <summary>Writes 1,000 lines of 100 characters.</summary>
    private void Fill(int marks)
    {
        var random = new Random(1);
        while (Store.State.Text.Length < 100_000) Store.Insert(random.Next((Store.State.Text.Length / 100) + 1) * 100, Line);
        Store.Format([.. Enumerable.Range(0, marks).Select(static number => new TextFormat(number * 50, 10, "bold", "true"))]);
    }

    private static string Line => string.Concat(Enumerable.Repeat("ten chars ", 10))[..^1] + "\n";
}
