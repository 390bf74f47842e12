using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Finds the values that the layout of an accepted type may lose. The usual cause is code of another project.</summary>
internal sealed class HiddenParts
{
    private readonly INamedTypeSymbol _type;
    private readonly ObjectShape _shape;
    private readonly SourceView _view;

    // The public properties of other assemblies that are not encoded.
    private readonly List<IPropertySymbol> _unsent;

    private HiddenParts(INamedTypeSymbol type, ObjectShape shape, SourceView view)
    {
        (_type, _shape, _view) = (type, shape, view);
        _unsent = [.. PropertiesOf(type).Where(property =>
            IsHidden(property.ContainingType, view) && !shape.Members.Any(member => member.Symbol.Name == property.Name))];
    }

    /// <summary>Returns <see langword="null"/> if the build sees that the layout keeps all values.</summary>
    public static HiddenParts? Of(INamedTypeSymbol type, ObjectShape shape, INamedTypeSymbol within)
    {
        var view = new SourceView(within.ContainingAssembly);
        var mayHide = !TypeNames.IsTuple(type)
            && SourceView.HierarchyOf(type).Exists(part => IsHidden(part, view) || Constructors.ChangeParameters(part));
        return mayHide && new HiddenParts(type, shape, view) is var hidden && hidden.FindUnverified() is not null ? hidden : null;
    }

    /// <summary>The values that the runtime compares between a value and its decoded copy, beside their bytes.</summary>
    /// <param name="withComputed">Whether computed properties are among them.</param>
    public EquatableArray<ShownValue> ShownValues(bool withComputed) => _unsent
        .Where(property => withComputed || SourceView.IsCompilerWritten(property.GetMethod!))
        .SelectMany(property => ValuesOf(property, "shown.", isInner: false).Select(code => new ShownValue(property.Name, code)))
        .ToEquatableArray();

    /// <summary>The properties of another project's base classes that a derived class hides with <c>new</c>.</summary>
    public static IEnumerable<IPropertySymbol> ShadowedIn(INamedTypeSymbol type, SourceView view) =>
        from part in SourceView.HierarchyOf(type)
        where part.BaseType is { SpecialType: SpecialType.None }
        from property in PropertiesOf(part.BaseType!)
        where IsHidden(property.ContainingType, view) && part.GetMembers(property.Name).Any(static hiding => !hiding.IsOverride)
        select property;

    public static IEnumerable<ShownValue> ValuesOfShadowed(IPropertySymbol property) =>
        from code in ValuesOf(property, $"(({TypeNames.InCode(property.ContainingType)})shown).", isInner: false)
        select new ShownValue($"{property.ContainingType.Name}.{property.Name}", code);

    /// <summary>Says what is wrong with the layout that stored updates have, and that <c>AllMembers</c> would correct.</summary>
    public string? FindWrongLayout()
    {
        if (_unsent.FindAll(static property => SourceView.IsCompilerWritten(property.GetMethod!)) is [_, ..] stored)
            return $"its layout leaves out {Names(stored)}, because the build sees no setter in another project";
        if (_shape.Constructor is { Parameters.Length: > 0 } chosen && Constructors.PrimaryOf(_type, _view) is { } primary
            && !SymbolEqualityComparer.Default.Equals(chosen, primary))
            return $"it is read through the constructor with {Names(chosen.Parameters)}, and not through its primary one";

        // Only an editor finds these.
        var converted = Arguments().Where(member =>
            member.Symbol is IPropertySymbol property && AutoProperties.IsAuto(property)
            && !Constructors.Keep(property, member.Parameter!, new SourceView(_type.ContainingAssembly))).ToList();
        return converted.Count > 0 ? $"its constructor may change {Names(converted.Select(m => m.Symbol))} again at each receiver" : null;
    }

    /// <summary>Finds private data of another project, if an editor has its source.</summary>
    public UnsentData? FindPrivateData(Compilation compilation) => _view.IsOwn(_type) || _type.DeclaringSyntaxReferences.Length == 0
        ? null
        : ObjectShape.Of(_type, _type, compilation, allMembers: true).Unsent.FirstOrDefault(static data => !data.IsMadeAgain);

