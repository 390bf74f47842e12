using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Scuttlegen.Generators.Tests.Support;

namespace Scuttlegen.Generators.Tests.Contract;

/// <summary>A store finds its retired actions in the contract files of its project and of libraries.</summary>
public sealed class RetiredKindTests
{
    private const string Line = "\"Pinged\" Shop.Pinged []\n";
    private const string Removed = "*REMOVED*" + Line;
    private const string Action = "[GossipAction] public sealed partial record Counted(int By);\n";

    [Theory]
    [InlineData(Removed, "", true)]
    [InlineData(Line, Removed, true)]
    [InlineData(Line, "", false)]
    [InlineData(Removed, Line, false)]
    public void A_kind_is_retired_if_its_latest_line_says_so(string shipped, string unshipped, bool isRetired) =>
        Assert.Equal(isRetired, RetiresKind(Generate(Action + Store(), shipped, unshipped)));

    [Fact]
    public void A_store_with_an_authority_retires_no_kind() =>
        Assert.False(RetiresKind(Generate(Action + Store(", HasAuthority = true"), Removed)));

    [Fact]
    public void A_store_retires_the_kinds_that_a_library_of_actions_has_removed()
    {
        var library = Generate(Action, Removed).WithAssemblyName("Library");
        Assert.True(RetiresKind(Generate(Store(), shipped: "", references: GeneratorRun.ReferencesAnd(library))));
    }

    private static string Store(string arguments = "") => $$"""
        public sealed record S(AccessControl Access, int Sum) { public static S Initial => null!; }
        [GossipStore(typeof(S), StateVersion = 1{{arguments}})]
        public sealed partial class TheStore { [Reducer] public static S M(S state, Counted action) => state; }
        """;

    private static Compilation Generate(
        string source, string shipped, string unshipped = "", IEnumerable<MetadataReference>? references = null)
    {
        AdditionalText[] files =
        [
            new Tracking.File("WireContract.Shipped.txt", Tracking.Header + shipped),
            new Tracking.File("WireContract.Unshipped.txt", Tracking.Header + unshipped),
        ];
        var text = "#pragma warning disable CS1591\n" + Tracking.Usings + source;
        var input = GeneratorRun.Compile([("Source.cs", text)], references: references);
        CSharpGeneratorDriver.Create([new GossipGenerator().AsSourceGenerator()], files, GeneratorRun.ParseOptions)
            .RunGeneratorsAndUpdateCompilation(input, out var output, out var found, TestContext.Current.CancellationToken);
        GeneratorRun.AssertNoCrash(found);
        GeneratorRun.AssertClean(output);
        return output;
    }

    private static bool RetiresKind(Compilation output)
    {
        var table = output.GetTypeByMetadataName("Shop.TheStore")!.GetTypeMembers();
        Assert.NotEmpty(table);
        return table.SelectMany(static type => type.GetMembers("RetiredKinds"))
            .Any(static member => member.Locations[0].SourceTree!.ToString().Contains("\"Pinged\"", StringComparison.Ordinal));
    }
}
