using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class CertainFindingTests
{
    [Theory]
    [InlineData(RuleIds.DiscardedResult, "options.AllowUnsigned()", "Configure(options)")]
    [InlineData(RuleIds.IgnoredInitial, "Initial()", "Default")]
    [InlineData(RuleIds.StructDefaults, "int Lives", "int Score, int Lives")]
    [InlineData(RuleIds.AccessReplaced, "=> Board.Initial;", "{ var next = Board.Initial; return next; }")]
    public async Task The_level_raises_only_a_certain_finding(string rule, string certain, string uncertain)
    {
        var source = RulePages.Examples(rule, "Violation")[0];
        Assert.Equal(DiagnosticSeverity.Warning, await SeverityAsync(source, "0.6"));
        Assert.Equal(DiagnosticSeverity.Error, await SeverityAsync(source, "0.7"));
        Assert.Equal(DiagnosticSeverity.Warning, await SeverityAsync(source.Replace(certain, uncertain, StringComparison.Ordinal), "0.7"));
    }

    private static async Task<DiagnosticSeverity> SeverityAsync(string source, string level)
    {
        var settings = ProjectSettings.Of(new() { ["build_property.ScuttlegenCheckLevel"] = level });
        return Assert.Single(await Analysis.RunAsync(Programs.Compile(("Test.cs", source)), settings)).Severity;
    }
}
