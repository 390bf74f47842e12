using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>A build reports a cause once, at its own line, with the reducers that lead there.</summary>
public sealed class CauseTests
{
    private const string Stamps =
        """
        public static class Stamps
        {
            public static DateTime Fresh() =>
                DateTime.UtcNow;
        }
        """;

    private const string Advice = "which gives every peer and every replay another time; "
        + "use 'context.Timestamp.UtcDateTime', passed in by the caller, with the parameter 'ReplayContext context'";

    [Theory]
    [InlineData(1, "Reducer 'Apply'")]
    [InlineData(2, "Reducer 'Reducers0.Apply', like 'Reducers1.Apply',")]
    [InlineData(3, "Reducer 'Reducers0.Apply', like 'Reducers1.Apply' and 'Reducers2.Apply',")]
    [InlineData(4, "Reducer 'Reducers0.Apply', like 'Reducers1.Apply', 'Reducers2.Apply' and 'Reducers3.Apply',")]
    [InlineData(10, "Reducer 'Reducers0.Apply', like 'Reducers1.Apply', 'Reducers2.Apply' and 7 others,")]
    public async Task A_helper_is_reported_once_however_many_reducers_use_it(int reducers, string subject)
    {
        var found = Assert.Single(await Analysis.BuildAsync([("Stamps.cs", Stamps), .. Enumerable.Range(0, reducers).Select(Reducer)]));
        Assert.Equal($"{subject} reads the clock with 'DateTime.UtcNow' (Apply → Stamps.Fresh → DateTime.UtcNow), {Advice}", found.GetMessage(null));
        Assert.Equal("Stamps.cs:4", PlaceOf(found.Location));
        Assert.Equal(["Stamps.cs:4", .. Enumerable.Range(0, reducers).Select(static index => Text($"{index}.cs:5"))], found.AdditionalLocations.Select(PlaceOf));
    }

    [Theory]
    [InlineData(3, "", "SCUT2002 0.cs:4", "SCUT2002 1.cs:4", "SCUT2002 2.cs:4")]
    [InlineData(4, "", "SCUT2002 Bag.cs:6")]
    [InlineData(4, "#pragma warning disable SCUT2002")]
    public async Task A_helper_that_changes_the_state_for_many_reducers_is_reported_once(int count, string pragma, params string[] expected)
    {
        var bag = $$"""
            public sealed record Bag(List<int> Items);
            public static class Bags
            {
            {{pragma}}
                public static void Fill(Bag bag) =>
                    bag.Items.Add(1);
            }
            """;
        var reducers = Enumerable.Range(0, count).Select(static index => (Text($"{index}.cs"), Text($$"""
            public static class Reducers{{index}}
            {
                [Reducer]
                public static Bag Apply(Bag state, Bumped action) { Bags.Fill(state); return state; }
            }
            """)));
        var found = await Analysis.BuildAsync([("Bag.cs", bag), .. reducers]);
        Assert.Equal(expected, Summarize([.. found.Where(static one => one.Id == RuleIds.InputMutated)]));
    }

    [Theory]
    [InlineData("state.Items.Add(1); return state;", "SCUT2002")]
    [InlineData("Fill(state); return state;", "SCUT2002")]
    [InlineData("return state with { Seen = new List<int>() };", "SCUT2005")]
    public async Task A_reducer_that_only_calls_another_reducer_is_not_a_second_cause(string body, string rule)
    {
        var found = await Analysis.BuildAsync(("Bag.cs", $$"""
            public sealed record Bag(List<int> Items, IEnumerable<int> Seen);
            public sealed record Cart(Bag Bag);
            public static class Reducers
            {
                [Reducer] public static Bag Inner(Bag state, Bumped action) { {{body}} }
                [Reducer] public static Cart Outer(Cart state, Bumped action) => new(Inner(state.Bag, action));
                private static void Fill(Bag bag) => bag.Items.Add(1);
            }
            """));
        Assert.Equal([$"{rule} Bag.cs:5"], Summarize([.. found.Where(one => one.Id == rule)]));
    }

