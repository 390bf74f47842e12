using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Lets an action carry what its author saw. It changes the action, its reducers and the code that dispatches it. Logs may exist without a
/// contract, so the first offer adds a new action, and keeps the old one with its reducers.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ObservationFix))]
[Shared]
public sealed class ObservationFix() : FixProvider(RuleIds.ObservedFromState)
{
    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var model = (await request.Document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var root = await model.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        if (root.FindNode(request.Span).FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } reducer
            || model.GetDeclaredSymbol(reducer, cancellation) is not { Parameters: [_, { Type: INamedTypeSymbol action }, ..] } symbol
            || Reducers.IsForOldLogs(symbol))
            return [];
        if (await ActionUses.FindAsync(action, request.Solution, cancellation).ConfigureAwait(false) is not { } uses)
            return [];

        var change = new ObservingAction(uses, cancellation);
        if (!change.Replaces(model.SyntaxTree, request.Span))
            return [];
        var added = $"Add the action '{change.NewName}', which carries what its author saw";
        var inPlace = $"Let '{action.Name}' carry what its author saw (only without stored data, which becomes unreadable)";
        Proposal?[] proposals =
        [
            await CheckAsync(added, "Scuttlegen.AddObservingAction", change.AsNewAction()).ConfigureAwait(false),
            await CheckAsync(inPlace, "Scuttlegen.ObserveInPlace", change.InPlace()).ConfigureAwait(false),
        ];
        return [.. proposals.OfType<Proposal>()];

        async Task<Proposal?> CheckAsync(string title, string key, List<NodeEdit>? edits) =>
            edits is not null
            && await EditedSolution.StillCompilesAsync(request.Project, edits, uses.Words, cancellation).ConfigureAwait(false)
                ? Proposal.Of(title, key, FixKind.NeedsChoice, () => EditedSolution.Apply(request.Solution, edits))
                : null;
    }
}
