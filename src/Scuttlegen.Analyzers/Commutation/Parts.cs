using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Analyzers.Commutation;

/// <summary>The members that a value is made of: fields, and properties that hold what they were given.</summary>
internal static class Parts
{
    public static IEnumerable<ISymbol> Of(ITypeSymbol type) => type.WithOrdinaryBases()
        .SelectMany(static part => part.GetMembers())
        .Where(static member => !member.IsStatic && Is(member));

    public static bool Is(ISymbol member) => member switch
    {
        IFieldSymbol field => field.AssociatedSymbol is null or INamedTypeSymbol,
        IPropertySymbol { IsIndexer: false, IsStatic: false } property => IsAuto(property),
        _ => false,
    };

    private static bool IsAuto(IPropertySymbol property)
    {
        var definition = property.OriginalDefinition;
        if (definition.Name == "EqualityContract" || definition.IsAbstract || definition.ContainingType.TypeKind == TypeKind.Interface)
            return false;
        var references = definition.DeclaringSyntaxReferences;

        // Of a state declared in another assembly only the surface is seen; of the framework's types nothing is a state's part.
        if (references.IsEmpty)
            return !IsFramework(definition.ContainingType) && !definition.IsImplicitlyDeclared;
        return references.All(AutoProperties.IsPlainAndWhole);
    }

    public static bool IsFramework(ITypeSymbol type) => type.OutermostNamespace() is "System" or "Microsoft" or "Scuttlegen";
}
