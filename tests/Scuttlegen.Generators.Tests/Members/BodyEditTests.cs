using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Members;

/// <summary>Edits of bodies that change what an instance holds or what its accessors do: the generator finds them although the action and the store stay as they are.</summary>
public sealed class BodyEditTests
{
    private const string Rest = """
        using Scuttlegen;
        [GossipAction] internal sealed partial record A(P One, Q Two, T Three, V Five, W Six);
        internal sealed record S(Q Two, U Four) { public static S Initial { get; } = new(new Q(1), new U(1)); }
        internal static class R { [Reducer] internal static S M(S state, A action) => state; }
        [GossipStore(typeof(S))] internal sealed partial class TheStore;
        """;

    private const string Types = """
        internal sealed record P { public int Tag { get; init => field = value; } }
        internal sealed class Q(int x) { public int X { get; init; } = x; public int Sum() { return X; } }
        internal sealed partial class T(int x) { public int X { get; init; } = x; }
        internal sealed partial class T { public int Sum() { return X; } }
        internal sealed record U(int X) { private readonly System.Collections.Generic.List<int> _all = []; public int Of(int n) { return n; } }
        internal sealed record V { public Size Size { get; init; } = Size.Large; public System.TimeSpan Wait { get; init; } = Usual.Wait; }
        internal sealed record W(int X) { private int Made { get; } = Make(); private static int Make() => 7; }
        internal enum Size { Small, Large }
        internal static class Usual { public static readonly System.TimeSpan Wait = System.TimeSpan.FromDays(1); }
        """;

    [Theory]
    [InlineData("=> field = value;", "=> field = value + 1;")]
    [InlineData("=> field = value;", "{ if (value < 0) throw new System.ArgumentException(\"\"); field = value; System.Console.Write(Tag); }")]
    [InlineData("= x; public int Sum() { return X; }", "= x; public int Sum() { return X + x; }")]
    [InlineData("class T { public int Sum() { return X; }", "class T { public int Sum() { return X + x; }")]
    [InlineData("{ return n; }", "{ _all.Add(n); return n; }")]
    [InlineData("=> 7;", "=> System.DateTime.Now.Second;")]
    [InlineData("= Size.Large;", "= Size.Small;")]
    [InlineData("Small, Large", "Small, Medium, Large")]
    [InlineData("System.TimeSpan.FromDays(1)", "System.DateTime.Now.TimeOfDay")]
    public void An_edit_of_a_body_is_found(string old, string edited)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var before = GeneratorRun.Compile([("Rest.cs", Rest), ("Types.cs", Types)], language: LanguageVersion.Preview);
        var tree = before.SyntaxTrees[1];
        var text = Types.Replace(old, edited, StringComparison.Ordinal);
        Assert.NotEqual(Types, text);
        var after = before.ReplaceSyntaxTree(tree, CSharpSyntaxTree.ParseText(text, (CSharpParseOptions)tree.Options, tree.FilePath, System.Text.Encoding.UTF8, cancellation));

        GeneratorDriver kept = GeneratorRun.Driver((CSharpParseOptions)tree.Options).RunGenerators(before, cancellation);
        var first = Outputs(kept);
        kept = kept.RunGenerators(after, cancellation);
        Assert.Equal(Outputs(GeneratorRun.Driver((CSharpParseOptions)tree.Options).RunGenerators(after, cancellation)), Outputs(kept));
        Assert.NotEqual(first, Outputs(kept));
    }

    private static List<string> Outputs(GeneratorDriver driver) => [.. driver.GetRunResult().Results.Single().GeneratedSources.Select(s => s.HintName + "\n" + s.SourceText)];
}
