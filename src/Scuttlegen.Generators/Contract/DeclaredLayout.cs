using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Contract;

/// <summary>The layout of a declared action or state, with its details and the defaults of its members.</summary>
internal sealed class DeclaredLayout
{
    /// <summary>The default of a member whose value in the initial state the build cannot work out.</summary>
    private const string AsInitial = "'initial'";

    private readonly Dictionary<string, ObjectModel> _objects = new(StringComparer.Ordinal);
    private readonly ITypeSymbol _root;
    private readonly DeclaredActions _actions;
    private readonly bool _forOldFormat;

    private DeclaredLayout(ITypeSymbol root, IEnumerable<ObjectModel> objects, DeclaredActions actions, bool forOldFormat)
    {
        foreach (var model in objects) _objects[TypeNames.InContract(model.Type)] = model;
        _root = root;
        _actions = actions;
        _forOldFormat = forOldFormat;
    }

    /// <summary>The values of CRDTs whose layouts contain this one.</summary>
    private IReadOnlyList<ITypeSymbol> OpenValues { get; init; } = [];

    private Compilation Compilation => _actions.Compilation;

    /// <param name="action">The action.</param>
    /// <param name="type">Its type.</param>
    /// <param name="actions">
    /// All actions of the compilation: they may be members of this one. What is declared elsewhere is watched over where it is declared.
    /// </param>
    /// <param name="forOldFormat">Whether it is compared with a file of format 1 or 2, which says less about defaults.</param>
    public static RecordNode Of(ActionModel action, INamedTypeSymbol type, DeclaredActions actions, bool forOldFormat) =>
        new DeclaredLayout(type, action.Objects, actions, forOldFormat)
            .Annotate((RecordNode)Parse(action.Facts.Layout), type, TableTypes.RowOf(type) ?? type, action.Root);

    /// <summary>The layout of a state, which may be no record.</summary>
    public static LayoutNode Of(
        StateCodecModel codec, ITypeSymbol state, INamedTypeSymbol store, DeclaredActions actions, bool forOldFormat) =>
        new DeclaredLayout(state, codec.Objects, actions, forOldFormat).Annotate(Parse(codec.Layout), state, store);

    /// <summary>The layout of a value of a CRDT. It is part of a detail, so its own details stand in it.</summary>
    public static LayoutNode OfValue(StateCodecModel codec, ITypeSymbol type, DeclaredActions actions, IReadOnlyList<ITypeSymbol> open)
    {
        var layout = new DeclaredLayout(type, codec.Objects, actions, forOldFormat: false) { OpenValues = [.. open, type] }
            .Annotate(Parse(codec.Layout), type, Values.ValueExtractor.Insider(actions.Compilation));
        return LayoutDetails.Rewrite(layout, static node => (node as DetailedNode)?.Detail ?? node);
    }

    private static LayoutNode Parse(string text) => LayoutParser.Parse(text, 0, out var error)
        ?? throw new InvalidOperationException($"The layout '{text}' is not one: {error.Message}.");

    private ObjectModel? Find(string type)
    {
        if (_objects.TryGetValue(type, out var model)) return model;
        if (!_actions.ByType.TryGetValue(type, out var nested)) return null;
        foreach (var inner in nested.Objects)
        {
            var name = TypeNames.InContract(inner.Type);
            if (!_objects.ContainsKey(name)) _objects.Add(name, inner);
        }

        return _objects[type] = nested.Root;
    }

