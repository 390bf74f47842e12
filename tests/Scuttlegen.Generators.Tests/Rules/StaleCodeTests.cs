using System.Collections.Immutable;
using System.Globalization;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>An editor may run generators only on saving. What the user has typed since then is not blamed on another generator.</summary>
public sealed class StaleCodeTests
{
    private const string Saved = """
        using Scuttlegen; using Scuttlegen.Crdt; using Scuttlegen.People;
        [GossipAction] sealed partial record A(int By);
        [CrdtState] sealed partial record Note(GCounter Likes);
        sealed partial record S(int V) { public static S Initial { get; } = new(0); }
        static class R { [Reducer] public static S Add(S state, A action) => state; }
        [GossipStore(typeof(S))] sealed partial class Store1;
        sealed partial record Draft(string Text) { [Reducer] public static Draft Keep(Draft draft, A action) => draft; /* initial */ }
        [GossipStore(typeof(Draft))] sealed partial class OutlinedStore;
        // more
        """;

    private static readonly string Project = Path.GetFullPath("app");

    [Theory]
    [InlineData("int By", "int By, int More")]
    [InlineData("int V", "int V, int W = 0")]
    [InlineData("/* initial */", "public static Draft Initial => new(\"\");")]
    [InlineData("S Add", "S Renamed")]
    [InlineData("[GossipAction]", "[GossipAction(\"a\"), DispatchedBy(AccessRole.Owner)]")]
    [InlineData("// more", "[GossipAction] sealed partial record B(Note.Delta Change);")]
    [InlineData("// more", "static class G { [Guard] public static bool May(S state, A action) => true; }")]
    public async Task An_unsaved_edit_is_not_reported(string old, string edited) =>
        Assert.Empty(await Find(Path.Combine(Project, "obj"), old, edited, late: ""));

    [Theory]
    [InlineData(null)]
    [InlineData("obj")]
    [InlineData("obj/../Generated/")]
    public async Task Beside_an_unsaved_edit_only_the_generated_member_is_reported(string? folder)
    {
        var root = folder is null ? null : Path.Combine(Project, folder);
        var found = await Find(root, "int By", "int By, int More", "partial record A { public int Late { get; init; } }");
        Assert.Contains("adds 'A.Late'", Assert.Single(found).GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_initial_state_from_another_generator_fails_the_build()
    {
        var found = await Find(root: null, "// more", "", "partial record Draft { public static Draft Initial => new(\"\"); }");
        Assert.Equal("SCUT3019", Assert.Single(found).Id);
    }

    private static Task<ImmutableArray<Diagnostic>> Find(string? root, string old, string edited, string late)
    {
        var saved = GeneratorRun.Compile([(Path.Combine(Project, "Features", "Notes", "App.cs"), Saved)]);
        var driver = CSharpGeneratorDriver.Create(
            [new GossipGenerator().AsSourceGenerator(), new OtherGenerator(late).AsSourceGenerator()],
            parseOptions: GeneratorRun.ParseOptions,
            driverOptions: new GeneratorDriverOptions(baseDirectory: root));
        driver.RunGeneratorsAndUpdateCompilation(saved, out var generated, out _);

        var file = saved.SyntaxTrees[0];
        var typed = file.WithChangedText(SourceText.From(Saved.Replace(old, edited, StringComparison.Ordinal)));
        return generated.ReplaceSyntaxTree(file, typed).WithAnalyzers([new LateDeclarationAnalyzer()]).GetAnalyzerDiagnosticsAsync();
    }

    private sealed class OtherGenerator(string source) : IIncrementalGenerator
    {
        public void Initialize(IncrementalGeneratorInitializationContext context) =>
            context.RegisterSourceOutput(context.CompilationProvider, (output, _) => output.AddSource("Parts/Late.cs", source));
    }
}
