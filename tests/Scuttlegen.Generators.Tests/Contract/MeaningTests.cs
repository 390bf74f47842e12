using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>After a release, the build reports each edit that gives stored bytes another meaning, and no other.</summary>
public sealed class MeaningTests
{
    private const string Usings = "using Scuttlegen.Crdt; " + Tracking.Usings;
    private const string Severity = "public enum Severity { Minor, Major, Critical }\n";
    private const string Rated = "[GossipAction] public sealed partial record Rated(Severity Value);\n";

    private const string Store = """
        [GossipAction] public sealed partial record Touched;
        public static class R { [Reducer] public static S M(S state, Touched action) => state; }
        [GossipStore(typeof(S), StateVersion = 1)] public sealed partial class TheStore;

        """;

    private const string Doc = "[CrdtState] public sealed partial record Doc(GCounter Up, GCounter Down, LWWRegister<Severity> Worst);\n";
    private const string Holder = "public sealed record S(Doc Doc) { public static S Initial => null!; }\n";
    private const string Provide = "static class P { static void M(ValueCodec<Card> codec) => ValueCodec.Provide(codec); }";

    private const string Cards = Severity + Holder + Store + """
        public sealed record Card(GSet<Card>? Below, Severity Level, int Rank); /**/
        [CrdtState] public sealed partial record Doc(LWWMap<(int X, int Y), Card> Places);
        """;

    [Fact]
    public void A_release_lists_enums_and_the_parts_of_types_with_codecs() => Assert.Equal(
        [
            "\"Rated\" Shop.Rated [Value:int32]",
            "*TYPE*\"Rated\" @0 enum Shop.Severity:int32(Minor=0, Major=1, Critical=2)",
            "\"Touched\" Shop.Touched []",
            "*STORE*\"TheStore\"",
            "*STORE*\"TheStore\" OrdersByClock",
            "*STATE*\"TheStore\" 1 Shop.S[Doc:codec(Shop.Doc)]",
            "*TYPE*\"TheStore\" 1 @0 Shop.Doc[Up:codec(Scuttlegen.Crdt.GCounter), Down:codec(Scuttlegen.Crdt.GCounter), "
                + "Worst:codec(Scuttlegen.Crdt.LWWRegister`1, enum Shop.Severity:int32(Minor=0, Major=1, Critical=2))]",
        ],
        ContractListingTests.List(source: Usings + Severity + Rated + Doc + Holder + Store));

    [Theory]
    [InlineData("Minor, Major, Critical", "Minor, Major, Critical, Blocker", null)]
    [InlineData("Minor, Major, Critical", "Remark = -1, Critical = 2, Minor = 0, Major", null)]
    [InlineData("Severity", "Weight", null)]
    [InlineData("{ Minor", "{ Remark, Minor", "with Minor = 0 and has Minor = 1 now: this build reads a stored 'Minor' as 'Remark'")]
    [InlineData("Major, Critical", "Critical, Major", "this build reads a stored 'Major' as 'Critical'")]
    [InlineData("Critical", "Critical = 9", "this build reads a stored 'Critical' as a number without a name")]
    [InlineData(", Critical", "", "was shipped with Critical = 2, which 'Shop.Severity' does not have")]
    [InlineData("Critical", "Harmless", "reads a stored 'Critical' as 'Harmless'; restore the name, or, if both mean the same")]
    [InlineData("Major,", "Medium, Major = 1,", "was shipped with Major = 1 and has Medium = 1 too")]
    [InlineData("enum Severity", "enum Severity : byte", "was shipped as int32 and is uint8 now")]
    [InlineData("Severity Value", "int Value", "was shipped as Shop.Severity and is int32 now")]
    [InlineData("Severity Value", "DayOfWeek Value", "this build reads a stored 'Minor' as 'Sunday'")]
    public Task Values_of_an_enum_keep_their_numbers(string old, string edited, string? message) =>
        Check(Severity + Rated, old, edited, message);

    [Theory]
    [InlineData("Write = 2", "Write = 2, Share = 1UL << 63, Both = Read | Write", null)]
    [InlineData("Write = 2", "Share = 2, Write = 4", "this build reads a stored 'Write' as 'Share'")]
    public Task So_do_flags(string old, string edited, string? message) => Check(
        "[Flags] public enum May : ulong { Read = 1, Write = 2 } [GossipAction] public sealed partial record A(May May);",
        old, edited, message);

