using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators;

/// <summary>
/// Compares the finished compilation with what the generator saw of it, and reports what other source generators of the same build added
/// to the data of actions and states (SCUT3019), and to their attributes (SCUT0034, SCUT0035).
/// </summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class LateDeclarationAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Descriptors.LateDeclaration, Descriptors.UnseenAttribute, Descriptors.InvalidRights];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        // A reducer that another generator wrote stands in generated code.
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics);
        context.EnableConcurrentExecution();
        context.RegisterCompilationAction(static end =>
        {
            if (SeenEmitter.Read(end.Compilation, end.CancellationToken) is { } seen)
                new LateDeclarations(end.Compilation, seen, end.ReportDiagnostic).Find(end.CancellationToken);
        });
    }
}
