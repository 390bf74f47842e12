using System.Collections.Immutable;
using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>Sets <c>GenericDispatch = true</c> for a store with many actions.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(GenericDispatchFix))]
[Shared]
public sealed class GenericDispatchFix() : FixProvider(ManyOverloads)
{
    private const string ManyOverloads = "SCUT0036";
    private const string Option = "GenericDispatch";

    internal override async Task<ImmutableArray<Proposal>> ProposeAsync(FixRequest request, CancellationToken cancellation)
    {
        var root = await request.Document.GetSyntaxRootAsync(cancellation).ConfigureAwait(false);
        if (root?.FindNode(request.Span).FirstAncestorOrSelf<AttributeSyntax>()?.ArgumentList is not { } arguments) return [];
        var option = SyntaxFactory.AttributeArgument(SyntaxFactory.LiteralExpression(SyntaxKind.TrueLiteralExpression))
            .WithNameEquals(SyntaxFactory.NameEquals(Option)).WithAdditionalAnnotations(Formatter.Annotation);
        return [Proposal.Of($"Set {Option} = true", nameof(GenericDispatchFix), FixKind.Safe, Apply)];

        Solution Apply() => request.WithRoot(root.ReplaceNode(arguments, arguments.AddArguments(option)));
    }
}
