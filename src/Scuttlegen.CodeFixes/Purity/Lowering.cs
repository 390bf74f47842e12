using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Formatting;

namespace Scuttlegen.CodeFixes;

/// <summary>
/// Rewrites a statement that <see cref="StatementWalk"/> cannot follow into simpler ones with the same meaning.
/// These still change the state in place, so the walk checks them as it checks the user's code.
/// </summary>
internal sealed class Lowering(CopyScope scope)
{
    private readonly SyntaxTrivia _newLine = Layout.NewLineOf(scope.Declaration.SyntaxTree.GetRoot());

    /// <summary>The method with one more statement lowered, or null if there is no such statement.</summary>
    public CopyScope? Next()
    {
        // The plan could not find the declaration of a local function in a lowered body.
        if (scope.Body.ContainsDirectives || scope.Body.DescendantNodes().OfType<LocalFunctionStatementSyntax>().Any())
            return null;
        if (scope.Body is ArrowExpressionClauseSyntax arrow)
            return Bind(AsBlock(arrow.Expression));

        var lowered = scope.Body.DescendantNodes().OfType<StatementSyntax>().Select(Lower).OfType<Lowered>().FirstOrDefault();
        return lowered is null ? null : Bind(Apply(lowered));
    }

    private Lowered? Lower(StatementSyntax statement) =>
        new BranchLowering(scope).Lower(statement)
        ?? new EntryLowering(scope).Lower(statement)
        ?? new ChoiceLowering(scope).Lower(statement);

    private BlockSyntax AsBlock(ExpressionSyntax value) => Parse([scope.Method.ReturnsVoid ? $"{value};" : $"return {value};"]);

    private BlockSyntax Apply(Lowered lowered)
    {
        var body = scope.Declaration.Body!;
        var first = lowered.Old[0];
        var block = Parse(lowered.Lines);
        var start = block.Statements[0];
        block = block.ReplaceNode(start, start.WithLeadingTrivia(first.GetLeadingTrivia()));
        if (first.Parent is not (BlockSyntax or SwitchSectionSyntax))
            return body.ReplaceNode(first, block);

        body = body.TrackNodes(lowered.Old);
        body = body.RemoveNodes(body.GetCurrentNodes(lowered.Old.Skip(1)), SyntaxRemoveOptions.KeepNoTrivia)!;
        body = body.ReplaceNode(body.GetCurrentNode(first)!, block.Statements);
        return body.WithAdditionalAnnotations(Formatter.Annotation);
    }

    private BlockSyntax Parse(IEnumerable<string> lines)
    {
        var text = string.Join(_newLine.ToString(), ["{", .. lines, "}", ""]);
        var block = (BlockSyntax)SyntaxFactory.ParseStatement(text, options: scope.Declaration.SyntaxTree.Options);
        return block.WithAdditionalAnnotations(Formatter.Annotation);
    }

    // A speculative model has the symbols of the plan's compilation. The method keeps its position, so that spans can be compared.
    private CopyScope? Bind(BlockSyntax body)
    {
        var original = scope.Original;
        var tree = original.Declaration.SyntaxTree;
        var mark = new SyntaxAnnotation();
        var method = original.Declaration.WithExpressionBody(null).WithSemicolonToken(default).WithBody(body);
        var root = tree.GetRoot().ReplaceNode(original.Declaration, method.WithAdditionalAnnotations(mark));
        var placed = (BaseMethodDeclarationSyntax)tree.WithRootAndOptions(root, tree.Options).GetRoot().GetAnnotatedNodes(mark).Single();
        return original.Model.TryGetSpeculativeSemanticModelForMethodBody(original.Body.SpanStart, placed, out var model)
            ? new CopyScope(placed, model, scope.Plan, original)
            : null;
    }
}

/// <summary>Consecutive statements, and the lines that replace them. The comments above the first statement stay.</summary>
internal sealed record Lowered(List<StatementSyntax> Old, List<string> Lines)
{
    public static List<StatementSyntax> StatementsAfter(StatementSyntax first) =>
        [.. first.Parent!.ChildNodes().OfType<StatementSyntax>().Where(other => other.SpanStart > first.SpanStart)];

    /// <summary>The code with all its comments.</summary>
    public static string TextOf(SyntaxNode code) => code.ToFullString().Trim();

    /// <summary>The statement with one part replaced, and without the comments above it.</summary>
    public static string TextWith(StatementSyntax statement, SyntaxNode part, string replacement) =>
        TextOf(statement.ReplaceNode(part, SyntaxFactory.ParseExpression(replacement).WithTriviaFrom(part)).WithoutLeadingTrivia());

    /// <summary>The variable of <c>var name = value;</c>.</summary>
    public static VariableDeclaratorSyntax? VariableOf(StatementSyntax statement) =>
        statement is LocalDeclarationStatementSyntax { UsingKeyword.RawKind: 0, Declaration.Variables: [var only] } ? only : null;

    /// <summary>The expressions that begin a statement: <c>a.B()</c>, <c>a.B</c> and <c>a</c> in <c>var x = a.B();</c>.</summary>
    public static IEnumerable<SyntaxNode> HeadsOf(StatementSyntax statement)
    {
        var value = (statement as ExpressionStatementSyntax)?.Expression ?? VariableOf(statement)?.Initializer?.Value;
        return value is null ? [] : value.DescendantNodesAndSelf().TakeWhile(part => part.SpanStart == value.SpanStart);
    }
}
