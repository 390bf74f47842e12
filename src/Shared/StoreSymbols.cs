using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen;

/// <summary>Reads a store's symbols for the check of a dispatch and for its code fixes.</summary>
internal static class StoreSymbols
{
    /// <summary>The state that <c>[GossipStore]</c> names; <see langword="null"/> if the type is not a store.</summary>
    public static ITypeSymbol? StateOf(ITypeSymbol? store) => store?.GetAttributes()
        .FirstOrDefault(static data => data.AttributeClass is { Name: "GossipStoreAttribute", ContainingNamespace.Name: "Scuttlegen" })?
        .ConstructorArguments.FirstOrDefault().Value as ITypeSymbol;

    /// <summary>The slices that the state itself declares.</summary>
    public static IEnumerable<IPropertySymbol> SlicesOf(ITypeSymbol state) => state.GetMembers()
        .OfType<IPropertySymbol>()
        .Where(static property => property is { IsStatic: false, DeclaredAccessibility: Accessibility.Public, SetMethod: not null });

    /// <summary>Whether a type is the state, or one of its slices.</summary>
    public static bool IsPartOf(ITypeSymbol? type, ITypeSymbol state) =>
        SlicesOf(state).Select(static slice => slice.Type).Prepend(state).Contains(type, SymbolEqualityComparer.Default);

    /// <summary>Whether the called method has the name of one that takes an action.</summary>
    public static bool IsDispatch(InvocationExpressionSyntax call)
    {
        var name = call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Name,
            MemberBindingExpressionSyntax binding => binding.Name,
            var other => other as SimpleNameSyntax,
        };
        return name?.Identifier.ValueText is "Dispatch" or "DispatchAsync" or "CanDispatch";
    }

    /// <summary>The type on which a method is called, even if the call does not compile.</summary>
    public static ITypeSymbol? ReceiverOf(InvocationExpressionSyntax call, SemanticModel model, CancellationToken cancellation)
    {
        var receiver = call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Expression,
            MemberBindingExpressionSyntax => call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
            _ => null,
        };
        return receiver is null
            ? model.GetEnclosingSymbol(call.SpanStart, cancellation)?.ContainingType
            : model.GetTypeInfo(receiver, cancellation).Type;
    }
}
