using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary><c>Shuffle</c> takes a span, so <c>context.Shuffle(list)</c> does not compile. Passes the span of the list.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(ListShuffleFix))]
[Shared]
public sealed class ListShuffleFix() : SinkFix(TypeNotInferred, WrongArgument)
{
    private const string TypeNotInferred = "CS0411";
    private const string WrongArgument = "CS1503";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var call = sink.FirstAncestorOrSelf<InvocationExpressionSyntax>();
        if (call is not { Parent: ExpressionStatementSyntax, ArgumentList.Arguments: [{ Expression: var list }] })
            yield break;
        if (call.Expression is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Shuffle", Expression: var receiver })
            yield break;
        if (TypeOf(receiver) is not ("Scuttlegen.ReplayContext" or "System.Random") || TypeOf(list) != "System.Collections.Generic.List<T>")
            yield break;

        // Shuffling the copy that 'deck.ToList()' returns would have no effect.
        if (list is not (IdentifierNameSyntax or MemberAccessExpressionSyntax))
            yield break;

        var marshal = TypeReference.At(call.SpanStart, "System.Runtime.InteropServices", "CollectionsMarshal", model);
        var edit = NodeEdit.Of(list, old => SyntaxFactory.ParseExpression($"{marshal.Name}.AsSpan({old})").WithTriviaFrom(old));
        yield return new Offer("Shuffle the list in place", "Scuttlegen.ShuffleList", FixKind.Safe, [edit.With(marshal)]);

        string? TypeOf(ExpressionSyntax value) => model.GetTypeInfo(value, cancellation).Type?.OriginalDefinition.ToDisplayString();
    }
}
