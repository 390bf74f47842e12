using Scuttlegen.Analyzers.Tests.Libraries;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Places;

/// <summary>Mistakes that depend on what a parameter, a result or a captured variable stands for.</summary>
public sealed class HelperTests
{
    private const string Types = """
        using System.Collections.Immutable; using Scuttlegen.Crdt; using Scuttlegen.Extensions;
        public sealed record Item(int Id, ORSet<string> Tags);
        public sealed record Numbered { public Numbered(ImmutableList<Item> items) => Id = items.Count + 1; public int Id { get; } }
        public sealed record Note(ImmutableList<Item> Items, ORSet<string> Tags, ORSet<string> Other)
        {
            public Note Emptied { get { Items.Clear(); return this; } }
        }
        [GossipAction] public sealed partial record Acted(int Row, ImmutableArray<int> Rows, ImmutableArray<string> Words);
        [GossipAction] public sealed partial record Deleted(int Id);
        public static class Rules
        {
            [Reducer] public static Note Delete(Note s, Deleted a) => s with { Items = s.Items.RemoveAll(item => item.Id == a.Id) };
            static Note Add(Note s, string word) => s with { Items = s.Items.Add(new(s.Items.Count, s.Tags)) };
            [Reducer] public static Note Apply(Note s, Acted a, ReplayContext c)
        """;

    private const string Clearing = "class Other : Rule { public override Note To(Note n) => n with { Tags = ORSet<string>.Empty }; }";

    [Theory]
    [InlineData("=> a.Words.Aggregate(s, Add);", "SCUT4025")]
    [InlineData("=> s with { Items = s.Items.Add(new((s.Items.LastOrDefault()?.Id ?? 0) + 1, s.Tags)) };", "SCUT4025")]
    [InlineData("=> s with { Items = s.Items.Add(new((a.Rows.Length > 0 ? a.Row : 0) + 1, s.Tags)) };", "")]
    [InlineData("=> new Numbered(s.Items).Id > 1 ? s : s;", "SCUT4025")]
    [InlineData("=> s.Emptied;", "SCUT4008")]
    [InlineData("{ s.Items.ForEach(item => s.Items.Remove(item)); return s; }", "SCUT4008")]
    [InlineData("{ Clear(s); return s; Note Clear(Note n) => n with { Items = [] }; }", "SCUT4008")]
    [InlineData("{ Check(s); return s; Note Check(Note n) => n.Items.IsEmpty ? throw new Exception() : n; }", "")]
    [InlineData("{ s.Items.Aggregate(s.Items, (all, item) => all.Add(item)); return s; }", "SCUT4008")]
    [InlineData("=> s with { Items = s.Items.Add(s.Items[0] with { Id = a.Row, Tags = ORSet<string>.Empty }) };", "")]
    [InlineData("=> s with { Tags = s.Tags.Add(\"\", new Own(Dot.From(c)).Dot) }; record Own(Dot Dot);", "")]
    [InlineData("=> s with { Tags = s.Tags.Add(\"\", new Own(default).Dot) }; record Own(Dot Dot);", "SCUT4007")]
    [InlineData("=> new Rule().To(s); class Rule { public virtual Note To(Note n) => n; } " + Clearing, "")]
    [InlineData("=> ((Rule)new Other()).To(s); class Rule { public virtual Note To(Note n) => n; } " + Clearing, "SCUT4004")]
    [InlineData("{ s.Items.Update(item => item.Id == a.Row, item => item); return s; }", "SCUT4008")]
    [InlineData("=> s with { Items = s.Items.UpdateAt(a.Row, item => item) };", "SCUT4026")]
    [InlineData("=> s with { Items = s.Items.Update(i => i.Id == a.Row, i => i with { Tags = ORSet<string>.Empty }) };", "SCUT4004")]
    [InlineData("=> s with { Items = s.Items.UpdateAt(0, i => i with { Tags = i.Tags.Add(\"\", c) }) };", "")]
    [InlineData("=> s with { Items = [.. s.Items.Where((_, i) => i != a.Row)] };", "SCUT4026")]
    [InlineData("=> s with { Items = [.. s.Items.Select((item, i) => a.Row == i ? item with { Id = 1 } : item)] };", "SCUT4026")]
    [InlineData("=> s with { Items = [.. s.Items.Where((item, i) => item.Id != a.Row && i != 0)] };", "")]
    [InlineData("=> a.Rows.Aggregate(s, (next, row) => next with { Items = next.Items.RemoveAt(row) });", "SCUT4026")]
    [InlineData("=> s with { Items = [.. s.Items.Select(item => item with { Tags = ORSet<string>.Empty })] };", "SCUT4004")]
    [InlineData("=> s with { Tags = a.Words.Aggregate(s.Tags, (tags, word) => tags.Merge(s.Other)) };", "")]
    [InlineData("{ return s with { Tags = F(s.Tags), Other = F(s.Other) }; ORSet<string> F(ORSet<string> o) => o.Add(\"\", c); }", "")]
    [InlineData("{ return a.Words.Aggregate(s, Tag); Note Tag(Note n, string w) => n with { Tags = n.Tags.Add(w, c) }; }", "SCUT4015")]
    public async Task A_rule_knows_what_a_helper_is_given(string body, string id)
    {
        var program = Programs.Compile(("App.cs", $"{Types} {body} }}"));
        Assert.Empty(Analysis.OfCompiledProgram(program.GetDiagnostics(TestContext.Current.CancellationToken)));

        var found = await Analysis.RunAsync(program, analyzers: [new Analyzers.Rules.ReducerAnalyzer()]);
        Assert.Equal(id, string.Join(", ", found.Select(static one => one.Id)));
    }