    [Fact]
    public async Task A_list_that_one_reducer_passes_to_another_is_reported_where_it_is_passed()
    {
        var found = await Analysis.BuildAsync(("Bag.cs", """
            public sealed record Bag(IEnumerable<int> Seen);
            public sealed record Shown(IEnumerable<int> Items);
            public static class Reducers
            {
                [Reducer] public static Bag Inner(Bag state, Shown action) => new(action.Items);
                [Reducer] public static Bag Outer(Bag state, Bumped action) => Inner(state, new Shown(new List<int>()));
            }
            """));
        Assert.Equal(["SCUT2005 Bag.cs:6"], Summarize([.. found.Where(static one => one.Id == "SCUT2005")]));
    }

    [Theory]
    [InlineData(3, "SCUT1008 0.cs:4", "SCUT1008 1.cs:4", "SCUT1008 2.cs:4")]
    [InlineData(4, "SCUT1008 Bag.cs:4")]
    public async Task A_helper_that_depends_on_the_order_for_many_reducers_is_reported_once(int count, params string[] expected)
    {
        const string bag = """
            public sealed record Bag(System.Collections.Immutable.ImmutableHashSet<int> Items, int First);
            public static class Bags
            {
                public static int FirstOf(IEnumerable<int> items) => items.First();
            }
            """;
        var reducers = Enumerable.Range(0, count).Select(static index => (Text($"{index}.cs"), Text($$"""
            public static class Reducers{{index}}
            {
                [Reducer]
                public static Bag Apply(Bag state, Bumped action) => state with { First = Bags.FirstOf(state.Items) };
            }
            """)));
        var found = await Analysis.BuildAsync([("Bag.cs", bag), .. reducers]);
        Assert.Equal(expected, Summarize([.. found.Where(static one => one.Id == "SCUT1008")]));
    }

    [Theory]
    [InlineData(3, "SCUT2005 0.cs:4", "SCUT2005 1.cs:4", "SCUT2005 2.cs:4")]
    [InlineData(4, "SCUT2005 Bag.cs:4")]
    public async Task A_helper_that_makes_a_list_for_many_reducers_is_reported_once(int count, params string[] expected)
    {
        const string bag = """
            public sealed record Bag(IReadOnlyList<int> Items)
            {
                public Bag With(int item) => this with { Items = Joined(item) };
                private List<int> Joined(int item) => Items.Append(item).ToList();
            }
            """;
        var reducers = Enumerable.Range(0, count).Select(static index => (Text($"{index}.cs"), Text($$"""
            public static class Reducers{{index}}
            {
                [Reducer]
                public static Bag Apply(Bag state, Bumped action) => state.With(action.By);
            }
            """)));
        var found = await Analysis.BuildAsync([("Bag.cs", bag), .. reducers]);
        Assert.Equal(expected, Summarize([.. found.Where(static one => one.Id == "SCUT2005")]));
    }

    [Fact]
    public async Task An_action_that_stands_before_the_state_is_not_taken_for_a_state()
    {
        var found = await Analysis.BuildAsync(("Bag.cs", """
            public sealed record Bag(int Count);
            public sealed record Filled(List<int> Items);
            public static class Reducers
            {
                [Reducer] public static Bag Apply(Filled action, Bag state) => new(state.Count + action.Items.Count);
            }
            """));
        Assert.DoesNotContain(found, static one => one.Id == RuleIds.MutableState);
    }

    [Fact]
    public async Task No_more_than_ten_reducers_are_linked()
    {
        var found = Assert.Single(await Analysis.BuildAsync([("Stamps.cs", Stamps), .. Enumerable.Range(0, 30).Select(Reducer)]));
        Assert.Equal(11, found.AdditionalLocations.Count);
    }

