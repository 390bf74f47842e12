using Microsoft.CodeAnalysis;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Moving;

/// <summary>The fixes for each form of a reducer.</summary>
public sealed class FluxorFixTests
{
    private const string Usings = "using System;\nusing Fluxor;\nusing Scuttlegen;\n\n";
    private const string State = "\n\npublic sealed record Sum(int Value = 0);\n";

    private static readonly MetadataReference Fluxor = MetadataReference.CreateFromFile(typeof(Fluxor.IState<>).Assembly.Location);

    [Theory]
    [InlineData(
        "public record Added(int By);\n\npublic static class R\n{\n    // Adds.\n    [ReducerMethod] public static Sum Add(Sum state, Added action) => new(state.Value + action.By);\n}",
        "[GossipAction]\npublic sealed partial record Added(int By);\n\npublic static class R\n{\n    // Adds.\n    [Reducer] public static Sum Add(Sum state, Added action) => new(state.Value + action.By);\n}")]
    [InlineData(
        "public static class R\n{\n    /// <summary>Nothing more.</summary>\n    public record Cleared;\n\n    [ReducerMethod(typeof(Cleared))]\n    public static Sum Clear(Sum state) => new(0);\n}",
        "public static partial class R\n{\n    /// <summary>Nothing more.</summary>\n    [GossipAction]\n    public sealed partial record Cleared;\n\n    [Reducer]\n    public static Sum Clear(Sum state, Cleared action) => new(0);\n}")]
    [InlineData(
        "public record Added(int By);\n\npublic record Doubled(int By) : Added(By);\n\n/// <summary>Adds.</summary>\npublic sealed class AddReducer : Reducer<Sum, Added>\n{\n    /// <inheritdoc/>\n    public override Sum Reduce(Sum state, Added action) => new(state.Value + action.By);\n}",
        "[GossipAction]\npublic partial record Added(int By);\n\npublic record Doubled(int By) : Added(By);\n\n/// <summary>Adds.</summary>\npublic static class AddReducer\n{\n    /// <inheritdoc/>\n    [Reducer]\n    public static Sum Reduce(Sum state, Added action) => new(state.Value + action.By);\n}")]
    public async Task Fluxor_reducers_become_reducers(string before, string after) => Assert.Equal(Usings + after + State, await FixAsync("SCUT0024", before));

    [Fact]
    public async Task A_reducer_that_uses_its_object_is_left_to_its_author()
    {
        var application = new Application(
            [("App.cs", Usings + "public record Added(int By);\npublic class R(TimeProvider clock)\n{\n    [ReducerMethod] public Sum Add(Sum state, Added action) => new(clock.GetUtcNow().Day);\n}" + State)], Fluxor);
        Assert.Single(await application.FindAsync(), diagnostic => diagnostic.Id == "SCUT0024");
        await Assert.ThrowsAnyAsync<Xunit.Sdk.XunitException>(() => application.FixAllAsync("SCUT0024"));
    }

    [Fact]
    public async Task Reducers_that_are_marked_already_are_not_reported()
    {
        var application = new Application(
            [("App.cs", Usings + "[GossipAction] public sealed partial record Added(int By);\npublic static class R\n{\n    [ReducerMethod, Reducer] public static Sum Add(Sum state, Added action) => state;\n}" + State)], Fluxor);
        Assert.DoesNotContain(await application.FindAsync(), diagnostic => diagnostic.Id == "SCUT0024");
    }

    [Theory]
    [InlineData("[Reducer]\n    public Sum Add(Sum state, Added action) => state;", "[Reducer]\n    public static Sum Add(Sum state, Added action) => state;")]
    [InlineData("[Reducer] public virtual Sum Add(Sum state, Added action) => state;", "[Reducer] public static Sum Add(Sum state, Added action) => state;")]
    public async Task Instance_methods_become_static(string before, string after) =>
        Assert.Equal(Usings + Marked(after) + State, await FixAsync("SCUT0005", Marked(before)));

