using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Contract;

namespace Scuttlegen.Generators.Tests.Renames;

/// <summary>SCUT3022: what a release drew under a name that nothing has any more.</summary>
public sealed class ReleasedDrawsTests
{
    private const string Shipped = """
        # wire contract 3
        "Added" Shop.Added [By:int32]
        *DRAWS*"BoardStore" "Shop.R.Add(Added)Cards"
        *DRAWS*"BoardStore" "guard Shop.R.May(Added)"

        """;

    private const string Guard = "[Guard] public static bool May(Board state, Added action, ReplayContext context) => context.NextBoolean(); ";
    private const string Add = "public static Cards Add(Cards state, Added action, ReplayContext context) => new(context.Next()); ";

    private const string Store = "[GossipStore(typeof(Board))] public sealed partial class BoardStore;\n";
    private const string Types = "[GossipAction] public sealed partial record Added(int By);\npublic sealed record Cards(int V) { public static Cards Initial { get; } = new(0); }\n";
    private const string State = "public sealed record Board(Cards Cards);\n";

    [Fact]
    public async Task The_same_names_are_fine() => Assert.Empty(await Find(Types + Store + State + "public static class R { " + Guard + "[Reducer] " + Add + "}"));

    [Theory]
    [InlineData(State + "public static class R { " + Guard + "[Reducer] public static Cards Put(Cards state, Added action, ReplayContext context) => new(context.Next()); }", "Put")]
    [InlineData(State + "public static class R { " + Guard + "}\npublic static class Moved { [Reducer] " + Add + "}", "Add")]
    [InlineData("public sealed record Board(Cards Items);\npublic static class R { " + Guard + "[Reducer] " + Add + "}", "Add")]
    [InlineData(State + "public static class R { " + Guard + "[Reducer] public static Cards Any(Cards state, object action, ReplayContext context) => new(context.Next()); }", "Any")]
    public async Task A_renamed_method_type_or_slice_is_reported_at_the_reducer(string code, string method)
    {
        var found = Assert.Single(await Find(Types + Store + code));
        Assert.Equal(("SCUT3022", DiagnosticSeverity.Error), (found.Id, found.Severity));
        Assert.Equal(method, found.Location.SourceTree!.GetText(TestContext.Current.CancellationToken).ToString(found.Location.SourceSpan));
        Assert.Contains("keep the name with [DrawsAs(\"Shop.R.Add(Added)Cards\")]", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);

        // What the message says helps.
        var kept = code.Replace("[Reducer]", "[Reducer, DrawsAs(\"Shop.R.Add(Added)Cards\")]", StringComparison.Ordinal);
        Assert.Empty(await Find(Types + Store + kept));
    }

