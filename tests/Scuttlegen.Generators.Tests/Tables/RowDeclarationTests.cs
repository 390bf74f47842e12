using System.Diagnostics.CodeAnalysis;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Tables;

/// <summary>Unusual declarations of rows compile, and the build says which of their parts have no effect.</summary>
public sealed class RowDeclarationTests
{
    private const string Row = "[Row] public sealed partial record Review";
    private const string Members = "public int Id { get; init; } public int Stars { get; init; }";
    private const string Body = $"=> (Id, Stars) = (id, stars); {Members}";
    private const string RuleOnParameter = $"{Row} {{ public Review(int id, [Range(1, 5)] int stars) {Body} }}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(RuleOnParameter)]
    [InlineData($"{Row} {{ public Review(int id, [System.ComponentModel.ReadOnly(true)] int stars) {Body} }}")]
    [InlineData($"{Row}(int Id, int Stars) {{ public Review([Range(1, 5)] int rating) : this(0, rating) {{ }} }}")]
    [InlineData($"{Row}(int Id, [Range(1, 9)] int Stars) {{ public Review([Range(1, 5)] int stars) : this(0, stars) {{ }} }}")]
    [InlineData($"{Row}(int Id, [field: Range(1, 5)] int Stars);")]
    [InlineData($"{Row}(int Id, int Stars) : B(Id, Stars); public record B {{ public B(int id, [Range(1, 5)] int stars) {Body} }}")]
    [InlineData($"{Row}(int Id, Part Part); public sealed class Part {{ public Part(int id, [Range(1, 5)] int stars) {Body} }}")]
    [InlineData($"{Row}(int Id, Part Part); public sealed record Part([Range(1, 5)] int Stars);")]
    public async Task A_rule_that_no_guard_follows_is_reported_once(string source)
    {
        var found = Assert.Single((await Build.Of(source)).Findings);
        Assert.Equal(("SCUT0033", DiagnosticSeverity.Error), (found.Id, found.Severity));
    }

    [Fact]
    public async Task A_parameter_may_repeat_the_rule_of_its_member()
    {
        var build = await Build.Of(RuleOnParameter.Replace("public int Stars", "[Range(1, 5)] public int Stars", StringComparison.Ordinal));
        Assert.Empty(build.Messages);
    }

    [Fact]
    public async Task A_rule_on_a_parameter_rejects_no_update_that_a_release_accepted()
    {
        var build = await Build.Of(RuleOnParameter + """
            public sealed record Shop([EditedBy(AccessRole.Writer)] Table<int, Review> Reviews);
            [GossipStore(typeof(Shop), AllRulesSince = 1)] public sealed partial class ShopStore;
            public static class Program
            {
                public static async Task<string> Run()
                {
                    await using var store = await ShopStore.OpenAsync();
                    return store.CanDispatch(new Review(1, 9).PrepareAdd()) ? "accepted" : "rejected";
                }
            }
            """);
        Assert.Equal("accepted", await build.Run());
    }

    [Theory]
    [InlineData("Find", DiagnosticSeverity.Error)]
    [InlineData("ByStarsBetween", DiagnosticSeverity.Error)]
    [InlineData("Between", DiagnosticSeverity.Error)]
    [InlineData("GetType", DiagnosticSeverity.Error)]
    [InlineData("ReviewRowExtensions", DiagnosticSeverity.Error)]
    [InlineData("ByTextBetween", null)]
    [InlineData("Rows", null)]
    [InlineData("Edit", null)]
    public async Task An_index_whose_name_is_taken_is_reported(string name, DiagnosticSeverity? severity)
    {
        var build = await Build.Of($"""
            [SortedBy("Stars"), SortedBy("Text"), SortedBy("Likes", "Stars", Name = "{name}")]
            {Row}(int Id, int Stars, int Likes, string Text);
            """);
        Assert.Equal(severity is null ? [] : [$"SCUT0032 {severity}"], build.Findings.Select(found => $"{found.Id} {found.Severity}"));
    }

    [Theory]
    [InlineData(ReportDiagnostic.Default, DiagnosticSeverity.Error)]
    [InlineData(ReportDiagnostic.Info, DiagnosticSeverity.Info)]
    [InlineData(ReportDiagnostic.Suppress, null)]
    public async Task A_hidden_index_and_a_misplaced_rule_are_errors_unless_configured(ReportDiagnostic set, DiagnosticSeverity? severity)
    {
        var compilation = GeneratorRun.Compile(
            "global using System.ComponentModel.DataAnnotations; global using Scuttlegen.Tables;",
            $"""[SortedBy("Stars", Name = "Find")] {RuleOnParameter}""");
        var options = compilation.Options.WithGeneralDiagnosticOption(ReportDiagnostic.Default);
        var found = await compilation.WithOptions(options.WithSyntaxTreeOptionsProvider(new Preset(set)))
            .WithAnalyzers([new GossipAnalyzer()]).GetAnalyzerDiagnosticsAsync(Cancellation);
        Assert.Equal(severity is { } both ? [both, both] : [], found.Select(static finding => finding.Severity));
    }

