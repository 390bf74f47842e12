using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;

namespace Scuttlegen.Generators.Tables;

/// <summary>Names the class with a row's extension methods, and finds the indexes whose methods clash with others.</summary>
internal static class ExtensionNames
{
    /// <summary>Of the rows <c>A_B</c> and <c>A.B</c>, the first gets <c>A_BRowExtensions</c>, and the second the next free name.</summary>
    public static string ClassOf(INamedTypeSymbol row)
    {
        var path = TypeNames.Short(row).Replace('.', '_').Replace("@", "");
        var earlier = TypesAt(row.ContainingNamespace, path)
            .TakeWhile(type => !SymbolEqualityComparer.Default.Equals(type, row))
            .Count(TableTypes.IsRow);
        var name = path + "RowExtensions";
        while (IsDeclared(row.ContainingNamespace, name) || earlier-- > 0) name += "_";
        return name;
    }

    /// <summary>Whether the table has a method of that name, which the compiler prefers to an extension method.</summary>
    public static bool IsHidden(DeclaredIndex index) =>
        index.Attribute.AttributeClass!.ContainingNamespace.GetTypeMembers("Table", arity: 2).SelectMany(BaseTypes.WithBases)
            .SelectMany(type => type.GetMembers(index.Name))
            .Any(static member => member is IMethodSymbol { IsStatic: false, DeclaredAccessibility: Accessibility.Public });

    /// <summary>Whether a method of the index has the name of its class, or the signature of another index's <c>…Between</c>.</summary>
    public static bool IsTaken(DeclaredIndex index, RowShape shape)
    {
        var ranges = from other in shape.Indexes
                     where other.Name + "Between" == index.Name
                     from last in Enumerable.Range(0, other.Members.Count)
                     select other.Members.Take(last + 1).Append(other.Members[last]).Select(TypeOf).ToList();
        return index.Name == ClassOf(shape.Row)
            || ranges.Any(types => index.Members.Take(types.Count).Select(TypeOf).SequenceEqual(types, SymbolEqualityComparer.Default));

        ISymbol? TypeOf(string name) => shape.Members.FirstOrDefault(member => member.Symbol.Name == name)?.Type;
    }

    /// <summary>The types whose names, joined to those around them by underscores, give the path. Longer outer names come first.</summary>
    private static IEnumerable<INamedTypeSymbol> TypesAt(INamespaceOrTypeSymbol container, string path) =>
        container.GetTypeMembers(path, arity: 0).Concat(
            from end in Enumerable.Range(0, path.Length).Reverse()
            where path[end] == '_'
            from outer in container.GetTypeMembers(path.Substring(0, end), arity: 0)
            from type in TypesAt(outer, path.Substring(end + 1))
            select type);

    private static bool IsDeclared(INamespaceSymbol space, string name) => space.GetTypeMembers(name, arity: 0)
        .Any(static type => type.DeclaringSyntaxReferences.Any(static part => !GossipGenerator.IsGenerated(part.SyntaxTree)));
}
