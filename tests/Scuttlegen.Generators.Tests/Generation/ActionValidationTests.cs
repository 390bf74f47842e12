using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>The table of a store finds the broken validation attributes of its actions.</summary>
public sealed class ActionValidationTests
{
    private const string Store = """
        public sealed record S(int V = 0);
        [GossipStore(typeof(S))] public sealed partial class TheStore { [Reducer] public static S On(S state, A action) => state; }
        public static class Program
        {
            public static Task<string> Run() => Task.FromResult(Check<TheStore>(Cases.All));

            static string Check<T>(A[] actions) where T : Scuttlegen.Runtime.ITableSource<S> => string.Join('|', actions.Select(action =>
                T.CreateTable().FindBrokenRule(0, action)?.Split('.') is [var type, var member, var rule]
                    ? $"{type}.{member}.{rule}: {T.CreateTable().MessageOf(new(type, member, rule))}"
                    : "valid"));
        }
        """;

    private const string Line = """
        public sealed record Line([Range(1, 9, ErrorMessage = "{0} is bad."), Display(Name = "Count")] int Amount) : Shape;
        [GossipUnion(typeof(Line), typeof(Dot))] public abstract record Shape;
        public sealed record Dot : Shape;
        public readonly record struct Box(Line? Line);
        public sealed record Tree(ImmutableList<Tree> Children, Line? Line) { public Tree Mirrored => new(Children, Line); }
        [GossipAction] public sealed partial record Inner(Line Line);
        """;

    private const string Roles = "public sealed record S(AccessControl Access, int V = 0);";

    [Theory]
    [InlineData("Line", "new(N)")]
    [InlineData("Line[]", "[new(1), new(N)]")]
    [InlineData("ImmutableArray<Box?>", "[null, new Box(null), new Box(new(N))]")]
    [InlineData("Dictionary<string, List<Line>>", "new() { [\"a\"] = [new(N)] }")]
    [InlineData("(int Id, Line Line)?", "(1, new(N))")]
    [InlineData("IReadOnlyList<Shape>", "[new Dot(), new Line(N)]")]
    [InlineData("Tree", "new([new([new([], new(N))], null)], null)")]
    [InlineData("Inner", "new(new(N))")]
    public async Task A_rule_is_found_at_any_depth(string type, string value)
    {
        var cases = string.Join(", ", new[] { "9", "10" }.Select(amount => $"new({value.Replace("N", amount)})"));
        var build = await Build.Of($"{Line} [GossipAction] public sealed partial record A({type} Held); {Store} {Cases(cases)}");

        Assert.DoesNotContain(build.Findings, static found => found.Id == "SCUT0051");
        Assert.Equal("valid|Line.Amount.Range: Count is bad.", await build.Run());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Parameters_properties_and_base_records_have_rules(bool isOfLibrary)
    {
        const string Action = """
            public abstract record Named([Required(ErrorMessage = "a")] string Name);
            [GossipAction] public sealed partial record A(string Name, [RegularExpression("x+", ErrorMessage = "b")] string Code)
                : Named(Name)
            {
                [Range(typeof(decimal), "0.5", "2", ErrorMessage = "c")] public decimal Price { get; init; } = 1;
            }
            """;
        var cases = Cases("""new("n", "x"), new(" ", "x"), new("n", "y"), new("n", "x") { Price = 0.4m }""");
        var library = isOfLibrary ? await Build.Of(Action, name: "Library") : null;
        var build = await Build.Of((isOfLibrary ? "" : Action) + Store + cases, library: library);

        Assert.Equal("valid|A.Name.Required: a|A.Code.RegularExpression: b|A.Price.Range: c", await build.Run());
    }

    [Fact]
    public async Task An_old_action_must_meet_the_rules_of_the_one_that_it_becomes()
    {
        var build = await Build.Of(Store.Replace("S state, A action", "S state, B action") + Cases("new(1), new(5)") + """
            [GossipAction] public sealed partial record A(int Pairs);
            [GossipAction] public sealed partial record B([Range(1, 9, ErrorMessage = "no")] int Amount);
            public static class Old { [Upcast] public static B From(A old) => new(2 * old.Pairs); }
            """);

        Assert.Equal("valid|B.Amount.Range: no", await build.Run());
    }

    [Theory]
    [InlineData("([Range(1, 9)] int X);", "", "", null)]
    [InlineData("([Range(1, 9)] int X);", Roles, ", HasAuthority = true", null)]
    [InlineData("([Display(Name = \"X\"), DataType(DataType.Date)] string X);", Roles, "", null)]
    [InlineData("([Range(1, 9)] int X);", Roles, "", "dishonest peer")]
    [InlineData("([FileExtensions] string X);", "", "", "no deterministic check")]
    [InlineData("{ public A([Range(1, 9)] int x) => X = x; public int X { get; } }", "", "", "exact names")]
    [InlineData(
        "(int X) : IValidatableObject { public IEnumerable<ValidationResult> Validate(ValidationContext c) => []; }", "", "", "culture")]
    [InlineData("([Range(1, Limits.Most)] int X);", "", "", "another source generator")]
    public async Task Only_rules_that_a_peer_can_pass_are_reported(string action, string state, string options, string? reason)
    {
        var store = Store.Replace("typeof(S)", "typeof(S)" + options);
        if (state.Length > 0) store = store.Replace("public sealed record S(int V = 0);", state);
        var build = await Build.Of(
            $"[GossipAction] public sealed partial record A{action} {store} {Cases("")}",
            late: "static class Limits { public const int Most = 9; }");

        var found = build.Messages.Where(static message => message.StartsWith("SCUT0051", StringComparison.Ordinal));
        if (reason is null) Assert.Empty(found);
        else Assert.Contains(reason, Assert.Single(found));
    }

    private static string Cases(string actions) => $"static class Cases {{ public static A[] All => [{actions}]; }}";
}
