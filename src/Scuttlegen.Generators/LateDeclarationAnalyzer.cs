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

        // A plain compilation action would run whenever an editor analyzes one file. An end action needs the whole project.
#pragma warning disable RS1013
        context.RegisterCompilationStartAction(static start => start.RegisterCompilationEndAction(Analyze));
#pragma warning restore RS1013
    }

    private static void Analyze(CompilationAnalysisContext context)
    {
        if (SeenEmitter.Read(context.Compilation, context.CancellationToken) is not { } seen) return;

        // Only a project with findings pays for reading its declarations again.
        var recorded = new GeneratorView(seen, ValidTypes: []);
        if (Find(context, recorded).Count == 0) return;
        foreach (var found in Find(context, recorded.WithUnsavedEdits(context.Compilation, context.CancellationToken)))
            context.ReportDiagnostic(found);
    }

    private static List<Diagnostic> Find(CompilationAnalysisContext context, GeneratorView view)
    {
        var found = new List<Diagnostic>();
        new LateDeclarations(context.Compilation, view, found.Add).Find(context.CancellationToken);
        return found;
    }
}
