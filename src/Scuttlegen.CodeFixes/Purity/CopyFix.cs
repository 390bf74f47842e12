using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A method that changes its state in place, or drops the result of an immutable value's method, makes changed copies instead:
/// <c>return state with { X = v };</c>.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CopyFix))]
[Shared]
public sealed class CopyFix() : DeclarationFix("Scuttlegen.MakeCopy", RuleIds.InputMutated, RuleIds.DroppedResult)
{
    private protected override SyntaxToken? NameOf(SyntaxNode finding) =>
        finding.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier;

    private protected override async Task<Fixed?> FixAsync(
        Document document, SyntaxNode declaration, SemanticModel model, CancellationToken cancellation)
    {
        var plan = new CopyPlan(model.Compilation, cancellation);
        if (!plan.Include(plan.CopyAround(declaration)) || plan.Edits() is not { } edits)
            return null;
        var solution = await EditedSolution.TryApplyAsync(document.Project, edits, [.. plan.Names], cancellation).ConfigureAwait(false);

        // A change in place also reaches all that shares the object, such as earlier states. A copy does not.
        return solution is null ? null : new Fixed("Make a changed copy" + plan.Note, FixKind.NeedsChoice, solution);
    }
}
