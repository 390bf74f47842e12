using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Moves the assignments that follow <c>var action = new AddTodo();</c> into an object initializer.</summary>
internal sealed class LateAssignments(ILocalSymbol local, SemanticModel model, CancellationToken cancellation)
{
    public static IEnumerable<NodeEdit> EditsFor(ISymbol member, Compilation compilation, CancellationToken cancellation) =>
        from found in References.To(member, compilation, cancellation)
        where found.Use is MemberAccessExpressionSyntax && Sharing.IsAssigned(found.Use)
        let owner = found.Model.GetSymbolInfo(((MemberAccessExpressionSyntax)found.Use).Expression, cancellation).Symbol as ILocalSymbol
        where owner is not null
        from edit in new LateAssignments(owner, found.Model, cancellation).Edits()
        select edit;

    private IEnumerable<NodeEdit> Edits()
    {
        var variable = local.DeclaringSyntaxReferences[0].GetSyntax(cancellation) as VariableDeclaratorSyntax;
        if (variable?.Initializer?.Value is not BaseObjectCreationExpressionSyntax creation)
            yield break;
        if (variable.Parent!.Parent is not LocalDeclarationStatementSyntax { Declaration.Variables.Count: 1 } declaration)
            yield break;
        var moved = MovableAfter(LineOf(declaration)).ToList();
        if (moved.Count == 0)
            yield break;

        var statements = moved.ConvertAll(static assignment => (StatementSyntax)assignment.Parent!);
        var lines = new CopyLines(Layout.NewLineOf(model.SyntaxTree.GetRoot(cancellation)));
        yield return NodeEdit.Of(creation, old => WithEntries(old, moved));
        yield return NodeEdit.Of<StatementSyntax>(declaration, old => statements.Aggregate(old, lines.WithCommentsOf));
        foreach (var statement in statements)
            yield return NodeEdit.Removing(LineOf(statement));
    }

    private IEnumerable<AssignmentExpressionSyntax> MovableAfter(SyntaxNode declaration)
    {
        var filled = new List<string>();
        foreach (var line in declaration.Parent!.ChildNodes().Where(other => other.SpanStart > declaration.SpanStart))
        {
            var statement = (line is GlobalStatementSyntax global ? global.Statement : line) as ExpressionStatementSyntax;
            if (statement is not { ContainsDirectives: false } || OnlyMemberIn(statement) is not { } member)
                yield break;

            // As in `action.Tags.Add(tag);`. Only constants can move before such a statement.
            if (statement.Expression is not AssignmentExpressionSyntax { OperatorToken.Text: "=" } assignment || assignment.Left != member)
                filled.Add(member.ToString());
            else if (filled.Count == 0 || (assignment.Right is LiteralExpressionSyntax && !filled.Contains(member.ToString())))
                yield return assignment;
            else
                yield break;
        }
    }

    private MemberAccessExpressionSyntax? OnlyMemberIn(StatementSyntax statement)
    {
        var uses = statement.DescendantNodes().OfType<IdentifierNameSyntax>().Where(name => name.Identifier.ValueText == local.Name);
        if (uses.ToList() is not [{ Parent: MemberAccessExpressionSyntax access } use] || use.SpanStart != statement.SpanStart)
            return null;
        return Sharing.IsStored(model.GetSymbolInfo(access, cancellation).Symbol) ? access : null;
    }

    private static SyntaxNode LineOf(StatementSyntax statement) => statement.Parent is GlobalStatementSyntax global ? global : statement;

    private static BaseObjectCreationExpressionSyntax WithEntries(
        BaseObjectCreationExpressionSyntax creation, List<AssignmentExpressionSyntax> moved)
    {
        var entries = moved.ConvertAll(static assignment => $"{((MemberAccessExpressionSyntax)assignment.Left).Name} = {assignment.Right}");
        entries.InsertRange(0, creation.Initializer?.Expressions.Select(static entry => entry.ToFullString().Trim(' ')) ?? []);
        var head = creation is ObjectCreationExpressionSyntax { ArgumentList.Arguments.Count: 0 } plain
            ? $"new {plain.Type}"
            : creation.WithInitializer(null).ToString();
        var filled = SyntaxFactory.ParseExpression($"{head} {{ {string.Join(", ", entries)} }}");
        return (BaseObjectCreationExpressionSyntax)filled.WithTriviaFrom(creation);
    }
}
