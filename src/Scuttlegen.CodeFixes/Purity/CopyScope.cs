using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Operations;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.CodeFixes;

/// <summary>The working data for rewriting one method: its aliases, new locals, new lines and replaced nodes.</summary>
internal sealed class CopyScope(BaseMethodDeclarationSyntax declaration, SemanticModel model, CopyPlan plan, CopyScope? original = null)
{
    private readonly Dictionary<(SyntaxNode, string, string), string> _names = [];

    public BaseMethodDeclarationSyntax Declaration => declaration;

    public SyntaxNode Body => (SyntaxNode?)declaration.Body ?? declaration.ExpressionBody!;

    /// <summary>The method as it stands in its file. After <see cref="Lowering"/>, the model knows only the body.</summary>
    public CopyScope Original => original ?? this;

    public SemanticModel Model => model;

    public CopyPlan Plan => plan;

    public IMethodSymbol Method { get; } = original?.Method ?? model.GetDeclaredSymbol(declaration, plan.Cancellation)!;

    public bool IsReducer => IsMarkedAsReducer(Method);

    /// <summary>Whether new code may call <c>Update</c>. Its lambda cannot use a <c>ref</c> variable, which helpers may get.</summary>
    public bool CanUseUpdates => plan.HasUpdates
        && (IsReducer || Method.ReturnsVoid)
        && (Method.IsStatic || Method.ContainingType.IsReferenceType)
        && Method.Parameters.All(static parameter => parameter.RefKind == RefKind.None);

    public Aliases Aliases { get; set; } = Aliases.None;

    /// <summary>The statements to put before the current one.</summary>
    public List<string> Lines { get; } = [];

    public Dictionary<SyntaxNode, SyntaxNode> Replacements { get; } = [];

    /// <summary>The names that new lines use. A local for an index is declared only if it is among them.</summary>
    public HashSet<string> UsedNames { get; } = [];

