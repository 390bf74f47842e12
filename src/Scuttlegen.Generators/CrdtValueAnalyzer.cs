using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators;

/// <summary>Reports the elements, keys and values of CRDTs that get no codec, or are mutable: SCUT3031 and SCUT3032.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class CrdtValueAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    /// <remarks>The generator itself reports a map that cannot hold its values. This analyzer reports its uses.</remarks>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Descriptors.UnsupportedValue, Descriptors.MutableValue, Descriptors.InvalidMapValue];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        // The code of a Razor component is generated too.
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics);
        context.EnableConcurrentExecution();
        context.RegisterCompilationStartAction(static start =>
        {
            if (LibraryCrdts.FindCodecBase(start.Compilation) is null) return;
            var findings = new ValueFindings(start.Compilation, start.Options);
            start.RegisterSemanticModelAction(file => AnalyzeFile(file, findings));
            start.RegisterSyntaxNodeAction(AnalyzeName, SyntaxKind.IdentifierName, SyntaxKind.GenericName);
            start.RegisterSymbolAction(type => AnalyzeStore(type, findings), SymbolKind.NamedType);
            start.RegisterCompilationEndAction(end =>
            {
                foreach (var found in findings.AtEnd()) end.ReportDiagnostic(found);
            });
        });
    }

    private static void AnalyzeFile(SemanticModelAnalysisContext context, ValueFindings findings)
    {
        var file = context.SemanticModel.SyntaxTree;
        if (GossipGenerator.IsGenerated(file)) return;
        foreach (var found in findings.In(file)) context.ReportDiagnostic(found);
    }

    private static void AnalyzeName(SyntaxNodeAnalysisContext context)
    {
        var found = MapValues.CheckMember((SimpleNameSyntax)context.Node, context.SemanticModel, context.CancellationToken);
        if (found is not null && !GossipGenerator.IsGenerated(context.Node.SyntaxTree)) context.ReportDiagnostic(found);
    }

    private static void AnalyzeStore(SymbolAnalysisContext context, ValueFindings findings)
    {
        if (Attributes.Find(context.Symbol, Attributes.Store) is null) return;
        foreach (var found in findings.OfStore((INamedTypeSymbol)context.Symbol)) context.ReportDiagnostic(found);
    }
}
