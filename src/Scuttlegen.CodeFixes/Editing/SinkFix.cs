using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Text;
using Scuttlegen.Analyzers.Rules;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// A fix that changes the sink of a finding where it stands, be that in the reducer or in a helper in another file. A fix of its own is
/// the ids and a function from sinks to offers.
/// </summary>
public abstract class SinkFix : FixProvider
{
    private protected SinkFix(params string[] ids)
        : base(ids)
    {
    }

    private protected sealed override FixAllProvider Batch => SinkFixAll.Instance;

    internal sealed override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var offers = new List<Offer>();
        foreach (var (document, span) in SinksOf(request.Diagnostic, request.Project))
            offers.AddRange(await OffersAsync(document, span, cancellation).ConfigureAwait(false));
        return [.. offers.GroupBy(static offer => offer.Key).Select(way => Proposal.Join([.. way], request.Solution))];
    }

    /// <summary>Whether the fix is for this finding at all.</summary>
    private protected virtual bool Concerns(Diagnostic diagnostic) => true;

    /// <summary>The place that the fix changes: by default the sink, which is the first additional location.</summary>
    private protected virtual Location PlaceOf(Diagnostic diagnostic) => diagnostic.AdditionalLocations is [var sink, ..] ? sink : diagnostic.Location;

    /// <summary>The ways out, the best first.</summary>
    private protected abstract IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation);

    /// <summary>The documents and spans to change, but those that no user can.</summary>
    internal IEnumerable<(Document Document, TextSpan Span)> SinksOf(Diagnostic diagnostic, Project project)
    {
        if (!Concerns(diagnostic))
            yield break;
        foreach (var place in EffectRule.FurtherSinksOf(diagnostic).Prepend(PlaceOf(diagnostic)))
        {
            if (place.SourceTree is not { } tree)
                continue;
            var document = project.Solution.GetDocument(tree)
                ?? project.Documents.FirstOrDefault(other => other.FilePath is { } path ? path == tree.FilePath : other.Name == tree.FilePath);
            if (document is not (null or SourceGeneratedDocument))
                yield return (document, place.SourceSpan);
        }
    }

    /// <summary>The offers that hold.</summary>
    internal async Task<ImmutableArray<Offer>> OffersAsync(Document document, TextSpan span, CancellationToken cancellation)
    {
        var root = (await document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false))!;
        if (!root.FullSpan.Contains(span))
            return [];
        var model = (await document.GetSemanticModelAsync(cancellation).ConfigureAwait(false))!;
        var offers = ImmutableArray.CreateBuilder<Offer>();
        foreach (var offer in OffersFor(root.FindNode(span, getInnermostNodeForTie: true), model, cancellation))
        {
            if (offer.MustCompile.IsEmpty || await EditedSolution.StillCompilesAsync(
                document.Project, offer.Edits, offer.MustCompile, cancellation).ConfigureAwait(false))
                offers.Add(offer);
        }

        return offers.ToImmutable();
    }
}