    /// <summary>Says what the build cannot verify.</summary>
    public string? FindUnverified()
    {
        var doubts = new List<string>();
        if (Arguments().Select(static member => member.Symbol).ToList() is [_, ..] passed)
            doubts.Add($"whether its constructor keeps {Names(passed)}");
        var running = _shape.Members.Where(member => member is { IsAssigned: true, SetsField: false }).Select(member => member.Symbol)
            .OfType<IPropertySymbol>().Where(property => IsHidden(property.ContainingType, _view) && !AutoProperties.IsAuto(property));
        if (running.ToList() is [_, ..] set) doubts.Add($"whether its accessors keep {Names(set)}");
        if (_unsent.Count > 0) doubts.Add($"whether its other members determine {Names(_unsent)}");
        return doubts.Count > 0 ? string.Join(", nor ", doubts) : null;
    }

    private IEnumerable<ShapeMember> Arguments() =>
        _shape.Members.Where(member => member is { Parameter: not null, IsAssigned: false, SetsField: false }
            && (IsHidden(member.Symbol.ContainingType, _view) || SourceView.HierarchyOf(_type).Exists(Constructors.ChangeParameters)));

    public static bool IsHidden(INamedTypeSymbol part, SourceView view) =>
        !view.IsOwn(part) && !TypeNames.IsOfScuttlegen(part) && !TypeNames.Assembly(part).IsPlatform;

    private static string Names(IEnumerable<ISymbol> members) => string.Join(", ", members.Select(static member => $"'{member.Name}'"));

    private static IEnumerable<IPropertySymbol> PropertiesOf(INamedTypeSymbol type) =>
        SourceView.HierarchyOf(type).SelectMany(static part => part.GetMembers()).GroupBy(static member => member.Name)
            .Select(static named => named.Last()).OfType<IPropertySymbol>()
            .Where(static property =>
                property is { IsStatic: false, Parameters: [], GetMethod.DeclaredAccessibility: Accessibility.Public });

    /// <summary>The code for simple values that stand for a property: its own, or those of its items or properties.</summary>
    private static IEnumerable<string> ValuesOf(IPropertySymbol property, string owner, bool isInner)
    {
        // The compiler or the trimmer would warn of such a use.
        if (property.GetAttributes().Concat(property.GetMethod!.GetAttributes()).Any(static data => data.AttributeClass?.Name is
            "ObsoleteAttribute" or "ExperimentalAttribute" or "RequiresUnreferencedCodeAttribute" or "RequiresDynamicCodeAttribute"))
            return [];
        var (type, code) = (property.Type, owner + TypeNames.Escape(property.Name));
        if (ScalarTypes.IsSimple(type)) return [code];
        if (isInner) return [];
        var sequences = type.AllInterfaces.Append(type).OfType<INamedTypeSymbol>()
            .Where(static face => face.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T).ToList();
        if (sequences is not [{ TypeArguments: [var item] }] || type.IsRefLikeType || item.IsRefLikeType) return PartsOf(type, code);

        // A lazy sequence may be costly, or have no end.
        const string Linq = "global::System.Linq.Enumerable";
        var parts = ScalarTypes.IsSimple(item) ? ["item"] : PartsOf(item, "item").DefaultIfEmpty("0");
        return parts.Select(part => $"{code} is {{ }} items && {Linq}.TryGetNonEnumeratedCount(items, out _) "
            + $"? {Linq}.Select(items, static item => (object?){part}) : null");
    }

    private static IEnumerable<string> PartsOf(ITypeSymbol type, string code)
    {
        var isNullable = type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T;
        return (isNullable ? ((INamedTypeSymbol)type).TypeArguments[0] : type) is INamedTypeSymbol { IsRefLikeType: false } inner
            && (!TypeNames.Assembly(inner).IsPlatform || LayoutExtractor.IsPair(inner))
                ? PropertiesOf(inner).SelectMany(part => ValuesOf(part, code + (isNullable || type.IsReferenceType ? "?." : "."), true))
                : [];
    }
}
