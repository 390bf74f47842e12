using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Each test makes one mistake in a program, applies the fix, and runs the result.</summary>
public sealed class DeclarationFixTests
{
    private const string Right = """
        using Scuttlegen.Tables;
        [GossipUnion(typeof(Circle), typeof(Square))]
        public abstract record Shape;
        public sealed record Circle : Shape;
        public sealed record Square(int Side) : Shape;
        [GossipAction] public sealed partial record Up(int By, Shape? Shape = null);
        [GossipAction] public sealed partial record Reset;
        [CrdtState] public sealed partial record Votes { public GCounter Yes { get; init; } = GCounter.Empty; }
        [Row] public sealed partial record Item { public int Id { get; init; } }
        public sealed record Count(int Value = 0);
        public sealed record Game { public Count Count { get; init; } = new(); }
        public static class Rules
        {
            [Reducer] public static Count Add(Count count, Up up) => new(count.Value + up.By);
            [Reducer] public static Count Clear(Count count, Reset reset, ReplayContext context) => new();
            [Guard] public static bool Allows(Count state, Up action) => action.By > 0;
            [Verifier] public static bool IsValid(Up action, Update update) => action.By < 100;
        }

        [GossipStore(typeof(Game))] public sealed partial class GameStore;
        """;

    private const string Run = """
        await using var store = await GameStore.OpenAsync();
        store.Dispatch(new Up(2, new Square(3)));
        return $"{store.State.Count.Value} {store.CanDispatch(new Up(0))} {store.CanDispatch(new Up(100))}";
        """;

    private const string Store = "[GossipStore(typeof(Game))] public sealed partial class GameStore;";
    private const string Union = "[GossipUnion(typeof(Circle), typeof(Square))]";

    [Theory]
    [InlineData("SCUT0005", "public static Count Add", "static Count Add")]
    [InlineData("SCUT0005", "public static Count Add", "Count Add")]
    [InlineData("SCUT0005", "public static class", "file static class")]
    [InlineData("SCUT0017", "public static bool Allows", "public bool Allows")]
    [InlineData("SCUT0018", "public static bool IsValid", "private static bool IsValid")]
    [InlineData("SCUT0005", "Count count, Up up", "Up up, Count count")]
    [InlineData("SCUT0005", "Count count, Reset reset, ReplayContext context", "ReplayContext context, Count count, Reset reset")]
    [InlineData("SCUT0017", "Count state, Up action", "Up action, Count state")]
    [InlineData("SCUT0011", "sealed partial class", "static class")]
    [InlineData("SCUT0011", "partial class", "partial record")]
    [InlineData("SCUT0011", "public sealed record Game", "sealed record Game")]
    [InlineData("SCUT0010", "record Game", "class Game")]
    [InlineData("SCUT0009", "record Game {", "record Game(Shape Last) { Game Initial => new(new Circle());")]
    [InlineData("SCUT4011", "sealed partial record Votes", "class Votes")]
    [InlineData("SCUT0032", "record Item", "class Item")]
    [InlineData("SCUT3002", "sealed partial record Reset", "abstract partial record Reset")]
    [InlineData("SCUT3001", Union, "")]
    [InlineData("SCUT3001", Union + "\npublic abstract record Shape;\npublic sealed", "public interface Shape; public")]
    [InlineData("SCUT3005", Union, "[GossipUnion]")]
    [InlineData("SCUT3005", "sealed record Circle", "record Circle")]
    [InlineData("SCUT0006", Store, "")]
    [InlineData("SCUT0006", Store, "public class GameStore;")]
    [InlineData("SCUT0049", "[Reducer] public static Count Add", "static Count Add")]
    [InlineData("SCUT0049", "[Guard] ", "")]
    public async Task The_first_offer_restores_the_program(string rule, string right, string wrong)
    {
        var program = With(right, wrong);
        await program.ApplyFirstAsync(rule);
        await program.AssertCleanAsync();
        Assert.Equal("2 False False", await program.RunAsync());
    }

    [Fact]
    public async Task Swapped_parameters_keep_their_callers_and_the_state_is_not_marked()
    {
        var program = CrdtProgram.Of(
            """
            public sealed record Up(int By);
            public sealed record Count(int Value = 0);
            [GossipStore(typeof(Count))]
            public sealed partial class Counter { [Reducer] public static Count Add(Up up, Count count) => new(count.Value * 10 + up.By); }
            """,
            "return await Task.FromResult($\"{Counter.Add(new(1), new(2)).Value}\");");
        Assert.Equal("21", await program.RunAsync());
        await program.FixAsync("SCUT0005", Assert.Single(await program.OffersAsync("SCUT0005")).Title);
        await program.FixAsync("SCUT0005", "Make 'Up' a gossiped action");
        await program.AssertCleanAsync();
        Assert.Equal("21", await program.RunAsync());
    }

    [Theory]
    [InlineData("SCUT0005", "Count count, Reset reset", "Count count, Game game")]
    [InlineData("SCUT4011", "record Votes", "class Votes(int seed)")]
    public async Task Nothing_is_offered_that_changes_the_meaning(string rule, string right, string wrong) =>
        Assert.Empty(await With(right, wrong).OffersAsync(rule));

    private static Application With(string right, string wrong) =>
        CrdtProgram.Of(Right.ReplaceLineEndings("\n").Replace(right, wrong, StringComparison.Ordinal), Run);
}
