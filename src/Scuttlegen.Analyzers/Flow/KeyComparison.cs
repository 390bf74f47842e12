using Microsoft.CodeAnalysis;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>
/// What members of the platform compare by equality, where their names do not say so: the keys of maps and sets, and what queries group or
/// join by.
/// </summary>
internal static class KeyComparison
{
    /// <summary>
    /// The type of the keys that the member looks for, or puts, into the map or set that it is called on; <see langword="null"/> where it
    /// does neither.
    /// </summary>
    public static ITypeSymbol? KeyOf(ISymbol member)
    {
        var (parameters, definitions) = member switch
        {
            IMethodSymbol { MethodKind: MethodKind.Ordinary } method => (method.Parameters, method.OriginalDefinition.Parameters),
            IPropertySymbol { IsIndexer: true } indexer => (indexer.Parameters, indexer.OriginalDefinition.Parameters),
            _ => ([], []),
        };
        // An extension is given the collection first.
        var collection = member is IMethodSymbol { IsStatic: true } ? definitions.FirstOrDefault()?.Type : member.OriginalDefinition.ContainingType;
        if (KeyIn(collection) is not { } key)
            return null;
        for (var index = 0; index < definitions.Length; index++)
        {
            if (SymbolEqualityComparer.Default.Equals(definitions[index].Type, key))
                return parameters[index].Type;
        }

        return null;
    }

    /// <summary>The type of the keys that a query groups, joins or tells apart by.</summary>
    public static ITypeSymbol? KeyOfQuery(IMethodSymbol method)
    {
        if (method.Name is not ("GroupBy" or "ToLookup" or "CountBy" or "AggregateBy" or "DistinctBy" or "UnionBy" or "ExceptBy"
            or "IntersectBy" or "Join" or "GroupJoin" or "LeftJoin" or "RightJoin" or "FullJoin"))
            return null;
        return method.TypeParameters.FirstOrDefault(static one => one.Name == "TKey") is { } key ? method.TypeArguments[key.Ordinal] : null;
    }

    /// <summary>The type of a map's keys, or of a set's elements. Of a builder, that is known of what it builds.</summary>
    public static ITypeSymbol? KeyIn(ITypeSymbol? collection)
    {
        for (var type = collection; type is not null; type = type.ContainingType)
        {
            if (type is INamedTypeSymbol { TypeArguments: [var key, ..] })
                return key;
        }

        return null;
    }
}
