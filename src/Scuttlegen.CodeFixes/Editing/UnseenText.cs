using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;

namespace Scuttlegen.CodeFixes;

/// <summary>The text that no fix reads, and each must keep: comments, directives, and the code of inactive branches.</summary>
internal static class UnseenText
{
    /// <summary>Whether all such text is still there after a change, and inactive code has no new error.</summary>
    public static async Task<bool> SurvivesAsync(Solution before, Solution after, CancellationToken cancellation)
    {
        var changed = after.GetChanges(before).GetProjectChanges().SelectMany(static project => project.GetChangedDocuments()).ToList();
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var id in changed)
        {
            var (old, edited) = (before.GetDocument(id)!, after.GetDocument(id)!);
            var root = (await old.GetSyntaxRootAsync(cancellation).ConfigureAwait(false))!;
            var text = await edited.GetTextAsync(cancellation).ConfigureAwait(false);

            // Only parsing shows that a comment has swallowed the code after it.
            if (!IsKept(root, Parse(text, root.SyntaxTree, cancellation).GetRoot(cancellation)))
                return false;
            var changes = await edited.GetTextChangesAsync(old, cancellation).ConfigureAwait(false);
            names.UnionWith(changes.SelectMany(change => NamesDeclaredAround(change.Span, root)));
        }

        foreach (var file in FilesThatDependOn(changed, before))
        {
            var root = (await file.GetSyntaxRootAsync(cancellation).ConfigureAwait(false))!;
            var isAtRisk = InactiveCodeOf(root).Any(code => changed.Contains(file.Id) || names.Any(code.Contains));
            if (isAtRisk && await BreaksBranchAsync(file, after.GetDocument(file.Id)!, root, cancellation).ConfigureAwait(false))
                return false;
        }

        return true;
    }

    public static IEnumerable<string> InactiveCodeOf(SyntaxNode root) => root.DescendantTrivia(static node => node.ContainsDirectives)
        .Where(static trivia => trivia.IsKind(SyntaxKind.DisabledTextTrivia))
        .Select(static trivia => trivia.ToString());

    private static bool IsKept(SyntaxNode before, SyntaxNode after)
    {
        var left = PiecesOf(after).ToLookup(static piece => piece, StringComparer.Ordinal);
        return PiecesOf(before).GroupBy(static piece => piece, StringComparer.Ordinal).All(same => left[same.Key].Count() >= same.Count());
    }

    // A fix may indent a comment anew.
    private static IEnumerable<string> PiecesOf(SyntaxNode root) => root.DescendantTrivia()
        .Where(static trivia => trivia.Kind() is not (SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia))
        .SelectMany(static trivia => trivia.ToFullString().Split('\n'))
        .Select(static line => line.Trim())
        .Where(static line => line.Length > 0);

    private static IEnumerable<string> NamesDeclaredAround(TextSpan change, SyntaxNode root) => root.DescendantNodes(change)
        .Select(static node => node switch
        {
            BaseTypeDeclarationSyntax type => type.Identifier,
            MethodDeclarationSyntax method => method.Identifier,
            PropertyDeclarationSyntax property => property.Identifier,
            ParameterSyntax parameter => parameter.Identifier,
            FieldDeclarationSyntax field => field.Declaration.Variables[0].Identifier,
            _ => default,
        })
        .Select(static name => name.ValueText)
        .Where(static name => name.Length > 0);

    private static IEnumerable<Document> FilesThatDependOn(IEnumerable<DocumentId> files, Solution solution) => files
        .Select(static file => file.ProjectId)
        .SelectMany(id => solution.GetProjectDependencyGraph().GetProjectsThatTransitivelyDependOnThisProject(id).Prepend(id))
        .Distinct()
        .SelectMany(id => solution.GetProject(id)!.Documents);

    /// <summary>Tries the file with each of its symbols turned over, one at a time.</summary>
    private static async Task<bool> BreaksBranchAsync(Document before, Document after, SyntaxNode root, CancellationToken cancellation)
    {
        var symbols = root.DescendantNodes(static node => node.ContainsDirectives, descendIntoTrivia: true)
            .OfType<ConditionalDirectiveTriviaSyntax>()
            .SelectMany(static directive => directive.Condition.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>())
            .Select(static name => name.Identifier.ValueText)
            .Distinct();
        foreach (var symbol in symbols)
        {
            var errors = await ListErrorsAsync(after, symbol, cancellation).ConfigureAwait(false);
            var old = errors.Count == 0 ? errors : await ListErrorsAsync(before, symbol, cancellation).ConfigureAwait(false);
            if (errors.Any(same => same.Count() > old[same.Key].Count()))
                return true;
        }

        return false;
    }

    private static async Task<ILookup<string, Diagnostic>> ListErrorsAsync(Document file, string symbol, CancellationToken cancellation)
    {
        var model = (await file.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var text = await file.GetTextAsync(cancellation).ConfigureAwait(false);
        var other = Parse(text, model.SyntaxTree, cancellation, symbol);
        return model.Compilation.ReplaceSyntaxTree(model.SyntaxTree, other).GetSemanticModel(other).GetDiagnostics(null, cancellation)
            .Where(static found => found.Severity == DiagnosticSeverity.Error)
            .ToLookup(static found => found.Id, StringComparer.Ordinal);
    }

    private static SyntaxTree Parse(SourceText text, SyntaxTree like, CancellationToken cancellation, params string[] turnedOver)
    {
        var symbols = new HashSet<string>(like.Options.PreprocessorSymbolNames, StringComparer.Ordinal);
        symbols.SymmetricExceptWith(turnedOver);
        return CSharpSyntaxTree.ParseText(
            text, ((CSharpParseOptions)like.Options).WithPreprocessorSymbols(symbols), like.FilePath, cancellation);
    }
}
