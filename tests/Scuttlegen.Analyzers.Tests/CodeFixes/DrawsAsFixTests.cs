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

/// <summary>A renamed reducer goes on drawing as before, or the release forgets what it drew.</summary>
public sealed class DrawsAsFixTests
{
    private const string Shipped = "WireContract.Shipped.txt";
    private const string Kind = "# wire contract 3\n\"Added\" Added [By:int32]\n";
    private const string Draws = "*DRAWS*\"BoardStore\" \"R.Old(Added)\"\n";

    private const string Board = """
        using Scuttlegen;
        [GossipAction] public sealed partial record Added(int By);
        public sealed record Board(int V) { public static Board Initial { get; } = new(0); }
        [GossipStore(typeof(Board))] public sealed partial class BoardStore;

        """;

    [Theory]
    [InlineData("[Reducer] public", "[Reducer, DrawsAs(\"R.Old(Added)\")] public")]
    [InlineData("/* why */ [global::Scuttlegen.Reducer()]\n    public", "/* why */ [global::Scuttlegen.Reducer(), global::Scuttlegen.DrawsAs(\"R.Old(Added)\")]\n    public")]
    public async Task The_reducer_keeps_the_name_of_its_draws(string before, string after)
    {
        const string Code = "public static class R { {0} static Board New(Board state, Added action, ReplayContext context) => new(context.Next()); }";
        var source = Board + Code.Replace("{0}", before, StringComparison.Ordinal);
        using var workspace = new AdhocWorkspace();
        var project = Project(workspace, source);
        var changed = await FixAsync(new DrawsAsFix(), project.Documents.Single(), Assert.Single(await FindAsync(project)));
        Assert.Equal(Board + Code.Replace("{0}", after, StringComparison.Ordinal), (await changed.Documents.Single().GetTextAsync(TestContext.Current.CancellationToken)).ToString());
        Assert.Empty(await FindAsync(changed));
    }

    [Fact]
    public async Task A_line_of_draws_that_no_log_needs_is_removed()
    {
        using var workspace = new AdhocWorkspace();
        var project = Project(workspace, Board + "public static class R { [Reducer] public static Board New(Board state, Added action) => state; }");
        var changed = await FixAsync(new WireContractFix(), project.AdditionalDocuments.Single(), Assert.Single(await FindAsync(project)));
        Assert.Equal(Kind, (await changed.AdditionalDocuments.Single().GetTextAsync(TestContext.Current.CancellationToken)).ToString());
        Assert.Empty(await FindAsync(changed));
    }

    /// <summary>Where releases write the whole contract, a second file would begin to ask for each new action.</summary>
    [Fact]
    public async Task A_removed_kind_is_marked_in_the_shipped_file()
    {
        using var workspace = new AdhocWorkspace();
        var project = Project(workspace, "public static class Nothing;");
        var changed = await FixAsync(new WireContractFix(), project.AdditionalDocuments.Single(), (await FindAsync(project)).Single(found => found.Id == "SCUT3012"));
        Assert.StartsWith("# wire contract 3\n*REMOVED*\"Added\" Added [By:int32]\n", (await changed.AdditionalDocuments.Single().GetTextAsync(TestContext.Current.CancellationToken)).ToString(), StringComparison.Ordinal);
    }

    private static Project Project(AdhocWorkspace workspace, string source) => workspace.AddProject("Consumer", LanguageNames.CSharp)
        .WithMetadataReferences(Programs.References).WithCompilationOptions(Programs.Compile().Options).WithParseOptions(Programs.ParseOptions)
        .AddDocument("Source.cs", source).Project
        .AddAdditionalDocument(Shipped, Kind + Draws, filePath: "/app/" + Shipped).Project;

    private static async Task<Project> FixAsync(CodeFixProvider fix, TextDocument document, Diagnostic found)
    {
        var offered = new List<CodeAction>();
        await fix.RegisterCodeFixesAsync(new CodeFixContext(document, found, (action, _) => offered.Add(action), TestContext.Current.CancellationToken));
        var operations = await Assert.Single(offered).GetOperationsAsync(TestContext.Current.CancellationToken);
        return operations.OfType<ApplyChangesOperation>().Single().ChangedSolution.Projects.Single();
    }

    private static async Task<ImmutableArray<Diagnostic>> FindAsync(Project project)
    {
        var compilation = await project.GetCompilationAsync(TestContext.Current.CancellationToken);
        return await compilation!.WithAnalyzers([new WireContractAnalyzer()], project.AnalyzerOptions).GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);
    }
}
