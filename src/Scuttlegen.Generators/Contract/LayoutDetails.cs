using System.Globalization;
using System.Text;

namespace Scuttlegen.Generators.Contract;

/// <summary>
/// A part of a layout whose text does not say all that its bytes mean: an enum, which is an integer there, or a type with a codec.
/// </summary>
/// <param name="Plain">What the line of the kind or state has.</param>
/// <param name="Detail">What a line of its own has.</param>
internal sealed record DetailedNode(LayoutNode Plain, LayoutNode Detail) : LayoutNode
{
    public override string Describe() => Plain.Describe();

    protected internal override void Print(StringBuilder text, bool withTypeNames) => Plain.Print(text, withTypeNames);
}

/// <summary>
/// Takes the details out of a layout, and puts them back. The place of a detail lists the positions of the members, cases and items that
/// lead to it, from 0: <c>2.0</c> is the first part of the third member. So a place does not depend on names.
/// </summary>
internal static class LayoutDetails
{
    public const string Codec = "codec";

    /// <summary>The label of the class that <c>[GossipCodec]</c> declares for a type.</summary>
    public const string DeclaredBy = "By";

    /// <summary>The label of an enum among the members of a type whose codec is written by hand.</summary>
    public const string Holds = "Holds";

    public static IEnumerable<(string Place, LayoutNode Detail)> Of(LayoutNode node, string place = "") => node switch
    {
        DetailedNode detailed => [(place, detailed.Detail)],
        NullableNode nullable => Of(nullable.Inner, place),
        _ => PartsOf(node).SelectMany((part, index) =>
            Of(part.Type, (place.Length == 0 ? "" : place + ".") + index.ToString(CultureInfo.InvariantCulture))),
    };

    /// <summary>The layout with the detail; <see langword="null"/> if nothing at that place can have such a detail.</summary>
    public static LayoutNode? Attach(LayoutNode node, IReadOnlyList<int> place, LayoutNode detail, int depth = 0)
    {
        if (node is NullableNode nullable)
            return Attach(nullable.Inner, place, detail, depth) is { } inner ? new NullableNode(inner) : null;
        if (depth == place.Count)
        {
            var fits = detail is EnumNode values ? node == new AtomNode(values.Underlying) : node is GroupNode { Word: Codec };
            return fits ? new DetailedNode(node, detail) : null;
        }

        var (parts, index) = (PartsOf(node), place[depth]);
        return index < parts.Count && Attach(parts[index].Type, place, detail, depth + 1) is { } attached
            ? WithParts(node, [.. parts.Select((part, i) => i == index ? part with { Type = attached } : part)])
            : null;
    }

    /// <summary>Replaces each node of a layout and of its details, the inner ones first.</summary>
    public static LayoutNode Rewrite(LayoutNode node, Func<LayoutNode, LayoutNode> replace) => replace(node switch
    {
        NullableNode nullable => new NullableNode(Rewrite(nullable.Inner, replace)),
        DetailedNode detailed => detailed with { Detail = Rewrite(detailed.Detail, replace) },
        _ => WithParts(node, [.. PartsOf(node).Select(part => part with { Type = Rewrite(part.Type, replace) })]),
    });

    /// <summary>Lists each node of a layout and of its details, the outer ones first.</summary>
    public static IEnumerable<LayoutNode> AllNodes(LayoutNode node) => (node switch
    {
        NullableNode nullable => AllNodes(nullable.Inner),
        DetailedNode detailed => AllNodes(detailed.Detail),
        _ => PartsOf(node).SelectMany(static part => AllNodes(part.Type)),
    }).Prepend(node);

    private static IReadOnlyList<LayoutMember> PartsOf(LayoutNode node) => node switch
    {
        RecordNode record => record.Members,
        GroupNode group => group.Items,
        _ => [],
    };

    private static LayoutNode WithParts(LayoutNode node, IReadOnlyList<LayoutMember> parts) => node switch
    {
        RecordNode record => record with { Members = parts },
        GroupNode group => group with { Items = parts },
        _ => node,
    };
}
