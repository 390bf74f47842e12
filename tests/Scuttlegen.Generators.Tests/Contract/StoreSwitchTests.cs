namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>SCUT3026: a release records the switches of a store, and later builds must keep them on.</summary>
public sealed class StoreSwitchTests
{
    private const string Plain = "*STORE*\"s\"\n";
    private const string Authority = "*STORE*\"s\" HasAuthority\n";
    private const string Clock = "*STORE*\"s\" OrdersByClock\n";

    private const string State = """
        public sealed record S(int V) { public static S Initial { get; } = new(0); }
        [GossipAction] public sealed partial record A;
        public static class R { [Reducer] public static S M(S state, A action) => state; }

        """;

    private const string Kind = "\"A\" Shop.A []\n";

    [Theory]
    [InlineData("", Plain + Clock)]
    [InlineData(", OrdersByClock = false", Plain)]
    [InlineData(", HasAuthority = true", Plain + Authority)]
    [InlineData(", OrdersByClock = true", Plain + Clock)]
    [InlineData(", OrdersByClock = false, HasAuthority = true", Plain + Authority)]
    [InlineData(", OrdersByClock = true, HasAuthority = true", Plain + Authority + Clock)]
    public void A_release_lists_the_switches_that_are_on(string switches, string expected) => Assert.Equal(expected, List(switches, null));

    [Fact]
    public void A_release_says_that_a_switch_is_off() =>
        Assert.Equal("*BROKEN*" + Clock + Plain, List(", OrdersByClock = false", Plain + Clock));

    [Fact]
    public void A_release_does_not_switch_the_order_on_by_default() => Assert.Equal("*BROKEN*" + Clock + Plain, List("", Plain));

    [Theory]
    [InlineData(1, "", 1)]
    [InlineData(2, "", 1)]
    [InlineData(3, "", 0)]
    [InlineData(3, Plain, 1)]
    [InlineData(3, Plain + Clock, 0)]
    public async Task A_store_that_may_be_released_without_the_order_of_the_clock_must_choose(int format, string shipped, int errors)
    {
        Assert.Equal(errors, await CountAsync(""));
        Assert.Equal(0, await CountAsync(", OrdersByClock = true"));
        Assert.Equal(shipped == Plain + Clock ? 1 : 0, await CountAsync(", OrdersByClock = false"));

        async Task<int> CountAsync(string switches) => (await Tracking.AnalyzeAll(
            Tracking.Usings + State + Store("Store1", switches),
            [("WireContract.Shipped.txt", $"# wire contract {format}\n{Kind}{shipped}")])).Count(static found => found.Id == "SCUT3026");
    }

    [Theory]
    [InlineData(", HasAuthority = true", Clock, "OrdersByClock")]
    [InlineData(", OrdersByClock = false", Clock, "OrdersByClock")]
    [InlineData(", OrdersByClock = true", Authority + Clock, "HasAuthority")]
    public async Task Switching_off_is_an_error(string switches, string shipped, string off)
    {
        var source = $"{State}[[|SCUT3026:{Attribute(switches)}|]] public sealed partial class Store1;";
        var message = Assert.Single(await Tracking.Finds(source, Kind + Plain + shipped));
        Assert.EndsWith($"set {off} = true again", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "")]
    [InlineData(3, Plain)]
    [InlineData(3, Plain + Clock)]
    [InlineData(3, Plain + Authority + Clock)]
    public async Task Switching_on_is_free_in_every_format(int format, string shipped) => Assert.Empty(await Tracking.Analyze(
        Tracking.Usings + State + Store("Store1", ", HasAuthority = true, OrdersByClock = true"),
        [("WireContract.Shipped.txt", $"# wire contract {format}\n{Kind}{shipped}")]));

    [Fact]
    public Task An_earlier_version_may_stand_beside_the_store() => Tracking.Finds(
        State + Store("Earlier", ", OrdersByClock = false") + Store("Store1", ", OrdersByClock = true"), Kind + Plain + Clock);

    [Fact]
    public Task The_switch_of_one_store_does_not_bind_another() => Tracking.Finds(
        State + Store("Store1", ", OrdersByClock = true") + "[GossipStore(typeof(S), OrdersByClock = false)] sealed partial class Other;",
        Kind + "*STORE*\"Other\"\n" + Plain + Clock);

    [Fact]
    public Task An_unknown_switch_is_refused() =>
        Tracking.Finds(State + Store("Store1", ""), Kind + "[|SCUT3015:*STORE*\"s\" OrdersByMoon|]\n");

    private static string Attribute(string switches) => $"GossipStore(typeof(S), Name = \"s\"{switches})";

    private static string Store(string type, string switches) => $"[{Attribute(switches)}] public sealed partial class {type};\n";

    private static string List(string switches, string? shipped) => string.Concat(
        ContractListingTests.List("# wire contract 3\n" + shipped, source: Tracking.Usings + State + Store("Store1", switches))!
            .Skip(1).Select(static line => line + "\n"));
}
