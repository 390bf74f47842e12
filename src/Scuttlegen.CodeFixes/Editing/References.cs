using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Effects;

namespace Scuttlegen.CodeFixes;

/// <summary>Finds the uses of a member in a project. The code of Scuttlegen's generator is left out: it follows every change.</summary>
internal static class References
{
    /// <summary>The models of the files whose text has one of the words. They are shared, so no method is bound twice.</summary>
    public static IEnumerable<SemanticModel> FilesWith(Compilation compilation, CancellationToken cancellation, params string[] words) =>
        compilation.SyntaxTrees
            .Where(static tree => !IsGenerated(tree))
            .Where(tree => words.Any(tree.GetText(cancellation).ToString().Contains))
            .Select(Bodies.For(compilation).ModelOf);

    public static bool IsGenerated(SyntaxTree tree) => tree.FilePath.Contains("Scuttlegen.Generators.GossipGenerator");

    /// <summary>The expressions that name the member, with what stands before the dot. Those in <c>nameof</c> do not count.</summary>
    public static IEnumerable<(ExpressionSyntax Use, SemanticModel Model)> To(
        ISymbol member, Compilation compilation, CancellationToken cancellation) =>
        from model in FilesWith(compilation, cancellation, member.Name)
        from name in model.SyntaxTree.GetRoot(cancellation).DescendantNodes(static node => !IsNameOf(node)).OfType<SimpleNameSyntax>()
        where name.Identifier.ValueText == member.Name
        let named = SymbolOf(name, model, cancellation)
        where SymbolEqualityComparer.Default.Equals(((named as IMethodSymbol)?.ReducedFrom ?? named)?.OriginalDefinition, member)
        select (WholeOf(name), model);

    /// <summary>The symbol of a node, even if it is the target of an assignment that does not compile.</summary>
    public static ISymbol? SymbolOf(SyntaxNode node, SemanticModel model, CancellationToken cancellation) =>
        model.GetSymbolInfo(node, cancellation) switch
        {
            { CandidateReason: CandidateReason.NotAVariable, CandidateSymbols: [var assigned] } => assigned,
            var found => found.Symbol,
        };

    /// <summary>The expressions that create the type, or one that derives from it.</summary>
    public static IEnumerable<(BaseObjectCreationExpressionSyntax Creation, SemanticModel Model)> CreationsOf(
        INamedTypeSymbol type, Compilation compilation, CancellationToken cancellation) =>
        from model in FilesWith(compilation, cancellation, "new")
        from creation in model.SyntaxTree.GetRoot(cancellation).DescendantNodes().OfType<BaseObjectCreationExpressionSyntax>()
        where WithBases(model.GetTypeInfo(creation, cancellation).Type).Contains(type, SymbolEqualityComparer.Default)
        select (creation, model);

    /// <summary>The definitions of a type and its base types.</summary>
    public static IEnumerable<INamedTypeSymbol> WithBases(ITypeSymbol? type) =>
        type.WithBases().Select(static part => part.OriginalDefinition);

    private static bool IsNameOf(SyntaxNode node) =>
        node is InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" } };

    private static ExpressionSyntax WholeOf(SimpleNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax access when access.Name == name => access,
        MemberBindingExpressionSyntax binding => binding,
        _ => name,
    };
}
