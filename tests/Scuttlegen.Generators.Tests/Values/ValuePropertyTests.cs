using System.Globalization;
using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Tests.Projects;

namespace Scuttlegen.Generators.Tests.Values;

/// <summary>Random types in all CRDTs, from source and from metadata.</summary>
[Slow]
public sealed class ValuePropertyTests
{
    private const string Usings = "using Scuttlegen.Crdt;\n";

    private const string Shared = Usings + """
        [CrdtState]
        public sealed partial record All<T>(
            GSet<T> G, TwoPhaseSet<T> Two, ORSet<T> Or, RWSet<T> Rw, LWWRegister<T> Last, MVRegister<T> Many, LWWMap<T, T> Map,
            ORMap<T, MVRegister<T>> Nested, ORMultiMap<T, T> Multi, PNCounterMap<T> Counts, ReplicatedList<T> List, ReplicatedTree<T> Tree)
            where T : notnull
        {
            public All<T> Put(T value, Dot dot, Stamp stamp) => new(
                G.Add(value), Two.Add(value), Or.Add(value, dot), Rw.Add(value, dot), Last.Set(value, stamp), Many.Set(value, dot),
                Map.Set(value, value, stamp), Nested.Update(value, old => old.Set(value, dot)), Multi.Add(value, value, dot),
                Counts.Increment(value, stamp.Source), List.Insert(0, value, dot), Tree.Create(TreeNodeId.Root, value, dot, stamp));

            public string Sizes() => $"{G.Count} {Two.Count} {Or.Count} {Rw.Count} {Map.Count} {Nested.Count} {Multi.Count} {List.Count}";
        }

        public static class Laws
        {
            public static void Check<T>(T a, T b, T c) where T : ICrdt<T>, ICborCodec<T>
            {
                Same("commutative", a.Merge(b), b.Merge(a));
                Same("associative", a.Merge(b).Merge(c), a.Merge(b.Merge(c)));
                var reader = new CborReader(Convert.FromHexString(Bytes(a)));
                Same("idempotent with its copy", a, T.Read(ref reader).Merge(a));
            }

            public static void Same<T>(string law, T x, T y) where T : ICborCodec<T>
            {
                if (Bytes(x) != Bytes(y) || !x!.Equals(y)) throw new InvalidOperationException($"{typeof(T)} is not {law}.");
            }

            public static string Bytes<T>(T value) where T : ICborCodec<T>
            {
                var writer = new CborWriter(new byte[T.GetMaxSize(value)]);
                T.Write(ref writer, value);
                return Convert.ToHexString(writer.Written);
            }
        }
        """;

