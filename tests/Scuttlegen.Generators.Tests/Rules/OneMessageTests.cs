using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Contract;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>One mistake gives one message, and code without a mistake gives none.</summary>
public sealed class OneMessageTests
{
    private const string Usings = "#pragma warning disable CS1591, CS0169\nusing Scuttlegen; using Scuttlegen.Crdt;\n";
    private const string Note = "[CrdtState] public sealed partial record Note(GCounter Likes)";

    [Theory]
    [InlineData("public readonly struct Id(int a, int b) { readonly int _a = a, _b = b; public int Sum() => _a + _b; }")]
    [InlineData("public struct Id { public readonly int A, B; public Inner C; } public struct Inner { public readonly int D; }")]
    public async Task A_type_of_a_library(string type)
    {
        using var image = new MemoryStream();
        var library = GeneratorRun.Compile(Usings + type).WithAssemblyName("Library");
        Assert.True(library.Emit(image, cancellationToken: TestContext.Current.CancellationToken).Success);
        var application = GeneratorRun.Compile(Usings + "[GossipAction] public sealed partial record A(Id Id);")
            .AddReferences(MetadataReference.CreateFromImage(image.ToArray()));

        Assert.EndsWith("[assembly: GossipCodec<Id, TCodec>]", Assert.Single(await FindAsync(application)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_type_that_another_generator_completes()
    {
        var found = await FindAsync(
            GeneratorRun.Compile(Usings + "public readonly partial struct Id; [GossipAction] public sealed partial record A(Id Id);"),
            "[System.ComponentModel.TypeConverter] partial struct Id(int a) { readonly int _a = a, _b = a; public int Sum() => _a + _b; }");

        Assert.EndsWith("GossipCodec<Id, Scuttlegen.Wire.TypeConverterCodec<Id>>]", Assert.Single(found), StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_that_does_not_merge_breaks_no_other_code() => GeneratorRun.AssertClean(GeneratorRun.Run(GeneratorRun.Compile(
        Usings + """
            [CrdtState] public sealed partial record S(GCounter Likes, string Title);
            [GossipAction] public sealed partial record A;
            [GossipStore(typeof(S))] public sealed partial class Store1;
            static class R { [Reducer] public static S Like(S s, A a, ReplayContext c) => s.With(s.Likes.Increment(c.Source)); }
            """)).Output);

    [Fact]
    public async Task Actions_and_states_hold_deltas_of_records()
    {
        const string Source = Usings + Note + """
            ;
            [GossipAction("a")] public sealed partial record A(Note.Delta Change, Note.Delta? Maybe);
            public sealed record S(Note.Delta? Last = null) { public static S Initial { get; } = new(); }
            [GossipStore(typeof(S))] public sealed partial class Store1;
            public static class R { [Reducer] public static S Keep(S s, A a) => new(a.Maybe); }
            """;
        Assert.Empty(await FindAsync(GeneratorRun.Compile(Source)));

        // The analyzer sees the finished type, and must agree with what the generator listed without it.
        var listed = ContractListingTests.List(source: Source)!;
        Assert.StartsWith("\"a\" A [Change:codec(Note.Delta), Maybe:codec(Note.Delta)?]", listed[0], StringComparison.Ordinal);
        var finished = GeneratorRun.Run(GeneratorRun.Compile(Source)).Output;
        Assert.Equal(listed, Generators.Contract.ContractListing.Of(finished, new(null, null), TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_delta_without_its_record_blames_no_other_generator()
    {
        var found =
            await FindAsync(GeneratorRun.Compile(Usings + Note + "{ [GossipAction] public sealed partial record A(Delta Change); }"));
        Assert.StartsWith("[CrdtState] adds 'Delta'", Assert.Single(found), StringComparison.Ordinal);
        Assert.EndsWith("as 'Note.Delta'", found[0], StringComparison.Ordinal);
    }

    private static async Task<List<string>> FindAsync(CSharpCompilation compilation, string late = "")
    {
        var cancellation = TestContext.Current.CancellationToken;
        var whole = GeneratorRun.Run(compilation).Output.AddSyntaxTrees(
            CSharpSyntaxTree.ParseText(Usings + late, GeneratorRun.ParseOptions, GeneratorRun.LatePath, cancellationToken: cancellation));
        GeneratorRun.AssertClean(whole);
        var found =
            await whole.WithAnalyzers([new GossipAnalyzer(), new LateDeclarationAnalyzer()]).GetAnalyzerDiagnosticsAsync(cancellation);
        return [.. found.Select(diagnostic => diagnostic.GetMessage(CultureInfo.InvariantCulture))];
    }
}
