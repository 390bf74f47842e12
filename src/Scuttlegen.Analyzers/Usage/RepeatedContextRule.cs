using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>SCUT0046: a test applies successive actions with contexts of one and the same update.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class RepeatedContextRule : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.RepeatedContext,
        "Successive reducer calls get the same update",
        "'{0}' gets the same update as the call before it, because 'ReplayContextFactory.Create()' always makes the same one, so "
            + "ids can repeat and CRDTs can drop the change; write 'var next = ReplayContextFactory.CreateSequence();' once, and pass "
            + "'next()' to each call",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "In a store, each update has its own stamp, ids and dots.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.RepeatedContext));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.None);
        context.RegisterCompilationStartAction(static start =>
        {
            if (start.Compilation.GetTypeByMetadataName("Scuttlegen.Testing.ReplayContextFactory") is not null)
                start.RegisterOperationBlockAction(Analyze);
        });
    }

    private static void Analyze(OperationBlockAnalysisContext context)
    {
        foreach (var body in context.OperationBlocks)
        {
            var calls = ReducerCall.AllIn(body, context.CancellationToken);
            foreach (var later in calls.Where(call => calls.Exists(call.Follows)).Select(static found => found.Call))
                context.ReportDiagnostic(Diagnostic.Create(Descriptor, later.Syntax.GetLocation(), later.TargetMethod.Name));
        }
    }
}
