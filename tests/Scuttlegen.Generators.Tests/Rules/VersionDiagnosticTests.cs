using System.Globalization;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>SCUT0027 to SCUT0030: versions without a reducer, rules that have not begun, upcasts, and the names of draws.</summary>
public sealed class VersionDiagnosticTests
{
    private const string First = "public static Sum First(Sum state, Added action) => state; ";
    private const string Second = "public static Sum Second(Sum state, Added action) => state; ";
    private const string More = "[GossipAction] public sealed partial record Old(int By) : IOld; public interface IOld; [GossipAction] public sealed partial record Older(int By); ";
    private const string Asked = "[GossipAction] public sealed partial record Asked : IOpenAction;";
    private const string ToNew = "[Upcast] public static Added ToNew(Old old) => new(old.By); ";

    [Theory]
    [InlineData("[Reducer(Until = 1)] " + First + "[Reducer(Since = 3)] " + Second, "SCUT0027", "No reducer takes 'Added' as version 2 writes it, so such updates change nothing: correct Since or Until of 'R.First'")]
    [InlineData("[Reducer(Until = 2)] " + First, "SCUT0027", "No reducer takes 'Added' as version 3 and later ones write it")]
    [InlineData("[Reducer(Since = 2)] " + First, "SCUT0027", "No reducer takes 'Added' as version 1 writes it")]
    [InlineData("[Reducer] " + First + "[Reducer(Since = 2)] " + Second, "SCUT0004", "'R.First' and 'R.Second' both reduce 'Added'")]
    [InlineData("[Reducer(Until = 2)] " + First + "[Reducer(Since = 2)] " + Second, "SCUT0004", "correct Since or Until, so that each version has one of them")]
    [InlineData("[Reducer(Until = 3)] " + First + "[Reducer(Since = 4)] " + Second, "SCUT0028", "'R.Second' begins with version 4, but 'SumStore' writes version 3")]
    [InlineData("[Reducer] " + First + "[Guard(Since = 5)] public static bool May(Sum state, Added action) => true;", "SCUT0028", "'R.May' begins with version 5")]
    [InlineData("[Reducer(Since = 2026)] " + First + "[Reducer] " + Second, "SCUT0005", "its Since is 2026; the last version is 255")]
    [InlineData("[Reducer(Since = 0)] " + First + "[Reducer] " + Second, "SCUT0005", "its Since is 0; versions begin with 1")]
    [InlineData("[Reducer] " + First + "[Guard(Since = 3, Until = 2)] public static bool May(Sum state, Added action) => true;", "SCUT0017", "its Until, 2, is before its Since, 3")]
    [InlineData("[Reducer] " + First + "[Reducer(Until = 2)] public static Sum Pick(Sum state, Picked action) => state;", "SCUT0005", "its action is local")]
    [InlineData("[Reducer] " + First + "[Guard(Until = 2)] public static bool May(Sum state, Picked action) => true;", "SCUT0017", "its action is local")]
    [InlineData("[Reducer] " + First + "[Upcast] public static Added ToNew(Old old, int by) => new(by);", "SCUT0029", "it has 2 parameters")]
    [InlineData("[Reducer] " + First + "[Upcast] public static Added ToNew(Asked old) => new(1);", "SCUT0029", "only one of the two actions is an IOpenAction")]
    [InlineData("[Reducer] " + First + "[Upcast] public static Added? ToNew(Old old) => null;", "SCUT0029", "it may return null")]
    [InlineData("[Reducer] " + First + "[Upcast] public static Added ToNew(string old) => new(1);", "SCUT0029", "mark both types with [GossipAction]")]
    [InlineData("[Reducer] " + First + ToNew + "[Upcast] public static Added ToOther(Old old) => new(1);", "SCUT0029", "'R.ToNew' takes the same action already")]
    [InlineData("[Reducer] " + First + ToNew + "[Reducer] public static Sum Third(Sum state, Old action) => state;", "SCUT0029", "'R.Third' reduces the old action itself")]
    [InlineData("[Reducer] " + First + "[Upcast] public static Older ToOlder(Old old) => new(1);", "SCUT0029", "no store of this project reduces 'Older'")]
    [InlineData(
        "[Reducer] " + First + ToNew + "[Guard] public static bool May(Sum state, IOld action) => true;",
        "SCUT0029",
        "'R.May' takes the old action, but not 'Added'")]
    [InlineData(
        "[Reducer] " + First + ToNew + "[Guard] public static bool May(Sum state, Old action) => true;",
        "SCUT0029",
        "'R.May' takes the old action, but not 'Added'")]
    public async Task It_is_reported_with_the_way_out(string members, string id, string message)
    {
        var found = (await Find(members)).Where(diagnostic => diagnostic.Id != "SCUT0003").ToList();
        Assert.Equal(id, Assert.Single(found).Id);
        Assert.Contains(message, found[0].GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reducer_of_a_later_version_must_draw_like_the_first_one()
    {
        const string Members = """
            [Reducer(Until = 2)] public static Sum First(Sum state, Added action, ReplayContext context) => new(context.Next());
            [Reducer(Since = 3)] public static Sum Second(Sum state, Added action, ReplayContext context) => new(context.Next());
            """;
        const string Attribute = "DrawsAs(\"R.First(Added)\")";
        var found = Assert.Single(await Find(Members), static diagnostic => diagnostic.Id != "SCUT0003");
        Assert.Equal("SCUT0030", found.Id);
        Assert.Contains($"[{Attribute}] on 'R.Second'", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        var named = Members.Replace("context.", "context[\"sum\"].", StringComparison.Ordinal);
        Assert.DoesNotContain(await Find(named), static diagnostic => diagnostic.Id != "SCUT0003");
        var mended = Members.Replace("Since = 3)", $"Since = 3), {Attribute}", StringComparison.Ordinal);
        Assert.DoesNotContain(await Find(mended), static diagnostic => diagnostic.Id != "SCUT0003");
    }

    [Fact]
    public async Task Upcasts_in_a_circle_are_reported_each()
    {
        var found = await Find(
            "[Reducer] " + First
            + "[Upcast] public static Older ToOlder(Old old) => new(1); [Upcast] public static Old ToOld(Older old) => new(1);");
        Assert.Equal(["SCUT0029", "SCUT0029"], found.Select(diagnostic => diagnostic.Id));
        Assert.All(found, diagnostic => Assert.Contains(
            "it leads back to the action that it takes", diagnostic.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("[Reducer(Until = 2)] " + First + "[Reducer(Since = 3)] " + Second)]
    [InlineData("[Reducer(Until = 1)] " + First + "[Reducer(Since = 2)] " + Second + "[Guard(Since = 3)] public static bool May(Sum state, Added action) => true;")]
    [InlineData("[Reducer] " + First + ToNew + "[Upcast] public static Old ToOld(Older old) => new(old.By);")]
    [InlineData("[Reducer] " + First + ToNew + "[Guard] public static bool May(Sum state, object action) => true;")]
    public async Task Others_are_fine(string members) =>
        Assert.DoesNotContain(
            await Find(members), diagnostic => diagnostic.Id != "SCUT0003" || members.Contains("ToOld", StringComparison.Ordinal));

    private static async Task<IReadOnlyList<Microsoft.CodeAnalysis.Diagnostic>> Find(string members)
    {
        var source = $$"""
            using Scuttlegen;
            [GossipAction] public sealed partial record Added(int By);
            {{More}}
            {{(members.Contains(nameof(Asked), StringComparison.Ordinal) ? Asked : "")}}
            {{(members.Contains("Picked", StringComparison.Ordinal) ? "[LocalAction] public sealed partial record Picked;" : "")}}
            public sealed record Sum(int Value) { public static Sum Initial { get; } = new(0); }
            [GossipStore(typeof(Sum), Version = 3)] public sealed partial class SumStore;
            public static class R { {{members}} }
            """;
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(source));
        return [.. await GeneratorRun.Analyze(output)];
    }
}
