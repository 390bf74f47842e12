using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Effects;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Effects;

public sealed class BudgetTests
{
    [Fact]
    public async Task Past_the_budget_the_quick_analysis_still_finds_clocks_and_changes()
    {
        const string reducers =
            """
            public sealed record Sheet(List<long> Cells);

            public static class Reducers
            {
                [Reducer]
                public static Sheet Large(Sheet state, Bumped action) { Engine.Fill(state.Cells); return state; }

                [Reducer]
                public static Tally Small(Tally state, Bumped action) => new(action.By);
            }

            public static class Engine
            {
                public static void Fill(List<long> cells) => cells.Add(Costly0.Of(1) + DateTime.UtcNow.Ticks);
            }
            """;
        var found = await Analysis.BuildAsync(("Costly.cs", Costly(0, depth: 9)), ("Test.cs", reducers));
        Assert.Equal(["6 SCUT2009", "6 SCUT2002", "14 SCUT1001"], found.Select(static one => $"{Analysis.LineOf(one)} {one.Id}"));
    }

    /// <summary>Each helper fits, and so does each half of them. Solved helpers must count for the next entry point too.</summary>
    [Theory]
    [InlineData("Left", "Right", "Both")]
    [InlineData("Both", "Right", "Left")]
    public void The_budget_holds_for_all_helpers_together_in_any_order(string first, string second, string third)
    {
        static string Sum(int from) => string.Join(" + ", Enumerable.Range(from, 6).Select(static number => $"Costly{number}.Of(1)"));
        var entries = $"static class Entries {{ static long Left() => {Sum(0)}; static long Right() => {Sum(6)}; "
            + "static long Both() => Left() + Right(); }";
        var compilation =
            Programs.Compile(("Test.cs", entries + string.Concat(Enumerable.Range(0, 12).Select(number => Costly(number, 6)))));
        var members = compilation.GetTypeByMetadataName("Entries")!;
        var exceeding = new[] { first, second, third }.Where(name => EffectEngine.For(compilation)
            .FindingsIn(new(new(members.GetMembers(name)[0]), Entries.EntryKind.Reducer), TestContext.Current.CancellationToken)
            .Any(static finding => finding.Effect.Category == EffectCategory.Unfinished));
        Assert.Equal(["Both"], exceeding);
    }

    /// <summary>A class whose lambdas call each other four times on each level.</summary>
    private static string Costly(int number, int depth) =>
        $"static class Costly{number} {{ public static long Of(long start) {{ Func<long, long> f0 = x => x + 1; "
        + string.Concat(Enumerable.Range(0, depth).Select(static level =>
            $"Func<long, long> f{level + 1} = x => f{level}(x) + f{level}(x) + f{level}(x) + f{level}(x); "))
        + "return start; } }";
}
