using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Tells which changes can become copies inside <c>try</c>. A handler must see the same exception and the same state.</summary>
internal static class TryBlocks
{
    public static bool Surround(SyntaxNode node) => node.AncestorsAndSelf()
        .Any(static outer => outer is BlockSyntax { Parent: TryStatementSyntax });

    public static bool FailsAlike(ExpressionSyntax change, CopyScope scope)
    {
        if (change.Parent is not (ExpressionStatementSyntax or ArrowExpressionClauseSyntax))
            return false;
        if (change is AssignmentExpressionSyntax { Left: ElementAccessExpressionSyntax element })
            return scope.TypeOf(element.Expression) is not IArrayTypeSymbol;
        if (change is not InvocationExpressionSyntax || scope.SymbolOf(change) is not IMethodSymbol method)
            return true;
        if (!CollectionCalls.Changes(method))
            return scope.Plan.CopyOf(method) is { } helper && ChangesLast(helper.Scope);

        // An immutable dictionary accepts the same entry twice.
        if (method.Name == "Add")
            return CollectionCalls.ShapeOf(method.ContainingType) != CollectionShape.Map;
        return method.Name is "Remove" or "RemoveAt" or "Insert" or "Clear" or "Enqueue" or "Push";
    }

    // A helper that throws after a change would not return its copy.
    private static bool ChangesLast(CopyScope helper) => helper.Changes.ToList() is [var only]
        && only.Parent == (helper.Declaration.ExpressionBody ?? (SyntaxNode)helper.Declaration.Body!.Statements.Last())
        && !helper.HasInlineSearch
        && FailsAlike(only, helper);
}
