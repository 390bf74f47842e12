using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>Lays out new statements, and joins those that a person would write as one.</summary>
internal sealed class CopyLines(SyntaxTrivia newLine)
{
    private static readonly SyntaxAnnotation IsNew = new();

    /// <summary>Whether statements stay apart. Inside <c>try</c>, a change must be stored before the next one can throw.</summary>
    public bool KeepsApart { get; set; }

    public StatementSyntax Parse(string line, SyntaxNode beside)
    {
        var statement = SyntaxFactory.ParseStatement(line)
            .WithLeadingTrivia(Layout.IndentationOf(beside))
            .WithTrailingTrivia(newLine)
            .WithAdditionalAnnotations(IsNew);
        return statement is IfStatementSyntax { Else: not null } ? statement.WithAdditionalAnnotations(Formatter.Annotation) : statement;
    }

    public string IfElse(string condition, List<string> first, List<string> second) =>
        string.Join(newLine.ToString(), [$"if ({condition})", "{", .. first, "}", "else", "{", .. second, "}"]);

    /// <summary>Gives a block new statements. If lines were added between statements that shared a line, each gets its own.</summary>
    public BlockSyntax Fill(BlockSyntax block, IEnumerable<StatementSyntax> statements)
    {
        var filled = block.WithStatements(Shorten(statements));
        var isRagged = filled.Statements.Any(static line => !line.HasLeadingTrivia && line.DescendantTrivia().Any(IsLineEnd))
            || filled.Statements.Any(static line => !line.HasLeadingTrivia && EndsLine(line.GetFirstToken().GetPreviousToken()));
        if (!isRagged || filled.IsEquivalentTo(block))
            return filled;
        var ends = filled.Statements.Select(static line => line.GetLastToken()).Append(filled.OpenBraceToken);
        return filled.ReplaceTokens(ends, (end, _) => WithLineEnd(end)).WithAdditionalAnnotations(Formatter.Annotation);
    }

    /// <summary>Keeps the comments of a later statement that is merged into this one.</summary>
    public StatementSyntax WithCommentsOf(StatementSyntax kept, StatementSyntax merged) =>
        kept.WithLeadingTrivia(CommentsOf(kept, merged)).WithTrailingTrivia(merged.GetTrailingTrivia());

    /// <summary>New lines, followed by what remains of the old statement. Its comments stay around them.</summary>
    public List<StatementSyntax> InPlaceOf(StatementSyntax old, List<string> lines, SyntaxNode? rest)
    {
        var all = lines.ConvertAll(line => Parse(line, old));
        if (rest is not null)
            all.Add((StatementSyntax)rest.WithLeadingTrivia(Layout.IndentationOf(old)));
        else if (all.Count > 0)
            all[all.Count - 1] = all[all.Count - 1].WithTrailingTrivia(old.GetTrailingTrivia());
        if (all.Count > 0)
            all[0] = all[0].WithLeadingTrivia(old.GetLeadingTrivia());
        return all;
    }

    public BlockSyntax Block(IEnumerable<StatementSyntax> statements) => SyntaxFactory.Block(
            SyntaxFactory.Token(default, SyntaxKind.OpenBraceToken, [newLine]),
            Shorten(statements),
            SyntaxFactory.Token(default, SyntaxKind.CloseBraceToken, [newLine]))
        .WithAdditionalAnnotations(Formatter.Annotation);

    public StatementSyntax Loop(string header, IEnumerable<string> firstLines, StatementSyntax body)
    {
        var block = body as BlockSyntax ?? Block([body]);
        var statements = block.Statements.InsertRange(0, firstLines.Select(line => Parse(line, body)));
        var loop = SyntaxFactory.ParseStatement($"{header}{newLine};");
        return loop.ReplaceNode(CopyScope.BodyOfLoop(loop)!, Fill(block, statements))
            .WithAdditionalAnnotations(Formatter.Annotation);
    }

