using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Benchmarks.Analyzers;

namespace Scuttlegen.Benchmarks.Generator;

/// <summary>Does an editor's work after a key: runs the generators with one driver, and then all analyzers on the edited file.</summary>
internal sealed class Editor
{
    private readonly ImmutableArray<DiagnosticAnalyzer> _analyzers;
    private readonly Dictionary<string, SyntaxTree> _outputs = [];
    private Compilation _written;
    private Compilation _generated;
    private GeneratorDriver _driver;

    public Editor(Toolkit toolkit, IEnumerable<(string Path, string Text)> files)
    {
        var platform = Directory.GetFiles(RuntimeEnvironment.GetRuntimeDirectory(), "System.*.dll")
            .Where(static path => !path.EndsWith(".Native.dll", StringComparison.Ordinal));
        _written = CSharpCompilation.Create(
            "Program",
            files.Select(static file => Parse(file.Path, file.Text)),
            platform.Concat(toolkit.Libraries).Select(static path => MetadataReference.CreateFromFile(path)),
            new CSharpCompilationOptions(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
        _driver = CSharpGeneratorDriver.Create(toolkit.Generators);
        Generate();

        // An editor has analyzers of its own, so it binds the edited file with any toolkit.
        _analyzers = toolkit.Analyzers.Add(new Bystander());
    }

    public SyntaxTree Edit(string path, string text)
    {
        var tree = Parse(path, text);
        _written = _written.ReplaceSyntaxTree(_written.SyntaxTrees.Single(old => old.FilePath == path), tree);
        return tree;
    }

    [MemberNotNull(nameof(_generated))]
    public void Generate()
    {
        _driver = _driver.RunGenerators(_written);
        var result = _driver.GetRunResult();
        RequireClean(result.Diagnostics);
        _generated = _written.AddSyntaxTrees(result.GeneratedTrees.Select(KeepIfEqual).ToList());
    }

    public async Task AnalyzeAsync(SyntaxTree file)
    {
        var options = new CompilationWithAnalyzersOptions(
            new AnalyzerOptions([]), onAnalyzerException: null, concurrentAnalysis: false, logAnalyzerExecutionTime: false);
        var analysis = _generated.WithAnalyzers(_analyzers, options);
        RequireClean(await analysis.GetAnalyzerSyntaxDiagnosticsAsync(file, CancellationToken.None));
        var model = analysis.Compilation.GetSemanticModel(file);
        RequireClean(await analysis.GetAnalyzerSemanticDiagnosticsAsync(model, filterSpan: null, CancellationToken.None));
    }

    /// <summary>Throws if a file does not compile. A generator that writes nothing would be cheap.</summary>
    public void RequireCompiles(string path) =>
        RequireClean(_generated.GetSemanticModel(_generated.SyntaxTrees.Single(tree => tree.FilePath == path)).GetDiagnostics());

    /// <summary>An editor does not parse a generated file again if its text is the same.</summary>
    private SyntaxTree KeepIfEqual(SyntaxTree tree)
    {
        if (_outputs.TryGetValue(tree.FilePath, out var old) && old.GetText().ContentEquals(tree.GetText())) return old;
        _outputs[tree.FilePath] = tree;
        return tree;
    }

    private static void RequireClean(ImmutableArray<Diagnostic> diagnostics)
    {
        if (diagnostics.FirstOrDefault(static found => found.Severity >= DiagnosticSeverity.Warning) is { } first)
            throw new InvalidOperationException(first.ToString());
    }

    private static SyntaxTree Parse(string path, string text) => CSharpSyntaxTree.ParseText(text, path: path, encoding: Encoding.UTF8);
}
