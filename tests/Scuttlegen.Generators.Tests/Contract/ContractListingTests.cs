using System.Diagnostics.CodeAnalysis;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>What the generator lists for a release, and that it lists nothing for any other build.</summary>
public sealed class ContractListingTests
{
    private const string Source = """
        using Scuttlegen;
        [GossipAction("b")] public sealed partial record B(int By, string? Note = null);
        [GossipAction("a")] public sealed partial record A;
        public sealed record S(int V) { public static S Initial { get; } = new(0); }
        public static class R { [Reducer] public static S M(S state, B action, ReplayContext context) => new(context.Next()); [Reducer] public static S N(S state, A action) => state; }
        [GossipStore(typeof(S), Name = "the store")] public sealed partial class Store1;
        """;

    [Fact]
    public void Only_when_asked() => Assert.Null(List(asked: false));

    [Fact]
    public void All_that_is_declared() => Assert.Equal(["\"a\" A []", "\"b\" B [By:int32, Note:text?]", "*DRAWS*\"the store\" \"R.M(b)\"",
        "*CALLS*\"the store\" \"b\" 1 \"R.M(b)\" Next:V", "*STORE*\"the store\"", "*STORE*\"the store\" OrdersByClock"], List());

    [Theory]
    [InlineData("\"b\" B [By:int32]", "\"b\" B [By:int32, Note:text?=]")]
    [InlineData("\"b\" B [By:int64]", "*BROKEN*\"b\"")]
    public void A_shipped_kind_as_it_may_be_recorded_after_it(string shipped, string expected) => Assert.Equal(expected, List("# wire contract 2\n" + shipped + "\n")![1]);

    [Fact]
    public void Draws_that_were_renamed_do_not_take_the_place_of_the_released_ones() =>
        Assert.Equal("*BROKEN**DRAWS*\"the store\" \"R.M(b)\"", List("# wire contract 2\n*DRAWS*\"the store\" \"R.Old(b)\"\n")![2]);

    [Fact]
    public void Nothing_beside_a_file_that_cannot_be_read() => Assert.Empty(List("# wire contract 9\n")!);

    [Theory]
    [InlineData(null, "*STATE*\"the store\" 2 S[V:int32]")]
    [InlineData("*STATE*\"the store\" 1 S[V:text]", "*STATE*\"the store\" 2 S[V:int32]")]
    [InlineData("*STATE*\"the store\" 2 Old[]", "*STATE*\"the store\" 2 S[V:int32=]")]
    [InlineData("*STATE*\"the store\" 2 S[V:text]", "*BROKEN**STATE*\"the store\" 2")]
    public void The_state_of_a_store_with_a_version(string? shipped, string expected)
    {
        var source = Source.Replace("\"the store\"", "\"the store\", StateVersion = 2", StringComparison.Ordinal);
        Assert.Equal(expected, List(shipped is null ? null : $"# wire contract 2\n{shipped}\n", source: source)![^1]);
    }

    internal static List<string>? List(
        string? shipped = null, bool asked = true, string source = Source, IEnumerable<MetadataReference>? references = null)
    {
        var driver = CSharpGeneratorDriver.Create(
            [new WireContractGenerator().AsSourceGenerator()],
            shipped is null ? [] : [new File(shipped)],
            GeneratorRun.ParseOptions,
            new Options(asked));
        var compilation = GeneratorRun.Compile([("Source.cs", source)], references: references);
        var listed = driver.RunGenerators(compilation, TestContext.Current.CancellationToken)
            .GetRunResult().Results.Single().GeneratedSources.FirstOrDefault();
        return listed.SourceText?.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1).Select(line => line[3..]).ToList();
    }

    private sealed class File(string text) : AdditionalText
    {
        public override string Path => "/app/WireContract.Shipped.txt";

        public override SourceText GetText(CancellationToken cancellationToken = default) => SourceText.From(text);
    }

    private sealed class Options(bool asked) : AnalyzerConfigOptionsProvider
    {
        public override AnalyzerConfigOptions GlobalOptions { get; } = new Global(asked);

        public override AnalyzerConfigOptions GetOptions(SyntaxTree tree) => GlobalOptions;

        public override AnalyzerConfigOptions GetOptions(AdditionalText textFile) => GlobalOptions;
    }

    private sealed class Global(bool asked) : AnalyzerConfigOptions
    {
        public override bool TryGetValue(string key, [NotNullWhen(true)] out string? value)
        {
            value = asked && key == "build_property.ListsWireContract" ? "true" : null;
            return value is not null;
        }
    }
}
