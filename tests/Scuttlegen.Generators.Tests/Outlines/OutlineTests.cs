using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Outlines;

/// <summary>One mistake gives one error. Without the analyzers, the program says what is wrong.</summary>
public sealed class OutlineTests
{
    private const string Played = "[GossipAction] public sealed partial record Played";
    private const string Play = "[Reducer] public static Game Play";
    private const string IsTurn = "[Guard] public static bool IsTurn";

    /// <summary>Mistakes that leave no store to run.</summary>
    public static TheoryData<string, string> Fatal { get; } = new()
    {
        { "Game Initial", "Game First" },
        { "public static Game Initial", "public Game Initial" },
        { "public static Game Initial", "static Game Initial" },
        { "typeof(Game)", "typeof(Game), Version = 0" },
        { "typeof(Game)", "typeof(Game), StateVersion = -1" },
        { "typeof(Game)", "typeof(Game), AllRulesSince = 5" },
        { "sealed partial class GameStore", "abstract partial class GameStore" },
        { "class GameStore { }", "class GameStore { public void Dispatch(Played played) { } }" },
        { "sealed partial class ClockStore", "static partial class ClockStore" },
        { "class ClockStore", "record ClockStore" },
        { "class ClockStore", "class ClockStore : EventArgs" },
        { "sealed partial record Rating", "partial record Rating" },
        { "GCounter Views", "GCounter? Views" },
        { "GCounter Views", "Rating Inner" },
        { "Views) { }", "Views) { public GCounter Extra { get; set; } = GCounter.Empty; }" },
        { "Views) { }", "Views) { public GCounter Extra = GCounter.Empty; }" },
        { "Views) { }", "Views) { public Rating Merge(Rating other) => other; }" },
        { "record Rating(GCounter Likes, GCounter Views) { }", "class Rating { public GCounter Likes { get; init; } }" },
    };

    /// <summary>Mistakes that leave out a method.</summary>
    public static TheoryData<string, string> Omitting { get; } = new()
    {
        { Played, "[GossipAction] public sealed record Played" },
        { Played, "[GossipAction(\"\")] public sealed partial record Played" },
        { Played, "[GossipAction(\"$played\")] public sealed partial record Played" },
        { Played, "[GossipAction(\"Liked\")] public sealed partial record Played" },
        { "Played(string Name)", "Played(string Name, object? Tag = null)" },
        { "Played(string Name)", "Played(string Name, Action? Done = null)" },
        { "Played(string Name)", "Played(string Name, IDisposable? Lock = null)" },
        { "Repeated(Liked Like)", "Repeated(Liked Like, nint Size = 0)" },
        { "[LocalSlice] View", "View" },
        { Play, "[Reducer] static Game Play" },
        { Play, "[Reducer] public static object Play" },
        { Play, "[Reducer] public static async Task<Game> Play" },
        { Play, "[Reducer] public static Game Play<T>" },
        { Play, "[Reducer(Since = 0)] public static Game Play" },
        { Play, "[Reducer] public static Game Again(Game game, Played played) => game; " + Play },
        { "Game game, Played played", "Played played, Game game" },
        { "Game game, Played played", "in Game game, Played played" },
        { "Game game, Played played", "Game game, Played played, Random random" },
        { "[Reducer] public static View", "[Reducer] private static View" },
        { "[Reducer] public static View", "[Reducer(Slice = \"Veiw\")] public static View" },
        { IsTurn, "[Guard] static bool IsTurn" },
        { IsTurn, "[Guard] public bool IsTurn" },
        { IsTurn, "[Guard] public static bool? IsTurn" },
        { IsTurn, "[Guard(Slice = \"Nothing\")] public static bool IsTurn" },
        { IsTurn, "[Guard] public static bool IsOn(Played move) => true; " + IsTurn },
        { IsTurn, "[Guard] public static bool IsNear(View view, Played move) => true; " + IsTurn },
        { IsTurn, "[Upcast] public static int Up(Played old) => 0; " + IsTurn },
        { IsTurn, "[StateMigration(From = 1)] public static Game Migrate(Game old) => old; " + IsTurn },
        { "class GameStore { }", "class GameStore { [StateMigration(From = 1)] static Game Migrate(Game old) => old; }" },
        { "public class Guards", "[Guard] static bool IsOn(Game game, Played move) => true; public class Guards" },
        { "Game game, Played move", "Played move, Game game" },
        { "Played move, Update update", "Played move" },
    };

