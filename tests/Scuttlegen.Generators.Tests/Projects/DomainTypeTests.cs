using Microsoft.CodeAnalysis;
using Scuttlegen.Wire;

namespace Scuttlegen.Generators.Tests.Projects;

public sealed class DomainTypeTests
{
    private const string Domain = """
        public sealed class Basket
        {
            public int Items { get; private set; }
            public string Owner { get; init; } = "a";
            public Basket Add(int items) => new() { Owner = Owner, Items = Items + items };
        }
        public sealed class Gross(int amount) { public int Amount { get; } = amount * 2; }
        public sealed record Distance(int Value)
        {
            public Distance(int value, string unit) : this(value * 3) => Unit = unit;
            public string Unit { get; init; } = "m";
        }
        public sealed record Weight(int Grams)
        {
            public Weight(int grams, bool kilo) : this(grams * 10) { }
            public bool Kilo => Grams > 9;
        }
        public sealed class Grid
        {
            private readonly int[] _cells = [0, 0];
            public IReadOnlyList<int> Cells => _cells;
            public Grid Mark() { _cells[0] = 5; return this; }
        }
        public sealed record Tags(HashSet<string> All) { public string Text => string.Join(",", All); }
        public sealed record Lines(IEnumerable<int> All) { public int Count => All.Count(); }
        public sealed record Drawn(ImmutableList<string> Lines)
        {
            public int Key => GetHashCode();
            public string Tag => $"{Lines.GetHashCode():X}";
            public bool IsStriped => GetHashCode() % 2 == 0;
        }
        public sealed class Tile(int size) { public int Size => size; public int Key => GetHashCode(); }
        public sealed record Ticket(int Seat) { private readonly List<Guid> _ids = [Guid.NewGuid()]; public Guid Id => _ids[0]; }
        public sealed record Hand(ImmutableArray<int> Cards, ReadOnlyMemory<byte> Back) { public int Key => GetHashCode(); }
        public sealed record Deck(ImmutableArray<int> Played)
        {
            private readonly List<int> _cards = [1, 2];
            public int Top => _cards[0];
            public Deck Turn() { _cards.Reverse(); return this; }
        }
        public sealed record Well(ImmutableArray<int> Drawn)
        {
            private readonly int[][][][][][][] _deep = [[[[[[[0]]]]]]];
            public int Level => _deep[0][0][0][0][0][0][0];
            public Well Fill() { _deep[0][0][0][0][0][0][0] = 1; return this; }
        }
        public record Discount;
        public sealed record Percent(int Value) : Discount;
        public sealed record Moody(int Count)
        {
            public Guid Fresh => Guid.NewGuid();
            public int Share => 100 / Count;
            public ReadOnlySpan<char> Span => "a";
            public ImmutableArray<int> None => default;
            public Dictionary<int, Percent?> Parts => new() { [1] = Part };
            public Percent?[]? Many => [Part, null];
            public IEnumerable<int> Endless => Enumerable.InfiniteSequence(1, 1);
            public Percent? Part => new(Count);
            [Obsolete("gone", error: true)] public int Old => 1;
        }
        """;

    private const string Bank = """
        [GossipAction] public sealed partial record Act;
        public sealed record State(Basket Basket) { public static State Initial { get; } = new(new Basket()); }
        [GossipStore(typeof(State), StateVersion = 1)]
        public sealed partial class TheStore { [Reducer] public static State Apply(State state, Act action) => new(state.Basket.Add(3)); }
        """;

    /// <summary>The bytes are those of 0.5.0.</summary>
    [Theory]
    [InlineData("Basket", "new Basket().Add(3)", "81816161", "SCUT3029", "leaves out 'Items'")]
    [InlineData("Gross", "new Gross(2)", "818104", "SCUT3030", "whether its constructor keeps 'Amount'")]
    [InlineData("Distance", "new Distance(2, \"k\")", "818206616B", "SCUT3029", "not through its primary one")]
    [InlineData("Weight", "new Weight(2)", "818202F4", "SCUT3029", "not through its primary one")]
    public async Task A_wrong_layout_stays_until_the_action_is_marked(string type, string value, string bytes, string id, string words)
    {
        var released = await TwoProjects.Build(Domain, Action(type, value));
        var trip = RoundTrip.Of(released);
        Assert.Equal((bytes, false), (trip.Bytes, trip.IsWhole));
        Assert.Equal(id, Assert.Single(released.Findings).Id);
        Assert.Contains(words, released.Findings[0].GetMessage(null), StringComparison.Ordinal);

        var marked = await TwoProjects.Build(Domain, Action(type, value, "AllMembers = true"));
        Assert.DoesNotContain(marked.Findings, finding => finding.Id == id);
        Assert.True(RoundTrip.Of(marked).IsWhole);
    }

