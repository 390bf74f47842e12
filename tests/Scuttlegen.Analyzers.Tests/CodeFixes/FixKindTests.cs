using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.CodeFixes;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>"Fix all" for the solution, which <c>dotnet format</c> runs, applies only offers that leave stored data alone.</summary>
public sealed class FixKindTests
{
    public static TheoryData<string, string, int> Safe => RowsOf(FixExamples.Safe);

    public static TheoryData<string, string, int> NeedChoice => RowsOf(FixExamples.NeedChoice);

    [Fact]
    public void Each_fix_declares_its_kinds_and_has_an_example()
    {
        var judged = FixExamples.Safe.Concat(FixExamples.NeedChoice).Select(static example => example.Fix);
        Assert.All(Application.AllFixes, static fix => Assert.IsAssignableFrom<FixProvider>(fix));
        Assert.Empty(Application.AllFixes.Select(static fix => fix.GetType().Name).Except(judged));
    }

    [Theory]
    [MemberData(nameof(Safe))]
    public async Task A_safe_offer_is_applied_to_the_solution(string fix, string rule, int row)
    {
        var trial = await Trial.StartAsync(fix, rule, FixExamples.Safe[row]);
        var chosen = await trial.FixAllAsync(FixAllScope.Project, trial.Keys[0]);

        Assert.NotEmpty(chosen);
        Assert.Equal(chosen, await trial.FixAllAsync(FixAllScope.Solution, trial.Keys[0]));
        Assert.Equal(chosen, await trial.FixAllAsync(FixAllScope.Solution, null));
    }

    [Theory]
    [MemberData(nameof(NeedChoice))]
    public async Task Another_offer_is_applied_only_to_a_project(string fix, string rule, int row)
    {
        var trial = await Trial.StartAsync(fix, rule, FixExamples.NeedChoice[row]);

        foreach (var key in trial.Keys.Append(null))
            Assert.Empty(await trial.FixAllAsync(FixAllScope.Solution, key));
        if (fix != nameof(CreateDeclarationFix))
            Assert.NotEmpty(await trial.FixAllAsync(FixAllScope.Project, trial.Keys[0]));
    }

    [Fact]
    public async Task The_key_of_a_second_offer_that_needs_a_choice_applies_neither_offer()
    {
        var example = FixExamples.Safe.Single(static example => example.Fix == nameof(ClockOrderFix));
        var trial = await Trial.StartAsync(example.Fix, example.Rule, example);

        Assert.Empty(await trial.FixAllAsync(FixAllScope.Solution, trial.Keys[1]));
        Assert.Contains("OrdersByClock = true", await trial.FixAllAsync(FixAllScope.Project, trial.Keys[1]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_finding_that_needs_a_choice_does_not_hold_up_a_safe_one()
    {
        var example = new FixExample(nameof(ImmutableMemberFix), "SCUT4002", """
            [GossipAction] public sealed partial record Done;
            public sealed record S(HashSet<int> Seen, List<int> Items) { [Reducer] public static S On(S s, Done a) => s; }
            """);
        var trial = await Trial.StartAsync(example.Fix, example.Rule, example);

        var solution = await trial.FixAllAsync(FixAllScope.Solution, trial.Keys[0]);
        var document = await trial.FixAllAsync(FixAllScope.Document, trial.Keys[0]);
        Assert.Contains("S(HashSet<int> Seen, ImmutableList<int> Items)", solution, StringComparison.Ordinal);
        Assert.Contains("S(ImmutableSortedSet<int> Seen, ImmutableList<int> Items)", document, StringComparison.Ordinal);
    }

    private static TheoryData<string, string, int> RowsOf(FixExample[] examples) =>
        [.. examples.Select(static (example, row) => (example.Fix, example.Rule, row))];

    /// <summary>A program, its findings of one rule, and the keys that one fix offers for the first of them.</summary>
    private sealed record Trial(Application Program, CodeFixProvider Fix, List<Diagnostic> Findings, List<string?> Keys)
    {
        public static async Task<Trial> StartAsync(string name, string rule, FixExample example)
        {
            var program = example.Open();
            var fix = Application.AllFixes.Single(fix => fix.GetType().Name == name);
            var findings = await program.FindRuleAsync(rule);
            Assert.True(findings.Count > 0, $"The example has no finding of {rule}.");
            var keys = await program.ListKeysAsync(fix, findings[0]);
            Assert.True(keys.Count > 0, $"{name} has no offer for the example.");
            return new Trial(program, fix, findings, keys);
        }

        public Task<string> FixAllAsync(FixAllScope scope, string? key) => Program.PreviewFixAllAsync(Fix, Findings, scope, key);
    }
}
