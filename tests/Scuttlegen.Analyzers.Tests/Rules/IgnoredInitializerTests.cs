using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class IgnoredInitializerTests
{
    private const string Poll = """
        [CrdtState] public sealed partial record Poll(GCounter Votes)
        {
            private static readonly string Yes = "yes";
            public GSet<string> Options { get; init; } = GSet<string>.Empty.Add(Yes);
            public GSet<string> Voters { get; init; } = GSet<string>.Empty;
        }

        """;

    [Theory]
    [InlineData("Poll", "", "")]
    [InlineData("Poll", "", "partial record Poll { public static Poll Initial { get; } = Empty; }")]
    [InlineData("Root", ".Poll", "public sealed record Root(Poll Poll);")]
    [InlineData("Root", ".Poll", "public sealed record Root { public Poll Poll { get; init; } = Poll.Empty; }")]
    [InlineData("Root", ".Poll", "public sealed record Root(Poll Poll) { public static readonly Root Initial = new(Poll.Empty); }")]
    [InlineData("Root", ".Poll", "[CrdtState] public sealed partial record Root(GCounter Views, Poll Poll);")]
    [InlineData("Root", ".Poll", "[CrdtState] public sealed partial record Root { public required Poll Poll { get; init; } } "
        + "partial record Poll { public static Poll Initial => new(GCounter.Empty); }")]
    public async Task After_the_fix_the_store_begins_with_the_value(string root, string path, string more)
    {
        var program = CrdtProgram.Of(
            Poll + more + StoreOf(root),
            $"await using var s = await Polls.OpenAsync(); return string.Concat(s.State{path}.Options) + Poll.Empty.Options.Count;");
        Assert.Equal("0", await program.RunAsync());

        Assert.Equal(1, await program.FixAllAsync(RuleIds.IgnoredInitializer));
        await program.AssertCleanAsync();
        Assert.Equal("yes0", await program.RunAsync());
    }

    [Fact]
    public async Task The_fix_reaches_states_that_a_reducer_makes()
    {
        var program = CrdtProgram.Of(
            Poll + "public sealed record Root(Poll? Open) { public static Root Initial => new(Open: null); }"
                + StoreOf("Root", "s with { Open = s.Open ?? Poll.Empty }"),
            "await using var s = await Polls.OpenAsync(); s.Dispatch(new Opened()); return string.Concat(s.State.Open!.Options);");
        await program.FixAllAsync(RuleIds.IgnoredInitializer);
        await program.AssertCleanAsync();
        Assert.Equal("yes", await program.RunAsync());
    }

    [Theory]
    [InlineData("Make()")]
    [InlineData("Poll.Empty with { Options = Poll.Empty.Options.Add(\"no\") }")]
    [InlineData("Poll.Empty.With(options: Poll.Empty.Options.Add(\"no\"))")]
    public Task An_initial_state_that_gives_a_value_is_not_reported(string value) => CrdtProgram.ReportsAtMarksAsync(
        Poll + $"public record Root(Poll P) {{ public static Root Initial => new({value}); static Poll Make() => new(GCounter.Empty); }}"
            + StoreOf("Root"),
        RuleIds.IgnoredInitializer);

    [Fact]
    public Task Only_initializers_with_a_lost_value_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        """
        [CrdtState] public sealed partial record Inner(GCounter Count);
        [CrdtState] public sealed partial record Poll(GSet<int> Given)
        {
            private static readonly GSet<int> None = GSet<int>.Empty;
            private static GSet<int> Some { get; } = None.Add(1);
            public GSet<int> Given { get; init; } = Given;
            public GSet<int> A { get; init; } = None;
            public GSet<int> B { get; init; } = null!;
            public Inner C { get; init; } = Inner.Empty;
            public Inner D { get; init; } = new(GCounter.Empty);
            public GSet<int> E { get; init; } = Some; // SCUT4018
        }
        """,
        RuleIds.IgnoredInitializer);

    [Theory]
    [InlineData("Poll", DiagnosticSeverity.Error)]
    [InlineData("Tally", DiagnosticSeverity.Warning)]
    public async Task Only_the_finding_of_a_store_is_an_error(string root, DiagnosticSeverity expected)
    {
        var program = Programs.Compile(("Test.cs", "using Scuttlegen.Crdt; " + Poll + StoreOf(root)));
        var found = await Analysis.RunAsync(program);
        Assert.Equal(expected, Assert.Single(found).Severity);
    }

    private static string StoreOf(string root, string result = "s") => $$"""

        [GossipAction] public sealed partial record Opened;
        [GossipStore(typeof({{root}}))] public sealed partial class Polls
        {
            [Reducer] public static {{root}} Open({{root}} s, Opened a) => {{result}};
        }
        """;
}
