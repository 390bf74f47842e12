using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Finds out whether code that holds a decoded action may be able to change it.</summary>
internal static class MutableParts
{
    public static bool AreIn(INamedTypeSymbol action, LayoutExtractor layout)
    {
        if (layout.RoundTripsExactly) return false;

        // A computed property of another project may show a private list.
        return layout.Objects.Exists(static model => model.ReadBack?.Shown.Count > 0)
            || layout.Types.Append(action).Any(type => MayChange(type, layout));
    }

    private static bool MayChange(ITypeSymbol type, LayoutExtractor layout)
    {
        if (type is not INamedTypeSymbol named) return true;

        // A read-only interface holds an array, which 'items as T[] ?? items.ToArray()' exposes.
        if (TypeNames.Assembly(type).IsPlatform)
            return named.TypeKind == TypeKind.Interface || KnownCollections.Of(named)?.OnWire is not null;
        if (type.TypeKind == TypeKind.Enum || TypeNames.IsOfScuttlegen(type)) return false;

        // Unions, nested actions and types with codecs have no shape. The cases of a union are listed by themselves.
        var shape = layout.Shapes.Find(known => SymbolEqualityComparer.Default.Equals(known.Type, type)).Shape;
        if (shape is null) return !layout.Helpers.Exists(helper => helper.Name == TypeNames.InCode(type));
        return type.IsReferenceType && (!type.IsRecord || shape.Members.Any(static member => member.IsMutable));
    }
}
