using Microsoft.CodeAnalysis;

namespace Scuttlegen.Symbols;

/// <summary>The classes from which a type derives.</summary>
internal static class BaseTypes
{
    /// <summary>The type and its base classes, nearest first. Arrays and type parameters give nothing.</summary>
    public static IEnumerable<INamedTypeSymbol> WithBases(this ITypeSymbol? type)
    {
        for (var part = type as INamedTypeSymbol; part is not null; part = part.BaseType) yield return part;
    }

    /// <summary>The same, without types that the language knows, such as <see cref="object"/> and <see cref="ValueType"/>.</summary>
    public static IEnumerable<INamedTypeSymbol> WithOrdinaryBases(this ITypeSymbol? type) =>
        type.WithBases().TakeWhile(static part => part.SpecialType == SpecialType.None);

    /// <summary>Whether <paramref name="parent"/> is among the base classes, with any type arguments.</summary>
    public static bool DerivesFrom(this ITypeSymbol type, ITypeSymbol parent) =>
        type.BaseType.WithBases().Any(part => SymbolEqualityComparer.Default.Equals(part.OriginalDefinition, parent.OriginalDefinition));
}
