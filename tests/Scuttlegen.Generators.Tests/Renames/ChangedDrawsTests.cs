using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Contract;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Renames;

/// <summary>SCUT3033 and SCUT3034: draws that share a name, and draws that differ from the released ones.</summary>
public sealed class ChangedDrawsTests
{
    private const string Id = "var id = c.NewGuid();";
    private const string NamedId = "var id = c['card'].NewGuid();";
    private const string Signature = "(Board s, Added a, ReplayContext c)";

    [Theory]
    [InlineData(Id, "var colour = c.Next(6);" + Id, "'Next' for 'colour' is new, and can run before 'NewGuid' for 'id'")]
    [InlineData(Id, "var other = c.NewGuid();" + Id, "'NewGuid' for 'other' is new")]
    [InlineData(Id, "if (a.By > 0) c.Roll();" + Id, "'Next' is new")]
    [InlineData(Id, "_ = new Die(c);" + Id, "'Next' for 'Eyes' is new")]
    [InlineData(Id, "var same = c; same?.Next();" + Id, "'Next' is new")]
    [InlineData(Id, "Roll();" + Id + "void Roll() => c.Next();", "'Next' is new")]
    [InlineData(Id, "Func<Guid> make = () => c.NewGuid(); c.Next(); make();", "'Next' is new")]
    [InlineData(Id, "Unknown(c);" + Id, "a use of the context that may draw is new")]
    [InlineData(Id, "new Holder(c).Context.Next();" + Id, "a use of the context that may draw is new")]
    [InlineData("Unknown(c);", "c.Next(); Unknown(c);", "'Next' is new")]
    [InlineData("foreach (var x in 'ab') {" + Id + "}", "foreach (var x in 'ab') {" + Id + "c.Next(); }", "'Next' is new")]
    [InlineData("F(2); void F(int n) {" + Id + "if (n > 0) F(0); }", "F(2); void F(int n) {" + Id + "c.Next(); if (n > 0) F(0); }", "new")]
    [InlineData(NamedId, "c['card'].Roll();" + NamedId, "named \"card\": 'Next' is new")]
    [InlineData("c.Roll();" + Id, Id, "'Next' was removed")]
    [InlineData(Id, NamedId, "'NewGuid' for 'id' was removed")]
    [InlineData(Id, "_ = c.NewGuid();" + NamedId, "'NewGuid' for 'id' has another name")]
    [InlineData(NamedId, "", "named \"card\": 'NewGuid' for 'id' was removed")]
    [InlineData("IdOf(c, 'card');", "IdOf(c, 'item');", "or has another name")]
    [InlineData("c[$'card{a.By}'].Next();", "c[$'item{a.By}'].Next();", "or has another name")]
    [InlineData(Id + "c.Roll();", "c.Roll();" + Id, "have changed places")]
    [InlineData("var x = c.Roll(); var y = c.Roll();", "var y = c.Roll(); var x = c.Roll();", "have changed places")]
    [InlineData("Math.Max(c.Next(), c.Next());", "Math.Max(val2: c.Next(), val1: c.Next());", "have changed places")]
    public async Task A_change_of_released_values_is_reported(string before, string after, string message)
    {
        var shipped = Ship(Reducer(before));
        Assert.Empty(await Find(Reducer(before), shipped));
        var found = Assert.Single(await Find(Reducer(after), shipped));
        Assert.StartsWith("SCUT3034", found, StringComparison.Ordinal);
        Assert.Contains(message, found, StringComparison.Ordinal);
        Assert.Contains("*BROKEN**CALLS*", Ship(Reducer(after), shipped), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Id, "c['colour'].Next(6); c['die'].Roll();" + Id)]
    [InlineData(Id, Id + "c.Next(6);")]
    [InlineData(NamedId, "var id = c[Card].NewGuid();")]
    [InlineData(Id, "_ = c.NewGuid();")]
    [InlineData(Id, "var renamed = c.NewGuid();")]
    [InlineData(Id, "ArgumentNullException.ThrowIfNull(c); _ = (c == null, c.Stamp, Scuttlegen.Crdt.Dot.From(c), nameof(c));" + Id)]
    [InlineData(Id, "if (a.By < 0) return new(c.Next());" + Id)]
    [InlineData(Id, "void Roll() => c.Next();" + Id + "Roll();")]
    [InlineData("c.Next(6);" + Id, "c.Roll();" + Id)]
    [InlineData("if (a.By > 0) c.Next(); else c.NewGuid();", "if (a.By <= 0) c.NewGuid(); else c.Next();")]
    [InlineData(NamedId + "c['die'].Next();", "c.Next(); c['die'].Next(); IdOf(c, 'card');")]
    [InlineData("c['a']['b\\u0022 c'].Next();", "c['a/b\\u0022 c'].Next();")]
    public async Task A_change_that_keeps_them_is_not(string before, string after) =>
        Assert.Empty(await Find(Reducer(after), Ship(Reducer(before))));

    [Fact]
    public async Task Named_draws_may_move_to_another_method() =>
        Assert.Empty(await Find(Reducer(NamedId, name: "Put"), Ship(Reducer(NamedId))));

