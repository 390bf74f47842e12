using Microsoft.Playwright;
using Scuttlegen.Runtime;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>A form dispatches exactly what was typed, or nothing.</summary>
public sealed class FormTests(Chromium chromium)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Price", "1,50", "Price: '1,50' is not a number")]
    [InlineData("Shape", """{"ircle":{"Radius":2}}""", "Shape: 'ircle' does not name one case")]
    [InlineData("Shape", """{"Circle":{"Radius":"0,5"}}""", "Shape: Circle: Radius: '0,5' is not a number")]
    [InlineData("Note", """{"Text":null,"IsDone":true}""", "Note: Text: Expected a value of the type text, but found null")]
    [InlineData("Note", """["milk",true]""", "Note: Expected an object with the members Text, IsDone, but found an array")]
    [InlineData("Note", """{"Text":"milk","IsDone":true,"Done":true}""", "Note: There is no member 'Done'")]
    public async Task A_wrong_field_is_named(string field, string text, string message)
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: Cancel);
        using var inspector = new StoreInspector((IInspectableStore)store, TimeProvider.System);
        var fields = new Dictionary<string, string>
        {
            ["Shape"] = """{"Circle":{"Radius":2}}""",
            ["Price"] = "1.50",
            ["Note"] = """{"Text":"milk","IsDone":true}""",
        };
        var question = new { ask = "dispatch", actions = new[] { new { kind = "Drawn", fields } } };
        await inspector.AskAsync(question);
        Assert.Equal(new Drawn(new Circle(2), 1.50m, new Note("milk", true)), store.History[0].Action);

        fields[field] = text;
        var failure = await Assert.ThrowsAsync<FormatException>(() => inspector.AskAsync(question));
        Assert.StartsWith(message, failure.Message, StringComparison.Ordinal);
        Assert.Single(store.History);
    }

    [Fact]
    public async Task An_action_that_is_dispatched_again_keeps_what_was_not_changed()
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: Cancel);
        IGossipAction[] actions = [new Noted("one\r\ntwo", Author: ""), new Drawn(new Circle(2), 1.50m, new Note("milk"))];
        store.Dispatch(actions);
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await Expect(page.Locator("#updates [role=option]")).ToContainTextAsync("Shape: Circle {Radius: 2}");
        await page.GetByRole(AriaRole.Button, new() { Name = "Dispatch again …" }).ClickAsync();
        var note = page.Locator("[name=Note]");
        await note.FillAsync((await note.InputValueAsync()).Replace("milk", "tea", StringComparison.Ordinal));
        await page.Locator("#dispatch [type=submit]").ClickAsync();
        await Expect(page.Locator("#dispatch [role=status]")).ToHaveTextAsync("Dispatched.");
        Assert.Equal(
            [actions[0], new Drawn(new Circle(2), 1.50m, new Note("tea"))], store.History[1].GetParts().Select(static part => part.Action));
    }

    [Fact]
    public async Task A_new_form_begins_with_defaults_and_examples()
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: Cancel);
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await page.GetByRole(AriaRole.Button, new() { Name = "Dispatch", Exact = true }).First.ClickAsync();
        var (kind, submit) = (page.GetByLabel("Kind of the action"), page.Locator("#dispatch [type=submit]"));
        await kind.SelectOptionAsync("Noted");
        await Expect(page.Locator("[name=Author]")).ToHaveValueAsync("Ann");

        await kind.SelectOptionAsync("NoteDone");
        await page.GetByLabel("Index").FillAsync("0");
        await submit.ClickAsync();
        await Expect(page.Locator("#dispatch [role=status]")).ToContainTextAsync("was not logged. A reducer");

        await kind.SelectOptionAsync("Drawn");
        await Expect(page.Locator("#dispatch")).ToContainTextAsync("SemiCircle | Circle");
        await page.GetByLabel("Price").FillAsync("3");
        await submit.ClickAsync();
        await Expect(page.Locator("#dispatch [role=status]")).ToHaveTextAsync("Dispatched.");
        Assert.Equal(new SemiCircle(0), store.State.Shape);
    }

    [Fact]
    public async Task An_exported_test_says_if_it_fails_already()
    {
        await using var store = await SketchStore.OpenAsync(cancellationToken: Cancel);
        store.Dispatch(new Viewed());
        store.Dispatch(new Saved());
        using var inspector = new StoreInspector((IInspectableStore)store, TimeProvider.System);
        Assert.DoesNotContain("fails already", await ExportAsync(0), StringComparison.Ordinal);
        Assert.Contains("fails already", await ExportAsync(1), StringComparison.Ordinal);

        async Task<string?> ExportAsync(int first) =>
            (await inspector.AskAsync(new { ask = "test", first, count = 1 })).GetProperty("code").GetString();
    }
}
