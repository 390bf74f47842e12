using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Scuttlegen.Analyzers;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Clock reads and random draws that stand in a reducer itself become <c>ReplayContext</c>'s; the reducer gets the parameter
/// where it has none. Generated stores pass it; source that calls the reducer directly, such as a test, has to pass one too.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ReplayContextFix))]
[Shared]
public sealed class ReplayContextFix() : FixProvider(RuleIds.ClockRead, RuleIds.Randomness)
{
    private const string Key = "Scuttlegen.UseReplayContext";

    private protected override FixAllProvider Batch =>
        FixAllProvider.Create(static async (context, document, diagnostics) =>
            await ReducerRewriter.RewriteAsync(document, diagnostics, context.CancellationToken).ConfigureAwait(false));

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var plan = await ReducerRewriter.PlanAsync(request.Document, [request.Diagnostic], cancellation).ConfigureAwait(false);
        if (plan.Replacements is not [var first, ..])
            return [];
        var name = plan.Reducers.Values.Single().Name;
        return [new Proposal($"Use '{first.Preview(name)}'", Key, FixKind.NeedsChoice, ApplyAsync)];

        async Task<Solution> ApplyAsync(CancellationToken token) =>
            (await ReducerRewriter.RewriteAsync(request.Document, [request.Diagnostic], token).ConfigureAwait(false)).Project.Solution;
    }
}
