using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Follows a stamp back through locals and parameters, to find out whether it is always <c>ReplayContext.Stamp</c>.</summary>
internal sealed class StampOrigin(Compilation compilation, CancellationToken cancellation)
{
    private readonly HashSet<ISymbol> _followed = new(SymbolEqualityComparer.Default);

    public bool IsContext(IOperation? stamp) => stamp switch
    {
        IPropertyReferenceOperation { Property: { Name: "Stamp", ContainingType.Name: "ReplayContext" } } => true,
        ILocalReferenceOperation { Local: var local } => HoldsOnlyThatStamp(local, FirstValueOf(local, stamp.SemanticModel!)),
        IParameterReferenceOperation { Parameter: var parameter } => HoldsOnlyThatStamp(parameter, ArgumentsFor(parameter)),
        _ => false,
    };

    private bool HoldsOnlyThatStamp(ISymbol variable, IEnumerable<IOperation?> values)
    {
        // A recursive helper passes its parameter to itself.
        if (!_followed.Add(variable))
            return true;
        var isAssigned = References.To(variable, compilation, cancellation).Any(static found => IsAssigned(found.Use));
        return !isAssigned && values.DefaultIfEmpty().All(IsContext);
    }

    private static bool IsAssigned(SyntaxNode use) => use.Parent switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left == use,
        ArgumentSyntax { Parent: TupleExpressionSyntax tuple } => IsAssigned(tuple),
        _ => use.Parent is RefExpressionSyntax or ArgumentSyntax { RefKindKeyword.Text: "ref" or "out" },
    };

    private IEnumerable<IOperation?> FirstValueOf(ILocalSymbol local, SemanticModel model)
    {
        if (local.DeclaringSyntaxReferences[0].GetSyntax(cancellation) is VariableDeclaratorSyntax { Initializer.Value: var value })
            yield return model.GetOperation(value, cancellation);
    }

    private IEnumerable<IOperation?> ArgumentsFor(IParameterSymbol parameter) =>
        from found in References.To(parameter.ContainingSymbol, compilation, cancellation)
        let call = found.Model.GetOperation(found.Use.Parent!, cancellation) as IInvocationOperation
        select call?.Arguments.FirstOrDefault(argument => argument.Parameter?.Ordinal == parameter.Ordinal)?.Value;
}
