using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Reach;

/// <summary>
/// The hash of a library's code, which the generator writes into the library: other projects see no more of its code. A library cannot know
/// what they will call, so it is all of it. Formatting, comments, the order of files and attributes of the assembly, among them its
/// version, change nothing.
/// </summary>
internal static class AssemblyCode
{
    /// <summary>The key of the <c>AssemblyMetadataAttribute</c> that holds the hash.</summary>
    public const string Key = "Scuttlegen.Code";

    // A tree never changes, so an edit costs the hash of one file.
    private static readonly ConditionalWeakTable<SyntaxTree, string> Files = new();

    /// <summary>Says which code an assembly holds: by its hash, or where it has none by its version.</summary>
    public static string Describe(IAssemblySymbol assembly)
    {
        var hash = assembly.GetAttributes()
            .Where(attribute => attribute.AttributeClass.Is("System.Reflection", "AssemblyMetadataAttribute"))
            .Where(attribute => attribute.ConstructorArguments is [{ Value: Key }, _])
            .Select(attribute => attribute.ConstructorArguments[1].Value as string)
            .FirstOrDefault();
        return $"assembly {assembly.Identity.Name} {hash ?? assembly.Identity.Version.ToString()}";
    }

    /// <summary>
    /// The hash of a compilation that becomes a library; <see langword="null"/> if nobody can refer to it, or if it is this project's own
    /// runtime, whose version says enough.
    /// </summary>
    public static string? HashOf(Compilation compilation, CancellationToken cancellationToken)
    {
        if (compilation.Options.OutputKind != OutputKind.DynamicallyLinkedLibrary
            || compilation.Assembly.GetTypeByMetadataName(Attributes.Namespace + "." + Attributes.Action) is not null) return null;
        var parts = compilation.SyntaxTrees.Select(tree => Files.GetValue(tree, file => HashOf(file, cancellationToken))).ToList();
        foreach (var assembly in compilation.SourceModule.ReferencedAssemblySymbols)
        {
            if (!Namespaces.IsPlatformAssembly(assembly.Name)) parts.Add(Describe(assembly));
        }

        parts.Sort(StringComparer.Ordinal);
        return StableHash.Of(parts);
    }

    private static string HashOf(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var root = (CompilationUnitSyntax)tree.GetRoot(cancellationToken);
        return StableHash.OfTokens([.. root.Externs, .. root.Usings, .. root.Members]);
    }
}
