using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Reuse;

namespace Scuttlegen.Generators.Binding;

/// <summary>Lists the types of a project that can be marked. The compiler need not create their members for that.</summary>
internal static class ProjectTypes
{
    public static List<INamedTypeSymbol> In(Compilation compilation)
    {
        var types = new List<INamedTypeSymbol>();
        Add(compilation.Assembly.GlobalNamespace, types);
        return types;
    }

    private static void Add(INamespaceOrTypeSymbol symbol, List<INamedTypeSymbol> types)
    {
        if (symbol is INamespaceSymbol space)
        {
            foreach (var member in space.GetMembers()) Add(member, types);
        }
        else if (symbol is INamedTypeSymbol type && !OwnOutput.Includes(type))
        {
            types.Add(type);
            foreach (var nested in type.GetTypeMembers()) Add(nested, types);
        }
    }
}
