using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Gives a change that runs only under a condition a statement of its own, so that copies can stand in its place.</summary>
internal sealed class BranchLowering(CopyScope scope)
{
    public Lowered? Lower(StatementSyntax statement) => statement switch
    {
        ExpressionStatementSyntax { Expression: ConditionalAccessExpressionSyntax access } => LowerAccess(statement, access),
        ReturnStatementSyntax { Expression: SwitchExpressionSyntax choice } => LowerSwitch(statement, choice),
        _ => null,
    };

    // `Find(id)?.Close();` becomes `if (Find(id) is { } card) card.Close();`.
    private Lowered? LowerAccess(StatementSyntax statement, ConditionalAccessExpressionSyntax access)
    {
        var receiver = access.Expression;
        if (scope.TypeOf(receiver) is not INamedTypeSymbol { IsReferenceType: true, IsAnonymousType: false } type)
            return null;

        var isVariable = scope.SymbolOf(receiver) is ILocalSymbol or IParameterSymbol;
        var name = isVariable ? receiver.ToString() : scope.NewName(access, type.Name);
        var pattern = isVariable ? "not null" : $"{{ }} {name}";
        return new([statement], [$"if ({receiver} is {pattern})", Lowered.TextWith(statement, access, name + access.WhenNotNull)]);
    }

    // Without a discard, the expression throws where the statement would go on.
    private Lowered? LowerSwitch(StatementSyntax statement, SwitchExpressionSyntax choice)
    {
        if (!choice.Arms.Any(IsDefault) || !scope.Plan.IsState(scope.TypeOf(choice)))
            return null;
        var end = $"}}{statement.GetTrailingTrivia()}".Trim();
        return new([statement], [$"switch ({choice.GoverningExpression})", "{", .. choice.Arms.SelectMany(SectionOf), end]);
    }

    private static bool IsDefault(SwitchExpressionArmSyntax arm) => arm is { Pattern: DiscardPatternSyntax, WhenClause: null };

    private static IEnumerable<string> SectionOf(SwitchExpressionArmSyntax arm)
    {
        var pattern = arm.Pattern is DiscardPatternSyntax ? "var _" : arm.Pattern.ToString();
        var label = IsDefault(arm) ? "default" : $"case {pattern} {arm.WhenClause}".Trim();
        yield return $"{arm.GetLeadingTrivia()}{label}:".Trim();

        var next = arm.GetLastToken().GetNextToken();
        var comment = next.IsKind(SyntaxKind.CommaToken) ? next.TrailingTrivia : arm.GetTrailingTrivia();
        var keyword = arm.Expression is ThrowExpressionSyntax ? "" : "return ";
        yield return $"{keyword}{arm.Expression};{comment}".Trim();
    }
}
