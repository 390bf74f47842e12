using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Scuttlegen.Runtime;
using Scuttlegen.Testing;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>Actions that are dispatched on the page, and tests that it writes.</summary>
public sealed partial class ActionTests(Chromium chromium)
{
    [Fact]
    public async Task A_form_dispatches_an_action()
    {
        await using var travellers = await Travellers.MeetAsync();
        var page = await travellers.OpenAsync(chromium);
        await page.GetByRole(AriaRole.Button, new() { Name = "Dispatch", Exact = true }).First.ClickAsync();
        await page.GetByLabel("Kind of the action").SelectOptionAsync("ItemAdded");
        await page.GetByLabel("Number").FillAsync("many");
        await page.GetByLabel("Title").FillAsync("Tent");
        await page.Locator("#dispatch [type=submit]").ClickAsync();
        await Expect(page.Locator("#dispatch [role=status]")).ToContainTextAsync("Number:");
        Assert.Empty(travellers.Ann.State.Items);
        await page.GetByLabel("Number").FillAsync("7");
        await page.Locator("#dispatch [type=submit]").ClickAsync();
        await Expect(page.Locator("#updates [role=option]")).ToContainTextAsync("Number: Tent (7), Title: Tent");
        Assert.Equal(new Item("Tent"), travellers.Ann.State.Items[7]);
    }

    [Fact]
    public async Task Several_actions_are_dispatched_as_one_update()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new ItemAdded(1, "Tent"), new SeasonChosen(Season.Winter));
        var page = await travellers.OpenAsync(chromium);
        var rows = page.Locator("#updates [role=option]");
        await Expect(rows).ToContainTextAsync("2 actions");
        await Expect(rows).ToContainTextAsync("ItemAdded Number: Tent (1), Title: Tent; SeasonChosen Season: Winter");

        // The filter finds each of them.
        await page.GetByLabel("Kind", new() { Exact = true }).SelectOptionAsync("GoalSet");
        await Expect(rows).ToHaveCountAsync(0);
        await Expect(page.GetByText("No update matches the filter.")).ToBeVisibleAsync();
        await page.GetByLabel("Kind", new() { Exact = true }).SelectOptionAsync("SeasonChosen");
        await Expect(rows).ToHaveCountAsync(1);
        await page.GetByLabel("Kind", new() { Exact = true }).SelectOptionAsync("");

        await page.GetByRole(AriaRole.Button, new() { Name = "Dispatch again …" }).ClickAsync();
        await page.GetByLabel("Title").FillAsync("Stove");
        await page.GetByLabel("Season").SelectOptionAsync("Autumn");
        await page.GetByRole(AriaRole.Button, new() { Name = "Add another" }).ClickAsync();
        await page.GetByLabel("Kind of the action").Last.SelectOptionAsync("GoalSet");
        await page.GetByLabel("Goal").FillAsync("The lake");
        await page.Locator("#dispatch [type=submit]").ClickAsync();
        await Expect(rows).ToHaveCountAsync(2);
        await Expect(rows.Last).ToContainTextAsync("3 actions");
        var trip = travellers.Ann.State;
        Assert.Equal((new Item("Stove"), Season.Autumn, "The lake"), (trip.Items[1], trip.Season, trip.Goal));
    }

    /// <summary>The test's text is not compiled here, but its recording is replayed.</summary>
    [Fact]
    public async Task A_test_replays_a_stretch()
    {
        await using var travellers = await Travellers.MeetAsync();
        travellers.Ann.Dispatch(new ItemAdded(1, "Tent"));
        travellers.Ann.Dispatch(new TagAdded("summer"));
        travellers.Ann.Dispatch(new ItemTaken(1, "Ann"), new SeasonChosen(Season.Summer));
        var page = await travellers.OpenAsync(chromium);
        await page.GetByRole(AriaRole.Button, new() { Name = "Make a test …" }).ClickAsync();
        await page.GetByLabel("From update").FillAsync("2");
        await page.GetByLabel("From update").PressAsync("Tab");
        var code = page.GetByLabel("Test", new() { Exact = true });
        await Expect(code).ToHaveValueAsync(new Regex("Updates_2_to_3_"));
        await using var store = await TripStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        var replayed = store.Replay(Recording().Match(await code.InputValueAsync()).Groups[1].Value);
        Assert.True(replayed.IsAsRecorded);
        Assert.Null(replayed.Before.Items[1].Taker);
        Assert.Equal("Ann", replayed.After.Items[1].Taker);
        Assert.Equal(Season.Summer, replayed.After.Season);
        Assert.Contains("summer", replayed.After.Tags);
        Assert.Empty(store.State.Items);
    }

    /// <summary>The generated codec reads the values that the form writes, for each type that an action can have.</summary>
    [Fact]
    public async Task A_form_can_write_every_type()
    {
        await using var store = await TripStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        var layout = new ContractLayouts(((IInspectableStore)store).Inspect().Contract).OfKind("Everything")!;
        var items = ImmutableSortedDictionary.Create<string, Item>(StringComparer.Ordinal)
            .Add("z", new Item("Tent")).Add("a", new Item("Stove", "Ann"));
        var everything = CreateEverything() with { N = items };
        var fields = new Dictionary<string, string>
        {
            ["A"] = "true",
            ["B"] = "-7",
            ["C"] = "text",
            ["D"] = "c",
            ["E"] = "1.50",
            ["F"] = "2.5",
            ["G"] = Guid.Empty.ToString(),
            ["H"] = "2026-01-02T03:04:05+01:00",
            ["I"] = "00:01:30",
            ["J"] = "https://example.org/a",
            ["K"] = "",
            ["L"] = """["b","a"]""",
            ["M"] = "[3,1]",
            ["N"] = """{"z":{"Title":"Tent","IsPacked":false},"a":{"Title":"Stove","Taker":"Ann","IsPacked":false}}""",
            ["O"] = """{"Sunday":1,"Saturday":3}""",
        };
        Assert.Equal(Bytes(everything), Payload.Write(layout, fields, template: null));
    }

    /// <summary>The bytes of a map are sorted after they were written. The names of enum values have to stay with them.</summary>
    [Fact]
    public async Task Each_key_keeps_its_own_value()
    {
        await using var store = await TripStore.OpenAsync(cancellationToken: TestContext.Current.CancellationToken);
        store.Dispatch(CreateEverything());
        var inspection = ((IInspectableStore)store).Inspect();
        var layout = new ContractLayouts(inspection.Contract).OfKind("Everything");
        var action = CborValue.Read(inspection.GetHistory().EncodeActions(0)[0].Value, layout);
        Assert.Equal("Saturday: Winter, Sunday: Summer", Summary.Of(action.Find(["O"])!).Trim('{', '}'));
    }

    private static Everything CreateEverything() => new(
        true, -7, "text", 'c', 1.50m, 2.5, Guid.Empty, new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.FromHours(1)),
        TimeSpan.FromSeconds(90), new Uri("https://example.org/a"), null, ["b", "a"], [3, 1],
        ImmutableSortedDictionary.Create<string, Item>(StringComparer.Ordinal),
        ImmutableSortedDictionary.Create<string, Season>(StringComparer.Ordinal)
            .Add("Saturday", Season.Winter).Add("Sunday", Season.Summer));

    private static byte[] Bytes(Everything action)
    {
        var writer = new Wire.CborWriter(new byte[1024]);
        Wire.ActionCodec.Write(ref writer, action);
        return writer.Written.ToArray();
    }

    [GeneratedRegex("\"\"\"([^\"]+)\"\"\"")]
    private static partial Regex Recording();
}
