using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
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

    // A larger enum is listed only once, so that it leaves room for other parts.
    private const int MaxRepeatedValues = 32;

    private readonly HashSet<ISymbol> _largeEnums = new(SymbolEqualityComparer.Default);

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

    private static bool IsRepeated(LayoutPart part) =>
        part.Ancestors().Count() == MaxDepth || part.Ancestors().Any(outer => outer.NotNull?.Name == part.NotNull?.Name);

    private IEnumerable<LayoutPart> ChildrenOf(LayoutPart part) => RecordedLayout.TypeOf(part) switch
    {
        SequenceType list => [part.Child(0, part.Name + "[]", list.Element)],
        SetType set => [part.Child(0, part.Name + "[]", set.Element)],
        MapType map => [part.Child(0, part.Name + ".Keys", map.Key), part.Child(1, part.Name + ".Values", map.Value)],
        UnionType union => union.Cases.Select((type, index) => part.Child(index, SymbolOf(type, part)?.Name ?? "case", type)),
        ObjectType record => Members(part, MembersOf(record, part)),
        CodecType { Row: { } row } => Members(part, MembersOf(row, part)).Select(static member => member with { IsRequired = false }),
        EnumType values when SymbolOf(values, part) is { } type => EnumValues(part, type),
        CodecType { Holder: "ActionCodec" } nested when SymbolOf(nested, part) is { } type => MembersOfAction(part, type),
        CodecType { Codec: null } crdt when SymbolOf(crdt, part) is { } type => ValuesOfCrdt(part, type),
        _ => [],
    };

    private static INamedTypeSymbol? SymbolOf(WireType type, LayoutPart part) => part.Scope.Types.OfType<INamedTypeSymbol>()
        .FirstOrDefault(symbol => type.Name.Contains(symbol.Name) && TypeNames.InCode(symbol) == type.Name);

    private static IEnumerable<LayoutPart> Members(LayoutPart owner, IEnumerable<MemberModel> members) =>
        members.Select((member, index) => owner.Child(index, member.Name, member.Type) with { IsRequired = member.Missing is null });

    // Tables and their edits write a row with its own codec. If the row is from another assembly, that may have another order.
    private IEnumerable<MemberModel> MembersOf(ObjectType record, LayoutPart part)
    {
        var members = part.Scope.Objects.Find(model => model.Helper == record.Helper)?.Encoded ?? [];
        var usesCodecOfRow = part.NotNull is CodecType || (TableTypes.IsEdit(action) && part.Parent?.Parent is null);
        if (!usesCodecOfRow || SymbolOf(record, part) is not { } row || !TableTypes.IsRow(row))
            return members;
        var order = new RowShape(row, compilation).Members.Select(static member => member.Symbol.Name).ToList();
        return members.OrderBy(member => order.IndexOf(member.Name));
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

    private IEnumerable<LayoutPart> EnumValues(LayoutPart part, INamedTypeSymbol type)
    {
        var values = type.GetMembers().OfType<IFieldSymbol>().Where(static field => field.HasConstantValue).ToList();
        if (values.Count > MaxRepeatedValues && !_largeEnums.Add(type))
            return [];
        return values.Where(static value => !IsCombination(value))
            .GroupBy(NumberOf)
            .Select(names => part.Child(names.Key, names.First().Name, type: null));
    }

    private static decimal NumberOf(IFieldSymbol value) => Convert.ToDecimal(value.ConstantValue, null);

    // A combination of flags such as 'All' gets another number with each new flag, and stored numbers keep their meaning.
    private static bool IsCombination(IFieldSymbol value)
    {
        var isFlag = value.ContainingType.GetAttributes().Any(static data => data.AttributeClass?.Name == nameof(FlagsAttribute));
        var isCounted = value.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax() is EnumMemberDeclarationSyntax { EqualsValue: null };
        var bits = (ulong)Math.Abs(NumberOf(value));
        return isFlag && !isCounted && (bits & unchecked(bits - 1)) != 0;
    }
}
