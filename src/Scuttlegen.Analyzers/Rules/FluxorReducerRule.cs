using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>SCUT0024: a reducer of Fluxor could be one of Scuttlegen. Speaks only in projects that refer to both libraries.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class FluxorReducerRule : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.FluxorReducer,
        "Fluxor reducer can be converted",
        "'{0}' is a reducer of Fluxor, which runs on this device only; mark it with [Reducer] to run it on every peer",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "Reducers of Fluxor and of Scuttlegen are the same functions from state and action to state. "
            + "The code fix changes the attribute, the form of the method, and the declaration of its action.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.FluxorReducer));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(static start =>
        {
            if (start.Compilation.GetTypeByMetadataName("Fluxor.ReducerMethodAttribute") is not { } attribute
                || start.Compilation.GetTypeByMetadataName("Scuttlegen.ReducerAttribute") is null)
            {
                return;
            }

            var baseClass = start.Compilation.GetTypeByMetadataName("Fluxor.Reducer`2");
            start.RegisterSymbolAction(symbol => Analyze(symbol, attribute, baseClass), SymbolKind.Method);
        });
    }

    private static void Analyze(SymbolAnalysisContext context, INamedTypeSymbol attribute, INamedTypeSymbol? baseClass)
    {
        var method = (IMethodSymbol)context.Symbol;
        var isMarked = method.GetAttributes().Any(data => SymbolEqualityComparer.Default.Equals(data.AttributeClass, attribute));
        var isOverride = method is { Name: "Reduce", IsOverride: true }
            && SymbolEqualityComparer.Default.Equals(method.ContainingType.BaseType?.OriginalDefinition, baseClass);
        if ((isMarked || isOverride) && !Marks.Has(method, "ReducerAttribute"))
            context.ReportDiagnostic(Diagnostic.Create(Descriptor, method.Locations[0], $"{method.ContainingType.Name}.{method.Name}"));
    }
}