    [Fact]
    public async Task The_project_without_a_mistake_opens_without_a_message()
    {
        var project = new GameProject(Play, Play);
        using var log = new LogRecorder();

        Assert.Empty(await project.FindErrorsAsync());
        Assert.Equal("Ann", await project.RunAsync(options => options with { LoggerFactory = log }));
        Assert.Empty(log.Warnings);
    }

    [Theory]
    [MemberData(nameof(Fatal))]
    public async Task An_outline_compiles_and_throws_the_only_error(string right, string wrong)
    {
        var project = new GameProject(right, wrong);

        var error = Assert.Single(await project.FindErrorsAsync());
        var thrown = await Assert.ThrowsAnyAsync<Exception>(
            () => project.RunAsync(static options => options, opensClock: project.EditedFile == "Other.cs"));

        Assert.StartsWith(error.Id, Assert.IsType<NotSupportedException>(thrown.GetBaseException()).Message, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Omitting))]
    public async Task Only_the_store_that_lacks_a_method_does_not_open_and_names_the_only_error(string right, string wrong)
    {
        var project = new GameProject(right, wrong);
        var error = Assert.Single(await project.FindErrorsAsync());

        var thrown = await Assert.ThrowsAsync<NotSupportedException>(() => project.RunAsync(static options => options));

        Assert.StartsWith("The store 'GameStore'", thrown.Message, StringComparison.Ordinal);
        Assert.Contains(error.Id, thrown.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("partial class GameStore", "class GameStore")]
    [InlineData("partial record Rating", "record Rating")]
    [InlineData("class GameStore { }", "class GameStore { public GameStore() { } }")]
    [InlineData("GCounter Views", "GCountr Views")]
    [InlineData("int Stars = 1", "Strs? Stars = null")]
    [InlineData("int Stars = 1", "object? Stars = null")]
    [InlineData("Game game, Played played", "Gmae game, Played played")]
    [InlineData("Game game, Played move", "Game game, Plyed move")]
    public async Task All_errors_are_in_the_file_of_the_mistake(string right, string wrong)
    {
        var project = new GameProject(right, wrong);

        var errors = await project.FindErrorsAsync();

        Assert.NotEmpty(errors);
        Assert.All(errors, error => Assert.Equal(project.EditedFile, error.Location.SourceTree?.FilePath));
    }

    [Fact]
    public async Task A_store_does_not_open_without_the_private_guard_of_a_state_in_another_project()
    {
        var projects = await TwoProjects.Build(
            """
            [GossipAction] public sealed partial record A;
            public sealed record S { [Reducer] public static S Keep(S s, A a) => s; [Guard] static bool Never(S s, A a) => false; }
            """,
            """
            [GossipStore(typeof(S))] public sealed partial class Store1;
            public static class Program { public static async Task Run() => await Store1.OpenAsync(); }
            """);

        var thrown = await Assert.ThrowsAsync<NotSupportedException>(() => projects.Call<Task>("Run"));

        Assert.Contains("SCUT0017: 'Never'", thrown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_store_that_names_itself_as_its_state_is_told_so()
    {
        var build = await Build.Of("[GossipStore(typeof(Store1))] public sealed partial class Store1;");

        Assert.EndsWith("name its state there", Assert.Single(build.Messages), StringComparison.Ordinal);
    }
}
