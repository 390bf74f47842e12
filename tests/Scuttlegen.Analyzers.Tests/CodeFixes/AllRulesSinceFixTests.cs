using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class AllRulesSinceFixTests
{
    internal const string Shop = """
        using System.ComponentModel.DataAnnotations;
        using Scuttlegen.Tables;
        public abstract record Named { [Required] public abstract string Name { get; init; } }
        [Row] public sealed partial record Part(int Id, string Name) : Named;
        public sealed record S([EditedBy(AccessRole.Writer)] Table<int, Part> Parts);

        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", ", Version = 2, AllRulesSince = 2")]
    [InlineData(", Version = 4, StateVersion = 1", ", Version = 5, StateVersion = 1, AllRulesSince = 5")]
    [InlineData(", AllRulesSince = 0", ", AllRulesSince = 2, Version = 2")]
    public async Task The_rules_begin_with_a_new_version_of_the_store(string before, string after)
    {
        using var workspace = new AdhocWorkspace();
        var store = workspace.AddProject("Consumer", LanguageNames.CSharp).WithMetadataReferences(Programs.References)
            .WithCompilationOptions(Programs.Compile().Options).WithParseOptions(Programs.ParseOptions)
            .AddDocument("Store.cs", StoreWith(before));
        var rows = store.Project.AddDocument("Rows.cs", "using Scuttlegen;" + Shop);
        var error = Assert.Single(await FindAsync(rows.Project));
        Assert.Equal(("SCUT0033", DiagnosticSeverity.Error), (error.Id, error.Severity));

        var offered = new List<CodeAction>();
        await new SinceVersionFix().RegisterCodeFixesAsync(new CodeFixContext(rows, error, (fix, _) => offered.Add(fix), Cancel));
        var change = (await Assert.Single(offered).GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single();

        var changed = change.ChangedSolution.GetDocument(store.Id)!;
        Assert.Equal(StoreWith(after), (await changed.GetTextAsync(Cancel)).ToString());
        Assert.Empty(await FindAsync(changed.Project));
    }

    private static string StoreWith(string options) =>
        $"namespace Shops; [Scuttlegen.GossipStore(typeof(S){options})] public sealed partial class TheStore;";

    private static async Task<IEnumerable<Diagnostic>> FindAsync(Project project) =>
        await (await project.GetCompilationAsync(Cancel))!.WithAnalyzers([new GossipAnalyzer()]).GetAnalyzerDiagnosticsAsync(Cancel);
}
