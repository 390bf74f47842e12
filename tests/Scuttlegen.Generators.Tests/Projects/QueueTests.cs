using Microsoft.CodeAnalysis;

namespace Scuttlegen.Generators.Tests.Projects;

/// <summary>The codecs of <c>ImmutableQueue</c> and <c>ImmutableStack</c>. In the programs, <c>Q</c> stands for either.</summary>
public sealed class QueueTests
{
    private const string Codec = """
        [assembly: GossipCodec<Q<int>, Counted>]
        public sealed class Counted : ICborCodecFor<Q<int>>
        {
            public static int GetMaxSize(Q<int> value) => 5;
            public static void Write(ref CborWriter writer, Q<int> value) => writer.WriteInt32(value.Count());
            public static Q<int> Read(ref CborReader reader) => [.. new int[reader.ReadInt32()]];
        }
        """;

    private const string Helpers = """
        public sealed record Node(Q<Node> Children, int N);
        public sealed record Box<T>(T Value);
        public static class Make
        {
            // A queue that was enqueued one by one has another inner structure than one that was read.
            public static ImmutableQueue<T> Queue<T>(params T[] items) => items.Aggregate(ImmutableQueue<T>.Empty, (q, x) => q.Enqueue(x));
            public static ImmutableStack<T> Stack<T>(params T[] items) => ImmutableStack.CreateRange(Enumerable.Reverse(items));
            public static ImmutableList<T> List<T>(params T[] items) => [.. items];
            public static Scuttlegen.Runtime.ReplayTable<TState> Table<TStore, TState>()
                where TStore : Scuttlegen.Runtime.ITableSource<TState> => TStore.CreateTable();
        }
        """;

    // A type, and a value of it. Of lists its items in the order in which they are taken.
    private static readonly (string Type, string Value)[] Shapes =
    [
        ("Q<int>", "Of(1, 2, 3)"),
        ("Q<int>", "Of<int>()"),
        ("Q<byte>", "Of<byte>(1, 2)"),
        ("Q<double?>", "Of<double?>(null, -0.0, 1.5)"),
        ("Q<string?>", "Of(\"b\", null, \"a\")"),
        ("Q<int>?", "null"),
        ("Q<Q<int>>", "Of(Of(1, 2), Of(3, 4))"),
        ("Q<int[]>", "Of<int[]>([1, 2], [3])"),
        ("Q<(int A, string B)>", "Of((1, \"a\"), (2, \"b\"))"),
        ("Box<Q<Box<int>>>", "new(Of(new Box<int>(1), new Box<int>(2)))"),
        ("ImmutableDictionary<int, Q<int>>", "ImmutableDictionary<int, Q<int>>.Empty.Add(1, Of(2, 3))"),
        ("Node", "new(Of(new Node(Of<Node>(), 1), new Node(Of<Node>(), 2)), 3)"),
    ];

