using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;

namespace Scuttlegen.CodeFixes;

/// <summary>Chooses the name for a draw that a fix creates. With a name of its own, it does not shift the existing draws.</summary>
internal static class DrawName
{
    /// <summary>A name such as <c>Board.Id</c>. A number makes it unique in its method.</summary>
    /// <param name="use">The expression that becomes a draw.</param>
    /// <param name="model">The model of its file.</param>
    /// <param name="becomesDraw">Whether the same fix may also turn another call into a draw.</param>
    public static string For(ExpressionSyntax use, SemanticModel model, Func<InvocationExpressionSyntax, bool> becomesDraw)
    {
        var member = use.FirstAncestorOrSelf<MemberDeclarationSyntax>() ?? (SyntaxNode)use;
        var target = TargetOf(use, model);
        var taken = member.DescendantNodes().OfType<LiteralExpressionSyntax>().Select(static literal => literal.Token.ValueText);
        var earlier = member.DescendantNodes().TakeWhile(node => node != use).OfType<InvocationExpressionSyntax>()
            .Count(call => becomesDraw(call) && TargetOf(call, model) == target);
        return Numbered($"{OwnerOf(model.GetDeclaredSymbol(member))}.{target}").Except(taken).ElementAt(earlier);
    }

    private static IEnumerable<string> Numbered(string name) =>
        Enumerable.Range(2, short.MaxValue).Select(number => FormattableString.Invariant($"{name}{number}")).Prepend(name);

    // The reducers of one action usually return different types, so their draws get different names.
    private static string? OwnerOf(ISymbol? member) => member switch
    {
        IMethodSymbol { ReturnType: INamedTypeSymbol { Arity: 0, DeclaringSyntaxReferences.Length: > 0 } result } => result.Name,
        IMethodSymbol method => $"{method.ContainingType.Name}.{method.Name}",
        _ => member?.ContainingType?.Name,
    };

    private static string TargetOf(SyntaxNode use, SemanticModel model) =>
        use.Ancestors().Select(node => NameGivenBy(node, model)).FirstOrDefault(static name => name is not null) ?? "value";

    private static string? NameGivenBy(SyntaxNode node, SemanticModel model) => node switch
    {
        VariableDeclaratorSyntax variable => variable.Identifier.ValueText,
        AssignmentExpressionSyntax { Left: IdentifierNameSyntax name } => name.Identifier.ValueText,
        ArgumentSyntax { Parent.Parent: BaseObjectCreationExpressionSyntax } =>
            (model.GetOperation(node) as IArgumentOperation)?.Parameter?.Name,
        _ => null,
    };
}