    /// <param name="node">The layout of the type.</param>
    /// <param name="type">The type.</param>
    /// <param name="within">The action or store that holds the codec.</param>
    private LayoutNode Annotate(LayoutNode node, ITypeSymbol type, INamedTypeSymbol within)
    {
        if (type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } wrapper)
            type = wrapper.TypeArguments[0];
        switch (node, type)
        {
            case (NullableNode nullable, _):
                return new NullableNode(Annotate(nullable.Inner, type, within));
            case (AtomNode, INamedTypeSymbol { TypeKind: TypeKind.Enum }) or (GroupNode { Word: LayoutDetails.Codec }, INamedTypeSymbol):
                return DeclaredDetails.Of((INamedTypeSymbol)type, _actions, OpenValues) is { } detail
                    ? new DetailedNode(node, detail)
                    : node;
            case (GroupNode group, IArrayTypeSymbol array):
                return group with { Items = Annotate(group.Items, [array.ElementType], within) };
            case (GroupNode table, _) when TableTypes.RowOf(type) is { } row:
                return table with { Items = Annotate(table.Items, [row], within) };
            case (RecordNode patch, _) when TableTypes.IsPatch(type):
                return AnnotatePatch(patch, new RowShape(TableTypes.RowOf(type)!, Compilation), within);
            case (GroupNode group, INamedTypeSymbol collection):
                return group with { Items = Annotate(group.Items, collection.TypeArguments, within) };
            case (RecordNode { IsUnion: true } union, INamedTypeSymbol named):
                return union with { Members = Annotate(union.Members, UnionShape.Of(named, within, Compilation)!.Cases, within) };
            case (RecordNode record, INamedTypeSymbol named):
                return Annotate(record, named, Attributes.FindKind(named) is null ? within : named, Find(record.Word));
            default:
                return node;
        }
    }

    private List<LayoutMember> Annotate(IReadOnlyList<LayoutMember> parts, IReadOnlyList<ITypeSymbol> types, INamedTypeSymbol within) =>
        [.. parts.Select((part, index) => part with { Type = Annotate(part.Type, types[index], within) })];

    /// <summary>A patch that ends before a member does not change it.</summary>
    private RecordNode AnnotatePatch(RecordNode patch, RowShape row, INamedTypeSymbol within) => patch with
    {
        FormerOrder = FormerOrder(patch, MembersOf(row.Row, within, patch).Select(static member => member.Symbol.Name)),
        Members =
        [
            .. patch.Members.Zip(row.Members, (member, declared) => member with
            {
                Type = member.Type is GroupNode value ? value with { Items = Annotate(value.Items, [declared.Type], within) } : member.Type,
                Default = "",
            }),
        ],
    };

    private RecordNode Annotate(RecordNode record, INamedTypeSymbol type, INamedTypeSymbol within, ObjectModel? model)
    {
        List<(string Name, ITypeSymbol Type)> types = LayoutExtractor.IsPair(type)
            ? [("Key", type.TypeArguments[0]), ("Value", type.TypeArguments[1])]
            : MembersOf(type, within, record).Select(static member => (member.Symbol.Name, member.Type)).ToList();
        var encoded = model?.Encoded ?? [];
        return record with
        {
            FormerOrder = TableTypes.IsRow(type) ? FormerOrder(record, types.Select(static known => known.Name)) : null,
            Members =
            [
                .. record.Members.Select(member =>
                {
                    var memberType = types.First(known => known.Name == member.Name).Type;
                    var annotated = member with { Type = Annotate(member.Type, memberType, within), Default = DefaultOf(member.Type) };
                    return encoded.FirstOrDefault(known => known.Name == member.Name) is { } found
                        ? WithDefault(annotated, found, within)
                        : annotated;
                }),
            ],
        };
    }

    /// <summary>The members of a type, by the rules that gave its layout.</summary>
    private IReadOnlyList<ShapeMember> MembersOf(INamedTypeSymbol type, INamedTypeSymbol within, RecordNode layout)
    {
        var usual = ObjectShape.Of(type, within, Compilation, AllMembers.IsSetOn(type)).Members;
        return layout.Members.All(member => usual.Any(known => known.Symbol.Name == member.Name))
            ? usual
            : ObjectShape.Of(type, within, Compilation, allMembers: true).Members;
    }

    private static List<string>? FormerOrder(RecordNode record, IEnumerable<string> names) =>
        names.ToList() is var former && !record.Members.Select(static member => member.Key).SequenceEqual(former) ? former : null;

    /// <summary>Of a member that no model here knows, in a tuple for one: only what its type says, and a reference type may have none.</summary>
    private static string? DefaultOf(LayoutNode type) => type is NullableNode or AtomNode { Text: not ("text" or "bytes") } ? "" : null;

    private LayoutMember WithDefault(LayoutMember member, MemberModel model, INamedTypeSymbol within)
    {
        var doubt = _forOldFormat && model.Initializer == UnusedInitializer.OfOtherAssembly ? null : Explain(model.Initializer);
        if (model.Missing is not { } missing) return member with { Default = null, Doubt = doubt };

        var isNullable = model.Type is NullableType;
        var declared = FixedValues.InContract(missing.Text, isNullable);
        var (text, origin) = (declared, missing.IsInitializer ? "its initializer" : null);
        if (model.InitialPath is { } path)
        {
            var initial = InitialValue(_root, path.Replace("@", "").Split('.'), missing, within);
            text = initial is not null ? FixedValues.InContract(initial, isNullable) : _forOldFormat ? declared : AsInitial;
            if (text != declared) origin = "the initial state";
        }

        // Those formats wrote the zero of a nullable parameter as they wrote null.
        if (_forOldFormat && origin is null && FixedValues.IsZero(text)) text = "";
        return member with { Default = text, Origin = origin, Doubt = doubt };
    }

    /// <summary>The text of a member's value in the initial state; <see langword="null"/> if the build cannot work it out.</summary>
    private string? InitialValue(ITypeSymbol type, string[] path, MemberDefault declared, INamedTypeSymbol store)
    {
        if (StoreSymbols.InitialOf(type, store, Compilation) is { } initial)
            return new FixedValues(Compilation, readsBodies: true).SpellPart(initial, path);
        if (path.Length == 0) return declared.Text;

        // The state is created with no arguments, or with the initial value of each parameter that has no default.
        var members = new ObjectShape((INamedTypeSymbol)type, store, Compilation).Members;
        if (members.FirstOrDefault(member => member.Symbol.Name == path[0]) is not { } member) return null;
        var isComposed = member.Parameter is { HasExplicitDefaultValue: false } && !FixedValues.IsNullable(member.Type);
        return isComposed ? InitialValue(member.Type, [.. path.Skip(1)], declared, store) : path.Length == 1 ? declared.Text : null;
    }

    private static string? Explain(UnusedInitializer initializer) => initializer switch
    {
        UnusedInitializer.NotFixed => "has an initializer that the build cannot show to have the same value on every peer",
        UnusedInitializer.OfOtherAssembly => "is declared in another assembly, where the build cannot see its initializer",
        _ => null,
    };
}
