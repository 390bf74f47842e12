using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;
using Scuttlegen.Generators.Rules;
using static Scuttlegen.Generators.Extraction.Defaults;

namespace Scuttlegen.Generators.Tables;

/// <summary>
/// Turns validation attributes into conditions on <c>value</c>. A guard cannot call <c>Validator</c>, which depends on the culture, on
/// timeouts and on reflection.
/// </summary>
internal static class ValidationRules
{
    public const string WriteGuard =
        "write the rule as a [Guard] for each action that adds or changes such a row (with [EditedBy], both RowAdded and RowPatched); "
        + "then suppress this warning with #pragma, because the build cannot tell what a guard checks";

    public const string OnlyOwnMembers = "only the attributes of a row's own stored members become guards";

    private const string Expressions = "global::System.Text.RegularExpressions.";
    private const string Longest = "2147483647";

    /// <summary>The properties of attributes that change a verdict, in ordinal order.</summary>
    public static readonly string[] Options = ["AllowEmptyStrings", "MaximumIsExclusive", "MinimumIsExclusive", "MinimumLength"];

    public static bool IsValidation(ITypeSymbol? type) =>
        type is not null && (type.Is(RowShape.Annotations, "ValidationAttribute") || IsValidation(type.BaseType));

    public static string NameOf(AttributeData attribute) => attribute.AttributeClass!.Name is var name
        && name.EndsWith("Attribute", StringComparison.Ordinal) ? name.Substring(0, name.Length - "Attribute".Length) : name;

    public static List<ValidationRule> Of(INamedTypeSymbol row, ShapeMember member, Problems problems)
    {
        foreach (var (overruled, by) in MemberAttributes.Overruled(member))
        {
            if (!Decides(overruled) || Describe(new(overruled)) == Describe(new(by))) continue;
            Report(problems, row, overruled, member, "its property has the same attribute with other arguments", "remove one of them");
        }

        return Of(
            member, MemberAttributes.Of(row, member), isFormer: false,
            (rule, reason) => Report(problems, row, rule, member, reason, WriteGuard));
    }

    /// <summary>The rules as Scuttlegen 0.4.0 enforced them. Released logs were judged by these, so they never change.</summary>
    public static List<ValidationRule> Former(INamedTypeSymbol row, ShapeMember member) =>
        Of(member, MemberAttributes.Former(member), isFormer: true, static (_, _) => { });

    /// <summary>The arguments as text, if one that changes the verdict has no value yet.</summary>
    public static LateArguments? LateLimitsOf(MemberAttribute attribute) =>
        attribute.Late is { NamesParameters: true } || LateArguments.AreInConstructor(attribute.Data)
        || attribute.Data.NamedArguments.Any(static given => Options.Contains(given.Key) && LateArguments.IsLate(given.Value))
            ? attribute.Late
            : null;

    public static ITypeSymbol WithoutNullable(ITypeSymbol type) =>
        type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T ? ((INamedTypeSymbol)type).TypeArguments[0] : type;

    /// <summary>Reports the rules that stand elsewhere than on the members of a row.</summary>
    public static void ReportOthers(INamedTypeSymbol row, IEnumerable<ITypeSymbol> types, Problems problems)
    {
        foreach (var type in types.Where(static type => !TypeNames.Assembly(type).IsPlatform))
        {
            var members = type.WithBases().SelectMany(static part => part.GetMembers()).OfType<IPropertySymbol>()
                .Where(property => property.SetMethod is null || !TableTypes.IsRow(type));
            foreach (var symbol in members.Append<ISymbol>(type))
            {
                foreach (var attribute in Attributes.OfMember(symbol).Where(Decides)) Report($"[{NameOf(attribute)}]", symbol);
            }

            if (type.AllInterfaces.Any(static contract => contract.Is(RowShape.Annotations, "IValidatableObject")))
                Report("IValidatableObject", type);
        }

        void Report(string rule, ISymbol owner) => problems.Add(
            Descriptors.UncheckedValidation, row.Locations[0], rule, owner.Name, OnlyOwnMembers, WriteGuard);
    }

    /// <summary>The rules of some attributes. Each that cannot be enforced is reported, with the reason.</summary>
    public static List<ValidationRule> Of(
        ShapeMember member, List<MemberAttribute> attributes, bool isFormer, Action<AttributeData, string> report)
    {
        var rules = new List<ValidationRule>();
        foreach (var attribute in attributes.Where(static found => Decides(found.Data)))
        {
            // The analyzer of the finished compilation reports an attribute that can neither be read nor repeated.
            if (attribute is { Late: null, Data.AttributeConstructor: null }) continue;
            var name = NameOf(attribute.Data);
            var pattern = "_patternOf" + member.Symbol.Name;
            var isKnown = attribute.Data.AttributeClass.Is(RowShape.Annotations, name + "Attribute");
            if (isKnown && Translate(name, attribute, member.Type, pattern, isFormer) is { } condition)
            {
                var value = LateLimitsOf(attribute)?.Values is [var text] ? $" = {TableTypes.Code}CreatePattern{text}" : "";
                var field = name == "RegularExpression" ? $"private static {Expressions}Regex? {pattern}{value};" : null;
                rules.Add(new ValidationRule(name, Describe(attribute), condition, field));
                continue;
            }

            report(attribute.Data, name switch
            {
                "RegularExpression" => "only strings are matched, with valid patterns that have no lookarounds or backreferences, "
                    + "and count fewer than 2,000 characters; limit the length with [StringLength]",
                "Range" => "only numbers and dates are compared, with bounds such as 1, \"0.5\" or \"2030-12-31\"",
                _ => "there is no deterministic check of this attribute for this type",
            });
        }

        // As with Validator, a missing value is the first fault.
        return [.. rules.OrderBy(static rule => rule.Name != "Required")];
    }

