using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Crdt;
using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators.Tests.Values;

/// <summary>Which values of CRDTs get a codec, and which codec wins.</summary>
public sealed class GeneratedValueTests
{
    private const string Usings = "using Scuttlegen.Crdt; using Scuttlegen.Wire;\n";
    private const string Card = "public sealed record Card(int Rank);\n";

    private const string ByHand = """
        public sealed class ByHand : ValueCodec<Card>, ICborCodecFor<Card>
        {
            public override int GetMaxSize(Card value) => 9;
            public override void Write(ref CborWriter writer, Card value) => writer.WriteInt32(value.Rank);
            public override Card Read(ref CborReader reader) => new(reader.ReadInt32());
            public override int Compare(Card? x, Card? y) => x!.Rank.CompareTo(y!.Rank);
            static int ICborCodecFor<Card>.GetMaxSize(Card value) => 9;
            static void ICborCodecFor<Card>.Write(ref CborWriter writer, Card value) => writer.WriteInt32(value.Rank + 1);
            static Card ICborCodecFor<Card>.Read(ref CborReader reader) => new(reader.ReadInt32() - 1);
        }

        """;

    private const string Declared = "[assembly: GossipCodec<Card, ByHand>]\n";

    private const string OwnCodec = """
        public sealed record Card(int Rank) : ICborCodec<Card>
        {
            public static int GetMaxSize(Card value) => 9;
            public static void Write(ref CborWriter writer, Card value) => writer.WriteInt32(value.Rank);
            public static Card Read(ref CborReader reader) => new(reader.ReadInt32());
        }
        """;

    [Theory]
    [InlineData(Card, "return Hex(new Card(3));", "8103")]
    [InlineData(Card + ByHand, "ValueCodec.Provide(new ByHand()); return Hex(new Card(3));", "03")]
    [InlineData(Declared + Card + ByHand, "return Hex(new Card(3));", "04")]
    [InlineData(OwnCodec, "var first = Hex(new Card(3)); ValueCodec.Provide<Card>(); return first + Hex(new Card(3));", "0303")]
    [InlineData(Card, "return Hex(default(ImmutableArray<Card>));", "80")]
    [InlineData(Card, "return Hex((new Card(1), 2)) + Hex<(Card? A, int B)>((null, 2));", "8281010282F602")]
    [InlineData("public sealed record Note(string Text);", "return GSet<Note>.Empty.Add(new(new('\\ud83d', 50000))).Value.Count;", "1")]
    [InlineData(Card, "return new[] { new Card(1) }.Select(Hex).Single();", "8101")]
    [InlineData(Card, "return Count(new Card(1)); static int Count<T>(T x) where T : notnull => GSet<T>.Empty.Add(x).Value.Count;", "1")]
    [InlineData("", "return MaxRegister<DateTime>.Empty.Raise(new(2030, 1, 1)).Value.Raise(new(1, 1, 1)).Value.Value.Year;", "2030")]
    [InlineData("public sealed record Id { private Id(int n) => N = n; public int N { get; } public static Id Of(int n) => new(n); }",
        "return Hex(Id.Of(5));", "8105")]
    public async Task A_program_without_a_store_gets_its_codec(string declarations, string body, string expected)
    {
        var build = await TwoProjects.Build("", ProgramOf(declarations, body), DomainView.SameProject);
        Assert.Empty(build.Findings);
        Assert.Equal(expected, $"{build.Call<object>("Run")}");
    }

