using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Extraction;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>
/// Looks for the reducers of a store that has none: they may stand in a referenced project, where only a state's own type is looked into.
/// </summary>
internal static class ReducersElsewhere
{
    /// <summary>How the store comes to a reducer.</summary>
    public static string WayOut(StoreModel store, Compilation compilation)
    {
        var found = compilation.SourceModule.ReferencedAssemblySymbols
            .Where(static assembly => assembly.Modules
                .Any(static module => module.ReferencedAssemblies.Any(static reference => reference.Name == "Scuttlegen.Runtime")))
            .OrderBy(static assembly => assembly.Name, StringComparer.Ordinal)
            .SelectMany(static assembly => MethodsIn(assembly.GlobalNamespace))
            .FirstOrDefault(method =>
                Attributes.Find(method, Attributes.Reducer) is not null
                && Reduces(method, store)
                && compilation.IsSymbolAccessibleWithin(method, compilation.Assembly));
        var ours = store.State.ShortName;
        var edit = store.Tables.Count > 0 ? $"put [EditedBy(AccessRole.Writer)] on the table '{store.Tables[0].Slice}', or " : "";
        if (found is null) return $"{edit}declare a static method [Reducer] {ours} Method({ours} state, TAction action)";

        var state = found.Parameters[0].Type;
        var name = $"{TypeNames.Short(found.ContainingType)}.{found.Name}";
        var isBeside = SymbolEqualityComparer.Default.Equals(state.ContainingAssembly, found.ContainingAssembly);
        var move = isBeside && state is INamedTypeSymbol { Arity: 0 }
            ? $", or move '{found.Name}' into the type '{TypeNames.Short(state)}' itself, which brings its public reducers along"
            : "";
        return $"'{name}' stands in the project '{found.ContainingAssembly.Name}', and only this project is searched for reducers; "
            + $"declare one here that calls it{move}";
    }

    private static bool Reduces(IMethodSymbol method, StoreModel store)
    {
        if (method.Parameters.Length is < 2 or > 3) return false;
        var state = TypeNames.InCode(method.Parameters[0].Type);
        return state == store.State.Name || store.Slices.Any(slice => slice.Type.Name == state && !slice.Type.Assembly.IsPlatform);
    }

    private static IEnumerable<IMethodSymbol> MethodsIn(INamespaceOrTypeSymbol container)
    {
        foreach (var member in container.GetMembers())
        {
            if (member is IMethodSymbol { IsStatic: true, MethodKind: MethodKind.Ordinary } method) yield return method;
            if (member is not INamespaceOrTypeSymbol inner) continue;
            foreach (var nested in MethodsIn(inner)) yield return nested;
        }
    }
}