    public static TheoryData<string> Kinds => ["Queue", "Stack"];

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task In_actions_and_states_it_has_the_bytes_of_a_list_and_keeps_its_order(string kind)
    {
        var (lists, queues) = (await Build("List", EveryShape()), await Build(kind, EveryShape()));
        Assert.Empty(queues.Findings);
        foreach (var method in new[] { "MakeAction", "MakeState" })
            Assert.Equal(RoundTrip.Of(lists, method: method), RoundTrip.Of(queues, method: method));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task States_and_values_of_CRDTs_are_equal_if_their_items_are(string kind)
    {
        var build = await Build(kind, Store("Q<int> Items", "") + """
            public static class Program
            {
                public static async Task<string> Run()
                {
                    var set = Scuttlegen.Crdt.GSet<Q<int>>.Empty.Add(Of(1, 2)).Value.Add(Of(1, 2)).Value.Add(Of(2, 1)).Value;
                    var hashes = new[] { await Hash(Of(1, 2)), await Hash(Of(1, 2)), await Hash(Of(2, 1)) };
                    return $"{set.Count} {hashes[0] == hashes[1]} {hashes[0] == hashes[2]}";
                }

                private static async Task<string?> Hash(Q<int> items)
                {
                    await using var store = await TheStore.OpenAsync();
                    await store.DispatchAsync(new Act(new(items)));
                    return store.ComputeStateHash();
                }
            }
            """);
        Assert.Empty(build.Findings);
        Assert.Equal("2 True False", await build.Call<Task<string>>("Run"));
    }

    [Theory]
    [InlineData("Queue", DomainView.SameProject)]
    [InlineData("Stack", DomainView.SameProject)]
    [InlineData("Queue", DomainView.ReferenceAssembly)]
    [InlineData("Stack", DomainView.ReferenceAssembly)]
    public async Task A_declared_codec_keeps_its_bytes_and_its_line_in_the_contract(string kind, DomainView view)
    {
        var build = await Build(kind, Store("Q<int> Items", "") + Program("new(Of(0, 0))"), Codec, view);
        Assert.Empty(build.Findings);
        Assert.Equal("818102", RoundTrip.Of(build, method: "MakeAction").Bytes);
        Assert.Equal("8102", RoundTrip.Of(build, method: "MakeState").Bytes);
        Assert.Contains("Items:codec(", build.Call<string>("Contract"), StringComparison.Ordinal);
        Assert.True(build.Call<bool>("CanSave"));
    }

    [Fact]
    public async Task The_internal_codec_of_a_library_is_not_replaced()
    {
        var hidden = Codec.Replace("public sealed class", "internal sealed class", StringComparison.Ordinal);
        var build = await Build("Queue", Store("Q<int> Items", "", carried: ""), hidden, DomainView.Package);
        Assert.Equal("SCUT4001", Assert.Single(build.Findings).Id);
    }

    [Theory]
    [InlineData("")]
    [InlineData(", StateVersion = 1")]
    public async Task A_state_with_a_queue_is_checked_and_saved_like_any_other(string version)
    {
        const string Lossy = "public sealed record Basket { public ImmutableList<int> Items { get; private init; } = []; }";
        var store = Store("Q<int> Items, Basket? Basket", version, carried: "");
        var build = await Build("Queue", store + Program(value: null), Lossy, DomainView.ReferenceAssembly);
        var found = Assert.Single(build.Findings);
        Assert.Equal(("SCUT3029", DiagnosticSeverity.Error, true), (found.Id, found.Severity, build.Call<bool>("CanSave")));
    }

    [Fact]
    public async Task A_stack_may_still_hold_earlier_values_of_a_checked_table()
    {
        var build = await Build("Stack", """
            [Row] public sealed partial record Line(int Id, [System.ComponentModel.DataAnnotations.Range(1, 9)] int Count);
            public sealed record State([EditedBy(AccessRole.Writer)] Table<int, Line> Lines, Q<Table<int, Line>> Past);
            [GossipStore(typeof(State))] public sealed partial class TheStore;
            """);
        Assert.Empty(build.Findings);
    }

    [Theory]
    [InlineData("", "SCUT4001")]
    [InlineData(", StateVersion = 1", "")]
    public async Task A_released_state_with_a_stack_of_earlier_states_is_still_not_hashed(string version, string findings)
    {
        var build = await Build("Stack", Store("int Count, Q<State> Past", version, carried: ""));
        Assert.Equal(findings, string.Join(' ', build.Findings.Select(static found => found.Id)));
    }

    private static string EveryShape()
    {
        var members = string.Join(", ", Shapes.Select(static (shape, index) => $"{shape.Type} M{index}"));
        var value = $"new({string.Join(", ", Shapes.Select(static shape => shape.Value))})";
        return Store(members, ", StateVersion = 1", $"public static State Initial => {value};") + Program(value);
    }

    private static string Store(string members, string options, string body = "", string carried = "State Value") => $$"""
        public sealed record State({{members}}) { {{body}} }
        [GossipAction] public sealed partial record Act({{carried}});
        [GossipStore(typeof(State){{options}})]
        public sealed partial class TheStore
        {
            [Reducer] public static State Apply(State state, Act action) => {{(carried.Length == 0 ? "state" : "action.Value")}};
        }
        """;

    private static string Program(string? value) => $$"""
        public static class Program
        {
            {{(value is null ? "" : $"public static State MakeState() => {value}; public static Act MakeAction() => new(MakeState());")}}
            public static string Contract() => Make.Table<TheStore, State>().Contract;
            public static bool CanSave() => Make.Table<TheStore, State>().CanSaveStates;
        }
        """;

    private static Task<TwoProjects> Build(string kind, string application, string domain = "", DomainView view = DomainView.SameProject)
    {
        return TwoProjects.Build(Spell(domain), Spell(Helpers + application), view);

        string Spell(string code) => code
            .Replace("Of(", $"Make.{kind}(", StringComparison.Ordinal)
            .Replace("Of<", $"Make.{kind}<", StringComparison.Ordinal)
            .Replace("Q<", $"Immutable{kind}<", StringComparison.Ordinal);
    }
}
