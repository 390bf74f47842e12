using System.Globalization;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

/// <summary>SCUT4021 at the removal of a key, and the programs that it advises.</summary>
public sealed class MapRemovalTests
{
    private const string Rule = "SCUT4021";

    private const string Actions =
        """
        using Scuttlegen.Extensions;
        [GossipAction] sealed partial record Created(int Id);
        [GossipAction] sealed partial record Voted(int Id);
        [GossipAction] sealed partial record Deleted(int Id);

        """;

    // The second peer votes for both entries, while the first one deletes one of them.
    private const string Conflict =
        """
        var network = new SimulatedNetwork<Boards, Board>(2);
        network.Dispatch(0, new Created(1));
        network.Dispatch(0, new Created(2));
        network.Settle();
        network.Disconnect(1);
        network.Dispatch(0, new Deleted(1));
        network.Dispatch(1, new Voted(2));
        network.Dispatch(1, new Voted(1));
        network.Connect(1);
        network.Settle();
        return await Task.FromResult(network[0].Shown);
        """;

    [Fact]
    public Task Each_spelling_of_a_refused_removal_is_reported_once() => CrdtProgram.ReportsAtMarksAsync(
        """
        using Gone = Scuttlegen.Crdt.ORMap<int, Scuttlegen.Crdt.DWFlag>.Removal; // SCUT4021
        [CrdtState] sealed partial record Todo(GCounter Votes);
        sealed record Board(ORMap<int, Todo> Todos, ORMap<int, ORMap<int, GSet<int>>> Deep, ORMap<int, ORMap<int, GCounter>> Counts);
        [GossipAction] sealed partial record Deleted(int Id, ORMap<int, ORMap<int, GCounter>>.Removal Counts);
        [GossipAction] sealed partial record Removed(ORMap<int, Todo>.Removal Removal); // SCUT4021
        static class Reducers
        {
            [Reducer] public static Board One(Board s, Deleted a, ReplayContext c) => s with
            {
                Todos = s.Todos.Remove(a.Id, c), // SCUT4021
                Deep = s.Deep.Update(1, inner => inner.Remove(a.Id)), // SCUT4021
                Counts = s.Counts.Remove(a.Counts, c),
            };
            static object Outer(Board s) => s.Deep.Observe(1); // SCUT4021
            static Func<int, object> Group(Board s) => s.Todos.Observe; // SCUT4021
            static object Allowed(Board s) => s.Counts.Observe(1);
        }
        """,
        Rule,
        RuleIds.ObservedFromState);

    [Theory]
    [InlineData("Todo", "give 'Todo' the member 'OneWayFlag Deleted' and enable that; or use ImmutableDictionary<int, Todo>")]
    [InlineData("ORMap<string, GSet<int>>", "use ImmutableDictionary<string, GSet<int>>")]
    public async Task The_message_says_what_to_use(string value, string advice)
    {
        var application = CrdtProgram.Of(
            $$"""
            [CrdtState] sealed partial record Todo(GCounter Votes);
            static class C { static object M(ORMap<int, {{value}}> map) => map.Observe(1); }
            """);
        var found = Assert.Single(await application.FindAsync(), static one => one.Id == Rule);
        Assert.Contains(advice, found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "ORMap<int, Todo>",
        "s.Map.Update(a.Id, todo => todo.With(title: todo.Title.Set(\"new\", c)))",
        "s.Map.Update(a.Id, todo => todo.With(votes: todo.Votes.Increment(c)))",
        "s.Map.Update(a.Id, todo => todo.With(deleted: todo.Deleted.Enable()))",
        "Map.Where(p => !p.Value.Deleted.IsEnabled).Select(p => $\"{p.Key}:{p.Value.Votes.Value}\")",
        "2:1")]
    [InlineData(
        "ImmutableDictionary<int, Todo>",
        "s.Map.SetItem(a.Id, Todo.Empty)",
        "s.Map.Update(a.Id, todo => todo.With(votes: todo.Votes.Increment(c)))",
        "s.Map.Remove(a.Id)",
        "Map.OrderBy(p => p.Key).Select(p => $\"{p.Key}:{p.Value.Votes.Value}\")",
        "2:1")]
    [InlineData(
        "ImmutableDictionary<int, GSet<string>>",
        "s.Map.SetItem(a.Id, s.Map.GetValueOrDefault(a.Id, GSet<string>.Empty).Add(\"old\"))",
        "s.Map.SetItem(a.Id, s.Map.GetValueOrDefault(a.Id, GSet<string>.Empty).Add(\"new\"))",
        "s.Map.Remove(a.Id)",
        "Map.OrderBy(p => p.Key).Select(p => $\"{p.Key}:{string.Join('+', p.Value)}\")",
        "1:new,2:new+old")]
    public async Task The_advice_gives_a_right_program(string map, string create, string vote, string delete, string show, string right)
    {
        var application = CrdtProgram.Of(
            Actions + $$"""
            [CrdtState] sealed partial record Todo(LWWRegister<string> Title, GCounter Votes, OneWayFlag Deleted);
            sealed record Board({{map}} Map) { public string Shown => string.Join(",", {{show}}); }
            [GossipStore(typeof(Board), OrdersByClock = true)] sealed partial class Boards
            {
                [Reducer] public static Board On(Board s, Created a, ReplayContext c) => new({{create}});
                [Reducer] public static Board On(Board s, Voted a, ReplayContext c) => new({{vote}});
                [Reducer] public static Board On(Board s, Deleted a, ReplayContext c) => new({{delete}});
            }
            """,
            Conflict);
        await application.AssertCleanAsync();
        Assert.Equal(right, await application.RunAsync());
    }
}
