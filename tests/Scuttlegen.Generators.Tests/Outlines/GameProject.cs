using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Outlines;

/// <summary>A correct project of several files, into which a test puts one mistake.</summary>
internal sealed class GameProject
{
    private static readonly Dictionary<string, string> Files = new()
    {
        ["Actions.cs"] = """
            [GossipAction] public sealed partial record Played(string Name);
            [GossipAction] public sealed partial record Liked(int Stars = 1);
            [GossipAction] public sealed partial record Repeated(Liked Like);
            [LocalAction] public sealed record Zoomed(int Level);
            """,
        ["Game.cs"] = """
            public sealed record View(int Zoom);
            public sealed record Game(string Turn, int Moves, Rating Rating, [LocalSlice] View View)
            {
                public static Game Initial { get; } = new("Ann", 0, Rating.Empty, new(1));
            }
            """,
        ["Rating.cs"] = "[CrdtState] public sealed partial record Rating(GCounter Likes, GCounter Views) { }",
        ["Store.cs"] = "[GossipStore(typeof(Game))] public sealed partial class GameStore { }",
        ["Reducers.cs"] = """
            public static class Reducers
            {
                [Reducer] public static Game Play(Game game, Played played) => game with { Moves = 1 };
                [Reducer] public static Rating Like(Rating rating, Liked liked, ReplayContext context) =>
                    rating.With(likes: rating.Likes.Increment(context.Source));
                [Reducer] public static Game Repeat(Game same, Repeated repeated) => same;
                [Reducer] public static View Zoom(View view, Zoomed zoomed) => new(zoomed.Level);
            }
            """,
        ["Guards.cs"] = """
            public class Guards
            {
                [Guard] public static bool IsTurn(Game game, Played move) => game.Turn == move.Name;
                [Verifier] public static bool IsNamed(Played move, Update update) => move.Name != "";
            }
            """,
        ["Other.cs"] = """
            [GossipAction] public sealed partial record Ticked;
            public readonly record struct Clock(int Ticks);
            [GossipStore(typeof(Clock))]
            public sealed partial class ClockStore { [Reducer] public static Clock Tick(Clock clock, Ticked ticked) => new(1); }
            """,
        ["Lobby.cs"] = """
            global using System; global using System.Threading.Tasks; global using Scuttlegen; global using Scuttlegen.Crdt;
            class Rooms<TStore> where TStore : class, IGossipStore, Scuttlegen.Runtime.ITableSource<Game>;
            class Lobby : Rooms<GameStore>
            {
                public static async Task<string> Run(Func<StoreOptions, StoreOptions> configure)
                {
                    await using var clock = await ClockStore.OpenAsync(configure);
                    await using var store = await GameStore.OpenAsync(configure);
                    return store.State.Turn;
                }

                public static async Task<string> RunGame(Func<StoreOptions, StoreOptions> configure)
                {
                    await using var store = await GameStore.OpenAsync(configure);
                    return store.State.Turn;
                }

                static async Task Use(GameStore store, Microsoft.Extensions.DependencyInjection.IServiceCollection services)
                {
                    services.AddGameStore();
                    using var view = store.Subscribe(game => Console.WriteLine(game.Rating.Merge(Rating.Empty)));
                    if (store.CanDispatch(new Played("Ben"))) store.Dispatch(new Played("Ben"));
                    await store.DispatchAsync(game => new Played(game.Turn));
                    store.Dispatch(new Zoomed(2));
                    store.Dispatch(new Liked(), new Repeated(new Liked()));
                }
            }
            """,
    };

    private readonly Compilation _output;

    /// <param name="right">A text that occurs in exactly one file.</param>
    /// <param name="wrong">The text that replaces it.</param>
    public GameProject(string right, string wrong)
    {
        EditedFile = Files.Single(file => file.Value.Contains(right, StringComparison.Ordinal)).Key;
        var input = GeneratorRun.Compile(Files.Select(file => (file.Key, file.Value.Replace(right, wrong, StringComparison.Ordinal))));
        var isProgram = input.SyntaxTrees.Any(static tree => tree.GetCompilationUnitRoot().Members.Any(SyntaxKind.GlobalStatement));
        input = input.WithOptions(input.Options
            .WithGeneralDiagnosticOption(ReportDiagnostic.Default)
            .WithOutputKind(isProgram ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary));
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], [], GeneratorRun.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(input, out _output, out var crashes, TestContext.Current.CancellationToken);
        GeneratorRun.AssertNoCrash(crashes);
    }

    public string EditedFile { get; }

    /// <summary>The errors that stop the generator. A state without a canonical form does not.</summary>
    public async Task<List<Diagnostic>> FindErrorsAsync()
    {
        var found = await _output.WithAnalyzers([new GossipAnalyzer()]).GetAllDiagnosticsAsync(TestContext.Current.CancellationToken);
        return [.. found.Where(static diagnostic => diagnostic is { Severity: DiagnosticSeverity.Error, Id: not "SCUT4001" })];
    }

    /// <summary>Builds without analyzers, and opens both stores, or only the game.</summary>
    public Task<string> RunAsync(Func<StoreOptions, StoreOptions> configure, bool opensClock = true)
    {
        using var image = new MemoryStream();
        var result = _output.Emit(image, cancellationToken: TestContext.Current.CancellationToken);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics.Where(static found => found.WarningLevel == 0)));
        var run = System.Reflection.Assembly.Load(image.ToArray()).GetType("Lobby")!.GetMethod(opensClock ? "Run" : "RunGame")!;
        return (Task<string>)run.Invoke(null, [configure])!;
    }
}
