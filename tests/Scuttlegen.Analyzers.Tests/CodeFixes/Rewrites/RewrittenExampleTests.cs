using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Scuttlegen.Analyzers.Rules;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes.Rewrites;

/// <summary>
/// On a rewritten example, a fix declines, or its result compiles, keeps comments and inactive code, has fewer findings, and runs as
/// before. <c>SCUTTLEGEN_REWRITES=30</c> tries that many seeded combinations for each example.
/// </summary>
public sealed partial class RewrittenExampleTests
{
    private static readonly FixExample[] Examples = [.. RunningExamples.All, .. FixExamples.Safe, .. FixExamples.NeedChoice];

    public static TheoryData<string, string, int> Rows => [.. Examples.Select(static (one, row) => (one.Fix, one.Rule, row))];

    [Theory, Slow]
    [MemberData(nameof(Rows))]
    public async Task A_fix_is_right_or_declines(string fix, string rule, int row)
    {
        var original = Examples[row].Open();
        var trial = new Trial(Application.AllFixes.Single(one => one.GetType().Name == fix), rule, row < RunningExamples.All.Length);
        var verdict = VerdictOf(await original.FindErrorsAndFindingsAsync());
        await trial.CheckAsync("no rewrite", original);
        Assert.True(trial is { Tried: 1, Declined: 0 }, $"{fix} has no finding or no offer for the example.");

        foreach (var (rewrites, random) in ListCombinations(row, runs: row < RunningExamples.All.Length))
        {
            var program = original;
            foreach (var rewrite in rewrites)
                program = await rewrite.ApplyAsync(program, random);
            var name = string.Join(", ", rewrites.Select(static rewrite => rewrite.Name));
            if (program != original)
                await trial.CheckAsync(name, program, rewrites.All(Spellings.All.Contains) ? verdict : null);
        }

        TestContext.Current.TestOutputHelper!.WriteLine($"{fix} declined {trial.Declined} of {trial.Tried} programs.");
        Assert.True(trial.Faults.Count == 0, string.Join("\n\n", trial.Faults));
    }

    private static IEnumerable<(Rewrite[] Rewrites, Random? Places)> ListCombinations(int row, bool runs)
    {
        var asked = int.TryParse(Environment.GetEnvironmentVariable("SCUTTLEGEN_REWRITES"), out var count);
        foreach (var rewrite in asked ? Spellings.All.Concat(Additions.All) : Additions.All.Where(_ => runs))
            yield return ([rewrite], null);
        for (var round = 0; round < (asked ? count : 2); round++)
        {
            var random = new Random((row * 1000) + round);
            var additions = random.GetItems(Additions.All, round % 2);
            yield return ([.. additions, .. random.GetItems(Spellings.All, 3)], random);
        }
    }

    private static string VerdictOf(List<Diagnostic> found) =>
        string.Join(' ', found.Select(RuleOf).Order(StringComparer.Ordinal));

    // Below its check level, a finding has the id SCUT0050.
    private static string RuleOf(Diagnostic found) => found.Properties.GetValueOrDefault(EffectRule.RuleProperty) ?? found.Id;

    [GeneratedRegex(@"(before|after|above|beside|other) \d+|#(if|else|endif)")]
    private static partial Regex KeptText();

    /// <summary>The results of one fix on the variants of one example.</summary>
    private sealed class Trial(CodeFixProvider fix, string rule, bool runs)
    {
        public List<string> Faults { get; } = [];

        public int Tried { get; private set; }

        public int Declined { get; private set; }

        public async Task CheckAsync(string rewrites, Application program, string? verdict = null)
        {
            var all = await program.FindErrorsAndFindingsAsync();
            if (verdict is not null && VerdictOf(all) != verdict)
                Faults.Add($"{rewrites}: the verdict is '{VerdictOf(all)}', not '{verdict}'\n{await TextOfAsync(program)}");
            var findings = all.FindAll(found => found.Id == rule);
            if (findings.Count == 0)
                return;

            var offers = await program.OffersAsync(fix, findings[0]);
            Tried++;
            Declined += offers.Count == 0 ? 1 : 0;
            if (await program.OfferForAllAsync(fix, findings, offers.FirstOrDefault()?.EquivalenceKey) is { } forAll)
                offers.Add(forAll);
            var seen = new HashSet<string> { await TextOfAsync(program) };
            foreach (var offer in offers)
            {
                var result = await program.AfterAsync(offer);
                if (seen.Add(await TextOfAsync(result)) && await FindFaultAsync(program, findings.Count, result) is { } fault)
                    Faults.Add($"{rewrites}, '{offer.Title}': {fault}\n{await TextOfAsync(program)}\nbecame\n{await TextOfAsync(result)}");
            }
        }

        private static async Task<string> TextOfAsync(Application program) => await program.ReadAsync(FixExample.File);

        private static async Task<string?> FindNewErrorAsync(Application before, Application after)
        {
            var (old, found) = (await before.FindErrorsAsync(), await after.FindErrorsAsync());
            return found.Count > old.Count ? string.Join('\n', found) : found.ExceptBy(old.Select(Id), Id).FirstOrDefault()?.ToString();

            static string Id(Diagnostic error) => error.Id;
        }

        private async Task<string?> FindFaultAsync(Application before, int findings, Application after)
        {
            var (old, text) = (await TextOfAsync(before), await TextOfAsync(after));
            if (KeptText().Matches(old).FirstOrDefault(kept => !text.Contains(kept.Value, StringComparison.Ordinal)) is { } lost)
                return $"'{lost}' is lost";
            if (await FindNewErrorAsync(before, after) is { } error)
                return error;
            if (old.Contains("#if", StringComparison.Ordinal)
                && await FindNewErrorAsync(before.WithSymbol(Additions.Symbol), after.WithSymbol(Additions.Symbol)) is { } other)
                return $"with the symbol: {other}";
            if ((await after.FindErrorsAndFindingsAsync()).Count(found => found.Id == rule) >= findings)
                return "the finding stays";
            if (!runs || await RunAsync(before) is not (true, var expected))
                return null;
            var (_, actual) = await RunAsync(after);
            return actual == expected ? null : $"it gives '{actual}', not '{expected}'";
        }

        private static async Task<(bool HasRun, string Result)> RunAsync(Application program)
        {
            object? result = null;
            var failure = await Record.ExceptionAsync(async () => result = await program.RunAsync("Run", "Go"));
            return (failure is null, $"{result}{failure?.Message}");
        }
    }
}
