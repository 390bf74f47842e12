using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Values;

/// <summary>The order of a value whose bytes sort differently: that of its members, the first one first.</summary>
internal static class MemberOrder
{
    /// <summary>The paths of the parts to compare, such as <c>.Item1.Points</c>. Empty if some part has no order.</summary>
    /// <param name="codec">The layout.</param>
    /// <param name="records">The records and tuples in it.</param>
    public static EquatableArray<string> PathsIn(StateCodecModel codec, IEnumerable<INamedTypeSymbol> records)
    {
        if (codec.IsRecursive || records.Any(ByteOrder.HasOwnOrder)) return default;
        var leaves = LeavesOf(codec.Root, "", codec).ToList();
        return leaves.TrueForAll(static leaf => HasOrder(leaf.Type)) ? leaves.Select(static leaf => leaf.Path).ToEquatableArray() : default;
    }

    private static IEnumerable<(string Path, WireType Type)> LeavesOf(WireType type, string path, StateCodecModel codec)
    {
        if (type is NullableType { Inner: ObjectType inner }) return LeavesOf(inner, path + "?", codec);
        var model = codec.Objects.FirstOrDefault(model => model.Helper == (type as ObjectType)?.Helper);
        return model?.Encoded.SelectMany(member => LeavesOf(member.Type, $"{path}.{member.Access}", codec)) ?? [(path, type)];
    }

    private static bool HasOrder(WireType type) => type switch
    {
        NullableType nullable => HasOrder(nullable.Inner),
        ScalarType or MeasuredType => type.Layout is not ("complex" or "uri"),
        _ => type is TextType or EnumType,
    };
}
