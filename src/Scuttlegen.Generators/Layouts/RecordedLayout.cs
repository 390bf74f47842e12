using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Layouts;

/// <summary>Writes an action's layout as storages record it. The format is frozen: see <c>docs/reference/wire-contract.md</c>.</summary>
internal static class RecordedLayout
{
    private const int MaxParts = 1024;

    public static string Of(INamedTypeSymbol action, ObjectModel root, LayoutExtractor scope, Compilation compilation) =>
        string.Join(";", new LayoutParts(action, compilation).Of(root, scope).Take(MaxParts).Select(Print));

    /// <summary>The type of a part, without its '?'. Inside a union that holds itself, an object type stands for that union.</summary>
    public static WireType? TypeOf(LayoutPart part) => part.NotNull is ObjectType record
        ? part.Scope.Helpers.Find(helper => helper.Helper == record.Helper) ?? record
        : part.NotNull;

    private static string Print(LayoutPart part)
    {
        var type = NameOf(TypeOf(part));
        var mayBeNull = part.Type?.Layout.EndsWith("?", StringComparison.Ordinal) == true;
        return $"{part.Place} {part.Name} {type}{(mayBeNull ? "?" : "")}{(part.IsRequired ? " required" : "")}";
    }

    private static string NameOf(WireType? type) => type switch
    {
        null => "value",
        SequenceType => "list",
        SetType => "set",
        MapType => "map",
        UnionType => "union",
        ObjectType or CodecType { Holder: "ActionCodec" } => "record",
        CodecType => type.Layout.StartsWith("codec(", StringComparison.Ordinal) ? type.Layout.Replace(" ", "") : "codec",
        _ => type.Layout.TrimEnd('?'),
    };
}