    [Fact]
    public async Task Reducers_of_one_name_are_told_apart_by_their_actions()
    {
        const string source =
            """
            public sealed record Dropped;
            public static class Tallies
            {
                [Reducer] public static Tally Apply(Tally state, Bumped action) => state with { At = Stamps.Fresh() };
                [Reducer] public static Tally Apply(Tally state, Dropped action) => state with { At = Stamps.Fresh() };
            }
            """;
        var found = Assert.Single(await Analysis.BuildAsync(("Stamps.cs", Stamps), ("Tallies.cs", source)));
        Assert.StartsWith("Reducer 'Tallies.Apply(Bumped)', like 'Tallies.Apply(Dropped)', reads the clock", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_use_behind_one_call_is_a_cause()
    {
        const string helper =
            """
            public sealed class Board
            {
                public DateTime At = DateTime.UtcNow;
                public DateTimeOffset Seen = DateTimeOffset.Now;
                public Guid Id = Guid.NewGuid();
            }
            """;
        var reducer = Programs.Reducer("{ var board = new Board(); return new(At: board.At, Seen: board.Seen, Id: board.Id); }");
        (string, string)[] files = [("Board.cs", helper), ("Test.cs", reducer)];
        Assert.Equal(["SCUT1001 Board.cs:3", "SCUT1001 Board.cs:4", "SCUT1002 Board.cs:5"], Summarize(await Analysis.BuildAsync(files)));
        // An editor has one line to show them at.
        Assert.Equal(["SCUT1001 Test.cs:4", "SCUT1002 Test.cs:4"], Summarize(await Analysis.RunAsync(files)));
    }

    [Fact]
    public async Task A_cause_in_the_reducer_is_reported_there_and_can_be_fixed()
    {
        var found = Assert.Single(await Analysis.BuildAsync(("Test.cs", Programs.Reducer("=> state with { At = DateTime.UtcNow };"))));
        Assert.Equal("Test.cs:4", PlaceOf(found.Location));
        Assert.True(found.Properties.ContainsKey(Analyzers.Rules.EffectRule.DirectProperty));
    }

    [Fact]
    public async Task A_reducer_that_others_call_reports_its_own_cause_for_them()
    {
        var source = Programs.Reducer("=> state with { At = DateTime.UtcNow };", "public static class Others { [Reducer] public static Tally Other(Tally state, string action) => Reducers.Apply(state, new Bumped()); }");
        Assert.Equal(["SCUT1001 Test.cs:4"], Summarize(await Analysis.BuildAsync(("Test.cs", source))));
    }

    [Fact]
    public async Task Two_equal_uses_on_a_line_are_reported_once()
    {
        (string, string) direct = ("Test.cs", Programs.Reducer("=> state with { Value = DateTime.UtcNow.Ticks - DateTime.UtcNow.Ticks };"));
        (string, string)[] behind = [("Test.cs", Programs.Reducer("=> state with { Value = Stamps.Fresh().Ticks - Stamps.Fresh().Ticks };")), ("Stamps.cs", Stamps)];
        Assert.Equal(["SCUT1001 Test.cs:4"], Summarize(await Analysis.BuildAsync(direct)));
        Assert.Equal(["SCUT1001 Test.cs:4"], Summarize(await Analysis.RunAsync(direct)));
        Assert.Equal(["SCUT1001 Stamps.cs:4"], Summarize(await Analysis.BuildAsync(behind)));
        Assert.Equal(["SCUT1001 Test.cs:4"], Summarize(await Analysis.RunAsync(behind)));
        behind =
        [
            ("Test.cs", Programs.Reducer("=> state with { Value = Stamps.Fresh(1).Ticks - Stamps.Fresh(1L).Ticks };")),
            ("Stamps.cs", "public static class Stamps { public static DateTime Fresh(int n) => DateTime.UtcNow; public static DateTime Fresh(long n) => DateTime.UtcNow; }"),
        ];
        Assert.Equal(["SCUT1001 Stamps.cs:1"], Summarize(await Analysis.BuildAsync(behind)));
        Assert.Equal(["SCUT1001 Test.cs:4"], Summarize(await Analysis.RunAsync(behind)));
    }

    [Fact]
    public async Task A_caller_that_hands_a_helper_what_it_must_not_have_is_the_cause()
    {
        const string helpers =
            """
            public static class Lists
            {
                public static List<int> Sorted(List<int> numbers) { numbers.Add(1); return numbers; }
                public static string Joined(IEnumerable<string> texts) => string.Join(",", texts);
                public static string Kept() => Joined(new HashSet<string> { "a", "b" });
                public static int Counted() => Sorted(All).Count;
                public static readonly List<int> All = [];
            }
            public sealed record Sums(List<int> Numbers, HashSet<string> Names, string Text, int Count);
            """;
        const string reducers =
            """
            public static class Adding
            {
                [Reducer]
                public static Sums Apply(Sums state, Bumped action) =>
                    state with { Count = Lists.Sorted(state.Numbers).Count };
                [Reducer]
                public static Sums Join(Sums state, string action) =>
                    state with { Text = Lists.Joined(state.Names) };
                [Reducer]
                public static Sums Keep(Sums state, int action) =>
                    state with { Text = Lists.Kept(), Count = Lists.Counted() };
            }
            """;
        Assert.Equal(
            ["SCUT2002 Adding.cs:5", "SCUT1008 Adding.cs:8", "SCUT1008 Lists.cs:5", "SCUT2003 Lists.cs:6"],
            Summarize(await Analysis.BuildAsync(("Lists.cs", helpers), ("Adding.cs", reducers))).Where(static found => !found.StartsWith("SCUT400", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_helper_that_can_be_mended_for_all_callers_is_the_cause()
    {
        const string helpers =
            """
            public sealed record Node(Node? Next, object Tag);
            public sealed class Item(object tag) : IEquatable<Item>
            {
                private readonly object _tag = tag;
                public bool Equals(Item? other) =>
                    ReferenceEquals(_tag, other?._tag);
                public override bool Equals(object? other) => Equals(other as Item);
                public override int GetHashCode() => 1;
            }
            public static class Nodes
            {
                public static int Depth(Node? node) => node is null ? 0 :
                    1 + Depth(node.Next);
                public static string Text<T>(T value) where T : notnull =>
                    value.ToString()!;
            }
            public sealed record Tree(Node Root, string Text, int Depth, System.Collections.Immutable.ImmutableList<Item> Items);
            """;
        const string reducers =
            """
            public static class Trees
            {
                [Reducer] public static Tree A(Tree state, int action) => state with { Depth = Nodes.Depth(state.Root) };
                [Reducer] public static Tree B(Tree state, long action) => state with { Depth = Nodes.Depth(state.Root) };
                [Reducer] public static Tree C(Tree state, double action) => state with { Text = Nodes.Text(action) };
                [Reducer] public static Tree D(Tree state, float action) => state with { Text = Nodes.Text(action) };
                [Reducer] public static Tree E(Tree state, Item action) => state with { Items = state.Items.Remove(action) };
                [Reducer] public static Tree F(Tree state, Item[] action) => state with { Depth = state.Items.IndexOf(action[0]) };
            }
            """;
        Assert.Equal(
            ["SCUT1012 Nodes.cs:6", "SCUT2008 Nodes.cs:13", "SCUT1006 Nodes.cs:15"],
            Summarize(await Analysis.BuildAsync(("Nodes.cs", helpers), ("Trees.cs", reducers))));
    }

    [Theory]
    [InlineData("#pragma warning disable SCUT1001\n", "")]
    [InlineData("", "[System.Diagnostics.CodeAnalysis.SuppressMessage(\"Scuttlegen.Determinism\", \"SCUT1001\")]")]
    [InlineData("[assembly: System.Diagnostics.CodeAnalysis.SuppressMessage(\"Scuttlegen.Determinism\", \"SCUT1001\", Scope = \"type\", Target = \"~T:Reducers0\")]\n", "")]
    public async Task A_reducer_that_suppresses_its_finding_is_left_out(string above, string on)
    {
        var (path, source) = Reducer(0);
        var suppressed = (path, above + source.Replace("[Reducer]", $"[Reducer] {on}", StringComparison.Ordinal));
        Assert.Empty(await Analysis.BuildAsync(("Stamps.cs", Stamps), suppressed));

        var found = Assert.Single(await Analysis.BuildAsync(("Stamps.cs", Stamps), suppressed, Reducer(1)));
        Assert.StartsWith("Reducer 'Apply' reads the clock", found.GetMessage(null), StringComparison.Ordinal);
        Assert.Equal(["Stamps.cs:4", "1.cs:5"], found.AdditionalLocations.Select(PlaceOf));
    }

    [Theory]
    [InlineData("#pragma warning disable SCUT1001\n", "")]
    [InlineData("#pragma warning disable\n#pragma warning disable SCUT1001\n", "")]
    [InlineData("", "[System.Diagnostics.CodeAnalysis.SuppressMessage(\"Scuttlegen.Determinism\", \"SCUT1001:Harmless here\")]")]
    public async Task A_cause_that_is_suppressed_at_its_own_line_is_silent_for_all(string above, string on)
    {
        var suppressed = ("Stamps.cs", above + Stamps.Replace("public static DateTime", $"{on} public static DateTime", StringComparison.Ordinal));
        Assert.Empty(await Analysis.BuildAsync(suppressed, Reducer(0), Reducer(1)));
        Assert.Empty(await Analysis.RunAsync(suppressed, Reducer(0), Reducer(1)));
    }

    [Fact]
    public async Task A_suppressed_cause_does_not_hide_the_next()
    {
        const string helper =
            """
            public static class Stamps
            {
            #pragma warning disable SCUT1001 // Measures how long this took.
                private static long Began() => DateTime.UtcNow.Ticks;
            #pragma warning restore SCUT1001
                public static DateTime Fresh() => Began() > 0 ? Later() : default;
                private static DateTime Later() => DateTime.UtcNow;
            }
            """;
        Assert.Equal(["SCUT1001 Stamps.cs:7"], Summarize(await Analysis.BuildAsync(("Stamps.cs", helper), Reducer(0))));
        Assert.Equal(["SCUT1001 0.cs:5"], Summarize(await Analysis.RunAsync(("Stamps.cs", helper), Reducer(0))));
    }

    [Theory]
    [InlineData("Stamps.g.cs", "")]
    [InlineData("Stamps.cs", "// <auto-generated/>\n")]
    [InlineData("Stamps.cs", "[System.CodeDom.Compiler.GeneratedCode(\"x\", \"1\")]\n")]
    [InlineData("Stamps.cs", "#pragma warning disable\n")]
    public async Task A_cause_that_cannot_be_shown_is_reported_at_the_first_reducer(string path, string above)
    {
        var found = Assert.Single(await Analysis.BuildAsync((path, above + Stamps), Reducer(0), Reducer(1)));
        Assert.Equal("0.cs:5", PlaceOf(found.Location));
        Assert.StartsWith("Reducer 'Reducers0.Apply', like 'Reducers1.Apply', reads the clock", found.GetMessage(null), StringComparison.Ordinal);
        Assert.Contains("use 'context.Timestamp.UtcDateTime', with the parameter", found.GetMessage(null), StringComparison.Ordinal);
        Assert.Equal([$"{path}:{4 + above.Count(static letter => letter == '\n')}", "1.cs:5"], found.AdditionalLocations.Select(PlaceOf));
    }

    [Theory]
    [InlineData("0.cs=none", "Stamps.cs:4 Error 'Apply'")]
    [InlineData("0.cs=none 1.cs=none", "")]
    [InlineData("Stamps.cs=none", "0.cs:5 Error 'Reducers0.Apply'")]
    [InlineData("0.cs=warning", "Stamps.cs:4 Error 'Reducers1.Apply'")]
    [InlineData("0.cs=warning Stamps.cs=error", "Stamps.cs:4 Error 'Reducers1.Apply'")]
    [InlineData("0.cs=suggestion 1.cs=suggestion", "Stamps.cs:4 Info 'Reducers0.Apply'")]
    [InlineData("0.cs=suggestion 1.cs=suggestion Stamps.cs=error", "0.cs:5 Info 'Reducers0.Apply'")]
    public async Task An_editorconfig_counts_at_the_reducer_and_at_the_cause(string severities, string expected)
    {
        foreach (var ofAllRules in new[] { false, true })
        {
            var config = new Config(severities, ofAllRules);
            var compilation = Programs.Compile(("Stamps.cs", Stamps), Reducer(0), Reducer(1));
            var found = await Analysis.BuildAsync(compilation.WithOptions(compilation.Options.WithSyntaxTreeOptionsProvider(config)), new AnalyzerOptions([], config.Bulk));
            Assert.Equal(expected, string.Join("; ", found.Select(static one => $"{PlaceOf(one.Location)} {one.Severity} {one.GetMessage(null).Split(' ', ',')[1]}")));
        }
    }

    [Fact]
    public async Task The_order_of_files_and_threads_does_not_show()
    {
        var first = ("+.cs", Reducer(0).Source.Replace("Reducers0", "TheFirstOfTheReducers", StringComparison.Ordinal));
        (string, string)[] files = [("Stamps.cs", Stamps), .. Enumerable.Range(0, 40).Select(Reducer), first];
        var expected = Assert.Single(await Analysis.BuildAsync(files));
        Assert.StartsWith("Reducer 'TheFirstOfTheReducers.Apply', like 'Reducers0.Apply', 'Reducers1.Apply' and 38 others,", expected.GetMessage(null), StringComparison.Ordinal);
        for (var shift = 1; shift < files.Length; shift += 7)
        {
            var found = Assert.Single(await Analysis.BuildAsync([.. files[shift..], .. files[..shift]]));
            Assert.Equal(expected.GetMessage(null), found.GetMessage(null));
            Assert.Equal(expected.AdditionalLocations.Select(PlaceOf), found.AdditionalLocations.Select(PlaceOf));
        }
    }

    private static (string Path, string Source) Reducer(int index) => (Text($"{index}.cs"), Text(
        $$"""
        public static class Reducers{{index}}
        {
            [Reducer]
            public static Tally Apply(Tally state, Bumped action) =>
                state with { At = Stamps.Fresh() };
        }
        """));

    private static IEnumerable<string> Summarize(IEnumerable<Diagnostic> found) => found.Select(static diagnostic => $"{diagnostic.Id} {PlaceOf(diagnostic.Location)}");

    private static string PlaceOf(Location location) => Text($"{location.SourceTree!.FilePath}:{location.GetLineSpan().StartLinePosition.Line + 1}");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    /// <summary>Severities by file, <c>0.cs=none 1.cs=error</c>, as an <c>.editorconfig</c> sets them for this rule or for all.</summary>
    private sealed class Config(string severities, bool ofAllRules) : SyntaxTreeOptionsProvider
    {
        private readonly ImmutableDictionary<string, string> _words = severities.Split(' ').Select(static pair => pair.Split('=')).ToImmutableDictionary(static pair => pair[0], static pair => pair[1]);

        public AnalyzerConfigOptionsProvider Bulk => new BulkConfig(ofAllRules ? _words : []);

        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) => GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(SyntaxTree tree, string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic value)
        {
            value = _words.GetValueOrDefault(tree.FilePath) switch
            {
                "none" => ReportDiagnostic.Suppress,
                "error" => ReportDiagnostic.Error,
                "warning" => ReportDiagnostic.Warn,
                "suggestion" => ReportDiagnostic.Info,
                _ => ReportDiagnostic.Default,
            };
            return !ofAllRules && _words.ContainsKey(tree.FilePath);
        }

        public override bool TryGetGlobalDiagnosticValue(string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic value)
        {
            value = default;
            return false;
        }
    }

    private sealed class BulkConfig(ImmutableDictionary<string, string> words) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new Options(null);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => new Options(words.GetValueOrDefault(tree.FilePath));

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => GlobalOptions;

        private sealed class Options(string? word) : AnalyzerConfigOptions
        {
            public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
            {
                value = key == "dotnet_analyzer_diagnostic.severity" ? word : null;
                return value is not null;
            }
        }
    }
}
