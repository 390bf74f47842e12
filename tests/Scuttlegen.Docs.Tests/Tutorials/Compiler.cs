using System.Collections.Immutable;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Docs.Tests.Tutorials;

/// <summary>Compiles a program as <c>dotnet run</c> does in a new console project with the packages.</summary>
internal static class Compiler
{
    private const string PackageUsings = "global using Scuttlegen.Extensions;";

    public static readonly ImmutableArray<DiagnosticAnalyzer> Analyzers =
    [
        .. new[] { typeof(GossipAnalyzer).Assembly, typeof(EffectAnalyzer).Assembly }
            .SelectMany(static assembly => assembly.GetTypes())
            .Where(static type => typeof(DiagnosticAnalyzer).IsAssignableFrom(type) && !type.IsAbstract)
            .Select(static type => (DiagnosticAnalyzer)Activator.CreateInstance(type)!),
    ];

    /// <param name="files">The source files by name.</param>
    /// <param name="runAnalyzers">Whether to run Scuttlegen's analyzers, too. They take longer than all the rest.</param>
    /// <param name="cancellationToken">Cancels compiling.</param>
    /// <returns>The program, and what the compiler and the analyzers print.</returns>
    public static async Task<(Assembly Program, ImmutableArray<string> Findings)> CompileAsync(
        IEnumerable<KeyValuePair<string, string>> files, bool runAnalyzers, CancellationToken cancellationToken)
    {
        var (program, generated) = Generate(files, cancellationToken);
        var analysis = program.WithAnalyzers(Analyzers);
        var analyzed = runAnalyzers ? await analysis.GetAnalyzerDiagnosticsAsync(cancellationToken) : [];

        using var image = new MemoryStream();
        var emitted = program.Emit(image, cancellationToken: cancellationToken);
        Assert.True(emitted.Success, string.Join('\n', emitted.Diagnostics));
        var findings = generated.Concat(emitted.Diagnostics).Concat(analyzed)
            .Where(static found => found.Severity >= DiagnosticSeverity.Warning && !found.IsSuppressed)
            .OrderBy(static found => found.Location.SourceTree?.FilePath, StringComparer.Ordinal)
            .ThenBy(static found => found.Location.SourceSpan.Start)
            .Select(static found => $"{found.Severity.ToString().ToLowerInvariant()} {found.Id}: {found.GetMessage(null)}");
        return (Assembly.Load(image.ToArray()), [.. findings]);
    }

    /// <returns>The files, one with the implicit usings, and then the generated ones; and what the generator reports.</returns>
    public static (Compilation Program, ImmutableArray<Diagnostic> Findings) Generate(
        IEnumerable<KeyValuePair<string, string>> files, CancellationToken cancellationToken)
    {
        var options = new CSharpParseOptions(LanguageVersion.Latest).WithFeatures([new("FileBasedProgram", "true")]);
        var compilation = CSharpCompilation.Create(
            "Program",
            files.Append(KeyValuePair.Create("ImplicitUsings.cs", Platform.ImplicitUsings + PackageUsings))
                .Select(file => CSharpSyntaxTree.ParseText(file.Value, options, file.Key, System.Text.Encoding.UTF8, cancellationToken)),
            Platform.References,
            new CSharpCompilationOptions(OutputKind.ConsoleApplication, nullableContextOptions: NullableContextOptions.Enable)
                .WithSpecificDiagnosticOptions([new("CS1701", ReportDiagnostic.Suppress), new("CS1702", ReportDiagnostic.Suppress)]));
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], parseOptions: options)
            .RunGeneratorsAndUpdateCompilation(compilation, out var program, out var generated, cancellationToken);
        return (program, generated);
    }
}
