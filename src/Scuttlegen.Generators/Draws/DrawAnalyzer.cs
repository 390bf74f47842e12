using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Contract;
using Scuttlegen.Generators.Rules;

namespace Scuttlegen.Generators.Draws;

/// <summary>Reports draws that share a name, or differ from the released ones: SCUT3033 and SCUT3034. It runs in builds.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DrawAnalyzer : DiagnosticAnalyzer
{
    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } =
        [Descriptors.SharedDrawName, Descriptors.ChangedDraws];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.ReportDiagnostics);
        context.EnableConcurrentExecution();

        // An editor would run a plain compilation action after each key.
#pragma warning disable RS1013
        context.RegisterCompilationStartAction(static start => start.RegisterCompilationEndAction(Analyze));
#pragma warning restore RS1013
    }

    private static void Analyze(CompilationAnalysisContext context)
    {
        var compilation = context.Compilation;
        if (!Attributes.AreIn(compilation)) return;
        var project = new ProjectDraws(compilation, context.CancellationToken);
        var shipped = WireContract.Of(context.Options.AdditionalFiles, context.CancellationToken)?.Shipped;
        var changes = new ReleasedCalls(project, shipped).FindChanges();
        foreach (var found in FindSharedNames(project).Concat(changes).Distinct()) context.ReportDiagnostic(found);
    }

    private static IEnumerable<Diagnostic> FindSharedNames(ProjectDraws project) =>
        from methods in project.Findings.Draws.GroupBy(static method => (method.StoreType, method.Kind))
        where methods.Count(static method => method.Symbol is not null) > 1
        let named = methods.SelectMany(project.Of).Where(static draws => draws.IsNamed && draws.Calls[0].HasConstantName).ToList()
        from second in named
        let first = named.Find(other => other.Name == second.Name && other.Owner.Versions.Overlaps(second.Owner.Versions))
        where first != second
        select Diagnostic.Create(
            Descriptors.SharedDrawName, second.Calls[0].Place, Describe(first.Owner), Describe(second.Owner),
            ContractText.Quote(second.Name.Substring(1)), methods.Key.Kind);

    private static string Describe(DeclaredDraws method) =>
        method.Slice is null ? $"'{method.Method}'" : $"'{method.Method}' of the slice '{method.Slice}'";
}