    [Theory]
    [InlineData("Severity?")]
    [InlineData("Severity[]")]
    [InlineData("ImmutableDictionary<Severity, int>")]
    [InlineData("ImmutableArray<(int Count, System.Collections.Generic.KeyValuePair<int, Severity> Pair)>")]
    [InlineData("Tree<Severity>")]
    [InlineData("IMove")]
    [InlineData("LWWMap<string, Severity>")]
    [InlineData("ORSet<Severity>.Removal")]
    [InlineData("ORMap<string, MVRegister<Severity>>")]
    [InlineData("LWWMap<string, Hit>")]
    [InlineData("Doc")]
    public async Task An_enum_is_found_at_any_depth_in_actions_and_states(string type)
    {
        var source = Severity + Doc + Store + $$"""
            public sealed record Tree<T>(Tree<T>? Left, T Value);
            [GossipUnion(typeof(Stood), typeof(Hit))] public interface IMove;
            public sealed record Stood : IMove;
            public sealed record Hit(Severity How) : IMove;
            [GossipAction] public sealed partial record Inner(int First, {{type}} Value);
            [GossipAction] public sealed partial record Outer(Inner Inner);
            public sealed record S([LocalSlice] int Own, {{type}} Value) { public static S Initial => null!; }
            """;
        var found = await Find(Replace(source, "{ Minor", "{ Remark, Minor"), Release(source));
        Assert.Equal(3, found.Count);
        Assert.All(found, static message => Assert.Contains("reads a stored 'Minor' as 'Remark'", message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_enum_of_another_assembly_is_recorded_too()
    {
        var shipped = Release(Rated, references: Library(Severity));
        var found = await Find(Rated, shipped, Library(Replace(Severity, "{ Minor", "{ Remark, Minor")));
        Assert.Contains("reads a stored 'Minor' as 'Remark'", Assert.Single(found), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Severity", "'SV1' has to read the snapshots of version 1")]
    [InlineData("SeverityV1", null)]
    public Task An_earlier_version_of_the_state_keeps_its_enum(string type, string? message) => Check(
        Severity + Store + "public sealed record S(LWWRegister<Severity> Value) { public static S Initial => null!; }",
        Severity + Store,
        Replace(Severity, "{ Minor", "{ Remark, Minor") + Replace(Severity, "Severity", "SeverityV1") + Replace(Store, "= 1", "= 2")
            + $"public sealed record SV1(LWWRegister<{type}> Value);"
            + "partial class TheStore { [StateMigration(From = 1)] private static S Up(SV1 old) => S.Initial; }",
        message);

    [Theory]
    [InlineData("Worst)", "Worst, ORSet<string> Tags)", null)]
    [InlineData("Doc(", "Page(", null, "(Doc ", "(Page ")]
    [InlineData("GCounter Up, GCounter Down", "GCounter Down, GCounter Up", "'Doc.Down' of \"TheStore\" stands where 'Up' was shipped")]
    [InlineData("GCounter Down", "PNCounter Down", "as codec(Scuttlegen.Crdt.GCounter) and is codec(Scuttlegen.Crdt.PNCounter)")]
    [InlineData("<Severity>", "<int>", "'Doc.Worst' of \"TheStore\" was shipped as Shop.Severity and is int32 now")]
    [InlineData(", LWWRegister<Severity> Worst", "", "'Doc.Worst' of \"TheStore\" was shipped and is gone")]
    public async Task Members_of_a_CRDT_state_keep_their_places(
        string old, string edited, string? message, string also = "S", string to = "S")
    {
        const string Source = Severity + Doc + Holder + Store;
        Expect(message, await Find(Replace(Replace(Source, old, edited), also, to), Release(Source)));
    }

    [Theory]
    [InlineData("<Shop.Money, Shop.Cents>", "<Shop.Money, Shop.Text>", "cannot see whether the two codecs write the same bytes")]
    [InlineData("[assembly: GossipCodec<Shop.Money, Shop.Cents>]", "", "was shipped as codec(Shop.Money) and is Shop.Money now")]
    [InlineData("Money, Shop.Cents>", "Money, Shop.Cents>, GossipCodec<Shop.Tip, Shop.Cents>", "as Shop.Tip and is codec(Shop.Tip)")]
    public async Task A_type_keeps_its_codec(string old, string edited, string message)
    {
        // What the codecs do does not matter to the contract.
        const string Source = """
            using Scuttlegen; using Scuttlegen.Wire;
            [assembly: GossipCodec<Shop.Money, Shop.Cents>]
            namespace Shop;
            public sealed record Money(int Value); public sealed record Tip(int Value);
            public abstract class Cents : ICborCodecFor<Money>, ICborCodecFor<Tip>; public abstract class Text : ICborCodecFor<Money>;
            [GossipAction] public sealed partial record Paid(Money Sum, Tip Tip);
            """;
        var shipped = "# wire contract 3\n" + string.Join('\n', ContractListingTests.List(source: Source)!);
        Expect(message, Messages(await Tracking.Analyze(Replace(Source, old, edited), [("WireContract.Shipped.txt", shipped)])));
    }

    [Theory]
    [InlineData("Light", "Lamp", null)]
    [InlineData("On", "Lit", null)]
    [InlineData("record On : Light; public sealed record Off", "record Off : Light; public sealed record On", "stands where")]
    public async Task Cases_of_a_union_keep_their_places_if_the_union_is_renamed(string old, string edited, string? message)
    {
        const string Source = """
            public abstract record Light { private Light() { } public sealed record On : Light; public sealed record Off : Light; }
            [GossipAction] public sealed partial record Set(Light To);
            """;
        Expect(message, await Find(Replace(Source, old, edited).Replace("Light", "Bulb", StringComparison.Ordinal), Release(Source)));
    }

    [Theory]
    [InlineData("int", "1", "1", "2")]
    [InlineData("int?", "0", "0", "null")]
    [InlineData("Severity", "Severity.Major", "1", "Severity.Minor")]
    [InlineData("string", "string.Empty", "\"\"", "\"-\"")]
    [InlineData("ImmutableList<string>", "[]", "", "[\"a\"]")]
    [InlineData("ImmutableList<string>?", "ImmutableList<string>.Empty", "'empty'", "null")]
    [InlineData("ImmutableList<char>", "['a']", "'items(\\'a\\')'", "['b']")]
    [InlineData("TimeSpan", "TimeSpan.FromDays(1)", "'FromDays(1)'", "TimeSpan.FromHours(1)")]
    [InlineData("Box", "new(1)", "'new(1, 2)'", "new(1) { Depth = 3 }")]
    [InlineData("(int, string)", "(1, \"a\")", "'new(1, \"a\")'", "(2, \"a\")")]
    [InlineData("Doc", "Doc.Empty", "", "null!")]
    public async Task The_initializer_of_an_appended_member_is_recorded_and_stays(string type, string value, string recorded, string other)
    {
        const string First = Severity + Doc + """
            public sealed record Box(int Width) { public int Depth { get; init; } = 2; public string? Note { get; init; } }
            public sealed record Line(int A) { /**/ }
            [GossipAction] public sealed partial record Added(Line Line);
            """;
        var second = Replace(First, "/**/", $"public {type} B {{ get; init; }} = {value};");
        var shipped = Release(second, Release(First));
        Assert.Contains($"={recorded}]]\n", shipped, StringComparison.Ordinal);
        Assert.Empty(await Find(second, shipped));
        Assert.Single(await Find(Replace(second, $"= {value};", $"= {other};"), shipped));
    }

    [Theory]
    [InlineData("public Guid B { get; init; } = Guid.NewGuid();")]
    [InlineData("public string B { get; init; } = \"n\" + 1.5;")]
    [InlineData("public DateTimeOffset B { get; init; } = new DateTime(2000, 1, 1);")]
    [InlineData("public T? B { get; init; } = new(); public sealed record T { public long N { get; init; } = DateTime.Now.Ticks; }")]
    [InlineData("public int B { get; init; } = Next; public static int Next = 1;")]
    [InlineData("public int B { get; init; } = X; private static readonly int X = Y, Y = X;")]
    [InlineData("public int B { get; init; } public Added() { if (A == 0) B = 1; }")]
    public Task An_initializer_that_may_differ_between_peers_is_refused(string member) => Check(
        "[GossipAction] public sealed partial record Added { public int A { get; init; } /**/ }", "/**/", member,
        "'B' of \"Added\" is appended to what was shipped and has an initializer that the build cannot show to have the same value");

    [Theory]
    [InlineData("# wire contract 3", "is declared in another assembly, where the build cannot see its initializer")]
    [InlineData("# wire contract 2", null)]
    public async Task An_initializer_in_another_assembly_cannot_be_seen(string header, string? message) => Expect(message, await Find(
        "[GossipAction] public sealed partial record Added(Line Line);",
        header + "\n\"Added\" Shop.Added [Line:Shop.Line[A:int32]]",
        Library("public sealed record Line(int A, int B = 1) { public int C { get; init; } = 1; }")));

    /// <summary>Scuttlegen 0.2.0 read zero or null for each of these members, and recorded that.</summary>
    [Theory]
    [InlineData(") { public int B { get; init; } = 1; }", "int32", "let its initializer give it the default of its type")]
    [InlineData(") { public int? B { get; init; } = 0; }", "int32?", "if they shall mean 0 from now on, correct it")]
    [InlineData(") { public int B { get; init; } = 0; }", "int32", null)]
    [InlineData(") { public Guid B { get; init; } = Guid.NewGuid(); }", "uuid", null)]
    [InlineData(") { public ImmutableArray<string> B { get; init; } = []; }", "[text]?", null)]
    [InlineData(", int? B = 0);", "int32?", null)]
    public async Task What_an_earlier_release_read_does_not_change_silently(string member, string layout, string? message)
    {
        var (source, shipped) = ($"[GossipAction] public sealed partial record A(int A1{member}", $"\"A\" Shop.A [A1:int32, B:{layout}=]");
        Expect(message, await Find(source, "# wire contract 2\n" + shipped));
        if (message is null) Assert.Empty(await Find(source, Release(source, "# wire contract 2\n" + shipped)));
    }

    [Theory]
    [InlineData("{ get; } = new(0, 5);", "5", "has the default 5 now, from the initial state")]
    [InlineData("=> new(0, Limit: 0);", "", null)]
    [InlineData("{ get; } = new(0, int.Parse(\"5\"));", "'initial'", null)]
    public async Task A_member_of_the_root_state_has_its_default_from_the_initial_state(string initial, string recorded, string? message)
    {
        const string First = "# wire contract 2\n*STATE*\"TheStore\" 1 Shop.S[A:int32]";
        var source = Store + $"public sealed record S(int A, int Limit) {{ public static S Initial {initial} }}";
        var shipped = Release(source, First);
        Assert.Contains($"Shop.S[A:int32, Limit:int32={recorded}]", shipped, StringComparison.Ordinal);
        Assert.Empty(await Find(source, shipped));
        Expect("has the default 6 now, from the initial state", await Find(Replace(source, initial, "=> new(0, 6);"), shipped));
        Expect(message, await Find(source, Replace(First, "]", ", Limit:int32=]")));
    }

    [Theory]
    [InlineData("S(Limits Limits);", "5")]
    [InlineData("S(Limits Limits) { public static S Initial { get; } = new(Limits.Initial); }", "5")]
    [InlineData("S(Limits Limits) { public static S Initial { get; } = new(new Limits(0, 7)); }", "7")]
    [InlineData("S(Limits Limits, Limits? Other) { public static S Initial { get; } = new(Limits.Initial, null); }", "")]
    public void So_has_a_member_of_a_record_that_each_state_holds_once(string state, string recorded) => Assert.Contains(
        $"Shop.S[Limits:Shop.Limits[A:int32, Most:int32={recorded}]",
        Release(
            Store + "public sealed record Limits(int A, int Most) { public static Limits Initial { get; } = new(0, 5); }"
                + "public sealed record " + state,
            "# wire contract 3\n*STATE*\"TheStore\" 1 Shop.S[Limits:Shop.Limits[A:int32]]"),
        StringComparison.Ordinal);

    [Fact]
    public async Task A_default_counts_even_if_a_later_use_of_its_record_comes_first() => Expect("has the default 2", await Find(
        "public sealed record P(int X, int Y = 2); public sealed record Q(P? New);"
            + "[GossipAction] public sealed partial record A(Q Q, P Old);",
        "# wire contract 3\n\"A\" Shop.A [Q:Shop.Q[New:Shop.P[X:int32, Y:int32]?=], Old:Shop.P[X:int32, Y:int32=1]]"));

    [Theory]
    [InlineData("class TheStore", "class Other", "The store \"TheStore\" was released, and no store has that name any more")]
    [InlineData(")] public sealed partial class TheStore", ", Name = \"TheStore\")] public sealed partial class Other", null)]
    [InlineData("int B", "[LocalSlice] int B", "'B' of \"TheStore\" was shipped and is gone")]
    [InlineData("[LocalSlice] int A", "int A", "'A' of \"TheStore\" is inserted before 'B'")]
    public Task A_store_keeps_its_name_and_its_gossiped_slices(string old, string edited, string? message) =>
        Check(Store + "public sealed record S([LocalSlice] int A, int B) { public static S Initial => new(0, 0); }", old, edited, message);

    [Theory]
    [InlineData("Card", "Tile", null)]
    [InlineData("int Rank)", "int Rank, int Deck = 1)", null)]
    [InlineData("int Rank)", "int Rank, string Name)", "is appended to what was shipped and has no default")]
    [InlineData("Severity Level, int Rank", "int Rank, Severity Level", "stands where 'Level' was shipped")]
    [InlineData("int Rank", "long Rank", "was shipped as int32 and is int64 now")]
    [InlineData(", int Rank", "", "was shipped and is gone")]
    [InlineData("{ Minor", "{ Remark, Minor", "reads a stored 'Minor' as 'Remark'")]
    [InlineData("int X, int Y", "int Y, int X", "stands where 'X' was shipped")]
    [InlineData("/**/", Provide, "was shipped with a generated codec for its values and does not use it now")]
    public Task Values_of_CRDTs_keep_their_generated_layouts(string old, string edited, string? message) =>
        Check(Cards, old, edited, message);

    [Theory]
    [InlineData(Provide, "", "was shipped with a provided codec for its values and has a generated one now")]
    [InlineData("int Rank", "long Rank", null)]
    public Task A_provided_codec_stays_provided(string old, string edited, string? message) =>
        Check(Replace(Cards, "/**/", Provide), old, edited, message);

    [Fact]
    public async Task An_appended_member_of_a_value_keeps_its_default()
    {
        var appended = Replace(Cards, "int Rank)", "int Rank, int Deck = 1)");
        var shipped = Release(appended, Release(Cards));
        Assert.Empty(await Find(appended, shipped));
        Expect("was shipped with the default 1 and has the default 2 now", await Find(Replace(appended, "Deck = 1", "Deck = 2"), shipped));
    }

    [Fact]
    public async Task A_file_without_the_layouts_of_values_gives_no_finding_and_gets_them()
    {
        const string Source = "public sealed record Card(int Rank); [GossipAction] public sealed partial record A(GSet<Card> Cards);";
        const string Older = """
            # wire contract 3
            "A" Shop.A [Cards:codec(Scuttlegen.Crdt.GSet<Shop.Card>)]
            *TYPE*"A" @0 codec(Scuttlegen.Crdt.GSet`1, codec(Shop.Card))
            """;
        Assert.Empty(await Find(Source, Older));
        Assert.Empty(await Find(Source + Provide, Older));
        Assert.Contains("codec(Shop.Card), Value0:generated(Shop.Card[Rank:int32]))", Release(Source, Older), StringComparison.Ordinal);
    }

    private static async Task Check(string source, string old, string edited, string? message) =>
        Expect(message, await Find(Replace(source, old, edited), Release(source)));

    private static void Expect(string? message, List<string> found)
    {
        if (message is null) Assert.Empty(found);
        else Assert.Contains(message, Assert.Single(found), StringComparison.Ordinal);
    }

    private static string Replace(string text, string old, string edited)
    {
        Assert.Contains(old, text, StringComparison.Ordinal);
        return text.Replace(old, edited, StringComparison.Ordinal);
    }

    /// <summary>The contract after a release of the source.</summary>
    private static string Release(string source, string? shipped = null, IEnumerable<MetadataReference>? references = null) =>
        "# wire contract 3\n" + string.Join('\n', ContractListingTests.List(shipped, source: Usings + source, references: references)!)
        + "\n";

    private static async Task<List<string>> Find(string source, string shipped, IEnumerable<MetadataReference>? references = null) =>
        Messages(await Tracking.Analyze(Usings + source, [("WireContract.Shipped.txt", shipped)], references));

    private static List<string> Messages(IEnumerable<Diagnostic> found) =>
        [.. found.Select(static diagnostic => diagnostic.GetMessage(CultureInfo.InvariantCulture))];

    private static IEnumerable<MetadataReference> Library(string source) =>
        GeneratorRun.ReferencesAnd(GeneratorRun.Compile(Usings + source).WithAssemblyName("Library"));
}
