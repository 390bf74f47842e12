using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;

namespace Scuttlegen.Analyzers.Tests.Moving;

// "Fix all" of one provider, with any scope and key.
internal sealed partial class Application
{
    public static IEnumerable<CodeFixProvider> AllFixes => Fixes;

    /// <summary>The findings of a rule in the order of their places, also those about the contract files.</summary>
    public async Task<List<Diagnostic>> FindRuleAsync(string rule)
    {
        var compilation = (await Project.GetCompilationAsync(Cancel))!;
        var found = await compilation.WithAnalyzers(Analyzers, Project.AnalyzerOptions).GetAllDiagnosticsAsync(Cancel);
        return [.. found.Where(one => one.Id == rule).OrderBy(static one => one.Location.SourceSpan.Start)];
    }

    public void CheckOverflows() =>
        _solution = _solution.WithProjectCompilationOptions(_id, Project.CompilationOptions!.WithOverflowChecks(true));

    public async Task<List<string?>> ListKeysAsync(CodeFixProvider fix, Diagnostic finding)
    {
        var keys = new List<string?>();
        var file = Project.GetDocument(finding.Location.SourceTree) ?? Project.AdditionalDocuments.First();
        await fix.RegisterCodeFixesAsync(new CodeFixContext(file, finding, (action, _) => keys.Add(action.EquivalenceKey), Cancel));
        return keys;
    }

    /// <summary>The text of the files that "Fix all" would change; empty if it changes none. The application stays as it is.</summary>
    public async Task<string> PreviewFixAllAsync(CodeFixProvider fix, List<Diagnostic> findings, FixAllScope scope, string? key)
    {
        var context = new FixAllContext(Project.Documents.First(), fix, scope, key, [findings[0].Id], new Found([.. findings]), Cancel);
        if (fix.GetFixAllProvider() is not { } provider || await provider.GetFixAsync(context) is not { } action)
            return "";
        var operation = (await action.GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single();
        var after = await ReadAllAsync(operation.ChangedSolution.GetProject(_id)!);
        return string.Concat(after.Except(await ReadAllAsync(Project)));
    }

    private static Task<string[]> ReadAllAsync(Project project) => Task.WhenAll(
        project.AdditionalDocuments.Concat(project.Documents).Select(static async file => (await file.GetTextAsync(Cancel)).ToString()));
}
