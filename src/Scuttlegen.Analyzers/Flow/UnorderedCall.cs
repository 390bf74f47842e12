using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// A call that runs a delegate for each element, in no defined order. The order shows if one run sees what an earlier one has changed, as
/// in <c>players.ToDictionary(player => player, player => seat++)</c>.
/// </summary>
internal sealed record UnorderedCall(Taint Order, ISymbol Api, SyntaxNode Site)
{
    /// <summary>The variable through which an assignment or a call changes the same place in every run.</summary>
    public static ISymbol? VariableChangedBy(IOperation change) => VariableOf(TargetOf(change));

    /// <summary>Whether all runs share the variable that the operation changes.</summary>
    public bool Shares(ISymbol variable, IOperation change)
    {
        var code = DelegateAround(change).Syntax;
        return !variable.DeclaringSyntaxReferences.Any(place => code.Span.Contains(place.Span) || Site.Span.Contains(place.Span));
    }

    /// <summary>Whether the delegate uses the result of a change, or reads the changed place.</summary>
    /// <param name="change">An assignment or a call.</param>
    /// <param name="isKeyed">Whether it changes a set or a map, where each element may have an entry of its own.</param>
    public bool Reads(IOperation change, bool isKeyed)
    {
        var variable = VariableChangedBy(change);
        var uses = DelegateAround(change).Descendants()
            .Where(part => SymbolEqualityComparer.Default.Equals(VariableOf(part), variable))
            .ToList();

        // A buffer that each run empties holds nothing of the others.
        if (uses.Exists(static use => use.Parent is IInvocationOperation { TargetMethod.Name: "Clear" }))
            return false;
        if (change is not IInvocationOperation call)
            return HasUsedResult(change) || uses.Exists(use => IsRead(use, change));
        if (uses.Exists(static use => use is IPropertyReferenceOperation { Property.Name: "Count" or "Length" or "Current" }))
            return true;
        return !isKeyed && call.TargetMethod.Name != "Remove" && HasUsedResult(call);
    }

    public static bool HasUsedResult(IOperation change) => change switch
    {
        IMethodReferenceOperation group => !group.Method.ReturnsVoid,
        ICoalesceAssignmentOperation or { Type.SpecialType: SpecialType.System_Void } => false,
        _ => Operations.IsResultUsed(change),
    };

    private static bool IsRead(IOperation use, IOperation change)
    {
        if (!LoopUpdates.IsSame(use, TargetOf(change)) || !BuildsOnOldValue(change))
            return false;
        for (var outer = use.Parent; outer is not null; outer = outer.Parent)
        {
            if (outer is not IInvocationOperation && LoopUpdates.IsSame(use, TargetOf(outer)))
                return false;
        }

        return true;
    }

    // 'if (size > most) most = size;' reads its variable only to keep a maximum.
    private static bool BuildsOnOldValue(IOperation change) => change is not ISimpleAssignmentOperation assignment
        || (assignment.Type is { IsValueType: true }
            && assignment.Value.Descendants().Any(part => LoopUpdates.IsSame(part, assignment.Target)));

    private static IOperation? TargetOf(IOperation change) => change switch
    {
        ICoalesceAssignmentOperation => null,
        IAssignmentOperation assignment => assignment.Target,
        IIncrementOrDecrementOperation step => step.Target,
        IInvocationOperation call => call.Instance,
        _ => null,
    };

    private static ISymbol? VariableOf(IOperation? place) => place switch
    {
        IArrayElementReferenceOperation { Indices: [{ ConstantValue.HasValue: true }] } element => VariableOf(element.ArrayReference),
        IPropertyReferenceOperation { Property.IsIndexer: true } => null,
        IMemberReferenceOperation member => VariableOf(member.Instance),
        _ => Operations.RootVariable(place),
    };

    /// <summary>The outermost lambda around the operation that does not contain the call itself.</summary>
    private IOperation DelegateAround(IOperation operation)
    {
        var found = operation;
        for (var outer = operation.Parent; outer is not null; outer = outer.Parent)
        {
            if (outer is IAnonymousFunctionOperation && !outer.Syntax.Contains(Site))
                found = outer;
        }

        return found;
    }
}
