using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Scuttlegen.Generators.Usage;

/// <summary>Finds where a name is written, as the last check before a report. An unchanged file is not read again.</summary>
internal static class Mentions
{
    private static readonly ConditionalWeakTable<SyntaxTree, HashSet<string>> NamesByFile = new();

    /// <summary>Whether a place with the name meets the condition. The file of <paramref name="first"/> is searched first.</summary>
    public static bool Any(string name, SemanticModel first, Func<SyntaxNode, SemanticModel, bool> condition, CancellationToken cancel)
    {
        return IsIn(first) || first.Compilation.SyntaxTrees
            .Where(tree => tree != first.SyntaxTree && !tree.FilePath.Contains(typeof(GossipGenerator).FullName))
            .Where(tree => NamesByFile.GetValue(tree, ReadNames).Contains(name))
            .Any(tree => IsIn(first.Compilation.GetSemanticModel(tree)));

        bool IsIn(SemanticModel model) =>
            NamesIn(model.SyntaxTree).Any(place => place.Identifier.ValueText == name && condition(place, model));

        HashSet<string> ReadNames(SyntaxTree tree) => [.. NamesIn(tree).Select(static place => place.Identifier.ValueText)];

        IEnumerable<SimpleNameSyntax> NamesIn(SyntaxTree tree) => tree.GetRoot(cancel).DescendantNodes().OfType<SimpleNameSyntax>();
    }
}
