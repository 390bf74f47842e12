using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Diagnostics;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.Analyzers.Rules;

/// <summary>Findings that go away when another one in the same member is mended. A build reports only that other one.</summary>
internal static class FollowOnFindings
{
    /// <summary>Each use of such an object is a finding: a stopwatch, a connection, a task. Draws stay, as each has its own fix.</summary>
    private const EffectCategory OfObjects =
        EffectCategory.Clock | EffectCategory.InputOutput | EffectCategory.Concurrency | EffectCategory.Reflection;

    public static void RemoveFrom(
        List<EntryFinding> findings, Func<EntryFinding, DiagnosticDescriptor> ruleOf, SymbolAnalysisContext context)
    {
        var causes = findings
            .Where(static found => found.Finding.Trace is { IsDoubtful: false, IsAdded: false, Effect.IsImplicit: false })
            .GroupBy(static found => found.Finding.Effect, static (_, same) => same.First())
            .ToLookup(MemberOf);
        var pairs = findings
            .SelectMany(found => causes[MemberOf(found)], static (found, cause) => (Found: found, Cause: cause))
            .Where(static pair => Follows(pair.Found.Finding.Trace, pair.Cause.Finding.Trace))
            .ToList();
        if (pairs.Count == 0)
            return;

        // A cause that is suppressed or less severe hides nothing.
        var shown = ShownSeverities.Of(
            findings.Select(found => Diagnostic.Create(ruleOf(found), Sites.LocationOf(found.Finding.Site))),
            context.Compilation, context.Options, context.CancellationToken);
        foreach (var pair in pairs.Where(pair => SeverityOf(pair.Cause) >= SeverityOf(pair.Found)))
            findings.Remove(pair.Found);

        DiagnosticSeverity? SeverityOf(EntryFinding found) =>
            shown.TryGetValue((ruleOf(found), Sites.LocationOf(found.Finding.Site)), out var severity) ? severity : null;
    }

    private static SyntaxNode? MemberOf(EntryFinding found) => found.Finding.Effect.Sink.FirstAncestorOrSelf<MemberDeclarationSyntax>();

    private static bool Follows(Trace trace, Trace cause) => trace.Effect.Category switch
    {
        EffectCategory.StaticRead => HoldsObjectOf(trace.Effect, cause.Effect),
        EffectCategory.TimeZone => ConvertsLocalClock(trace.Effect, cause.Effect),
        var category when category != cause.Effect.Category => false,
        EffectCategory.UnorderedEnumeration => trace.Target == cause.Target && IsCounterIn(trace.Effect, cause.Effect),
        EffectCategory.Reflection when ArgumentsOf(cause.Effect.Sink).Contains(trace.Effect.Sink) => true,
        var category => OfObjects.HasFlag(category) && UsesResultOf(trace.Effect, cause.Effect),
    };

    // Dice.Next() draws, and a logger does I/O. That the object is in a static adds nothing.
    private static bool HoldsObjectOf(Effect access, Effect use)
    {
        if (use.Category is not (EffectCategory.Clock or EffectCategory.Randomness or EffectCategory.InputOutput))
            return false;
        if (use.Group is not ITypeSymbol && use.Api.ContainingType?.Name != nameof(Random))
            return false;
        return access.Sink == use.Sink || access.Sink == ReceiverOf(use.Sink);
    }

    // DateTime.Now.ToUniversalTime()
    private static bool ConvertsLocalClock(Effect conversion, Effect clock) =>
        clock.LastName is "DateTime.Now" or "DateTime.Today"
        && conversion.LastName is "DateTime.ToUniversalTime" or "new DateTimeOffset" or "DateTimeOffset.operator DateTimeOffset"
        && conversion.Sink.Contains(clock.Sink);

    // tags.Select(tag => count++).ToList()
    private static bool IsCounterIn(Effect counter, Effect query) => query.Sink.Contains(counter.Sink)
        && (counter.IsImplicit || (counter.Api is ILocalSymbol && query.Api is not ILocalSymbol));

    // var watch = Stopwatch.StartNew(); watch.Stop();
    private static bool UsesResultOf(Effect use, Effect creation) =>
        use.CauseInLibrary is null
        && creation.Sink.Parent is EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable }
        && ReceiverOf(use.Sink) is IdentifierNameSyntax receiver
        && receiver.Identifier.ValueText == variable.Identifier.ValueText
        && receiver.SpanStart > variable.Span.End
        && variable.FirstAncestorOrSelf<BlockSyntax>()?.Contains(receiver) == true;

    private static IEnumerable<SyntaxNode> ArgumentsOf(SyntaxNode use) =>
        (use as InvocationExpressionSyntax)?.ArgumentList.Arguments.Select(static argument => Bare(argument.Expression)) ?? [];

    private static ExpressionSyntax? ReceiverOf(SyntaxNode use) => use switch
    {
        InvocationExpressionSyntax call => ReceiverOf(call.Expression),
        MemberAccessExpressionSyntax access => Bare(access.Expression),
        MemberBindingExpressionSyntax => use.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
        _ => null,
    };

    private static ExpressionSyntax Bare(ExpressionSyntax value) =>
        value is PostfixUnaryExpressionSyntax { OperatorToken.Text: "!" } forgiven ? forgiven.Operand : value;
}
