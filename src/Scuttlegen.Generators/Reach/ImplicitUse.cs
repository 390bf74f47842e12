using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Reach;

/// <summary>Members that run although no name in the code says so.</summary>
internal static class ImplicitUse
{
    // Members that the compiler calls by their names: foreach, using, collection initializers, deconstruction, ranges and list patterns.
    private static readonly HashSet<string> Patterns = new(StringComparer.Ordinal)
    {
        "Add", "Count", "Current", "Deconstruct", "Dispose", "GetEnumerator", "GetPinnableReference", "Length", "MoveNext", "Slice",
    };

    /// <summary>Whether a member may run wherever a value of its type is made, compared or passed on.</summary>
    public static bool MayRunUnnamed(ISymbol member, INamedTypeSymbol type) => member switch
    {
        // Unions: what is decoded may be any of the cases.
        INamedTypeSymbol nested => IsKindOf(nested, type),
        IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.UserDefinedOperator or MethodKind.Conversion } => true,
        { IsOverride: true, IsImplicitlyDeclared: false } => true,
        { IsStatic: true } => member.Name is "Initial" or "Empty",
        IPropertySymbol { IsIndexer: true } => true,

        // Only what keeps a value: a computed property counts where it is named.
        IPropertySymbol property => AutoProperties.HasField(property) || Patterns.Contains(member.Name),
        IFieldSymbol { AssociatedSymbol: null } => true,
        _ => Patterns.Contains(member.Name),
    };

    /// <summary>What a statement or expression calls without naming it, as far as the compiler says.</summary>
    public static IEnumerable<ISymbol?> Of(SyntaxNode node, SemanticModel model)
    {
        switch (node)
        {
            case CommonForEachStatementSyntax loop:
                var info = model.GetForEachStatementInfo(loop);
                var variables = loop is ForEachVariableStatementSyntax parts ? OfDeconstruction(model.GetDeconstructionInfo(parts)) : [];
                return variables
                    .Concat([info.GetEnumeratorMethod, info.MoveNextMethod, info.CurrentProperty, info.DisposeMethod])
                    .Append(info.ElementConversion.MethodSymbol);
            case AssignmentExpressionSyntax { Left: TupleExpressionSyntax or DeclarationExpressionSyntax } assignment:
                return OfDeconstruction(model.GetDeconstructionInfo(assignment));
            case QueryClauseSyntax clause:
                var query = model.GetQueryClauseInfo(clause);
                return [query.CastInfo.Symbol, query.OperationInfo.Symbol];
            case ExpressionSyntax { Parent: InitializerExpressionSyntax { RawKind: (int)SyntaxKind.CollectionInitializerExpression } } item:
                return [model.GetCollectionInitializerSymbolInfo(item).Symbol];
            default:
                return [];
        }
    }

    /// <summary>The types of the values that an expression turns into text: that of a record shows every property.</summary>
    public static IEnumerable<ITypeSymbol?> ShownBy(SyntaxNode node, SemanticModel model) => node switch
    {
        InterpolationSyntax shown => [model.GetTypeInfo(shown.Expression).Type],
        BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AddExpression } sum when IsText(model.GetTypeInfo(sum).Type) =>
            [model.GetTypeInfo(sum.Left).Type, model.GetTypeInfo(sum.Right).Type],
        InvocationExpressionSyntax call when IsText(model.GetSymbolInfo(call).Symbol?.ContainingType) =>
            call.ArgumentList.Arguments.Select(argument => model.GetTypeInfo(argument.Expression).Type),
        _ => [],
    };

    private static bool IsText(ITypeSymbol? type) =>
        type?.SpecialType == SpecialType.System_String || type.Is("System.Text", "StringBuilder");

    private static IEnumerable<ISymbol?> OfDeconstruction(DeconstructionInfo info) =>
        info.Nested.SelectMany(OfDeconstruction).Append(info.Method).Append(info.Conversion?.MethodSymbol);

    private static bool IsKindOf(INamedTypeSymbol type, INamedTypeSymbol other) => type.BaseType.WithBases().Concat(type.AllInterfaces)
        .Any(parent => SymbolEqualityComparer.Default.Equals(parent.OriginalDefinition, other));
}
