using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Tests.Rules;

namespace Scuttlegen.Analyzers.Tests.Testing;

/// <summary>The presets that the package brings, as a build applies them.</summary>
internal static class Presets
{
    /// <summary>The program with the severities of a preset.</summary>
    /// <param name="preset"><c>Strict</c> or <c>Relaxed</c>.</param>
    /// <param name="compilation">The program.</param>
    public static CSharpCompilation Apply(string preset, CSharpCompilation compilation) =>
        Apply(Read([Repository.PathOf($"src/Scuttlegen.Runtime/build/Scuttlegen.{preset}.globalconfig")]), compilation);

    public static CSharpCompilation Apply(ImmutableDictionary<string, ReportDiagnostic> severities, CSharpCompilation compilation) =>
        compilation.WithOptions(compilation.Options.WithSyntaxTreeOptionsProvider(new GlobalSeverities(severities)));

    /// <summary>The severities that these <c>.globalconfig</c> files set together, by id.</summary>
    public static ImmutableDictionary<string, ReportDiagnostic> Read(IEnumerable<string> paths) =>
        AnalyzerConfigSet.Create(paths.Select(static path => AnalyzerConfig.Parse(File.ReadAllText(path), path)).ToList())
            .GlobalConfigOptions.TreeOptions;

    private sealed class GlobalSeverities(ImmutableDictionary<string, ReportDiagnostic> rules) : SyntaxTreeOptionsProvider
    {
        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) => GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(
            SyntaxTree tree, string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic severity)
        {
            severity = default;
            return false;
        }

        public override bool TryGetGlobalDiagnosticValue(
            string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic severity) =>
            rules.TryGetValue(diagnosticId, out severity);
    }
}
