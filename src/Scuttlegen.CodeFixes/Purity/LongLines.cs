using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>Breaks new statements that are too long, at the braces of <c>with</c> and between the arguments of calls.</summary>
internal sealed class LongLines(string newLine)
{
    private const int MaxColumns = 120;
    private const string Step = "    ";

    // These go away when the collection becomes immutable, so they do not count.
    private static readonly Regex Conversions = new(@"\.ToImmutableSorted\w+\(StringComparer\.\w+\)");

    /// <param name="body">The new body of a method.</param>
    /// <param name="original">The method as it was. Its own statements stay as they are.</param>
    public static BlockSyntax WrapIn(BlockSyntax body, BaseMethodDeclarationSyntax original)
    {
        var (newLine, old) = (Layout.NewLineOf(original.SyntaxTree.GetRoot()).ToString(), original.ToString());
        var statements = body.DescendantNodes().OfType<StatementSyntax>()
            .Where(static line => line is ReturnStatementSyntax or ExpressionStatementSyntax)
            .Where(line => !line.ToString().Contains('\n') && !old.Contains(line.ToString()));
        return body.ReplaceNodes(statements, (line, _) =>
        {
            var own = Layout.IndentationOf(line).ToString();
            var isEmbedded = own.Length == 0 && line.Parent is not (BlockSyntax or SwitchSectionSyntax);
            var depth = line.Ancestors().Count(static outer => outer is BlockSyntax or SwitchSectionSyntax);
            var outside = Layout.IndentationOf(original) + string.Concat(Enumerable.Repeat(Step, isEmbedded ? depth : depth - 1));
            var indentation = own.Length > 0 ? own : outside + Step;
            var wrapped = new LongLines(newLine).Wrap(line, indentation);
            var overflows = isEmbedded && outside.Length + LengthWithHeader(line) >= MaxColumns;
            if (wrapped == line.ToString() && !overflows)
                return line;
            if (!isEmbedded)
                return SyntaxFactory.ParseStatement(wrapped).WithTriviaFrom(line).WithLeadingTrivia(LeadingTriviaOf(line, indentation));

            var block = string.Join(newLine, "", outside + "{", indentation + wrapped, outside + "}");
            return SyntaxFactory.ParseStatement(block).WithTrailingTrivia(line.GetTrailingTrivia())
                .WithAdditionalAnnotations(Formatter.Annotation);
        });
    }

    private static int LengthWithHeader(StatementSyntax line)
    {
        var header = line.Parent!.ToString().Substring(0, line.SpanStart - line.Parent.SpanStart);
        return header.Split('\n').Last().TrimStart().Length + Conversions.Replace(line.ToString(), "").Length;
    }

    // If the formatter had to indent the statement, it would leave the lines of its arguments behind.
    private static SyntaxTriviaList LeadingTriviaOf(StatementSyntax line, string indentation) =>
        Layout.IndentationOf(line).Span.IsEmpty
            ? line.GetLeadingTrivia().Add(SyntaxFactory.Whitespace(indentation))
            : line.GetLeadingTrivia();

    private string Wrap(SyntaxNode line, string indentation)
    {
        var text = line.ToString();
        var list = line.DescendantNodes(static node => node is not InterpolatedStringExpressionSyntax).Where(CanBeBroken)
            .OrderByDescending(static node => node.Span.Length).FirstOrDefault();
        var fits = indentation.Length + Conversions.Replace(text, "").Length < MaxColumns;
        if (fits || list is null || list.DescendantTrivia().Any(IsComment))
            return text;

        var (before, after) = (text.Substring(0, list.SpanStart - line.SpanStart), text.Substring(list.Span.End - line.SpanStart));
        var parts = list.ChildNodes().Select(part => newLine + indentation + Step + Wrap(part, indentation + Step));
        return list is ArgumentListSyntax
            ? $"{before}({string.Join(",", parts)}){after}"
            : $"{before.TrimEnd()}{newLine}{indentation}{{{string.Join(",", parts)},{newLine}{indentation}}}{after}";
    }

    private static bool CanBeBroken(SyntaxNode node) => node
        is InitializerExpressionSyntax { Parent: WithExpressionSyntax, Expressions.Count: > 0 }
        or ArgumentListSyntax { Arguments.Count: > 0, Parent: not ImplicitObjectCreationExpressionSyntax };

    private static bool IsComment(SyntaxTrivia trivia) => trivia.IsKind(SyntaxKind.MultiLineCommentTrivia);
}
