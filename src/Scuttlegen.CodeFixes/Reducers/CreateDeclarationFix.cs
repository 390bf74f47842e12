using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;

namespace Scuttlegen.CodeFixes;

/// <summary>Creates a missing reducer or store. It has no "Fix all", so that <c>dotnet format</c> writes no unfinished code.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CreateDeclarationFix))]
[Shared]
public sealed class CreateDeclarationFix : CodeFixProvider
{
    private const string ActionWithoutReducer = "SCUT0003";
    private const string ReducerWithoutStore = "SCUT0006";
    private const string UnreducedDispatch = "SCUT0047";

    /// <inheritdoc/>
    public override ImmutableArray<string> FixableDiagnosticIds { get; } = [ActionWithoutReducer, ReducerWithoutStore, UnreducedDispatch];

    /// <inheritdoc/>
    public override FixAllProvider? GetFixAllProvider() => null;

    /// <inheritdoc/>
    public override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        var cancellation = context.CancellationToken;
        var solution = context.Document.Project.Solution;
        var model = (await context.Document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var root = await model.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        var node = root.FindNode(context.Span, getInnermostNodeForTie: true);
        foreach (var diagnostic in context.Diagnostics)
        {
            var offers = diagnostic.Id switch
            {
                ActionWithoutReducer => NewReducer.ForAction(node, model, cancellation),
                UnreducedDispatch => NewReducer.ForCall(node, model, cancellation),
                _ => NewStore.ForReducer(node, model, cancellation),
            };
            foreach (var offer in offers)
            {
                var action = CodeAction.Create(offer.Title, _ => Task.FromResult(EditedSolution.Apply(solution, offer.Edits)), offer.Key);
                context.RegisterCodeFix(action, diagnostic);
            }
        }
    }
}
