using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Writing back an element that was searched needs its index, so the new lines search twice. This joins both searches: into one call of
/// <c>Update</c> if the element is only changed, and otherwise by reading the element at the index.
/// </summary>
internal sealed class Searches(CopyScope scope)
{
    public void Join(List<StatementSyntax> lines)
    {
        for (var at = lines.Count - 2; at >= 0; at--)
        {
            lines[at + 1] = WithoutRepeatedQuery(lines[at], lines[at + 1]);
            if (Read(lines[at], lines[at + 1]) is not { } search)
                continue;
            scope.HasInlineSearch = true;
            if (!scope.CanUseUpdates || !JoinAsUpdate(search, lines, at))
                lines[at + 1] = lines[at + 1].ReplaceNode(search.Call, Expression(search.AtIndex));
        }
    }

    // var bestIndex = list.IndexOf(list.MaxBy(key)!);
    // var best = list.MaxBy(key);
    private StatementSyntax WithoutRepeatedQuery(StatementSyntax first, StatementSyntax second)
    {
        if (Declared(first) is not var (index, indexOf) || !scope.IsNewName(index) || second is not LocalDeclarationStatementSyntax)
            return second;
        var query = second.DescendantNodes().OfType<InvocationExpressionSyntax>().FirstOrDefault();
        if (query is null || indexOf.Expression is not MemberAccessExpressionSyntax access)
            return second;
        if (indexOf.ArgumentList.ToString() != $"({query}!)")
            return second;
        var list = access.Expression.ToString().Replace(".ToList()", "");
        var search = new Search(index, query, list, Throws: Casing.NameOf(query)?.ToString() is "First" or "Last" or "Single");
        return second.ReplaceNode(query, Expression(search.AtIndex));
    }

    // var cardIndex = list.FindIndex(match);
    // var card = list.First(match);
    private Search? Read(StatementSyntax first, StatementSyntax second)
    {
        if (Declared(first) is not var (index, findIndex) || !scope.IsNewName(index))
            return null;
        var searched = findIndex.ToString().Replace(".ToList().FindIndex(", ".FindIndex(");
        var head = second is IfStatementSyntax choice ? choice.Condition : (SyntaxNode?)(second as LocalDeclarationStatementSyntax);
        foreach (var node in head?.DescendantNodesAndSelf(static node => node is not LambdaExpressionSyntax) ?? [])
        {
            if (node is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call)
                continue;
            var (list, method) = (access.Expression.ToString(), access.Name.Identifier.Text);
            if (method is "First" or "FirstOrDefault" or "Find" && searched == $"{list}.FindIndex{call.ArgumentList}")
                return new(index, call, list, Throws: method == "First");
        }

        return null;
    }

    // if (card is null) return state;
    // card = card with { … };
    // return state with { Cards = list.SetItem(cardIndex, card) };
    private bool JoinAsUpdate(Search search, List<StatementSyntax> lines, int at)
    {
        if (Declared(lines[at + 1]) is not var (element, value) || value != search.Call)
            return false;
        var unchanged = search.Throws ? null : ReturnedIfNull(lines.ElementAtOrDefault(at + 2), element);
        var rest = lines.Skip(at + (unchanged is null ? 2 : 3)).ToList();
        if (rest is not [ExpressionStatementSyntax { Expression: AssignmentExpressionSyntax change }, var store, ..])
            return false;
        if (change.Right is not WithExpressionSyntax copy || change.Left.ToString() != element)
            return false;

        var writeBack = store.DescendantNodes().OfType<InvocationExpressionSyntax>()
            .FirstOrDefault(call => call.ToString().EndsWith($".SetItem({search.Index}, {element})", StringComparison.Ordinal));

        // The write-back must be the only use of the index, and the only later use of the element.
        var uses = rest.Skip(1).Sum(line => UsesIn(line, element) + UsesIn(line, search.Index)) + UsesIn(copy, search.Index);
        if (writeBack is null || uses != 2)
            return false;

        // Update goes on if the element is missing, where the method returned early.
        if (!search.Throws && !ChangesNothingElse(store, unchanged))
            return false;

        var list = ((MemberAccessExpressionSyntax)writeBack.Expression).Expression;
        var update = $"{list}.{(search.Throws ? "UpdateExisting" : "Update")}({search.Match}, {element} => {copy})";
        var joined = lines.GetRange(at, lines.IndexOf(store) - at);
        if (joined.Skip(1).Append(store).Any(HasComment) || joined[0].GetTrailingTrivia().Any(IsComment))
            return false;
        lines.RemoveRange(at, joined.Count);
        lines[at] = store.ReplaceNode(writeBack, Expression(update)).WithLeadingTrivia(joined[0].GetLeadingTrivia());
        return true;
    }

    private ExpressionSyntax Expression(string code)
    {
        scope.Use(code);
        return SyntaxFactory.ParseExpression(code);
    }

    private static (string Name, InvocationExpressionSyntax Value)? Declared(StatementSyntax line) =>
        line is LocalDeclarationStatementSyntax { Declaration.Variables: [{ Initializer.Value: InvocationExpressionSyntax value } only] }
            ? (only.Identifier.Text, value)
            : null;

    private static string? ReturnedIfNull(StatementSyntax? line, string element)
    {
        if (line is not IfStatementSyntax { Else: null } test)
            return null;
        var exit = test.Statement is BlockSyntax { Statements: [var only] } ? only : test.Statement;
        var isNullTest = test.Condition.ToString().Replace(" == ", " is ") == $"{element} is null";
        return isNullTest ? (exit as ReturnStatementSyntax)?.Expression?.ToString() : null;
    }

    /// <summary>Whether a line returns a copy of the state that differs only in the element.</summary>
    private static bool ChangesNothingElse(StatementSyntax line, string? state) =>
        line is ReturnStatementSyntax { Expression: WithExpressionSyntax result }
        && result.Expression.ToString() == state
        && result.DescendantNodesAndSelf().OfType<WithExpressionSyntax>().All(static copy => copy.Initializer.Expressions.Count == 1);

    private static int UsesIn(SyntaxNode code, string name) => code.DescendantTokens().Count(token => token.Text == name);

    private static bool HasComment(SyntaxNode code) => code.DescendantTrivia().Any(IsComment);

    private static bool IsComment(SyntaxTrivia trivia) => trivia.Kind() is not (SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia);

    private sealed record Search(string Index, InvocationExpressionSyntax Call, string List, bool Throws)
    {
        public string Match => Call.ArgumentList.Arguments.ToString();

        public string AtIndex => Throws ? $"{List}[{Index}]" : $"{List}.ElementAtOrDefault({Index})";
    }
}
