using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Gives a CRDT operation the context in place of a source, stamp or dot from the action or the state. Where that form is not in reach, it
/// passes the id of the update. It imports no namespace, because that could change the meaning of other calls.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(OwnIdFix))]
[Shared]
public sealed class OwnIdFix() : SinkFix(RuleIds.ReplicaIdMixedUp)
{
    private const string Key = "Scuttlegen.UseOwnId";

    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (sink.FirstAncestorOrSelf<ArgumentSyntax>()?.Expression is not { } id || VariesInLoop(id, model))
            yield break;
        if (id.FirstAncestorOrSelf<MethodDeclarationSyntax>() is not { } method)
            yield break;
        if (Reducers.IsForOldLogs(model.GetDeclaredSymbol(method, cancellation)!))
            yield break;
        if (model.GetTypeInfo(id, cancellation).ConvertedType is not { Name: "Source" or "Stamp" or "Dot" } type)
            yield break;

        var route = new ContextRoute(model.Compilation, cancellation);
        if (route.NameAt(id, model) is not { } context)
            yield break;

        if (ContextCall.EditFor(id, context, model, cancellation) is { } call)
        {
            yield return route.OfferOf($"Pass the context {ReplayNote.OfReducer}", Key, FixKind.NeedsChoice, [call]);
            yield break;
        }

        var own = type.Name == "Dot" ? $"{type.ToMinimalDisplayString(model, id.SpanStart)}.From({context})" : $"{context}.{type.Name}";
        var edit = NodeEdit.Of(id, old => SyntaxFactory.ParseExpression(own).WithTriviaFrom(old));
        yield return route.OfferOf($"Use '{own}' {ReplayNote.OfReducer}", Key, FixKind.NeedsChoice, [edit]);
    }

    // One id cannot replace many, as in an import of counts.
    private static bool VariesInLoop(ExpressionSyntax id, SemanticModel model)
    {
        var read = model.AnalyzeDataFlow(id)?.ReadInside ?? [];
        return id.Ancestors()
            .Where(static node => node is CommonForEachStatementSyntax or ForStatementSyntax or WhileStatementSyntax or DoStatementSyntax
                or LambdaExpressionSyntax)
            .Any(loop => model.AnalyzeDataFlow(loop).WrittenInside.Any(read.Contains));
    }
}
