namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Types that the user does not control, orders that must not follow a culture, and attributes that the compiler acts on.</summary>
public sealed partial class ShapeTests
{
    private const string Usings =
        "#pragma warning disable CS1591\nusing System; using System.Collections.Generic; using System.Collections.Immutable; using System.Diagnostics.CodeAnalysis; using System.Globalization; using System.Linq; using System.Net; using System.Threading.Tasks; using Scuttlegen; using Scuttlegen.Wire;\n";

    private const string Address = """
        [assembly: GossipCodec<IPAddress, AddressCodec>]
        public sealed class AddressCodec : ICborCodecFor<IPAddress>
        {
            public static int GetMaxSize(IPAddress value) => 17;
            public static void Write(ref CborWriter writer, IPAddress value) => writer.WriteBytes(value.GetAddressBytes());
            public static IPAddress Read(ref CborReader reader) => new(reader.ReadBytes());
        }

        """;

    [Fact]
    public Task A_declared_codec_is_used_everywhere() => Runs(
        Usings + Address + """
        [GossipUnion(typeof(At), typeof(Nowhere))] public interface IPlace;
        public sealed record At(IPAddress Address) : IPlace;
        public sealed record Nowhere : IPlace;
        [GossipAction] public sealed partial record A(
            IPAddress One, IPAddress? None, ImmutableArray<IPAddress> Many, ImmutableDictionary<IPAddress, int> Keys, ImmutableHashSet<IPAddress> Set, (IPAddress, int) Pair, IPlace Place);
        public sealed record S(IPAddress Last, string V) { public static S Initial { get; } = new(IPAddress.Any, ""); }
        public static class R
        {
            [Reducer] public static S M(S state, A action) => new(
                action.One, $"{action.One} {action.None is null} {action.Many[1]} {action.Keys[IPAddress.Loopback]} {action.Set.Contains(IPAddress.Loopback)} {action.Pair.Item1} {((At)action.Place).Address}");
        }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        public static class Values { public static IPAddress L => IPAddress.Loopback; public static A A => new(L, null, [L, L], ImmutableDictionary<IPAddress, int>.Empty.Add(L, 3), [L], (L, 1), new At(L)); }
        """,
        "TheStore", "Values.A", "store.State.V + \" \" + (store.ComputeStateHash() is not null)", "127.0.0.1 True 127.0.0.1 3 True 127.0.0.1 127.0.0.1 True");

    [Fact]
    public Task A_late_update_of_a_value_with_a_declared_codec_is_reduced() => Runs(
        Usings + Address + """
        [GossipAction] public sealed partial record Moved(IPAddress To);
        [GossipAction] public sealed partial record Added(int By);
        public sealed record S(IPAddress At, int V) { public static S Initial { get; } = new(IPAddress.Any, 0); }
        public static class R
        {
            [Reducer] public static S M(S state, Moved action) => state with { At = action.To };
            [Reducer] public static S N(S state, Added action) => state with { V = unchecked(state.V + action.By) };
        }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        public static class Late
        {
            public static async Task<string> Run()
            {
                var network = new InMemoryNetwork();
                var wire = network.Connect();
                await using var ann = await TheStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
                await using var bob = await TheStore.OpenAsync(o => o.AllowUnsigned().UseTransport(wire));
                wire.Disconnect();
                bob.Dispatch(new Moved(IPAddress.Loopback));
                for (var i = 0; i < 1000; i++) ann.Dispatch(new Added(1));
                wire.Reconnect();
                // This program has none of the tests' helpers for waiting, so it looks every 50 ms, for a minute at most.
                for (var i = 0; i < 1200 && (ann.History.Count < 1001 || bob.History.Count < 1001); i++) await Task.Delay(50);
                return $"{ann.State.At} {ann.State.V} {bob.State.At} {bob.State.V}";
            }
        }
        """,
        "TheStore", "new Added(1)", "await Late.Run()", "127.0.0.1 1000 127.0.0.1 1000");

    [Fact]
    public Task Sorted_collections_follow_no_culture() => Runs(
        Usings + """
        public sealed record Name(string Text) : IComparable<Name> { public int CompareTo(Name? other) => string.Compare(Text, other?.Text, StringComparison.CurrentCulture); }
        [GossipAction] public sealed partial record A(
            ImmutableSortedSet<(string Name, int Points)> Tuples, ImmutableSortedSet<string?> Texts, ImmutableSortedDictionary<(int, (string, int)), int> Keys, ImmutableSortedSet<Name> Names);
        public sealed record S(string V) { public static S Initial { get; } = new(""); }
        public static class R { [Reducer] public static S M(S state, A action) => new($"{action.Tuples[0].Name} {action.Texts[1]} {action.Keys.First().Key.Item2.Item1} {action.Tuples.Add(("å", 1))[0].Name}{Names(action)}"); private static string Names(A action) => string.Concat(action.Names.Select(n => n.Text)); }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        public static class Cultures
        {
            public static async Task<bool> Agree() => await In("de-DE") == await In("sv-SE") && (await In("sv-SE")).StartsWith("z z z z", StringComparison.Ordinal);
            private static Task<string> In(string culture) => Task.Run(async () =>
            {
                CultureInfo.CurrentCulture = CultureInfo.GetCultureInfo(culture);
                await using var store = await TheStore.OpenAsync();
                store.Dispatch(Value);
                return store.State.V;
            });
            public static A Value => new([("ä", 1), ("z", 1)], [null, "ä", "z"], ImmutableSortedDictionary<(int, (string, int)), int>.Empty.Add((1, ("ä", 1)), 1).Add((1, ("z", 1)), 2), [new("ä"), new("z")]);
        }
        """,
        "TheStore", "Cultures.Value", "await Cultures.Agree()", "True");

