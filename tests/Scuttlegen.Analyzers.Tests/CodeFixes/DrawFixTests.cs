using Scuttlegen.Analyzers.Tests.Moving;
using Scuttlegen.Analyzers.Tests.Testing;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>Fixes that take a value from the context keep what the author meant.</summary>
public sealed class DrawFixTests
{
    private const string IsShuffled = "s.Deck.Order().SequenceEqual(Game.Initial.Deck) && !s.Deck.SequenceEqual(Game.Initial.Deck)";
    private const string IsVersion7 = "s.Id is { Version: 7, Variant: >= 8 and < 12 }";

    [Theory]
    [InlineData("return s with { Id = Guid.CreateVersion7() };", IsVersion7)]
    [InlineData(
        "return s with { Id = Guid.CreateVersion7(DateTimeOffset.UnixEpoch + TimeSpan.FromSeconds(1)) };",
        IsVersion7 + " && s.Id.ToString().StartsWith(\"00000000-03e8\")")]
    [InlineData("return s with { Deck = s.Deck.Shuffle().ToImmutableList() };", IsShuffled)]
    [InlineData("var deck = s.Deck.Shuffle(); deck = deck.Take(52); return s with { Deck = [.. deck] };", IsShuffled)]
    [InlineData("return s with { Deck = Mix(s.Deck) };", IsShuffled)]
    [InlineData("var r = new Random(); return s with { Deck = [.. s.Deck.OrderBy(_ => r.Next())] };", IsShuffled)]
    [InlineData("var r = new Random(Environment.TickCount); return s with { Deck = [.. s.Deck.OrderBy(_ => r.Next())] };", IsShuffled)]
    public async Task A_draw_keeps_its_properties(string body, string condition)
    {
        var program = Of(body, condition);
        Assert.Equal("True", await program.RunAsync());
        await program.ApplyFirstAsync("SCUT1002");
        await AssertRightAsync(program);
    }

    [Fact]
    public async Task A_list_is_shuffled_in_place()
    {
        var program = Of("var deck = s.Deck.ToList(); Random.Shared.Shuffle(deck); return s with { Deck = [.. deck] };", IsShuffled);
        await program.ApplyFirstAsync("CS0411");
        await program.ApplyFirstAsync("SCUT1002");
        await AssertRightAsync(program);
    }

    [Theory]
    [InlineData("SCUT1002", "return s with { Deck = [new Random(a.Seed).Next()] };")]
    [InlineData("SCUT1002", "Random r = new(a.Seed); return s with { Deck = [r.Next()] };")]
    [InlineData("SCUT1002", "Random r; r = new(a.Seed); return s with { Deck = [r.Next()] };")]
    [InlineData("SCUT1002", "return s with { Deck = [Seeded.Next()] };")]
    [InlineData("SCUT1002", "return s with { Deck = [Roll(new Random(a.Seed))] };")]
    [InlineData("SCUT4007", "foreach (var by in a.All) s = s with { Likes = s.Likes.Increment(by) }; return s;")]
    public async Task A_seed_and_a_list_of_sources_are_not_dropped(string rule, string body) =>
        Assert.Empty(await Of(body, "true").OffersAsync(rule));

    [Theory]
    [InlineData("return s with { Likes = s.Likes.Increment(a.By) };")]
    [InlineData("return s with { Likes = Like(a, s.Likes) };")]
    public Task A_counter_gets_the_source_of_the_update(string body) =>
        Of(body, "s.Likes.Merge(other.State.Likes).Value == 2").AssertFixGivesAsync("SCUT4007", "True");

    [Theory]
    [InlineData("LWWRegister<int>", "Stamp", "Set(a.N, a.Id.GetValueOrDefault())", "Value == 1")]
    [InlineData("ORSet<int>", "Dot", "Add(a.N, a.Id.GetValueOrDefault())", "Count == 2")]
    public async Task A_second_write_gets_the_stamp_or_dot_of_its_update(string crdt, string id, string write, string condition)
    {
        var program = CrdtProgram.Of(
            $$"""
            [GossipAction] public sealed partial record Wrote(int N, {{id}}? Id = null);
            public sealed record S({{crdt}} Data);
            [GossipStore(typeof(S), OrdersByClock = true)]
            public sealed partial class Notes { [Reducer] public static S On(S s, Wrote a) => new(s.Data.{{write}}); }
            """,
            $"""
            await using var store = await Notes.OpenAsync();
            store.Dispatch(new Wrote(2));
            store.Dispatch(new Wrote(1));
            return (store.State.Data.{condition}).ToString();
            """);
        await program.ApplyFirstAsync("SCUT4007");
        await AssertRightAsync(program);
    }

    private static async Task AssertRightAsync(Application program)
    {
        await program.AssertCleanAsync();
        Assert.Equal("True", await program.RunAsync());
    }

    private static Application Of(string body, string condition) => CrdtProgram.Of(
        $$"""
        [GossipAction] public sealed partial record Dealt(int Seed, Source By, ImmutableArray<Source> All);
        public sealed record Game(ImmutableList<int> Deck, Guid Id, GCounter Likes)
        {
            public static Game Initial { get; } = new([.. Enumerable.Range(0, 52)], default, GCounter.Empty);
        }

        public static class Rules
        {
            static Random Seeded => new(42);
            [Reducer] public static Game On(Game s, Dealt a) { {{body}} }
            static int Roll(Random dice) => dice.Next();
            static ImmutableList<int> Mix(ImmutableList<int> deck) => [.. deck.Shuffle()];
            static GCounter Like(Dealt a, GCounter likes) => likes.Increment(a.By);
        }

        [GossipStore(typeof(Game))] public sealed partial class GameStore;
        """,
        $"""
        await using var store = await GameStore.OpenAsync();
        await using var other = await GameStore.OpenAsync();
        store.Dispatch(new Dealt(1, store.Source, []));
        other.Dispatch(new Dealt(1, store.Source, []));
        var s = store.State;
        return ({condition}).ToString();
        """);
}
