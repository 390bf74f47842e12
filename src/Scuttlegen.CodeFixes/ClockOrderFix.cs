using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Sets <c>OrdersByClock</c> in a store that was released without it.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ClockOrderFix))]
[Shared]
public sealed class ClockOrderFix() : FixProvider(ChangedSwitch)
{
    private const string ChangedSwitch = "SCUT3026";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        if (!request.Diagnostic.Properties.ContainsKey("Unchosen"))
            return [];
        var root = await request.Document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false);
        if (root?.FindNode(request.Span).FirstAncestorOrSelf<AttributeSyntax>()?.ArgumentList is not { } arguments)
            return [];
        return
        [
            Propose("false", "keeps the present order", FixKind.Safe),
            Propose("true", "the later edit wins; all peers need this build", FixKind.NeedsChoice),
        ];

        Proposal Propose(string value, string effect, FixKind kind)
        {
            var title = $"Set OrdersByClock = {value} ({effect})";
            var option = SyntaxFactory.ParseAttributeArgumentList($"(OrdersByClock = {value})")!.Arguments[0];
            return Proposal.Of(title, title, kind, () => request.WithRoot(root.ReplaceNode(arguments, arguments.AddArguments(option))));
        }
    }
}
