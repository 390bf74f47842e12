using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Values;

namespace Scuttlegen.Analyzers.Language;

/// <summary>Variables that stand for one expression.</summary>
internal static class Locals
{
    public static ISymbol? NamedBy(IOperation? operation) => operation switch
    {
        ILocalReferenceOperation reference => reference.Local,
        IParameterReferenceOperation reference => reference.Parameter,
        _ => null,
    };

    /// <summary>What the variable is declared with, if it is never given anything else.</summary>
    public static IOperation? OnlyValueOf(ILocalReferenceOperation reference)
    {
        if (Body.Around(reference).WritesOf(reference.Local).ToList() is not [IVariableDeclaratorOperation declarator])
            return null;

        // Code that is being typed may use a variable in or before its declaration. Following that would never end.
        return declarator.Syntax.Span.End <= reference.Syntax.SpanStart ? declarator.GetVariableInitializer()?.Value : null;
    }

    /// <summary>All places that name a variable in the body around an operation.</summary>
    public static IEnumerable<ILocalReferenceOperation> UsesOf(ILocalSymbol local, IOperation within) =>
        Body.Around(within).UsesOf(local).Cast<ILocalReferenceOperation>();

    /// <summary>The whole body that holds an operation.</summary>
    public static IOperation Root(this IOperation operation)
    {
        while (operation.Parent is { } parent)
            operation = parent;
        return operation;
    }

    /// <summary>What is assigned to the variable, as far as it stands there. Of <c>count -= 2</c> that is the whole.</summary>
    public static IEnumerable<IOperation> ValuesOf(ILocalReferenceOperation reference) => Body.Around(reference).WritesOf(reference.Local)
        .Select(static write => write switch
        {
            IVariableDeclaratorOperation declarator => declarator.GetVariableInitializer()?.Value,
            ISimpleAssignmentOperation { Target: ILocalReferenceOperation } assignment => assignment.Value,
            _ => write is ICompoundAssignmentOperation or IIncrementOrDecrementOperation ? write : null,
        })
        .OfType<IOperation>();

    /// <summary>Whether all variables and parameters in the expression keep their first values.</summary>
    public static bool AreFixedIn(IOperation expression) => expression.DescendantsAndSelf().All(static part => part switch
    {
        ILocalReferenceOperation local => OnlyValueOf(local) is not null || !ValuesOf(local).Any(),
        IParameterReferenceOperation { Parameter: var parameter } => !IsWritten(parameter, part),
        _ => true,
    });

    /// <summary>Whether the body around the operation assigns to a parameter, or to a variable after its declaration.</summary>
    public static bool IsWritten(ISymbol variable, IOperation within) => Body.Around(within).UsesOf(variable).Any(IsWritten);

    /// <summary>Whether this use of a variable or member gives it a value.</summary>
    public static bool IsWritten(IOperation use) => WriterOf(use) is not null;

    /// <summary>The operation that writes through this use. A <c>ref</c> expression has none, and stands for itself.</summary>
    public static IOperation? WriterOf(IOperation use)
    {
        if (use.Syntax.Parent is RefExpressionSyntax)
            return use;
        var target = use;
        while (target.Parent is ITupleOperation)
            target = target.Parent;
        return target.Parent switch
        {
            IAssignmentOperation assignment when assignment.Target == target => assignment,
            IIncrementOrDecrementOperation or IArgumentOperation { Parameter.RefKind: RefKind.Ref or RefKind.Out } => target.Parent,
            _ => null,
        };
    }
}
