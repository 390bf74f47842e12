using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Tests.Testing;
using Scuttlegen.CodeFixes;
using Scuttlegen.Generators;
using Xunit;

namespace Scuttlegen.Analyzers.Tests.CodeFixes;

public sealed class GenericDispatchFixTests
{
    [Fact]
    public async Task The_hint_at_a_large_store_sets_the_option()
    {
        var cancel = TestContext.Current.CancellationToken;
        var source = "using Scuttlegen; record S(int V = 0) { [Reducer] internal static S On(S state, object action) => state; }"
            + string.Concat(Enumerable.Range(0, 50).Select(static i => $"[GossipAction] sealed partial record A{i};"))
            + "\n[GossipStore(typeof(S))] sealed partial class TheStore;";
        using var workspace = new AdhocWorkspace();
        var document = workspace.AddProject("Consumer", LanguageNames.CSharp).WithMetadataReferences(Programs.References)
            .WithCompilationOptions(Programs.Compile().Options).WithParseOptions(Programs.ParseOptions).AddDocument("Source.cs", source);
        var compilation = await document.Project.GetCompilationAsync(cancel);
        var hint = Assert.Single(await compilation!.WithAnalyzers([new GossipAnalyzer()]).GetAnalyzerDiagnosticsAsync(cancel));

        var offered = new List<CodeAction>();
        await new GenericDispatchFix().RegisterCodeFixesAsync(new CodeFixContext(document, hint, (fix, _) => offered.Add(fix), cancel));
        var change = (await Assert.Single(offered).GetOperationsAsync(cancel)).OfType<ApplyChangesOperation>().Single();
        var text = await change.ChangedSolution.GetDocument(document.Id)!.GetTextAsync(cancel);
        Assert.Equal("[GossipStore(typeof(S), GenericDispatch = true)] sealed partial class TheStore;", text.Lines[1].ToString());
    }
}
