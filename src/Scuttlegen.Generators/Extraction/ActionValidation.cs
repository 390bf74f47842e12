using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using Scuttlegen.Generators.Tables;

namespace Scuttlegen.Generators.Extraction;

/// <summary>Reads the validation attributes of an action and of the types in it, and reports those that a store cannot enforce.</summary>
internal sealed class ActionValidation(INamedTypeSymbol action, Compilation compilation, Problems problems)
{
    // A generic type may hold itself with ever larger arguments.
    private const int MostTypes = 1000;

    private readonly List<ITypeSymbol> _found = [action];

    /// <summary>The types to check, the action first. Empty if it has no rules.</summary>
    public EquatableArray<ValidatedType> Read()
    {
        var types = new List<ValidatedType>();
        for (var i = 0; i < Math.Min(_found.Count, MostTypes); i++) types.Add(Read(_found[i]));
        var ruled = FindRuled(types);
        foreach (var part in types.SelectMany(static type => type.Parts).Where(part => part.Kind == PartKind.Hidden).Distinct())
        {
            if (ruled.Contains(part.Type)) Report("the attributes", part.Code, "generated code cannot reach the values of that type");
        }

        if (!ruled.Contains(types[0].Type)) return default;
        return types.Where(type => ruled.Contains(type.Type))
            .Select(type => type with { Parts = type.Parts.Where(part => LeadsTo(ruled, part)).ToEquatableArray() })
            .ToEquatableArray();
    }

    /// <summary>Only the rules of its own members. A local action may hold anything, such as the invalid draft of a form.</summary>
    public EquatableArray<ValidatedType> ReadOwn() =>
        Read(action) is { Rules.Count: > 0 } own ? new[] { own with { Parts = default } }.ToEquatableArray() : default;

    private static HashSet<string> FindRuled(List<ValidatedType> types)
    {
        var ruled = new HashSet<string>(StringComparer.Ordinal);
        while (types.Find(type => !ruled.Contains(type.Type) && IsRuled(type)) is { } next) ruled.Add(next.Type);
        return ruled;

        bool IsRuled(ValidatedType type) => type.Rules.Count > 0 || type.Parts.Any(part => LeadsTo(ruled, part));
    }

    private static bool LeadsTo(HashSet<string> ruled, ValidatedPart part) => part.Kind != PartKind.Hidden && ruled.Contains(part.Type);

    private ValidatedType Read(ITypeSymbol type)
    {
        var name = TypeNames.InCode(type);
        if (type is not INamedTypeSymbol named || IsOfLibrary(named)) return new(name, Rules: default, PartsOfLibraryType(type));

        var members = MembersOf(named);
        ReportOthers(named, members);
        var held = members.Where(IsStored).SelectMany(member => Part(PartKind.Value, member.Type, "item." + AccessOf(member)));
        var cases = (UnionShape.Of(named, action, compilation)?.Cases ?? []).SelectMany(@case => Part(PartKind.Value, @case, "item"));
        return new(name, members.SelectMany(member => RulesOf(named, member)).ToEquatableArray(), held.Concat(cases).ToEquatableArray());
    }

    private static bool IsOfLibrary(INamedTypeSymbol type) => TypeNames.Assembly(type).IsPlatform || TypeNames.IsOfScuttlegen(type);

    private EquatableArray<ValidatedPart> PartsOfLibraryType(ITypeSymbol type) => (type switch
    {
        IArrayTypeSymbol array => Part(PartKind.Elements, array.ElementType, "item"),
        INamedTypeSymbol { IsTupleType: true } tuple =>
            tuple.TupleElements.SelectMany((element, i) => Part(PartKind.Value, element.Type, "item.Item" + Defaults.Literal(i + 1))),
        INamedTypeSymbol { TypeArguments: [var key, var value] } when LayoutExtractor.IsPair(type) =>
            Part(PartKind.Value, key, "item.Key").Concat(Part(PartKind.Value, value, "item.Value")),

        // A default array cannot be enumerated, but its span is empty.
        INamedTypeSymbol { Name: "ImmutableArray", TypeArguments: [var element] } => Part(PartKind.Elements, element, "item.AsSpan()"),
        INamedTypeSymbol { Arity: > 0 } generic when ElementOf(generic) is { } element => Part(PartKind.Elements, element, "item"),
        INamedTypeSymbol other => other.TypeArguments.SelectMany(held => Part(PartKind.Hidden, held, TypeNames.Short(held))),
        _ => [],
    }).ToEquatableArray();

