using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>The key of a comparison such as <c>(x, y) => x.Rank.CompareTo(y.Rank)</c>.</summary>
internal sealed record SortKey(string Selector, bool IsDescending)
{
    public static SortKey? Of(ExpressionSyntax comparison, SemanticModel model, CancellationToken cancellation)
    {
        if (comparison is not ParenthesizedLambdaExpressionSyntax { ParameterList.Parameters: [var first, var second] } lambda)
            return null;
        if (lambda.Body is not InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call)
            return null;
        if (access.Name.Identifier.Text != "CompareTo" || call.ArgumentList.Arguments is not [var other])
            return null;

        // The default comparer of .NET's structs is their CompareTo.
        if (model.GetTypeInfo(access.Expression, cancellation).Type is not { IsValueType: true } key || !key.IsOfDotNet())
            return null;
        if (PathOf(access.Expression) is not var (left, members) || PathOf(other.Expression) is not var (right, otherMembers))
            return null;

        var (x, y) = (first.Identifier.Text, second.Identifier.Text);
        var comparesBoth = (left, right) == (x, y) || (left, right) == (y, x);
        return comparesBoth && members == otherMembers ? new($"{x} => {x}{members}", IsDescending: left == y) : null;
    }

    public ExpressionSyntax Sort(ExpressionSyntax items) =>
        items.Call(IsDescending ? "OrderByDescending" : "OrderBy", SyntaxFactory.ParseExpression(Selector));

    private static (string Variable, string Members)? PathOf(ExpressionSyntax value) => value switch
    {
        IdentifierNameSyntax name => (name.Identifier.Text, ""),
        MemberAccessExpressionSyntax access when PathOf(access.Expression) is var (variable, members) =>
            (variable, $"{members}.{access.Name}"),
        _ => null,
    };
}