    /// <summary>Set <c>SCUTTLEGEN_SHAPE_SEEDS</c> to try more. Seed 3 has failed once.</summary>
    public static TheoryData<int> Seeds =>
    [
        .. Enumerable.Range(1, Environment.GetEnvironmentVariable("SCUTTLEGEN_SHAPE_SEEDS") is { } count
            ? int.Parse(count, CultureInfo.InvariantCulture)
            : 1).Union([3]),
    ];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Values_survive_merges_actions_snapshots_and_restarts(int seed)
    {
        var random = new Random(seed);

        // Stores with one state type would share their reducers.
        var values = Enumerable.Range(0, 6).Select(i => RandomValue.Next(random, $"Type{i}x")).Distinct().ToList();
        var domain = Usings + string.Concat(values.Select(static value => value.Declarations));
        var application = Shared + string.Concat(values.Select(ProgramOf));
        var own = await TwoProjects.Build(domain, application, DomainView.SameProject);
        var foreign = await TwoProjects.Build(domain, application, DomainView.ReferenceAssembly);
        Assert.DoesNotContain(own.Findings.Concat(foreign.Findings), static found => found.Severity > DiagnosticSeverity.Info);

        for (var i = 0; i < values.Count; i++)
        {
            var build = i % 2 == 0 ? own : foreign;
            Assert.Equal("5 5 4 5 5 5 5 9", await build.Call<Task<string>>("Run", $"Case{i}.Program"));
            Assert.Equal(own.Call<string>("Bytes", $"Case{i}.Program"), foreign.Call<string>("Bytes", $"Case{i}.Program"));
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task An_unusual_type_is_refused_or_has_the_same_whole_bytes_in_each_project(int seed)
    {
        var random = new Random(seed);
        var shapes = Enumerable.Range(0, 20).Select(i => new RandomShape(random, $"Shape{i}")).ToList();
        var builds = new List<TwoProjects>();
        foreach (var view in Enum.GetValues<DomainView>())
        {
            builds.Add(await TwoProjects.Build(
                shapes.Select(static shape => (shape.Name + ".Domain.cs", shape.Domain)),
                shapes.Select(static shape => (shape.Name + ".cs", CopierOf(shape))),
                view));
        }

        var accepted = 0;
        foreach (var shape in shapes.Where(static shape => !shape.Domain.Contains("NewGuid", StringComparison.Ordinal)))
        {
            var trips = builds.Select(build => build.Call<object[]?>("Copy", shape.Name + ".Program")).OfType<object[]>().ToList();
            Assert.True(trips.Select(static trip => trip[0]).Distinct().Count() <= 1, "The bytes differ.\n" + shape.Domain);
            Assert.True(trips.TrueForAll(static trip => RoundTrip.Show(trip[1]) == RoundTrip.Show(trip[2])), "A loss.\n" + shape.Domain);
            accepted += trips.Count;
        }

        Assert.InRange(accepted, 5, 79);
    }

    private static string CopierOf(RandomShape shape) => Usings + $$"""
        namespace {{shape.Name}};
        public static class Program
        {
            public static object[]? Copy() => Try(Value{{(shape.Domain.Contains("TUnused") ? "<string>" : "")}}.Make());

            private static object[]? Try<T>(T value) where T : notnull
            {
                var writer = new CborWriter(new byte[1000]);
                try { ValueCodec<T>.Default.Write(ref writer, value); }
                catch (UnsupportedValueTypeException) { return null; }
                var reader = new CborReader(writer.Written);
                return [Convert.ToHexString(writer.Written), value, ValueCodec<T>.Default.Read(ref reader)];
            }
        }
        """;

    private static string ProgramOf(RandomValue value, int index) => $$"""

        namespace Case{{index}}
        {
            using State = All<{{value.Type}}>;

            [GossipAction] public sealed partial record Put(int N);
            [GossipAction] public sealed partial record Taken(ORSet<{{value.Type}}>.Removal Removal);
            [GossipAction] public sealed partial record Merged(State Other);

            [GossipStore(typeof(State), StateVersion = 1)]
            public sealed partial class TheStore
            {
                [Reducer] public static State On(State s, Put a, ReplayContext c) => s.Put(Program.Make(a.N), Dot.From(c), c.Stamp);
                [Reducer] public static State On(State s, Taken a) => s with { Or = s.Or.Remove(a.Removal) };
                [Reducer] public static State On(State s, Merged a) => s.Merge(a.Other);
            }

            public static class Program
            {
                public static {{value.Type}} Make(int n) => {{value.Make}};

                public static string Bytes() => Laws.Bytes(State.Empty.G.Add(Make(3)).Value.Add(Make(0)).Value);

                public static async Task<string> Run()
                {
                    var states = new List<State>();
                    for (var first = 0; first < 3; first++)
                    {
                        await using var peer = await TheStore.OpenAsync();
                        for (var n = first; n < first + 3; n++) peer.Dispatch(new Put(n));
                        states.Add(peer.State);
                    }

                    Laws.Check(states[0], states[1], states[2]);
                    var storage = new InMemoryFeedStorage();
                    StoreOptions Stored(StoreOptions options) => options with { StorageFactory = _ => storage };
                    var store = await TheStore.OpenAsync(Stored);
                    foreach (var state in states) await store.DispatchAsync(new Merged(state));
                    _ = await store.CutAsync(new CutOptions { OlderThan = TimeSpan.Zero, Remember = TimeSpan.Zero })
                        ?? throw new InvalidOperationException("No snapshot was made.");
                    await store.DispatchAsync(new Taken(store.State.Or.Observe(Make(2))));
                    var before = store.State;
                    await store.DisposeAsync();

                    await using var again = await TheStore.OpenAsync(Stored);
                    Laws.Same("restored", before, again.State);
                    return again.State.Sizes();
                }
            }
        }
        """;
}
