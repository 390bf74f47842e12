using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Language;

namespace Scuttlegen.Analyzers.State;

/// <summary>Finds the sorted collections to which a generated initial state gives the order of the machine's culture.</summary>
internal static class InitialOrders
{
    /// <summary>The parts of the root that begin so. A local slice may have any order.</summary>
    public static IEnumerable<IParameterSymbol> FindParts(FirstState first) => first.GeneratedParts
        .Where(static part => part.NullableAnnotation != NullableAnnotation.Annotated && SortsByCulture(part.Type))
        .Where(part => !first.Root.GetMembers(part.Name).Any(Storage.IsLocalSlice));

    /// <summary>Whether an empty collection of this type sorts by culture, unless it is given a comparer.</summary>
    public static bool SortsByCulture(ITypeSymbol type) =>
        type.ContainingNamespace?.ContainingNamespace?.ToDisplayString() == "System.Collections"
        && CultureTypes.IsCompared(ComparerEffects.SortedKey(type));

    /// <summary>The comparer with which a snapshot of such a collection is read.</summary>
    public static string ComparerFor(ITypeSymbol collection, Func<ITypeSymbol, string> nameOf) => HasStringKeys(collection)
        ? "StringComparer.Ordinal"
        : $"SortOrder<{nameOf(ComparerEffects.SortedKey(collection)!)}>.Instance";

    public static bool HasStringKeys(ITypeSymbol collection) =>
        ComparerEffects.SortedKey(collection)?.SpecialType == SpecialType.System_String;
}
