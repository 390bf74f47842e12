using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary><c>Dictionary.Add</c> throws for a known key. The immutable <c>Add</c> does so only if the value differs.</summary>
internal sealed class DuplicateKeys(CopyScope scope, IInvocationOperation add)
{
    /// <summary>Adds the line that throws, unless the key is a new <c>Guid</c> or the code has just looked for it.</summary>
    public void Refuse(Place map, string key)
    {
        var isNew = Analyzers.Usage.Variables.Resolve(add.Arguments[0].Value) is IInvocationOperation { TargetMethod.Name: "NewGuid" };
        if (isNew || IsKnownToBeMissing())
            return;
        scope.Require(PlaceReader.IsRepeatable(add.Arguments[0]));
        var shown = SyntaxFactory.ParseExpression(key).Operand();
        scope.Emit($"if ({map.Text}.ContainsKey({key})) throw new ArgumentException($\"Duplicate key: {{{shown}}}\");");
    }

    private bool IsKnownToBeMissing()
    {
        var statement = add.Syntax.FirstAncestorOrSelf<StatementSyntax>()!;
        var before = (statement.Parent as BlockSyntax)?.Statements.TakeWhile(other => other != statement).ToList() ?? [];
        var branch = statement.Parent is BlockSyntax block ? block : statement;
        if (before.LastOrDefault(MayAdd) is { } last)
            return last is IfStatementSyntax { Else: null } exit && LooksForKey(exit.Condition) && Leaves(exit.Statement);

        return branch.Parent switch
        {
            IfStatementSyntax { Condition: PrefixUnaryExpressionSyntax { OperatorToken.Text: "!" } not } => LooksForKey(not.Operand),
            ElseClauseSyntax { Parent: IfStatementSyntax choice } => LooksForKey(choice.Condition),
            _ => false,
        };
    }

    private bool MayAdd(StatementSyntax statement) => statement.ToString().Contains(add.Instance!.Syntax.ToString());

    private bool LooksForKey(ExpressionSyntax condition) =>
        scope.OperationOf(condition) is IInvocationOperation { TargetMethod.Name: "ContainsKey" or "TryGetValue", Instance: { } map } test
        && map.Syntax.IsEquivalentTo(add.Instance!.Syntax, topLevel: false)
        && test.Arguments[0].Syntax.IsEquivalentTo(add.Arguments[0].Syntax, topLevel: false);

    private static bool Leaves(StatementSyntax statement) => statement is BlockSyntax { Statements: [.., var last] }
        ? Leaves(last)
        : statement is ReturnStatementSyntax or ThrowStatementSyntax or ContinueStatementSyntax;
}
