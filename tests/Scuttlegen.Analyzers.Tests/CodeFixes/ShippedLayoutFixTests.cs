using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

/// <summary>After a change to a shipped layout, a fix restores the numbers of an enum, or records what the author has decided.</summary>
public sealed class ShippedLayoutFixTests
{
    private const string Header = "# wire contract 3\n";
    private const string Action = "\n[Scuttlegen.GossipAction] public sealed partial record A(E Value);";
    private const string Kind = "\"A\" A [Value:int32]\n*TYPE*\"A\" @0 enum E:int32";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("(B=0, C=1)", "public enum E { New, B, /* why */ C }", "public enum E { New = 2, B = 0, /* why */ C = 1 }")]
    [InlineData("(B=-1, C=1)", "public enum E\n{\n    C,\n    New = 7,\n    B // last\n}",
        "public enum E\n{\n    C = 1,\n    New = 7,\n    B = -1 // last\n}")]
    [InlineData(
        "(B=1, C=2)",
        "[System.Flags] public enum E { B = 1 << 0, New = 2, C = 4, All = B | New | C }",
        "[System.Flags] public enum E { B = 1 << 0, New = 4, C = 2, All = B | New | C }")]
    public async Task The_values_of_an_enum_get_their_shipped_numbers(string shipped, string before, string after)
    {
        var (source, contract) = await FixAsync(new EnumNumbersFix(), before + Action, Kind + shipped);
        Assert.Equal(after + Action, source);
        Assert.Equal(Kind + shipped, contract);
    }

    [Theory]
    [InlineData("public enum E { B, New }", Kind + "(B=0, C=1)\n", Kind + "(B=0, New=1)\n")]
    [InlineData("public enum E { B, New = B }", Kind + "(B=0)", Kind + "(B=0, New=0)")]
    [InlineData("public enum E { B }", "\"A\" A [Old:int32]\r\n*TYPE*\"A\" @0 enum E:int32(B=0)",
        "\"A\" A [Value:int32]\r\n*TYPE*\"A\" @0 enum E:int32(B=0)")]
    [InlineData(
        "public sealed record E(P One, P? Two); public sealed record P(int New, int Y = 1);",
        "\"A\" A [Value:E[One:P[X:int32, Y:int32=1], Two:P[X:int32, Y:int32]?]]",
        "\"A\" A [Value:E[One:P[New:int32, Y:int32=1], Two:P[New:int32, Y:int32]?]]")]
    [InlineData("public sealed record E(int X, int Y = 1);", "\"A\" A [Old:E[X:int32, Y:int32=1]]",
        "\"A\" A [Value:E[X:int32, Y:int32=1]]")]
    [InlineData("public sealed record E { public int Y { get; init; } = 1; }", "\"A\" A [Value:E[Y:int32=]]",
        "\"A\" A [Value:E[Y:int32=1]]")]
    [InlineData(
        "public sealed record E(int X) { public System.Guid Y { get; init; } = System.Guid.NewGuid(); }",
        "\"A\" A [Value:E[X:int32]]", "\"A\" A [Value:E[X:int32, Y:uuid=]]")]
    [InlineData(
        "public enum E { New }\npublic sealed record S(int X, E Y) { [Scuttlegen.Reducer] public static S M(S state, A action) => state; "
            + "public static S Initial => new(0, 0); }\n"
            + "[Scuttlegen.GossipStore(typeof(S), StateVersion = 12)] public sealed partial class T;",
        "*STATE*\"T\" 12 S[X:int32, Y:int32]\n*TYPE*\"T\" 12 @1 enum E:int32(B=0)\n",
        "*STATE*\"T\" 12 S[X:int32, Y:int32]\n*TYPE*\"T\" 12 @1 enum E:int32(New=0)\n")]
    [InlineData(
        "public sealed record E(System.DayOfWeek Day) : Scuttlegen.Wire.ICborCodec<E>;",
        "\"A\" A [Value:codec(Old)]\n*TYPE*\"A\" @0 codec(Old, Holds:enum Gone:int32(B=0), By:OldCodec)",
        "\"A\" A [Value:codec(Old)]\n*TYPE*\"A\" @0 codec(E, Holds:enum Gone:int32(B=0))")]
    public async Task A_new_name_or_default_is_recorded(string types, string before, string after) =>
        Assert.Equal((types + Action, after), await FixAsync(new WireContractFix(), types + Action, before));

    /// <summary>Applies the only fix of the only finding, and checks that nothing is found afterwards.</summary>
    private static async Task<(string Source, string Contract)> FixAsync(CodeFixProvider fix, string source, string contract)
    {
        using var workspace = new AdhocWorkspace();
        var project = workspace.AddProject("Consumer", LanguageNames.CSharp)
            .WithMetadataReferences(Programs.References).WithCompilationOptions(Programs.Compile().Options)
            .WithParseOptions(Programs.ParseOptions)
            .AddDocument("Source.cs", source).Project
            .AddAdditionalDocument("WireContract.Shipped.txt", Header + contract, filePath: "/app/WireContract.Shipped.txt").Project;
        var offered = new List<CodeAction>();
        var found = Assert.Single(await FindAsync(project));
        await fix.RegisterCodeFixesAsync(
            new CodeFixContext(project.Documents.Single(), found, (action, _) => offered.Add(action), Cancellation));
        var operations = await Assert.Single(offered).GetOperationsAsync(Cancellation);
        var changed = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.Projects.Single();
        Assert.Empty(await FindAsync(changed));
        return (
            (await changed.Documents.Single().GetTextAsync(Cancellation)).ToString(),
            (await changed.AdditionalDocuments.Single().GetTextAsync(Cancellation)).ToString()[Header.Length..]);
    }

    private static async Task<ImmutableArray<Diagnostic>> FindAsync(Project project) =>
        await (await project.GetCompilationAsync(Cancellation))!
            .WithAnalyzers([new WireContractAnalyzer()], project.AnalyzerOptions).GetAnalyzerDiagnosticsAsync(Cancellation);
}
