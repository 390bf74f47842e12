using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>The collections that actions may hold, and states may not. Each has the bytes of its immutable counterpart.</summary>
internal static class ActionCollections
{
    private const string Generic = "System.Collections.Generic";
    private const string Immutable = "System.Collections.Immutable";
    private const string ObjectModel = "System.Collections.ObjectModel";

    /// <summary>Returns <see langword="null"/> for all other types.</summary>
    /// <returns>The name of the immutable counterpart, and the class that readers fill in its place, if any.</returns>
    public static (string Counterpart, MutableClass? Class)? Find(INamedTypeSymbol type) => type.Arity == 0
        ? null
        : (type.ContainingNamespace?.ToDisplayString(), type.MetadataName) switch
        {
            (Generic, "List`1" or "IList`1" or "ICollection`1") => ("ImmutableList", new("List")),
            (ObjectModel, "Collection`1" or "ReadOnlyCollection`1" or "ObservableCollection`1") =>
                ("ImmutableList", new("List", IsWrapped: true)),
            (Immutable, "IImmutableList`1") => ("ImmutableList", null),
            (Generic, "HashSet`1" or "ISet`1" or "IReadOnlySet`1") => ("ImmutableHashSet", new("HashSet")),
            (Generic, "SortedSet`1") => ("ImmutableSortedSet", new(type.Name)),
            (Immutable, "IImmutableSet`1") => ("ImmutableHashSet", null),
            (Generic, "Dictionary`2" or "IDictionary`2" or "IReadOnlyDictionary`2") => ("ImmutableDictionary", new("Dictionary")),
            (ObjectModel, "ReadOnlyDictionary`2") => ("ImmutableDictionary", new("Dictionary", IsWrapped: true)),
            (Generic, "SortedDictionary`2" or "SortedList`2") => ("ImmutableSortedDictionary", new(type.Name)),
            (Immutable, "IImmutableDictionary`2") => ("ImmutableDictionary", null),
            _ => null,
        };
}
