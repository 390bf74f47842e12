using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>The reads that precede a change in its statement. They must keep their values if the change moves to an earlier line.</summary>
internal sealed class EarlierReads(CopyScope scope, ExpressionSyntax node)
{
    // In `new Ticket(state.Next, state.Next++)`, the change cannot move before the first argument.
    public bool WouldSee(Change change)
    {
        var statement = node.AncestorsAndSelf()
            .First(outer => outer is StatementSyntax or MemberDeclarationSyntax || scope.BeginsLine(outer));
        var names = change.Writes
            .Select(write => $"{change.Target.Variable.Name}/{write.Path}{write.Slot}".TrimEnd('/', '[', ']').Split('/').Last());
        return statement.DescendantNodes(outer => !scope.Replacements.ContainsKey(outer)).OfType<IdentifierNameSyntax>()
            .Where(name => name.Span.End <= node.SpanStart && !IsInOtherPartOfChoice(name))
            .Where(name => name.Parent?.Parent is not MemberAccessExpressionSyntax { Name.Identifier.Text: "Enqueue" or "Push" })
            .Where(name => name.Parent?.Parent is not AssignmentExpressionSyntax { OperatorToken.Text: "=" } set || set.Left != name.Parent)
            .Any(name => Mentions(name, names, []));
    }

    // A conditional expression becomes an if statement, so its parts keep their order.
    private bool IsInOtherPartOfChoice(SyntaxNode name) => name.Ancestors().First(node.Ancestors().Contains) is ConditionalExpressionSyntax;

    private bool Mentions(IdentifierNameSyntax name, IEnumerable<string> members, HashSet<SyntaxNode> seen)
    {
        if (members.Contains(name.Identifier.ValueText))
            return true;
        var symbol = scope.SymbolOf(name);
        var runsCode = symbol is IMethodSymbol or IPropertySymbol && !Sharing.IsStored(symbol);
        if (!runsCode || scope.Plan.DeclarationOf(symbol!) is not { } code || !seen.Add(code))
            return false;
        return code.DescendantNodes().OfType<IdentifierNameSyntax>().Any(inner => Mentions(inner, members, seen));
    }
}
