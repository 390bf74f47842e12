using System.Globalization;
using System.Text.RegularExpressions;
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
    private const string Expressions = "global::System.Text.RegularExpressions.";

    public static bool IsValidation(ITypeSymbol? type) =>
        type is not null && (type.Is(RowShape.Annotations, "ValidationAttribute") || IsValidation(type.BaseType));

    public static List<ValidationRule> Of(ShapeMember member, Problems problems)
    {
        var rules = new List<ValidationRule>();
        foreach (var attribute in RowShape.AttributesOf(member).Where(Decides))
        {
            var name = NameOf(attribute);
            var pattern = "_patternOf" + member.Symbol.Name + Literal(rules.Count);
            var isKnown = attribute.AttributeClass.Is(RowShape.Annotations, name + "Attribute");
            if (isKnown && Translate(name, attribute, member.Type, pattern) is { } condition)
            {
                var field = name == "RegularExpression" ? $"private static {Expressions}Regex? {pattern};" : null;
                rules.Add(new ValidationRule(name, Describe(name, attribute), condition, field));
                continue;
            }

            problems.Add(Descriptors.UncheckedValidation, Attributes.LocationOf(attribute), $"[{name}]", member.Symbol.Name, name switch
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

    /// <summary>Reports the rules that stand elsewhere than on the members of a row.</summary>
    public static void ReportOthers(INamedTypeSymbol row, IEnumerable<ITypeSymbol> types, Problems problems)
    {
        const string Reason = "only the attributes of a row's own stored members become guards";
        foreach (var type in types.Where(static type => !TypeNames.Assembly(type).IsPlatform))
        {
            var members = RowShape.WithBases(type).SelectMany(static part => part.GetMembers()).OfType<IPropertySymbol>()
                .Where(property => property.SetMethod is null || !TableTypes.IsRow(type));
            foreach (var symbol in members.Append<ISymbol>(type))
            {
                foreach (var attribute in Attributes.OfMember(symbol).Where(Decides))
                    problems.Add(Descriptors.UncheckedValidation, row.Locations[0], $"[{NameOf(attribute)}]", symbol.Name, Reason);
            }

            if (type.AllInterfaces.Any(static contract => contract.Is(RowShape.Annotations, "IValidatableObject")))
                problems.Add(Descriptors.UncheckedValidation, row.Locations[0], "IValidatableObject", type.Name, Reason);
        }
    }

    // [DataType] only chooses an input control.
    private static bool Decides(AttributeData attribute) => attribute.AttributeConstructor is not null
        && IsValidation(attribute.AttributeClass) && !attribute.AttributeClass.Is(RowShape.Annotations, "DataTypeAttribute");

    private static string NameOf(AttributeData attribute) => Regex.Replace(attribute.AttributeClass!.Name, "Attribute$", "");

    private static string Describe(string name, AttributeData attribute)
    {
        var named = attribute.NamedArguments
            .Where(static given => given.Key is "AllowEmptyStrings" or "MinimumLength" or "MinimumIsExclusive" or "MaximumIsExclusive")
            .Select(static argument => $"{argument.Key} = {Literal(argument.Value.Value)}")
            .OrderBy(static text => text, StringComparer.Ordinal);
        var values = attribute.Arguments().Where(static value => value.Kind != TypedConstantKind.Type);
        return $"{name}({string.Join(", ", values.Select(static value => Literal(value.Value) ?? "null").Concat(named))})";
    }

    private static string? Translate(string name, AttributeData attribute, ITypeSymbol type, string pattern)
    {
        var inner = type.OriginalDefinition.SpecialType == SpecialType.System_Nullable_T ? ((INamedTypeSymbol)type).TypeArguments[0] : null;
        var mayBeNull = inner is not null || type.IsReferenceType;
        var isText = type.SpecialType == SpecialType.System_String;
        var arguments = attribute.Arguments().Select(static argument => argument.Value).ToArray();
        return (name, arguments) switch
        {
            ("Required", _) when isText && attribute.Named("AllowEmptyStrings") is not true => "!string.IsNullOrWhiteSpace(value)",
            ("Required", _) => mayBeNull ? "value is not null" : "true",
            ("AllowedValues", _) => IsAmong(attribute),
            ("DeniedValues", _) => $"!({IsAmong(attribute)})",
            ("StringLength", [int most]) when isText => OrNull(HasLength(type, attribute.Named("MinimumLength") as int? ?? 0, most)),
            ("MinLength", [int least]) => OrNull(HasLength(type, least, int.MaxValue)),
            ("MaxLength", _) => OrNull(HasLength(type, 0, arguments is [int most and >= 0] ? most : int.MaxValue)),
            ("Length", [int least, int most]) => OrNull(HasLength(type, least, most)),
            ("Range", [.., { } least, { } most]) => OrNull(IsInRange(attribute, inner ?? type, least, most)),
            ("RegularExpression", [string text]) when isText => Matches(text, pattern),
            ("EmailAddress", _) when isText =>
                OrNull(@"value.Split('@') is [{ Length: > 0 }, { Length: > 0 }] && !value.Contains('\r') && !value.Contains('\n')"),

            // These three only look at the characters.
            ("Url" or "Phone" or "CreditCard", _) when isText => $"new {TypeNames.InCode(attribute.AttributeClass!)}().IsValid(value)",
            _ => null,
        };

        string? OrNull(string? condition) => mayBeNull && condition is not null ? $"value is null || ({condition})" : condition;
    }

    private static string IsAmong(AttributeData attribute) => string.Join(
        " || ", attribute.Arguments().Select(static value => $"object.Equals(value, {AttributeCode.Of(value)})").DefaultIfEmpty("false"));

    private static string? HasLength(ITypeSymbol type, int least, int most)
    {
        var length = type switch
        {
            IArrayTypeSymbol or { SpecialType: SpecialType.System_String } => "value.Length",
            _ when type.Is("System.Collections.Immutable", "ImmutableArray`1") => "value.AsSpan().Length",
            _ when type.AllInterfaces.Append(type).Any(static face => face.Is("System.Collections.Generic", "IReadOnlyCollection`1")) =>
                "value.Count",
            _ => null,
        };
        return length is null ? null : $"{length} >= {Literal(least)} && {length} <= {Literal(most)}";
    }

    private static string? IsInRange(AttributeData attribute, ITypeSymbol type, object least, object most)
    {
        if (Bound(type, least) is not { } low || Bound(type, most) is not { } high) return null;
        var above = attribute.Named("MinimumIsExclusive") is true ? ">" : ">=";
        var below = attribute.Named("MaximumIsExclusive") is true ? "<" : "<=";
        return $"value {above} {low} && value {below} {high}";
    }

    private static string? Bound(ITypeSymbol type, object bound)
    {
        var culture = CultureInfo.InvariantCulture;
        var text = bound is double real ? real.ToString("R", culture) : Convert.ToString(bound, culture);
        if (type.SpecialType == SpecialType.System_DateTime || type.Is("System", "DateOnly"))
        {
            return DateTime.TryParseExact(text, "yyyy-MM-dd", culture, DateTimeStyles.None, out var date)
                ? $"new {TypeNames.InCode(type)}({date.ToString("yyyy, M, d", culture)})"
                : null;
        }

        if (!double.TryParse(text, NumberStyles.Float, culture, out var number)) return null;
        if (type.SpecialType is SpecialType.System_Single or SpecialType.System_Double) return Literal(number);
        if (type.SpecialType is < SpecialType.System_SByte or > SpecialType.System_Decimal) return null;

        // A decimal holds every integer exactly.
        return decimal.TryParse(text, NumberStyles.Float, culture, out var exact) ? Literal(exact)
            : number < 0 ? "decimal.MinValue" : "decimal.MaxValue";
    }

    private static string? Matches(string pattern, string field)
    {
        if (!LinearPatterns.IsSupported(pattern)) return null;
        const string Options = $"{Expressions}RegexOptions.NonBacktracking | {Expressions}RegexOptions.CultureInvariant";
        return $"string.IsNullOrEmpty(value) || ({field} ??= new({Literal(pattern)}, {Options}, {Expressions}Regex.InfiniteMatchTimeout))"
            + ".Match(value).Length == value.Length";
    }
}
