using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests;

/// <summary>
/// An editor shows findings where the reducer leads to them, and a build at their causes; neither may be silent where the other speaks.
/// </summary>
public sealed class CorpusBuilds
{
    // Nearly all pure programs are silent either way.
    private const int PurePerChecked = 5;

    private static readonly IReadOnlyList<string[]> Groups =
    [
        // The strict preset applies to a whole compilation.
        .. Corpus.AllFiles.Where(static (file, i) => file.StartsWith("Impure/", StringComparison.Ordinal) || i % PurePerChecked == 0)
            .GroupBy(static file => Corpus.IsStrict(Corpus.Read(file))).SelectMany(CorpusGroups.Of),
    ];

    public static TheoryData<int> GroupNumbers => [.. QuickRun.Sample(Enumerable.Range(0, Groups.Count))];

    [Theory, Slow]
    [MemberData(nameof(GroupNumbers))]
    public async Task A_build_reports_the_rules_that_an_editor_shows(int group)
    {
        var sources = Groups[group].Select(static (file, i) => (file, CorpusGroups.Apart(Corpus.Read(file), i))).ToArray();
        var compilation = Programs.Compile(sources);
        if (Corpus.IsStrict(Corpus.Read(Groups[group][0])))
            compilation = Presets.Apply("Strict", compilation);
        var live = await Analysis.RunAsync(compilation, analyzers: [new EffectAnalyzer()]);
        var built = await Analysis.BuildAsync(compilation);
        Assert.Equal(RulesByFile(live), RulesByFile(built));
        var distinct = built.DistinctBy(static found =>
            (found.Location.SourceTree, Analysis.LineOf(found), found.Id, found.GetMessage(null)));
        Assert.Equal(built.Length, distinct.Count());
    }

    private static IEnumerable<string> RulesByFile(IEnumerable<Diagnostic> found) =>
        found.Select(static one => $"{one.Location.SourceTree!.FilePath}: {one.Id}").Distinct().Order(StringComparer.Ordinal);
}
