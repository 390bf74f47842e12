using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Makes a guard check a deadline by the time of the verdict.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ServerTimeFix))]
[Shared]
public sealed class ServerTimeFix() : SinkFix(RuleIds.GuardTrustsClock)
{
    /// <summary>The place where the sender's time is read, which may be far from the comparison.</summary>
    private protected override Location PlaceOf(Diagnostic diagnostic) => diagnostic.AdditionalLocations[^1];

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var member = model.GetTypeInfo(sink, cancellation).Type?.Name switch
        {
            nameof(DateTimeOffset) => "ServerTime",
            nameof(DateTime) => "ServerTime.UtcDateTime",
            _ => null,
        };
        var route = new ContextRoute(model.Compilation, cancellation);
        if (member is null || sink is not MemberAccessExpressionSyntax time || !ServesOnlyGuards(time, model, [], cancellation)
            || route.NameAt(time, model) is not { } context)
            yield break;

        var edit = NodeEdit.Of(time, current => SyntaxFactory.ParseExpression($"{context}.{member}").WithTriviaFrom(current));
        yield return route.OfferOf($"Use '{context}.ServerTime'", "Scuttlegen.UseServerTime", FixKind.NeedsChoice, [edit]);
    }

    /// <summary>If a reducer shares the helper, another time would change its states.</summary>
    private static bool ServesOnlyGuards(SyntaxNode place, SemanticModel model, HashSet<SyntaxNode> seen, CancellationToken cancellation) =>
        place.FirstAncestorOrSelf<MethodDeclarationSyntax>() is { } declaration
        && model.GetDeclaredSymbol(declaration, cancellation) is { } method
        && !Attributes.Has(method, Attributes.Reducer)
        && (!seen.Add(declaration) || Attributes.Has(method, Attributes.Guard)
            || References.To(method, model.Compilation, cancellation).All(one => ServesOnlyGuards(one.Use, one.Model, seen, cancellation)));
}
