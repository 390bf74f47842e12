using System.Globalization;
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

    [Theory]
    [InlineData("d => (d with { A = d.A.Increment(c) }).With(b: d.B.Increment(c))", "one call of 'With'")]
    [InlineData("d => { d = d with { A = d.A.Increment(c) }; return d.With(b: d.B.Increment(c)); }", "one call of 'With'")]
    [InlineData("d => Counted(d, c).With(b: d.B.Increment(c))", "one call of 'With'")]
    [InlineData("Both", "one call of 'With'")]
    [InlineData("d => d.With(a: d.A.Increment(c).Value.Increment(c))", "call 'Update' once for each change")]
    [InlineData("d => d with { A = d.A.Increment(c) }", "call 'With', as in")]
    [InlineData("d => d.With(a: d.A.Increment(c), b: d.B.Increment(c))", null)]
    public async Task A_change_of_a_record_in_a_map_is_not_lost_in_silence(string change, string? advice)
    {
        var program = CrdtProgram.Of(
            $$"""
            [GossipAction] public sealed partial record Sold;
            [CrdtState] public sealed partial record Day(GCounter A, GCounter B);
            [CrdtState] public sealed partial record Shop(ORMap<int, Day> Days, GCounter All);
            [GossipStore(typeof(Shop))] public sealed partial class ShopStore
            {
                static Day Counted(Day d, ReplayContext c) => d with { A = d.A.Increment(c) };
                [Reducer] public static Shop Sell(Shop s, Sold a, ReplayContext c)
                {
                    Mutation<Day, Day.Delta> Both(Day d) => Counted(d, c).With(b: d.B.Increment(c));
                    return s with { Days = (s with { All = s.All.Increment(c) }).Days.Update(1, {{change}}) };
                }
            }
            """);
        var found = (await program.FindAsync()).Where(static one => one.Id is RuleIds.ChainedChange or "SCUT4021");
        var messages = string.Concat(found.Select(static one => one.GetMessage(CultureInfo.InvariantCulture)));
        Assert.True(advice is null ? messages.Length == 0 : messages.Contains(advice, StringComparison.Ordinal), messages);
    }

    [Fact]
    public Task Several_steps_are_reported_in_each_spelling_and_for_each_value()
    {
        (string Type, string Step)[] values =
        [
            ("PNCounter", "Increment(c)"), ("ORSet<int>", "Add(1, c)"), ("GSet<int>", "Add(1)"), ("LWWMap<int, int>", "Set(1, 1, c)"),
            ("ORMap<int, GCounter>", "Update(1, inner => inner.Increment(c))"), ("Day", "With(a: GCounter.Empty.Increment(c))"),
        ];
        string[] several =
        [
            "v => v.STEP.Value.STEP",
            "v => { v = v.STEP; return v.STEP; }",
            "v => { foreach (var _ in a.Many) v = v.STEP; return v.STEP; }",
            "v => { var last = v.STEP; foreach (var _ in a.Many) last = last.Value.STEP; return last; }",
            "v => { var (first, _) = (v.STEP, 0); return first.Value.STEP; }",
            "v => a.Many.Aggregate(v.STEP, (last, _) => last.Value.STEP)",
            "v => a.Many.Aggregate(v, (held, _) => held.STEP).STEP",
            "v => Once(v, c).Value.STEP",
            "v => Once(v.STEP, c)",
            "v => Twice(v, c)",
            "v => Stepped(v, c).STEP",
            "Both",
        ];
        string[] single =
        [
            "v => v.STEP",
            "v => Once(v, c)",
            "v => a.Many.IsEmpty ? v.STEP : Once(v, c)",
            "v => { var only = v.STEP; v = only; return only; }",
        ];
        var changes = several.Select(static change => (change, $" // {RuleIds.ChainedChange}"))
            .Concat(single.Select(static change => (change, "")));
        var reducers = values.Index().Select(value => $$"""
            static class Reducers{{value.Index}}
            {
                static RESULT Once(VALUE v, ReplayContext c) => v.STEP;
                static RESULT Twice(VALUE v, ReplayContext c) { v = v.STEP; return v.STEP; }
                static VALUE Stepped(VALUE v, ReplayContext c) => v.STEP;
                [Reducer] public static ORMap<int, VALUE> On(ORMap<int, VALUE> s, Acted a, ReplayContext c)
                {
                    RESULT Both(VALUE v) => v.STEP.Value.STEP;
                    {{string.Concat(changes.Select(static one => $"s = s.Update(1, {one.change});{one.Item2}\n"))}}
                    return s;
                }
            }

            """
            .Replace("RESULT", value.Item.Type[0] is 'O' or 'D' ? "Mutation<VALUE, VALUE.Delta>" : "Mutation<VALUE, VALUE>")
            .Replace("VALUE", value.Item.Type)
            .Replace("STEP", value.Item.Step));
        return CrdtProgram.ReportsAtMarksAsync(
            $"""
            [GossipAction] sealed partial record Acted(ImmutableArray<int> Many);
            [CrdtState] sealed partial record Day(GCounter A);
            {string.Concat(reducers)}
            """,
            RuleIds.ChainedChange);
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