    /// <summary>The members that <c>with</c> expressions set.</summary>
    public HashSet<ISymbol> CopiedMembers { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The parameter whose object the method changes. For <c>this</c>, the method.</summary>
    public ISymbol? ChangedInput { get; set; }

    public HashSet<Write> InputWrites { get; } = [];

    /// <summary>The locals that hold the result of a search, with the place that was searched.</summary>
    public Dictionary<ISymbol, Place> Searches { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The bodies of lambdas for <c>List.ForEach</c>, which become bodies of loops.</summary>
    public HashSet<SyntaxNode> LoopBodies { get; } = [];

    /// <summary>The right sides of conditions that get an <c>if</c> of their own.</summary>
    public HashSet<SyntaxNode> SplitConditions { get; } = [];

    /// <summary>All inputs that the method changes. It can return only one of them.</summary>
    public HashSet<ISymbol> ChangedInputs { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The parameters that are replaced by their index in a list of another input.</summary>
    public Dictionary<IParameterSymbol, Place> ElementInputs { get; } = new(SymbolEqualityComparer.Default);

    /// <summary>The uses of query results that a loop over the query's source replaces.</summary>
    public HashSet<SyntaxNode> InlinedUses { get; } = [];

    /// <summary>The expressions that became copies.</summary>
    public HashSet<ExpressionSyntax> Changes { get; } = [];

    /// <summary>Whether an index replaces a search, so that a missing element gives another exception.</summary>
    public bool HasInlineSearch { get; set; }

    public bool HasChanges { get; set; }

    public bool ChangesReplay { get; set; }

    /// <summary>Whether copies could behave differently from the original code.</summary>
    public bool IsRefused { get; private set; }

    public Place This => new(Method, ChangedInput is IMethodSymbol ? NewName(declaration, "next") : "this", Method.ContainingType);

    public static bool IsMarkedAsReducer(ISymbol method) =>
        method.GetAttributes().Any(static data => data.AttributeClass?.Name is Attributes.Reducer or "ReducerMethodAttribute");

    public static string NameOf(ISymbol symbol) => IsKeyword(symbol.Name) ? "@" + symbol.Name : symbol.Name;

    public void Require(bool condition) => IsRefused |= !condition;

    public ISymbol? SymbolOf(SyntaxNode node) => References.SymbolOf(node, ModelOf(node), plan.Cancellation);

    public ITypeSymbol? TypeOf(SyntaxNode node) => ModelOf(node).GetTypeInfo(node, plan.Cancellation).Type;

    public IOperation? OperationOf(SyntaxNode node) => node switch
    {
        ParenthesizedExpressionSyntax inner => OperationOf(inner.Expression),
        PostfixUnaryExpressionSyntax { OperatorToken.Text: "!" } forgiven => OperationOf(forgiven.Operand),
        _ => ModelOf(node).GetOperation(node, plan.Cancellation),
    };

    public Place PlaceOf(ISymbol variable) => variable is IMethodSymbol ? This : new(variable, NameOf(variable), Sharing.TypeOf(variable));

    public IEnumerable<IdentifierNameSyntax> UsesOf(ISymbol variable) => Body.DescendantNodes().OfType<IdentifierNameSyntax>()
        .Where(name => name.Identifier.ValueText == variable.Name && Sharing.Same(SymbolOf(name), variable));

    /// <summary>The uses that may run after a node: later in the text, in the next round of a loop, or in a nested function.</summary>
    public IEnumerable<IdentifierNameSyntax> UsesAfter(ISymbol variable, SyntaxNode node)
    {
        var declared = variable.Locations[0].SourceSpan;
        var loop = node.AncestorsAndSelf()
            .LastOrDefault(outer => (LoopBodies.Contains(outer) ? outer : BodyOfLoop(outer))?.Span.Contains(declared) == false);
        var end = node.Parent is ExpressionStatementSyntax ? node.Span.End : node.FirstAncestorOrSelf<StatementSyntax>()?.SpanStart;
        var start = loop?.SpanStart ?? end;
        return UsesOf(variable)
            .Where(use => !InlinedUses.Contains(use))
            .Where(use => use.SpanStart >= start || use.Ancestors().Any(IsStoredFunction));
    }

    /// <summary>A free name, which is the same whenever it is asked for this node.</summary>
    public string NewName(SyntaxNode owner, string wish, string purpose = "")
    {
        if (_names.TryGetValue((owner, wish, purpose), out var name))
            return name;
        var taken = declaration.DescendantTokens().Select(static token => token.ValueText).Concat(_names.Values).ToList();
        var stem = char.ToLowerInvariant(wish[0]) + wish.Substring(1);
        name = stem;
        for (var number = 2; taken.Contains(name) || IsKeyword(name); number++)
            name = stem + number;
        _names.Add((owner, wish, purpose), name);
        return name;
    }

    public bool IsNewName(string name) => _names.ContainsValue(name);

    /// <summary>Whether new lines can stand directly before this node.</summary>
    public bool BeginsLine(SyntaxNode node) => LoopBodies.Contains(node) || SplitConditions.Contains(node);

    public void Emit(string line)
    {
        Lines.Add(line);
        Use(line);
    }

    public void Use(string code) => UsedNames.UnionWith(SyntaxFactory.ParseTokens(code).Select(static token => token.Text));

    /// <summary>Evaluates an expression into a new local, and returns the local's name.</summary>
    public string Declare(SyntaxNode owner, string wish, string value)
    {
        var name = NewName(owner, wish);
        Emit($"var {name} = {value};");
        return name;
    }

    public void Replace(SyntaxNode node, string text) => Replacements[node] = SyntaxFactory.ParseExpression(text).WithTriviaFrom(node);

    public string TextOf(SyntaxNode node, Inlining? inlining = null) => Rewrite(node, inlining).ToString();

    /// <summary>The node with all replacements inside it.</summary>
    public SyntaxNode Rewrite(SyntaxNode node, Inlining? inlining = null) => new Rewriter(this, inlining).Visit(node)!;

    public static StatementSyntax? BodyOfLoop(SyntaxNode node) => node switch
    {
        CommonForEachStatementSyntax loop => loop.Statement,
        ForStatementSyntax loop => loop.Statement,
        WhileStatementSyntax loop => loop.Statement,
        DoStatementSyntax loop => loop.Statement,
        _ => null,
    };

    private static bool IsStoredFunction(SyntaxNode node) =>
        node is LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax { Parent: not ArgumentSyntax };

    private static bool IsKeyword(string name) => SyntaxFacts.GetKeywordKind(name) != SyntaxKind.None;

    private SemanticModel ModelOf(SyntaxNode node) => node.SyntaxTree == model.SyntaxTree ? model : plan.ModelOf(node.SyntaxTree);

    private sealed class Rewriter(CopyScope scope, Inlining? inlining) : CSharpSyntaxRewriter
    {
        private string This => (inlining?.This ?? scope.This).Text;

        public override SyntaxNode? Visit(SyntaxNode? node) =>
            node is not null && scope.Replacements.TryGetValue(node, out var replacement) ? replacement : base.Visit(node);

        public override SyntaxNode VisitThisExpression(ThisExpressionSyntax node) => Parse(This, node);

        public override SyntaxNode VisitIdentifierName(IdentifierNameSyntax node)
        {
            if (inlining?.ArgumentFor(scope.SymbolOf(node)) is { } argument)
                return ((ExpressionSyntax)scope.Rewrite(argument.Syntax, inlining.Outer)).Operand().WithTriviaFrom(node);
            return This != "this" && IsMemberOfThis(node) ? Parse($"{This}.{node}", node) : node;
        }

        private bool IsMemberOfThis(IdentifierNameSyntax name) =>
            scope.OperationOf(name.Parent as InvocationExpressionSyntax ?? (SyntaxNode)name)?.ChildOperations.FirstOrDefault()
                is IInstanceReferenceOperation { IsImplicit: true, ReferenceKind: InstanceReferenceKind.ContainingTypeInstance };

        private static ExpressionSyntax Parse(string text, SyntaxNode old) => SyntaxFactory.ParseExpression(text).WithTriviaFrom(old);
    }
}

/// <summary>The call of a lookup such as <c>state.Find(id)</c>, whose body is read as if it stood in the caller.</summary>
internal sealed record Inlining(ISymbol Lookup, Place? This, ImmutableArray<IArgumentOperation> Arguments, Inlining? Outer)
{
    public IOperation? ArgumentFor(ISymbol? parameter) =>
        Arguments.FirstOrDefault(argument => Sharing.Same(argument.Parameter, parameter))?.Value;

    public bool Contains(ISymbol lookup) => Sharing.Same(Lookup, lookup) || Outer?.Contains(lookup) == true;
}
