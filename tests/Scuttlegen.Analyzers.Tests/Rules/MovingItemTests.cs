using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.Rules;

public sealed class MovingItemTests
{
    // Bob adds an item and deletes it. Ann's item is then ordered before both.
    private const string LateUpdate = """
        var network = new InMemoryNetwork();
        var link = network.Connect();
        await using var ann = await Lists.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
        await using var bob = await Lists.OpenAsync(o => o.AllowUnsigned().UseTransport(link));
        link.Disconnect();
        var merged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var changes = bob.Subscribe(s => { if (s.NextId == 2) merged.TrySetResult(); });
        ann.Dispatch(new Added("Ann"));
        bob.Dispatch(new Ticked());
        bob.Dispatch(new Added("Bob"));
        bob.Dispatch(new Deleted(bob.State.Items[0].Id));
        link.Reconnect();
        await merged.Task;
        return string.Concat(bob.State.Items.Select(item => item.Text));
        """;

    [Theory]
    [InlineData("int", "s.Items.Count + 1")]
    [InlineData("long", "s.Items.IsEmpty ? 1 : s.Items.Max(item => item.Id) + 1")]
    [InlineData("int", "s.NextId")]
    [InlineData("string", "$\"item-{s.Items.Count}\"")]
    public Task After_the_fix_a_deletion_hits_its_own_item(string type, string id) =>
        CrdtProgram.Of(ListWith(type, id), LateUpdate).AssertFixGivesAsync(RuleIds.CountedId, "Ann");

    [Fact]
    public async Task With_the_Guid_that_the_messages_name_a_deletion_hits_its_own_item()
    {
        var program = CrdtProgram.Of(ListWith("Guid", "c[\"id\"].NewGuid()", ", ReplayContext c"), LateUpdate);
        await program.AssertCleanAsync();
        Assert.Equal("Ann", await program.RunAsync());
    }

    [Fact]
    public async Task An_id_that_is_computed_twice_gets_no_fix() => Assert.Empty(
        await CrdtProgram.Of(ListWith("int", "s.NextId; var selected = s.NextId")).OffersAsync(RuleIds.CountedId));

    [Theory]
    [InlineData("store.Dispatch(new Deleted(1));")]
    [InlineData("var first = 1; store.Dispatch(new Deleted(first));")]
    [InlineData("_ = store.State.Items.OrderByDescending(item => item.Id);")]
    public async Task There_is_no_fix_if_code_relies_on_the_counting(string use)
    {
        var run = $"await using var store = await Lists.OpenAsync(); {use} return string.Empty;";
        Assert.Empty(await CrdtProgram.Of(ListWith("int", "s.NextId"), run).OffersAsync(RuleIds.CountedId));
    }

    [Fact]
    public Task Only_numbers_that_a_late_update_changes_are_reported() => CrdtProgram.ReportsAtMarksAsync(
        """
        [GossipAction] public sealed partial record Act(int N);
        public sealed record Item(int Id, int Rank);
        public sealed record Line(long Id);
        public sealed record S(ImmutableList<Item> Items, ImmutableArray<int> Cells, ImmutableSortedDictionary<int, int> Map, Line Line);
        public static class Rules
        {
            [Reducer] public static S A(S s, Act a) => s with { Map = s.Map.SetItem(s.Map.Keys.Max() + 1, 0) }; // SCUT4025
            [Reducer] public static S B(S s, Act a) => s with { Items = [.. s.Items, new(a.N, s.Items.Count + 1)] };
            [Reducer] public static S C(S s, Act a) => s with { Line = new(s.Items.Count) };
            [Reducer] public static S D(S s, Act a) => s with { Map = s.Map.SetItem(a.N + 1, s.Map.Count) };
            [Reducer] public static S E(S s, Act a) => s with { Items = s.Items.RemoveAt(a.N - 1) }; // SCUT4026
            [Reducer] public static S F(S s, Act a) => s with { Items = s.Items.SetItem(a.N, s.Items[a.N] with { Rank = 0 }) }; // SCUT4026
            [Reducer] public static S G(S s, Act a) { var l = s.Items.ToList(); l.RemoveAt(a.N); return s; } // SCUT4026
            [Reducer] public static S H(S s, Act a) => s with { Cells = s.Cells.SetItem(a.N, 1) };
            [Reducer] public static S I(S s, Act a) => s with { Items = s.Items.RemoveAt(s.Items.FindIndex(item => item.Id == a.N)) };
            [Reducer(Until = 1)] public static S J(S s, Act a) => s with { Map = s.Map.Add(s.Map.Count, 0) };
        }
        """,
        RuleIds.CountedId,
        RuleIds.ActionIndex);

    [Fact]
    public Task An_action_can_carry_the_id_in_a_field_but_not_in_a_static_member() => CrdtProgram.ReportsAtMarksAsync(
        """
        [GossipAction] public sealed partial class Act(int id) { public readonly int Id = id; public static long Limit => 9; }
        public sealed record S(ImmutableSortedDictionary<int, int> Map, ImmutableSortedDictionary<long, int> Log);
        public static class Rules
        {
            [Reducer] public static S A(S s, Act a) => s with { Map = s.Map.Add(s.Map.Count, 0) }; // SCUT4025
            [Reducer] public static S B(S s, Act a) => s with { Log = s.Log.Add(s.Log.Count, 0) };
        }
        """,
        RuleIds.CountedId);

    [Fact]
    public Task Lists_of_the_users_own_type_are_told_apart() => CrdtProgram.ReportsAtMarksAsync(
        """
        [GossipAction] public sealed partial record Act(int N);
        public sealed record Row(ImmutableList<int> Inner) : System.Collections.IEnumerable
        {
            public Row RemoveAt(int index) => new(Inner.RemoveAt(index));
            public Row SetItem(int index, int value) => new(Inner.SetItem(index, value));
            public System.Collections.IEnumerator GetEnumerator() => Inner.GetEnumerator();
        }
        public sealed record S(Row Items, Row Cells);
        public static class Rules
        {
            [Reducer] public static S A(S s, Act a) => s with { Items = s.Items.RemoveAt(a.N) }; // SCUT4026
            [Reducer] public static S B(S s, Act a) => s with { Cells = s.Cells.SetItem(a.N, 1) };
        }
        """,
        RuleIds.ActionIndex);

    private static string ListWith(string type, string id, string context = "") => $$"""
        [GossipAction] public sealed partial record Added(string Text);
        [GossipAction] public sealed partial record Deleted({{type}} Id);
        [GossipAction] public sealed partial record Ticked;
        public sealed record Item({{type}} Id, string Text);
        public sealed record S(ImmutableList<Item> Items, int NextId = 0);
        [GossipStore(typeof(S))] public sealed partial class Lists
        {
            [Reducer] public static S Tick(S s, Ticked a) => s;
            [Reducer] public static S Delete(S s, Deleted a) => s with { Items = s.Items.RemoveAll(item => item.Id == a.Id) };
            [Reducer] public static S Add(S s, Added a{{context}})
            {
                var id = {{id}};
                return new(s.Items.Add(new(id, a.Text)), s.NextId + 1);
            }
        }
        """;
}
