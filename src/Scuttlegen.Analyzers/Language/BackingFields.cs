using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Analyzers.Language;

/// <summary>
/// Accessors name their property's storage with the keyword <c>field</c>. The property and that field are one place, and an accessor
/// without a body only reads or writes it.
/// </summary>
internal static class BackingFields
{
    /// <summary>The property, for its field or for the part that implements it; else the member itself.</summary>
    public static ISymbol PlaceOf(ISymbol member) => member switch
    {
        IFieldSymbol { AssociatedSymbol: IPropertySymbol property } => PlaceOf(property),
        IPropertySymbol { PartialDefinitionPart: { } definition } => definition,
        _ => member,
    };

    /// <summary>Whether a read of the property reads its field, and runs no code.</summary>
    public static bool IsReadDirectly(IPropertySymbol property) => IsDirect(property, static part => part.GetMethod);

    /// <summary>Whether an assignment to the property writes its field, and runs no code.</summary>
    public static bool IsWrittenDirectly(IPropertySymbol property) => IsDirect(property, static part => part.SetMethod);

    private static bool IsDirect(IPropertySymbol property, Func<IPropertySymbol, IMethodSymbol?> accessorOf)
    {
        if (AutoProperties.HasNoBodies(property))
            return true;
        var definition = property.OriginalDefinition;
        var accessor = accessorOf(definition.PartialImplementationPart ?? definition);
        return !definition.DeclaringSyntaxReferences.IsEmpty
            && (accessor is null || accessor.DeclaringSyntaxReferences.All(HasNoBody))
            && definition.ContainingType.GetMembers().OfType<IFieldSymbol>()
                .Any(field => SymbolEqualityComparer.Default.Equals(PlaceOf(field), definition));
    }

    private static bool HasNoBody(SyntaxReference accessor) =>
        accessor.GetSyntax() is AccessorDeclarationSyntax { Body: null, ExpressionBody: null };
}
