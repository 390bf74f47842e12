using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Flow;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Finds code that compares the objects of a class by reference, as in <c>source == target</c>. As records, two accounts with the same
/// balance would be equal. Objects with an id are safe, because their ids differ.
/// </summary>
internal sealed class ReferenceComparisons(INamedTypeSymbol type, Compilation compilation, CancellationToken cancellation)
{
    // Without Remove: a copy removes by index, or else removes an equal element, which leaves the same elements.
    private static readonly string[] Methods = ["Equals", "Contains", "IndexOf", "LastIndexOf", "Distinct", "Except", "Intersect", "Union"];

    public SyntaxNode? FindFirst()
    {
        if (Sharing.MembersOf(type).Any(member => OrderKeys.IsIdentifier(member.Name, type)))
            return null;
        var comparisons =
            from model in References.FilesWith(compilation, cancellation, ["==", "!=", "Set", "Dictionary", .. Methods])
            from node in model.SyntaxTree.GetRoot(cancellation).DescendantNodes()
            where Compares(node, model)
            select node;
        return comparisons.FirstOrDefault();
    }

    private bool Compares(SyntaxNode node, SemanticModel model) => node switch
    {
        BinaryExpressionSyntax { OperatorToken.Text: "==" or "!=", Right: not LiteralExpressionSyntax } both =>
            IsObject(TypeOf(both.Left, model)) && IsObject(TypeOf(both.Right, model)),
        InvocationExpressionSyntax call when Methods.Contains(Casing.NameOf(call)?.ToString()) =>
            model.GetOperation(call, cancellation) is IInvocationOperation invocation && TakesObjects(invocation),
        GenericNameSyntax { TypeArgumentList.Arguments: [var key, ..] } collection when IsObject(TypeOf(key, model)) =>
            HasKeys(model.GetSymbolInfo(collection, cancellation).Symbol),
        _ => false,
    };

    private bool TakesObjects(IInvocationOperation call) => call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
        && call.Arguments.Any(argument => HasObjects(MemberUse.Strip(argument.Value)?.Type));

    private bool HasObjects(ITypeSymbol? value) => value switch
    {
        IArrayTypeSymbol array => IsObject(array.ElementType),
        INamedTypeSymbol named => IsObject(named) || named.TypeArguments.Any(IsObject),
        _ => false,
    };

    private static bool HasKeys(ISymbol? collection) => collection is ITypeSymbol named && CollectionCalls.HasKeys(named);

    private bool IsObject(ITypeSymbol? value) => Sharing.Same(value?.OriginalDefinition, type.OriginalDefinition);

    private ITypeSymbol? TypeOf(ExpressionSyntax value, SemanticModel model) => model.GetTypeInfo(value, cancellation).Type;
}
