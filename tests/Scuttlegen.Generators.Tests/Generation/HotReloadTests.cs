using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Hot Reload asks for a restart if a constant changes. Exactly the edits that an open store cannot follow change one.</summary>
public sealed class HotReloadTests
{
    private const string App = """
        using Scuttlegen;

        [GossipAction] internal sealed partial record Added(int Points);
        [LocalAction] internal sealed partial record Paged(int Page);
        internal sealed record Board(int Total, int Count, [property: LocalSlice] int Page)
        {
            public static Board Initial => new(0, 0, 0);
        }

        [GossipStore(typeof(Board))] internal sealed partial class BoardStore;

        internal static class Rules
        {
            [Reducer] public static Board Add(Board state, Added action) => state with { Total = state.Total + action.Points };
            [Reducer(nameof(Board.Page))] public static int Turn(int page, Paged action) => action.Page;
            [Guard] public static bool Fits(Board state, Added action) => state.Total < 100;
            [Verifier] public static bool IsPositive(Added action, Update update) => action.Points > 0;
            // more
        }
        """;

    private static readonly Lazy<string> Unedited = new(() => ConstantOf(App));

    [Theory]
    [InlineData("+ action.Points", "+ 10 * action.Points", false)]
    [InlineData("< 100", "< 200", false)]
    [InlineData("=> action.Page", "=> action.Page + 1", false)]
    [InlineData("+ action.Points", "+ System.Math.Abs(action.Points)", false)]
    [InlineData("+ action.Points", "+ System.DateTime.UtcNow.Second", true)]
    [InlineData("< 100;", "< Limit(); static int Limit() => System.Random.Shared.Next();", true)]
    [InlineData("// more", "static int Unused() => System.DateTime.UtcNow.Second;", false)]
    [InlineData("> 0", "> 1", true)]
    [InlineData("{ Total = state.Total", "{ Count = 1, Total = state.Total", true)]
    [InlineData("Added(int Points)", "Added(int Points, int More = 0)", true)]
    [InlineData("int Count,", "long Count,", true)]
    [InlineData("// more", "[Signer] public static Added Sign(Added action, SignerContext context) => action;", true)]
    [InlineData("// more", "[Reducer] public static Board Clear(Board state, Cleared action) => state;", true)]
    public void An_edit_needs_a_restart_or_not(string before, string after, bool needsRestart)
    {
        var edited = App.Replace(before, after, StringComparison.Ordinal);
        if (after.Contains("Cleared", StringComparison.Ordinal)) edited += "[GossipAction] internal sealed partial record Cleared;";
        Assert.NotEqual(App, edited);
        Assert.Equal(needsRestart, ConstantOf(edited) != Unedited.Value);
    }

    private static string ConstantOf(string source) => string.Concat(CSharpGeneratorDriver
        .Create([new GossipGenerator().AsSourceGenerator()], parseOptions: GeneratorRun.ParseOptions)
        .RunGenerators(GeneratorRun.Compile(source))
        .GetRunResult().GeneratedTrees
        .SelectMany(static file => file.ToString().Split('\n'))
        .Where(static line => line.Contains(" Restart", StringComparison.Ordinal)));
}
