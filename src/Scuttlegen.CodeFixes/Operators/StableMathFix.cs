using System.Composition;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers;
using Scuttlegen.Analyzers.Language;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace Scuttlegen.CodeFixes;

/// <summary>Rounds and converts with <c>StableMath</c>. It is offered only where the result stays exactly that of .NET 10 on x64.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StableMathFix))]
[Shared]
public sealed class StableMathFix() : SinkFix(RuleIds.RuntimeVersion)
{
    private protected override IEnumerable<Offer> OffersFor(SyntaxNode sink, SemanticModel model, CancellationToken cancellation)
    {
        if (model.Compilation.GetTypeByMetadataName("Scuttlegen.Numerics.StableMath") is null || sink.Ancestors().Any(NeedsConstant)
            || model.GetOperation(sink, cancellation) is not { Type: { } result } operation || ReplacementFor(operation) is not { } method)
        {
            yield break;
        }

        var type = TypeReference.At(sink.SpanStart, "Scuttlegen.Numerics", "StableMath", model);
        var needsCast = method.StartsWith("To", StringComparison.Ordinal)
            && (method != "To" + result.Name || operation is IConversionOperation { Operand.Type.Name: nameof(Nullable) });
        var edit = NodeEdit.Of(sink, old =>
        {
            var call = InvocationExpression(type.Dot(method), ArgumentsOf(old));
            if (!needsCast)
                return call.WithTriviaFrom(old);
            ExpressionSyntax cast = CastExpression((old as CastExpressionSyntax)?.Type ?? ParseTypeName(result.ToDisplayString()), call);
            return (sink.Parent is MemberAccessExpressionSyntax ? ParenthesizedExpression(cast) : cast).WithTriviaFrom(old);
        });

        // Only the author knows which runtime has written the logs.
        yield return new Offer($"Use StableMath {ReplayNote.OfRuntime}", "Scuttlegen.StableMath", FixKind.NeedsChoice, [edit.With(type)]);
    }

    private static bool NeedsConstant(SyntaxNode node) =>
        node is PatternSyntax or CaseSwitchLabelSyntax or ParameterSyntax or LocalDeclarationStatementSyntax { IsConst: true };

    private static string? ReplacementFor(IOperation operation) => operation switch
    {
        IConversionOperation { Syntax: CastExpressionSyntax, OperatorMethod: null, Operand.Type: { } from, Type: { } to } =>
            from is INamedTypeSymbol { Name: nameof(Nullable), TypeArguments: [var held] }
            && NumberConversions.ReplacementFor(held, to) is ("ToDecimal" or "ToDouble") and var lifted
                ? lifted : NumberConversions.ReplacementFor(from, to),
        IObjectCreationOperation { Type.SpecialType: SpecialType.System_Decimal } => "ToDecimal",
        IInvocationOperation { TargetMethod: var method } when method.ContainingNamespace.ToDisplayString() == "System" => method switch
        {
            { Name: "Round", ReturnType.SpecialType: SpecialType.System_Double } => "Round",
            { Name: "Round", ReturnType.SpecialType: SpecialType.System_Single } => "RoundSingle",
            { Name: "ToDecimal" or "ToDouble" or "ToSingle", Parameters: [var value] } =>
                NumberConversions.ReplacementFor(value.Type, method.ReturnType),
            _ => null,
        },
        _ => null,
    };

    private static ArgumentListSyntax ArgumentsOf(SyntaxNode use)
    {
        if (use is CastExpressionSyntax { Expression: var operand })
        {
            return operand is ParenthesizedExpressionSyntax inner
                ? ArgumentList(inner.OpenParenToken.WithLeadingTrivia(), [Argument(inner.Expression)], inner.CloseParenToken)
                : ArgumentList([Argument(operand.WithoutTrailingTrivia())]);
        }

        // The first parameter has several names in .NET.
        var list = use.ChildNodes().OfType<ArgumentListSyntax>().Single();
        var names = list.Arguments.Select(static argument => argument.NameColon?.Name).OfType<IdentifierNameSyntax>();
        return list.ReplaceNodes(
            names.Where(static name => name.Identifier.Text is "x" or "d"),
            static (name, _) => IdentifierName("value").WithTriviaFrom(name));
    }
}
