using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Turns a call into the static call of an extension method, of the application's or of Scuttlegen's.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(CapturedCallFix))]
[Shared]
public sealed class CapturedCallFix() : SinkFix(RuleIds.CapturedCall)
{
    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not SimpleNameSyntax name || CapturedCall.Of(name, model, cancellation) is not { } call)
            yield break;
        if (call.FindReceiver() is not { Parent: MemberAccessExpressionSyntax access } || HasCommentAtDot(access))
            yield break;

        // A method that becomes a delegate has no static form.
        var use = call.Member is IPropertySymbol ? access : access.Parent as InvocationExpressionSyntax as ExpressionSyntax;
        if (use is null)
            yield break;

        foreach (var rival in call.FindRivals(cancellation))
            yield return OfferOf(rival, "");
        if (!call.IsInstanceMember)
            yield return OfferOf(call.Member, " (changes old logs, if your method has written them)");

        // Only a person knows with which of the methods the stored updates were meant to replay.
        Offer OfferOf(ISymbol member, string remark)
        {
            var owner = CapturedCall.ClassOf(member);
            var method = $"{owner.ToMinimalDisplayString(model, name.SpanStart)}.{call.StaticName}";
            var edit = NodeEdit.Of(use, old => ToStaticCall(old, method, CapturedCall.TakesReference(member)));
            return new($"Call '{method}'{remark}", $"Scuttlegen.Call {owner.ToDisplayString()}", FixKind.NeedsChoice, [edit])
            {
                MustCompile = [member.Name],
            };
        }
    }

    private static bool HasCommentAtDot(MemberAccessExpressionSyntax access) => access.Expression.GetTrailingTrivia()
        .Concat(access.OperatorToken.GetAllTrivia())
        .Concat(access.Name.GetLeadingTrivia())
        .Any(static trivia => trivia.Kind() is not (SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia));

    private static InvocationExpressionSyntax ToStaticCall(ExpressionSyntax use, string method, bool takesReference)
    {
        var call = use as InvocationExpressionSyntax;
        var access = (MemberAccessExpressionSyntax)(call?.Expression ?? use);
        var receiver = SyntaxFactory.Argument(access.Expression.WithoutTrivia());
        if (takesReference)
            receiver = receiver.WithRefKindKeyword(SyntaxFactory.Token(SyntaxKind.RefKeyword).WithTrailingTrivia(SyntaxFactory.Space));

        var arguments = (call?.ArgumentList ?? SyntaxFactory.ArgumentList()).Insert(0, receiver);
        var called = SyntaxFactory.ParseExpression(method).WithTrailingTrivia(call?.Expression.GetTrailingTrivia() ?? []);
        return SyntaxFactory.InvocationExpression(called, arguments).WithTriviaFrom(use);
    }
}
