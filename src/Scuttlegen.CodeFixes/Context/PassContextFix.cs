using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Rules;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Clock reads and random draws outside the reducer come from its <c>ReplayContext</c>. A helper gets the context as a parameter. A member
/// whose initializer reads the clock or draws is set where the reducer creates the object.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(PassContextFix))]
[Shared]
public sealed class PassContextFix() : SinkFix(RuleIds.ClockRead, RuleIds.Randomness)
{
    private const string Key = "Scuttlegen.PassReplayContext";

    private protected override bool Concerns(Diagnostic diagnostic) => !diagnostic.Properties.ContainsKey(EffectRule.DirectProperty);

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var route = new ContextRoute(model.Compilation, cancellation);
        if (DrawnMember.Around(sink, model, cancellation) is { } member)
        {
            if (DrawnMember.SetAtCreations(member, route, model.Compilation, cancellation) is { Count: > 0 } edits)
                yield return route.OfferOf($"Set '{member.Name}' from the ReplayContext", Key, FixKind.NeedsChoice, edits, member.Name);
        }
        else if (sink is ExpressionSyntax use && Replacement.For(use, model, cancellation) is { } way
            && route.NameAt(use, model) is { } name)
        {
            yield return route.OfferOf(
                $"Pass the ReplayContext, and use '{way.Preview(name)}'",
                Key,
                FixKind.NeedsChoice,
                [NodeEdit.Of(use, current => way.Apply(current, name))]);
        }
    }
}
