using Microsoft.CodeAnalysis;
using Scuttlegen.Generators.Model;

namespace Scuttlegen.Generators.Binding;

/// <summary>One stream of draws: what a store calls a reducer or guard for, and the name that seeds it.</summary>
/// <param name="StoreType">The class of the store. A test project may hold an earlier version of a store under the same name.</param>
/// <param name="Store">The store's name, which seeds the draws as well.</param>
/// <param name="Method">The method as messages show it.</param>
/// <param name="Symbol">The method, if this compilation declares it.</param>
/// <param name="Assembly">The name of the assembly that declares the method.</param>
/// <param name="Versions">The versions of the application whose updates it serves.</param>
internal sealed record DeclaredDraws(
    string StoreType,
    string Store,
    string Kind,
    string? Slice,
    string Name,
    bool IsGuard,
    string Method,
    IMethodSymbol? Symbol,
    string Assembly,
    VersionRange Versions)
{
    /// <summary>Those of the store's gossiped kinds: draws of local actions are gone when the store closes.</summary>
    public static IEnumerable<DeclaredDraws> Of(StoreBinding binding, Func<object, IMethodSymbol?> symbolOf) =>
        OfEachKind(binding, symbolOf).Distinct();

    private static IEnumerable<DeclaredDraws> OfEachKind(StoreBinding binding, Func<object, IMethodSymbol?> symbolOf)
    {
        var (type, store) = (binding.Store.Type, binding.Store.StoreName);
        foreach (var kind in binding.Kinds.Concat(binding.VersionedKinds))
        {
            var action = kind.Action;
            var reducers = kind.Slices.Select(slice => (slice.Reducer, Slice: (string?)slice.Slice.Name));
            if (kind.Root is { } root) reducers = reducers.Append((root, null));
            foreach (var (reducer, slice) in reducers)
            {
                if (!reducer.TakesContext) continue;
                var name = DrawNames.Of(reducer, action, slice);
                yield return new DeclaredDraws(
                    type, store, action.Kind, slice, name, IsGuard: false, reducer.DisplayName, symbolOf(reducer),
                    reducer.DeclaringType.Assembly.Name, reducer.Versions);
            }

            foreach (var bound in kind.Hooks.Guards)
            {
                var guard = bound.Guard;
                if (!guard.TakesContext) continue;
                var name = DrawNames.Of(bound, action);
                yield return new DeclaredDraws(
                    type, store, action.Kind, bound.Slice?.Name, name, IsGuard: true, guard.DisplayName, symbolOf(guard),
                    guard.DeclaringType.Assembly.Name, guard.Versions);
            }
        }
    }
}
