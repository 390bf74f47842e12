using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>Lays out new statements, and joins those that a person would write as one.</summary>
internal sealed class CopyLines(SyntaxTrivia newLine, Searches? searches = null)
{
    private static readonly SyntaxAnnotation IsNew = new();

    /// <summary>Whether each change is stored at once: inside <c>try</c>, and beside <see cref="DeferredReads"/>.</summary>
    public bool KeepsApart { get; set; }

    /// <summary>The assignment to a variable that a new statement is; <see langword="null"/> for all other statements.</summary>
    public static AssignmentExpressionSyntax? AssignmentOf(StatementSyntax statement) =>
        statement.HasAnnotation(IsNew)
        && statement is ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax { Left: IdentifierNameSyntax } assignment }
            ? assignment
            : null;

    public static bool IsComment(SyntaxTrivia trivia) =>
        trivia.Kind() is SyntaxKind.SingleLineCommentTrivia or SyntaxKind.MultiLineCommentTrivia;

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
        // Behind the last of several lines, a comment would seem to describe the write-back.
        if (rest is null && lines.Count > 1 && old.GetTrailingTrivia().Any(IsComment))
            old = old.WithLeadingTrivia(CommentsOf(old, SyntaxFactory.EmptyStatement())).WithTrailingTrivia(newLine);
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
        RepeatedWrites.RemoveFrom(all);

        var joined = new List<StatementSyntax>();
        foreach (var statement in all)
        {
            if (joined.Count > 0 && Join(joined[joined.Count - 1], statement) is { } both)
                joined[joined.Count - 1] = both.WithLeadingTrivia(CommentsOf(joined[joined.Count - 1], statement));
            else
                joined.Add(statement);
        }

        searches?.Join(joined);
        return [.. joined];
    }

    private static StatementSyntax? Join(StatementSyntax first, StatementSyntax second)
    {
        if (AssignmentOf(first) is not { } earlier || second.ContainsDirectives)
            return null;
        var variable = earlier.Left.ToString();
        if (second is ReturnStatementSyntax { Expression: { } returned } exit && returned.ToString() == variable)
            return exit.WithExpression(earlier.Right);
        if (AssignmentOf(second) is not { } later || later.Left.ToString() != variable)
            return null;
        return JoinedCopies.Of(earlier, later) is { } both ? second.ReplaceNode(later.Right, both) : null;
    }

    private IEnumerable<SyntaxTrivia> CommentsOf(StatementSyntax first, StatementSyntax second) => first.GetLeadingTrivia().Concat(
        first.GetTrailingTrivia().Concat(second.GetLeadingTrivia()).Where(IsComment)
            .SelectMany(comment => new[] { comment, newLine, Layout.IndentationOf(first) }));

    private SyntaxToken WithLineEnd(SyntaxToken token) =>
        EndsLine(token) ? token : token.WithTrailingTrivia(token.TrailingTrivia.Where(IsComment).Append(newLine));

    private static bool EndsLine(SyntaxToken token) => token.TrailingTrivia.Any(IsLineEnd);

    private static bool IsLineEnd(SyntaxTrivia trivia) => trivia.IsKind(SyntaxKind.EndOfLineTrivia);
}
