using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;

namespace Scuttlegen.CodeFixes;

/// <summary>Sets <c>OrdersByClock</c>. The first offer is <see langword="false"/> for a store that may be shipped or encrypted.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ClockOrderFix))]
[Shared]
public sealed class ClockOrderFix() : FixProvider(RuleIds.ClockOrder)
{
    private static readonly string[] EncryptingCalls = ["UseRoomKey", "UseBrowserRoomKeys"];

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var root = await request.Document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false);
        if (root?.FindNode(request.Span).FirstAncestorOrSelf<AttributeSyntax>()?.ArgumentList is not { } arguments)
            return [];
        var harm = await FindHarmAsync(request.Project, cancellation).ConfigureAwait(false);
        var byClock = Propose("true", harm ?? "the later write wins; all peers need this build", FixKind.NeedsChoice);
        var asBefore = Propose("false", "keeps the present order", FixKind.Safe);
        return harm is null ? [byClock, asBefore] : [asBefore, byClock];

        // The title is the key, so "Fix all" from a new store does not switch on a shipped one.
        Proposal Propose(string value, string effect, FixKind kind)
        {
            var title = $"Set OrdersByClock = {value} ({effect})";
            var option = SyntaxFactory.ParseAttributeArgumentList($"(OrdersByClock = {value})")!.Arguments[0];
            return Proposal.Of(title, title, kind, () => request.WithRoot(root.ReplaceNode(arguments, arguments.AddArguments(option))));
        }
    }

    // The store's actions may be shipped by a project that it references, and any project that references it may open it.
    private static async Task<string?> FindHarmAsync(Project project, CancellationToken cancellation)
    {
        var graph = project.Solution.GetProjectDependencyGraph();
        var contracts = WithOwn(graph.GetProjectsThatThisProjectTransitivelyDependsOn(project.Id))
            .SelectMany(static other => other.AdditionalDocuments)
            .Where(static file => string.Equals(file.Name, WireContractFix.ShippedName, StringComparison.OrdinalIgnoreCase));
        if (await AnyAsync(contracts, HasEntries, cancellation).ConfigureAwait(false))
            return "cuts off deployed peers";

        var sources = WithOwn(graph.GetProjectsThatTransitivelyDependOnThisProject(project.Id))
            .SelectMany(static other => other.AdditionalDocuments.Concat(other.Documents));
        var isEncrypted = await AnyAsync(sources, static text => EncryptingCalls.Any(text.Contains), cancellation).ConfigureAwait(false);
        return isEncrypted ? "reveals when encrypted updates were written" : null;

        IEnumerable<Project> WithOwn(IEnumerable<ProjectId> ids) => ids.Select(id => project.Solution.GetProject(id)!).Prepend(project);
    }

    private static bool HasEntries(string contract) => contract.Split('\n').Any(static line => line.Trim() is [not '#', ..]);

    private static async Task<bool> AnyAsync(IEnumerable<TextDocument> files, Func<string, bool> matches, CancellationToken cancellation)
    {
        foreach (var file in files)
        {
            var text = await file.GetTextAsync(cancellation).ConfigureAwait(false);
            if (matches(text.ToString()))
                return true;
        }

        return false;
    }
}
