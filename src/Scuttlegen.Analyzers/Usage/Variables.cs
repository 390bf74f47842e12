using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>Questions about the locals and parameters of ordinary code, answered by the order of its text.</summary>
internal static class Variables
{
    /// <summary>The variable to which a statement assigns this value.</summary>
    public static ISymbol? AssignedFrom(IOperation value) => value.Parent switch
    {
        IVariableInitializerOperation { Parent: IVariableDeclaratorOperation declarator } => declarator.Symbol,
        ISimpleAssignmentOperation { Parent: IExpressionStatementOperation } assignment => Locals.NamedBy(assignment.Target),
        _ => null,
    };

    /// <summary>The value without conversions. For a local that is assigned only once, its initializer.</summary>
    public static IOperation Resolve(IOperation value) => value switch
    {
        IConversionOperation { OperatorMethod: null } conversion => Resolve(conversion.Operand),
        ILocalReferenceOperation local when Locals.OnlyValueOf(local) is { } only => Resolve(only),
        _ => value,
    };

    /// <summary>Like <see cref="Resolve"/>, but a variable that changes has the value that it got last before a place.</summary>
    public static IOperation? ValueAt(IOperation use, IOperation place)
    {
        var resolved = Resolve(use);
        if (Locals.NamedBy(resolved) is null)
            return resolved;
        if (Locals.NamedBy(use) is not { } variable)
            return null;

        return place.Root().Descendants()
            .Where(value => value.Syntax.Span.End <= place.Syntax.SpanStart)
            .Where(static value => !Locals.IsWritten(value))
            .LastOrDefault(value => SymbolEqualityComparer.Default.Equals(AssignedFrom(value), variable));
    }

    /// <summary>Whether any code may read a value that is assigned to the variable at this place.</summary>
    public static bool MayBeReadAfter(ISymbol variable, IOperation place)
    {
        var isReference = variable is IParameterSymbol { RefKind: not RefKind.None } or ILocalSymbol { IsRef: true };
        if (isReference || IsCapturedAt(variable, place))
            return true;
        var start = LoopsAround(place).LastOrDefault()?.SpanStart ?? place.Syntax.Span.End;
        return Values.Body.Around(place).UsesOf(variable).Any(use => use.Syntax.SpanStart >= start || IsCapturedAt(variable, use));
    }

    /// <summary>The innermost loop comes first.</summary>
    public static IEnumerable<SyntaxNode> LoopsAround(IOperation place) => place.Syntax.Ancestors()
        .Where(static node => node is CommonForEachStatementSyntax or ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax);

    private static bool IsCapturedAt(ISymbol variable, IOperation place) =>
        !SymbolEqualityComparer.Default.Equals(place.SemanticModel!.GetEnclosingSymbol(place.Syntax.SpanStart), variable.ContainingSymbol);
}
