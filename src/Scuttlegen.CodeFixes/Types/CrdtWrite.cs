using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>Translates the new value of a plain member into an operation of a CRDT.</summary>
/// <param name="choice">The CRDT.</param>
/// <param name="held">The code that reads the member.</param>
/// <param name="context">The name of the reducer's context.</param>
internal sealed class CrdtWrite(CrdtChoice choice, string held, string context)
{
    /// <summary>The code of the operation; <see langword="null"/> if there is none, or the action would need an observation.</summary>
    public string? Translate(ExpressionSyntax value) => (choice.Name, value) switch
    {
        (CrdtChoice.Register, _) => $"{held}.Set({value}, {context})",
        (CrdtChoice.Flag, LiteralExpressionSyntax { Token.Value: true }) => $"{held}.Enable({context})",
        (CrdtChoice.Counter, BinaryExpressionSyntax sum) when sum.Left.ToString() == held => TranslateSum(sum),
        (_, InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax method } call) when method.Expression.ToString() == held
            => TranslateCall(method.Name.Identifier.Text, call.ArgumentList.Arguments.ToString()),
        _ => null,
    };

    private string? TranslateSum(BinaryExpressionSyntax sum) => (sum.Kind(), sum.Right) switch
    {
        (SyntaxKind.AddExpression, var amount) => $"{held}.Add({amount}, {context})",
        (SyntaxKind.SubtractExpression, PrefixUnaryExpressionSyntax or BinaryExpressionSyntax) =>
            $"{held}.Add(-({sum.Right}), {context})",
        (SyntaxKind.SubtractExpression, var amount) => $"{held}.Add(-{amount}, {context})",
        _ => null,
    };

    private string? TranslateCall(string method, string arguments) => (choice.Name, method) switch
    {
        (CrdtChoice.Set, "Add") => $"{held}.Add({arguments}, {context})",
        (CrdtChoice.GrowingSet, "Add") => $"{held}.Add({arguments})",
        (CrdtChoice.Map, "SetItem" or "Add") => $"{held}.Set({arguments}, {context})",
        (CrdtChoice.Map, "Remove") => $"{held}.Remove({arguments}, {context})",
        _ => null,
    };
}
