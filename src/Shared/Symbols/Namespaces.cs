using Microsoft.CodeAnalysis;

namespace Scuttlegen.Symbols;

/// <summary>Where a symbol is declared. These questions are asked of every type and attribute, so they allocate nothing.</summary>
internal static class Namespaces
{
    /// <summary>Whether this is the type with that name. A generic type has its arity in the name, as in <c>List`1</c>.</summary>
    public static bool Is(this ITypeSymbol? type, string space, string metadataName) =>
        type is INamedTypeSymbol { ContainingType: null } named && named.MetadataName == metadataName && named.IsIn(space);

    /// <summary>Whether the symbol, or the type around it, is declared in exactly this namespace.</summary>
    public static bool IsIn(this ISymbol? symbol, string space)
    {
        var end = space.Length;
        for (var part = symbol?.ContainingNamespace; part is { IsGlobalNamespace: false }; part = part.ContainingNamespace)
        {
            if (end < space.Length && (end == 0 || space[--end] != '.')) return false;
            end -= part.Name.Length;
            if (end < 0 || string.CompareOrdinal(space, end, part.Name, 0, part.Name.Length) != 0) return false;
        }

        return end == 0;
    }

    /// <summary>The first part of the symbol's namespace. It is empty for the global namespace, and for arrays.</summary>
    public static string OutermostNamespace(this ISymbol symbol)
    {
        var space = symbol as INamespaceSymbol ?? symbol.ContainingNamespace;
        while (space is { ContainingNamespace.IsGlobalNamespace: false }) space = space.ContainingNamespace;
        return space?.Name ?? "";
    }

    /// <summary>Whether the symbol is in <c>System</c>, or in a namespace below it.</summary>
    public static bool IsOfDotNet(this ISymbol symbol) => symbol.OutermostNamespace() == "System";

    /// <summary>Whether a type or member comes from one of Scuttlegen's packages.</summary>
    public static bool IsOfToolkit(ISymbol symbol) => symbol.DeclaringSyntaxReferences.IsEmpty
        && symbol.ContainingAssembly?.Name.StartsWith("Scuttlegen.", StringComparison.Ordinal) == true;

    /// <summary>Whether an assembly of that name has the same contract on every version. Fingerprints leave it out.</summary>
    public static bool IsPlatformAssembly(string name) =>
        name is "" or "System" or "mscorlib" or "netstandard"
        || name.StartsWith("System.", StringComparison.Ordinal)
        || name.StartsWith("Microsoft.", StringComparison.Ordinal);
}
