using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Contract;

/// <summary>What a layout does not show of a type: the values of an enum, and what a type with a codec is made of.</summary>
internal sealed class DeclaredDetails
{
    // A generic [CrdtState] may hold itself with ever larger type arguments.
    private const int MaxDepth = 16;

    private readonly Compilation _compilation;
    private readonly DeclaredActions _actions;
    private readonly IReadOnlyList<ITypeSymbol> _openValues;
    private readonly List<ITypeSymbol> _open = [];

    // Types of Scuttlegen keep their bytes, and their names say all.
    private bool _dependsOnApplication;

    private DeclaredDetails(DeclaredActions actions, IReadOnlyList<ITypeSymbol> openValues)
    {
        _compilation = actions.Compilation;
        _actions = actions;
        _openValues = openValues;
    }

    /// <summary>The detail; <see langword="null"/> if the layout says all.</summary>
    /// <param name="type">An enum, or a type with a codec.</param>
    /// <param name="actions">The actions of the compilation.</param>
    /// <param name="openValues">The values of CRDTs that contain the type.</param>
    public static LayoutNode? Of(INamedTypeSymbol type, DeclaredActions actions, IReadOnlyList<ITypeSymbol> openValues)
    {
        var details = new DeclaredDetails(actions, openValues);
        if (type.TypeKind != TypeKind.Enum && DeclaredCodecs.In(actions.Compilation).Find(type, out _) is { } codec)
        {
            var named = details.Codec(type);
            return named with { Items = [.. named.Items, new(LayoutDetails.DeclaredBy, new AtomNode(TypeNames.Metadata(codec)))] };
        }

        var detail = details.Describe(type);
        return details._dependsOnApplication ? detail : null;
    }

    private LayoutNode Describe(ITypeSymbol type) => type switch
    {
        IArrayTypeSymbol array => new GroupNode("", '[', [new(null, Describe(array.ElementType))]),
        { SpecialType: SpecialType.System_String } => new AtomNode("text"),
        _ when ScalarTypes.Find(type) is { } scalar => new AtomNode(scalar.Layout),
        INamedTypeSymbol { EnumUnderlyingType: { } underlying } values => Enum(values, underlying),
        INamedTypeSymbol state when CrdtTypes.IsState(state) => State(state),
        _ when CrdtTypes.IsDelta(type) => new GroupNode("delta", '(', [new(null, State(type.ContainingType))]),
        INamedTypeSymbol named => Codec(named),
        _ => new AtomNode("unknown"),
    };

    private EnumNode Enum(INamedTypeSymbol type, ITypeSymbol underlying)
    {
        _dependsOnApplication = true;
        var values = type.GetMembers().OfType<IFieldSymbol>().Where(static field => field is { HasConstantValue: true, Name.Length: > 0 })
            .Select(static field => new EnumValue(field.Name, Convert.ToDecimal(field.ConstantValue, null)));
        return new EnumNode(
            TypeNames.Metadata(type), ScalarTypes.Find(underlying)?.Layout ?? "unknown",
            [.. values.OrderBy(static value => value.Number).ThenBy(static value => value.Name, StringComparer.Ordinal)]);
    }

    /// <summary>Each member of a <c>[CrdtState]</c> is empty if the bytes end before it.</summary>
    private LayoutNode State(INamedTypeSymbol type)
    {
        _dependsOnApplication = true;
        var name = TypeNames.InText(type);
        if (_open.Count == MaxDepth || _open.Contains(type, SymbolEqualityComparer.Default)) return new ReferenceNode(name);
        _open.Add(type);
        var members = new ObjectShape(type, type, _compilation).Members.Where(static member => member.Symbol.Name.Length > 0);
        var record = new RecordNode(name, IsUnion: false, [.. members.Select(m => new LayoutMember(m.Symbol.Name, Describe(m.Type), ""))]);
        _open.RemoveAt(_open.Count - 1);
        return record;
    }

    private GroupNode Codec(INamedTypeSymbol type)
    {
        var arguments = ArgumentsOf(type).ToList();
        List<LayoutMember> items = [new(null, new AtomNode(TypeNames.Metadata(type)))];
        items.AddRange(arguments.Select(argument => new LayoutMember(null, Describe(argument))));
        foreach (var value in RecordedValues.Of(type, _actions, _openValues))
        {
            _dependsOnApplication = true;
            items.Add(value);
        }

        if (IsOfApplication(type))
        {
            // The build cannot see what the codec writes. But most codecs write an enum as its number.
            _dependsOnApplication = true;
            var held = new HashSet<ITypeSymbol>(SymbolEqualityComparer.Default);
            Gather(type, held, depth: 0);
            items.AddRange(held.Where(part => part.TypeKind == TypeKind.Enum && !arguments.Contains(part, SymbolEqualityComparer.Default))
                .OrderBy(TypeNames.InText, StringComparer.Ordinal).Select(part => new LayoutMember(LayoutDetails.Holds, Describe(part))));
        }

        return new GroupNode(LayoutDetails.Codec, '(', items);
    }

    /// <summary>Adds the type, and the types that its data is made of.</summary>
    private void Gather(ITypeSymbol type, HashSet<ITypeSymbol> held, int depth)
    {
        if (depth == MaxDepth || !held.Add(type)) return;
        if (type is IArrayTypeSymbol array) Gather(array.ElementType, held, depth + 1);
        if (type is not INamedTypeSymbol { TypeKind: not TypeKind.Enum } named) return;
        foreach (var argument in ArgumentsOf(named)) Gather(argument, held, depth + 1);
        if (!IsOfApplication(named)) return;

        // A build does not see the private members of other projects, so an editor must not use them either.
        var isOwn = SymbolEqualityComparer.Default.Equals(named.ContainingAssembly, _compilation.Assembly);
        foreach (var member in named.GetMembers().Where(member => !member.IsStatic))
        {
            var data = isOwn ? (member as IFieldSymbol)?.Type
                : member.DeclaredAccessibility != Accessibility.Public ? null
                : (member as IFieldSymbol)?.Type ?? (member as IPropertySymbol)?.Type;
            if (data is not null) Gather(data, held, depth + 1);
        }
    }

    private static bool IsOfApplication(ITypeSymbol type) => !TypeNames.IsOfScuttlegen(type) && !TypeNames.Assembly(type).IsPlatform;

    private static IEnumerable<ITypeSymbol> ArgumentsOf(INamedTypeSymbol? type) =>
        type is null ? [] : ArgumentsOf(type.ContainingType).Concat(type.TypeArguments);
}
