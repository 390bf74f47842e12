using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>SCUT0054: a project declares a store, and sets no <c>ScuttlegenCheckLevel</c>.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class CheckLevelRule : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.NoCheckLevel,
        "Project sets no check level",
        "'{0}' gets only the weakest checks, because its project sets no level; add '<ScuttlegenCheckLevel>0.9</ScuttlegenCheckLevel>' "
            + "to the project file",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Info,
        isEnabledByDefault: true,
        description: "Without a check level, newer checks only warn, so that existing programs keep working.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.NoCheckLevel));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(static start =>
        {
            if (CheckLevel.IsLeftEmpty(start.Options.AnalyzerConfigOptionsProvider) && Attributes.AreIn(start.Compilation))
                start.RegisterSymbolAction(Analyze, SymbolKind.NamedType);
        });
    }

    private static void Analyze(SymbolAnalysisContext context)
    {
        if (Attributes.Find(context.Symbol, Attributes.Store)?.ApplicationSyntaxReference is { } mark)
            context.Report(Diagnostic.Create(Descriptor, Location.Create(mark.SyntaxTree, mark.Span), context.Symbol.Name));
    }
}
