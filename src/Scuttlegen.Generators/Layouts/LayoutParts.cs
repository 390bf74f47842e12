using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Tables;
using Scuttlegen.Generators.Values;

namespace Scuttlegen.Generators.Layouts;

/// <summary>Lists the parts of an action's layout, level by level.</summary>
internal sealed class LayoutParts(INamedTypeSymbol action, Compilation compilation)
{
    // A generic value may hold a CRDT of itself, with ever larger type arguments.
    private const int MaxDepth = 16;

    private readonly EnumParts _enums = new();

    public IEnumerable<LayoutPart> Of(ObjectModel root, LayoutExtractor scope)
    {
        var whole = new LayoutPart(Parent: null, Place: "", action.Name, new ObjectType(root.Type, Layout: "", root.Helper), scope);
        var waiting = new Queue<LayoutPart>(Members(whole, root.Encoded));
        while (waiting.Count > 0)
        {
            var part = waiting.Dequeue();
            yield return part;
            if (IsRepeated(part))
                continue;
            foreach (var child in ChildrenOf(part))
                waiting.Enqueue(child);
        }
    }

    private static bool IsRepeated(LayoutPart part)
    {
        var isTooDeep = part.Ancestors().Count() == MaxDepth;
        var typeName = part.NotNull?.Name;
        return isTooDeep || part.Ancestors().Any(outer => outer.NotNull?.Name == typeName);
    }

    private IEnumerable<LayoutPart> ChildrenOf(LayoutPart part) => RecordedLayout.TypeOf(part) switch
    {
        SequenceType list => [part.Child(0, part.Name + "[]", list.Element)],
        SetType set => [part.Child(0, part.Name + "[]", set.Element)],
        MapType map => [part.Child(0, part.Name + ".Keys", map.Key), part.Child(1, part.Name + ".Values", map.Value)],
        UnionType union => CasesOf(part, union),
        ObjectType record => Members(part, MembersOf(record, part)),
        EnumType values => ValuesOfEnum(part, values),
        CodecType codec => PartsOfCodec(part, codec),
        _ => [],
    };

    private static IEnumerable<LayoutPart> CasesOf(LayoutPart part, UnionType union) =>
        union.Cases.Select((type, index) => part.Child(index, SymbolOf(type, part)?.Name ?? "case", type));

    private IEnumerable<LayoutPart> ValuesOfEnum(LayoutPart part, EnumType values) =>
        SymbolOf(values, part) is { } type ? _enums.Of(part, type) : [];

    /// <summary>Looks into a table, a nested action or a CRDT. The bytes of other codecs are unknown.</summary>
    private IEnumerable<LayoutPart> PartsOfCodec(LayoutPart part, CodecType codec)
    {
        if (codec.Row is { } row)
            return Members(part, MembersOf(row, part)).Select(static member => member with { IsRequired = false });
        if (SymbolOf(codec, part) is not { } type)
            return [];
        if (codec.Holder == "ActionCodec")
            return MembersOfAction(part, type);
        return codec.Codec is null ? ValuesOfCrdt(part, type) : [];
    }

    private static INamedTypeSymbol? SymbolOf(WireType type, LayoutPart part) => part.Scope.Types
        .OfType<INamedTypeSymbol>()
        .Where(symbol => type.Name.Contains(symbol.Name))
        .FirstOrDefault(symbol => TypeNames.InCode(symbol) == type.Name);

    private static IEnumerable<LayoutPart> Members(LayoutPart owner, IEnumerable<MemberModel> members) =>
        members.Select((member, index) => owner.Child(index, member.Name, member.Type) with { IsRequired = member.Missing is null });

    private IEnumerable<MemberModel> MembersOf(ObjectType record, LayoutPart part)
    {
        var model = part.Scope.Objects.Find(one => one.Helper == record.Helper);
        var members = model?.Encoded ?? [];
        if (!UsesCodecOfRow(part))
            return members;
        if (SymbolOf(record, part) is not { } row || !TableTypes.IsRow(row))
            return members;

        // The codec of a row from another assembly may have another order.
        var order = new RowShape(row, compilation).Members.Select(static member => member.Symbol.Name).ToList();
        return members.OrderBy(member => order.IndexOf(member.Name));
    }

    /// <summary>Tables and their edits write a row with its own codec.</summary>
    private bool UsesCodecOfRow(LayoutPart part)
    {
        if (part.NotNull is CodecType)
            return true;
        var isMemberOfAction = part.Parent?.Parent is null;
        return isMemberOfAction && TableTypes.IsEdit(action);
    }

    private IEnumerable<LayoutPart> MembersOfAction(LayoutPart part, INamedTypeSymbol nested)
    {
        var scope = new LayoutExtractor(nested, compilation, Problems.Ignored);
        return Members(part with { Scope = scope }, scope.ExtractRoot()?.Model.Encoded ?? []);
    }

    private IEnumerable<LayoutPart> ValuesOfCrdt(LayoutPart part, INamedTypeSymbol crdt)
    {
        var values = LibraryCrdts.ValuesOf(crdt);
        for (var index = 0; index < values.Count; index++)
        {
            var scope = ValueExtractor.ExtractorOf(values[index], compilation);
            if (scope.ExtractState() is { } value)
                yield return part.Child(index, part.Name + "[]", value) with { Scope = scope };
        }
    }
}
