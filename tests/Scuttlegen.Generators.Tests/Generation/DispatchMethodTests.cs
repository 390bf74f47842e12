using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Support;
using Scuttlegen.Generators.Usage;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Calls with a store's own actions bind, inside and outside of its class. Other calls are build errors.</summary>
public sealed class DispatchMethodTests
{
    private const string Usings = "using System; using System.Threading.Tasks; using Scuttlegen; using Scuttlegen.Tables;";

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

            [GossipStore(typeof(S))]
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

            [GossipStore(typeof(Other))]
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
    public async Task TryDispatch_takes_a_local_action_and_returns_its_broken_rule()
    {
        var build = await Build.Of(Inside("TryDispatch(new Pointed(3));").Replace("Pointed(int At)", "Pointed([Range(0, 9)] int At)")
            .Replace("await store.RunAsync();", """
                await store.RunAsync();
                if (store.TryDispatch(new App.Pointed(10))?.DecidedBy != "Pointed.At.Range") return "not refused";
                """));

        Assert.True(build.Findings.IsEmpty, string.Join('\n', build.Findings));
        Assert.Equal("0 3 0 0", await build.Run());
    }

    [Fact]
    public async Task A_call_with_a_wrong_action_is_a_build_error()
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
    [InlineData("")]
    [InlineData("this.")]
    public async Task Calls_bind_inside_the_class(string receiver)
    {
        var build = await Build.Of(Inside($$"""
            {{receiver}}Dispatch(new Added(1));
            {{receiver}}Dispatch(state => new Doubled());
            await {{receiver}}DispatchAsync(state => new Added(state.Sum));
            await {{receiver}}DispatchAsync(new Sealed(1));
            {{receiver}}Dispatch(new Pointed(3));
            {{receiver}}Dispatch(new List<IGossipAction> { new Added(1) });
            if ({{receiver}}CanDispatch(new Added(0))) AddOne();
            """));

        Assert.True(build.Findings.IsEmpty, string.Join('\n', build.Findings));
        Assert.Equal("106 3 0 0", await build.Run());
    }

    [Theory]
    [InlineData("Dispatch(new Foreign());")]
    [InlineData("this.Dispatch(_ => new Foreign());")]
    [InlineData("CanDispatch(new Foreign());")]
    [InlineData("TryDispatch(new Foreign());")]
    [InlineData("await this.TryDispatchAsync(_ => new Foreign());")]
    [InlineData("Dispatch(new Added(1), new Foreign());")]
    [InlineData("TryDispatch([new Sealed(1), new R(1).PrepareAdd(), (IGossipAction)new Foreign(), new Foreign()]);")]
    [InlineData("await DispatchAsync(_ => [new Foreign(), new Doubled()]);")]
    [InlineData("Dispatch(new Sealed(1));")]
    [InlineData("Dispatch((IGossipAction)new Added(1));")]
    public async Task A_wrong_action_is_a_build_error_inside_the_class(string call)
    {
        var output = GeneratorRun.Run(GeneratorRun.Compile(Usings + Inside(call))).Output;

        var found = await output.WithAnalyzers([new UnreducedDispatchAnalyzer()])
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);

        Assert.Equal(("SCUT0047", DiagnosticSeverity.Error), (Assert.Single(found).Id, found[0].Severity));
    }

    [Theory]
    [InlineData("public")]
    [InlineData("private")]
    public async Task A_derived_action_counts_as_its_base_also_in_a_private_store(string access)
    {
        var build = await Build.Of($$"""
            [GossipAction] public partial record Added(int By);
            [GossipAction] public sealed partial record Cleared;
            public sealed record AddedOne() : Added(1);
            public sealed record S(int Sum = 0)
            {
                [Reducer] public static S On(S state, Added action) => new(state.Sum + action.By);
                [Reducer] public static S On(S state, Cleared action) => new();
            }
            public static partial class Program
            {
                [GossipStore(typeof(S))] {{access}} sealed partial class TheStore;
                public static async Task<string> Run()
                {
                    await using var store = await TheStore.OpenAsync();
                    store.Dispatch(new Added(2));
                    store.CanDispatch(new AddedOne(), out var cause);
                    return $"{store.State.Sum} {cause?.Kind}";
                }
            }
            """);

        // The store refuses it, because its own members would be lost.
        Assert.Equal("2 Added", await build.Run());
    }

    private static string Inside(string calls) => Program
        .Replace("public void AddOne()", $"public async Task RunAsync() {{ await Task.Yield(); {calls} }} public void AddOne()")
        .Replace("CALLS", "await store.RunAsync();");

    private static Task<Build> BuildWith(string calls) => Build.Of(Program.Replace("CALLS", calls, StringComparison.Ordinal));
}
