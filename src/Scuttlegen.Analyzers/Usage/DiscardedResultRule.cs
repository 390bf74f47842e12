using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>SCUT0044: nothing uses the changed copy of options, or of another immutable value of the toolkit.</summary>
[DiagnosticAnalyzer(LanguageNames.CSharp)]
public sealed class DiscardedResultRule : DiagnosticAnalyzer
{
    private static readonly DiagnosticDescriptor Descriptor = new(
        RuleIds.DiscardedResult,
        "Changed copy of options or a table is discarded",
        "This '{0}' is discarded, and the original stays unchanged because it is immutable; return the result, or assign it to "
            + "the variable that you use afterwards",
        RuleDescriptor.Usage,
        DiagnosticSeverity.Warning,
        isEnabledByDefault: true,
        description: "Methods such as UseSqlite return a changed copy. If nothing uses the copy, the change is lost.",
        helpLinkUri: RuleDescriptor.HelpLink(RuleIds.DiscardedResult));

    /// <inheritdoc/>
    public override ImmutableArray<DiagnosticDescriptor> SupportedDiagnostics { get; } = [Descriptor];

    /// <inheritdoc/>
    public override void Initialize(AnalysisContext context)
    {
        context.EnableConcurrentExecution();
        context.ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags.Analyze | GeneratedCodeAnalysisFlags.ReportDiagnostics);
        context.RegisterCompilationStartAction(static start =>
        {
            if (start.Compilation.GetTypeByMetadataName("Scuttlegen.StoreOptions") is not null)
                start.RegisterOperationAction(Analyze, OperationKind.Invocation, OperationKind.With, OperationKind.Await);
        });
    }

    private static void Analyze(OperationAnalysisContext context)
    {
        var value = context.Operation;
        if (value.Type is not { } type || !Marks.IsOfToolkit(type))
            return;
        var isOurCall = value is IInvocationOperation call && ReturnsCopy(call.TargetMethod.OriginalDefinition);
        var isOptions = type.Name.EndsWith("Options", StringComparison.Ordinal) && type.IsRecord;
        var isOtherValue = type.Name is "Table" or "Patch" or "RowRange" or "LogicalClock" or "Mutator";
        if (!isOptions && !(isOtherValue && isOurCall))
            return;
        if (!IsDropped(value) && !IsNeverRead(value))
            return;

        // A method of the user may be called for its side effects.
        var severity = RuleDescriptor.SeverityAtLevel07(isOurCall && IsDropped(value), context.Options);
        context.ReportDiagnostic(Diagnostic.Create(
            Descriptor, value.Syntax.GetLocation(), severity, additionalLocations: null, properties: null, type.Name));
    }

    private static bool ReturnsCopy(IMethodSymbol method)
    {
        var receiver = method.IsExtensionMethod ? method.Parameters[0].Type : method.ContainingType;
        return Marks.IsOfToolkit(method) && receiver.Name == method.ReturnType.Name;
    }

    private static bool IsDropped(IOperation value) => value.Parent switch
    {
        IConditionalAccessOperation access when access.WhenNotNull == value => IsDropped(access),
        IExpressionStatementOperation statement => !MayExpectException(statement) && !IsAssertion(value),
        _ => false,
    };

    // As in Assert.Throws(() => options.UseSqlite("")).
    private static bool MayExpectException(IOperation statement) =>
        statement.Parent is IBlockOperation { Parent: IAnonymousFunctionOperation { Symbol.Parameters.IsEmpty: true } } body
        && body.Operations.All(other => other == statement || other.IsImplicit);

    // As in Assert.Single(options): a generic method only passes its argument on.
    private static bool IsAssertion(IOperation value) =>
        value is IInvocationOperation { TargetMethod: { MethodKind: not MethodKind.DelegateInvoke } method }
        && method.OriginalDefinition.ReturnType is ITypeParameterSymbol;

    private static bool IsNeverRead(IOperation value) =>
        Variables.AssignedFrom(value) is { Name: not "_" } variable && !Variables.MayBeReadAfter(variable, value);
}
