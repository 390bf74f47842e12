using Microsoft.Extensions.Logging;
using Scuttlegen.Tests;

namespace Scuttlegen.Generators.Tests.Layouts;

/// <summary>Which changes of an action keep a store from opening.</summary>
public sealed class ChangedLayoutTests
{
    private const string Line = "public sealed record Line(int A, int B);";
    private const string Moved = "'B' had the index 1, and now has 0";

    private const string Shapes = """
        [GossipUnion(typeof(Dot), typeof(Pair))] public abstract record Shape;
        public sealed record Dot : Shape;
        public sealed record Pair(Shape? Next, int A, int B) : Shape;
        """;

    [Theory]
    [InlineData("int A, int B", "1, 2", "int B, int A", Moved)]
    [InlineData("int A, int B", "1, 2", "int B", Moved)]
    [InlineData("int A, int B", "1, 2", "int A, int C, int B", "'B' had the index 1, and now has 2")]
    [InlineData("int A, int B", "1, 2", "int A, decimal B", "'B' had the type int32, and 'B' now has decimal")]
    [InlineData("int A, int B", "1, 2", "int A, TimeSpan Time", "'B' had the type int32, and 'Time' now has duration")]
    [InlineData("int A, int B", "1, 2", "int A, int B, string C", "stored updates lack 'C', which has no default")]
    [InlineData("int A, int B", "1, 2", "int C, int D", null)]
    [InlineData("int A, int B", "1, 2", "int A", null)]
    [InlineData("int A, int B", "1, 2", "long A, int? B, string C = \"\"", null)]
    [InlineData("long A, string? B", "1, \"\"", "int A, string B", null)]
    [InlineData("long A, string? B", "1, null", "long A, string B", "'B' had the type text?, and 'B' now has text")]
    [InlineData("long A, string? B", "long.MaxValue, \"\"", "int A, string B", "'A' had the type int64, and 'A' now has int32")]
    [InlineData("HashSet<string> A, float B", "[\"x\"], 0.1f", "ImmutableArray<string> A, double B", null)]
    [InlineData("List<int> A", "[1]", "int[] A", "'A' had the type list, and 'A' now has block[int32]")]
    [InlineData("(int A, int B) Point", "(1, 2)", "(int B, int A) Point", Moved)]
    [InlineData("int a, int b", "1, 2", "int B, int A", Moved)]
    [InlineData("ReplicatedText.Edit A", "ReplicatedText.Empty.PrepareInsert(0, \"x\")", "ReplicatedText.ShortEdit A", "ShortEdit")]
    public Task Members(string before, string arguments, string after, string? reason) =>
        AssertAsync(reason, new(before, $"new Paid({arguments})"), new(after));

    [Theory]
    [InlineData("Line? Part", "null", Line)]
    [InlineData("Dictionary<int, List<Line>> Part", "[]", Line)]
    [InlineData("ReplicatedList<Line>.Edit? Part", "null", Line)]
    [InlineData("Line? Part", "null", "[GossipAction] public sealed partial record Line(int A, int B, Paid? Again);")]
    public Task Records_inside_an_action(string member, string argument, string type) => AssertAsync(
        Moved, new(member, $"new Paid({argument})", type), new(member, Types: Replace(type, "int A, int B", "int B, int A")));

    [Theory]
    [InlineData("Small, Large", "Small, Medium, Large", "'Large' had the number 1, and now has 2")]
    [InlineData("Small, Large", "Small = -1, Large = 1", "'Small' had the number 0, and now has -1")]
    [InlineData("Small, Large", "Large = 1, Tiny = 0, Huge = 2", null)]
    [InlineData("A = 1, B = 2, All = 3", "A = 1, B = 2, C = 4, All = 7", null)]
    [InlineData("None, A, B, C", "None, A, B, C = 4", "'C' had the number 3, and now has 4, inside 'Size'")]
    public Task Enums(string before, string after, string? reason) => AssertAsync(
        reason,
        new("Size Size", "new Paid(0)", $"[Flags] public enum Size {{ {before} }}"),
        new("Size Size", Types: $"[Flags] public enum Size {{ {after} }}"));

