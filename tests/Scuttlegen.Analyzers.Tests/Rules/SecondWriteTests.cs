using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class SecondWriteTests
{
    private const string Shop = """
        [GossipAction] public sealed partial record Sold(ImmutableArray<string> Items);
        [CrdtState] public sealed partial record Shop(LWWRegister<string> Status, LWWMap<string, int> Stock)
        {
            public Shop Mark(string status, Stamp stamp) => With(status: Status.Set(status, stamp));
        }
        [GossipStore(typeof(Shop), OrdersByClock = true)] public sealed partial class ShopStore
        {
            [Reducer] public static Shop Sell(Shop s, Sold a, ReplayContext c) { BODY return s; }
        }
        """;

    private const string Sale = """
        await using var store = await ShopStore.OpenAsync();
        store.Dispatch(new Sold(["tea", "tea"]));
        return store.State.Status.GetValueOrDefault("") + string.Concat(store.State.Stock.Select(entry => entry.Value));
        """;

    [Theory]
    [InlineData("r = r.Set(2, c.Stamp); if (a.Flag) r = r.Set(1, c.Stamp);")]
    [InlineData("r = r.Set(2, c.Stamp).Value.Set(1, c.Stamp);")]
    [InlineData("r = r.Set(2, c).Value.Set(1, c.Stamp);")]
    [InlineData("var at = c.Stamp; for (var i = 0; i < a.Count; i++) r = r.Set(r.Value - 1, at);")]
    [InlineData("r = a.List.Aggregate(r, (held, x) => held.Set(x, c.Stamp));")]
    [InlineData("r = Put(Put(r, 2, c.Stamp), 1, c.Stamp);")]
    [InlineData("void Lower() => r = r.Set(r.Value - 1, c.Stamp); Lower(); Lower();")]
    [InlineData("s = s with { R = s.R.Set(2, c.Stamp) }; r = s.R.Set(1, c.Stamp);")]
    [InlineData("m = m.Set(a.From, 1, c.Stamp).Value.Remove(a.From, c.Stamp);")]
    [InlineData("m = m.Set(a.From, 2, c.Stamp).Value.Set(a.To, 1, c.Stamp);")]
    [InlineData("foreach (var x in a.List) m = m.Set(x, m[x] - 1, c.Stamp);")]
    [InlineData("foreach (var x in a.Map) m = m.Set(x.Value, x.Key, c.Stamp);")]
    [InlineData("foreach (var x in a.Set) m = m.Set(x, 2, c.Stamp).Value.Set(x, 1, c.Stamp);")]
    [InlineData("s = s with { Tree = s.Tree.SetValue(a.Node, 2, c.Stamp).Value.SetValue(a.Node, 1, c.Stamp) };")]
    public Task A_second_write_is_reported(string body) => CheckAsync(body + " // here");

    [Theory]
    [InlineData("r = r.Set(2, c.Stamp).Value.Set(1, c);")]
    [InlineData("r = r.Set(2, c.Stamp); m = m.Set(1, 1, c.Stamp);")]
    [InlineData("if (a.Flag) r = r.Set(2, c.Stamp); if (!a.Flag) r = r.Set(1, c.Stamp);")]
    [InlineData("r = s.R.Set(2, c.Stamp); if (a.Flag) r = s.R.Set(1, c.Stamp);")]
    [InlineData("r = r.Set(2, c.Stamp).Value.Set(1, new Stamp(c.Stamp.Time + 1, c.Source));")]
    [InlineData("m = m.Set(1, 2, c.Stamp).Value.Set(2, 1, c.Stamp);")]
    [InlineData("m = m.Remove(a.From, c.Stamp).Value.Set(a.To, 1, c.Stamp);")]
    [InlineData("if (a.From == a.To) return s; m = m.Set(a.From, 2, c.Stamp).Value.Set(a.To, 1, c.Stamp);")]
    [InlineData("for (var i = 0; i < a.Count; i++) m = m.Set(i, a.List[i], c.Stamp);")]
    [InlineData("foreach (var x in a.List) m = m.Remove(x, c.Stamp);")]
    [InlineData("foreach (var x in a.List) m = m.Set(x, a.Count, c.Stamp);")]
    [InlineData("foreach (var x in a.List.Distinct().Order()) m = m.Set(x, m[x] - 1, c.Stamp);")]
    [InlineData("foreach (var x in a.Set) m = m.Set(x, m[x] - 1, c.Stamp);")]
    [InlineData("foreach (var (key, value) in a.Map) m = m.Set(key, value, c.Stamp);")]
    [InlineData("foreach (var x in m) m = m.Set(x.Key, x.Value - 1, c.Stamp);")]
    public Task Writes_that_lose_nothing_are_not_reported(string body) => CheckAsync(body);

    [Fact]
    public Task A_reducer_for_old_logs_is_not_reported() => CheckAsync("r = r.Set(2, c.Stamp).Value.Set(1, c.Stamp);", "Until = 1");

    [Theory]
    [InlineData("""s = s.With(status: s.Status.Set("part", c.Stamp)); s = s.With(status: s.Status.Set("done", c.Stamp));""", "done")]
    [InlineData("""s = s with { Status = s.Status.Set("part", c.Stamp).Value.Set(stamp: c.Stamp, value: "done") };""", "done")]
    [InlineData("""s = s.With(status: s.Status.Set("part", c.Stamp)).Value.With(status: s.Status.Set("done", c.Stamp));""", "done")]
    [InlineData("""var at = c.Stamp; s = s.Mark("part", at).Mark("done", at);""", "done")]
    [InlineData("""foreach (var x in a.Items) s = s.With(stock: s.Stock.Set(x, s.Stock.ContainsKey(x) ? 8 : 9, c.Stamp));""", "8")]
    [InlineData("""s = s.With(stock: s.Stock.Set("tea", 1, c.Stamp)); s = s.With(stock: s.Stock.Remove("tea", c.Stamp));""", "")]
    public async Task After_the_fix_the_later_write_wins(string body, string expected)
    {
        var program = CrdtProgram.Of(Shop.Replace("BODY", body, StringComparison.Ordinal), Sale);
        Assert.NotEqual(expected, await program.RunAsync());
        var title = Assert.Single(await program.OffersAsync(RuleIds.SecondWrite)).Title;
        Assert.Contains("'Since'", title, StringComparison.Ordinal);

        await program.FixAsync(RuleIds.SecondWrite, title);
        await program.AssertCleanAsync();
        Assert.Equal(expected, await program.RunAsync());
    }

    [Theory]
    [InlineData("var at = s.Status.Stamp;")]
    [InlineData("var at = c.Stamp; if (a.Items.IsEmpty) at = s.Status.Stamp;")]
    public async Task Another_stamp_is_not_replaced(string stamp)
    {
        var program = CrdtProgram.Of(Shop.Replace("BODY", stamp + """s = s.Mark("b", at).Mark("a", at);""", StringComparison.Ordinal));
        Assert.Empty(await program.OffersAsync(RuleIds.SecondWrite));
    }

    private static Task CheckAsync(string body, string versions = "") => RuleCheck.ReportsAtMarksAsync(RuleIds.SecondWrite, $$"""
        public sealed record S(LWWRegister<int> R, LWWMap<int, int> M, ReplicatedTree<int> Tree);
        public sealed record A(
            bool Flag, int Count, int From, int To, TreeNodeId Node,
            ImmutableArray<int> List, ImmutableSortedSet<int> Set, ImmutableSortedDictionary<int, int> Map);
        public static class Rules
        {
            [Reducer({{versions}})]
            public static S Apply(S s, A a, ReplayContext c)
            {
                var r = s.R;
                var m = s.M;
                {{body}}
                return s with { R = r, M = m };
            }

            static LWWRegister<int> Put(LWWRegister<int> register, int value, Stamp stamp) => register.Set(value, stamp);
        }
        """);
}
