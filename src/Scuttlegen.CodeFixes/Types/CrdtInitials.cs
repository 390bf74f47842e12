using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Judges the initial values of a member that becomes a CRDT, which always begins empty.</summary>
internal static class CrdtInitials
{
    /// <summary>Whether an empty set, map, list, counter or flag stands for the value.</summary>
    public static bool IsEmpty(ExpressionSyntax value) => value switch
    {
        LiteralExpressionSyntax literal => literal.Token.Text is "0" or "0L" or "false" or "default",
        CollectionExpressionSyntax collection => collection.Elements.Count == 0,
        MemberAccessExpressionSyntax member => member.Name.Identifier.Text == "Empty",
        BaseObjectCreationExpressionSyntax creation => creation is { Initializer: null, ArgumentList.Arguments.Count: 0 },
        InvocationExpressionSyntax call => IsEmptyCollection(call),
        _ => false,
    };

    /// <summary>Whether the value is the same wherever its code is repeated.</summary>
    public static bool IsFixed(ExpressionSyntax value, SemanticModel model, CancellationToken cancellation) =>
        IsEmpty(value)
        || model.GetConstantValue(value, cancellation).HasValue
        || value.DescendantNodesAndSelf().OfType<SimpleNameSyntax>().All(name => IsFixed(model.GetSymbolInfo(name, cancellation).Symbol));

    /// <summary>The code of a value for a member without an initial one; <see langword="null"/> if the type has no natural value.</summary>
    public static string? DefaultOf(ITypeSymbol type) => type switch
    {
        { NullableAnnotation: NullableAnnotation.Annotated } => "default",
        { SpecialType: SpecialType.System_String } => "\"\"",
        { ContainingNamespace.Name: "Immutable" } => "[]",
        { IsValueType: true } => "default",
        _ => null,
    };

    private static bool IsFixed(ISymbol? named) =>
        named is INamespaceOrTypeSymbol or IFieldSymbol { IsConst: true } or IFieldSymbol { IsStatic: true, IsReadOnly: true };

    // CRDTs compare strings ordinally, so only that comparer may be dropped.
    private static bool IsEmptyCollection(InvocationExpressionSyntax call)
    {
        if (call.ArgumentList.Arguments.ToString() is not ("" or "StringComparer.Ordinal"))
            return false;
        return call.Expression switch
        {
            MemberAccessExpressionSyntax { Name.Identifier.Text: "WithComparer" or "WithComparers" } method => IsEmpty(method.Expression),
            MemberAccessExpressionSyntax { Name.Identifier.Text: "Create" } method => method.Expression.ToString().Contains("Immutable"),
            _ => false,
        };
    }
}
