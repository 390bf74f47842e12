using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Joins two assignments that set different members of one object, however deep in the variable that object is.</summary>
internal static class JoinedCopies
{
    /// <summary>The value that makes both changes; <see langword="null"/> if the second could depend on the first.</summary>
    public static ExpressionSyntax? Of(AssignmentExpressionSyntax earlier, AssignmentExpressionSyntax later)
    {
        var pairs =
            from first in CopiesIn(earlier.Right)
            from second in CopiesIn(later.Right)
            where Around(first, earlier.Right) == Around(second, later.Right)
            select Join(first, second, later);
        return pairs.FirstOrDefault(static joined => joined is not null);
    }

    private static ExpressionSyntax? Join(WithExpressionSyntax first, WithExpressionSyntax second, AssignmentExpressionSyntax later)
    {
        if (second.Initializer.Expressions is not [AssignmentExpressionSyntax entry])
            return null;
        if (Sharing.MembersSetBy(first).Contains(entry.Left.ToString()))
            return null;

        var path = second.Ancestors().TakeWhile(outer => outer != later).ToList();
        var changed = path.OfType<SimpleLambdaExpressionSyntax>().Select(static lambda => lambda.Parameter.Identifier.ValueText)
            .Append(later.Left.GetFirstToken().ValueText)
            .ToList();
        if (!path.TrueForAll(step => StaysTheSame(step, changed)) || !changed.Contains(second.GetFirstToken().ValueText))
            return null;

        // Any other member could be computed from what the first assignment sets.
        var own = $"{second.Expression.ToString().TrimStart('@').TrimEnd('!')}.{entry.Left}";
        if (!UsesIn(entry.Right, changed).All(use => use.Ancestors().Any(read => read.ToString() == own)))
            return null;

        var both = SyntaxFactory.ParseExpression($"{first.Expression} with {{ {first.Initializer.Expressions}, {entry} }}");
        return later.Right.ReplaceNode(second, both.WithTriviaFrom(second));
    }

    /// <summary>Whether a step on the way to the object leads to the same place after the first change, and changes nothing else.</summary>
    private static bool StaysTheSame(SyntaxNode step, List<string> changed) => step switch
    {
        InitializerExpressionSyntax initializer => initializer.Expressions.Count == 1,
        InvocationExpressionSyntax call when Casing.NameOf(call)?.ToString() is "UpdateAt" or "UpdateExisting" =>
            call.ArgumentList.Arguments[0].Expression is var key and not LambdaExpressionSyntax && !UsesIn(key, changed).Any(),
        InvocationExpressionSyntax => false,
        _ => true,
    };

    private static IEnumerable<WithExpressionSyntax> CopiesIn(ExpressionSyntax value) =>
        value.DescendantNodesAndSelf().OfType<WithExpressionSyntax>();

    private static string Around(WithExpressionSyntax copy, ExpressionSyntax value) =>
        value.ReplaceNode(copy.Initializer, copy.Initializer.WithExpressions([])).ToString().Replace("! with", " with");

    private static IEnumerable<IdentifierNameSyntax> UsesIn(SyntaxNode code, List<string> variables) =>
        code.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().Where(name => variables.Contains(name.Identifier.ValueText));
}
