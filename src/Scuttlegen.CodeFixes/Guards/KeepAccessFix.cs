using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Rules;

namespace Scuttlegen.CodeFixes;

/// <summary>Carries the incoming <c>AccessControl</c> over to the state that a reducer or migration returns.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(KeepAccessFix))]
[Shared]
public sealed class KeepAccessFix() : SinkFix(RuleIds.AccessReplaced)
{
    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink is not ExpressionSyntax value || model.GetEnclosingSymbol(sink.SpanStart, cancellation) is not IMethodSymbol method)
            yield break;
        if (AccessReplacedRule.IncomingOf(method) is not { } incoming || model.GetOperation(sink, cancellation) is not { } operation)
            yield break;

        // The parameter may have lost its roles already.
        if (Locals.IsWritten(method.Parameters[0], operation))
            yield break;
        var edit = AccessReplacedRule.MemberOf(operation.Type) is { } member
            ? NodeEdit.Of(value.Parent as WithExpressionSyntax ?? value, old => Parse(With(old, $"{member.Name} = {incoming}"), old))
            : new NodeEdit(value, old => Parse(incoming, old));
        var note = method.Parameters.Length > 1 ? ReplayNote.OfReducer : "(changes the state that old snapshots give)";
        yield return new Offer(
            $"Keep the roles {note}", "Scuttlegen.KeepAccess", FixKind.NeedsChoice, [edit])
        { MustCompile = [method.Name] };
    }

    private static string With(ExpressionSyntax state, string assignment)
    {
        if (state.ChildNodes().OfType<InitializerExpressionSyntax>().FirstOrDefault() is { } members)
            return state.ToString().Insert(members.OpenBraceToken.Span.End - state.SpanStart, $" {assignment},");
        return state switch
        {
            BaseObjectCreationExpressionSyntax => $"{state} {{ {assignment} }}",
            NameSyntax or MemberAccessExpressionSyntax or InvocationExpressionSyntax => $"{state} with {{ {assignment} }}",
            _ => $"({state}) with {{ {assignment} }}",
        };
    }

    private static ExpressionSyntax Parse(string code, SyntaxNode old) => SyntaxFactory.ParseExpression(code).WithTriviaFrom(old);
}