    [Fact]
    public async Task Rows_whose_names_differ_only_in_nesting_get_a_class_each()
    {
        var build = await Build.Of("""
            public static partial class A
            {
                public static partial class B { [Row("one")] public sealed partial record C(int Id); }
                [Row("two")] public sealed partial record B_C(int Id);
                [Row] public sealed partial record Alone(int Id);
            }

            public static partial class A_B { [Row("three")] internal sealed partial record C(int Id); }
            [Row("four")] public sealed partial record A_B_C(int Id);
            public static class A_B_CRowExtensions_;
            public sealed record A_Alone;

            public sealed record Shop(
                [EditedBy(AccessRole.Writer)] Table<int, A.B.C> Nested, [EditedBy(AccessRole.Writer)] Table<int, A_B_C> Flat);

            [GossipStore(typeof(Shop))] public sealed partial class ShopStore
            {
                public static object[] Forms => [A_AloneRowExtensions.Edit(new(1)), A_B_CRowExtensions.Edit(new A_B_C(1))];
            }
            """);
        Assert.Empty(build.Messages);
    }

    [Fact]
    public void A_kept_driver_notices_a_new_row_with_the_same_class_name()
    {
        const string Mark = "[Scuttlegen.Tables.Row]";
        var before = GeneratorRun.Compile($"static partial class A {{ {Mark} internal sealed partial record B_C(int Id); }}");
        var added = GeneratorRun.Compile("", $"static partial class A_B {{ {Mark} internal sealed partial record C(int Id); }}");
        GeneratorRun.Driver().RunGenerators(before, Cancellation)
            .RunGeneratorsAndUpdateCompilation(before.AddSyntaxTrees(added.SyntaxTrees[1]), out var after, out _, Cancellation);
        GeneratorRun.AssertClean(after);
    }

    [Theory]
    [InlineData("Known((string?)null)", "text")]
    [InlineData("Known((object)\"x\")", "object")]
    [InlineData("Known((object?)null)", "object")]
    [InlineData("Known((Type)null!)", "type")]
    [InlineData("Known((string[]?)null)", "texts")]
    [InlineData("Known(new[] { \"x\", null })", "texts")]
    [InlineData("Known((object)-1)", "object")]
    [InlineData("Known(typeof(Secret))", "none")]
    [InlineData("Known(\"x\", Source = typeof(Secret))", "none")]
    public async Task The_form_repeats_an_attribute_with_the_same_constructor(string attribute, string constructor)
    {
        var build = await Build.Of($$"""
            public sealed class KnownAttribute : ValidationAttribute
            {
                public KnownAttribute(string? given) => ErrorMessage = "text";
                public KnownAttribute(string?[]? given) => ErrorMessage = "texts";
                public KnownAttribute(Type given) => ErrorMessage = "type";
                public KnownAttribute(object? given) => ErrorMessage = "object";
                public Type? Source { get; set; }
            }

            public abstract record Below { [{{attribute}}] public string Bank { get; init; } = ""; private sealed class Secret; }
            {{Row}}(int Id) : Below;
            public static class Program
            {
                public static Task<string> Run() => Task.FromResult(typeof(Review.FormModel).GetProperty("Bank")!
                    .GetCustomAttributes(false).OfType<KnownAttribute>().SingleOrDefault()?.ErrorMessage ?? "none");
            }
            """);
        Assert.StartsWith("SCUT0033", Assert.Single(build.Messages), StringComparison.Ordinal);
        Assert.Equal(constructor, await build.Run());
    }

    private sealed class Preset(ReportDiagnostic set) : SyntaxTreeOptionsProvider
    {
        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) => GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(
            SyntaxTree tree, string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic severity) =>
            TryGetGlobalDiagnosticValue("", cancellationToken, out severity);

        public override bool TryGetGlobalDiagnosticValue(
            string diagnosticId, CancellationToken cancellationToken, out ReportDiagnostic severity) =>
            (severity = diagnosticId is "SCUT0032" or "SCUT0033" ? set : default) != default;
    }
}
