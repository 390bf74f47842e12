using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class LostOrderTests
{
    [Theory]
    [InlineData("Dictionary<int, int>", true)]
    [InlineData("HashSet<int>", true)]
    [InlineData("SortedSet<int>", false)]
    [InlineData("List<int>", false)]
    public async Task The_title_says_if_the_immutable_collection_has_another_order(string type, bool isSaid)
    {
        var offer = Assert.Single(await ShelfWith(type, "return s;").OffersAsync("SCUT4002"));

        Assert.Equal(isSaid, offer.Title.Contains("order of insertion", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("return s.Items.Keys.First();", 0)]
    [InlineData("return s.Items.First(seat => seat.Value == 0);", 0)]
    [InlineData("var all = s.Items.Values.ToList(); return all[n];", 0)]
    [InlineData("int[] all = [.. s.Items.Keys]; return all[^1];", 0)]
    [InlineData("return s.Items.Where(pair => pair.Value > 0).TakeLast(3);", 0)]
    [InlineData("return s.Items.First(pair => pair.Value == n);", 1)]
    [InlineData("return s.Items.OrderBy(pair => pair.Key).First();", 1)]
    [InlineData("var all = s.Items.Keys.ToList(); all = all.ToList(); return all.Count + s.Items[n];", 1)]
    public async Task There_is_no_fix_if_code_picks_by_position(string view, int offers) =>
        Assert.Equal(offers, (await ShelfWith("Dictionary<int, int>", view).OffersAsync("SCUT4002")).Count);

    private static Application ShelfWith(string type, string view) => CrdtProgram.Of($$"""
        public sealed record Shelf { public System.Collections.Generic.{{type}} Items { get; init; } = new(); }
        [GossipAction] public sealed partial record Dusted;
        [GossipStore(typeof(Shelf))]
        public sealed partial class ShelfStore { [Reducer] public static Shelf Dust(Shelf s, Dusted a) => s; }
        static class View { static object Show(Shelf s, int n) { {{view}} } }
        """);
}
