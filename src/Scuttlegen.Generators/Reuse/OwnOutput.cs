using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Reuse;

/// <summary>The files of <see cref="GossipGenerator"/>, as analyzers see them. They may be older than the user's files.</summary>
internal static class OwnOutput
{
    // The compiler names the folder of generated files after the generator's class.
    private static readonly string Folder = typeof(GossipGenerator).FullName;

    private static readonly ConditionalWeakTable<SyntaxTree, TreeFacts> Known = new();

    public static bool Includes(SyntaxTree tree) => tree.FilePath.Contains(Folder);

    /// <summary>Whether the user has written no part of the type. Such a type has none of our attributes.</summary>
    public static bool Includes(INamedTypeSymbol type) =>
        type.Locations.All(static place => place.SourceTree is { } tree && Includes(tree));

    /// <summary>A changed file changes the types that it adds to. It mentions nothing: the user's parts of these types do.</summary>
    public static TreeFacts FactsOf(SyntaxTree tree) => Known.GetValue(tree, static key =>
        new TreeFacts(DeclarationsIn(key), [], ImmutableDictionary<int, ulong>.Empty, ImmutableDictionary<ulong, ulong>.Empty, [], []));

    private static DeclarationFacts[] DeclarationsIn(SyntaxTree tree)
    {
        if (HoldsOnlyHashes(tree.FilePath)) return [];

        var names = tree.GetRoot()
            .DescendantNodes(static node => node is CompilationUnitSyntax or BaseNamespaceDeclarationSyntax || IsVisibleType(node))
            .Where(IsVisibleType)
            .Select(static type => Names.Of(((TypeDeclarationSyntax)type).Identifier.ValueText));
        return [new DeclarationFacts([.. names], TextHash.Add(TextHash.Basis, tree.GetText().ToString()), Mentions: [])];
    }

    private static bool HoldsOnlyHashes(string path) =>
        path.EndsWith(GossipGenerator.ContractSuffix, StringComparison.Ordinal)
        || path.EndsWith(GossipGenerator.RulesSuffix, StringComparison.Ordinal);

    private static bool IsVisibleType(SyntaxNode node) =>
        node is TypeDeclarationSyntax type && !type.Modifiers.Any(SyntaxKind.PrivateKeyword);
}
