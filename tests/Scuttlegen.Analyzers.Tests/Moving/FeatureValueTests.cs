using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Moving;

/// <summary>A store begins with the values of its Fluxor feature, or the build says that it does not.</summary>
public sealed class FeatureValueTests
{
    private const string Plain = "record Basket(ImmutableList<string> Items);";

    private const string Named = "record Basket(ImmutableList<string> Items, string Owner)";

    private const string Factory = """[FeatureState(CreateInitialStateMethodName = "Make")] """;

    private const string Feature = """
        class BasketFeature : Feature<Basket>
        {
            public override string GetName() => "Basket";
            protected override Basket GetInitialState()
        """;

    [Theory]
    [InlineData(Plain + Feature + """ => new(["bread"]); }""")]
    [InlineData(Plain + Feature + """ { return Fill.Usual; } } static class Fill { public static Basket Usual => new(["bread"]); }""")]
    [InlineData("""[FeatureState] record Basket(ImmutableList<string> Items) { private Basket() : this(["bread"]) { } }""")]
    [InlineData(Factory + """record Basket(ImmutableList<string> Items) { private static Basket Make() => new(["bread"]); }""")]
    [InlineData(Factory + """record Basket { public ImmutableList<string> Items { get; init; } = []; """
        + """private static Basket Make() => new() { Items = ["bread"] }; }""")]
    public Task A_value_that_the_generator_would_replace_is_reported_and_fixed(string types) =>
        Create(types).AssertFixGivesAsync(RuleIds.IgnoredInitial, "bread");

    [Fact]
    public Task A_slice_is_reported_and_fixed() => Create(
        "record Pantry(Basket Basket) { public ImmutableList<string> Items => Basket.Items; }"
        + "record Basket(ImmutableList<string> Items) { public static Basket Empty => new([]); }"
        + Feature + """ => new(["bread"]); }""",
        root: "Pantry").AssertFixGivesAsync(RuleIds.IgnoredInitial, "bread");

    [Theory]
    [InlineData(Named + ";" + Feature + """ => new(["bread"], ""); }""")]
    [InlineData(Factory + Named + """{ private static Basket Make() => new(["bread"], ""); }""")]
    [InlineData("[FeatureState] " + Named + """{ private Basket() : this(["bread"], "") { } }""")]
    public async Task The_fix_for_a_missing_initial_state_keeps_the_value(string types)
    {
        var application = Create(types);
        Assert.DoesNotContain(await application.FindAsync(), static found => found.Id == RuleIds.IgnoredInitial);
        await application.FixAllAsync("SCUT0009");
        await application.AssertCleanAsync();
        Assert.Equal("bread", await application.RunAsync());
    }

    [Theory]
    [InlineData(Plain, "new([bread])", RuleIds.IgnoredInitial)]
    [InlineData(Named + ";", """new([bread], "")""", "SCUT0009")]
    public async Task Code_that_cannot_be_moved_is_not_replaced_by_empty_values(string state, string value, string rule) =>
        Assert.Empty(await Create(state + Feature + $$"""{ var bread = "bread"; return {{value}}; } }""").OffersAsync(rule));

    [Theory]
    [InlineData(Plain + Feature + " => new([]); }")]
    [InlineData(Plain + Feature + " => new Basket(Items: ImmutableList<string>.Empty); }")]
    [InlineData("[FeatureState] record Basket(ImmutableList<string> Items) { private Basket() : this([]) { } }")]
    [InlineData("""[FeatureState] record Basket(ImmutableList<string> Items) { public Basket() : this(["bread"]) { } }""")]
    [InlineData("""record Basket(ImmutableList<string> Items) { private Basket() : this(["bread"]) { } }""")]
    [InlineData("record Basket(ImmutableList<string> Items) { public static Basket Initial => new([]); }"
        + Feature + """ => new(["bread"]); }""")]
    public Task An_equal_value_or_a_chosen_one_is_not_reported(string types) => Create(types).AssertCleanAsync();

    [Fact]
    public async Task The_finding_is_a_warning_that_names_the_feature()
    {
        var all = await Create(Plain + Feature + """ => new(["bread"]); }""").FindAsync();
        var finding = Assert.Single(all, static found => found.Id == RuleIds.IgnoredInitial);
        var message = finding.GetMessage(CultureInfo.InvariantCulture);
        Assert.Contains("'BasketFeature.GetInitialState()', because only Fluxor calls it", message, StringComparison.Ordinal);
        Assert.Equal(Microsoft.CodeAnalysis.DiagnosticSeverity.Warning, finding.Severity);
    }

    private static Application Create(string types, string root = "Basket")
    {
        var text = $$"""
            using System.Collections.Immutable; using System.Threading.Tasks; using Fluxor; using Scuttlegen;
            {{types}}
            [GossipAction] sealed partial record Looked;
            [GossipStore(typeof({{root}}))] sealed partial class Shop { [Reducer] public static Basket On(Basket s, Looked a) => s; }
            static class Run
            {
                public static async Task<string> Go()
                {
                    await using var shop = await Shop.OpenAsync();
                    return string.Join(",", shop.State.Items);
                }
            }
            """;
        return new Application([("App.cs", text)], MetadataReference.CreateFromFile(typeof(Fluxor.IFeature).Assembly.Location));
    }
}
