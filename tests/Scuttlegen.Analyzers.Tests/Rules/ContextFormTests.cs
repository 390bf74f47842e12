using System.Globalization;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Crdt;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>A write that takes the context has the result, and gets the verdicts, of the method that it forwards to.</summary>
public sealed class ContextFormTests
{
    private const string Usings = "using System.Collections.Immutable; using Scuttlegen.Crdt;";

    [Fact]
    public void The_table_has_every_write_but_the_ranges()
    {
        var program = Compile("", "=> s with { M = s.M.WRITE };", static write => write.WithContext);
        var file = program.SyntaxTrees.Last();
        var model = program.GetSemanticModel(file);
        var called = file.GetRoot(Cancellation).DescendantNodes().OfType<InvocationExpressionSyntax>()
            .Select(call => model.GetSymbolInfo(call, Cancellation).Symbol).OfType<IMethodSymbol>()
            .Where(static method => !method.IsStatic && method.Parameters.Any(static given => given.Name == "context"))
            .Select(static method => method.OriginalDefinition.GetDocumentationCommentId());

        // Last-writer-wins writes do not forward.
        var writes = typeof(GCounter).Assembly.GetExportedTypes()
            .Where(static type => !type.Name.StartsWith("LWW", StringComparison.Ordinal))
            .SelectMany(static type => type.GetMethods(BindingFlags.Public | BindingFlags.Instance))
            .Where(static method => method.Name is not ("AddRange" or "SetValue" or "CountOf" or "RightsOf"))
            .Where(static method => method.GetParameters().Any(static given => given.ParameterType == typeof(ReplayContext)));
        Assert.Equal(writes.Count(), called.Distinct().Count());
    }

    [Theory]
    [InlineData("(Commutes = true)", "=> s with { M = s.M.WRITE };", RuleIds.CommutesUnproven)]
    [InlineData("", "{ s.M.WRITE; return s; }", RuleIds.DroppedResult)]
    [InlineData("", "=> s with { M = s.Other.WRITE };", RuleIds.CrdtReplaced)]
    [InlineData("", "=> s with { M = s.M.WRITE, Other = s.Other.WRITE };", RuleIds.ObservedFromState)]
    [InlineData("", "{ foreach (var t in a.Many) { a = a with { Text = t }; s = s with { M = s.M.WRITE }; } return s; }",
        RuleIds.DotCollision)]
    [InlineData("", "{ s = s with { M = s.M.SECOND }; a = a with { Text = \"x\" }; return s with { M = s.M.WRITE }; }",
        RuleIds.DotCollision)]
    [InlineData("", "{ s = s with { M = s.M.WRITE }; a = a with { Text = \"x\" }; return s with { M = s.M.SECOND }; }",
        RuleIds.DotCollision)]
    [InlineData("", "{ var m = s.M; foreach (var t in a.Set) m = m.WRITE; return s with { M = m }; }", RuleIds.UnorderedEnumeration)]
    public async Task Both_forms_get_the_same_verdicts(string settings, string body, string expected)
    {
        var own = await VerdictsAsync(Compile(settings, body, static write => write.Own));
        var withContext = await VerdictsAsync(Compile(settings, body, static write => write.WithContext));

        Assert.Contains(own, verdict => verdict.Contains(expected, StringComparison.Ordinal));
        Assert.Equal("", string.Join('\n', own.Except(withContext).Concat(withContext.Except(own).Select(static extra => "+ " + extra))));
    }

