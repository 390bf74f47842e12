using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Language;
using Scuttlegen.Analyzers.Usage;

namespace Scuttlegen.CodeFixes;

/// <summary>Assigns a changed copy to the variable that it was made from.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DiscardedResultFix))]
[Shared]
public sealed class DiscardedResultFix() : SinkFix(RuleIds.DiscardedResult)
{
    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        var whole = sink.Parent as ConditionalAccessExpressionSyntax ?? sink;
        if (model.GetOperation(whole, cancellation) is not { Parent: IExpressionStatementOperation } value)
            yield break;
        if (OriginalOf(value) is not { } original)
            yield break;
        if (Locals.NamedBy(original) is { } variable && !Variables.MayBeReadAfter(variable, value))
            yield break;

        var name = original.Syntax.ToString();
        var isReplayed = new ContextRoute(model.Compilation, cancellation).IsReached(sink, model);
        var note = isReplayed ? " " + ReplayNote.OfReducer : "";
        var edit = new NodeEdit(whole, old => SyntaxFactory.ParseExpression($"{name} = {old}").WithTriviaFrom(old));
        var key = isReplayed ? "Scuttlegen.AssignResultInReducer" : "Scuttlegen.AssignResult";

        // Outside of reducers, the result may be options that set another storage or key.
        yield return new Offer(
            $"Assign the result to '{name}'{note}", key, FixKind.NeedsChoice, [edit])
        { MustCompile = [value.Type!.Name] };
    }

    private static IOperation? OriginalOf(IOperation? value) => value switch
    {
        ILocalReferenceOperation or IParameterReferenceOperation or IMemberReferenceOperation => value,
        IConversionOperation conversion => OriginalOf(conversion.Operand),
        IConditionalAccessOperation access => OriginalOf(access.Operation),
        IWithOperation copy => OriginalOf(copy.Operand),
        IInvocationOperation call => OriginalOf(call.Arguments.Select(static argument => argument.Value).Prepend(call.Instance)
            .FirstOrDefault(input => SymbolEqualityComparer.Default.Equals(input?.Type, call.Type))),
        _ => null,
    };
}