    [Fact]
    public async Task A_codec_cannot_be_provided_after_the_generated_one_was_used()
    {
        var build = await TwoProjects.Build("", ProgramOf(Card + ByHand, "Hex(new Card(3)); ValueCodec.Provide(new ByHand()); return 0;"));
        var refusal = Assert.Throws<InvalidOperationException>(() => build.Call<object>("Run"));
        Assert.Contains("Call ValueCodec.Provide earlier", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("public sealed record Card { public List<int> Ranks { get; init; } = []; }", "use ImmutableList<int>")]
    [InlineData("public sealed record Card { internal int Rank { get; init; } }", "[Rank] of 'Card', and other projects see []")]
    [InlineData("public sealed class Card { private int _rank; public int Raise() => ++_rank; }", "it holds '_rank'")]
    [InlineData("file sealed record Card;", "make it internal or public")]
    [InlineData("public readonly partial struct Card;", "another source generator")]
    public async Task A_type_that_would_lose_data_gets_an_error_and_no_codec(string declaration, string reason)
    {
        var build = await TwoProjects.Build("", ProgramOf(declaration, "return GSet<Card>.Empty.Add(new());"), DomainView.SameProject);
        AssertReports(build, reason);
        Assert.Throws<UnsupportedValueTypeException>(() => build.Call<object>("Run"));
    }

    [Theory]
    [InlineData("public sealed record Card(int Rank = 0) : System.IComparable { public int CompareTo(object? other) => 0; }")]
    [InlineData("public sealed record Card(System.Collections.Immutable.ImmutableList<int>? Ranks = null);")]
    public async Task A_register_refuses_values_without_a_known_order_although_a_set_takes_them(string card)
    {
        var build = await TwoProjects.Build(card, ProgramOf("", "Hex(new Card()); return MinRegister<Card>.Empty.Lower(new());"));
        AssertReports(build, "knows no order");
        var refusal = Assert.Throws<UnsupportedValueTypeException>(() => build.Call<object>("Run"));
        Assert.Contains("knows no order", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Registers_keep_the_extremes_of_each_pair_of_ordered_types()
    {
        string[] rising =
        [
            "-300, -1, 0, 24", "\"B\", \"aa\", \"b\"", "-1.5, 0.25, 1e9", "-2m, 0.5m, 10m", "(int?)null, -1, 1",
            "new System.Version(1, 2), new System.Version(1, 2, 0), new System.Version(1, 10)",
            "System.TimeSpan.MinValue, System.TimeSpan.Zero", "new Card(-1), new Card(0), new Card(1)",
        ];
        var pairs =
            from first in rising
            from second in rising
            select $"from x in new[] {{ {first} }} from y in new[] {{ {second} }} select (x, y)";
        var checks = pairs.Append($"new[] {{ {rising[5]} }}").Select(static values => $"Check([.. {values}]);");
        var build = await TwoProjects.Build(Card, "using System.Linq;" + ProgramOf("", $$"""
            var wrong = "";
            {{string.Concat(checks)}}
            return wrong;

            void Check<T>(T[] values) where T : notnull
            {
                foreach (var (less, more) in values.Zip(values.Skip(1)))
                {
                    var max = MaxRegister<T>.Empty.Raise(less).Value.Merge(MaxRegister<T>.Empty.Raise(more)).Raise(less).Value;
                    var min = MinRegister<T>.Empty.Lower(more).Value.Merge(MinRegister<T>.Empty.Lower(less)).Lower(more).Value;
                    if (!max.Value.Equals(more) || !min.Value.Equals(less)) wrong += $"{less} < {more}; ";
                }
            }
            """));
        Assert.Empty(build.Findings);
        Assert.Equal("", build.Call<object>("Run"));
    }

    [Theory]
    [InlineData("public sealed class Card { public int Rank { get; set; } }", "'Card.Rank' can be set")]
    [InlineData("public sealed record Card(int[]? Ranks = null);", "use ImmutableArray<int>, with 'using System.Collections.Immutable'")]
    public async Task A_mutable_type_gets_a_codec_and_a_warning(string declaration, string reason)
    {
        var build = await TwoProjects.Build("", ProgramOf(declaration, "return GSet<Card>.Empty.Add(new()).Value.Count;"));
        AssertReports(build, reason, "SCUT3032");
        Assert.Equal(1, build.Call<object>("Run"));
    }

    [Fact]
    public async Task A_derived_type_is_reported_and_refused()
    {
        const string Types = "public record Card; public record Trump(int Rank) : Card;";
        var build = await TwoProjects.Build("", ProgramOf(Types, "return GSet<Card>.Empty.Add(new Trump(1));"));
        AssertReports(build, "refuses the derived type 'Trump'");
        Assert.Throws<InvalidOperationException>(() => build.Call<object>("Run"));
    }

    [Theory]
    [InlineData(DomainView.Editor)]
    [InlineData(DomainView.ReferenceAssembly)]
    public async Task Hidden_data_of_another_project_is_reported_and_refused(DomainView view)
    {
        const string Domain = "public sealed record Card(int Rank) { internal int Mark { get; init; } }";
        var build = await TwoProjects.Build(Domain, ProgramOf("", "return GSet<Card>.Empty.Add(new(1));"), view);
        AssertReports(build, "would lose 'Card.Mark'");
        Assert.Throws<UnsupportedValueTypeException>(() => build.Call<object>("Run"));
    }

    [Fact]
    public async Task Members_from_another_generator_are_reported()
    {
        var build = await Build.Of(
            Usings + "public sealed partial record Card(int Rank); public sealed record Hand(GSet<Card> Cards);",
            late: "partial record Card { public int Mark { get; init; } }");
        Assert.Contains("depends on generated code", Assert.Single(build.Messages), StringComparison.Ordinal);
    }

    /// <summary>Only the domain sees the initializer, and the cases of the closed union.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_codec_of_the_declaring_project_wins_in_both_load_orders(bool isDomainFirst)
    {
        const string Domain = Usings + """
            public sealed record Card(int Rank) { public int Deck { get; init; } = 7; }
            public abstract record Move { private Move() { } public sealed record Pass : Move; }
            public sealed record Game(GSet<Card> Cards, GSet<Move> Moves);
            """;
        const string Body = "var old = new CborReader([0x81, 3]); "
            + "return Hex(ValueCodec<Card>.Default.Read(ref old)) + Hex<Move>(new Move.Pass());";
        var build = await TwoProjects.Build(Domain, ProgramOf("", Body));
        Assert.Empty(build.Findings);
        Start(build, isDomainFirst);
        Assert.Equal("820307820080", build.Call<object>("Run"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Projects_that_disagree_get_no_codec_in_either_load_order(bool isDomainFirst)
    {
        var domain = Usings + Card + "public sealed record Game(GSet<Card> Cards);";
        var build = await TwoProjects.Build(domain, ProgramOf(Declared + ByHand, "return Hex(new Card(3));"));
        AssertReports(build, "'Domain' writes it as Card[Rank:int32], and 'Consumer' as codec(Card); by ByHand");
        Start(build, isDomainFirst);
        Assert.Throws<UnsupportedValueTypeException>(() => build.Call<object>("Run"));
    }

    [Theory]
    [InlineData("[CrdtState] public sealed partial record S(ORMap<int, string> Map);", "use LWWMap<int, string>")]
    [InlineData("[CrdtState] public sealed partial record S(ORMap<int, ORMap<int, Card>> Map);", "use LWWMap<int, Card>")]
    [InlineData("[CrdtState] public sealed partial record S(ORMap<int, ORSet<int>.Delta> Map);", "implement IDeltaCrdt<")]
    [InlineData("public sealed record S(ORMap<int, Card> Map) { public static S Initial => null!; }", "use LWWMap<int, Card>")]
    public void A_map_with_other_values_gets_one_message_and_no_error_in_generated_code(string state, string advice)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var source = StoreOf(Card + state);
        GeneratorRun.Driver().RunGeneratorsAndUpdateCompilation(GeneratorRun.Compile(source), out var output, out var ours, cancellation);
        Assert.Contains(advice, Assert.Single(ours).GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        Assert.DoesNotContain(output.GetDiagnostics(cancellation), static found => GossipGenerator.IsGenerated(found.Location.SourceTree!));
    }

    /// <summary>Else a saved state would be read with the members exchanged.</summary>
    [Fact]
    public void Another_layout_of_a_value_changes_the_rules_of_its_store()
    {
        Assert.NotEqual(RulesOf("int A, int B"), RulesOf("int B, int A"));

        static string RulesOf(string members) => CSharpGeneratorDriver
            .Create([new GossipGenerator().AsSourceGenerator()], parseOptions: GeneratorRun.ParseOptions)
            .RunGenerators(GeneratorRun.Compile(StoreOf($"record Card({members}); [CrdtState] sealed partial record S(GSet<Card> Cards);")))
            .GetRunResult().GeneratedTrees.Single(static tree => tree.FilePath.Contains(".Rules.", StringComparison.Ordinal)).ToString();
    }

    [Theory]
    [InlineData("int Rank", "long Rank")]
    [InlineData("GSet<T>", "GSet<(T, T)>")]
    [InlineData("GSet<T>.Empty", "0")]
    [InlineData("Card First", "(int, int) First")]
    public void An_edit_in_another_file_changes_the_codecs(string old, string edited)
    {
        var before = GeneratorRun.Compile(
            Card,
            Usings + "static class Sets { public static object Of<T>(T value) => GSet<T>.Empty; }",
            "static class Deck { public static Card First => default; }",
            "static class Use { static object Run() => Sets.Of(Deck.First); }");
        var cancellation = TestContext.Current.CancellationToken;
        var file = before.SyntaxTrees.Single(tree => tree.ToString().Contains(old, StringComparison.Ordinal));
        var text = Microsoft.CodeAnalysis.Text.SourceText.From(file.ToString().Replace(old, edited, StringComparison.Ordinal));
        var after = before.ReplaceSyntaxTree(file, file.WithChangedText(text));

        var reader = new ValueReader();
        var first = reader.Read(before, cancellation);
        var unrelated = before.AddSyntaxTrees(GeneratorRun.Compile("class Other;").SyntaxTrees);
        Assert.Same(first.Values[0], reader.Read(unrelated, cancellation).Values[0]);
        var second = reader.Read(after, cancellation);
        Assert.NotEqual(first, second);
        Assert.Equal(new ValueReader().Read(after, cancellation), second);
    }

    private static void Start(TwoProjects build, bool isDomainFirst)
    {
        var first = System.Runtime.Loader.AssemblyLoadContext.GetLoadContext(build.Application)!.Assemblies
            .Single(assembly => assembly.GetName().Name == (isDomainFirst ? "Domain" : "Consumer"));
        System.Runtime.CompilerServices.RuntimeHelpers.RunModuleConstructor(first.ManifestModule.ModuleHandle);
    }

    private static void AssertReports(TwoProjects build, string reason, string id = "SCUT3031")
    {
        var found = Assert.Single(build.Findings);
        Assert.Equal((id, DiagnosticSeverity.Error), (found.Id, found.Severity));
        Assert.Contains(reason, found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    private static string StoreOf(string declarations) => "using Scuttlegen;" + Usings + declarations + """
        [GossipAction] public sealed partial record Touched;
        [GossipStore(typeof(S))] sealed partial class TheStore { [Reducer] public static S On(S state, Touched action) => state; }
        """;

    private static string ProgramOf(string declarations, string body) => Usings + declarations + $$"""

        public static class Program
        {
            public static object Run() { {{body}} }

            private static string Hex<T>(T value) where T : notnull
            {
                var writer = new CborWriter(new byte[100]);
                GSet<T>.Write(ref writer, GSet<T>.Empty.Add(value));
                return Convert.ToHexString(writer.Written[1..]);
            }
        }
        """;
}
