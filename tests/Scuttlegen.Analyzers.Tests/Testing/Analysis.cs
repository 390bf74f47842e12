using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Testing;

/// <summary>Runs every analyzer of the assembly: as an editor does, file by file, or as a build does.</summary>
internal static class Analysis
{
    /// <summary>All analyzers of the assembly: a new rule is under every test at once.</summary>
    public static ImmutableArray<DiagnosticAnalyzer> Analyzers { get; } =
        [.. typeof(EffectAnalyzer).Assembly.GetTypes()
            .Where(type => typeof(DiagnosticAnalyzer).IsAssignableFrom(type) && !type.IsAbstract)
            .OrderBy(type => type.Name, StringComparer.Ordinal)
            .Select(type => (DiagnosticAnalyzer)Activator.CreateInstance(type)!)];

    /// <summary>What an editor shows, in source order; fails where the program does not compile.</summary>
    public static Task<ImmutableArray<Diagnostic>> RunAsync(params (string Path, string Source)[] files) => RunAsync(Compiled(files));

    /// <summary>What an editor shows in all files, in source order: effects at the lines of the entry points.</summary>
    public static async Task<ImmutableArray<Diagnostic>> RunAsync(
        CSharpCompilation compilation, AnalyzerOptions? options = null, ImmutableArray<DiagnosticAnalyzer>? analyzers = null)
    {
        // One driver for all analyzers: most of the time of a small program goes into setting one up.
        var analysis = With(compilation, options, analyzers ?? Analyzers);
        var found = new List<Diagnostic>();
        foreach (var tree in compilation.SyntaxTrees.Where(static tree => tree.FilePath != Programs.PreludePath))
            found.AddRange(await analysis.GetAnalyzerSemanticDiagnosticsAsync(analysis.Compilation.GetSemanticModel(tree), null, Cancellation));
        foreach (var file in options?.AdditionalFiles ?? [])
            found.AddRange((await analysis.GetAnalysisResultAsync(file, Cancellation)).GetAllDiagnostics());
        return InOrder(found);
    }

    /// <summary>
    /// What a build reports of effects, in source order: each cause at its own line. Fails where the program does not compile.
    /// </summary>
    public static Task<ImmutableArray<Diagnostic>> BuildAsync(params (string Path, string Source)[] files) =>
        BuildAsync(Programs.Compile(files));

    /// <inheritdoc cref="BuildAsync(ValueTuple{string, string}[])"/>
    public static async Task<ImmutableArray<Diagnostic>> BuildAsync(CSharpCompilation compilation, AnalyzerOptions? options = null) =>
        InOrder(OfCompiledProgram(await With(compilation, options, [new EffectAnalyzer()]).GetAllDiagnosticsAsync(Cancellation)));

    /// <summary>What analyzers found in one pass with the compiler; fails where the program does not compile.</summary>
    public static IEnumerable<Diagnostic> OfCompiledProgram(ImmutableArray<Diagnostic> all)
    {
        var ofCompiler = all.ToLookup(static found => found.Id.StartsWith("CS", StringComparison.Ordinal));
        Assert.DoesNotContain(ofCompiler[true], static found => found.Severity == DiagnosticSeverity.Error);
        return ofCompiler[false];
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static CSharpCompilation Compiled((string Path, string Source)[] files)
    {
        var compilation = Programs.Compile(files);
        Assert.Empty(compilation.GetDiagnostics(Cancellation).Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error));
        return compilation;
    }

    private static CompilationWithAnalyzers With(CSharpCompilation compilation, AnalyzerOptions? options, ImmutableArray<DiagnosticAnalyzer> analyzers) =>
        compilation.WithAnalyzers(analyzers, options);

    private static ImmutableArray<Diagnostic> InOrder(IEnumerable<Diagnostic> found) =>
        [.. found
            .OrderBy(diagnostic => diagnostic.Location.SourceTree?.FilePath, StringComparer.Ordinal)
            .ThenBy(diagnostic => diagnostic.Location.SourceSpan.Start)
            .ThenBy(diagnostic => diagnostic.Id, StringComparer.Ordinal)
            .ThenBy(diagnostic => diagnostic.GetMessage(null), StringComparer.Ordinal)];

    /// <summary>Asserts exactly these diagnostics, each as <c>line: id path</c>, for example <c>4: SCUT1001 Apply → DateTime.UtcNow</c>.</summary>
    public static async Task ReportsAsync(string source, params string[] expected)
    {
        var found = await RunAsync(("Test.cs", source));
        Assert.Equal(expected, found.Select(diagnostic => $"{LineOf(diagnostic)}: {IdAndPath(diagnostic)}"));
    }

    /// <summary>Asserts one diagnostic on each line that ends with its id, as in <c>// SCUT1001</c>, and no others.</summary>
    public static void AssertMarked(string source, IReadOnlyList<Diagnostic> found)
    {
        var marked = source.Split('\n')
            .SelectMany((line, index) => line.Split("// SCUT").Skip(1).Select(number => $"{index + 1}: SCUT{number.Trim()}"))
            .ToList();
        Assert.True(
            marked.SequenceEqual(found.Select(diagnostic => $"{LineOf(diagnostic)}: {diagnostic.Id}")),
            $"Expected {string.Join(", ", marked)}, but found:\n{string.Join('\n', found)}");
    }

    public static int LineOf(Diagnostic diagnostic) => diagnostic.Location.GetLineSpan().StartLinePosition.Line + 1;

    /// <summary>The message's path is what stands in parentheses.</summary>
    public static string IdAndPath(Diagnostic diagnostic)
    {
        var message = diagnostic.GetMessage(null);
        var open = message.IndexOf('(', StringComparison.Ordinal);
        return open < 0 ? $"{diagnostic.Id} {message}" : $"{diagnostic.Id} {message[(open + 1)..message.IndexOf(')', open)]}";
    }
}
