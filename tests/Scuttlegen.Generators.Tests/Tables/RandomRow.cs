using System.Globalization;
using System.Text;

namespace Scuttlegen.Generators.Tests.Tables;

/// <summary>A row with one validated member, written in one of the ways in which people write it, and a program that tries it.</summary>
internal sealed class RandomRow
{
    private const string Texts = "\"\", \" \", \"a\", \"ab\", \"abc\", \"abcd\", \"a@b\", \"ab\\n\"";
    private const string Decimals = "-0.4m, 0m, 0.0000000000000000000000000001m, 0.1m, 1m, 3m, 3.4m, 9.99m, 10m, decimal.MaxValue";

    // In a rule, «type value» is a constant.
    private static readonly string[] TextRules =
    [
        "Required(", "Required(AllowEmptyStrings = «bool true»", "StringLength(«int 3», MinimumLength = «int 2»", "MinLength(«int 2»",
        "MaxLength(«int 3»", "MaxLength(«int -1»", "Length(maximumLength: «int 3», minimumLength: «int 1»", "EmailAddress(",
        "RegularExpression(«string \"[a-c]{2,3}\"»", "AllowedValues(«string \"a\"», \"ab\"", "DeniedValues(«string \"abc\"»",
    ];

    private static readonly string[] NumberRules =
    [
        "Range(«double 0.1», «double 9.99»", "Range(«double double.Epsilon», double.MaxValue", "Range(-1.0, «double -double.Epsilon»",
        "Range(«double 0», «double 3», MinimumIsExclusive = «bool true», MaximumIsExclusive = true", "Range(«int 0», «int 3»",
    ];

    private static readonly Member[] Members =
    [
        new("string", Texts, TextRules),
        new("string?", "null, " + Texts, TextRules),
        new("int", "-1, 0, 1, 3, 4, 10", [.. NumberRules, "AllowedValues(«int 1», 3"]),
        new("int?", "null, -1, 0, 3, 4", [.. NumberRules, "Required("]),
        new("long", "-1, 0, 3, 4, 10, long.MaxValue", [.. NumberRules, "Range(typeof(long), «string \"0\"», \"3\""], "(1L << 53) + 1"),
        new("decimal", Decimals, [.. NumberRules, "Range(typeof(decimal), \"0.1\", «string \"9.99\"»"], "9.99000000000000000001m"),
        new("decimal?", "null, " + Decimals, NumberRules, "0.09999999999999999999m"),
        new("double", "-1, 0, double.Epsilon, 0.1, 3, 9.99, 10, double.NaN", NumberRules),
        new(
            "float", "-1, 0, float.Epsilon, 0.1f, 0.7f, float.BitIncrement(0.1f), float.BitDecrement(0.7f), 3, 9.99f",
            [
                .. NumberRules, "Range(typeof(float), \"0\", «string \"0.1\"»", "Range(typeof(float), «string \"0.7\"», \"3\"",
                "Range(typeof(float), \"0.1\", \"0.7\", MinimumIsExclusive = true, MaximumIsExclusive = «bool true»",
            ]),
        new("DateOnly", "new(2029, 12, 31), new(2030, 1, 1), new(2030, 1, 3)",
            ["Range(typeof(DateOnly), «string \"2030-01-01\"», \"2030-01-02\""]),
        new("ImmutableList<int>", "[], [1], [1, 2, 3, 4]", ["MinLength(«int 1»", "MaxLength(«int 3»"]),
    ];

    private static readonly string[] Messages =
    [
        "", "", "ErrorMessage = «string \"Wrong {0}\"»",
        "ErrorMessageResourceType = typeof(Strings), ErrorMessageResourceName = nameof(Strings.Wrong)",
    ];

    // {0} is the rule, {1} the member's type, and {2} more members.
    private static readonly (string Row, string Base)[] Places =
    [
        ("(int Id, [{0}] {1} V) {{ {2} }}", ""),
        ("(int Id, [property: {0}] {1} V) {{ {2} }}", ""),
        ("(int Id, [{0}][property: {0}] {1} V) {{ {2} }}", ""),
        ("(int Id, {1} V) {{ [{0}] public {1} V {{ get; init; }} = V; {2} }}", ""),
        ("(int Id, [{0}] {1} V) : Below(V) {{ {2} }}", "({1} V) {{ public int At {{ get; init; }} }}"),
        ("(int Id, {1} V) : Below(V) {{ {2} }}", "([property: {0}] {1} V);"),
        ("(int Id, {1} V) : Below {{ {2} }}", "{{ [{0}] public abstract {1} V {{ get; init; }} }}"),
        ("(int Id, {1} V) : Below {{ public override {1} V {{ get; init; }} = V; {2} }}",
            "{{ [{0}] public virtual {1} V {{ get; init; }} = default!; }}"),
    ];