    /// <summary>Peers of both versions see each update, and the draws of each must be the same on all.</summary>
    [Theory]
    [InlineData("Old", "Add", "Old")]
    [InlineData("Add", "New", "New")]
    public async Task Reducers_of_different_versions_share_the_name(string old, string present, string reported)
    {
        const string Store = "[GossipStore(typeof(Board), Version = 2)] public sealed partial class BoardStore;\n";
        string Reducer(string versions, string name) =>
            $"[Reducer({versions}){(name == "Add" ? "" : "/**/")}] public static Cards {name}(Cards state, Added action, ReplayContext context) => new(context.Next()); ";
        var code = Types + Store + State
            + "public static class R { " + Guard + Reducer("Until = 1", old) + Reducer("Since = 2", present) + "}";
        var found = Assert.Single(await Find(code));
        Assert.Contains(
            $"'R.{reported}' draws under another name", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        Assert.Empty(await Find(code.Replace("/**/", ", DrawsAs(\"Shop.R.Add(Added)Cards\")", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_renamed_guard_is_reported_at_the_guard()
    {
        var found = Assert.Single(await Find(Types + Store + State + "public static class R { " + Guard.Replace("May", "Can", StringComparison.Ordinal) + "[Reducer] " + Add + "}"));
        Assert.Contains("[DrawsAs(\"guard Shop.R.May(Added)\")]", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Draws_that_nothing_makes_any_more_are_reported_at_their_line()
    {
        var found = Assert.Single(await Find(Types + Store + State + "public static class R { " + Guard + "[Reducer] public static Cards Add(Cards state, Added action) => state; }"));
        Assert.Equal(("SCUT3022", 2), (found.Id, found.Location.GetLineSpan().StartLinePosition.Line));
    }

    [Theory]
    [InlineData("context.Timestamp.Year > 2000 && context.Stamp.Time > 0", false)]
    [InlineData("Scuttlegen.Crdt.Dot.From(context) != default", false)]
    [InlineData("IsLate(context, 3)", false)]
    [InlineData("context.NextBoolean()", true)]
    [InlineData("IsLucky(context: context)", true)]
    [InlineData("context.IsLucky()", true)]
    [InlineData("new Func<int>(context.Next)() > 0", true)]
    [InlineData("new[] { context }[0].NextBoolean()", true)]
    public async Task Only_methods_that_can_draw_are_tracked(string body, bool canDraw)
    {
        var source = Types + Store + State + $$"""
            public static class R
            {
                [Guard] public static bool Can(Board state, Added action, ReplayContext context) => {{body}};
                [Reducer] {{Add}}
                private static bool IsLate(ReplayContext at, int n) => n == 0 ? at.Version > 1 : IsLate(at, n - 1);
                private static bool IsLucky(this ReplayContext context) => context.NextBoolean();
            }
            """;
        var listed = ContractListingTests.List(source: Tracking.Usings + source)!;
        Assert.Equal(canDraw, listed.Contains("*DRAWS*\"BoardStore\" \"guard Shop.R.Can(Added)\""));

        // Format 2 lists the guard under its old name, whether it draws or not. A release then drops the line that protects nothing.
        var old = Shipped.Replace("contract 3", "contract 2", StringComparison.Ordinal);
        Assert.Equal(canDraw ? ["SCUT3022"] : [], (await Find(source, old)).Select(static found => found.Id));
        Assert.Equal(
            canDraw ? [] : ["*DROPPED**DRAWS*\"BoardStore\" \"guard Shop.R.May(Added)\""],
            ContractListingTests.List(old, source: Tracking.Usings + source)!.Where(static line => line.Contains("*DROPPED*")));
    }

    [Fact]
    public void The_rules_of_access_control_draw_nothing() => Assert.DoesNotContain(
        ContractListingTests.List(source: Tracking.Usings + Types + Store + "public sealed record Board(AccessControl Access);")!,
        static line => line.StartsWith("*DRAWS*", StringComparison.Ordinal));

    [Fact]
    public async Task A_renamed_store_is_reported_once()
    {
        const string Renamed = "[GossipStore(typeof(Board))] public sealed partial class OtherStore;\n";
        var found = Assert.Single(await Find(Types + Renamed + State + "public static class R { " + Guard + "[Reducer] " + Add + "}"));
        Assert.Contains("[GossipStore(typeof(…), Name = \"BoardStore\")]", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        Assert.Empty(await Find(Types + Renamed.Replace("(Board)", "(Board), Name = \"BoardStore\"", StringComparison.Ordinal) + State + "public static class R { " + Guard + "[Reducer] " + Add + "}"));
    }

    [Fact]
    public async Task Draws_of_a_removed_kind_are_gone_with_it() => Assert.Empty(await Find(
        "[GossipAction] public sealed partial record Other;\n" + State + Store + "public sealed record Cards(int V);\npublic static class R { [Reducer] public static Board Do(Board state, Other action) => state; }",
        Shipped.Replace("\"Added\" Shop", "*REMOVED*\"Added\" Shop", StringComparison.Ordinal)));

    /// <summary>A file of the second format is written by releases: new and changed actions need no line before.</summary>
    [Fact]
    public async Task New_and_changed_actions_need_no_record()
    {
        const string Reducers = "public static class R { " + Guard + "[Reducer] " + Add + "}";
        Assert.Empty(await Find(Types.Replace("int By", "int By, int More = 1", StringComparison.Ordinal) + "[GossipAction] public sealed partial record New(int By);\n" + Store + State + Reducers));
        var removed = Assert.Single(await Find(Types.Replace("Added", "Put", StringComparison.Ordinal) + State + Store + Reducers.Replace("Added", "Put", StringComparison.Ordinal)));
        Assert.Equal("SCUT3012", removed.Id);
        Assert.Contains(
            "keep the name with [GossipAction(\"Added\")], and keep a reducer or an upcast for it; "
                + "or, to drop their effects for good in a store without an authority, write *REMOVED* in front of this line",
            removed.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*DRAWS*\"BoardStore\"")]
    [InlineData("*DRAWS*BoardStore \"Shop.R.Add(Added)\"")]
    [InlineData("*DRAWS*\"BoardStore\" \"Shop.R.Add(Added)\" more")]
    public async Task A_malformed_line_of_draws_is_an_error(string line)
    {
        var found = Assert.Single(await Find("", "# wire contract 2\n" + line + "\n"));
        Assert.Equal("SCUT3015", found.Id);
        Assert.Contains("a line of draws has the form", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    private static async Task<IReadOnlyList<Diagnostic>> Find(string source, string shipped = Shipped) =>
        await Tracking.Analyze(Tracking.Usings + source, [("/app/WireContract.Shipped.txt", shipped)]);
}
