using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.CodeFixes;

/// <summary>Makes a <c>void</c> reducer return the state that it changes.</summary>
internal static class VoidReducer
{
    public static Offer? Correct(MethodDeclarationSyntax method, IMethodSymbol symbol, SemanticModel model, CancellationToken cancellation)
    {
        if (symbol is not { ReturnsVoid: true, IsAsync: false, Parameters: [{ RefKind: RefKind.None } state, _, ..] })
            return null;
        var plan = new CopyPlan(model.Compilation, cancellation);
        if (ActionMark.IsAction(state.Type) || plan.CopyOf(symbol)?.Scope is not { IsReducer: true } scope)
            return null;

        // If the reducer builds its result in a local, returning the parameter would hide the mistake.
        var mayChangeState = scope.ChangedInput is not null || scope.IsRefused || scope.UsesOf(state).Any(Sharing.IsAssigned);
        if (!mayChangeState)
            return null;

        var edit = NodeEdit.Of(method, old => old
            .WithReturnType(old.ParameterList.Parameters[0].Type!.WithTriviaFrom(old.ReturnType))
            .WithExpressionBody(null)
            .WithSemicolonToken(default)
            .WithBody(BodyOf(method, $"return {CopyScope.NameOf(state)};", model)));
        return new Offer(
            $"Return the state from '{symbol.Name}'", "Scuttlegen.ReturnState", FixKind.Safe, [edit])
        { MustCompile = [symbol.Name] };
    }

    private static BlockSyntax BodyOf(MethodDeclarationSyntax method, string exit, SemanticModel model)
    {
        var lines = new CopyLines(Layout.NewLineOf(method.SyntaxTree.GetRoot()));
        if (method.Body is not { } body)
            return lines.Block([lines.Parse($"{method.ExpressionBody!.Expression};", method), lines.Parse(exit, method)]);

        var exits = body.DescendantNodes(static node => node is not (ExpressionSyntax or LocalFunctionStatementSyntax))
            .OfType<ReturnStatementSyntax>()
            .Where(static old => old.Expression is null);
        var statements = body.ReplaceNodes(exits, (old, _) => SyntaxFactory.ParseStatement(exit).WithTriviaFrom(old)).Statements;
        if (model.AnalyzeControlFlow(body)!.EndPointIsReachable)
            statements = statements.Add(lines.Parse(exit, statements.FirstOrDefault() ?? body));
        return lines.Fill(body, statements);
    }
}
