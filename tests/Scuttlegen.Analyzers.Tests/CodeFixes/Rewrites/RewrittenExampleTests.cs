using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes.Rewrites;

/// <summary>
/// On a rewritten example, a fix declines, or its result compiles, keeps comments and inactive code, has fewer findings, and runs as
/// before. If it is meant to change the result, or the example does not compile, the result does not depend on the spelling.
/// <c>SCUTTLEGEN_REWRITES=30</c> tries that many seeded combinations for each example.
/// </summary>
public sealed class RewrittenExampleTests
{
    private static readonly FixExample[] Examples = [.. RunningExamples.All, .. FixExamples.Safe, .. FixExamples.NeedChoice];

    public static TheoryData<string, string, int> Rows => [.. Examples.Select(static (one, row) => (one.Fix, one.Rule, row))];

    [Theory, Slow]
    [MemberData(nameof(Rows))]
    public async Task A_fix_is_right_or_declines(string fix, string rule, int row)
    {
        var original = Examples[row].Open();
        var trial = new FixTrial(Examples[row]);
        await trial.CheckAsync("no rewrite", original, meansTheSame: true);
        Assert.True(trial is { Tried: 1, Declined: 0 }, $"{fix} has no finding of {rule}, or no offer for it.");

        // The combinations of a small example may leave nothing to compare.
        var further = Spellings.All.TakeWhile(_ => trial.Compared == 0).Select(static one => (new[] { one }, (Random?)null));
        foreach (var (rewrites, random) in ListCombinations(row, runs: row < RunningExamples.All.Length).Concat(further))
        {
            var program = original;
            foreach (var rewrite in rewrites)
                program = await rewrite.ApplyAsync(program, random);
            var name = string.Join(", ", rewrites.Select(static rewrite => rewrite.Name));
            if (program != original)
                await trial.CheckAsync(name, program, rewrites.All(Spellings.All.Contains));
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{fix} declined {trial.Declined} of {trial.Tried} programs.");
        Assert.True(trial.Faults.Count == 0, string.Join("\n\n", trial.Faults));
        Assert.True(trial.Compared > 0, $"No result of {fix} was compared.");
    }

    private static IEnumerable<(Rewrite[] Rewrites, Random? Places)> ListCombinations(int row, bool runs)
    {
        var asked = int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_REWRITES"), out var count);
        var isWhole = asked || QuickRun.IsLong;

        // In the suite, the examples share the single rewrites and the two rounds among them.
        foreach (var rewrite in Spellings.All.Concat(Additions.All).Where((_, i) => asked || (runs && (isWhole || (row + i) % 8 == 0))))
            yield return ([rewrite], null);
        foreach (var round in Enumerable.Range(0, asked ? count : 2).Where(round => isWhole || row % 4 == round))
        {
            var random = new Random((row * 1000) + round);
            var additions = random.GetItems(Additions.All, round % 2);
            yield return ([.. additions, .. random.GetItems(Spellings.All, 3)], random);
        }
    }
}
