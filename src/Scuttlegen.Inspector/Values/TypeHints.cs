using System.Text.Json;
using Scuttlegen.Generators.Contract;

namespace Scuttlegen.Inspector;

/// <summary>Tells people what to type into a field of a form.</summary>
internal static class TypeHints
{
    // A type may hold itself.
    private const int MaxDepth = 4;

    /// <summary>A short name for a type. The name of a union lists its cases.</summary>
    public static string NameOf(LayoutNode type) => type switch
    {
        NullableNode nullable => NameOf(nullable.Inner) + "?",
        RecordNode { IsUnion: true } union => string.Join(" | ", union.Members.Select(static member => Value.ShortName(member.Key))),
        RecordNode { Word.Length: > 0 } or ReferenceNode => Value.ShortName(type.Describe()),
        GroupNode { IsMap: true } map => $"map of {NameOf(map.Items[0].Type)} to {NameOf(map.Items[1].Type)}",
        GroupNode { Word: "" } list => $"list of {NameOf(list.Items[0].Type)}",
        GroupNode { Word: "set" } set => $"set of {NameOf(set.Items[0].Type)}",
        _ => type.Print(withTypeNames: false),
    };

    /// <summary>JSON in the shape that <see cref="Payload"/> reads, with zeros and empty texts as values.</summary>
    public static string ExampleOf(Layout layout, LayoutNode type, int depth = 0) => layout.Resolve(type) switch
    {
        _ when depth > MaxDepth => "null",
        RecordNode { IsUnion: true } union => ExampleOf(layout, union.Members.Take(1), depth),
        RecordNode record => ExampleOf(layout, record.Members, depth),
        GroupNode { IsMap: true } map =>
            $"{{\"{ExampleOf(layout, map.Items[0].Type, depth + 1).Trim('"')}\": {ExampleOf(layout, map.Items[1].Type, depth + 1)}}}",
        GroupNode { Word: "" or "set" or GroupNode.Table } items => $"[{ExampleOf(layout, items.Items[0].Type, depth + 1)}]",
        GroupNode { Word: "block" } => "[0]",
        var other => Scalar.Find(other)?.Form switch
        {
            ValueForm.Number => "0",
            ValueForm.Boolean => "false",
            ValueForm.Text => "\"\"",
            _ => $"\"{JsonEncodedText.Encode(NameOf(type))}\"",
        },
    };

    private static string ExampleOf(Layout layout, IEnumerable<LayoutMember> members, int depth)
    {
        var texts = members.Select(member => $"\"{Value.ShortName(member.Key)}\": {ExampleOf(layout, member.Type, depth + 1)}");
        return $"{{{string.Join(", ", texts)}}}";
    }
}
