using System.Globalization;
using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>SCUT3036: the element of a set or the key of a map gains a member after a release.</summary>
public sealed class GrownKeyTests
{
    private const string Types = "using Scuttlegen.Crdt; " + Tracking.Usings + """
        public sealed record Card(string Name/**/);
        public sealed record Pile(ImmutableArray<Card> Cards);
        [CrdtState] public sealed partial record Doc(ORSet<Card> Cards);

        """;

    private const string Member = ", int Priority = 0";

    [Theory]
    [InlineData("GSet<Card>")]
    [InlineData("TwoPhaseSet<Card>")]
    [InlineData("ORSet<Card>.Removal")]
    [InlineData("RWSet<Card>.Delta")]
    [InlineData("LWWMap<Card, int>")]
    [InlineData("ORMap<Card, EWFlag>")]
    [InlineData("ORMultiMap<Card, int>")]
    [InlineData("ORMultiMap<int, Card>")]
    [InlineData("PNCounterMap<Card>")]
    [InlineData("ORMap<string, ORSet<Card>>")]
    [InlineData("ImmutableList<GSet<Card>>")]
    [InlineData("GSet<Pile>")]
    [InlineData("GSet<(int Row, Card Card)>")]
    [InlineData("Doc")]
    public async Task An_element_or_key_is_reported_at_its_new_member(string type)
    {
        AssertReported(await GrowAsync(Action(type)));
        AssertReported(await GrowAsync(Action("int") + Store(type, stateVersion: 1)));
    }

    [Theory]
    [InlineData("Card")]
    [InlineData("LWWRegister<Card>")]
    [InlineData("MVRegister<Card>")]
    [InlineData("LWWMap<Guid, Card>")]
    [InlineData("ORMap<Guid, MVRegister<Card>>")]
    [InlineData("ReplicatedList<Card>")]
    public async Task A_mere_value_is_not_reported(string type) =>
        Assert.Empty(await GrowAsync(Action(type) + Store("GSet<(int X, int Y)>", stateVersion: 1)));

    [Fact]
    public async Task A_member_of_an_action_is_reported_if_a_state_without_a_version_has_it_as_an_element() =>
        AssertReported(await GrowAsync(Action("Card") + Store("TwoPhaseSet<Card>", stateVersion: 0)));

    [Fact]
    public async Task A_tuple_is_reported_at_its_action()
    {
        var found = Assert.Single(await GrowAsync(Action("GSet<(int X, int Y/**/)>")));
        Assert.Equal(("SCUT3036", "A"), (found.Id, TextAt(found)));
    }

    [Fact]
    public async Task Several_uses_give_one_warning_which_a_pragma_at_the_member_ends()
    {
        var uses = Action("ORSet<Card>.Removal") + Store("Doc", stateVersion: 1);
        AssertReported(await GrowAsync(uses));
        Assert.Empty(await GrowAsync(uses, $"\n#pragma warning disable SCUT3036\n{Member}\n#pragma warning restore SCUT3036\n"));
    }

    [Fact]
    public async Task The_warning_lasts_until_the_member_is_shipped()
    {
        var source = Types + Action("Card") + Store("GSet<Card>", stateVersion: 0);
        var (shipped, grown) = (Release(source), source.Replace("/**/", Member, StringComparison.Ordinal));
        const string Unshipped = "# wire contract 3\n\"A\" Shop.A [Value:Shop.Card[Name:text, Priority:int32=]]\n";
        AssertReported(await Tracking.Analyze(grown, [("WireContract.Shipped.txt", shipped), ("WireContract.Unshipped.txt", Unshipped)]));
        Assert.Empty(await Tracking.Analyze(grown, [("WireContract.Shipped.txt", Release(grown, shipped))]));
    }

    private static string Action(string type) => $"[GossipAction] public sealed partial record A({type} Value);\n";

    private static string Store(string type, int stateVersion) => $$"""
        public sealed record S({{type}} Value) { public static S Initial => null!; }
        [GossipStore(typeof(S){{(stateVersion > 0 ? ", StateVersion = 1" : "")}})]
        public sealed partial class TheStore { [Reducer] public static S M(S state, A action) => state; }
        """;

    private static string Release(string source, string? shipped = null) =>
        $"# wire contract 3\n{string.Join('\n', ContractListingTests.List(shipped, source: source)!)}\n";

    private static async Task<IReadOnlyList<Diagnostic>> GrowAsync(string uses, string member = Member)
    {
        // A tuple's element has no default value.
        var grown = Types.Replace("/**/", member, StringComparison.Ordinal) + uses.Replace("/**/", ", int Z", StringComparison.Ordinal);
        return await Tracking.Analyze(grown, [("WireContract.Shipped.txt", Release(Types + uses))]);
    }

    private static void AssertReported(IReadOnlyList<Diagnostic> findings)
    {
        var found = Assert.Single(findings);
        Assert.Equal(("SCUT3036", DiagnosticSeverity.Error, "Priority"), (found.Id, found.DefaultSeverity, TextAt(found)));
        Assert.StartsWith(
            "'Priority' is appended to 'Shop.Card'", found.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    private static string TextAt(Diagnostic found) => found.Location.SourceTree!.GetText().ToString(found.Location.SourceSpan);
}
