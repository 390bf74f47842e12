using Scuttlegen.Wire;

namespace Scuttlegen.Generators.Tests.Projects;

public sealed class CollectionTests
{
    private const string Sequences = """
        [GossipAction] public sealed partial record Act(IEnumerable<IEnumerable<int>> Value);
        public sealed record State(int Sum) { public static State Initial { get; } = new(0); }
        [GossipStore(typeof(State))]
        public sealed partial class TheStore
        {
            [Reducer] public static State Apply(State state, Act action) => new(state.Sum + action.Value.Sum(items => items.Sum()));
        }
        public static class Program
        {
            public static async Task<int> Repeat(IEnumerable<int> items, IEnumerable<int> inverse)
            {
                await using var store = await TheStore.OpenAsync();
                var stack = new Scuttlegen.Undo.UndoStack<State>(store).For<Act>((_, _) => new Act([inverse]));
                stack.Dispatch(new Act([items]));
                stack.Dispatch(new Act([items]));
                stack.Undo();
                return store.State.Sum;
            }

            public static async Task<int> Run(IEnumerable<IEnumerable<int>> value, Action? between, List<StoreEvent> events)
            {
                await using var store = await TheStore.OpenAsync();
                store.SubscribeToEvents(events.Add);
                var action = new Act(value);
                if (between is not null && store.CanDispatch(action)) between();
                await store.DispatchAsync(action);
                return store.State.Sum;
            }
        }
        """;

    private const string Items = "{ \"b\", \"a\" }", Entries = "{ [\"b\"] = 1, [\"a\"] = 2 }";

    [Theory]
    [InlineData("8261626161", "List IList ICollection", "<string?>", $"new List<string?> {Items}")]
    [InlineData("820201", "ImmutableList IImmutableList List Collection ObservableCollection", "<int>", "[2, 1]")]
    [InlineData("820201", "ReadOnlyCollection", "<byte>", "new([2, 1])")]
    [InlineData("8261616162", "HashSet ISet IReadOnlySet ICollection", "<string>", $"new HashSet<string> {Items}")]
    [InlineData("8261616162", "ImmutableHashSet IImmutableSet SortedSet", "<string>", "[\"b\", \"a\"]")]
    [InlineData("A2616102616201", "Dictionary SortedDictionary SortedList", "<string, int>", $"new() {Entries}")]
    [InlineData(
        "A2616102616201", "ImmutableDictionary IImmutableDictionary IDictionary IReadOnlyDictionary", "<string, int>",
        $"new Dictionary<string, int> {Entries}.ToImmutableDictionary()")]
    [InlineData("A2616102616201", "ReadOnlyDictionary", "<string, int>", $"new(new Dictionary<string, int> {Entries})")]
    public async Task A_collection_has_the_bytes_of_its_immutable_counterpart(string bytes, string types, string arguments, string value)
    {
        var names = types.Split(' ');
        var holder = $"public sealed record Holder({string.Join(", ", names.Select(name => $"{name}{arguments} Of{name}"))});";
        var made = $"new Holder({string.Join(", ", names.Select(_ => value))})";
        var trip = RoundTrip.Of(await TwoProjects.Build(holder, DomainTypeTests.Action("Holder", made)));
        Assert.Equal($"818{names.Length}{string.Concat(names.Select(_ => bytes))}", trip.Bytes);

        // The holder is of another project, so the runtime has compared the bytes of its copy.
        Assert.Null(trip.Loss);
        Assert.Equal(trip.Written.Order(), trip.Read.Order());
    }

    [Fact]
    public async Task A_declared_codec_keeps_its_bytes()
    {
        const string Codec = """
            [assembly: GossipCodec<List<int>, Counted>]
            public sealed class Counted : ICborCodecFor<List<int>>
            {
                public static int GetMaxSize(List<int> value) => 5;
                public static void Write(ref CborWriter writer, List<int> value) => writer.WriteInt32(value.Count);
                public static List<int> Read(ref CborReader reader) => [.. new int[reader.ReadInt32()]];
            }
            """;
        Assert.Equal("8102", RoundTrip.Of(await TwoProjects.Build("", Codec + DomainTypeTests.Action("List<int>", "[0, 0]"))).Bytes);
    }

    [Fact]
    public async Task A_lazy_sequence_is_read_once_for_each_call()
    {
        var (build, events) = (await TwoProjects.Build("", Sequences), new List<StoreEvent>());
        var shared = Once(1, 2);
        Assert.Equal(10, await Run(Once(shared, shared, Once(4))));

        List<int> changing = [1];
        Assert.Equal(3, await Run([changing.Where(static item => item > 0)], () => changing.Add(2)));

        var refused = await Assert.ThrowsAsync<ActionRefusedException>(() => Run([Once(1)], static () => { }));
        Assert.Contains("CanDispatch", refused.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<ActionRefusedException>(() => Run([Enumerable.InfiniteSequence(1, 0)]));

        Task<int> Run(IEnumerable<IEnumerable<int>> value, Action? between = null) =>
            build.Call<Task<int>>("Run", "Program", value, between!, events);
    }

    [Fact]
    public async Task A_sequence_may_be_empty_at_its_next_dispatch_and_an_inverse_is_read_once()
    {
        var build = await TwoProjects.Build("", Sequences);
        Assert.Equal(7, await build.Call<Task<int>>("Repeat", "Program", Once(10), Once(-1, -2)));
    }

    /// <summary>A host tries its own actions before it dispatches them.</summary>
    [Fact]
    public async Task A_call_can_keep_the_items_for_several_encodings()
    {
        var build = await TwoProjects.Build("", Sequences);
        LazySequences.KeepForCall();
        Assert.Equal(3, await build.Call<Task<int>>("Run", "Program", Once(Once(1, 2)), static () => { }, new List<StoreEvent>()));
    }

    private static IEnumerable<T> Once<T>(params T[] items)
    {
        return Drain(new Queue<T>(items));

        static IEnumerable<T> Drain(Queue<T> queue)
        {
            while (queue.TryDequeue(out var item)) yield return item;
        }
    }
}
