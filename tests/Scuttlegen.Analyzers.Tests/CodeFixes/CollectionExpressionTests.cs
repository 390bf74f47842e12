using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.Tests;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>
/// Collection expressions of types with a builder, such as the immutable collections. Newer compilers list the builder's argument among
/// the children of such an expression, beside its elements.
/// </summary>
public sealed class CollectionExpressionTests
{
    [Theory, AllCases]
    [InlineData("ImmutableList", "[]")]
    [InlineData("ImmutableArray", "[]")]
    [InlineData("ImmutableList", "[new(0, false)]")]
    [InlineData("ImmutableList", "[.. Enumerable.Range(7, 2).Select(id => new Todo(id, false))]")]
    public Task A_copy_is_offered_for_an_initial_state_with_a_collection_expression(string collection, string initial) =>
        AssertTheFixFinishesOneItemAsync(Todos(collection, initial, "s with { Items = s.Items.Add(new(a.Id, false)) }"));

    [Fact]
    public Task A_copy_is_offered_if_a_reducer_adds_a_new_object_to_a_spread() => AssertTheFixFinishesOneItemAsync(
        Todos("ImmutableList", "ImmutableList<Todo>.Empty", "s with { Items = [.. s.Items, new(a.Id, false)] }"));

    [Theory, AllCases]
    [InlineData("s with { Archive = [s.Items[0]] }")]
    [InlineData("s with { Archive = [.. s.Items] }")]
    public async Task No_copy_is_offered_if_a_collection_expression_gives_an_object_a_second_place(string added)
    {
        var offer = Assert.Single(await CrdtProgram.Of(Todos("ImmutableList", "[]", added)).OffersAsync("CS8852"));
        Assert.StartsWith("Add a reminder", offer.Title, StringComparison.Ordinal);
    }

    [Fact]
    public Task An_empty_collection_expression_is_no_ignored_initializer() => CrdtProgram.ReportsAtMarksAsync(
        """
        [CrdtState, System.Runtime.CompilerServices.CollectionBuilder(typeof(Tags), nameof(Of))]
        public sealed partial record Tags(GSet<int> Items)
        {
            public static Tags Of(ReadOnlySpan<int> items) => new(items.ToArray().Aggregate(GSet<int>.Empty, (all, one) => all.Add(one)));
            public System.Collections.Generic.IEnumerator<int> GetEnumerator() => Items.AsEnumerable().GetEnumerator();
        }
        [CrdtState] public sealed partial record Note(GCounter Views)
        {
            public Tags None { get; init; } = [];
            public Tags Some { get; init; } = [.. new[] { 1 }]; // SCUT4018
        }
        """,
        RuleIds.IgnoredInitializer);

    private static async Task AssertTheFixFinishesOneItemAsync(string types)
    {
        var program = CrdtProgram.Of(
            types,
            """
            await using var store = await TodoStore.OpenAsync();
            store.Dispatch(new Added(1)); store.Dispatch(new Added(2)); store.Dispatch(new Finished(2));
            return string.Concat(store.State.Items.Where(one => one.Done).Select(one => one.Id));
            """);
        var offer = Assert.Single(await program.OffersAsync("CS8852"));
        Assert.StartsWith("Make a changed copy", offer.Title, StringComparison.Ordinal);

        await program.ApplyFirstAsync("CS8852");
        Assert.Equal("2", await program.RunAsync());
    }

    private static string Todos(string collection, string initial, string added) => $$"""
        public sealed record Todo(int Id, bool Done);
        public sealed record Todos({{collection}}<Todo> Items, ImmutableList<Todo> Archive)
        {
            public static Todos Initial => new({{initial}}, ImmutableList<Todo>.Empty);
        }
        [GossipAction] public sealed partial record Added(int Id);
        [GossipAction] public sealed partial record Finished(int Id);
        [GossipStore(typeof(Todos))] public sealed partial class TodoStore
        {
            [Reducer] public static Todos Add(Todos s, Added a) => {{added}};
            [Reducer] public static Todos Finish(Todos s, Finished a)
            {
                var todo = s.Items.First(one => one.Id == a.Id);
                todo.Done = true;
                return s;
            }
        }
        """;
}