    private static void Report(
        Problems problems, INamedTypeSymbol row, AttributeData rule, ShapeMember member, string reason, string wayOut) =>
        problems.Add(
            Descriptors.UncheckedValidation, Attributes.LocationOf(rule) ?? row.Locations[0], $"[{NameOf(rule)}]", member.Symbol.Name,
            reason, wayOut);

    // [DataType] only chooses an input control.
    public static bool Decides(AttributeData attribute) =>
        IsValidation(attribute.AttributeClass) && !attribute.AttributeClass.Is(RowShape.Annotations, "DataTypeAttribute");

    public static string Describe(MemberAttribute attribute)
    {
        var arguments = LateLimitsOf(attribute) is { } late
            ? late.Positional.Concat(
                Options.Where(option => late.Find(option) is not null).Select(option => $"{option} = {late.Named(option)}"))
            : attribute.Data.Arguments().Where(static value => value.Kind != TypedConstantKind.Type)
                .Select(static value => Literal(value.Value) ?? "null")
                .Concat(attribute.Data.NamedArguments.Where(static given => Options.Contains(given.Key))
                    .Select(static given => $"{given.Key} = {Literal(given.Value.Value)}")
                    .OrderBy(static text => text, StringComparer.Ordinal));
        return $"{NameOf(attribute.Data)}({string.Join(", ", arguments)})";
    }

    private static string? Translate(string name, MemberAttribute attribute, ITypeSymbol type, string pattern, bool isFormer)
    {
        var (data, late) = (attribute.Data, LateLimitsOf(attribute));
        var mayBeNull = type.IsReferenceType || !SymbolEqualityComparer.Default.Equals(type, WithoutNullable(type));
        var isText = type.SpecialType == SpecialType.System_String;
        var limits = late?.Values
            ?? [.. data.Arguments().Select(static argument => argument.Value).OfType<int>().Select(static limit => Literal(limit)!)];
        var least = late is null ? Literal(data.Named("MinimumLength") as int?) : late.Named("MinimumLength");
        return (name, limits) switch
        {
            ("Required", _) when isText && late?.Named("AllowEmptyStrings") is { } isAllowed =>
                $"{isAllowed} ? value is not null : !string.IsNullOrWhiteSpace(value)",
            ("Required", _) when isText && data.Named("AllowEmptyStrings") is not true => "!string.IsNullOrWhiteSpace(value)",
            ("Required", _) => mayBeNull ? "value is not null" : "true",
            ("AllowedValues" or "DeniedValues", _) when late is not null => AsksAttribute(late.Positional),
            ("AllowedValues", _) => IsAmong(data),
            ("DeniedValues", _) => $"!({IsAmong(data)})",
            ("StringLength", [var most]) when isText => OrNull(HasLength(type, least ?? "0", most)),
            ("MinLength", [var fewest]) => OrNull(HasLength(type, fewest, Longest)),

            // A maximum of -1 allows any length.
            ("MaxLength", [var most]) when late is not null => OrNull(HasLength(type, "0", $"unchecked((uint){most})")),
            ("MaxLength", _) => OrNull(HasLength(type, "0", limits is [var most] && most[0] != '-' ? most : Longest)),
            ("Length", [var fewest, var most]) => OrNull(HasLength(type, fewest, most)),
            ("Range", _) => OrNull(RangeRule.ConditionOf(attribute, WithoutNullable(type), isFormer)),
            ("RegularExpression", [_]) when isText && late is not null => $"{pattern} is null || {Matches(pattern)}",
            ("RegularExpression", _) when isText && data.ConstructorArguments is [{ Value: string text }]
                && LinearPatterns.IsSupported(text) =>
                Matches($"({pattern} ??= {TableTypes.Code}CreatePattern({Literal(text)}))"),
            ("EmailAddress", _) when isText =>
                OrNull(@"value.Split('@') is [{ Length: > 0 }, { Length: > 0 }] && !value.Contains('\r') && !value.Contains('\n')"),

            // These three only look at the characters.
            ("Url" or "Phone" or "CreditCard", _) when isText => AsksAttribute([]),
            _ => null,
        };

        string? OrNull(string? condition) => mayBeNull && condition is not null ? $"value is null || ({condition})" : condition;

        string AsksAttribute(IEnumerable<string> arguments) =>
            $"new {TypeNames.InCode(data.AttributeClass!)}({string.Join(", ", arguments)}).IsValid(value)";
    }

    private static string IsAmong(AttributeData attribute) => string.Join(
        " || ", attribute.Arguments().Select(static value => $"object.Equals(value, {AttributeCode.Of(value)})").DefaultIfEmpty("false"));

    private static string? HasLength(ITypeSymbol type, string least, string most)
    {
        var length = type switch
        {
            IArrayTypeSymbol or { SpecialType: SpecialType.System_String } => "value.Length",
            _ when type.Is("System.Collections.Immutable", "ImmutableArray`1") => "value.AsSpan().Length",
            _ when type.AllInterfaces.Append(type).Any(static face => face.Is("System.Collections.Generic", "IReadOnlyCollection`1")) =>
                "value.Count",
            _ => null,
        };
        return length is null ? null : $"{length} >= {least} && {length} <= {most}";
    }

    private static string Matches(string regex) => $"string.IsNullOrEmpty(value) || {regex}.Match(value).Length == value.Length";
}
