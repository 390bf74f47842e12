using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Generators.Binding;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>Analyzers keep models from one key to the next, and find the same as without them.</summary>
public sealed class KeptAnswerTests
{
    private const string Reducer = "[Reducer] public static S Add(S state, A action) => new(state.V + action.By.X);";

    private static readonly string[] Files =
    [
        "using Scuttlegen; [GossipAction] sealed partial record A(P By);",
        "sealed record P(int X);",
        "sealed record S(int V) { public static S Initial { get; } = new(0); }",
        "using Scuttlegen; static class R { " + Reducer + " }",
        "using Scuttlegen; [GossipStore(typeof(S))] sealed partial class Store1;",
        "using Scuttlegen; static class Unrelated { public static int One() => 1; }",
    ];

    [Theory]
    [InlineData("P(int X)", "P(int X, object Y)")]
    [InlineData("S(int V)", "S(int V, object? W = null)")]
    [InlineData("[GossipAction] ", "")]
    [InlineData("public static S Add", "private static S Add")]
    [InlineData("public static int One", "[Guard] public static int One")]
    [InlineData(Reducer, Reducer + Reducer)]
    public async Task A_mistake_is_found_after_each_key_until_it_is_undone(string old, string edited)
    {
        var clean = AsNewProject(GeneratorRun.Run(GeneratorRun.Compile(Files)).Output);
        Assert.Empty(await Analyze(clean));

        var broken = Edit(clean, old, edited);
        var expected = await Analyze(AsNewProject(broken));
        Assert.NotEmpty(expected);
        Assert.Equal(expected, await Analyze(broken));
        Assert.Equal(expected, await Analyze(Edit(broken, "=> 1", "=> 2")));
        Assert.Empty(await Analyze(clean));
    }

    [Fact]
    public void A_key_in_a_reducer_reads_only_that_reducer_again()
    {
        var written = AsNewProject(GeneratorRun.Compile(Files));
        var before = Findings.For(GenerateAll(written));
        var after = Findings.For(GenerateAll(Edit(written, "V + ", "V - ")));

        Assert.Same(before.DeclaredStores[0].Model, after.DeclaredStores[0].Model);
        Assert.Same(before.Bindings[0].Kinds[0].Action, after.Bindings[0].Kinds[0].Action);
        Assert.NotEqual(before.Bindings[0].Kinds[0].Root, after.Bindings[0].Kinds[0].Root);
    }

    [Fact]
    public void An_unrelated_type_needs_no_findings()
    {
        var compilation = GeneratorRun.Compile(Files);
        Assert.False(new FindingOwners(compilation).Contains(compilation.GetTypeByMetadataName("Unrelated")!));
    }

    [Fact]
    public void The_answers_keep_no_compilation_alive()
    {
        var (options, compilation) = AnalyzeOnce();
        for (var i = 0; i < 10 && compilation.IsAlive; i++) GC.Collect();

        Assert.False(compilation.IsAlive);
        GC.KeepAlive(options);
    }

    [Theory, Slow]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task After_random_edits_the_findings_are_those_of_a_new_project(int seed)
    {
        var program = new RandomEdits(seed);
        var options = AsNewProject(program.Begin()).Options;
        List<SyntaxTree> generated = [];
        for (var i = 0; i < ReuseTests.Edits; i++)
        {
            // The user saves after every third edit. Only then does the generator run.
            var written = program.Next().After.WithOptions(options);
            if (i % 3 == 0 || !Equals(generated.FirstOrDefault()?.Options, written.SyntaxTrees.First().Options))
                generated = [.. GenerateAll(written).SyntaxTrees.Except(written.SyntaxTrees)];

            var edited = written.AddSyntaxTrees(generated);
            Assert.Equal(await Analyze(AsNewProject(edited)), await Analyze(edited));
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static (CompilationOptions Options, WeakReference Compilation) AnalyzeOnce()
    {
        var compilation = AsNewProject(GeneratorRun.Compile(Files));
        Assert.Single(Findings.For(compilation).Bindings);
        return (compilation.Options, new WeakReference(compilation));
    }

    private static Compilation AsNewProject(Compilation compilation) =>
        compilation.WithOptions(compilation.Options.WithConcurrentBuild(true).WithConcurrentBuild(false));

    private static Compilation GenerateAll(Compilation written)
    {
        Microsoft.CodeAnalysis.CSharp.CSharpGeneratorDriver.Create(new GossipGenerator())
            .WithUpdatedParseOptions(written.SyntaxTrees.First().Options)
            .RunGeneratorsAndUpdateCompilation(written, out var output, out _);
        return output;
    }

    private static Compilation Edit(Compilation compilation, string old, string edited)
    {
        var tree = compilation.SyntaxTrees.First(file => file.ToString().Contains(old, StringComparison.Ordinal));
        var text = SourceText.From(tree.ToString().Replace(old, edited, StringComparison.Ordinal));
        return compilation.ReplaceSyntaxTree(tree, tree.WithChangedText(text));
    }

    private static async Task<List<string>> Analyze(Compilation compilation) =>
        [.. (await GeneratorRun.Analyze(compilation)).Select(static found => found.ToString()).Order(StringComparer.Ordinal)];
}
