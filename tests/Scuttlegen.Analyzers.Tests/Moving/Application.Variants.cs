using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Tests.Testing;

namespace Scuttlegen.Analyzers.Tests.Moving;

// Changed copies of an application. The original stays as it is.
internal sealed partial class Application
{
    public IEnumerable<Document> Documents => Project.Documents;

    public IEnumerable<TextDocument> AdditionalFiles => Project.AdditionalDocuments;

    public Application With(Document file, SourceText text) => With(_solution.WithDocumentText(file.Id, text));

    public Application WithSymbol(string symbol) =>
        With(_solution.WithProjectParseOptions(_id, Programs.ParseOptions.WithPreprocessorSymbols(symbol)));

    /// <summary>The application after an offer, parsed again as in an editor.</summary>
    public async Task<Application> AfterAsync(CodeAction offer)
    {
        var changed = With((await offer.GetOperationsAsync(Cancel)).OfType<ApplyChangesOperation>().Single().ChangedSolution);
        foreach (var id in changed._solution.GetChanges(_solution).GetProjectChanges().SelectMany(static one => one.GetChangedDocuments()))
        {
            var file = changed._solution.GetDocument(id)!;
            changed = changed.With(file, SourceText.From((await file.GetTextAsync(Cancel)).ToString()));
        }

        return changed;
    }

    /// <summary>The errors of the compiler, and the findings of the analyzers, in the order of their places.</summary>
    public async Task<List<Diagnostic>> FindErrorsAndFindingsAsync()
    {
        var compilation = (await Project.GetCompilationAsync(Cancel))!;
        var all = await compilation.WithAnalyzers(Analyzers, Project.AnalyzerOptions).GetAllDiagnosticsAsync(Cancel);
        return
        [
            .. all.Where(static found => found.Severity == DiagnosticSeverity.Error || !found.Id.StartsWith("CS", StringComparison.Ordinal))
                .OrderBy(static found => found.Location.SourceSpan.Start),
        ];
    }

    public async Task<List<Diagnostic>> FindErrorsAsync() =>
    [
        .. (await Project.GetCompilationAsync(Cancel))!.GetDiagnostics(Cancel)
            .Where(static found => found.Severity == DiagnosticSeverity.Error),
    ];

    public async Task<List<CodeAction>> OffersAsync(CodeFixProvider fix, Diagnostic finding)
    {
        var offers = new List<CodeAction>();
        var file = Project.GetDocument(finding.Location.SourceTree) ?? Project.AdditionalDocuments.First();
        await fix.RegisterCodeFixesAsync(new CodeFixContext(file, finding, (action, _) => offers.Add(action), Cancel));
        return offers;
    }

    /// <summary>"Fix all" for the project, if the fix has an action for these findings.</summary>
    public async Task<CodeAction?> OfferForAllAsync(CodeFixProvider fix, List<Diagnostic> findings, string? key)
    {
        var found = new Found([.. findings]);
        var context = new FixAllContext(Documents.First(), fix, FixAllScope.Project, key, [findings[0].Id], found, Cancel);
        return fix.GetFixAllProvider() is { } provider ? await provider.GetFixAsync(context) : null;
    }

    private Application With(Solution solution)
    {
        var copy = (Application)MemberwiseClone();
        copy._solution = solution;
        return copy;
    }
}
