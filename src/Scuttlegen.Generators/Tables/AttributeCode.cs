using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Tables;

/// <summary>Prints the attributes of a member again: for the form of a row, and for the messages of an action.</summary>
internal static class AttributeCode
{
    public static IEnumerable<FormAttribute> ForForm(INamedTypeSymbol row, ShapeMember member, Compilation compilation) =>
        from attribute in MemberAttributes.Of(row, member)
        let type = attribute.Data.AttributeClass!
        where !MemberAttributes.IsReadOnly(attribute.Data)
            && (attribute.Late is not null || !LateArguments.AreInConstructor(attribute.Data))
        where compilation.IsSymbolAccessibleWithin(type, row) && MayMarkProperties(type)
        where attribute.Late is not null || SymbolsIn(attribute.Data).All(symbol => compilation.IsSymbolAccessibleWithin(symbol, row))
        select Print(attribute, row, member);

    /// <summary>The expression for the message of a rule; <see langword="null"/> if its attribute cannot be repeated.</summary>
    public static string? MessageOf(
        ValidationRule rule, List<MemberAttribute> attributes, ShapeMember member, Func<ISymbol, bool> isAccessible)
    {
        var name = Defaults.Literal(member.Symbol.Name);
        if (Create("Display") is { } display) name = $"{display}.GetName() ?? {name}";
        return Create(rule.Name) is { } attribute ? $"{attribute}.FormatErrorMessage({name})" : null;

        string? Create(string kind)
        {
            var data = attributes.Find(found => found.Data.AttributeClass.Is(RowShape.Annotations, kind + "Attribute"))?.Data;
            if (data?.AttributeConstructor is null || !SymbolsIn(data).All(isAccessible)) return null;
            var named = kind == "Range" ? WithInvariantLimits(AssignmentsOf(data)) : [.. AssignmentsOf(data)];
            return $"new {TypeNames.InCode(data.AttributeClass!)}({string.Join(", ", ArgumentsOf(data))}) {{ {string.Join(", ", named)} }}";
        }
    }

    public static string Of(TypedConstant constant) => constant switch
    {
        { IsNull: true } or { Type: null } => "null",
        { Kind: TypedConstantKind.Array } => $"new {TypeNames.InCode(constant.Type)} {{ {string.Join(", ", constant.Values.Select(Of))} }}",
        { Value: ITypeSymbol type } => $"typeof({TypeNames.InSignature(type)})",
        { Kind: TypedConstantKind.Primitive, Value: string or bool or int or double } => Defaults.Literal(constant.Value)!,
        _ => $"({TypeNames.InCode(constant.Type)})({Defaults.Literal(constant.Value)})",
    };

    /// <summary>The <c>[AttributeUsage]</c> that holds for an attribute's class.</summary>
    public static AttributeData? UsageOf(INamedTypeSymbol type) => type.WithBases()
        .SelectMany(static part => part.GetAttributes())
        .FirstOrDefault(static usage => usage.AttributeClass.Is("System", "AttributeUsageAttribute"));

    private static bool MayMarkProperties(INamedTypeSymbol type) =>
        UsageOf(type)?.ConstructorArguments is not [{ Value: int targets }]
            || ((AttributeTargets)targets).HasFlag(AttributeTargets.Property);

    private static FormAttribute Print(MemberAttribute attribute, INamedTypeSymbol row, ShapeMember member)
    {
        var (data, late) = (attribute.Data, attribute.Late);
        var type = TypeNames.InCode(data.AttributeClass!);
        var positional = (late?.Positional ?? ArgumentsOf(data)).ToList();
        var named = (late?.Assignments ?? AssignmentsOf(data)).ToList();
        if (!data.AttributeClass.Is(RowShape.Annotations, "RangeAttribute")) return new(Apply(type, positional.Concat(named)));

        // The form must agree with the guard. By itself, [Range(0, 9)] rounds -0.4 to 0, and reads bounds in the user's culture.
        if (positional.Count == 3)
            named = WithInvariantLimits(named);
        else if (late is null && member.Type.SpecialType != SpecialType.System_Int32)
            positional = positional.ConvertAll(static bound => $"(double){bound}");

        var value = ValidationRules.WithoutNullable(member.Type);
        if (RangeRule.IsExactInValidator(attribute, value) || RangeRule.ConditionOf(attribute, value, isFormer: false) is not { } condition)
            return new(Apply(type, positional.Concat(named)));
        var name = ActionExtractor.UnusedMemberName(row, "RangeOf" + member.Symbol.Name);
        return new(Apply(name, named), $$"""
            private sealed class {{name}}() : {{type}}({{string.Join(", ", positional)}})
            {
                public override bool IsValid(object? given) => given is not {{TypeNames.InCode(value)}} value || ({{condition}});
            }
            """);
    }

    private static List<string> WithInvariantLimits(IEnumerable<string> assignments)
    {
        const string IsInvariant = "ParseLimitsInInvariantCulture = ";
        return [.. assignments.Where(static given => !given.StartsWith(IsInvariant, StringComparison.Ordinal)), IsInvariant + "true"];
    }

    /// <summary>Without a cast, a null or a value for <c>object</c> could choose another constructor.</summary>
    private static IEnumerable<string> ArgumentsOf(AttributeData data) => data.ConstructorArguments.Zip(
        data.AttributeConstructor?.Parameters ?? [],
        static (given, parameter) => given.IsNull ? $"({TypeNames.InCode(parameter.Type)})null!"
            : parameter.Type.SpecialType == SpecialType.System_Object ? $"(object)({Of(given)})"
            : Of(given));

    /// <summary>The constructor and the types that an attribute names. Those on a base record may be out of the row's reach.</summary>
    private static IEnumerable<ISymbol> SymbolsIn(AttributeData data) => data.Arguments()
        .Concat(data.NamedArguments.Select(static given => given.Value).Where(static value => value.Kind != TypedConstantKind.Array))
        .Select(static value => value.Value as ISymbol ?? value.Type).Append(data.AttributeConstructor).OfType<ISymbol>();

    /// <summary>The parts of a message belong together. So if one has no value, all are left out.</summary>
    private static IEnumerable<string> AssignmentsOf(AttributeData data) =>
        from given in data.NamedArguments.OrderBy(static given => given.Key, StringComparer.Ordinal)
        where !LateArguments.AreIn(data) || (ValidationRules.Options.Contains(given.Key) && !LateArguments.IsLate(given.Value))
        select $"{TypeNames.Escape(given.Key)} = {Of(given.Value)}";

    private static string Apply(string type, IEnumerable<string> arguments) => $"[{type}({string.Join(", ", arguments)})]";
}