    [Theory]
    [InlineData("Basket", "new Basket().Add(3)", "'Basket.Items' is not serialized")]
    [InlineData("Gross", "new Gross(2)", "'Gross' changes the value again")]
    [InlineData("Grid", "new Grid().Mark()", "'Grid.Cells' is not serialized")]
    [InlineData("Deck", "new Deck([]).Turn()", "'Deck.Top' is not serialized")]
    [InlineData("Well", "new Well([]).Fill()", "'Well.Level' is not serialized")]
    [InlineData("Ticket", "new Ticket(1)", "'Ticket.Id' is not serialized")]
    [InlineData("(Drawn, Grid)", "(new Drawn([\"a\"]), new Grid().Mark())", "'Grid.Cells' is not serialized")]
    [InlineData("List<Discount>", "[new Percent(15)]", "a 'Percent' is serialized as its base type 'Discount'")]
    public async Task An_action_that_loses_data_is_refused(string type, string value, string words)
    {
        var events = new List<StoreEvent>();
        var refusing = await TwoProjects.Build(Domain, Action(type, value));
        var refused = await Assert.ThrowsAsync<ActionRefusedException>(() => refusing.Call<Task<long>>("Dispatch", arguments: events));
        Assert.Contains(words, refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("HashSet<Moody>", "[new(4), new(0)]")]
    [InlineData("ImmutableHashSet<Drawn>", "[new([\"a\"]), new([\"b\"]), new([])]")]
    [InlineData("Hand", "new Hand([], default)")]
    [InlineData("Tile", "new Tile(1)")]
    [InlineData("Tags", "new Tags([\"b\", \"a\"])")]
    [InlineData("Lines", "new Lines(new[] { 1 }.Where(new HashSet<int>().Add))")]
    public async Task Getters_that_throw_or_change_are_no_loss(string type, string value)
    {
        var build = await TwoProjects.Build(Domain, Action(type, value));
        Assert.Equal(3, await build.Call<Task<long>>("Dispatch", arguments: new List<StoreEvent>()));
    }

    [Fact]
    public async Task A_state_with_a_computed_hash_code_loses_nothing()
    {
        var build = await TwoProjects.Build(Domain, """
            public sealed record State(Drawn Drawn) { public static State Initial { get; } = new(new Drawn(["a"])); }
            [GossipAction] public sealed partial record Act;
            [GossipStore(typeof(State), StateVersion = 1)]
            public sealed partial class TheStore { [Reducer] public static State Apply(State state, Act action) => state; }
            public static class Program { public static State Make() => State.Initial; }
            """);

        // Each copy has other hash codes. One further copy would not be enough for IsStriped.
        for (var i = 0; i < 50; i++) Assert.Null(RoundTrip.Of(build).Loss);
    }

    [Fact]
    public async Task A_state_that_loses_data_is_not_saved_and_its_snapshot_is_refused()
    {
        const string Program = """
            public static class Program
            {
                public static State Make() => new(new Basket().Add(3));

                public static async Task Cut()
                {
                    await using var store = await TheStore.OpenAsync();
                    store.Dispatch(new Act());
                    await store.CutAsync(new() { OlderThan = TimeSpan.Zero });
                }
            }
            """;
        var build = await TwoProjects.Build(Domain, Bank + Program);
        Assert.Contains("AllMembersSince = 2", Assert.Single(build.Findings).GetMessage(null), StringComparison.Ordinal);
        Assert.Contains("'Basket.Items'", RoundTrip.Of(build).Loss, StringComparison.Ordinal);
        await Assert.ThrowsAsync<CutRefusedException>(() => build.Call<Task>("Cut"));
    }

    [Fact]
    public async Task An_action_of_another_project_is_refused_if_its_constructor_changes_it()
    {
        var build = await TwoProjects.Build(
            "[GossipAction] public sealed partial class Act { public Act(int x) { x *= 2; X = x; } public int X { get; } }",
            """
            public sealed record State(int X) { public static State Initial { get; } = new(0); }
            [GossipStore(typeof(State))]
            public sealed partial class Program
            {
                [Reducer] public static State Apply(State state, Act action) => new(action.X);

                public static async Task<int> Run()
                {
                    await using var store = await OpenAsync();
                    store.Dispatch(new Act(1));
                    return store.State.X;
                }
            }
            """);
        var refused = await Assert.ThrowsAsync<ActionRefusedException>(() => build.Call<Task<int>>("Run"));
        Assert.Contains("'Act' changes the value again", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_migration_reads_the_layout_of_its_own_version()
    {
        var build = await TwoProjects.Build(Domain, Bank + """
            [GossipStore(typeof(State), StateVersion = 2, AllMembersSince = 2)]
            public sealed partial class New { [StateMigration(From = 1)] private static State From1(State old) => old; }
            public static class Program
            {
                public static string Read(int version, string bytes) => ReadIn<New>(version, Convert.FromHexString(bytes));

                private static string ReadIn<T>(int version, byte[] bytes) where T : Scuttlegen.Runtime.ITableSource<State>
                {
                    var reader = new CborReader(bytes);
                    var basket = T.CreateTable().ReadSnapshot(version, ref reader).Basket;
                    return basket.Owner + basket.Items;
                }
            }
            """);
        Assert.Equal("b0", build.Call<string>("Read", "Program", 1, "81816162"));
        Assert.Equal("b3", build.Call<string>("Read", "Program", 2, "8182036162"));
    }

    [Fact]
    public async Task A_marked_row_does_not_change_the_layout_of_the_state_around_it()
    {
        var build = await TwoProjects.Build(Domain, """
            [Row(AllMembers = true)] public sealed partial record Line(int Id, Basket Basket);
            public sealed record State([EditedBy(AccessRole.Writer)] Table<int, Line> Lines, Basket Basket)
            {
                public static State Initial => new(Table<int, Line>.Empty.Add(new(1, new Basket().Add(2))), new Basket().Add(3));
            }
            [GossipStore(typeof(State))] public sealed partial class TheStore;
            public static class Program { public static object Make() => State.Initial; }
            """);
        Assert.Single(build.Findings, static finding => finding.Id == "SCUT3029");
        Assert.Equal("82818201" + "82026161" + "816161", RoundTrip.Of(build).Bytes);
    }

    [Theory]
    [InlineData("sealed class P { public P(in int x) => X = x; public int X { get; } }", "new P(3)", "03")]
    [InlineData("sealed record P(int X) { public string Origin { get; } = \"desk\"; }", "new P(3)", "03")]
    [InlineData("sealed class P(int x) { public int X => x; }", "new P(3)", "03")]
    [InlineData("sealed class P(List<int> x) { public List<int> X { get; } = [.. x, 1]; }", "new P([3])", "820301")]
    [InlineData("sealed class P { P() {} public int X { get; private set; } public static P Of() => new() { X = 3 }; }", "P.Of()", "03")]
    [InlineData("sealed record P { P(in int x) => X = x; public int X { get; } public static P One { get; } = new(1); }", "P.One", "01")]
    public async Task Usual_types_of_the_same_project_need_no_mark(string type, string value, string bytes)
    {
        var build = await TwoProjects.Build("public " + type, Action("P", value), DomainView.SameProject);
        Assert.Empty(build.Findings);
        Assert.Equal(("8181" + bytes, true), (RoundTrip.Of(build).Bytes, RoundTrip.Of(build).IsWhole));
    }

    [Theory]
    [InlineData("P", "sealed record P { public P(int y) => X = y; public int X { get; } }", "parameter 'y' matches no member")]
    [InlineData("P", "sealed class P { P() {} public static readonly P Open = new(); }", "a copy of 'P.Open'")]
    [InlineData("P", "sealed class P { int _x; public int X { get => _x / 2; private set => _x = 2 * value; } }", "no public setter")]
    [InlineData("P", "sealed class P { public P() {} public P(long y) => X = 2; public int X { get; } = 1; }", "it is get-only")]
    [InlineData("P", "sealed class P { public List<int> X { get; } = []; }", "it is get-only")]
    [InlineData(
        "P", "class Other; [System.ComponentModel.TypeConverter] public struct P { int _x; public void Set() => _x++; }",
        "TypeConverterCodec<P>")]
    [InlineData("Queue<int>", "class P;", "no codec for this collection")]
    [InlineData("System.Text.Json.Nodes.JsonNode", "class P;", "hold its text in a string")]
    [InlineData("System.IO.Stream", "class P;", "it has no wire form")]
    public async Task A_refusal_names_its_cause(string member, string type, string words)
    {
        var action = $"[GossipAction] public sealed partial record Act({member} Value);";
        var found = Assert.Single((await TwoProjects.Build("public " + type, action, DomainView.SameProject)).Findings);
        Assert.Equal(("SCUT3001", DiagnosticSeverity.Error), (found.Id, found.Severity));
        Assert.Contains(words, found.GetMessage(null), StringComparison.Ordinal);
    }

    internal static string Action(string type, string value, string mark = "") => $$"""
        [GossipAction({{mark}})] public sealed partial record Act({{type}} Value);
        public sealed record State { public static State Initial { get; } = new(); }
        [GossipStore(typeof(State))]
        public sealed partial class TheStore { [Reducer] public static State Apply(State state, Act action) => state; }
        public static class Program
        {
            public static Act Make() => new({{value}});

            public static async Task<long> Dispatch(List<StoreEvent> events)
            {
                await using var store = await TheStore.OpenAsync();
                store.SubscribeToEvents(events.Add);
                store.Dispatch([Make(), Make()]);
                store.Dispatch(Make());
                await store.DispatchAsync(Make());
                return store.History.Count;
            }
        }
        """;
}