    public SyntaxList<StatementSyntax> Shorten(IEnumerable<StatementSyntax> statements)
    {
        var all = statements.ToList();
        if (KeepsApart)
            return [.. all];
        for (var index = all.Count - 3; index >= 0; index--)
        {
            if (index + 2 < all.Count && IsWrittenAgain(all, index))
                all.RemoveAt(index);
        }

        var joined = new List<StatementSyntax>();
        foreach (var statement in all)
        {
            if (joined.Count > 0 && Join(joined[joined.Count - 1], statement) is { } both)
                joined[joined.Count - 1] = both.WithLeadingTrivia(CommentsOf(joined[joined.Count - 1], statement));
            else
                joined.Add(statement);
        }

        return [.. joined];
    }

    // Several changes of one alias need only the last write-back.
    private static bool IsWrittenAgain(List<StatementSyntax> all, int index)
    {
        if (AssignmentOf(all[index]) is not { } first || all[index].DescendantTrivia().Any(IsComment))
            return false;
        var alias = AssignmentOf(all[index + 1])?.Left.ToString();
        var calls = first.DescendantNodes().OfType<InvocationExpressionSyntax>().Select(static call => Casing.NameOf(call)?.ToString());
        var onlySets = calls.All(static name => name == "SetItem" || CollectionCalls.IsConversion(name));
        if (!onlySets || !first.ToString().Contains($", {alias})"))
            return false;
        var next = all.Skip(index + 1)
            .FirstOrDefault(line => AssignmentOf(line)?.Left.ToString() != alias || UsesOf(first.Left, line).Any());
        return next?.ToString() == all[index].ToString();
    }

    private static StatementSyntax? Join(StatementSyntax first, StatementSyntax second)
    {
        if (AssignmentOf(first) is not { } earlier || second.ContainsDirectives)
            return null;
        var variable = earlier.Left.ToString();
        if (second is ReturnStatementSyntax { Expression: { } returned } exit && returned.ToString() == variable)
            return exit.WithExpression(earlier.Right);
        if (earlier.Right is not WithExpressionSyntax copy || AssignmentOf(second) is not { Right: WithExpressionSyntax next } later)
            return null;
        if (later.Left.ToString() != variable || next.Initializer.Expressions is not [AssignmentExpressionSyntax entry])
            return null;

        // Any other member could be computed from what the first statement sets.
        var readsOthers = UsesOf(earlier.Left, entry).Any(use => use.Parent!.ToString() != $"{variable}.{entry.Left}");
        if (readsOthers || Sharing.MembersSetBy(copy).Contains(entry.Left.ToString()))
            return null;
        var both = $"{copy.Expression} with {{ {copy.Initializer.Expressions}, {entry} }}";
        return second.ReplaceNode(next, SyntaxFactory.ParseExpression(both));
    }

    private static IEnumerable<SyntaxNode> UsesOf(ExpressionSyntax variable, SyntaxNode code) =>
        code.DescendantNodes().OfType<IdentifierNameSyntax>()
            .Where(name => name.Identifier.ValueText == variable.GetFirstToken().ValueText);

    private static AssignmentExpressionSyntax? AssignmentOf(StatementSyntax statement) =>
        statement.HasAnnotation(IsNew)
        && statement is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Left: IdentifierNameSyntax } assignment }
            ? assignment
            : null;

    private IEnumerable<SyntaxTrivia> CommentsOf(StatementSyntax first, StatementSyntax second) => first.GetLeadingTrivia().Concat(
        first.GetTrailingTrivia().Concat(second.GetLeadingTrivia()).Where(IsComment)
            .SelectMany(comment => new[] { comment, newLine, Layout.IndentationOf(first) }));

    private SyntaxToken WithLineEnd(SyntaxToken token) =>
        EndsLine(token) ? token : token.WithTrailingTrivia(token.TrailingTrivia.Where(IsComment).Append(newLine));

    private static bool EndsLine(SyntaxToken token) => token.TrailingTrivia.Any(IsLineEnd);

    private static bool IsLineEnd(SyntaxTrivia trivia) => trivia.IsKind(SyntaxKind.EndOfLineTrivia);

    private static bool IsComment(SyntaxTrivia trivia) =>
        trivia.Kind() is SyntaxKind.SingleLineCommentTrivia or SyntaxKind.MultiLineCommentTrivia;
}
