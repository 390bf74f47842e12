using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Tells which code could notice that an object was copied instead of changed.</summary>
internal static class Sharing
{
    public static ITypeSymbol TypeOf(ISymbol holder) => holder switch
    {
        IParameterSymbol parameter => parameter.Type,
        IMethodSymbol method => method.ContainingType,
        _ => CollectionTypeChange.TypeOf(holder)!,
    };

    public static bool Same(ISymbol? left, ISymbol? right) => SymbolEqualityComparer.Default.Equals(left, right);

    public static bool IsScalar(ITypeSymbol? type) => type is { IsUnmanagedType: true } or { SpecialType: SpecialType.System_String };

    /// <summary>Whether the member only stores a value, and runs no code.</summary>
    public static bool IsStored(ISymbol? member) => member switch
    {
        IFieldSymbol field => !field.IsStatic,
        IPropertySymbol { IsStatic: true } or IPropertySymbol { IsIndexer: true } => false,
        IPropertySymbol { DeclaringSyntaxReferences: [var reference] } =>
            !reference.GetSyntax().DescendantNodes().Any(static node => node is ArrowExpressionClauseSyntax or BlockSyntax),
        IPropertySymbol property => property.SetMethod is not null,
        _ => false,
    };

    public static bool IsStep(SyntaxNode? node) => node?.Kind() is SyntaxKind.PreIncrementExpression or SyntaxKind.PostIncrementExpression
        or SyntaxKind.PreDecrementExpression or SyntaxKind.PostDecrementExpression;

    public static bool IsAssigned(SyntaxNode value) => value.Parent switch
    {
        AssignmentExpressionSyntax assignment => assignment.Left == value && !IsInitializer(assignment),
        ArgumentSyntax { Parent: TupleExpressionSyntax tuple } => IsAssigned(tuple),
        ArgumentSyntax argument => argument.RefKindKeyword.Kind() is SyntaxKind.RefKeyword or SyntaxKind.OutKeyword,
        RefExpressionSyntax => true,
        var parent => IsStep(parent),
    };

    public static bool IsInitializer(AssignmentExpressionSyntax assignment) => assignment.Parent is InitializerExpressionSyntax;

    /// <summary>Whether a value of one type may be or hold an object of the other.</summary>
    public static bool Reaches(ITypeSymbol? holder, ITypeSymbol held) => Reaches(holder, held, new(SymbolEqualityComparer.Default));

    /// <summary>Whether this use of a variable depends on the write.</summary>
    public static bool Observes(ExpressionSyntax use, Write write, CopyScope scope)
    {
        switch (use.Parent)
        {
            case MemberAccessExpressionSyntax access when IsScalar(scope.TypeOf(access)) && IsStored(scope.SymbolOf(access)):
                return IsAssigned(access) || access.Name.Identifier.ValueText == write.Slot;
            case MemberAccessExpressionSyntax { Name.Identifier.Text: "Count" or "Length", Parent: not InvocationExpressionSyntax }:
                return CollectionCalls.ShapeOf(scope.TypeOf(use)) == CollectionShape.None
                    || CollectionCalls.ShapeOf(write.Type) != CollectionShape.None;
            case WithExpressionSyntax copy when !Same(scope.TypeOf(use), write.Type):
                return MembersOf(scope.TypeOf(use)!)
                    .Where(member => !MembersSetBy(copy).Contains(member.Name))
                    .Any(member => Reaches(TypeOf(member), write.Type));
            default:
                return true;
        }
    }

    public static IEnumerable<string> MembersSetBy(WithExpressionSyntax copy) =>
        copy.Initializer.Expressions.OfType<AssignmentExpressionSyntax>().Select(static entry => entry.Left.ToString());

    /// <summary>The types of the existing objects that a value is made of.</summary>
    public static IEnumerable<ITypeSymbol> SourcesOf(IOperation? value) => value switch
    {
        null => [],
        _ when IsScalar(value.Type) => [],
        IInstanceReferenceOperation { ReferenceKind: InstanceReferenceKind.ImplicitReceiver } => [],
        ISimpleAssignmentOperation assignment => SourcesOf(assignment.Value),
        IInvocationOperation call when CollectionCalls.Changes(call.TargetMethod) => [],
        ILocalReferenceOperation or IParameterReferenceOperation or IInstanceReferenceOperation => [value.Type!],
        IPropertyReferenceOperation or IFieldReferenceOperation => [value.Type!],
        _ => value.ChildOperations.SelectMany(SourcesOf),
    };

    public static IEnumerable<ISymbol> MembersOf(ITypeSymbol type) =>
        References.WithBases(type).SelectMany(static part => Storage.Of(part)).Select(static held => held.Member);

    private static bool Reaches(ITypeSymbol? holder, ITypeSymbol held, HashSet<ITypeSymbol> seen)
    {
        if (holder is null || !seen.Add(holder))
            return false;
        if (References.WithBases(held).Concat(held.AllInterfaces).Append(held).Contains(holder, SymbolEqualityComparer.Default))
            return true;
        var parts = holder switch
        {
            IArrayTypeSymbol array => [array.ElementType],
            INamedTypeSymbol { IsAnonymousType: true } => holder.GetMembers().OfType<IPropertySymbol>().Select(TypeOf),
            INamedTypeSymbol { DeclaringSyntaxReferences.IsEmpty: true } named => named.TypeArguments,
            INamedTypeSymbol named => named.TypeArguments.Concat(MembersOf(named.OriginalDefinition).Select(TypeOf)),
            _ => [],
        };
        return parts.Any(part => Reaches(part, held, seen));
    }
}