    [Fact]
    public async Task A_write_does_not_commute_only_because_it_takes_the_context()
    {
        var verdicts = await VerdictsAsync(Compile("(Commutes = true)", "=> s with { M = s.M.WRITE };", static write => write.WithContext));

        Assert.False(IsUnproven("ORSet<string>, WithContext = Add("));
        Assert.True(IsUnproven("ORSet<string>, WithContext = Remove(a.Text"));
        Assert.True(IsUnproven("BoundedCounter, WithContext = Decrement("));
        Assert.True(IsUnproven("ReplicatedList<string>, WithContext = Apply("));

        bool IsUnproven(string write) => verdicts.Exists(verdict =>
            verdict.StartsWith(RuleIds.CommutesUnproven, StringComparison.Ordinal) && verdict.Contains(write, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Both_forms_have_the_same_result()
    {
        var checks = WriteForms.All.Select(write =>
        {
            var (before, withContext, own) = ($"Held<{write.Type}>()", Numbered(write.WithContext), Numbered(write.Own));
            return $"if (!{before}.{withContext}.Equals({before}.{own})) wrong += \"{write.Type}.{withContext} \";";
        });
        var application = CrdtProgram.Of($"sealed record Acted({WriteForms.Members});", $$"""
            var next = ReplayContextFactory.CreateSequence();
            var (first, second, c) = (next(), next(), next());
            var (dot, node) = (Dot.From(first), TreeNodeId.From(first));
            var set = ORSet<string>.Empty.Add("a", dot).Value;
            var sets = ORMap<string, ORSet<string>>.Empty.Update("a", v => v.Add("a", dot)).Value;
            var counts = PNCounterMap<string>.Empty.Add("a", c.Source, 5).Value;
            var counter = ResettableCounter.Empty.Add(c.Source, 5).Value;
            var text = ReplicatedText.Empty.Insert(0, "xy", dot).Value;
            var list = ReplicatedList<string>.Empty.Insert(0, "x", dot).Value.Insert(1, "y", Dot.From(second)).Value;
            object[] held =
            [
                set, sets, counts, counter, text, list, BoundedCounter.Empty.Increment(c.Source, 5).Value, EWFlag.Empty.Enable(dot).Value,
                ORMultiMap<string, string>.Empty.Add("a", "a", dot).Value, MVRegister<string>.Empty.Set("a", dot).Value,
                ReplicatedTree<string>.Empty.Create(TreeNodeId.Root, "a", dot, first.Stamp).Value,
            ];
            T Held<T>() where T : ICrdt<T> => held.OfType<T>().DefaultIfEmpty(T.Empty).First();
            var edit = text.PrepareInsert(1, "z");
            var a = new Acted(
                "a", -3, new Source(PeerId.NewRandom(), 1), Held<EWFlag>().Observe(), counter.Observe(), set.Observe("a"),
                sets.Observe("a"), counts.Observe("a"), edit, edit.ShortFor(c.Source), null, list.PrepareMove(0, 1), node);
            var wrong = "";
            {{string.Join('\n', checks)}}
            return await Task.FromResult(wrong);
            """);
        Assert.Equal("", await application.RunAsync());

        static string Numbered(string write) => write.Replace("#", ", 3", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("=> s with { Tags = s.Tags.AddRange(a.Many, c) };", "")]
    [InlineData("=> s with { Tags = s.Tags.AddRange(a.Many.Select(tag => tag.Trim()), c) };", "")]
    [InlineData("=> s with { Tags = s.Tags.AddRange(a.Many.ToList(), c) };", "")]
    [InlineData("=> s with { Seen = s.Seen.AddRange(a.Set, c) };", "")]
    [InlineData("=> s with { Tags = s.Tags.Add(\"x\", c).Value.AddRange(a.Many, c, 1) };", "")]
    [InlineData("=> s with { Tags = s.Tags.AddRange(a.Set, c) };", RuleIds.UnorderedEnumeration)]
    [InlineData("=> s with { Tags = s.Tags.Add(\"x\", c).Value.AddRange(a.Many, c) };", RuleIds.DotCollision)]
    [InlineData("=> s with { Tags = s.Tags.AddRange(a.Many, c).Value.Add(\"x\", c, 1) };", RuleIds.DotCollision)]
    [InlineData("=> s.Cards.Contains(a.Card) ? s with { Cards = s.Cards.Remove(a.Removal, c).Value.Remove(a.Removal) } : s;", "")]
    [InlineData("=> s.Cards.AsEnumerable().Contains(a.Card) ? s with { Seen = s.Seen.Add(\"x\") } : s;", RuleIds.ObjectIdentity)]
    [InlineData("=> s with { Seen = s.Seen.Add(s.Names.GetValueOrDefault(\"a\", \"b\")) };", "")]
    public async Task Ranges_and_reads_are_judged_by_what_they_do(string body, string expected)
    {
        var found = await Analysis.RunAsync(("Test.cs", $$"""
            {{Usings}}
            public sealed record Card(ImmutableList<string> Tags);
            public sealed record S(ORSet<string> Tags, GSet<string> Seen, ORSet<Card> Cards, LWWMap<string, string> Names);
            public sealed record A(ImmutableArray<string> Many, ImmutableHashSet<string> Set, Card Card, ORSet<Card>.Removal Removal);
            public static class R { [Reducer] public static S On(S s, A a, ReplayContext c) {{body}} }
            """));
        Assert.Equal(expected, string.Concat(found.Select(static one => one.Id)));
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Each write has one line, with a state and a reducer of its own.</summary>
    private static CSharpCompilation Compile(string settings, string body, Func<WriteForms, string> formOf)
    {
        var lines = WriteForms.All.Select((write, index) =>
        {
            var state = "S" + index.ToString(CultureInfo.InvariantCulture);
            var code = body.Replace("WRITE", formOf(write).Replace("#", "")).Replace("SECOND", formOf(write).Replace("#", ", 1"));
            return $"public sealed record {state}({write.Type} M, {write.Type} Other) "
                + $"{{ [Reducer{settings}] public static {state} On({state} s, A a, ReplayContext c) {code} }}";
        });
        var action = $"public sealed record A({WriteForms.Members}, ImmutableArray<string> Many, ImmutableHashSet<string> Set);";
        return Programs.CompileWithHints(("Test.cs", $"{Usings} {action}\n{string.Join('\n', lines)}"));
    }

    private static async Task<List<string>> VerdictsAsync(CSharpCompilation program)
    {
        Assert.DoesNotContain(program.GetDiagnostics(Cancellation), static found => found.Severity == DiagnosticSeverity.Error);
        var found = await Analysis.RunAsync(program);
        return [.. found.Select(static one => $"{one.Id} {one.Severity}: {WriteForms.All[Analysis.LineOf(one) - 2]}")];
    }
}
