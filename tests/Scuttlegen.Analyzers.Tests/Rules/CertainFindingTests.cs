using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class CertainFindingTests
{
    [Theory]
    [InlineData(RuleIds.DiscardedResult, "options.AllowUnsigned()", "Configure(options)")]
    [InlineData(RuleIds.IgnoredInitial, "Initial()", "Default")]
    [InlineData(RuleIds.StructDefaults, "int Lives", "int Score, int Lives")]
    [InlineData(RuleIds.AccessReplaced, "=> Board.Initial;", "{ var next = Board.Initial; return next; }")]
    public async Task Only_a_certain_finding_is_an_error(string rule, string certain, string uncertain)
    {
        var source = RulePages.Examples(rule, "Violation")[0];
        Assert.Equal(DiagnosticSeverity.Error, await SeverityAsync(source));
        Assert.Equal(DiagnosticSeverity.Warning, await SeverityAsync(source.Replace(certain, uncertain, StringComparison.Ordinal)));
    }

    /// <summary>A reducer that has written a log must stay as it is, so its author must be able to accept the finding.</summary>
    [Theory, AllCases]
    [InlineData(RuleIds.DiscardedResult)]
    [InlineData(RuleIds.CapturedCall)]
    [InlineData(RuleIds.RuntimeVersion)]
    [InlineData(RuleIds.DotCollision)]
    [InlineData(RuleIds.IgnoredInitializer, "[GossipStore(typeof(Poll))] public sealed partial class Polls;")]
    [InlineData(RuleIds.IgnoredInitial)]
    [InlineData(RuleIds.StructDefaults)]
    [InlineData(RuleIds.AccessReplaced)]
    public async Task A_pragma_at_its_line_suppresses_the_error(string rule, string store = "")
    {
        var lines = (RulePages.Examples(rule, "Violation")[0] + store).Split('\n');
        var errors = await FindAsync();
        Assert.NotEmpty(errors);
        Assert.All(errors, static found => Assert.Equal(DiagnosticSeverity.Error, found.Severity));

        foreach (var line in errors.Select(static found => Analysis.LineOf(found) - 1).Distinct())
            lines[line] = $"#pragma warning disable {rule}\n{lines[line]}\n#pragma warning restore {rule}";
        Assert.Empty(await FindAsync());

        async Task<List<Diagnostic>> FindAsync()
        {
            var build = Programs.Compile(("Test.cs", string.Join('\n', lines))).WithAnalyzers(Analysis.Analyzers);
            return [.. (await build.GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken)).Where(found => found.Id == rule)];
        }
    }

    private static async Task<DiagnosticSeverity> SeverityAsync(string source) =>
        Assert.Single(await Analysis.RunAsync(Programs.Compile(("Test.cs", source)))).Severity;
}
