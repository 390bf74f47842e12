using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Upgrades;

/// <summary>Compares this checkout's findings with those of each release, at each of its levels. An upgrade must fail no build.</summary>
public sealed class FindingsComparison(ITestOutputHelper output)
{
    private const string Advice = "Below the check level of its release, a new finding of an older rule must be SCUT0050: report it with "
        + "NewFindings.ReportSince, or ask Pass.Includes before the rule sees more. A new rule must be at most a warning there.";

    [Fact, Slow]
    public Task The_corpus_gets_no_new_finding() => CompareAsync(SampleProjects.OfCorpus(), leastCompared: 1600);

    [Fact, Slow]
    public Task The_examples_of_the_rules_get_no_new_finding() => CompareAsync(SampleProjects.OfRulePages(), leastCompared: 250);

    [Fact, Slow]
    public Task The_cases_of_all_places_get_no_new_finding() => CompareAsync(SampleProjects.OfPlaces(), leastCompared: 330);

    [Fact, Slow]
    public Task Findings_that_a_release_added_are_not_new_below_its_level() =>
        CompareAsync(SampleProjects.OfAddedFindings(), leastCompared: 10);

    private async Task CompareAsync(IEnumerable<SampleProject> projects, int leastCompared)
    {
        var releases = Toolkit.Baselines.Select(Toolkit.Released).ToList();
        var upgrades = new List<Upgrade>();
        foreach (var project in projects)
        {
            var now = new Dictionary<string, List<Diagnostic>>();
            foreach (var level in releases[^1].Levels)
                now[level] = await SampleBuild.RunAsync(project, Toolkit.Current, level);
            foreach (var release in releases)
                upgrades.AddRange(await UpgradeAsync(project, release, now));
        }

        var totals = upgrades.GroupBy(static upgrade => upgrade.Name).ToList();
        foreach (var total in totals)
        {
            var leftOut = string.Join(", ", total.SelectMany(static upgrade => upgrade.LeftOut));
            output.WriteLine($"{total.Key}: {total.Sum(static upgrade => upgrade.Compared)} programs; left out for newer API: [{leftOut}]");
        }

        var faults = upgrades.SelectMany(static upgrade => upgrade.Faults).ToList();
        Assert.True(faults.Count == 0, $"{Advice}\n{string.Join('\n', faults)}");
        Assert.NotEmpty(totals);
        Assert.All(totals, total => Assert.InRange(total.Sum(static upgrade => upgrade.Compared), leastCompared, int.MaxValue));
    }

    /// <summary>
    /// A level of a release includes its earlier ones, so a finding that it had at a lower level is not new. The release builds the project
    /// again only if such findings do not cover those of this checkout. That saves most of its builds.
    /// </summary>
    private static async Task<List<Upgrade>> UpgradeAsync(SampleProject project, Toolkit release, Dictionary<string, List<Diagnostic>> now)
    {
        var upgrades = new List<Upgrade>();
        List<Diagnostic>? then = null;
        foreach (var level in release.Levels)
        {
            var upgrade = then is null ? null : new Upgrade(project, release, level, then, now[level]);
            if (upgrade is not { Faults: [] })
            {
                then = await SampleBuild.RunAsync(project, release, level);
                upgrade = new Upgrade(project, release, level, then, now[level]);
            }

            upgrades.Add(upgrade);
        }

        return upgrades;
    }
}
