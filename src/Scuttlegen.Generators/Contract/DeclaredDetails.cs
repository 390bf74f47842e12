using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Contract;

/// <summary>What a layout does not show of a type: the values of an enum, and what a type with a codec is made of.</summary>
internal sealed class DeclaredDetails
{
    // A generic [CrdtState] may hold itself with ever larger type arguments.
    private const int MaxDepth = 16;

    private readonly Compilation _compilation;
    private readonly List<ITypeSymbol> _open = [];

    // Types of Scuttlegen keep their bytes, and their names say all.
    private bool _dependsOnApplication;

    private DeclaredDetails(Compilation compilation) => _compilation = compilation;

    /// <summary>The detail; <see langword="null"/> if the layout says all.</summary>
    /// <param name="type">An enum, or a type with a codec.</param>
    /// <param name="compilation">The compilation.</param>
    public static LayoutNode? Of(INamedTypeSymbol type, Compilation compilation)
    {
        var details = new DeclaredDetails(compilation);
        if (type.TypeKind != TypeKind.Enum && DeclaredCodecs.In(compilation).Find(type, out _) is { } codec)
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
        INamedTypeSymbol state when CrdtInterfaces.IsState(state) => State(state),
        INamedTypeSymbol { Name: CrdtStateModel.DeltaName, ContainingType: { } state } when CrdtInterfaces.IsState(state) =>
            new GroupNode("delta", '(', [new(null, State(state))]),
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
        _dependsOnApplication |= !TypeNames.IsOfScuttlegen(type) && !TypeNames.Assembly(type).IsPlatform;
        var arguments = new List<ITypeSymbol>();
        for (var part = type; part is not null; part = part.ContainingType) arguments.InsertRange(0, part.TypeArguments);
        return new GroupNode(
            LayoutDetails.Codec, '(',
            [new(null, new AtomNode(TypeNames.Metadata(type))), .. arguments.Select(part => new LayoutMember(null, Describe(part)))]);
    }
}
