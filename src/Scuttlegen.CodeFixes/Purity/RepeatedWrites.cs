using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Each change of an alias is written back at once. This keeps only the last write-back, also across an <c>if</c>.</summary>
internal static class RepeatedWrites
{
    public static void RemoveFrom(List<StatementSyntax> lines)
    {
        KeepLast(lines);
        for (var at = 0; at < lines.Count; at++)
        {
            while (lines[at] is IfStatementSyntax choice && MoveBehind(choice, lines, at) is { } position)
                at = position;
        }

        KeepLast(lines);
    }

    private static void KeepLast(List<StatementSyntax> lines)
    {
        for (var at = lines.Count - 3; at >= 0; at--)
        {
            if (at + 2 < lines.Count && IsWrittenAgain(lines, at))
                lines.RemoveAt(at);
        }
    }

    /// <summary>Moves the last write-back out of an <c>if</c>. Returns the new position of the <c>if</c>, if that was possible.</summary>
    private static int? MoveBehind(IfStatementSyntax choice, List<StatementSyntax> lines, int at)
    {
        if (choice.Statement is not BlockSyntax { Statements: [_, .., var last] } branch || !IsWriteBack(last))
            return null;
        if (DeclaresNameOf(branch, last))
            return null;

        var shorter = choice.WithStatement(WithoutLast(branch));
        var moved = last.WithLeadingTrivia(Layout.IndentationOf(choice));
        if (choice.Else is { Statement: BlockSyntax { Statements: [_, .., var other] } second } otherwise)
        {
            if (!Repeats(other, last) || DeclaresNameOf(second, last))
                return null;
            lines[at] = shorter.WithElse(otherwise.WithStatement(WithoutLast(second)));
            lines.Insert(at + 1, moved);
            return at;
        }

        var followsSameWrite = at > 0 && Repeats(lines[at - 1], last);
        if (choice.Else is not null || !followsSameWrite || !CanWaitFor(shorter, last))
            return null;
        (lines[at - 1], lines[at]) = (shorter, moved);
        return at - 1;
    }

    /// <summary>Whether a write-back before an <c>if</c> may move behind it, which only copies and never reads the target.</summary>
    private static bool CanWaitFor(IfStatementSyntax choice, StatementSyntax write) =>
        ((BlockSyntax)choice.Statement).Statements.All(line => IsUnrelatedCopy(line, write))
        && !choice.Condition.DescendantNodesAndSelf().Any(Sharing.IsAssigned)
        && !Uses(choice.Condition, CopyLines.AssignmentOf(write)!.Left);

    private static bool IsWrittenAgain(List<StatementSyntax> lines, int at) =>
        IsWriteBack(lines[at])
        && lines.Skip(at + 1).FirstOrDefault(line => !IsUnrelatedCopy(line, lines[at])) is { } next
        && next.ToString() == lines[at].ToString();

    private static bool Repeats(StatementSyntax line, StatementSyntax write) => IsWriteBack(line) && line.ToString() == write.ToString();

    /// <summary>Whether a new statement only stores a variable, at a fixed place. Twice is then the same as once.</summary>
    private static bool IsWriteBack(StatementSyntax line)
    {
        if (CopyLines.AssignmentOf(line) is not { } write || line.DescendantTrivia().Any(CopyLines.IsComment))
            return false;
        if (write.Right is IdentifierNameSyntax || StoredBy(write.Right) is not { } stored)
            return false;

        // The first write changes these, so a second one that reads them could store another value, or at another place.
        var parameters = write.DescendantNodes().OfType<SimpleLambdaExpressionSyntax>().Select(static lambda => lambda.Parameter);
        var changed = parameters.Append<SyntaxNode>(write.Left);
        return !changed.Any(owner => Uses(stored, owner) || HasKeyFrom(write, owner));
    }

    /// <summary>The variable at the end of a chain of copies, each of which changes one member or element.</summary>
    private static IdentifierNameSyntax? StoredBy(SyntaxNode? copy) => copy switch
    {
        IdentifierNameSyntax variable => variable,
        WithExpressionSyntax { Initializer.Expressions: [AssignmentExpressionSyntax only] } => StoredBy(only.Right),
        SimpleLambdaExpressionSyntax change => StoredBy(change.Body),
        CollectionExpressionSyntax { Elements: [SpreadElementSyntax all] } => StoredBy(all.Expression as InvocationExpressionSyntax),
        ImplicitObjectCreationExpressionSyntax { ArgumentList.Arguments: [var all, ..] } =>
            StoredBy(all.Expression as InvocationExpressionSyntax),
        InvocationExpressionSyntax { ArgumentList.Arguments: [{ Expression: not LambdaExpressionSyntax }, var value] } call
            when Casing.NameOf(call)?.ToString() is "SetItem" or "UpdateAt" or "UpdateExisting" => StoredBy(value.Expression),
        _ => null,
    };

    /// <summary>Whether a line copies a variable without needing the write-back, and without changing where that writes.</summary>
    private static bool IsUnrelatedCopy(StatementSyntax line, StatementSyntax write) =>
        CopyLines.AssignmentOf(line) is { Right: WithExpressionSyntax } copy
        && !Uses(copy, CopyLines.AssignmentOf(write)!.Left)
        && !HasKeyFrom(write, copy.Left);

    private static bool HasKeyFrom(SyntaxNode write, SyntaxNode variable) => write.DescendantNodes().OfType<BaseArgumentListSyntax>()
        .Where(static list => list.Parent is InvocationExpressionSyntax or ElementAccessExpressionSyntax)
        .Any(list => list.Arguments is [var key, ..] && Uses(key, variable));

    private static bool Uses(SyntaxNode code, SyntaxNode variable) => code.DescendantTokens()
        .Any(name => name.ValueText == variable.GetFirstToken().ValueText);

    private static bool DeclaresNameOf(BlockSyntax branch, StatementSyntax write) => branch.DescendantTokens()
        .Where(static token => token.Parent is VariableDeclaratorSyntax or SingleVariableDesignationSyntax)
        .Any(declared => write.DescendantTokens().Any(token => token.ValueText == declared.ValueText));

    private static BlockSyntax WithoutLast(BlockSyntax branch) => branch.WithStatements(branch.Statements.Remove(branch.Statements.Last()));
}
