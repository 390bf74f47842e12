using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>
/// The programs in <c>Corpus/Added</c> have findings that a release added to an older rule. Each begins with <c>// since 0.8</c>, or the
/// level of another release, and marks the lines of these findings with their ids.
/// </summary>
public sealed class AddedFindingTests
{
    private const string Since = "// since ";

    public static TheoryData<string> Files => Corpus.Files("Added");

    [Theory]
    [MemberData(nameof(Files))]
    public async Task A_finding_has_the_id_of_its_rule_from_the_level_of_its_release_on(string file)
    {
        var source = Corpus.Read(file);
        var level = source[Since.Length..source.IndexOf(':', StringComparison.Ordinal)];
        Analysis.AssertMarked(source, await FindAsync(file, level));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Below_that_level_it_has_the_shared_id_and_names_its_rule(string file)
    {
        var source = Corpus.Read(file);
        var level = source[Since.Length..source.IndexOf(':', StringComparison.Ordinal)];
        var below = await FindAsync(file, $"0.{Toolkit.NumberOf(level) - 1}");

        Assert.All(below, static found => Assert.Equal((RuleIds.NewFinding, DiagnosticSeverity.Warning), (found.Id, found.Severity)));
        Assert.Equal(
            (await FindAsync(file, level)).Select(static found => (found.Location.SourceSpan, found.Id)),
            below.Select(static found => (found.Location.SourceSpan, found.Properties[EffectRule.RuleProperty]!)));
    }

    private static async Task<List<Diagnostic>> FindAsync(string file, string level)
    {
        var found = await SampleBuild.RunAsync(SampleProjects.OfFile(file), Toolkit.Current, level);
        return [.. found.Where(static one => one.Severity >= DiagnosticSeverity.Warning).OrderBy(Analysis.LineOf)];
    }
}
