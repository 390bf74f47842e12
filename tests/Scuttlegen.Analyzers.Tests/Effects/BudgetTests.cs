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

    [Fact, Slow]
    public void Only_the_nearest_members_of_a_huge_engine_are_read()
    {
        const int parts = Horizon.MaxMembers + 500;
        const string reducers =
            """
            public static class Reducers
            {
                [Reducer] public static Tally Large(Tally state, Bumped action) => new(Engine.M1() + Near());
                [Reducer] public static Tally Small(Tally state, int action) => new(new Kept().Ask());
                public static long Near() => DateTime.UtcNow.Ticks;
                public static long Far() => Random.Shared.Next();
                private sealed class Kept { public Func<long> Ask { get; } = () => Environment.ProcessorCount; }
            }
            """;

        // A binary tree of calls. Only its last leaf draws.
        var tree = Enumerable.Range(1, parts - 1).Select(static n =>
            $"static long M{n}() => {(2 * n < parts ? $"M{2 * n}() + M{(2 * n) + 1}()" : 2 * n == parts ? "Reducers.Far()" : "1")};");
        var program = Programs.Compile(("Engine.cs", $"static class Engine {{ public {string.Join('\n', tree)} }}"), ("Test.cs", reducers));

        var engine = EffectEngine.For(program);
        var cancellation = TestContext.Current.CancellationToken;
        var found = engine.Entries.All(cancellation).ToDictionary(
            static entry => entry.Symbol.Name, entry => engine.FindingsIn(new(entry, Entries.EntryKind.Reducer), cancellation));

        Assert.Equal([EffectCategory.Unfinished, EffectCategory.Clock], found["Large"].Select(static one => one.Effect.Category));
        Assert.Contains("clocks and other calls beyond", found["Large"][0].Effect.Advice.Text);
        Assert.Equal(EffectCategory.Environment, Assert.Single(found["Small"]).Effect.Category);
        Assert.InRange(engine.MembersRead, Horizon.MaxMembers, Horizon.MaxMembers + 20);
    }

    [Theory, Slow]
    [InlineData(ProjectSearch.MaxPlaces, "")]
    [InlineData(ProjectSearch.MaxPlaces + 1, "SCUT2004")]
    public async Task A_search_with_too_many_places_assumes_the_worst(int places, string id)
    {
        var namesakes = $"class Other {{ int Rate; void Set() {{ {string.Concat(Enumerable.Repeat("Rate = 1;", places))} }} }}";
        var source = Programs.Reducer("=> new(Prices.Rate);", "static class Prices { internal static int Rate = 2; }" + namesakes);
        Assert.Equal(id, string.Concat((await Analysis.BuildAsync(("Test.cs", source))).Select(static one => one.Id)));
    }

    [Fact]
    public async Task The_search_for_readers_of_a_message_ends_in_a_cycle() => Assert.Empty(await Analysis.BuildAsync((
        "Test.cs",
        Programs.Reducer(
            """=> action.By > 0 ? state : throw new Refused($"{action.By / 2.0}");""",
            "class Refused(string text) : Exception(text) { string Brief() => Message + Full(); string Full() => Brief(); }"))));

    /// <summary>A class whose lambdas call each other four times on each level.</summary>
    private static string Costly(int number, int depth) =>
        $"static class Costly{number} {{ public static long Of(long start) {{ Func<long, long> f0 = x => x + 1; "
        + string.Concat(Enumerable.Range(0, depth).Select(static level =>
            $"Func<long, long> f{level + 1} = x => f{level}(x) + f{level}(x) + f{level}(x) + f{level}(x); "))
        + "return start; } }";
}
