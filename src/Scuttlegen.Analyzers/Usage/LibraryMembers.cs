using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Scuttlegen.Analyzers.State;

namespace Scuttlegen.Analyzers.Usage;

/// <summary>The names of the members of the public types in the libraries of Scuttlegen that a project references.</summary>
internal sealed class LibraryMembers(Compilation compilation)
{
    // An editor keeps the symbols of references from one keystroke to the next.
    private static readonly ConditionalWeakTable<IAssemblySymbol, HashSet<string>> Known = new();

    private readonly List<HashSet<string>> _names =
    [
        .. compilation.SourceModule.ReferencedAssemblySymbols
            .Where(static assembly => assembly.Name.StartsWith("Scuttlegen.", StringComparison.Ordinal))
            .Select(static assembly => Known.GetValue(assembly, ListNames)),
    ];

    public bool IsEmpty => _names.Count == 0;

    public bool Contains(string name) => _names.Exists(names => names.Contains(name));

    private static HashSet<string> ListNames(IAssemblySymbol assembly) =>
    [
        .. StateTypes.TypesIn(assembly.GlobalNamespace)
            .Where(static type => type.DeclaredAccessibility == Accessibility.Public)
            .SelectMany(static type => type.MemberNames),
    ];
}
