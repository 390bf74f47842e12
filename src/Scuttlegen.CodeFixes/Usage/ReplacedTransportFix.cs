using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Joins successive calls that each set a transport into one call of <c>UseTransports</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ReplacedTransportFix))]
[Shared]
public sealed class ReplacedTransportFix() : SinkFix(RuleIds.ReplacedTransport)
{
    private const string Parameter = "each";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var calls = ChainOf(sink)
            .TakeWhile(call => ReplacedTransportRule.SetsTransport(model.GetOperation(call, cancellation)))
            .Reverse()
            .ToList();
        if (calls.Count < 2 || !calls.TrueForAll(call => CanMoveIntoLambda(call.ArgumentList, model, cancellation)))
            yield break;

        var first = MemberOf(calls[0]);
        var lambdas = calls.Select(static call => $"{Parameter} => {Parameter}.{MemberOf(call).Name}{call.ArgumentList}");
        var joined = SyntaxFactory.InvocationExpression(
            first.WithName(SyntaxFactory.IdentifierName("UseTransports")),
            SyntaxFactory.ParseArgumentList($"({string.Join(", ", lambdas)})"));
        var edit = new NodeEdit(sink, old => joined.WithTriviaFrom(old));

        // The store would send its log to further peers, which cannot be taken back.
        yield return new Offer(
            "Use all of these transports", "Scuttlegen.JoinTransports", FixKind.NeedsChoice, [edit])
        { MustCompile = ["StoreOptions"] };
    }

    private static IEnumerable<InvocationExpressionSyntax> ChainOf(SyntaxNode node)
    {
        while (node is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member } call)
        {
            yield return call;
            node = member.Expression;
        }
    }

    private static MemberAccessExpressionSyntax MemberOf(InvocationExpressionSyntax call) => (MemberAccessExpressionSyntax)call.Expression;

    // UseTransports calls each lambda twice, so an argument must not create a transport or have another effect.
    private static bool CanMoveIntoLambda(ArgumentListSyntax arguments, SemanticModel model, CancellationToken cancellation)
    {
        if (arguments.DescendantTokens().Any(static token => token.ValueText == Parameter))
            return false;

        return arguments.DescendantNodes(static node => node is not AnonymousFunctionExpressionSyntax).All(node => node switch
        {
            InvocationExpressionSyntax or AwaitExpressionSyntax or PostfixUnaryExpressionSyntax { OperatorToken.Text: not "!" } => false,
            BaseObjectCreationExpressionSyntax => model.GetTypeInfo(node, cancellation).Type is { IsRecord: true },
            _ => true,
        });
    }
}
