using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Values;

/// <summary>Finds an <c>ORMap</c> whose values violate its constraint, and the type that its author is looking for.</summary>
internal static class MapValues
{
    /// <summary>Whether the type's name contains such a map. The compiler repeats its error wherever generated code names it.</summary>
    public static bool IsInvalid(ITypeSymbol type) =>
        type is INamedTypeSymbol { IsGenericType: true } && RuntimeTypes.PartsOf(type).Any(IsInvalidMap);

    public static InvalidMap? Check(SyntaxNode name, ISymbol symbol)
    {
        if (symbol is not INamedTypeSymbol { TypeArguments: [var key, var value] } map || !IsInvalidMap(map)) return null;
        var place = name.GetLocation().GetLineSpan();
        return new InvalidMap(TypeNames.Short(value), AdviceFor(TypeNames.Short(key), value), place.Path, name.Span, place.Span);
    }

    private static bool IsInvalidMap(ITypeSymbol type) =>
        type is INamedTypeSymbol { Name: "ORMap", TypeArguments: [_, { TypeKind: not (TypeKind.Error or TypeKind.TypeParameter) } value] }
        && LibraryCrdts.Declares(type)
        && !value.AllInterfaces.Any(static contract => contract.Name == "INestedCrdt");

    private static string AdviceFor(string key, ITypeSymbol value)
    {
        var name = TypeNames.Short(value);
        if (!CrdtTypes.Merges(value)) return $"LWWMap<{key}, {name}>, in which the last write of a key wins";

        var dictionary = $"ImmutableDictionary<{key}, {name}> in a record without [CrdtState]";
        if (MapFor(key, value) is { } map) return map;
        var members = CrdtTypes.IsState(value) ? value.GetMembers().OfType<IPropertySymbol>() : [];
        var maps = members.Select(member => MapFor(key, member.Type) is { } own ? $"{own} {member.Name}" : null).OfType<string>().ToList();
        return maps.Count == 0 ? dictionary : $"one map for each member, such as '{maps[0]}', or {dictionary}";
    }

    private static string? MapFor(string key, ITypeSymbol crdt) =>
        crdt is INamedTypeSymbol named && LibraryCrdts.Declares(crdt) ? KeyedCrdts.For(key, named, RuntimeTypes.InMessage) : null;
}
