using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Values;

/// <summary>Says whether the bytes of a type sort as its values do. In CBOR, −1 follows 1, and "aa" follows "b".</summary>
internal static class ByteOrder
{
    private static readonly HashSet<string> Ascending = new(StringComparer.Ordinal)
    {
        "bool", "char", "rune", "uint8", "uint16", "uint32", "uint64", "uint128", "uuid", "datetime", "datetimeoffset", "date", "time",
    };

    /// <param name="codec">The layout.</param>
    /// <param name="records">The records and tuples in it. Without an order of their own, they sort member by member.</param>
    public static bool FollowsValues(StateCodecModel codec, IEnumerable<INamedTypeSymbol> records) =>
        !records.Any(HasOwnOrder)
        && codec.Objects.SelectMany(static model => model.Encoded).Select(static member => member.Type).Append(codec.Root)
            .All(static part => part is ObjectType || Ascending.Contains(part.Layout));

    private static bool HasOwnOrder(INamedTypeSymbol type) =>
        !TypeNames.IsTuple(type) && type.AllInterfaces.Any(static contract => contract.Name == nameof(IComparable));
}
