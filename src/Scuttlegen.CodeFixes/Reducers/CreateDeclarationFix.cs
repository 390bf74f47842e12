using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;

namespace Scuttlegen.CodeFixes;

/// <summary>Creates a missing reducer or store. It has no "Fix all", so that <c>dotnet format</c> writes no unfinished code.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CreateDeclarationFix))]
[Shared]
public sealed class CreateDeclarationFix() : FixProvider(ActionWithoutReducer, ReducerWithoutStore, UnreducedDispatch)
{
    private const string ActionWithoutReducer = "SCUT0003";
    private const string ReducerWithoutStore = "SCUT0006";
    private const string UnreducedDispatch = "SCUT0047";

    private protected override FixAllProvider? Batch => null;

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var model = (await request.Document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var root = await model.SyntaxTree.GetRootAsync(cancellation).ConfigureAwait(false);
        var node = root.FindNode(request.Span, getInnermostNodeForTie: true);
        var offers = request.Diagnostic.Id switch
        {
            ActionWithoutReducer => NewReducer.ForAction(node, model, cancellation),
            UnreducedDispatch => NewReducer.ForCall(node, model, cancellation),
            _ => NewStore.ForReducer(node, model, cancellation),
        };
        return [.. offers.Select(offer => Proposal.Join([offer], request.Solution))];
    }
}
