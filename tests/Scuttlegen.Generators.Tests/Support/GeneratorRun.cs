using System.Collections.Immutable;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Generators.Tests.Support;

/// <summary>Compiles sources with the generator and the analyzer, and fails on whatever a test does not expect.</summary>
internal static class GeneratorRun
{
    /// <summary>The path that the compiler gives to a file of another generator.</summary>
    public const string LatePath = "Other/Other.Generator/Late.g.cs";

    private static readonly ImmutableArray<MetadataReference> References =
    [
        .. SdkReferences.All,
        MetadataReference.CreateFromFile(typeof(GossipActionAttribute).Assembly.Location),
        MetadataReference.CreateFromFile(typeof(Scuttlegen.Crdt.CrdtStateAttribute).Assembly.Location),
    ];

    // Compilations made from this one share its references, which are slow to bind. The programs are too small to gain from threads.
    private static readonly CSharpCompilation Basis = CSharpCompilation.Create(
        "Consumer",
        references: References,
        options: new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary)
            .WithConcurrentBuild(false)
            .WithGeneralDiagnosticOption(ReportDiagnostic.Error)
            .WithSpecificDiagnosticOptions([new("CS1701", ReportDiagnostic.Suppress), new("CS1702", ReportDiagnostic.Suppress)]));

    public static CSharpParseOptions ParseOptions { get; } = new(LanguageVersion.Latest, DocumentationMode.Diagnose);

    public static CSharpCompilation Compile(
        IEnumerable<(string Path, string Text)> sources,
        NullableContextOptions nullable = NullableContextOptions.Enable,
        LanguageVersion language = LanguageVersion.Latest,
        IEnumerable<MetadataReference>? references = null) =>
        (references is null ? Basis : Basis.WithReferences(references))
            .WithOptions(Basis.Options.WithNullableContextOptions(nullable))
            .AddSyntaxTrees(
            [
                // Roslyn may enumerate the trees twice, and must get the same ones.
                .. sources.Select(source =>
                    CSharpSyntaxTree.ParseText(source.Text, ParseOptions.WithLanguageVersion(language), source.Path, Encoding.UTF8)),
            ]);

    public static CSharpCompilation Compile(params string[] sources) => Compile(sources.Select((s, i) => ($"Source{i}.cs", s)));

    public static IEnumerable<MetadataReference> ReferencesAnd(Compilation compilation) => [.. References, compilation.ToMetadataReference()];

    /// <summary>Without the outputs that only builds need.</summary>
    public static CSharpGeneratorDriver Driver(CSharpParseOptions? options = null) => CSharpGeneratorDriver.Create(
        [new GossipGenerator().AsSourceGenerator()],
        parseOptions: options ?? ParseOptions,
        driverOptions: new GeneratorDriverOptions(IncrementalGeneratorOutputKind.Implementation, trackIncrementalGeneratorSteps: true));

    /// <summary>The generated code by hint name; the whole compiles without a warning, and no rule finds anything.</summary>
    public static async Task<SortedDictionary<string, string>> Generate(CSharpCompilation compilation)
    {
        var (files, output) = Run(compilation);
        await AssertNothingFound(output);
        return files;
    }

    /// <summary>Neither the compiler warns nor a rule finds anything. One pass asks both, as in a build.</summary>
    public static async Task AssertNothingFound(Compilation output)
    {
        var found = await output.WithAnalyzers([new GossipAnalyzer()]).GetAllDiagnosticsAsync(TestContext.Current.CancellationToken);

        // SCUT3030 only says that another project's code is not visible.
        AssertNone(found.Where(d => !(d.Id.StartsWith("CS", StringComparison.Ordinal) || d.Id == "SCUT3030") || IsWarning(d)));
    }

    public static (SortedDictionary<string, string> Files, Compilation Output) Run(CSharpCompilation compilation)
    {
        var options = (CSharpParseOptions?)compilation.SyntaxTrees.FirstOrDefault()?.Options;
        var driver = Driver(options).RunGeneratorsAndUpdateCompilation(compilation, out var output, out var diagnostics);
        AssertNoCrash(diagnostics);
        var files = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var source in driver.GetRunResult().Results.Single().GeneratedSources)
        {
            // The record of what the generator saw is no code: LateDeclarationTests read it.
            if (source.HintName != Emission.SeenEmitter.FileName) files.Add(source.HintName, source.SourceText.ToString());
        }

        return (files, output);
    }

    public static void AssertNoCrash(IEnumerable<Diagnostic> diagnostics) =>
        Assert.DoesNotContain(diagnostics, d => d.Id is "CS8784" or "CS8785" || d.Severity == DiagnosticSeverity.Error);

    public static void AssertClean(Compilation output) =>
        AssertNone(output.GetDiagnostics(TestContext.Current.CancellationToken).Where(IsWarning));

    private static bool IsWarning(Diagnostic found) => found.Severity >= DiagnosticSeverity.Warning && !found.IsSuppressed;

    private static void AssertNone(IEnumerable<Diagnostic> diagnostics)
    {
        var found = diagnostics.Take(20).ToList();
        if (found.Count > 0) Assert.Fail(string.Join('\n', found));
    }

    /// <summary>What the analyzer reports, after the user's suppressions, in the order of the source.</summary>
    public static async Task<ImmutableArray<Diagnostic>> Analyze(Compilation compilation, AnalyzerOptions? options = null)
    {
        var analysis = compilation.WithAnalyzers([new GossipAnalyzer(), new CrdtValueAnalyzer()], options);
        var diagnostics = await analysis.GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.DoesNotContain(diagnostics, d => d.Id == "AD0001");
        return [.. diagnostics.OrderBy(d => d.Location.GetLineSpan().Path, StringComparer.Ordinal).ThenBy(d => d.Location.SourceSpan.Start)];
    }
}
