using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Rules;

/// <summary>What another source generator adds in the same build: reported if it is data, or code that a store should call.</summary>
public sealed class LateDeclarationTests
{
    private const string Usings = "using System; using System.Collections.Immutable; using Scuttlegen; using Scuttlegen.Wire;\n";

    private const string Program = """

        [GossipAction] public sealed partial record A(Part Part);
        public sealed partial record S(int V, Part Part) { public static S Initial { get; } = new(0, default!); }
        public static partial class R { [Reducer] public static S Reduce(S state, A action) => state with { Part = action.Part }; }
        [GossipStore(typeof(S))] public sealed partial class Store1;
        """;

    [Theory]
    [InlineData("public readonly partial struct Part;", "partial struct Part(Guid value) { public Guid Value { get; } = value; }", "'Part.Value'")]
    [InlineData("public readonly partial struct Part;", "partial struct Part(int x) { public int Get() => x; }", "'Part.x'")]
    [InlineData("public readonly partial struct Part;", "partial struct Part { private readonly int _x; public Part(int x) { _x = x; } public int Get() => _x; }", "'Part._x'")]
    [InlineData("public sealed partial record Part(int X);", "partial record Part { public string? Late { get; init; } }", "'Part.Late'")]
    [InlineData("public sealed partial record Part(Inner<int> X); public sealed partial record Inner<T>(T X);", "partial record Inner<T> { public T? Late { get; init; } }", "'Inner.Late'")]
    [InlineData("public sealed partial record Part(ImmutableList<Inner> X); public sealed partial record Inner;", "partial record Inner { public int Late { get; init; } }", "'Inner.Late'")]
    [InlineData("public sealed partial record Part(int X); public record Below { public int Y { get; init; } }", "partial record Part : Below;", "the base type 'Below' of 'Part'")]
    [InlineData("", "public readonly record struct Part(int X);", "'Part'")]
    [InlineData("public sealed record Part(Inner[] X);", "public enum Inner { X }", "'Inner'")]
    [InlineData("public readonly partial struct Part { public int Value { get; } }", "partial struct Part { public Part(int value) { Value = value; } }", "a part of 'Part'")]
    [InlineData("public abstract partial record Part { private Part() { } }", "partial record Part { public sealed record Case(int X) : Part; }", "'Case'")]
    [InlineData(
        "public readonly partial struct Part { private readonly int _x; public Part(int x) { _x = x; } public int X() => _x; }",
        "partial struct Part : ICborCodec<Part> { public static int GetMaxSize(Part p) => 5; public static void Write(ref CborWriter w, Part p) => w.WriteInt32(p._x); public static Part Read(ref CborReader r) => new(r.ReadInt32()); }",
        "the codec of 'Part'")]
    [InlineData("public sealed record Part;", "partial record A { public int Late { get; init; } }", "'A.Late'")]
    [InlineData("public sealed record Part;", "partial record S { public int Late { get; init; } }", "'S.Late'")]
    [InlineData("public sealed record Part;", "[GossipAction] public sealed partial record Late(int X);", "'Late', or its attribute,")]
    [InlineData("public sealed record Part;", "partial class R { [Reducer] public static Part Late(Part state, A action) => state; }", "'Late', or a type in its signature,")]
    [InlineData("public sealed record Part;", "partial class R { [Guard] public static bool Late(S state, A action) => false; }", "'Late', or a type in its signature,")]
    public async Task What_it_adds_is_named(string early, string late, string name)
    {
        var found = await Find(early + Program, late);
        Assert.NotEmpty(found);
        Assert.All(found, diagnostic => Assert.Equal("SCUT3019", diagnostic.Id));
        Assert.Contains(found, diagnostic => diagnostic.GetMessage(System.Globalization.CultureInfo.InvariantCulture).StartsWith($"Another source generator adds {name} in", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("public readonly partial record struct Part(int X);", "partial record struct Part : IComparable<Part> { public static int Count; public int Twice => 2 * X; public int CompareTo(Part other) => X.CompareTo(other.X); }")]
    [InlineData("public sealed partial record Part(int X);", "partial record Part { private string? _text; public string Text => _text ??= \"n\" + X; }")]
    [InlineData("public sealed partial record Part(int X);", "partial record Part { [NonSerialized] private int _reads; public int Read() => ++_reads; }")]
    [InlineData("public sealed partial record Part { public partial int X { get; init; } }", "partial record Part { private int _x; public partial int X { get => _x; init => _x = value; } }")]
    [InlineData("public sealed partial record Part { public partial int X { get; init; } }", "partial record Part { public partial int X { get => field; init => field = value; } }")]
    [InlineData("public sealed record Part; partial class R { [Reducer] public static partial Part Late(Part state, A action); }", "partial class R { public static partial Part Late(Part state, A action) => state; }")]
    [InlineData("public sealed record Part; public sealed partial record Unrelated;", "partial record Unrelated { public int X { get; init; } }")]
    [InlineData(
        "[assembly: GossipCodec<Part, PartCodec>] public readonly partial struct Part; "
        + "public sealed class PartCodec : ICborCodecFor<Part> { public static int GetMaxSize(Part p) => 5; public static void Write(ref CborWriter w, Part p) => w.WriteInt32(p.X); public static Part Read(ref CborReader r) => new(r.ReadInt32()); }",
        "partial struct Part(int x) { public int X { get; } = x; }")]
    public async Task What_loses_no_data_is_fine(string early, string late) => Assert.Empty(await Find(early + Program, late));

    [Fact]
    public async Task Without_another_generator_nothing_is_found() => Assert.Empty(await Find("public sealed partial record Part(int X);" + Program, ""));

    [Fact]
    public void The_record_depends_neither_on_the_order_of_files_nor_on_their_line_ends()
    {
        const string Part = "public sealed partial record Part(int X) { public string? Y { get; init; } } public sealed partial record Part;";
        var record = Record(Usings + Part, Usings + Program);
        Assert.Equal(record, Record(Usings + Program.ReplaceLineEndings("\r\n"), Usings + Part));
        Assert.Equal(
            ["//   A | 1 | Part", "//   Part | 2 | X, Y", "//   R.Reduce(global::S; global::A) | 1 | -", "//   S | 1 | Part, V", "//   Store1 | 1 | -", ""],
            record.Split('\n').Skip(3).Select(static line => string.Join(" | ", line.Split(" | ").Take(3))));
    }

    private static string Record(params string[] sources) =>
        GeneratorRun.Run(GeneratorRun.Compile(sources)).Output.SyntaxTrees.Single(tree => tree.FilePath.EndsWith(Emission.SeenEmitter.FileName, StringComparison.Ordinal)).ToString();

    private static async Task<IReadOnlyList<Diagnostic>> Find(string early, string late)
    {
        var (_, output) = GeneratorRun.Run(GeneratorRun.Compile(Usings + early));
        var whole = output.AddSyntaxTrees(CSharpSyntaxTree.ParseText(Usings + late, GeneratorRun.ParseOptions, GeneratorRun.LatePath, System.Text.Encoding.UTF8));
        return await whole.WithAnalyzers([new LateDeclarationAnalyzer()]).GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
    }
}