    [Theory]
    [InlineData(NamedId, 0)]
    [InlineData("c['other'].Next();", 1)]
    public async Task The_reducer_after_an_upcast_is_compared(string body, int findings) => Assert.Equal(findings, (await Find(
        "[GossipAction] public sealed partial record Put(int By); [Upcast] public static Put Up(Added a) => new(a.By);"
            + Reducer(body).Replace("Added", "Put", StringComparison.Ordinal),
        Ship(Reducer(NamedId)))).Count);

    [Theory]
    [InlineData(NamedId, 0)]
    [InlineData("", 0)]
    [InlineData("c['card'].Next();" + NamedId, 1)]
    public async Task A_later_version_may_drop_a_draw_but_not_shift_it(string body, int findings) => Assert.Equal(
        findings, (await Find(Reducer(NamedId, "Until = 1") + Reducer(body, "Since = 2", "Later"), Ship(Reducer(NamedId)))).Count);

    [Fact]
    public async Task Removing_the_named_line_accepts_the_change()
    {
        var lines = Ship(Reducer(Id)).Split('\n').ToList();
        var changed = Reducer("c.Next();" + Id);
        Assert.Contains("remove line 4 of", Assert.Single(await Find(changed, string.Join('\n', lines))), StringComparison.Ordinal);
        lines.RemoveAt(3);
        Assert.Empty(await Find(changed, string.Join('\n', lines)));
    }

    [Fact]
    public async Task A_file_without_calls_still_shows_that_a_draw_got_a_name()
    {
        const string Shipped = "# wire contract 3\n*DRAWS*\"BoardStore\" \"Shop.R.Add(Added)\"";
        Assert.Empty(await Find(Reducer("c['colour'].Next();" + Id), Shipped));
        Assert.Contains("give names only to new draws", Assert.Single(await Find(Reducer(NamedId), Shipped)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*CALLS*\"BoardStore\" \"Added\" 1 \"/card\"")]
    [InlineData("*CALLS*\"BoardStore\" \"Added\" 1 \"\" Next")]
    [InlineData("*CALLS*\"BoardStore\" \"Added\" 99999999999 \"/card\" Next")]
    public async Task A_malformed_line_is_an_error(string line) =>
        Assert.StartsWith("SCUT3015", Assert.Single(await Find(Reducer(Id), "# wire contract 3\n" + line)), StringComparison.Ordinal);

    [Theory]
    [InlineData("c['card'].NewGuid()", true)]
    [InlineData("IdOf(c, 'card')", true)]
    [InlineData("IdOf(c['guard'], 'card')", false)]
    [InlineData("c.NewGuid()", false)]
    public async Task Two_methods_of_an_action_need_two_names(string draw, bool isShared)
    {
        var found = await Find(Reducer(NamedId + "c.Next();") + $"[Guard] public static bool May{Signature} => {draw} != default;", null);
        Assert.Equal(isShared ? ["SCUT3033"] : [], found.Select(static text => text[..8]));
    }

    [Fact]
    public void Helpers_that_fan_out_are_read_in_bounded_time()
    {
        var helpers = Enumerable.Range(0, 40).Select(static n => $"void F{n}() {{ F{n + 1}(); F{n + 1}(); }}");
        Assert.Contains("*CALLS*", Ship(Reducer("F0(); void F40() => c.Next();" + string.Concat(helpers))), StringComparison.Ordinal);
    }

    private static string Reducer(string body, string versions = "", string name = "Add") =>
        $"[Reducer({versions})] public static Board {name}{Signature} {{ {body} return s; }}";

    private static string Source(string members) => Tracking.Usings + $$"""
        [GossipAction] public sealed partial record Added(int By);
        public sealed record Board(int V) { public static Board Initial { get; } = new(0); }
        public sealed record Holder(ReplayContext Context);
        public sealed class Die { public int Eyes; public Die(ReplayContext from) => Eyes = from.Next(6); }
        [GossipStore(typeof(Board), Version = 2)] public sealed partial class BoardStore;
        public static partial class R
        {
            {{members.Replace('\'', '"')}}
            public static readonly string Card = "card";
            public static Action<ReplayContext> Unknown { get; } = _ => { };
            public static int Roll(this ReplayContext from) => from.Next(6);
            public static Guid IdOf(ReplayContext from, string name) => from[name].NewGuid();
        }
        """;

    private static string Ship(string members, string? shipped = null) =>
        "# wire contract 3\n" + string.Join('\n', ContractListingTests.List(shipped, source: Source(members))!);

    private static async Task<List<string>> Find(string members, string? shipped)
    {
        var compiled = GeneratorRun.Compile([("Source.cs", Source(members))]).GetDiagnostics(TestContext.Current.CancellationToken);
        Assert.DoesNotContain(compiled, static found => found.DefaultSeverity == DiagnosticSeverity.Error);
        var findings = await Tracking.Analyze(Source(members), shipped is null ? [] : [("/app/WireContract.Shipped.txt", shipped)]);
        return [.. findings.Select(static found => $"{found.Id} {found.GetMessage(CultureInfo.InvariantCulture)}")];
    }
}
