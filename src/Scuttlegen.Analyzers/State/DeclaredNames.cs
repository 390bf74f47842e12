using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Analyzers.Entries;

namespace Scuttlegen.Analyzers.State;

/// <summary>The names in the declaration of a type or alias, outside of bodies. They are read from syntax, once for each file.</summary>
/// <param name="Name">The name that it declares.</param>
/// <param name="Bases">The names of its base types. For an alias, all names in it.</param>
/// <param name="Mentions">All names in it, its own included.</param>
internal sealed record DeclaredNames(string Name, string[] Bases, HashSet<string> Mentions, bool IsAlias = false)
{
    /// <summary>The name of each file of our generator. It counts as one declaration, with its bodies.</summary>
    public const string GeneratedCode = "<generated>";

    private static readonly ConditionalWeakTable<SyntaxTree, DeclaredNames[]> Known = new();

    public static DeclaredNames[] In(SyntaxTree tree) => Known.GetValue(tree, Read);

    private static DeclaredNames[] Read(SyntaxTree tree)
    {
        var root = tree.GetRoot();
        if (GeneratedCalls.IsGenerated(tree))
            return [new(GeneratedCode, [], NamesAmong(root.DescendantTokens()))];

        var nodes = root.DescendantNodes(static node =>
            node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax or TypeDeclarationSyntax);
        return [.. nodes.Select(Of).OfType<DeclaredNames>()];
    }

    private static DeclaredNames? Of(SyntaxNode node) => node switch
    {
        UsingDirectiveSyntax { Alias.Name: var alias } => new(alias.Identifier.ValueText, [.. NamesIn(node)], NamesIn(node), IsAlias: true),
        DelegateDeclarationSyntax function => new(function.Identifier.ValueText, [], NamesIn(node)),
        BaseTypeDeclarationSyntax type => new(type.Identifier.ValueText, BasesOf(type), NamesIn(node)),

        // While the user types, a method may stand outside of all types.
        MethodDeclarationSyntax { Parent: not TypeDeclarationSyntax } => new("", [], NamesIn(node)),
        _ => null,
    };

    private static string[] BasesOf(BaseTypeDeclarationSyntax type) =>
        [.. type.BaseList?.Types.Select(static parent => GeneratedCalls.NameOf(parent.Type)).OfType<string>() ?? []];

    private static HashSet<string> NamesIn(SyntaxNode declaration) =>
        NamesAmong(declaration.DescendantTokens(node => node == declaration || !IsApart(node)));

    // An extension block has no name, and is part of its class.
    private static bool IsApart(SyntaxNode node) =>
        node is BlockSyntax or ArrowExpressionClauseSyntax or BaseTypeDeclarationSyntax { Identifier.ValueText.Length: > 0 };

    private static HashSet<string> NamesAmong(IEnumerable<SyntaxToken> tokens) =>
        [.. tokens.Where(static token => token.IsKind(SyntaxKind.IdentifierToken)).Select(static token => token.ValueText)];
}