    private static readonly string[] Extras =
        ["", "public R() : this(0, default({0})!) {{ }}", "[Obsolete(\"Retired.\", error: true)] public string? Old {{ get; init; }}"];

    private readonly Random _random;
    private readonly StringBuilder _constants = new();

    public RandomRow(Random random, string name)
    {
        (_random, Name) = (random, name);
        var member = Pick(Members);
        var (template, message, place) = (Pick(member.Rules), Pick(Messages), Pick(Places));
        var rule = Fill(template + (message.Length == 0 || template.EndsWith('(') ? "" : ", ") + message + ")");
        var isBaseElsewhere = place.Base.Length > 0 && random.Next(5) == 0;
        var hasAllRules = random.Next(3) > 0;
        IsInLibrary = random.Next(3) == 0;
        MayBeReported = !hasAllRules
            || (isBaseElsewhere && (_constants.Length > 0 || message.Contains("typeof", StringComparison.Ordinal)));

        var below = place.Base.Length == 0 ? "" : "public abstract record Below" + Format(place.Base, rule, member.Type);
        Declarations = $$"""
            using {{name}}Late;
            namespace {{name}}.Bases { {{(isBaseElsewhere ? below : "")}} }
            namespace {{name}}
            {
                using Bases;
                {{(isBaseElsewhere ? "" : below)}}
                [Row] public sealed partial record R{{Format(place.Row, rule, member.Type, Format(Pick(Extras), member.Type))}}
                {{(random.Next(4) == 0 ? "public static class RRowExtensions;" : "")}}
                public sealed record Control([property: {{rule}}] {{member.Type}} V);
            }
            """;
        Late = $$"""
            namespace {{name}}Late
            {
                public static class Limits { {{_constants}} }
                public static class Strings { public static string Wrong => "Falsch {0}"; }
            }
            """;

        // By itself, Validator rounds a value to the type of the bounds.
        var isControlExact = member.Type.StartsWith("int", StringComparison.Ordinal)
            || !template.StartsWith("Range(«int", StringComparison.Ordinal);
        Program = $$"""
            namespace {{name}};
            public sealed record S([EditedBy(AccessRole.Writer)] Table<int, R> Rows);
            [GossipStore(typeof(S){{(hasAllRules ? ", AllRulesSince = 1" : "")}})] public sealed partial class TheStore;
            public static class Program
            {
                public static async Task<string> Run()
                {
                    await using var store = await TheStore.OpenAsync();
                    {{member.Type}}[] ordinary = [{{member.Values}}], precise = [{{member.PreciseValue}}];
                    foreach (var value in ordinary.Concat(precise))
                    {
                        var (row, errors) = (new R(1, value), new List<ValidationResult>());
                        var (form, control) = (row.Edit(), new Control(value));
                        var isValid = Validator.TryValidateObject(form, new(form), errors, true);
                        if (isValid != store.CanDispatch(row.PrepareAdd(), out var cause)) return $"'{value}': the form says {isValid}";
                        if (cause?.As<BrokenRule>()!.GetMessage<R>() != errors.SingleOrDefault()?.ErrorMessage)
                            return $"'{value}': another message";
                        var isCompared = {{(isControlExact ? "!precise.Contains(value)" : "false")}};
                        if (isCompared && isValid != Validator.TryValidateObject(control, new(control), null, true))
                            return $"'{value}': not as declared";
                    }

                    return "";
                }
            }
            """;
    }

    /// <summary>Its namespace.</summary>
    public string Name { get; }

    public bool IsInLibrary { get; }

    /// <summary>Whether the store may have a reason not to enforce the rule.</summary>
    public bool MayBeReported { get; }

    public string Declarations { get; }

    /// <summary>The code that another generator adds beside the declarations.</summary>
    public string Late { get; }

    /// <summary>A store, and a method that returns the first value on which it disagrees with the form.</summary>
    public string Program { get; }

    private static string Format(string template, params object[] parts) => string.Format(CultureInfo.InvariantCulture, template, parts);

    private T Pick<T>(T[] choices) => choices[_random.Next(choices.Length)];

    /// <summary>Writes each constant as its value, or as a name that another generator declares.</summary>
    private string Fill(string rule) => string.Concat(rule.Split('«', '»').Select((part, i) =>
    {
        if (i % 2 == 0 || part.Split(' ', 2) is not [var type, var value]) return part;
        if (_random.Next(3) > 0) return type == "double" ? $"(double){value}" : value;
        _constants.Append(CultureInfo.InvariantCulture, $"public const {type} C{i} = {value}; ");
        return Format("Limits.C{0}", i);
    }));

    /// <param name="PreciseValue">A value that a double cannot hold.</param>
    private sealed record Member(string Type, string Values, string[] Rules, string PreciseValue = "");
}
