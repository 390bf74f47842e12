using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Turns <c>var winner = won ? home : away;</c> into an <c>if</c> statement. Both branches repeat the statements that use the variable,
/// so each branch knows where the object is stored.
/// </summary>
internal sealed class ChoiceLowering(CopyScope scope)
{
    // More repeated code would be worse than a rewrite by hand.
    private const int MostRepeatedStatements = 8;

    public Lowered? Lower(StatementSyntax statement)
    {
        if (ChoiceOf(statement) is not { } choice)
            return null;
        var users = UsersOf(statement);
        var repeated = users.SelectMany(static user => user.DescendantNodesAndSelf()).OfType<StatementSyntax>().ToList();
        if (repeated.Count > MostRepeatedStatements || repeated.Exists(DependsOnItsBlock))
            return null;

        var first = Branch(statement, users, static one => one.WhenTrue);
        var second = Branch(statement, users, static one => one.WhenFalse);
        return new([statement, .. users], [$"if ({choice.Condition})", "{", .. first, "}", "else", "{", .. second, "}"]);
    }

    private static bool DependsOnItsBlock(StatementSyntax statement) =>
        statement is LabeledStatementSyntax or LocalDeclarationStatementSyntax { UsingKeyword.RawKind: not 0 };

    private ConditionalExpressionSyntax? ChoiceOf(StatementSyntax statement) => Lowered.HeadsOf(statement)
        .Select(static head => head is ParenthesizedExpressionSyntax outer ? outer.Expression : head)
        .OfType<ConditionalExpressionSyntax>()
        .FirstOrDefault(ChoosesObject);

    private bool ChoosesObject(ConditionalExpressionSyntax choice)
    {
        if (scope.TypeOf(choice) is not { IsReferenceType: true } type)
            return false;
        var mayBeChanged = scope.Plan.IsState(type) || CollectionCalls.ShapeOf(type) != CollectionShape.None;
        return mayBeChanged && HasType(choice.WhenTrue, type) && HasType(choice.WhenFalse, type);
    }

    private bool HasType(ExpressionSyntax arm, ITypeSymbol type) =>
        arm is not (ImplicitObjectCreationExpressionSyntax or LiteralExpressionSyntax) && Sharing.Same(scope.TypeOf(arm), type);

    /// <summary>The following statements, up to the last use of a variable that is declared in the branches.</summary>
    private static List<StatementSyntax> UsersOf(StatementSyntax statement)
    {
        var following = Lowered.StatementsAfter(statement);
        var names = new HashSet<string>(NamesDeclaredBy(statement));
        var users = new List<StatementSyntax>();
        while (following.Skip(users.Count).SelectMany(static next => next.DescendantTokens()).Any(token => names.Contains(token.Text)))
        {
            users.Add(following[users.Count]);
            names.UnionWith(NamesDeclaredBy(users.Last()));
        }

        return users;
    }

    private static IEnumerable<string> NamesDeclaredBy(StatementSyntax statement) => statement.DescendantNodes()
        .Where(static node => node is VariableDeclaratorSyntax or SingleVariableDesignationSyntax)
        .Select(static node => node.GetFirstToken().Text);

    private List<string> Branch(StatementSyntax first, List<StatementSyntax> users, Func<ConditionalExpressionSyntax, ExpressionSyntax> arm)
    {
        var alike = users.TakeWhile(user => ChoosesAlike(first, user)).ToList();
        return
        [
            Choose(first, arm),
            .. alike.Select(user => $"{user.GetLeadingTrivia()}{Choose(user, arm)}".Trim()),
            .. users.Skip(alike.Count).Select(Lowered.TextOf),
        ];
    }

    // As `var loser = won ? away : home;` does after the winner's declaration.
    private bool ChoosesAlike(StatementSyntax first, StatementSyntax next) =>
        ChoiceOf(next)?.Condition.ToString() == ChoiceOf(first)!.Condition.ToString()
        && PlaceReader.IsRepeatable(scope.OperationOf(first)!)
        && PlaceReader.IsRepeatable(scope.OperationOf(next)!);

    private string Choose(StatementSyntax statement, Func<ConditionalExpressionSyntax, ExpressionSyntax> arm)
    {
        var choice = ChoiceOf(statement)!;
        return choice.Parent is ParenthesizedExpressionSyntax outer
            ? Lowered.TextWith(statement, outer, arm(choice).Operand().ToString())
            : Lowered.TextWith(statement, choice, arm(choice).ToString());
    }
}
