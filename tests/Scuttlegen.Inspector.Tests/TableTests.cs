using Scuttlegen.Tables;
using static Microsoft.Playwright.Assertions;

namespace Scuttlegen.Inspector.Tests;

/// <summary>Tables and patches, in a real browser.</summary>
public sealed class TableTests(Chromium chromium)
{
    [Fact]
    public async Task Rows_go_by_key_also_in_undecoded_blocks_and_a_patch_shows_its_members()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var store = await CellarStore.OpenAsync(cancellationToken: cancel);
        store.Dispatch(Enumerable.Range(100, 70).Select(static id => new Gear(id, $"Rope {id}", Season.Summer).PrepareAdd()));
        await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero }, cancel);
        store.Dispatch(new RowPatched<int, Gear>(150, Patch<Gear>.Empty.With("Season", Season.Winter)));
        await using var inspector = store.StartInspector(Travellers.Port);
        var page = await chromium.OpenAsync(inspector);
        await Expect(page.Locator("#changes")).ToContainTextAsync("Gear › Rope 150 (150) › Season");
        await Expect(page.Locator("#changes del")).ToHaveTextAsync("Summer");
        await Expect(page.Locator("#update")).ToContainTextAsync("Winter");
        await Expect(page.Locator("#update")).Not.ToContainTextAsync("Label");
    }
}

[Row]
public sealed partial record Gear(int Id, string Label, Season Season);

public sealed record Cellar([EditedBy(AccessRole.Writer)] Table<int, Gear> Gear);

[GossipStore(typeof(Cellar), StateVersion = 1)]
public sealed partial class CellarStore;
