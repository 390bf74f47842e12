using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A fix that rewrites a declaration and the code that depends on it. Such changes overlap, so "Fix all" makes them one after another.
/// </summary>
public abstract class DeclarationFix : FixProvider
{
    private readonly string _key;

    private protected DeclarationFix(string key, params string[] ids)
        : base(ids)
    {
        _key = key;
    }

    private protected sealed override FixAllProvider Batch => new InTurn(this);

    internal sealed override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var done = await FixOneAsync(request.Solution, request.Diagnostic.Location, cancellation).ConfigureAwait(false);
        return done is null ? [] : [Proposal.Of(done.Title, _key, done.Kind, () => done.Solution)];
    }

    /// <summary>The name of the declaration to fix. Every edit must keep this token.</summary>
    private protected abstract SyntaxToken? NameOf(SyntaxNode finding);

    private protected abstract Task<Fixed?> FixAsync(
        Document document, SyntaxNode declaration, SemanticModel model, CancellationToken cancellation);

    private protected static async Task<(SyntaxNode Declaration, SemanticModel Model)> FindAsync(
        Document document, SyntaxAnnotation mark, CancellationToken cancellation)
    {
        var model = (await document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var root = await model.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        return (root.GetAnnotatedTokens(mark).Single().Parent!, model);
    }

    // Marking the declaration would cost a new compilation, with another run of the generators.
    private async Task<Fixed?> FixOneAsync(Solution solution, Location place, CancellationToken cancellation)
    {
        if (DocumentOf(place, solution) is not { } document || document is SourceGeneratedDocument)
            return null;
        var model = (await document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var root = await model.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        if (!root.FullSpan.Contains(place.SourceSpan) || NameOf(root.FindNode(place.SourceSpan)) is not { } name)
            return null;
        return await FixAsync(document, name.Parent!, model, cancellation).ConfigureAwait(false);
    }

    private async Task<Fixed?> FixEachAsync(Solution solution, IEnumerable<Diagnostic> findings, CancellationToken cancellation)
    {
        var marks = new List<(DocumentId Document, SyntaxAnnotation Mark)>();
        foreach (var places in findings.Select(static found => found.Location).ToLookup(place => DocumentOf(place, solution)))
        {
            if (places.Key is not { } document || document is SourceGeneratedDocument)
                continue;
            var root = (await document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false))!;
            var names = places.Select(static place => place.SourceSpan).Where(root.FullSpan.Contains)
                .Select(span => NameOf(root.FindNode(span))).OfType<SyntaxToken>().Distinct()
                .ToDictionary(static name => name, static _ => new SyntaxAnnotation());
            marks.AddRange(names.OrderBy(static name => name.Key.SpanStart).Select(name => (document.Id, name.Value)));
            root = root.ReplaceTokens(names.Keys, (name, _) => name.WithAdditionalAnnotations(names[name]));
            solution = solution.WithDocumentSyntaxRoot(document.Id, root);
        }

        Fixed? last = null;
        foreach (var (id, mark) in marks)
        {
            var document = (last?.Solution ?? solution).GetDocument(id)!;
            var (declaration, model) = await FindAsync(document, mark, cancellation).ConfigureAwait(false);
            last = await FixAsync(document, declaration, model, cancellation).ConfigureAwait(false) ?? last;
        }

        return last;
    }

    private static Document? DocumentOf(Location place, Solution solution) => solution.GetDocument(place.SourceTree)
        ?? solution.Projects.SelectMany(static project => project.Documents)
            .FirstOrDefault(document => (document.FilePath ?? document.Name) == place.SourceTree?.FilePath);

    private protected sealed record Fixed(string Title, FixKind Kind, Solution Solution);

    private sealed class InTurn(DeclarationFix fix) : FixAllProvider
    {
        public override Task<CodeAction?> GetFixAsync(FixAllContext fixAllContext) =>
            Task.FromResult<CodeAction?>(CodeAction.Create("Fix all", cancellation => FixAllAsync(fixAllContext, cancellation), fix._key));

        private async Task<Solution> FixAllAsync(FixAllContext context, CancellationToken cancellation)
        {
            var findings = new List<Diagnostic>();
            foreach (var project in context.Scope == FixAllScope.Solution ? context.Solution.Projects : [context.Project])
            {
                findings.AddRange(context is { Scope: FixAllScope.Document, Document: { } only }
                    ? await context.GetDocumentDiagnosticsAsync(only).ConfigureAwait(false)
                    : await context.GetAllDiagnosticsAsync(project).ConfigureAwait(false));
            }

            return (await fix.FixEachAsync(context.Solution, findings, cancellation).ConfigureAwait(false))?.Solution ?? context.Solution;
        }
    }
}
