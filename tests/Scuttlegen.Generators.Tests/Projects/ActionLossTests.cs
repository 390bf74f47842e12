namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>Losses in collections and hidden members.</summary>
public sealed class ActionLossTests
{
    private const string Domain = """
        public sealed class Page : List<string> { public int Total { get; init; } }
        public sealed class Names : List<string>;
        public sealed class Prices : Dictionary<string, int> { public string Currency { get; init; } = ""; }
        public sealed class Account
        {
            private int _balance;
            public Dictionary<string, int> Notes { get; init; } = [];
            public HashSet<string> Tags { get; init; } = [];
            public int Balance => _balance;
            public string Text => string.Concat(Notes.Keys.Concat(Tags));
            public Account Pay() { _balance = 3000; return this; }
        }
        public abstract class Message { public int Id { get; set; } }
        public abstract class TypedId(int value) { public int Value { get; } = value; }
        public sealed class GuestId(int value) : TypedId(value) { public static GuestId First => new(1); }
        public sealed class RoomId(int value) : TypedId(value) { public int Floor { get; private set; } = 2; }
        """;

    private const string Letter = """
        public sealed class Letter : Message
        {
            public new string Id { get; init; } = "";
            public Letter Number() { base.Id = 7; return this; }
        }
        """;

    [Theory]
    [InlineData("List<string>", "new Page { Total = 40 }", "items of a 'Page'")]
    [InlineData("IEnumerable<string>", "new Page { Total = 40 }", "items of a 'Page'")]
    [InlineData("IDictionary<string, int>", "new Prices()", "items of a 'Prices'")]
    [InlineData("Dictionary<string, int>", "new(StringComparer.OrdinalIgnoreCase) { [\"Tea\"] = 5 }", "comparer")]
    [InlineData("IReadOnlySet<string>", "ImmutableHashSet.Create<string>(StringComparer.OrdinalIgnoreCase, \"a\")", "comparer")]
    [InlineData("SortedSet<int>", "new([1, 2], Comparer<int>.Create((x, y) => y - x))", "comparer")]
    [InlineData("Account", "new Account().Pay()", "'Account.Balance' is not serialized")]
    [InlineData("Letter", "new Letter().Number()", "'Message.Id' is not serialized")]
    public async Task A_loss_is_named(string type, string value, string words) =>
        Assert.Contains(words, RoundTrip.Of(await BuildAsync(type, value)).Loss, StringComparison.Ordinal);

    [Theory]
    [InlineData("List<string>", "new Page { Total = 40 }")]
    [InlineData("Account", "new Account().Pay()")]
    public async Task An_action_with_a_loss_is_refused(string type, string value)
    {
        var build = await BuildAsync(type, value);
        await Assert.ThrowsAsync<ActionRefusedException>(() => build.Call<Task<long>>("Dispatch", arguments: new List<StoreEvent>()));
    }

    [Fact]
    public async Task Other_orders_and_usual_comparers_are_no_loss()
    {
        const string Type =
            "(List<string>, IReadOnlyList<string>, SortedSet<string>, HashSet<string>, SortedSet<(string, int)>, Account, Letter)";
        const string Value = """
            (new Names(), ["a"], ["b"], new(["a"], StringComparer.Ordinal), new([("a", 1)], SortOrder<(string, int)>.Instance),
                new Account { Notes = { ["b"] = 1, ["a"] = 2 }, Tags = { "d", "c" } }, new Letter())
            """;
        var build = await BuildAsync(Type, Value);
        Assert.Equal(3, await build.Call<Task<long>>("Dispatch", arguments: new List<StoreEvent>()));
    }

    [Theory]
    [InlineData(DomainView.ReferenceAssembly)]
    [InlineData(DomainView.Editor)]
    public async Task An_id_may_have_its_value_in_a_base_class(DomainView view)
    {
        var action = DomainTypeTests.Action("(GuestId, RoomId)", "(new(7), new(8))");
        var trip = RoundTrip.Of(await TwoProjects.Build(Domain, action, view));
        Assert.Equal("8182" + "8107" + "820802", trip.Bytes);
        Assert.True(trip.IsWhole);
    }

    [Fact]
    public async Task An_id_with_another_name_for_its_value_is_told_which_constructor_fits()
    {
        var build = await TwoProjects.Build(
            Domain + "public sealed class SeatId(int id) : TypedId(id);", "[GossipAction] public sealed partial record Act(SeatId Seat);");
        Assert.Contains(build.Findings, static found => found.GetMessage(null).Contains("(int Value)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_advice_for_a_private_list_gives_a_type_that_is_sent()
    {
        const string Advice = "public IEnumerable<string> Items { get; }";
        var refused = await TwoProjects.Build(
            BasketWith("private readonly List<string> _items; public IEnumerable<string> Items => _items;", "_items"),
            "[GossipAction] public sealed partial record Act(Basket Basket);",
            DomainView.SameProject);
        Assert.Contains(refused.Findings, static found => found.GetMessage(null).Contains(Advice, StringComparison.Ordinal));

        var action = DomainTypeTests.Action("Basket", "new Basket([\"tea\"])");
        Assert.True(RoundTrip.Of(await TwoProjects.Build(BasketWith(Advice, "Items"), action, DomainView.SameProject)).IsWhole);

        static string BasketWith(string members, string target) =>
            $"public sealed class Basket {{ {members} public Basket(IEnumerable<string> items) => {target} = items.ToList(); }}";
    }

    private static Task<TwoProjects> BuildAsync(string type, string value) =>
        TwoProjects.Build(Domain, Letter + DomainTypeTests.Action(type, value));
}
