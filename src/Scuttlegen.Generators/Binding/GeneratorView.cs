using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Emission;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>The declarations of a compilation that the generator can see.</summary>
/// <param name="Seen">The declarations, by their names.</param>
/// <param name="ValidTypes">Actions that get a codec, and stores that get an initial state, when the generator runs again.</param>
internal sealed record GeneratorView(IReadOnlyDictionary<string, SeenDeclaration> Seen, HashSet<string> ValidTypes)
{
    // The compiler gives a generated file the path root/assembly/generator/name.
    private const int PartsBelowRoot = 3;

    private static readonly char[] Separators = ['/', '\\'];

    /// <summary>
    /// Adds what the generator would see of the user's files now, because an editor may run it only on saving. In a build, it has seen
    /// these files, and nothing is added.
    /// </summary>
    public GeneratorView WithUnsavedEdits(Compilation compilation, CancellationToken cancellationToken)
    {
        var ownPath = SeenEmitter.FileIn(compilation)!.FilePath.Split(Separators);
        var root = ownPath.Take(ownPath.Length - PartsBelowRoot).ToList();
        var written = compilation.RemoveSyntaxTrees(compilation.SyntaxTrees.Where(tree => IsGenerated(tree.FilePath, root)));
        var declared = new DeclarationReader().Read(written, cancellationToken);

        var seen = Seen.Values.Concat(SeenModel.Join(declared.Seen).Declarations)
            .GroupBy(static declaration => declaration.Name, StringComparer.Ordinal)
            .ToDictionary(static same => same.Key, static same => same.Aggregate(Unite), StringComparer.Ordinal);
        var stores = declared.Stores.Where(static store => store.Initial is not null).Select(static store => store.Type);
        return new GeneratorView(seen, [.. stores, .. declared.Actions.Select(static action => action.Facts.Type)]);
    }

    private static bool IsGenerated(string path, List<string> root)
    {
        // Some hosts have no root. Their generated files are the only ones with relative paths.
        if (root.Count == 0 && Path.IsPathRooted(path)) return false;

        var parts = path.Split(Separators);
        return parts.Length >= root.Count + PartsBelowRoot && parts.Take(root.Count).SequenceEqual(root);
    }

    private static SeenDeclaration Unite(SeenDeclaration recorded, SeenDeclaration current) => new(
        recorded.Name,
        Math.Max(recorded.Parts, current.Parts),
        recorded.HasCodec || current.HasCodec,
        recorded.Data.Union(current.Data).ToEquatableArray(),
        recorded.Attributes.Union(current.Attributes).ToEquatableArray());
}
