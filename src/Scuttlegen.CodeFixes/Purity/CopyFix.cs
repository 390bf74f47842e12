using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A method that changes its state in place, assigns to an immutable one, or drops the result of an immutable value's method, makes
/// changed copies instead: <c>return state with { X = v };</c>.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CopyFix))]
[Shared]
public sealed class CopyFix()
    : DeclarationFix("Scuttlegen.MakeCopy", [RuleIds.InputMutated, RuleIds.DroppedResult, .. ReadOnlyAssignments.Ids])
{
    private protected override SyntaxToken? NameOf(SyntaxNode finding) =>
        finding.FirstAncestorOrSelf<MethodDeclarationSyntax>()?.Identifier;

    private protected override async Task<Fixed?> FixAsync(
        Document document, SyntaxNode declaration, SemanticModel model, CancellationToken cancellation)
    {
        var plan = new CopyPlan(model.Compilation, cancellation);
        if (!plan.Include(plan.CopyAround(declaration)) || plan.Edits() is not { } edits)
            return Explain(document, declaration, plan);
        var solution = await EditedSolution.TryApplyAsync(document.Project, edits, [.. plan.Names], cancellation).ConfigureAwait(false);

        // A change in place also reaches all that shares the object, such as earlier states. A copy does not.
        return solution is null ? null : new Fixed("Make a changed copy" + plan.Note, FixKind.NeedsChoice, solution);
    }

    // A copy by hand would be wrong too, so the user must learn why there is no fix.
    private static Fixed? Explain(Document document, SyntaxNode method, CopyPlan plan)
    {
        if (plan.HeldTwice is { Name: var type })
        {
            var advice = $"the state may hold one '{type}' in two places, and a copy changes only one. Store its id in the other.";
            return Remind(document, method, $"store an id in place of a second '{type}'", advice);
        }

        if (plan.FindComparison() is not { } comparison)
            return null;
        var code = comparison.WithoutTrivia().NormalizeWhitespace(indentation: "", eol: " ");
        return Remind(document, method, "compare ids in place of objects", $"records compare by value, so compare ids in '{code}'.");
    }

    private static Fixed? Remind(Document document, SyntaxNode method, string task, string text)
    {
        var advice = "// TODO: " + text;
        if (method.GetLeadingTrivia().ToString().Contains(advice))
            return null;

        SyntaxTrivia[] line = [Layout.IndentationOf(method), SyntaxFactory.Comment(advice), Layout.NewLineOf(method)];
        var start = method.GetLeadingTrivia().TakeWhile(static trivia => trivia.IsKind(SyntaxKind.EndOfLineTrivia)).Count();
        var edit = NodeEdit.Of(method, old => old.WithLeadingTrivia(old.GetLeadingTrivia().InsertRange(start, line)));
        var solution = EditedSolution.Apply(document.Project.Solution, [edit]);
        return new Fixed($"Add a reminder to {task}", FixKind.NeedsChoice, solution);
    }
}
