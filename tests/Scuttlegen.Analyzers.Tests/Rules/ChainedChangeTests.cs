using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class ChainedChangeTests
{
    [Theory]
    [InlineData("s = s.With(stock: s.Stock.Set(1, 1, c).Value.Set(2, 2, c));")]
    [InlineData("var stock = s.Stock; stock = stock.Set(1, 1, c); s = s.With(stock.Set(2, 2, c));")]
    [InlineData("var last = s.Stock.Set(1, 1, c); for (var i = 2; i < 3; i++) last = last.Value.Set(i, i, c); s = s.With(stock: last);")]
    public async Task After_the_fix_all_changes_are_applied(string body)
    {
        var program = ProgramOf(body);
        Assert.Equal("1", await program.RunAsync());
        await program.FixAsync(RuleIds.ChainedChange, Assert.Single(await program.OffersAsync(RuleIds.ChainedChange)).Title);
        await program.AssertCleanAsync();
        Assert.Equal("2", await program.RunAsync());
    }

    [Fact]
    public async Task One_change_for_each_call_is_not_reported()
    {
        var program = ProgramOf("s = s.With(stock: s.Stock.Set(1, 1, c)); s = s.With(stock: s.Stock.Set(2, 2, c));");
        await program.AssertCleanAsync();
        Assert.Equal("2", await program.RunAsync());
    }

    private static Application ProgramOf(string body) => CrdtProgram.Of(
        $$"""
        [GossipAction] public sealed partial record Filled;
        [CrdtState] public sealed partial record Shop(LWWMap<int, int> Stock);
        [GossipStore(typeof(Shop), OrdersByClock = true)] public sealed partial class ShopStore
        {
            [Reducer] public static Shop Fill(Shop s, Filled a, ReplayContext c) { {{body}} return s; }
        }
        """,
        "await using var store = await ShopStore.OpenAsync(); store.Dispatch(new Filled()); return $\"{store.State.Stock.Count}\";");
}
