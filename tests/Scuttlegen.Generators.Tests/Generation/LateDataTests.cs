using System.Reflection;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>With a declared codec, data that another source generator adds travels, and counts when states are compared.</summary>
public sealed class LateDataTests
{
    private const string Usings = "#pragma warning disable CS1591\nusing System; using System.Threading.Tasks; using Scuttlegen; using Scuttlegen.Wire;\n";

    private const string Program = """
        [assembly: GossipCodec<Part, PartCodec>]
        public readonly partial struct Part { public static Part Of(int x) => new(x); }
        public sealed class PartCodec : ICborCodecFor<Part>
        {
            public static int GetMaxSize(Part value) => 5;
            public static void Write(ref CborWriter writer, Part value) => writer.WriteInt32(value.Get());
            public static Part Read(ref CborReader reader) => Part.Of(reader.ReadInt32());
        }
        [GossipAction] public sealed partial record Changed(Part Part);
        [GossipAction] public sealed partial record Added(int By);
        public sealed record S(Part Part, int V) { public static S Initial { get; } = new(Part.Of(0), 0); }
        public static class R
        {
            [Reducer] public static S M(S state, Changed action) => state with { Part = action.Part };
            [Reducer] public static S N(S state, Added action) => state with { V = unchecked(state.V + action.By) };
        }
        [GossipStore(typeof(S))] public sealed partial class TheStore;
        public static class Program
        {
            public static async Task<string> Run()
            {
                var network = new InMemoryNetwork();
                var wire = network.Connect();
                await using var ann = await TheStore.OpenAsync(o => o.AllowUnsigned().UseTransport(network.Connect()));
                await using var bob = await TheStore.OpenAsync(o => o.AllowUnsigned().UseTransport(wire));
                wire.Disconnect();
                bob.Dispatch(new Changed(Part.Of(7)));
                for (var i = 0; i < 1000; i++) ann.Dispatch(new Added(1));
                wire.Reconnect();
                // This program has none of the tests' helpers for waiting, so it looks every 50 ms, for a minute at most.
                for (var i = 0; i < 1200 && (ann.History.Count < 1001 || bob.History.Count < 1001); i++) await Task.Delay(50);
                var hash = ann.ComputeStateHash();
                var areEqual = hash == bob.ComputeStateHash();
                var atAnn = ann.State.Part.Get();
                ann.Dispatch(new Changed(Part.Of(8)));
                return $"{ann.State.V} {bob.State.Part.Get()} {bob.State.V} {atAnn} {areEqual} {hash != ann.ComputeStateHash()}";
            }
        }
        """;

    [Fact]
    public async Task A_late_update_is_reduced_and_hashes_differ_where_states_do()
    {
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(Usings + Program));
        var whole = output.AddSyntaxTrees(CSharpSyntaxTree.ParseText("#pragma warning disable CS1591\npartial struct Part(int x) { internal int Get() => x; }", GeneratorRun.ParseOptions, GeneratorRun.LatePath, System.Text.Encoding.UTF8));
        GeneratorRun.AssertClean(whole);
        using var image = new MemoryStream();
        Assert.True(whole.Emit(image, cancellationToken: TestContext.Current.CancellationToken).Success);
        var program = Assembly.Load(image.ToArray()).GetType("Program")!;
        Assert.Equal("1000 7 1000 7 True True", await (Task<string>)program.GetMethod("Run")!.Invoke(null, null)!);
    }
}