    [Fact]
    public Task Pairs_of_keys_and_values() => Runs(
        Usings + """
        [GossipAction] public sealed partial record A(ImmutableArray<KeyValuePair<string, Node?>> Pairs);
        public sealed record Node(int V, KeyValuePair<string, Node?> Next);
        public sealed record S(KeyValuePair<string, int> V) { public static S Initial { get; } = new(new KeyValuePair<string, int>("", 0)); }
        public static class R { [Reducer] public static S M(S state, A action) => new(new KeyValuePair<string, int>(action.Pairs[1].Key, action.Pairs[1].Value!.Next.Value!.V)); }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        """,
        "TheStore", "new A([new(\"a\", null), new(\"b\", new Node(1, new(\"x\", new Node(2, new(\"y\", null)))))])", "store.State.V + \" \" + (store.ComputeStateHash() is not null)", "[b, 2] True");

    [Fact]
    public Task Attributes_of_the_compiler() => Runs(
        "#pragma warning disable SHOP1\n" + Usings + """
        [GossipAction] public sealed partial record A(int By)
        {
            [Obsolete("", error: true)] public string? Gone { get; init; }
            [Obsolete("", DiagnosticId = "OLD1")] public string? Warned { get; init; }
            [Experimental("SHOP2")] public int Soon { get; init; }
            [DisallowNull] public string? Disallowed { get; init; } = "";
            [AllowNull] public string Allowed { get; init; } = "";
            [MaybeNull] public string Maybe { get; init; } = "";
            [NotNull] public string? Never { get; init; } = "";
            [Obsolete("", true)] public OldEnum Enum { get; init; }
            [Obsolete("", true)] public ImmutableArray<OldType> Types { get; init; } = [];
        }
        [Obsolete("", true)] public enum OldEnum { X }
        [Obsolete("", true)] public sealed record OldType(int X, [property: Obsolete("", true)] int Y);
        [Experimental("SHOP1"), GossipAction] public sealed partial record Draft(int By);
        [Obsolete, GossipAction] public sealed partial record Old0(int By);
        [Obsolete("", DiagnosticId = "OLD2", UrlFormat = "x")] [GossipAction] public sealed partial record Old1(int By);
        [Obsolete("use \"A\"", true)] [GossipAction] public sealed partial record Old2([DisallowNull] string? By);
        [Obsolete("", true)] [LocalAction] public sealed record Old3;
        public abstract record OldBase { public int Gone { get; [Obsolete("", true)] init; } }
        [GossipAction] public sealed partial record Old4(int By) : OldBase;
        [GossipAction] [method: Obsolete("", true)] public sealed partial record Old5(int By);
        [GossipAction] public sealed partial record Old6(int By) { [Obsolete] public OldEnum Enum { get; init; } }
        [Obsolete] public abstract record SoftBase(OldEnum Enum);
        #pragma warning disable CS0612
        [GossipAction] public sealed partial record Old7() : SoftBase(0);
        #pragma warning restore CS0612
        [Scuttlegen.Crdt.CrdtState] public sealed partial record Votes([property: Obsolete("", true)] Scuttlegen.Crdt.GCounter Old, [property: Experimental("SHOP2")] Scuttlegen.Crdt.GCounter New);
        [Experimental("SHOP1")] public sealed record S(int V, Votes Votes, [property: LocalSlice] int Own, [property: Obsolete("", true)] int Gone)
        {
            public static S Initial { get; } = new(0, Votes.Empty, 0, 0);
            [MaybeNull] public string Maybe { get; init; } = "";
            [DisallowNull] public string? Disallowed { get; init; }
        }
        [Obsolete("", true)] public static class Old
        {
            [Reducer] public static int Own(int own, Old3 action) => own;
            [Reducer] public static S M0(S state, Old0 action) => state;
            [Reducer] public static S M1(S state, Old1 action) => state;
            [Reducer] public static S M2(S state, Old2 action) => state;
            [Guard] public static bool Guard(S state, Old1 action) => true;
        }
        public static class R
        {
            [Reducer] public static S M(S state, A action) => state with { V = action.By };
            [Reducer] public static S M(S state, Draft action) => state with { V = action.By };
        }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        """,
        "TheStore", "new A(3)", "store.State.V", "3");
}