    [Theory]
    [InlineData("typeof(Dot), typeof(Pair)", "typeof(Pair), typeof(Dot)", "'Pair' had the index 1, and now has 0")]
    [InlineData("int A, int B", "int B, int A", "'B' had the index 2, and now has 1")]
    [InlineData("Pair", "Couple", null)]
    public Task Unions(string before, string after, string? reason) => AssertAsync(
        reason, new("Shape Shape", "new Paid(new Dot())", Shapes), new("Shape Shape", Types: Replace(Shapes, before, after)));

    [Theory]
    [InlineData("PrepareAdd()")]
    [InlineData("PreparePatch(new Line(1, 5, 3))")]
    public Task Rows_in_the_edits_of_a_table(string edit)
    {
        const string Row = """[Row("line")] public sealed partial record Line(int Id, int A, int B);""";
        var first = new Release("", $"new Line(1, 2, 3).{edit}", Row) { State = "[EditedBy(AccessRole.Writer)] Table<int, Line> Lines" };
        var second = first with { Types = Replace(Row, "int A, int B", "int B, int A"), Writes = null };
        return AssertAsync("'B' had the index 2, and now has 1", first, second);
    }

    [Fact]
    public Task An_action_in_a_group_is_recorded() =>
        AssertAsync(Moved, new("int A, int B", "new Ticked(), new Paid(1, 2)"), new("int B, int A"));

    [Fact]
    public Task A_kind_that_the_log_does_not_hold_may_change() =>
        AssertAsync(null, new("int A, int B", "new Ticked()"), new("int B, int A"));

    [Fact]
    public Task The_record_follows_a_rename() =>
        AssertAsync(Moved, new("int C, int D", "new Paid(1, 2)"), new("int A, int B"), new("int B, int A"));

    [Fact]
    public Task The_record_keeps_the_names_from_before_a_rename() =>
        AssertAsync(Moved, new("int A, int B", "new Paid(1, 2)"), new("int C, int D", "new Paid(1, 2)"), new("int B, int A"));

    [Fact]
    public Task A_new_member_may_take_the_name_that_another_has_given_up() => AssertAsync(
        null, new("int B", "new Paid(1)"), new("int A"), new("int A, int B", "new Paid(1, 2)"), new("int B"), new("int A, int B"));

    [Fact]
    public Task A_new_member_must_not_take_the_place_of_a_removed_one() =>
        AssertAsync("'C' has the index of the removed 'B'", new("int A, int B", "new Paid(1, 2)"), new("int A"), new("int A, int C"));

    [Fact]
    public Task Large_enums_leave_room_for_other_parts()
    {
        var land = $"public enum Land {{ {string.Join(", ", Enumerable.Range(0, 600).Select(static number => $"L{number}"))} }}";
        var first = new Release("Land From, Land To, Line? Part", "new Paid(0, 0, null)", land + Line);
        return AssertAsync(Moved, first, first with { Types = Replace(first.Types, "int A, int B", "int B, int A") });
    }

    [Fact]
    public Task A_member_that_was_never_written_may_change() =>
        AssertAsync(null, new("int A", "new Paid(1)"), new("int A, int B"), new("int A, decimal B"));

    [Fact]
    public Task The_record_keeps_an_appended_member_through_a_rollback() => AssertAsync(
        "'B' had the type int32",
        new("int A", "new Paid(1)"),
        new("int A, int B", "new Paid(1, 2)"),
        new("int A", "new Paid(1)"),
        new("int A, decimal B"));

    private static string Replace(string text, string old, string now) => text.Replace(old, now, StringComparison.Ordinal);

    /// <summary>Runs the releases on one storage. Only the last one may fail, and does so if there is a reason.</summary>
    private static async Task AssertAsync(string? reason, params Release[] releases)
    {
        await using var storage = new InMemoryFeedStorage();
        foreach (var release in releases.SkipLast(reason is null ? 0 : 1))
        {
            using var log = new LogRecorder();
            Assert.Empty((await release.RunAsync(storage, log)).Problems);

            // A guard refuses the patch of a row that was never added.
            Assert.Equal(log.Count(LogLevel.Warning, "Line.Exists"), log.Warnings.Count());
        }

        if (reason is null) return;
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => releases[^1].RunAsync(storage));
        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
    }
}