    private static ITypeSymbol? ElementOf(INamedTypeSymbol type) => type.AllInterfaces.Prepend(type)
        .FirstOrDefault(static face => face.OriginalDefinition.SpecialType == SpecialType.System_Collections_Generic_IEnumerable_T)
        ?.TypeArguments[0];

    private ValidatedPart[] Part(PartKind kind, ITypeSymbol declared, string code)
    {
        var type = ValidationRules.WithoutNullable(declared).WithNullableAnnotation(NullableAnnotation.NotAnnotated);
        var hasParts = type is IArrayTypeSymbol
            || (type is INamedTypeSymbol { TypeKind: TypeKind.Class or TypeKind.Struct or TypeKind.Interface } named
                && (named.Arity > 0 || !IsOfLibrary(named)));

        // A table checks its rows.
        if (!hasParts || TableTypes.IsRow(type) || !IsAccessible(type)) return [];
        if (!_found.Contains(type, SymbolEqualityComparer.IncludeNullability)) _found.Add(type);
        return [new(kind, TypeNames.InCode(type), code)];
    }

    private List<ShapeMember> MembersOf(INamedTypeSymbol type) =>
    [
        .. SourceView.HierarchyOf(type).SelectMany(static part => part.GetMembers())
            .Where(member => member is { IsStatic: false, CanBeReferencedByName: true } && IsReadable(member))
            .GroupBy(static member => member.Name, static (_, same) => same.Last())
            .Select(static member => new ShapeMember(member, DataMembers.TypeOf(member), null, IsAssigned: false, IsMutable: false, null)),
    ];

    private bool IsReadable(ISymbol member) =>
        member is IPropertySymbol { GetMethod: { } getter } ? IsAccessible(getter) : member is IFieldSymbol && IsAccessible(member);

    private bool IsAccessible(ISymbol symbol) => compilation.IsSymbolAccessibleWithin(symbol, compilation.Assembly);

    // A computed property may return a new value of its own type, without end.
    private static bool IsStored(ShapeMember member) => member.Symbol is not IPropertySymbol { SetMethod: null } property
        || SourceView.IsCompilerWritten(property.GetMethod!)
        || property.ContainingType.InstanceConstructors.SelectMany(static constructor => constructor.Parameters)
            .Any(parameter => parameter.Name.Equals(property.Name, StringComparison.OrdinalIgnoreCase));

    private static string AccessOf(ShapeMember member) => TypeNames.Escape(member.Symbol.Name);

    private IEnumerable<MemberRule> RulesOf(INamedTypeSymbol type, ShapeMember member)
    {
        // Arguments that another generator declares can be repeated only beside the action. ValidationFindings reports these.
        var attributes = MemberAttributes.Of(type, member).FindAll(static found => ValidationRules.LateLimitsOf(found) is null);
        var owner = $"{type.Name}.{member.Symbol.Name}";
        return ValidationRules.Of(member, attributes, isFormer: false, (data, reason) => Report(data, owner, reason)).Select(rule =>
            new MemberRule(
                $"{owner}.{rule.Name}", AccessOf(member), rule, AttributeCode.MessageOf(rule, attributes, member, IsAccessible)));
    }

    private void ReportOthers(INamedTypeSymbol type, List<ShapeMember> members)
    {
        const string Reason = "only the attributes of public or internal members, and of parameters with their exact names, are checked";
        var others = SourceView.HierarchyOf(type)
            .SelectMany(static part => part.GetMembers().Concat(part.InstanceConstructors.SelectMany(static made => made.Parameters)))
            .Where(symbol => !members.Exists(member => member.Symbol.Name == symbol.Name));
        foreach (var symbol in others.Append(type))
        {
            foreach (var data in symbol.GetAttributes().Where(ValidationRules.Decides)) Report(data, symbol.Name, Reason);
        }

        if (type.AllInterfaces.Any(static contract => contract.Is(RowShape.Annotations, "IValidatableObject")))
            Report("IValidatableObject", type.Name, "it may depend on the culture or on services");
    }

    private void Report(AttributeData data, string owner, string reason)
    {
        var isInAction = data.ApplicationSyntaxReference is { } place && action.DeclaringSyntaxReferences.Any(declared =>
            declared.SyntaxTree == place.SyntaxTree && declared.Span.Contains(place.Span));
        Report($"[{ValidationRules.NameOf(data)}]", owner, reason, isInAction ? Attributes.LocationOf(data) : null);
    }

    private void Report(string rule, string owner, string reason, Location? location = null) =>
        problems.Add(Descriptors.ActionValidation, location ?? action.Locations[0], rule, owner, action.Name, reason);
}
