using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>With <c>GenericDispatch</c>, the calls of the overloads still bind, and the wrong ones still do not.</summary>
public sealed class GenericDispatchTests
{
    private const string Program = """
        namespace App
        {
            [GossipAction] public sealed partial record Added(int By);
            [GossipAction] internal readonly partial record struct Doubled;
            [GossipAction] public sealed partial record Sealed(int By);
            [GossipAction, Obsolete("Retired.", error: true)] public sealed partial record Retired;
            [GossipAction] public sealed partial record Foreign;
            [LocalAction] public sealed record Pointed(int At);
            [Row] public sealed partial record R(int Id);
            public sealed record Cursor(int At = 0);
            public sealed record S([EditedBy(AccessRole.Writer)] Table<int, R> Rows, [LocalSlice] Cursor Cursor, int Sum = 0)
            {
                public static S Initial { get; } = new([], new());
            }

            public sealed record Other(int V = 0);

            [GossipStore(typeof(S), GenericDispatch = true)]
            public sealed partial class TheStore
            {
                public void AddOne() => this.Dispatch(new Added(1));
                [Reducer] internal static S On(S state, Added action) => state with { Sum = state.Sum + action.By };
                [Reducer] internal static S On(S state, Doubled action) => state with { Sum = state.Sum * 2 };
                [Reducer] internal static S On(S state, Sealed action) => state with { Sum = state.Sum + action.By };
                [Reducer, Obsolete("Retired.")] internal static S On(S state, Retired action) => state;
                [Reducer] internal static Cursor On(Cursor cursor, Pointed action) => new(action.At);
                [Guard] internal static bool IsPositive(S state, Added action) => action.By > 0;
                [Signer] internal static ValueTask<Sealed> Sign(Sealed action, SignerContext context) => new(new Sealed(action.By + 100));
            }

            [GossipStore(typeof(Other), GenericDispatch = true)]
            public sealed partial class OtherStore { [Reducer] internal static Other On(Other state, Foreign action) => new(1); }
        }

        public static class Program
        {
            public static async Task<string> Run()
            {
                await using var store = await App.TheStore.OpenAsync();
                await using var other = await App.OtherStore.OpenAsync();
                CALLS
                return $"{store.State.Sum} {store.State.Cursor.At} {store.State.Rows.Count} {other.State.V}";
            }
        }
        """;

    [Fact]
    public async Task Actions_lambdas_groups_and_method_groups_bind()
    {
        var build = await BuildWith("""
            store.AddOne();
            store.Dispatch(new App.Doubled());
            store.Dispatch(state => new App.Added(state.Sum));
            await store.DispatchAsync(new App.Added(1));
            await store.DispatchAsync(state => new App.Doubled());
            await store.DispatchAsync(new App.Sealed(1));
            store.Dispatch(new App.Added(1), new App.Doubled());
            store.Dispatch([new App.Added(1)]);
            store.Dispatch(state => [new App.Added(1), new App.Added(1)]);
            store.Dispatch(Make);
            store.Dispatch<App.Pointed>(new App.Pointed(0));
            _ = new[] { new App.Added(2) }.Select(store.Dispatch).ToList();
            store.Dispatch(new App.Pointed(3));
            store.Dispatch(state => new App.Pointed(state.Cursor.At + 1));
            store.Dispatch(new RowAdded<App.R>(new(1)));
            other.Dispatch(new App.Foreign());
            if (store.CanDispatch(new App.Added(0), out var cause) || cause.DecidedBy != "TheStore.IsPositive") return "not refused";
            if (!store.CanDispatch(new App.Pointed(1)) || !store.CanDispatch([new App.Added(1)], out _)) return "refused";
            static App.Added Make(App.S state) => new(1);
            """);
        Assert.True(build.Findings.IsEmpty, string.Join('\n', build.Findings));
        Assert.Equal("230 4 1 1", await build.Run());
    }

    [Fact]
    public async Task A_call_that_the_overloads_refuse_is_still_a_build_error()
    {
        string[] calls =
        [
            "store.Dispatch(new App.Foreign());", "store.Dispatch(_ => new App.Foreign());", "store.CanDispatch(new App.Foreign());",
            "other.Dispatch(new App.Added(1));", "store.Dispatch(new App.Sealed(1));", "await store.DispatchAsync(_ => new App.Sealed(1));",
            "await store.DispatchAsync(new App.Pointed(1));", "store.Dispatch(new object());",
        ];
        var build = await BuildWith(string.Join('\n', calls));
        Assert.All(build.Findings, static found => Assert.Equal("Source.cs", found.Location.SourceTree!.FilePath));
        Assert.Equal(calls.Length, build.Findings.DistinctBy(static found => found.Location.GetLineSpan().StartLinePosition.Line).Count());
    }

    [Theory]
    [InlineData("store.Dispatch", 1)]
    [InlineData("store.DispatchAsync", 1)]
    [InlineData("store.CanDispatch", 2)]
    public void Signature_help_has_the_methods_for_one_action(string method, int count)
    {
        var source = "using System; using System.Threading.Tasks; using Scuttlegen;" + Program.Replace("CALLS", method + "();");
        var compilation = GeneratorRun.Run(GeneratorRun.Compile(source)).Output;
        var cancellation = TestContext.Current.CancellationToken;
        var called = compilation.SyntaxTrees.SelectMany(tree => tree.GetRoot(cancellation).DescendantNodes())
            .OfType<MemberAccessExpressionSyntax>()
            .First(access => access.ToString() == method);

        // Editors list the member group.
        var shown = compilation.GetSemanticModel(called.SyntaxTree).GetMemberGroup(called, cancellation).Cast<IMethodSymbol>();
        Assert.Equal(count, shown.Count(static one => one.Parameters[0] is { Name: "action", Type: ITypeParameterSymbol }));
    }

    [Fact]
    public async Task An_extension_method_of_the_user_keeps_its_calls()
    {
        var build = await Build.Of(Program.Replace("CALLS", "store.Dispatch(new App.Foreign());") + """
            static class Own { public static void Dispatch(this Store<App.S> store, App.Foreign _) => ((App.TheStore)store).AddOne(); }
            """);
        Assert.True(build.Findings.IsEmpty, string.Join('\n', build.Findings));
        Assert.Equal("1 0 0 0", await build.Run());
    }

    [Theory]
    [InlineData(50, "", "SCUT0036")]
    [InlineData(50, ", GenericDispatch = true", "")]
    [InlineData(49, "", "")]
    public async Task A_large_store_gets_a_hint(int actions, string option, string id)
    {
        var source =
            "using Scuttlegen; record S(int V = 0); static class R { [Reducer] internal static S On(S state, object action) => state; }"
            + string.Concat(Enumerable.Range(0, actions).Select(static i => $"[GossipAction] sealed partial record A{i};"))
            + $"[GossipStore(typeof(S){option})] sealed partial class TheStore;";
        var found = await GeneratorRun.Analyze(GeneratorRun.Run(GeneratorRun.Compile(source)).Output);
        Assert.Equal(id, string.Concat(found.Select(static finding => finding.Id)));
    }

    private static Task<Build> BuildWith(string calls) => Build.Of(Program.Replace("CALLS", calls, StringComparison.Ordinal));
}