    [Fact]
    public async Task The_last_of_many_actions_behind_an_interface_is_checked()
    {
        var actions = Enumerable.Range(0, 300).Select(static n => $$"""
            [GossipAction] sealed record Act{{n}} : IAct
            {
                public Tally To(Tally t) { {{(n == 299 ? "t.Text.Trim();" : "")}} return Same(Same(Same(Same(t)))); }
                static Tally Same(Tally t) => t;
            }
            """);
        var source = Programs.Reducer("=> action.To(state);", "public interface IAct { Tally To(Tally t); }", "Tally state, IAct action");
        await Analysis.ReportsAsync(source + string.Join('\n', actions), "4: SCUT4008 Apply → Act299.To → String.Trim");
    }

    [Fact]
    public async Task Each_action_behind_an_interface_gets_its_own_finding()
    {
        var actions = "AB".Select(static name =>
            $"[GossipAction] sealed record {name} : IAct {{ public Tally To(Tally t) {{ t.Text.Trim(); return t; }} }}");
        var source = Programs.Reducer("=> action.To(state);", "public interface IAct { Tally To(Tally t); }", "Tally state, IAct action");
        await Analysis.ReportsAsync(
            source + string.Concat(actions), "4: SCUT4008 Apply → A.To → String.Trim", "4: SCUT4008 Apply → B.To → String.Trim");
    }

    [Theory]
    [InlineData("t with { Seen = c.Timestamp }", 0)]
    [InlineData("t with { Value = 1 }", 0)]
    [InlineData("t with { Id = c.NewGuid() }", 1)]
    [InlineData("t with { Text = Convert.ToString(c)! }", 1)]
    [InlineData("new[] { t }.Select(one => one with { Id = c.NewGuid() }).First()", 1)]
    public async Task A_repeated_context_matters_only_if_the_reducer_may_take_its_identity(string result, int findings)
    {
        const string Test = """
            using Scuttlegen.Testing;
            class Test
            {
                object Run(Log t) => Rules.Apply(Rules.Apply(t, 1, ReplayContextFactory.Create()), 2, ReplayContextFactory.Create());
            }
            """;
        var domain = $$"""
            public sealed record Log(long Value, string Text, DateTimeOffset Seen, Guid Id);
            public static class Rules { public static Log Apply(Log t, int action, Scuttlegen.ReplayContext c) => {{result}}; }
            """;
        using var folder = new LibraryFolder();
        var beside = Programs.Compile(("Test.cs", Test), ("Domain.cs", domain));
        var apart = Programs.Compile(("Test.cs", Test)).AddReferences(folder.Add(LibraryFolder.Library("Domain", domain)));

        foreach (var program in new[] { beside, apart })
            Assert.Equal(findings, (await Analysis.RunAsync(program)).Count(static one => one.Id == RuleIds.RepeatedContext));
    }
}