    [Fact]
    public async Task An_action_is_marked() => Assert.Equal(
        Usings + "[GossipAction]\npublic sealed partial class Added;\n\npublic static class R { [Reducer] public static Sum Add(Sum state, Added action) => state; }" + State,
        await FixAsync("SCUT0005", "public class Added;\n\npublic static class R { [Reducer] public static Sum Add(Sum state, Added action) => state; }"));

    [Theory]
    [InlineData("// Adds.\n    [Reducer]\n    public static readonly Func<Sum, Added, Sum> Add = (state, action) => state;", "// Adds.\n    [Reducer]\n    public static Sum Add(Sum state, Added action) => state;")]
    [InlineData(
        "[Reducer] internal static Func<Sum, Added, Sum> Add { get; } = (sum, by) =>\n    {\n        return sum;\n    };",
        "[Reducer] internal static Sum Add(Sum sum, Added by)\n    {\n        return sum;\n    }")]
    public async Task Lambdas_become_methods(string before, string after) => Assert.Equal(Usings + Marked(after) + State, await FixAsync("CS0592", Marked(before)));

    [Theory]
    [InlineData(
        "public sealed record Board(string Title, int? Best, System.Collections.Immutable.ImmutableArray<int> Rows, bool IsOpen = true);",
        "new(\"\", null, [])")]
    [InlineData("public sealed record Board\n{\n    public int Size { get; init; }\n\n    private Board() { }\n}", "new()")]
    public async Task A_state_gets_its_first_value(string board, string value)
    {
        var application = new Application(
            [("App.cs", $"using Scuttlegen;\n\n{board}\n\n[GossipAction] public sealed partial record Added;\npublic static class R {{ [Reducer] public static Board Add(Board state, Added action) => state; }}\n[GossipStore(typeof(Board))] public sealed partial class Boards;\n")]);
        Assert.Equal(1, await application.FixAllAsync("SCUT0009"));
        Assert.Contains($"public static Board Initial {{ get; }} = {value};\n", await application.ReadAsync("App.cs"), StringComparison.Ordinal);
        Assert.DoesNotContain(await application.FindAsync(), diagnostic => diagnostic.Severity == DiagnosticSeverity.Error);
    }

    [Theory]
    [InlineData("state with { Items = state.Items.Append(1).ToList() }", "state with { Items = state.Items.Append(1).ToImmutableArray() }")]
    [InlineData("state with { Items = new List<int>(state.Items) { 1 } }", "state with { Items = [.. state.Items, 1] }")]
    [InlineData("new(state.Items.ToArray())", "new(state.Items.ToImmutableArray())")]
    public async Task A_list_is_frozen_on_its_way_into_the_state(string before, string after)
    {
        const string head = "using System.Collections.Generic;\nusing System.Collections.Immutable;\nusing System.Linq;\nusing Scuttlegen;\n\npublic sealed record Row(IReadOnlyList<int> Items);\n\n";
        var application = new Application([("App.cs", head + $"public static class R {{ [Reducer] public static Row Add(Row state, object action) => {before}; }}\n")]);
        Assert.Equal(1, await application.FixAllAsync("SCUT2005"));
        Assert.Equal(head + $"public static class R {{ [Reducer] public static Row Add(Row state, object action) => {after}; }}\n", await application.ReadAsync("App.cs"));
        Assert.DoesNotContain(await application.FindAsync(), diagnostic => diagnostic.Id == "SCUT2005");
    }

    private static string Marked(string reducer) => $"[GossipAction]\npublic sealed partial record Added(int By);\n\npublic class R\n{{\n    {reducer}\n}}";

    private static async Task<string> FixAsync(string rule, string source)
    {
        var application = new Application([("App.cs", Usings + source + State)], Fluxor);
        Assert.NotEqual(0, await application.FixAllAsync(rule));
        Assert.DoesNotContain(await application.FindAsync(), diagnostic => diagnostic.Id.StartsWith("CS", StringComparison.Ordinal) && diagnostic.Severity == DiagnosticSeverity.Error);
        return await application.ReadAsync("App.cs");
    }
}
