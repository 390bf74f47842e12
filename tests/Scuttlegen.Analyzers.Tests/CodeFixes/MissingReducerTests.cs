using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Generators.Usage;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>An action without a reducer, and a reducer without its attribute.</summary>
public sealed class MissingReducerTests
{
    private const string Types = """
        using Scuttlegen.Tables;
        [GossipAction] public sealed partial record Up;
        [GossipAction] public sealed partial record Down;
        [GossipAction] internal sealed partial record Reset;
        [LocalAction] public sealed record Moved;
        [LocalAction] public sealed record Hidden;
        public record Plain;
        [Row] public sealed partial record Item(int Id);
        public sealed record Cursor(int At = 0);
        public sealed record Game(Table<int, Item> Items, [LocalSlice] Cursor Cursor, int Value = 0)
        {
            public static Game Initial { get; } = new([], new());
        }

        [GossipStore(typeof(Game))]
        public sealed partial class GameStore
        {
            [Reducer] public static Game On(Game game, Up action) => game with { Value = 1 };
            [Reducer] public static Game On(Game game, Down action) => game with { Value = -1 };
            [Reducer] public static Cursor On(Cursor cursor, Moved action) => new(1);
        }

        """;

    [Fact]
    public async Task A_failing_call_says_that_no_reducer_takes_the_action()
    {
        var source = Types + """
            [GossipAction] public sealed partial record Faulty;
            partial class GameStore
            {
                [Reducer] static Game On(Game game, Faulty action) => game;
                void Call(GameStore? store, IGossipAction any)
                {
                    store?.Dispatch(new Reset()); // SCUT0047
                    this.Dispatch(new RowAdded<Item>(new(1))); // SCUT0047
                    this.DispatchAsync(state => new Reset(), default); // SCUT0047
                    this.CanDispatch(new Hidden(), out _); // SCUT0047
                    Dispatch(new Plain()); // SCUT0047
                    this.Dispatch(new Up());
                    this.Dispatch(new Up(), 1);
                    this.Dispatch(new Faulty(), 1);
                    this.DispatchAsync(new Moved());
                    this.Dispatch(state => state);
                    this.Dispatch(new Unknown());
                    this.Dispatch(any); // SCUT0047
                    this.Dispatch();
                    any.Dispatch(new Reset());
                }
            }
            """;
        var all = await CrdtProgram.Of(source).FindAsync();
        var found = all.Where(static one => one.Id is "SCUT0047" or "AD0001").OrderBy(Analysis.LineOf).ToList();
        Analysis.AssertMarked(source, [.. found]);
        Assert.Equal(
            "No reducer of 'GameStore' takes 'Reset': write '[Reducer] public static Game OnReset(Game state, Reset action)'",
            found[0].GetMessage(null));
        Assert.Contains("[EditedBy(AccessRole.Writer)]", found[1].GetMessage(null), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SCUT0003", "Game", "Reset", "Value")]
    [InlineData("SCUT0047", "Game", "Reset", "Value")]
    [InlineData("SCUT0047", "Game", "Plain", "Value")]
    [InlineData("SCUT0047", "Cursor", "Hidden", "At")]
    public async Task A_created_reducer_gets_the_action(string rule, string state, string action, string member)
    {
        var program = CrdtProgram.Of(Types, $$"""
            await using var store = await GameStore.OpenAsync();
            store.Dispatch(new {{action}}());
            return $"{store.State.Value + store.State.Cursor.At}";
            """);
        await program.FixAsync(rule, $"Create reducer of '{state}' for '{action}'");
        await program.EditAsync(text => text.Replace("throw new NotImplementedException()", $"state with {{ {member} = 7 }}"));
        Assert.DoesNotContain(await program.FindAsync(), static one => one.Severity == DiagnosticSeverity.Error);
        Assert.Equal("7", await program.RunAsync());
    }

    [Fact]
    public async Task A_reducer_that_the_generator_has_not_seen_is_not_reported_as_missing()
    {
        const string Source = Types + "partial class GameStore { void Call() { Dispatch(new Up()); Dispatch(new Reset()); } }";
        var cancel = TestContext.Current.CancellationToken;
        var tree = CSharpSyntaxTree.ParseText(Source, Programs.ParseOptions, cancellationToken: cancel);
        var analysis = Programs.Compile().AddSyntaxTrees(tree).WithAnalyzers([new UnreducedDispatchAnalyzer()]);
        var found = Assert.Single(await analysis.GetAnalyzerDiagnosticsAsync(cancel));
        Assert.Contains("'Reset'", found.GetMessage(null), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_store_gets_its_first_reducers()
    {
        var program = CrdtProgram.Of("""
            namespace App;
            [GossipAction] public sealed partial record Up;
            [GossipAction] sealed partial record Down;
            public sealed record Game(int Value = 0);
            [GossipStore(typeof(Game))] public sealed partial class GameStore;
            """);
        await program.FixAsync("SCUT0003", "Create reducer of 'Game' for 'Up'");
        await program.FixAsync("SCUT0003", "Create reducer of 'Game' for 'Down'");
        await program.AssertCleanAsync();
        const string Expected = """
            GameStore
            {
                [Reducer]
                public static Game OnUp(Game state, Up action) =>
                    throw new NotImplementedException();

                [Reducer]
                internal static Game OnDown(Game state, Down action) =>
                    throw new NotImplementedException();
            }
            """;
        Assert.EndsWith(Expected.ReplaceLineEndings("\n"), await program.ReadAsync(CrdtProgram.File), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_unused_methods_beside_reducers_get_the_suggestion()
    {
        const string Source = Types + """
            partial class GameStore
            {
                static Game On(Game game, Reset action, ReplayContext context) => Help(On(game, new Up()), action); // SCUT0049
                static bool Allows(Game game, Up action) => true; // SCUT0049
                static Scuttlegen.Sync.IReason? Refuses(Game game, Up action) => null; // SCUT0049
                static Game Help(Game game, Reset action) => game;
                public static bool IsUsedElsewhere(Game game, Up action) => true;
                static Game Duplicate(Game game, Up action) => game;
                static Game WithoutAction(Game game, Plain other) => game;
                static Game WithMore(Game game, Reset action, int more) => game;
            }

            static class Other { static Game On(Game game, Reset action) => game; }
            """;
        var program = CrdtProgram.Of(Source, "Delegate used = GameStore.IsUsedElsewhere; return await Task.FromResult(\"\");");
        var found = Analysis.OfCompiledProgram(await program.FindAsync()).Where(static one => one.Id is "SCUT0049" or "AD0001");
        Analysis.AssertMarked(Source, [.. found.OrderBy(Analysis.LineOf)]);
    }
}
