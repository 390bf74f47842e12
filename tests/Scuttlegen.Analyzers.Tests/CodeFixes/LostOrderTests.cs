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
        var program = CrdtProgram.Of($$"""
            public sealed record Shelf { public System.Collections.Generic.{{type}} Items { get; init; } = new(); }
            [GossipAction] public sealed partial record Dusted;
            [GossipStore(typeof(Shelf))]
            public sealed partial class ShelfStore { [Reducer] public static Shelf Dust(Shelf s, Dusted a) => s; }
            """);

        var offer = Assert.Single(await program.OffersAsync("SCUT4002"));

        Assert.Equal(isSaid, offer.Title.Contains("order of insertion", StringComparison.Ordinal));
    }
}
