using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Generators.Tests.Projects;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Generation;

/// <summary>The first value of a record that has no <c>Initial</c>.</summary>
public sealed class InitialValueTests
{
    private const string Types = """
        [GossipAction] public sealed partial record Act;
        public sealed record Own(int N) { public static Own Initial { get; } = new(7); }
        public sealed record Plain(int N);
        """;

    private static readonly string[] Numbers =
    [
        "sbyte", "byte", "short", "ushort", "int", "uint", "long", "ulong", "float", "double", "decimal", "Half", "Int128", "UInt128",
        "System.Numerics.BigInteger",
    ];

    // A parameter, and the text of its first value in a record class.
    private static readonly (string Parameter, string Value)[] Members =
    [
        .. Numbers.Select(static number => ($"{number} X", "0")),
        ("bool X", "False"),
        ("int? X", ""), ("Guid? X", ""), ("string? X", ""), ("Plain? X", ""), ("Own? X", ""), ("ImmutableList<int>? X", ""),
        ("long X = 5", "5"), ("bool X = true", "True"), ("int? X = 0", "0"), ("string? X = \"a\"", "a"), ("string X = \"b\"", "b"),
    ];

    [Fact]
    public async Task In_a_class_each_member_begins_with_its_declared_default_or_with_default()
    {
        var values = await BeginAsync("sealed record", "{s.Own.N} {s.Items.Count} {s.Count} {s.X}");
        Assert.Equal(Members.Select(static member => $"7 0 0 {member.Value}"), values);
    }

    /// <summary>Released structs with a number begin with their default, whatever their other members say.</summary>
    [Fact]
    public async Task A_struct_still_begins_with_its_default() =>
        Assert.All(await BeginAsync("readonly record struct", "{s == default}"), static value => Assert.Equal("True", value));

    [Theory]
    [InlineData("(long Count, string X);")]
    [InlineData("(long Count, DayOfWeek X);")]
    [InlineData("(long Count, char X);")]
    [InlineData("(long Count, DateTime X);")]
    [InlineData("(long Count, Plain X);")]
    [InlineData("(long Count) { public required int X { get; init; } }")]
    public async Task Other_members_need_an_initial_value(string declaration)
    {
        var build = await Build.Of(Types + Store("S", "sealed record", declaration));
        Assert.Equal("SCUT0009", Assert.Single(build.Findings).Id);
    }

    [Theory]
    [InlineData("public static S Initial => new(3);", "3")]
    [InlineData("public static S Empty => new(4);", "4")]
    [InlineData("public S() : this(5) { }", "5")]
    public async Task A_value_that_the_record_declares_comes_first(string member, string count)
    {
        var build = await Build.Of(Types + Store("S", "sealed record", $"(long Count) {{ {member} }}") + Program(["S"], "{s.Count}"));
        Assert.Equal(count, await build.Run());
    }

    [Theory]
    [InlineData("(long Count);", "public static S Initial => new(3);", true)]
    [InlineData("(long Count);", "public long Twice() => 2 * Count;", false)]
    [InlineData("(long Count) { public static S Initial => new(3); }", "", false)]
    [InlineData("(long Count = 0);", "public static S Initial => new(3);", false)]
    public async Task Zeros_do_not_hide_the_initial_value_of_another_generator(string declaration, string late, bool isReported)
    {
        var source = "using System; using Scuttlegen;" + Types + Store("S", "sealed partial record", declaration);
        var early = GeneratorRun.Compile([("Source.cs", source)]);
        var whole = GeneratorRun.Run(early).Output
            .AddSyntaxTrees(GeneratorRun.Compile([(GeneratorRun.LatePath, $"partial record S {{ {late} }}")]).SyntaxTrees);
        var found = await whole.WithAnalyzers([new LateDeclarationAnalyzer()])
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
        Assert.Equal(isReported ? ["SCUT3019"] : [], found.Select(static one => one.Id));
    }

    private static async Task<string[]> BeginAsync(string kind, string shown)
    {
        var names = Members.Select(static (_, index) => $"S{index}").ToList();
        var stores = Members.Zip(
            names, (member, name) => Store(name, kind, $"(Own Own, ImmutableList<int> Items, long Count, {member.Parameter});"));
        var build = await Build.Of(Types + string.Concat(stores) + Program(names, shown));
        Assert.Empty(build.Messages);
        return (await build.Run()).Split('|');
    }

    private static string Store(string name, string kind, string declaration) => $$"""
        public {{kind}} {{name}}{{declaration}}
        [GossipStore(typeof({{name}}))]
        public sealed partial class {{name}}Store { [Reducer] public static {{name}} On({{name}} s, Act a) => s; }
        """;

    private static string Program(IEnumerable<string> states, string shown) => $$"""
        public static class Program
        {
            public static Task<string> Run() => Task.FromResult(string.Join("|",
                {{string.Join(", ", states.Select(state => $"Show<{state}Store, {state}>(s => $\"{shown}\")"))}}));

            private static string Show<TStore, TState>(Func<TState, string> show) where TStore : Scuttlegen.Runtime.ITableSource<TState> =>
                show(TStore.CreateTable().InitialState);
        }
        """;
}
