using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Values;

/// <summary>Says whether the bytes of a type sort as its values do. In CBOR, −1 follows 1, and "aa" follows "b".</summary>
internal static class ByteOrder
{
    private static readonly HashSet<string> Ascending = new(StringComparer.Ordinal)
    {
        "bool", "char", "rune", "uint8", "uint16", "uint32", "uint64", "uint128", "uuid", "date", "time",
    };

    /// <param name="codec">The layout.</param>
    /// <param name="records">The records and tuples in it. Without an order of their own, they sort member by member.</param>
    public static bool FollowsValues(StateCodecModel codec, IEnumerable<INamedTypeSymbol> records)
    {
        if (records.Any(HasOwnOrder)) return false;
        var parts = codec.Objects.SelectMany(static model => model.Encoded).Select(static member => member.Type).Append(codec.Root);
        var leaves = parts.Where(static part => part is not ObjectType).Select(static part => part.Layout).ToList();

        // Between equal times, their kinds or offsets would decide before the next member does.
        var isAlone = codec.Objects.All(static model => model.Members.Count == 1);
        return leaves.TrueForAll(Ascending.Contains) || (isAlone && leaves is ["datetime" or "datetimeoffset"]);
    }

    public static bool HasOwnOrder(INamedTypeSymbol type) =>
        !TypeNames.IsTuple(type) && type.AllInterfaces.Any(static contract => contract.Name == nameof(IComparable));
}
