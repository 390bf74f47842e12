using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Effects;

/// <summary>Finds the members that generated code reaches through an <c>UnsafeAccessor</c>.</summary>
internal static class UnsafeAccessors
{
    /// <summary>The constructor or the stored member behind an accessor; any other member is returned as it is.</summary>
    public static ISymbol? TargetOf(ISymbol called)
    {
        if (called is not IMethodSymbol { IsExtern: true } accessor || accessor.GetAttributes() is not [var attribute])
            return called;
        if (attribute.NamedArguments is [{ Value.Value: string name }] && accessor.Parameters is [var owner, ..])
            return MemberOf(owner.Type.OriginalDefinition, name);

        return (accessor.ReturnType as INamedTypeSymbol)?.InstanceConstructors
            .FirstOrDefault(constructor => TypesOf(constructor).SequenceEqual(TypesOf(accessor), SymbolEqualityComparer.Default))?
            .OriginalDefinition;

        static IEnumerable<ISymbol> TypesOf(IMethodSymbol method) => method.Parameters.Select(static parameter => parameter.Type);
    }

    private static ISymbol? MemberOf(ITypeSymbol type, string name)
    {
        if (type.GetMembers().OfType<IFieldSymbol>().FirstOrDefault(one => one.Name == name) is { } field)
            return field.AssociatedSymbol ?? field;

        // The compiler does not load the private members of other assemblies.
        return type.GetMembers().OfType<IPropertySymbol>()
            .Where(PlainData.IsAutomatic)
            .FirstOrDefault(property => name == $"<{property.Name}>k__BackingField" || name == $"set_{property.Name}");
    }
}
