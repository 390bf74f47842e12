using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Flow;

/// <summary>Queries that keep the first element of each key. If no two elements share a key, they keep the same in any order.</summary>
internal static class KeyFilters
{
    /// <summary>Whether the query only looks elements up in its second sequence, so that the order of that one does not matter.</summary>
    public static bool OnlySearchesSecond(IMethodSymbol method) =>
        method is { Name: "Except" or "ExceptBy" or "Intersect" or "IntersectBy", ContainingType.Name: nameof(Enumerable) };

    public static bool HasUniqueKeys(ApiCall api)
    {
        if (api.Method is not { Name: "ExceptBy" or "IntersectBy" or "DistinctBy" or "UnionBy", ContainingType.Name: nameof(Enumerable) })
            return false;

        var position = api.Method.Name == "DistinctBy" ? 1 : 2;
        if (api.PlaceOf(position + 1) is { } comparer && !IsExact(comparer))
            return false;
        if (api.PlaceOf(position) is not IDelegateCreationOperation { Target: IAnonymousFunctionOperation selector })
            return false;
        return IsUnique(selector, api, 0) && (api.Method.Name != "UnionBy" || IsUnique(selector, api, 1));
    }

    private static bool IsExact(IOperation comparer) => Operations.IsNull(comparer)
        || MemberUse.Strip(comparer) is IPropertyReferenceOperation { Property: { Name: "Ordinal", IsStatic: true } };

    private static bool IsUnique(IAnonymousFunctionOperation selector, ApiCall api, int sequence)
    {
        if (selector.Body.Operations is not [IReturnOperation { ReturnedValue: { } key }])
            return false;

        var source = ComparedMembers.SourceOf(api.PlaceOf(sequence));
        if (IsElement(key))
            return source is IPropertyReferenceOperation { Property.Name: "Keys" } || Is(source, "IReadOnlySet", "ISet", "IImmutableSet");
        if (key is not IMemberReferenceOperation member || !IsElement(member.Instance))
            return false;
        if (member.Member.Name == "Key")
            return Is(source, "IReadOnlyDictionary", "IDictionary");

        // A call of DistinctBy shows that ids repeat. So may those of a sequence that a query has put together.
        return OnlySearchesSecond(api.Method) && source is IMemberReferenceOperation && OrderKeys.IsIdentifier(key);

        bool IsElement(IOperation? value) => value is IParameterReferenceOperation { Parameter.ContainingSymbol: var owner }
            && SymbolEqualityComparer.Default.Equals(owner, selector.Symbol);
    }

    private static bool Is(IOperation? collection, params string[] interfaces) =>
        collection?.Type is { } type && type.AllInterfaces.Append(type).Any(one => interfaces.Contains(one.Name));
}
