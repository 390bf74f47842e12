using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>A generated initial state that sorts by culture. Cultures put "a" before "B", and the ordinal order does not.</summary>
public sealed class InitialOrderTests
{
    private const string Names = "sealed record Desk(ImmutableSortedSet<string> Waiting);";

    private const string Store = """

        [GossipAction] sealed partial record Came(string Name);
        [GossipStore(typeof(Desk))] sealed partial class Desks { [Reducer] public static Desk On(Desk s, Came a) => s; }
        """;

    [Theory]
    [InlineData("ImmutableSortedSet<string>", "Add(a.Name)", "Min!")]
    [InlineData("ImmutableSortedDictionary<string, int>", "SetItem(a.Name, 1)", "Keys.First()")]
    [InlineData("ImmutableSortedSet<(int, string)>", "Add((1, a.Name))", "Min.Item2")]
    public Task After_the_fix_the_order_is_ordinal_and_other_parts_begin_as_before(string type, string add, string first) => CrdtProgram
        .Of(
            $$"""
            sealed record Clerk(int Id) { public static Clerk Initial => new(7); }
            sealed record Desk({{type}} Waiting, Clerk Clerk, ImmutableSortedSet<string> @event, int Places = 3);
            [GossipAction] sealed partial record Came(string Name);
            [GossipStore(typeof(Desk))] sealed partial class Desks
            {
                [Reducer] public static Desk On(Desk s, Came a) => s with { Waiting = s.Waiting.{{add}} };
            }
            """,
            $$"""
            await using var s = await Desks.OpenAsync();
            s.Dispatch(new Came("a"));
            s.Dispatch(new Came("B"));
            return s.State.Waiting.{{first}} + s.State.Clerk.Id + s.State.Places + (s.State.@event.KeyComparer == StringComparer.Ordinal);
            """)
        .AssertFixGivesAsync(RuleIds.CultureSensitive, "B73True");

    [Fact]
    public async Task The_fix_of_a_missing_initial_state_sorts_ordinally()
    {
        var application = CrdtProgram.Of("sealed record Desk(ImmutableSortedSet<string> Waiting, string Clerk);" + Store);
        Assert.DoesNotContain(await application.FindAsync(), static found => found.Id == RuleIds.CultureSensitive);
        await application.ApplyFirstAsync("SCUT0009");
        await application.AssertCleanAsync();
    }

    [Theory]
    [InlineData("sealed record Desk(ImmutableSortedSet<int> Waiting, ImmutableList<string> Served);")]
    [InlineData("sealed record Desk(ImmutableSortedSet<string>? Waiting = null);")]
    [InlineData("sealed record Desk(ImmutableSortedSet<string> Waiting) "
        + "{ public static Desk Initial => new(ImmutableSortedSet.Create<string>(StringComparer.Ordinal)); }")]
    public async Task Other_states_are_not_reported(string state) => Assert.Empty(await FindAsync(CrdtProgram.Of(state + Store)));

    [Fact]
    public async Task A_collection_that_is_the_state_itself_is_reported()
    {
        var application = CrdtProgram.Of("[GossipStore(typeof(ImmutableSortedSet<string>))] sealed partial class Desks;");
        var message = Assert.Single(await FindAsync(application)).GetMessage(CultureInfo.InvariantCulture);
        Assert.Contains("put it into a record", message, StringComparison.Ordinal);
    }

    private static async Task<List<Diagnostic>> FindAsync(Application application) =>
    [
        .. Analysis.OfCompiledProgram(await application.FindAsync())
            .Where(static found => found.Id is RuleIds.CultureSensitive or "AD0001"),
    ];
}
