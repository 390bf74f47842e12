using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>What happens to an action and a state before a reducer writes. An observation at the dispatch would come before it.</summary>
internal static class BeforeWrite
{
    /// <summary>Whether the author would observe the values that the reducer had, and cannot throw where a check prevented that.</summary>
    public static bool CanSkip(ObservedWrite write, ActionUses uses)
    {
        var body = write.Model.GetOperation(write.Write.Syntax)!;
        var earlier = RootOf(body).Descendants().Where(step => step.Syntax.Span.End <= write.Write.Syntax.SpanStart).ToList();
        if (uses.HasHandler(Attributes.Signer) || earlier.Exists(step => ChangesInput(step, write.Reducer)) || ReadsComputed(write, uses))
            return false;
        var isChecked = uses.HasHandler(Attributes.Guard) || uses.HasHandler(Attributes.Admission) || uses.HasHandler(Attributes.Verifier)
            || IsInBranch(body) || earlier.Exists(static step => step is IReturnOperation or IThrowOperation);
        return !isChecked || !MayThrow(write);
    }

    public static bool MayThrow(ObservedWrite write) => write.Steps.IsEdit || StepsOf(write).Any(MayThrow);

    private static IOperation RootOf(IOperation step) => step.Parent is null ? step : RootOf(step.Parent);

    private static IEnumerable<IOperation> StepsOf(ObservedWrite write) => write.Arguments.Prepend(write.Observed)
        .SelectMany(static part => part.DescendantNodesAndSelf())
        .Select(node => write.Model.GetOperation(node))
        .OfType<IOperation>();

    private static bool ChangesInput(IOperation step, IMethodSymbol reducer) =>
        step is IParameterReferenceOperation { Parameter: { Ordinal: < 2 } parameter }
        && SymbolEqualityComparer.Default.Equals(parameter.ContainingSymbol, reducer)
        && step.Parent switch
        {
            IAssignmentOperation assignment => assignment.Target == step,
            IArgumentOperation argument => argument.Parameter?.RefKind is RefKind.Ref or RefKind.Out,
            _ => step.Parent is ITupleOperation,
        };

    /// <summary>Only a member that the compiler declares is sure to hold its argument.</summary>
    private static bool ReadsComputed(ObservedWrite write, ActionUses uses) => StepsOf(write).OfType<IMemberReferenceOperation>()
        .Where(read => uses.IsAction(read.Instance?.Type))
        .Any(read => !uses.IsAction(read.Member.ContainingType)
            || !read.Member.DeclaringSyntaxReferences.All(static declared => declared.GetSyntax() is ParameterSyntax));

    private static bool IsInBranch(IOperation step) => step.Parent is { } outer
        && (outer is IConditionalOperation or ISwitchOperation or ISwitchExpressionOperation or ILoopOperation or ITryOperation
            or ICoalesceOperation or IConditionalAccessOperation or ILocalFunctionOperation
            || IsInBranch(outer));

    private static bool MayThrow(IOperation step) => step switch
    {
        IPropertyReferenceOperation { Property.IsIndexer: true } entry => !CrdtTypes.IsInLibrary(entry.Property.ContainingType),
        IPropertyReferenceOperation { Property: var read } => read.SetMethod is null || IsNullable(read.Type),
        IFieldReferenceOperation { Field: var read } => IsNullable(read.Type),
        _ => !step.ConstantValue.HasValue && step is not IParameterReferenceOperation,
    };

    private static bool IsNullable(ITypeSymbol type) => type.NullableAnnotation == NullableAnnotation.Annotated;
}
