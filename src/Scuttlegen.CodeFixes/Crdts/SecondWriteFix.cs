using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Dots;

namespace Scuttlegen.CodeFixes;

/// <summary>Passes the context in place of its stamp to the last-writer-wins writes of a method, so that the later one wins.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(SecondWriteFix))]
[Shared]
public sealed class SecondWriteFix() : SinkFix(RuleIds.SecondWrite)
{
    private const string Title = "Pass the context " + ReplayNote.OfReducer;

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method || StampOf(sink, model, cancellation) is null)
            return [];
        var route = new ContextRoute(model.Compilation, cancellation);
        var library = TypeReference.At(sink.SpanStart, "Scuttlegen.Crdt", "LWWRegister", model);
        var edits = new List<NodeEdit>();
        foreach (var call in method.DescendantNodes().OfType<InvocationExpressionSyntax>())
        {
            if (StampOf(call, model, cancellation) is not { } stamp)
                continue;
            if (route.NameAt(call, model) is not { } context)
                return [];
            edits.Add(NodeEdit.Of(stamp, old => Replace(old, context)).With(library));
        }

        return [route.OfferOf(Title, "Scuttlegen.WriteWithContext", FixKind.NeedsChoice, edits, method.Identifier.ValueText)];
    }

    /// <summary>The stamp argument of a write, if it is always the stamp of the context.</summary>
    private static ArgumentSyntax? StampOf(SyntaxNode node, SemanticModel model, CancellationToken cancellation)
    {
        if (model.GetOperation(node, cancellation) is not IInvocationOperation call || !StampedWrite.TakesStamp(call.TargetMethod))
            return null;
        var stamp = call.Arguments.First(static argument => argument.Parameter?.Name == "stamp");
        return new StampOrigin(model.Compilation, cancellation).IsContext(stamp.Value) ? stamp.Written() : null;
    }

    private static ArgumentSyntax Replace(ArgumentSyntax stamp, string context) => stamp
        .WithNameColon(stamp.NameColon?.WithName(SyntaxFactory.IdentifierName("context")))
        .WithExpression(SyntaxFactory.ParseExpression(context))
        .WithTriviaFrom(stamp);
}
